package systest

import (
	"bufio"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/systest/embedded"
)

// lastFact is the number of the last fact in docs/dql-facts.md.
const lastFact = 148

// factNumbers matches the numbers at the start of a comment such as `# 45, 53: …`.
var factNumbers = regexp.MustCompile(`(?m)^# ([0-9]+(?:, [0-9]+)*):`)

// Every fact in docs/dql-facts.md has a recorded request in testdata, or an entry in testdata/facts/elsewhere.list with the test
// that covers it. That list must have no superfluous entries, and its tests must exist.
func TestEveryFactIsNamed(t *testing.T) {
	files, err := filepath.Glob(filepath.Join("testdata", "*", "*.txt"))
	if err != nil || len(files) == 0 {
		t.Fatal(err)
	}
	named := map[string]bool{}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range factNumbers.FindAllStringSubmatch(string(text), -1) {
			for _, n := range strings.Split(m[1], ", ") {
				named[n] = true
			}
		}
	}
	elsewhere := readElsewhere(t)
	for n := 1; n <= lastFact; n++ {
		fact := strconv.Itoa(n)
		reason, listed := elsewhere[fact]
		switch {
		case !named[fact] && !listed:
			t.Errorf("fact %s has neither a golden case nor an entry in testdata/facts/elsewhere.list", fact)
		case named[fact] && listed:
			t.Errorf("testdata/facts/elsewhere.list lists fact %s (%s), which has a golden case; remove the entry", fact, reason)
		case listed && !hasTest(t, reason):
			t.Errorf("testdata/facts/elsewhere.list names no existing package and test for fact %s: %q", fact, reason)
		}
	}
}

// hasTest reports whether a test exists. test consists of a package and a test name.
func hasTest(t *testing.T, test string) bool {
	t.Helper()
	pkg, name, _ := strings.Cut(test, " ")
	return bodyOf(t, pkg, name) != ""
}

func readElsewhere(t *testing.T) map[string]string {
	t.Helper()
	f, err := os.Open(filepath.Join("testdata", "facts", "elsewhere.list"))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	out := map[string]string{}
	for s := bufio.NewScanner(f); s.Scan(); {
		if fact, reason, ok := strings.Cut(s.Text(), " "); ok && fact != "#" {
			out[fact] = reason
		}
	}
	return out
}

// Values that are too large for an index are rejected. Without such an index they are stored (docs/dql-facts.md, fact 113).
func TestFact113LargeValues(t *testing.T) {
	ctx := guarded(t)
	d := embedded.ForTest(t)
	if err := d.Executor().Alter(ctx, access.System(0), &api.Operation{Schema: "title: string @index(exact) .\nbody: string .\nsum: string @index(hash) ."}); err != nil {
		t.Fatal(err)
	}
	large := strings.Repeat("x", 66_000)
	for pred, fits := range map[string]bool{"title": false, "body": true, "sum": true} {
		_, err := d.Executor().Execute(ctx, access.System(0), &api.Request{CommitNow: true, Mutations: []*api.Mutation{
			{SetNquads: fmt.Appendf(nil, "_:a <%s> %q .", pred, large)},
		}}, txn.Options{})
		if fits && err != nil {
			t.Errorf("%s: %v", pred, err)
		}
		if !fits && (err == nil || !strings.Contains(err.Error(), "too large for the index")) {
			t.Errorf("%s: got error %v, want one about a value that is too large for the index", pred, err)
		}
	}
}
