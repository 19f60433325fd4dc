//go:build systest

package systest

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"go.mongodb.org/mongo-driver/v2/bson"
	"go.mongodb.org/mongo-driver/v2/mongo"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"dragg/adapter"
	"dragg/adapter/mongodb"
	"dragg/internal/await"
	"dragg/internal/seed"
	"dragg/protos/pb"
	"dragg/systest/embedded"
	"dragg/systest/servers"
)

// The adapter for MongoDB passes the conformance tests for adapters.
func TestMongoDBConformance(t *testing.T) {
	longOnly(t, "needs a MongoDB server")
	t.Parallel()
	server := servers.StartMongoDB(t)
	id := bson.NewObjectID()
	if _, err := server.DB.Collection("note").InsertMany(t.Context(), []any{
		bson.M{"_id": id, "body": "first", "size": 1.5, "done": true, "at": time.Now(), "author": bson.M{"name": "Ann"}, "words": bson.A{"a", "b"}},
		bson.M{"_id": "own key", "n": 1},
	}); err != nil {
		t.Fatal(err)
	}
	db, err := mongodb.New(server.URL, "test", nil)
	if err != nil {
		t.Fatal(err)
	}
	if err := adapter.Check(t.Context(), db, "note", func(name string, err error) { t.Log(name, err) }); err != nil {
		t.Error(err)
	}
}

// mongoTest has a MongoDB server, a graph, and an adapter between them.
type mongoTest struct {
	*testing.T
	ctx     context.Context
	server  *servers.MongoDB
	client  graphClient
	changes pb.ChangeStreamClient
	mapping *adapter.Mapping
	stop    func() // stops the adapter
}

func newMongoTest(t *testing.T, documents map[string][]any) *mongoTest {
	t.Helper()
	ctx, cancel := context.WithCancel(guarded(t))
	t.Cleanup(cancel)
	m := &mongoTest{T: t, ctx: ctx, server: servers.StartMongoDB(t)}
	for name, list := range documents {
		if _, err := m.server.DB.Collection(name).InsertMany(t.Context(), list); err != nil {
			t.Fatal(err)
		}
	}
	connection, err := grpc.NewClient(serveTCP(t, embedded.ForTest(t)), grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = connection.Close() })
	m.client, m.changes = graphClient{api.NewDgraphClient(connection)}, pb.NewChangeStreamClient(connection)
	db, err := mongodb.New(m.server.URL, "shop", nil)
	if err != nil {
		t.Fatal(err)
	}
	m.mapping = proposedMapping(t, m.server.URL, db)
	m.start()
	t.Cleanup(func() { m.stop() })
	return m
}

// start starts the adapter.
func (m *mongoTest) start() {
	ctx, cancel := context.WithCancel(m.ctx)
	done := make(chan struct{})
	m.stop = func() {
		cancel()
		<-done
	}
	go func() {
		defer close(done)
		db, err := mongodb.New(m.server.URL, "shop", m.mapping.Described())
		// An adapter that starts without the server ends. Its service manager then starts it again.
		for isDue := err == nil; isDue && ctx.Err() == nil; isDue = mongo.IsTimeout(err) || mongo.IsNetworkError(err) {
			err = adapter.Run(ctx, adapter.Config{
				Client: m.client, Changes: m.changes, Database: db, Mapping: m.mapping, Logger: slog.New(slog.NewTextHandler(m.Output(), nil)),
			})
		}
		if err != nil && ctx.Err() == nil {
			m.Error(err)
		}
	}()
}

// want waits until the query q returns the JSON response want.
func (m *mongoTest) want(q, want string) {
	m.Helper()
	await.Until(m.T, q, func() error {
		r, err := m.client.Query(m.ctx, &api.Request{Query: q, ReadOnly: true})
		if err == nil && string(r.Json) != want {
			err = fmt.Errorf("got  %s\nwant %s", r.Json, want)
		}
		return err
	})
}

