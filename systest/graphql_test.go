package systest

import (
	"context"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"dragg/alpha"
	"dragg/alpha/txn"
	"dragg/internal/await"
	"dragg/systest/embedded"
	"dragg/systest/golden"
)

// The recorded GraphQL requests have the expected responses. Each file begins with an empty database.
func TestGraphQL(t *testing.T) {
	t.Parallel()
	d := embedded.ForTest(t)
	_, url, stop, err := d.Serve()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	files, err := filepath.Glob("testdata/graphql/*.txt")
	if err != nil || len(files) == 0 {
		t.Fatal(files, err)
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".txt"), func(t *testing.T) { replayGraphQL(t, url, file) })
	}
}

func replayGraphQL(t *testing.T, url, file string) {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	remote := golden.NewRemote()
	defer remote.Close()
	s := &golden.GraphQL{URL: url, Remote: remote}
	for _, c := range golden.Parse(string(text)) {
		ctx, cancel := context.WithTimeout(t.Context(), await.Limit)
		got, err := s.Run(ctx, c)
		cancel()
		if err != nil || !s.Match(c, got) {
			t.Errorf("%s:%d: %s\n%s\nwant %s\ngot  %s %v", file, c.Line, c.Command, c.Body, c.Want, got, err)
		}
	}
}

// The vector of a field with @embedding is one value, and not a list.
func TestGraphQLEmbedding(t *testing.T) {
	c := graphQLClient(t, `type Boat { name: String! @id  shape: [Float!] @embedding @search(by: ["hnsw(metric: euclidean)"]) }`)
	got := runGraphQL(t, c, "graphql", `mutation { addBoat(input: [{name: "Aurora", shape: [1.5, 2]}, {name: "Wren"}]) { boat(order: {asc: name}) { name shape } } }`)
	if want := `[{"name":"Aurora","shape":[1.5E+00,2E+00]},{"name":"Wren","shape":[]}]`; !strings.Contains(got, want) {
		t.Errorf("got %s instead of %s", got, want)
	}
}

// If the response exceeds its size limit, the field that does not fit is null, and there is one error. The other fields have their
// values. No key of the response occurs twice.
func TestGraphQLResponseLimit(t *testing.T) {
	cfg := alpha.Config{Limits: txn.Limits{Query: txn.QueryLimits{ResponseBytes: 2000}}}
	c := graphQLClientWith(t, cfg, `type Boat { name: String! @id  note: String }`)
	note := strings.Repeat("x", 1500)
	runGraphQL(t, c, "graphql", `mutation { addBoat(input: [{name: "Ada", note: "`+note+`"}, {name: "Bee", note: "`+note+`"}, {name: "Cat"}]) { numUids } }`)
	const query = `{ small: getBoat(name: "Cat") { name } large: queryBoat { name note } last: getBoat(name: "Ada") { name } }`
	resp, err := http.Post(c.URL+"/graphql", "application/graphql", strings.NewReader(query)) // c decodes the response, which would hide a key that occurs twice
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	got, err := io.ReadAll(resp.Body)
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		`"data":{"small":{"name":"Cat"},"large":null,"last":{"name":"Ada"}}`, `"path":["large"]`, "larger than the limit of 2000 bytes",
	} {
		if strings.Count(string(got), want) != 1 {
			t.Errorf("%s does not contain %s once", got, want)
		}
	}
}

// Scripts wait for the counter of /probe/graphql after an upload or a drop, without sending a request to /graphql.
func TestGraphQLProbe(t *testing.T) {
	c := graphQLClient(t, `type Boat { name: String }`)
	if got := runGraphQL(t, c, "http GET /probe/graphql", ""); !strings.Contains(got, `"schemaUpdateCounter":1`) {
		t.Error(got)
	}
	runGraphQL(t, c, "drop", "")
	if got := runGraphQL(t, c, "http GET /probe/graphql", ""); !strings.Contains(got, `"schemaUpdateCounter":2`) {
		t.Error("after the drop:", got)
	}
}
