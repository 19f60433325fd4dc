//go:build systest

package systest

import (
	"context"
	"path/filepath"
	"strings"
	"testing"

	"dragg/internal/dataset"
)

// start starts a database in a temporary directory.
func start(t testing.TB, args ...string) *Dragg {
	t.Helper()
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	d := &Dragg{Bin: bin, Data: filepath.Join(t.TempDir(), "data"), Args: args}
	ctx := guarded(t)
	if err := d.Start(ctx); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = d.Kill() // the test may have stopped it already
		if strings.Contains(d.Log(), "panic") {
			t.Errorf("the server panicked:\n%s", d.Log())
		}
	})
	return d
}

func connect(t testing.TB, d *Dragg) *Client {
	t.Helper()
	c, err := d.Client()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.Close)
	return c
}

// targetOf returns a target for a server.
func targetOf(t *testing.T, d *Dragg) target {
	t.Helper()
	return target{dgraph: connect(t, d).Dgraph, http: d.HTTP()}
}

// The server returns the recorded responses. Each file under testdata runs on an empty database with the standard client.
// Intentional deviations are listed with their reasons in testdata/deviations.txt, and each of them must occur.
func TestGolden(t *testing.T) {
	t.Parallel() // the test mostly waits
	d := start(t)
	if err := d.AssignUIDs(context.Background(), 100_000); err != nil {
		t.Fatal(err)
	}
	runGoldens(t, targetOf(t, d), deviations(t))
}

// A cluster of three groups, which distributes the predicates of every file, also returns the recorded responses.
func TestGoldenOnGroups(t *testing.T) {
	longOnly(t, "TestGoldenWhileSplitting is the short form")
	t.Parallel() // the test mostly waits
	c, _ := startCluster(t, 1, 3, 1)
	if err := c.Zeros[0].AssignUIDs(context.Background(), 100_000); err != nil {
		t.Fatal(err)
	}
	known := deviations(t)
	known["api/http-alter.txt:205"] = "the state has three groups instead of one"
	runGoldens(t, targetOf(t, c.Alphas[0].Dragg), known)
}

// The server returns the recorded responses for the film data after dragg live has loaded it.
func TestGoldenFilm(t *testing.T) {
	t.Parallel()
	data, schema := dataset.Require(t, "film.rdf.gz"), dataset.Require(t, "film.schema")
	d := start(t)
	load(t, d, "--files", data, "--schema", schema)
	to := targetOf(t, d)
	known := deviations(t)
	files, err := filepath.Glob(filepath.Join("testdata", "film", "*.txt"))
	if err != nil || len(files) == 0 {
		t.Fatal(err)
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".txt"), func(t *testing.T) { replay(t, to, file, known) })
	}
	checkUsed(t, known, "film")
}