// wantDocument waits until the document with the given name equals want, which is extended JSON without _id.
func (m *mongoTest) wantDocument(collection, name, want string) {
	m.Helper()
	await.Until(m.T, name, func() error {
		var doc bson.D
		if err := m.server.DB.Collection(collection).FindOne(m.ctx, bson.D{{Key: "name", Value: name}}).Decode(&doc); err != nil {
			return err
		}
		slices.SortFunc(doc, func(a, b bson.E) int { return strings.Compare(a.Key, b.Key) })
		got, err := bson.MarshalExtJSON(doc[1:], false, false)
		if err == nil && string(got) != want {
			err = fmt.Errorf("got  %s\nwant %s", got, want)
		}
		return err
	})
}

// Documents become graph nodes, and each side receives the changes of the other one.
func TestMongoDB(t *testing.T) {
	longOnly(t, "needs a MongoDB server")
	t.Parallel()
	ann, bob := bson.NewObjectID(), bson.NewObjectID()
	m := newMongoTest(t, map[string][]any{
		"customers": {
			bson.M{"_id": ann, "name": "Ann", "address": bson.M{"city": "Ulm", "zip": 89073}, "tags": bson.A{"new"}, "notes": bson.A{bson.M{"text": "hi"}}},
			bson.M{"_id": bob, "name": "Bob", "address": nil},
		},
		"purchases": {bson.M{"_id": 1, "customer_id": bob, "total": 9.5}},
	})
	m.want(`{ q(func: has(customers.name)) { count(uid) } }`, `{"q":[{"count":2}]}`)
	if err := m.client.Alter(m.ctx, &api.Operation{Schema: "customers.name: string @index(exact) ."}); err != nil {
		t.Fatal(err)
	}
	m.stop()
	m.start() // keeps the index
	m.want(`{ q(func: has(purchases._id)) { purchases.total purchases.customer { customers.name } }
		a(func: eq(customers.name, "Ann")) { customers.address.city customers.address.zip customers.tags customers.notes } }`,
		`{"q":[{"purchases.total":9.5,"purchases.customer":{"customers.name":"Bob"}}],`+
			`"a":[{"customers.address.city":"Ulm","customers.address.zip":89073,"customers.tags":["new"],"customers.notes":"[{\"text\":\"hi\"}]"}]}`)

	t.Log("changes of the database reach the graph")
	customers, purchases := m.server.DB.Collection("customers"), m.server.DB.Collection("purchases")
	session, err := m.server.DB.Client().StartSession()
	if err != nil {
		t.Fatal(err)
	}
	defer session.EndSession(m.ctx)
	if _, err := session.WithTransaction(m.ctx, func(ctx context.Context) (any, error) {
		cid := bson.NewObjectID()
		_, err1 := purchases.InsertOne(ctx, bson.M{"_id": 2, "customer_id": cid, "total": 3}) // refers to a document that comes later
		_, err2 := customers.InsertOne(ctx, bson.M{"_id": cid, "name": "Cid"})
		_, err3 := customers.UpdateByID(ctx, ann, bson.M{"$set": bson.M{"address.city": "Bonn"}, "$unset": bson.M{"address.zip": 1}, "$push": bson.M{"notes": "x"}})
		return nil, errors.Join(err1, err2, err3)
	}); err != nil {
		t.Fatal(err)
	}
	if _, err := purchases.DeleteOne(m.ctx, bson.M{"_id": 1}); err != nil {
		t.Fatal(err)
	}
	m.want(`{ q(func: has(purchases._id)) { purchases._id purchases.customer { customers.name } }
		a(func: eq(customers.name, "Ann")) { customers.address.city customers.address.zip customers.tags } }`,
		`{"q":[{"purchases._id":2,"purchases.customer":{"customers.name":"Cid"}}],"a":[{"customers.address.city":"Bonn","customers.tags":["new"]}]}`)

	t.Log("changes of the graph reach the database")
	r, err := m.client.Query(m.ctx, &api.Request{
		CommitNow: true, Query: `{ b as var(func: eq(customers.name, "Bob")) a as var(func: eq(customers.name, "Ann")) }`,
		Mutations: []*api.Mutation{{SetNquads: []byte(`uid(b) <customers.address.city> "$ulm" .
			uid(b) <customers.address.zip> "7" .
			uid(a) <customers.notes> "[{\"text\":\"bye\"}]" .
			_:d <dgraph.type> "customers" .
			_:d <customers.name> "Dee" .
			_:d <customers.tags> "x" .
			_:p <dgraph.type> "purchases" .
			_:p <purchases._id> "3" .
			_:p <purchases.total> "1.5" .
			_:p <purchases.customer> _:d .`)}},
	})
	if err != nil {
		t.Fatal(err)
	}
	m.wantDocument("customers", "Bob", `{"address":{"city":"$ulm","zip":7},"name":"Bob"}`)
	m.wantDocument("customers", "Ann", `{"address":{"city":"Bonn"},"name":"Ann","notes":[{"text":"bye"}],"tags":["new"]}`)
	m.wantDocument("customers", "Dee", `{"name":"Dee","tags":["x"]}`)
	var dee struct {
		ID bson.ObjectID `bson:"_id"`
	}
	if err := customers.FindOne(m.ctx, bson.M{"name": "Dee"}).Decode(&dee); err != nil {
		t.Fatal(err)
	}
	await.Until(t, "the reference", func() error {
		return purchases.FindOne(m.ctx, bson.M{"_id": 3, "customer_id": dee.ID, "total": 1.5}).Err()
	})
	if _, err := m.client.Query(m.ctx, &api.Request{
		CommitNow: true, Mutations: []*api.Mutation{{DelNquads: fmt.Appendf(nil, "<%s> * * .", r.Uids["p"])}},
	}); err != nil {
		t.Fatal(err)
	}
	await.Until(t, "the deletion", func() error {
		if n, err := purchases.CountDocuments(m.ctx, bson.M{}); err != nil || n != 1 {
			return fmt.Errorf("%d documents: %w", n, err)
		}
		return nil
	})

	t.Log("a dropped collection is empty in the graph")
	if err := purchases.Drop(m.ctx); err != nil {
		t.Fatal(err)
	}
	m.want(`{ q(func: has(purchases._id)) { purchases._id } }`, `{"q":[]}`)

	t.Log("the adapter stops, although the server does not respond")
	m.server.Kill()
	if _, err := m.client.Query(m.ctx, &api.Request{
		CommitNow: true, Mutations: []*api.Mutation{{SetNquads: []byte("_:e <dgraph.type> \"customers\" .\n_:e <customers.name> \"Eve\" .")}},
	}); err != nil {
		t.Fatal(err)
	}
	time.Sleep(500 * time.Millisecond) // the adapter tries to write the new document
	m.stop()
}

