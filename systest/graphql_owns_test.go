package systest

import (
	"strings"
	"testing"

	"dragg/alpha/access"
	"dragg/graph"
	"dragg/graphql/model"
	"dragg/schema"
	"dragg/systest/embedded"
	"dragg/systest/golden"
)

// An earlier version has stored a schema in which only one of the fields of a predicate has @owns. The others delete no targets.
func TestGraphQLStoredSharedOwns(t *testing.T) {
	const text = `type Album { title: String! @id  tracks: [Track] @dgraph(pred: "tracks") @owns }
		type Playlist { title: String! @id  tracks: [Track] @dgraph(pred: "tracks") }
		type User { name: String! @id  lists: [Playlist] @owns }
		type Track { code: String! @id }`
	m, errs := model.ParseStored(text)
	if len(errs) > 0 {
		t.Fatal(errs)
	}
	d := embedded.ForTest(t)
	err := d.Executor().AlterGraphQL(t.Context(), access.System(0), func(ns graph.Namespace, current schema.Snapshot) (schema.Update, error) {
		u, err := m.Update(ns, current)
		u.GraphQL = schema.GraphQLDefinition(ns, text)
		return u, err
	})
	if err != nil {
		t.Fatal(err)
	}
	_, url, stop, err := d.Serve()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	for _, step := range []struct{ request, want string }{
		{`mutation { addAlbum(input: {title: "Tides", tracks: [{code: "t1"}]}) { numUids }
			addUser(input: {name: "Ann", lists: [{title: "Monday", tracks: [{code: "t1"}]}, {title: "Empty"}]}) { numUids } }`, `"numUids":3`},
		{`mutation { deleteUser(filter: {}) { numUids } }`, "would also delete the targets of Playlist.tracks"},
		{`mutation { deletePlaylist(filter: {title: {eq: "Monday"}}) { numUids } }`, `"numUids":1`},
		{`mutation { deleteUser(filter: {}) { numUids } }`, `"numUids":1`},
		{`{ queryPlaylist { title } queryTrack { code } }`, `{"queryPlaylist":[],"queryTrack":[{"code":"t1"}]}`},
		{`mutation { deleteAlbum(filter: {}) { numUids } }`, `"numUids":1`},
		{`{ queryTrack { code } }`, `"queryTrack":[]`},
	} {
		if got := runGraphQL(t, &golden.GraphQL{URL: url}, "graphql", step.request); !strings.Contains(got, step.want) {
			t.Fatalf("%s: got %s, want %s", step.request, got, step.want)
		}
	}
}
