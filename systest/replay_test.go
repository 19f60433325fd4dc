package systest

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250"
	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/systest/embedded"
	"dragg/systest/golden"
)

// target is the server that receives the recorded requests.
type target struct {
	dgraph *dgo.Dgraph
	http   string // URL of the HTTP API
	moving bool   // predicates move during the cases, which can abort a mutation
}

// deviations reads testdata/deviations.txt, which lists the recorded requests with an intentionally different response, and the
// reason for each.
//
//	FILE:LINE reason
func deviations(t *testing.T) map[string]string {
	t.Helper()
	f, err := os.Open(filepath.Join("testdata", "deviations.txt"))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	out := map[string]string{}
	for s := bufio.NewScanner(f); s.Scan(); {
		if place, reason, ok := strings.Cut(s.Text(), " "); ok && !strings.HasPrefix(place, "#") {
			out[place] = reason
		}
	}
	return out
}

// A server that stores its data in memory also returns the recorded responses. Other tests use servers with storage on disk, and a
// cluster of three groups.
func TestGoldenInMemory(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("takes seconds")
	}
	ctx := guarded(t)
	d := embedded.ForTest(t)
	if _, err := d.Lease(ctx, 100_000); err != nil {
		t.Fatal(err)
	}
	dgraph, url, stop, err := d.Serve()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	runGoldens(t, target{dgraph: dgraph, http: url}, deviations(t))
}

// runGoldens replays the recorded requests on one Alpha, and compares the responses.
func runGoldens(t *testing.T, to target, deviations map[string]string) {
	t.Helper()
	ctx := context.Background()
	passed, deviating := 0, 0
	for _, folder := range []string{"lang", "api", "bugs", "facts", "oracle", "compat", "vectors"} {
		files, err := filepath.Glob(filepath.Join("testdata", folder, "*.txt"))
		if err != nil || len(files) == 0 {
			t.Fatal(folder, err)
		}
		for _, file := range files {
			t.Run(folder+"/"+strings.TrimSuffix(filepath.Base(file), ".txt"), func(t *testing.T) {
				if err := to.dgraph.Alter(ctx, &api.Operation{DropAll: true}); err != nil {
					t.Fatal(err)
				}
				p, n := replay(t, to, file, deviations)
				passed, deviating = passed+p, deviating+n
			})
		}
	}
	t.Logf("%d cases passed, %d deviate as listed", passed, deviating)
	checkUsed(t, deviations, "lang", "api", "bugs", "facts", "oracle", "compat")
}

// checkUsed reports listed deviations in the given directories that did not occur.
func checkUsed(t *testing.T, unused map[string]string, folders ...string) {
	t.Helper()
	for place := range unused {
		if folder, _, _ := strings.Cut(place, "/"); slices.Contains(folders, folder) {
			t.Errorf("testdata/deviations.txt lists %s, but there is no such case or it passes", place)
		}
	}
}

// replay sends the recorded requests of a file, and compares the responses. Deviations that occur are deleted from the map.
func replay(t *testing.T, to target, file string, deviations map[string]string) (passed, deviating int) {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	s := &golden.Session{Dgraph: to.dgraph, HTTP: to.http, RepeatAborted: to.moving}
	cases := golden.Parse(string(text))
	if len(cases) == 0 {
		t.Fatal("no cases")
	}
	rel, err := filepath.Rel("testdata", file)
	if err != nil {
		t.Fatal(err)
	}
	for _, x := range cases {
		got := s.Run(context.Background(), x)
		if golden.Match(x.Want, got) {
			passed++
			continue
		}
		place := fmt.Sprintf("%s:%d", filepath.ToSlash(rel), x.Line)
		if _, ok := deviations[place]; ok {
			delete(deviations, place)
			deviating++
			continue
		}
		t.Errorf("%s: %s\n%s\nwant %s\ngot  %s", place, x.Command, x.Body, x.Want, got)
	}
	return passed, deviating
}
