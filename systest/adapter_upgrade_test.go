//go:build systest

package systest

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"

	"go.mongodb.org/mongo-driver/v2/bson"

	"dragg/internal/await"
	"dragg/internal/seed"
	"dragg/systest/servers"
)

// startReleasedAdapter starts a graph, and an adapter of the first release that had adapters, with the mapping that this release proposes.
// After upgrade, start runs the current program.
func startReleasedAdapter(t *testing.T, address string) (a *adapterTest, upgrade func()) {
	t.Helper()
	a = newAdapterGraph(t)
	current := a.db.Bin
	a.db.Bin = BinaryOf("a988e687", current)
	mapping, err := exec.Command(a.db.Bin, "adapter", "init", address, "--name", "shop").Output()
	if err = errors.Join(err, os.WriteFile(a.mapping, mapping, 0o600)); err != nil {
		t.Fatal(err)
	}
	a.start()
	a.want(`{ q(func: has(adapter.position)) { count(uid) } }`, `{"q":[{"count":1}]}`)
	return a, func() {
		a.kill()
		a.db.Bin = current
	}
}

// An adapter for MariaDB continues at the positions of the release, and corrects the bytes that this one has damaged.
func TestAdapterUpgradeMariaDB(t *testing.T) {
	longOnly(t, "starts MariaDB and the last release")
	t.Parallel()
	server := servers.StartMariaDB(t)
	server.Exec(`CREATE TABLE note (id int AUTO_INCREMENT PRIMARY KEY, v text, data blob) ENGINE=MyISAM;
		INSERT INTO note VALUES (1, 'a', x'ffd8')`)
	a, upgrade := startReleasedAdapter(t, server.Address())
	a.shop = server
	const all = "SELECT group_concat(v ORDER BY id) FROM note"
	a.mutate("_:n <dgraph.type> \"note\" .\n_:n <note.v> \"b\" .", "")
	a.wantRow(all, "a,b")
	upgrade()
	a.mutate("_:n <dgraph.type> \"note\" .\n_:n <note.v> \"d\" .", "")
	server.Exec("INSERT INTO note (v) VALUES ('c')")
	a.start()
	a.wantRow(all, "a,b,c,d")
	a.want(`{ q(func: has(note.id), orderasc: note.id) { v: note.v data: note.data } }`,
		`{"q":[{"v":"a","data":"\\xffd8"},{"v":"b"},{"v":"c"},{"v":"d"}]}`)
	a.expect("verify FILE", false, "Rows in the database: 4. Differences: 0.")
}

// An adapter for MongoDB continues at the positions of the release. Each side receives the changes from the time in between.
func TestAdapterUpgradeMongoDB(t *testing.T) {
	longOnly(t, "starts MongoDB and the last release")
	t.Parallel()
	server := servers.StartMongoDB(t)
	notes := server.DB.Collection("note")
	check := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	check(notes.InsertMany(t.Context(), []bson.M{{"n": 1, "v": "a"}, {"n": 2, "v": "b"}}))
	a, upgrade := startReleasedAdapter(t, server.URL)
	const all = `{ q(func: type(note), orderasc: note.n) { v: note.v } }`
	add := func(n int, v string) {
		a.mutate(fmt.Sprintf("_:n <dgraph.type> \"note\" .\n_:n <note.n> \"%d\" .\n_:n <note.v> %q .", n, v), "")
	}
	awaitDocument := func(v string) {
		await.Until(t, "document "+v, func() error { return notes.FindOne(t.Context(), bson.M{"v": v}).Err() })
	}
	add(3, "c")
	awaitDocument("c")
	check(notes.UpdateOne(t.Context(), bson.M{"n": 1}, bson.M{"$set": bson.M{"v": "A"}}))
	a.want(all, `{"q":[{"v":"A"},{"v":"b"},{"v":"c"}]}`)
	upgrade()
	add(4, "d")
	check(notes.DeleteOne(t.Context(), bson.M{"n": 2}))
	check(notes.UpdateOne(t.Context(), bson.M{"n": 3}, bson.M{"$set": bson.M{"v": "C"}}))
	a.start()
	awaitDocument("d")
	a.want(all, `{"q":[{"v":"A"},{"v":"C"},{"v":"d"}]}`)
	a.expect("verify FILE", false, "Rows in the database: 3. Differences: 0.")
	a.kill()
	a.expect("remove FILE", false, "drop the collection dragg_adapter")
}

// An adapter for Debezium continues at the offsets of the release, with and without transaction metadata.
func TestAdapterUpgradeDebezium(t *testing.T) {
	longOnly(t, "starts the last release")
	t.Parallel()
	for _, metadata := range []bool{true, false} {
		t.Run(fmt.Sprint("metadata=", metadata), func(t *testing.T) {
			d, rng := newDebeziumTest(t, metadata), seed.Rand(t)
			steps := func() {
				for range 50 {
					d.step(rng)
				}
			}
			a, upgrade := startReleasedAdapter(t, d.address)
			d.client = graphClient{a.client.API}
			steps()
			d.wantRows()
			steps()
			upgrade()
			steps()
			a.start()
			steps()
			d.wantRows()
			a.kill()
			if n := strings.Count(a.log.String(), "copied the database"); n != 1 {
				t.Errorf("the adapters have made %d first copies", n)
			}
		})
	}
}
