//go:build systest

package systest

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"
)

// Every example in the guide to searches returns the documented response.
func TestSearchGuide(t *testing.T) {
	page := filepath.Join("..", "docs", "search.md")
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	list := readExamples(string(text))
	if len(list) < 9 {
		t.Fatalf("only %d examples found", len(list))
	}
	checkExamples(t, start(t), page, list)
}

const handbookSchema = `
	text: string @index(search) .
	embedding: float32vector @index(hnsw(metric: "cosine")) .
	tenant: string @index(exact) .
	mentions: [uid] @reverse .
	name: string @index(exact) .
`

// handbookQuery is the query "Answers from a handbook" in docs/search.md. Its blocks near and found are added: they return the two
// rankings that the query combines.
const handbookQuery = `query ask($v: float32vector, $q: string) {
	mine as var(func: eq(tenant, "acme"))
	a as var(func: nearest(embedding, 50, $v)) @filter(uid(mine))
	b as var(func: search(text, 50, $q)) @filter(uid(mine))
	near(func: uid(a)) { uid }
	found(func: uid(b)) { uid text highlight(text) }
	best as passages(func: fuse(5, a, b)) { uid tenant text score() things as mentions { around as ~mentions } }
	things(func: uid(things)) { name }
	more(func: nearest(embedding, 5, $v)) @filter(uid(around) and uid(mine) and not uid(best)) {
		uid tenant distance() mentions @filter(uid(things)) { uid }
	}
}`

// passage is a node in the response to handbookQuery.
type passage struct {
	UID, Tenant, Text string
	Score, Distance   float64
	Mentions          []struct{ UID string }
	Highlight         []string `json:"highlight(text)"`
}

type handbookAnswer struct{ Near, Found, Passages, Things, More []passage }

// TestSearchInHandbook asks questions about real documentation, and checks how the parts of each response are related. The response must
// be the same after a restart, which reads all indexes from disk.
func TestSearchInHandbook(t *testing.T) {
	t.Parallel()
	d := start(t)
	loadHandbook(t, d)
	var first []string
	questions := map[string]string{ // with a word that the best passage by words must contain
		"how to restore a backup": "backup", `"access control"`: "control", "certif* -kubernetes": "certificate",
	}
	for question, word := range questions {
		a, text := askHandbook(t, d, question)
		first = append(first, text)
		checkHandbook(t, question, &a)
		if len(a.Found) == 0 || !strings.Contains(a.Found[0].Text, word) || len(a.Found[0].Highlight) < 2 {
			t.Errorf("%s: found %+v", question, a.Found)
		}
	}
	if _, err := d.Stop(); err != nil {
		t.Fatal(err)
	}
	if err := d.Start(t.Context()); err != nil {
		t.Fatal(err)
	}
	for question := range questions {
		if _, text := askHandbook(t, d, question); !slices.Contains(first, text) {
			t.Errorf("%s: another response after a restart: %s", question, text)
		}
	}
}

// loadHandbook loads the passages of the example docs-search. Two of three belong to the tenant acme.
func loadHandbook(t *testing.T, d *Dragg) {
	t.Helper()
	packed, err := os.ReadFile(filepath.Join("..", "examples", "docs-search", "docs.rdf.gz"))
	if err != nil {
		t.Fatal(err)
	}
	z, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		t.Fatal(err)
	}
	quads, err := io.ReadAll(z)
	if err != nil {
		t.Fatal(err)
	}
	quads = regexp.MustCompile(`(?m)^(\S+) <topic> `).ReplaceAll(quads, []byte("$1 <mentions> "))
	for i, match := range regexp.MustCompile(`(?m)^(\S+) <text> `).FindAllStringSubmatch(string(quads), -1) {
		quads = fmt.Appendf(quads, "%s <tenant> %q .\n", match[1], []string{"acme", "acme", "other"}[i%3])
	}
	c := connect(t, d)
	if err := c.Alter(t.Context(), &api.Operation{Schema: handbookSchema}); err != nil {
		t.Fatal(err)
	}
	if _, err := c.NewTxn().Mutate(t.Context(), &api.Mutation{SetNquads: quads, CommitNow: true}); err != nil {
		t.Fatal(err)
	}
}

// askHandbook asks a question. A program would compute the vector of the question. The test uses the vector of the passage that
// matches the words best.
func askHandbook(t *testing.T, d *Dragg, question string) (a handbookAnswer, text string) {
	t.Helper()
	c := connect(t, d)
	vars := map[string]string{"$q": question}
	r, err := c.NewReadOnlyTxn().QueryWithVars(t.Context(), `query q($q: string) { q(func: search(text, 1, $q)) { embedding } }`, vars)
	if err != nil {
		t.Fatal(err)
	}
	var like struct {
		Q []struct{ Embedding json.RawMessage }
	}
	if err := json.Unmarshal(r.Json, &like); err != nil || len(like.Q) != 1 {
		t.Fatalf("%s: %s %v", question, r.Json, err)
	}
	vars["$v"] = string(like.Q[0].Embedding)
	if r, err = c.NewReadOnlyTxn().QueryWithVars(t.Context(), handbookQuery, vars); err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal(r.Json, &a); err != nil {
		t.Fatal(err)
	}
	return a, string(r.Json)
}

// checkHandbook checks that the scores of the combined ranking follow from the places in both rankings. It also checks the further
// passages in the block more.
func checkHandbook(t *testing.T, question string, a *handbookAnswer) {
	t.Helper()
	scores := map[string]float64{}
	for _, ranking := range [][]passage{a.Near, a.Found} {
		for i, p := range ranking {
			scores[p.UID] += 1 / float64(60+i+1)
		}
	}
	var want []string
	for u := range scores {
		want = append(want, u)
	}
	slices.SortFunc(want, func(x, y string) int { // the last two conditions compare uids
		return cmp.Or(cmp.Compare(scores[y], scores[x]), cmp.Compare(len(x), len(y)), cmp.Compare(x, y))
	})
	var got []string
	for _, p := range a.Passages {
		got = append(got, p.UID)
		if p.Tenant != "acme" || p.Score != scores[p.UID] {
			t.Errorf("%s: passage %+v, want the score %g", question, p, scores[p.UID])
		}
	}
	if !slices.Equal(got, want[:5]) {
		t.Errorf("%s: passages %v, want %v", question, got, want[:5])
	}
	if len(a.Things) == 0 || len(a.More) == 0 {
		t.Errorf("%s: %d things, %d further passages", question, len(a.Things), len(a.More))
	}
	for i, p := range a.More {
		if p.Tenant != "acme" || len(p.Mentions) == 0 || slices.Contains(got, p.UID) || i > 0 && p.Distance < a.More[i-1].Distance {
			t.Errorf("%s: further passage %+v", question, p)
		}
	}
}
