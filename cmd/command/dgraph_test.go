package command

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"dragg/cmd/internal/dgraph"
	"dragg/internal/certs"
)

// words splits a command line at spaces outside of double quotes.
func words(line string) (all []string) {
	for _, w := range regexp.MustCompile(`(?:"[^"]*"|\S)+`).FindAllString(line, -1) {
		all = append(all, strings.ReplaceAll(w, `"`, ""))
	}
	return all
}

// Command lines from Dgraph's documentation become ones that Dragg parses, or an error that names what to use.
func TestDgraphCommandLines(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := certs.CreateCA("tls"); err != nil {
		t.Fatal(err)
	}
	if err := certs.CreateNode("tls", []string{"localhost"}, time.Hour); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		line, want string
		notes      int
	}{
		{`dgraph zero --my=zero1:5080 --replicas 3 --raft="idx=2" --peer zero1:5080 -w zw`, "zero --my=zero1:5080 --replicas 3 --idx=2 --peer zero1:5080 --data=zw", 0},
		{`zero --port_offset 1 --bindall --logtostderr -v=2 --telemetry "reports=false;"`, "zero --port-offset=1 --bind=0.0.0.0", 3},
		{`zero --bindall=false --rebalance_interval=1h`, "zero --rebalance-interval=1h", 0},
		{`dgraph alpha -p p1 -w w1 -o 1 --raft "group=2; learner=true; idx=4"`, "alpha --my=alpha:7080 --data=p1 -o 1 --group=2 --learner=true", 2},
		{`alpha --security "whitelist=0.0.0.0/0; token=x=y" --cache size-mb=100 -v 3`, "alpha --security=token=x=y", 3},
		{`alpha --acl "secret-file=k; access-ttl=1h" --encryption key-file=e`, "alpha --access=true --access-token-lifetime=1h --encryption-key=e", 1},
		{`alpha --limit "query-edge=5;query-timeout=0ms;mutations=allow;"`, "alpha --limit-query-edges=5 --limit-query-timeout=-1s", 0},
		{`alpha --audit "output=logs;days=3" --graphql introspection=false`, "alpha --audit=logs --audit-requests=true --audit-days=3 --graphql-introspection=false", 0},
		{`alpha --tls "ca-cert=tls/ca.crt; server-cert=tls/node.crt; server-key=tls/node.key"`, "alpha --certs=tls --client-certs=optional", 0},
		{`live -f a.rdf --format=rdf --upsertPredicate xid -C --tls "ca-cert=c/ca.crt;client-cert=c/client.ann.crt" -t s`, "live -f a.rdf --input-format=rdf --upsert-predicate=xid --certs=c --client-cert=ann --auth-token=s", 1},
		{`bulk -f a -s b --map_shards=4 --reduce_shards=2 --http localhost:8000 --zero=z:5080 --out o --ignore_errors`, "bulk -f a -s b --groups=2 --data=o --on-error=skip", 3},
		// Dragg's own lines stay, also if a value looks like a flag of Dgraph.
		{`alpha --security token=-p --audit logs --data -w -o1 --learner`, "alpha --security token=-p --audit logs --data -w -o1 --learner", 0},
		{`query --raft`, "query --raft", -1},
		{`cert node -n`, "cert node -n", -1},
		{`alpha --limit mutations=disallow`, "error: use --access", 0},
		{`alpha --limit query-egde=1`, `error: no option "query-egde"`, 0},
		{`alpha --cdc kafka=b:9092`, "error: dragg feed add", 0},
		{`alpha --tls "ca-cert=x/ca.crt; server-cert=x/node.crt; server-key=x/node.key"`, "error: dragg cert node", 0},
		{`alpha -p`, "error: needs a value", 0},
		{`cert -n localhost`, "error: dragg cert node HOST", 0},
	} {
		root := Root()
		got, err := dgraph.Translate(root, words(c.line), []string{"DGRAPH_ALPHA_MY=alpha:7080", "HOME=/"})
		if want, isError := strings.CutPrefix(c.want, "error: "); isError {
			if err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("%s: %v, want %s", c.line, err, want)
			}
			continue
		}
		if err != nil || strings.Join(got.Args, " ") != c.want || len(got.Notes) != max(c.notes, 0) {
			t.Errorf("%s\n got %q, %v\nwant %s, with %d notes", c.line, got, err, c.want, c.notes)
		}
		if cmd, flags, _ := root.Find(got.Args); c.notes >= 0 && cmd.ParseFlags(flags) != nil {
			t.Errorf("%s: %v", c.line, cmd.ParseFlags(flags))
		}
	}
}

// The commands of the compose file on the page "Coming from Dgraph" are accepted.
func TestComposeFileOfThePage(t *testing.T) {
	page, err := os.ReadFile(filepath.Join("..", "..", "docs", "from-dgraph.md"))
	if err != nil {
		t.Fatal(err)
	}
	lines := regexp.MustCompile(`command: (dgraph .*)`).FindAllStringSubmatch(string(page), -1)
	for _, line := range lines {
		root := Root()
		got, err := dgraph.Translate(root, words(line[1]), nil)
		if cmd, flags, _ := root.Find(got.Args); err != nil || cmd == root || cmd.ParseFlags(flags) != nil {
			t.Errorf("%s: %q, %v", line[1], got.Args, err)
		}
	}
	if len(lines) < 2 {
		t.Errorf("the page has %d commands", len(lines))
	}
}

// Translating any arguments does not panic, and leaves those alone that have no flag.
func FuzzDgraphCommandLine(f *testing.F) {
	f.Add(`alpha --raft "idx=1;;=" -p`)
	f.Fuzz(func(t *testing.T, line string) {
		args := words(line)
		got, err := dgraph.Translate(Root(), args, nil)
		if !strings.Contains(line, "-") && !strings.Contains(strings.Join(args, ""), "dgraph") && (err != nil || len(got.Args) != len(args)) {
			t.Errorf("%q became %q, %v", args, got.Args, err)
		}
	})
}
