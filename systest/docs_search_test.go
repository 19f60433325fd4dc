//go:build systest

package systest

import (
	"cmp"
	"encoding/json"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"dragg/internal/await"
)

// The example docs-search prints passages of documentation that answer its questions, with their topics. With dragg mcp, a language
// model finds passages by words, and by the vector of another passage.
func TestDocsSearch(t *testing.T) {
	t.Parallel()
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	d := &Dragg{
		Bin: bin, Data: filepath.Join(t.TempDir(), "data"),
		Args: []string{"--log-level", "error", "--example", filepath.Join("..", "examples", "docs-search")},
	}
	ctx := guarded(t)
	if err := d.Start(ctx); err != nil {
		t.Fatal(err)
	}
	defer func() {
		if _, err := d.Stop(); err != nil {
			t.Errorf("%v\n%s", err, d.Log())
		}
	}()
	await.Until(t, "the example", func() bool { return strings.Contains(d.Log(), "Press Ctrl-C to stop.") })
	for _, want := range []string{
		`"title": "Replace a dead node"`, `"highlight(text)": [`, `"name": "docs/cluster.md"`, `"passages": `,
	} {
		if !strings.Contains(d.Log(), want) {
			t.Errorf("%s is missing in\n%s", want, d.Log())
		}
	}

	c := connectModel(t, &sdk.CommandTransport{Command: exec.Command(bin, "mcp", "--alpha", d.GRPC())})
	defer c.Close()
	search := func(arguments map[string]any) (titles []string, uid string) {
		t.Helper()
		got, failed := c.call(t, "search", arguments)
		var found map[string][]struct{ UID, Title string }
		if err := json.NewDecoder(strings.NewReader(got)).Decode(&found); failed || err != nil {
			t.Fatalf("%v: %s", arguments, got)
		}
		for _, n := range found["found"] {
			titles, uid = append(titles, n.Title), cmp.Or(uid, n.UID)
		}
		return titles, uid
	}
	byWords, uid := search(map[string]any{"words": "full and incremental backups", "first": 1})
	if len(byWords) != 1 || byWords[0] != "Back up" {
		t.Errorf("by words: %q", byWords)
	}
	near, _ := search(map[string]any{"near": uid, "first": 3, "fields": "title"})
	if len(near) != 3 || !slices.Contains(near, "Back up") {
		t.Errorf("near %s: %q", uid, near)
	}
	// The best passage by words and vector is among the first 20 of both rankings.
	both, _ := search(map[string]any{"near": uid, "words": "encryption key", "fields": "title", "first": 4})
	nearer, _ := search(map[string]any{"near": uid, "fields": "title", "first": 20})
	worded, _ := search(map[string]any{"words": "encryption key", "fields": "title", "first": 20})
	if len(both) != 4 || !slices.Contains(nearer, both[0]) || !slices.Contains(worded, both[0]) {
		t.Errorf("near %s and by words: %q", uid, both)
	}
	if got, failed := c.call(t, "search", map[string]any{"near": "0x1"}); !failed || !strings.Contains(got, "node 0x1 has no vector") {
		t.Error(got)
	}
}