// rows returns the customers as text, from the database and from the graph.
func (m *mongoTest) rows() (database, graph []string, err error) {
	found, err := m.server.DB.Collection("customers").Find(m.ctx, bson.D{})
	if err != nil {
		return nil, nil, err
	}
	type customer struct {
		ID      bson.ObjectID `bson:"_id"`
		Name    string
		Address struct{ City string }
		Friend  *bson.ObjectID `bson:"customer_id"`
	}
	var documents []customer
	if err := found.All(m.ctx, &documents); err != nil {
		return nil, nil, err
	}
	for _, d := range documents {
		friend := ""
		if d.Friend != nil {
			friend = d.Friend.Hex()
		}
		database = append(database, strings.Join([]string{d.ID.Hex(), d.Name, d.Address.City, friend}, " "))
	}
	r, err := m.client.Query(m.ctx, &api.Request{ReadOnly: true, Query: `{ q(func: type(customers)) {
		id: customers._id name: customers.name city: customers.address.city friend: customers.customer { id: customers._id } } }`})
	if err != nil {
		return nil, nil, err
	}
	var nodes struct {
		Q []struct {
			ID, Name, City string
			Friend         struct{ ID string }
		}
	}
	err = json.Unmarshal(r.Json, &nodes)
	for _, n := range nodes.Q {
		graph = append(graph, strings.Join([]string{n.ID, n.Name, n.City, n.Friend.ID}, " "))
	}
	slices.Sort(database)
	slices.Sort(graph)
	return database, graph, err
}

