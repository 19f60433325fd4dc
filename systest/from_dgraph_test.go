//go:build systest

package systest

import (
	"archive/zip"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"dragg/internal/await"
	"dragg/internal/ports"
)

// A Zero, an Alpha and the loader run with Dgraph's command lines. The Alpha has its metrics, and a bundle has neither data nor the secret.
func TestDgraphCluster(t *testing.T) {
	t.Parallel()
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	offset, err := ports.Offsets(1)
	if err != nil {
		t.Fatal(err)
	}
	dir, ctx, o := t.TempDir(), guarded(t), strconv.Itoa(offset)
	at, zero := func(name string) string { return filepath.Join(dir, name) }, fmt.Sprint("localhost:", 5080+offset)
	for name, text := range map[string]string{"g01.rdf": `_:a <name> "Rumpelstiltskin" .`, "g01.schema": "name: string @index(exact) .", "MANIFEST": ""} {
		if err := os.WriteFile(at(name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if out, err := draggCommand(ctx, t, bin, "alpha", "-p", dir, "--port_offset", o); err == nil || !strings.Contains(out, "data of Dgraph") {
		t.Errorf("an Alpha on Dgraph's directory: %v %s", err, out)
	}
	var alpha *Node
	for _, args := range [][]string{
		{"dgraph", "zero", "--my=" + zero, "--port_offset", o, "--raft", "idx=1", "-w", at("zw"), "--logtostderr", "-v=2"},
		{"dgraph", "alpha", "--zero=" + zero, "-o", o, "-p", at("p1"), "-w", at("w"), "--security", "whitelist=0.0.0.0/0; token=sesame;"},
	} {
		n := &Node{Dragg: &Dragg{Bin: bin, offset: offset}, args: args}
		if err := n.Run(); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = n.Kill() }) // its log says why it has ended
		alpha = n
	}
	await.Until(t, "the Alpha", func() bool { return alpha.Healthy(ctx) })
	for _, args := range [][]string{
		{"dgraph", "live", "-f", at("g01.rdf"), "-s", at("g01.schema"), "--format=rdf", "-t", "sesame", "-a", alpha.GRPC(), "-z", zero},
		{"debug", "bundle", "-o", o, "--to", at("bundle.zip")},
	} {
		if out, err := draggCommand(ctx, t, bin, args...); err != nil {
			t.Fatalf("%v: %v %s", args, err, out)
		}
	}
	bundle, err := zip.OpenReader(at("bundle.zip"))
	if err != nil {
		t.Fatal(err)
	}
	defer bundle.Close()
	var all strings.Builder
	for _, f := range bundle.File {
		r, err := f.Open()
		if err == nil {
			_, err = io.Copy(&all, r)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	for text, want := range map[string]bool{
		`dgraph_num_mutations_total{method="Server.Mutate",status="ok"} 1`: true, "dgraph_txn_commits_total": true, `"name"`: true,
		"goroutine profile": true, "sesame": false, "Rumpelstiltskin": false,
	} {
		if strings.Contains(all.String(), text) != want {
			t.Errorf("the bundle contains %s: %v", text, !want)
		}
	}
}
