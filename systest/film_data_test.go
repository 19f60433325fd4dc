//go:build systest

package systest

import (
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"dragg/internal/dataset"
	"dragg/internal/seed"
)

// filmFiles returns the paths of the public film data and of its schema. Without the public data, it generates films of the same
// form.
func filmFiles(t *testing.T) (data, schema string) {
	t.Helper()
	if data := dataset.Find(t, "film.rdf.gz"); data != "" {
		return data, dataset.Find(t, "film.schema")
	}
	const directors, films = 2_000, 30_000
	rng := seed.Rand(t)
	var quads bytes.Buffer
	for i := range directors {
		fmt.Fprintf(&quads, "<director%d> <name> \"Director %d\"@en .\n", i, i)
	}
	for i := range films {
		director := rng.IntN(directors)
		fmt.Fprintf(&quads, "<film%d> <name> \"Film %x\"@en .\n", i, rng.Uint32())
		fmt.Fprintf(&quads, "<film%d> <initial_release_date> \"%d-03-%02d\" .\n", i, 1920+rng.IntN(100), 1+rng.IntN(31))
		fmt.Fprintf(&quads, "<film%d> <directed_by> <director%d> .\n", i, director)
		fmt.Fprintf(&quads, "<director%d> <director.film> <film%d> .\n", director, i)
	}
	var packed bytes.Buffer
	z := gzip.NewWriter(&packed)
	_, err := quads.WriteTo(z)
	data = filepath.Join(t.TempDir(), "film.rdf.gz")
	if err := errors.Join(err, z.Close(), os.WriteFile(data, packed.Bytes(), 0o600)); err != nil {
		t.Fatal(err)
	}
	return data, filepath.Join("..", "examples", "film", "film.schema")
}