// No change is lost while clients change both sides, and the adapter and the database are killed. At the end, both sides are equal.
func TestMongoDBChaos(t *testing.T) {
	longOnly(t, "needs a MongoDB server")
	t.Parallel()
	first := bson.NewObjectID()
	m := newMongoTest(t, map[string][]any{"customers": {bson.M{"_id": first, "name": "Ann", "address": bson.M{"city": "Ulm"}, "customer_id": first}}})
	m.want(`{ q(func: type(customers)) { customers.name } }`, `{"q":[{"customers.name":"Ann"}]}`)
	seed := seed.Of(t)
	ctx, stop := context.WithCancel(m.ctx)
	defer stop()
	var writers sync.WaitGroup
	customers := m.server.DB.Collection("customers")
	writers.Go(func() {
		rng := newRNG(seed, 1)
		known := []bson.ObjectID{first}
		for ctx.Err() == nil {
			id, text := known[rng.IntN(len(known))], fmt.Sprint("d", rng.IntN(1000))
			switch rng.IntN(5) { // any outcome is fine
			case 0:
				created := bson.NewObjectID()
				known = append(known, created)
				_, _ = customers.InsertOne(ctx, bson.M{"_id": created, "name": text, "customer_id": id})
			case 1:
				_, _ = customers.UpdateByID(ctx, id, bson.M{"$set": bson.M{"name": text}})
			case 2:
				_, _ = customers.UpdateByID(ctx, id, bson.M{"$set": bson.M{"address": bson.M{"city": text}}})
			case 3:
				_, _ = customers.UpdateByID(ctx, id, bson.M{"$unset": bson.M{"address": 1}})
			case 4:
				_, _ = customers.UpdateByID(ctx, id, bson.M{"$set": bson.M{"customer_id": known[0]}})
			}
			wait(ctx, 2*time.Millisecond)
		}
	})
	writers.Go(func() {
		for rng := newRNG(seed, 2); ctx.Err() == nil; wait(ctx, 2*time.Millisecond) {
			n := rng.IntN(1000)
			_, _ = m.client.Query(ctx, &api.Request{ // any outcome is fine
				CommitNow: true, Query: fmt.Sprintf(`{ c as var(func: type(customers), first: 1, offset: %d) }`, n%20),
				Mutations: []*api.Mutation{{Cond: "@if(eq(len(c), 1))", SetNquads: []byte([]string{
					fmt.Sprintf(`uid(c) <customers.name> "g%d" .`, n),
					fmt.Sprintf(`uid(c) <customers.address.city> "g%d" .`, n),
					fmt.Sprintf("_:n <dgraph.type> \"customers\" .\n_:n <customers.name> \"made%d\" .\n_:n <customers.customer> uid(c) .", n),
				}[rng.IntN(3)])}},
			})
		}
	})
	rng := newRNG(seed, 3)
	for range *chaosRounds {
		wait(ctx, time.Duration(rng.IntN(2000))*time.Millisecond)
		if rng.IntN(3) == 0 {
			m.server.Kill()
			m.server.Start()
		} else {
			m.stop()
			m.start()
		}
	}
	stop()
	writers.Wait()
	var database []string
	await.Until(t, "equal data", func() (err error) {
		var graph []string
		if database, graph, err = m.rows(); err == nil && !slices.Equal(database, graph) {
			missing := func(all, others []string) []string {
				return slices.DeleteFunc(slices.Clone(all), func(row string) bool { return slices.Contains(others, row) })
			}
			err = fmt.Errorf("the database has %q\nand the graph %q", missing(database, graph), missing(graph, database))
		}
		return err
	})
	t.Logf("%d documents are equal", len(database))
}
