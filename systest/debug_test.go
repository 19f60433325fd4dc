//go:build systest

package systest

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/await"
)

// dragg debug prints the same for a running node and for its directory after the node has stopped. It refuses the directory of a
// running node.
func TestDebug(t *testing.T) {
	t.Parallel()
	d := start(t)
	fill(t, d)
	run := func(args ...string) (string, error) {
		cmd := exec.CommandContext(t.Context(), d.Bin, append([]string{"debug"}, args...)...)
		cmd.Env = append(os.Environ(), "DRAGG_PORT_OFFSET="+strconv.Itoa(d.offset))
		out, err := cmd.CombinedOutput()
		return string(out), err
	}
	zero := strings.TrimPrefix(d.ZeroHTTP(), "http://")
	forms := []struct{ args, want string }{
		{"list friend 0x1", "  delete 0x3\nat "},
		{"list pass 0x1", "set password \"$argon2id$"},
		{"list name --token exact:Alicia --lang es", "set 0x1"},
		{"list friend 0x2 --reverse", "set 0x1 (close=bool \"true\")"},
		{"list friend --count 2", "set 0x1"},
		{"list --key 0000000000000000007368617264", "record \"shard\" of this replica"},
		{"log", "prewrite"},
		{"log 4", `"events"`},
		{"log --zero", "commits"},
		{"log 3 --zero", `"clusterId"`},
		{"shard", `"watermark"`},
		{"zero", `"clusterId"`},
	}
	await.Until(t, "the group has confirmed all events", func() error {
		out, err := run("zero", "--http", zero)
		if err == nil && strings.Contains(out, `"events"`) {
			err = errors.New(out)
		}
		return err
	})
	running := make([]string, len(forms))
	for i, f := range forms {
		args := strings.Fields(f.args)
		if strings.HasSuffix(f.args, "--zero") {
			args = append(args[:len(args)-1], "--http", zero)
		}
		out, err := run(args...)
		if err != nil || !strings.Contains(out, f.want) || strings.Contains(strings.ToLower(out), "secret") {
			t.Errorf("debug %s: %v, want %s:\n%s", f.args, err, f.want, out)
		}
		running[i] = out
	}
	for args, want := range map[string]string{
		"list nope 0x1":                    "there is no predicate nope",
		"list name 0x1 --data " + d.Data:   "a node is running on " + d.Data,
		"zero --data " + d.Data:            "a node is running on " + d.Data,
		"shard --http " + zero:             "does not have this data",
		"log --port-offset 1 --http [::1]": "no node responds",
	} {
		if out, err := run(strings.Fields(args)...); err == nil || !strings.Contains(out, want) {
			t.Errorf("debug %s: %v, want %s:\n%s", args, err, want, out)
		}
	}
	if _, err := d.Stop(); err != nil {
		t.Fatal(err)
	}
	for i, f := range forms {
		args := append(strings.Fields(f.args), "--data", d.Data)
		if strings.HasSuffix(f.args, "--zero") {
			args = append(strings.Fields(strings.TrimSuffix(f.args, "--zero")), "--data", d.Data+"/zero")
		}
		if out, err := run(args...); err != nil || !sameData(running[i], out) {
			t.Errorf("debug %s of the stopped node: %v\n%s\nwhile it was running:\n%s", f.args, err, out, running[i])
		}
	}
}

// sameData reports whether out contains every line of the earlier output before. It ignores log positions and timestamps, which
// change even on an idle node. out may have more lines, because the log grows.
func sameData(before, out string) bool {
	position := regexp.MustCompile(`(?m)^first |"(applied|seq|nextSeq|watermark|horizon|decided|minStart|oldestSnapshot|tsBound|endedStarts)": `)
	lines := strings.Split(out, "\n")
	for line := range strings.SplitSeq(before, "\n") {
		if !position.MatchString(line) && !slices.Contains(lines, line) {
			return false
		}
	}
	return before == out || position.MatchString(before)
}

// fill writes data with every kind of key.
func fill(t *testing.T, d *Dragg) {
	t.Helper()
	c, ctx := connect(t, d), context.Background()
	err := c.Alter(ctx, &api.Operation{Schema: "name: string @index(exact, term) @lang .\nfriend: [uid] @reverse @count .\npass: password ."})
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range []*api.Mutation{
		{SetNquads: []byte(`<0x1> <name> "Alice Smith" .
			<0x1> <name> "Alicia"@es .
			<0x1> <pass> "topsecret" .
			<0x1> <friend> <0x2> (close=true) .
			<0x1> <friend> <0x3> .`)},
		{SetNquads: []byte(`<0x1> <name> "Alice" .`), DelNquads: []byte(`<0x1> <friend> <0x3> .`)},
	} {
		m.CommitNow = true
		if _, err := c.NewTxn().Mutate(ctx, m); err != nil {
			t.Fatal(err)
		}
	}
	// A strong read waits until the commits are applied.
	if _, err := c.NewReadOnlyTxn().Query(ctx, `{ q(func: uid(0x1)) { name } }`); err != nil {
		t.Fatal(err)
	}
}
