package debezium_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"go.mongodb.org/mongo-driver/v2/bson"
	"go.mongodb.org/mongo-driver/v2/mongo"

	"dragg/adapter"
	"dragg/adapter/adaptertest"
	"dragg/adapter/debezium"
	"dragg/internal/await"
	"dragg/systest/embedded"
	"dragg/systest/servers"
)

// follow starts a real connector with the settings that docs/adapters.md names, and an adapter for its topics.
func follow(t *testing.T, k *servers.Kafka, database string, tables int, settings ...string) *adaptertest.Pair {
	t.Helper()
	const converter = "org.apache.kafka.connect.json.JsonConverter"
	k.StartDebezium(t, database, append(settings, "topic.prefix="+database, "provide.transaction.metadata=true", "skipped.operations=none",
		"value.converter="+converter, "value.converter.replace.null.with.default=false")...)
	open := func(_ string, described []adapter.Table) (adapter.Database, error) {
		return debezium.New("kafka://"+k.Address+"/"+database, described)
	}
	await.Until(t, "the topics", func() error {
		db, _ := open("", nil)
		found, err := db.Tables(t.Context())
		if m, _ := adapter.Propose("", "", found); err == nil && len(m.Tables) < tables {
			err = fmt.Errorf("the tables are %+v", found)
		}
		return err
	})
	p := adaptertest.NewPair(t, embedded.ForTest(t).Connect(t), database, open)
	p.Start()
	return p
}

// The graph follows the real connectors. The broker gives each topic three partitions, also that of the transactions.
func TestConnectors(t *testing.T) {
	k := servers.StartKafka(t, "num.partitions=3")
	t.Run("postgres", func(t *testing.T) { testPostgres(t, k) })
	t.Run("mysql", func(t *testing.T) { testMySQL(t, k) })
	t.Run("mongodb", func(t *testing.T) { testMongoDB(t, k) })
}

// checkOrder makes transactions that depend on each other. Each one inserts a customer, and moves the only purchase to it.
func checkOrder(p *adaptertest.Pair, exec func(string)) {
	for id := 2; id <= 20; id++ {
		exec(fmt.Sprintf("BEGIN; INSERT INTO customer (id) VALUES (%d); UPDATE purchase SET customer_id = %[1]d; "+
			"DELETE FROM customer WHERE id < %[1]d; COMMIT", id))
	}
	p.Await(`{ c(func: has(customer.id)) { customer.id } p(func: has(purchase.id)) { purchase.customer { customer.id } } }`,
		`{"c":[{"customer.id":20}],"p":[{"purchase.customer":{"customer.id":20}}]}`)
	exec("TRUNCATE purchase")
	p.Await(`{ q(func: has(purchase.id)) { uid } }`, `{"q":[]}`)
}

func testPostgres(t *testing.T, k *servers.Kafka) {
	server := servers.StartPostgres(t)
	server.Exec(`CREATE EXTENSION hstore;
		CREATE TABLE customer (id int PRIMARY KEY, name text DEFAULT 'none', price numeric(8,2), at timestamptz, f float8, numbers int[],
			ids uuid[], pairs hstore);
		CREATE TABLE purchase (id int PRIMARY KEY, customer_id int REFERENCES customer);
		INSERT INTO customer VALUES (1, 'Ann', 12.5, '2020-06-01 12:00+00', 1, (SELECT array_agg(hashint4(i)) FROM generate_series(1, 2000) i),
			(SELECT array_agg(md5(i::text)::uuid) FROM generate_series(1, 500) i),
			(SELECT hstore(array_agg(md5(i::text))) FROM generate_series(1, 1000) i));
		INSERT INTO purchase VALUES (1, 1)`)
	p := follow(t, k, "postgres", 2, "database.hostname=127.0.0.1", fmt.Sprint("database.port=", server.Listen()), "database.user=test",
		"database.dbname=postgres", "plugin.name=pgoutput", "value.converter.decimal.format=NUMERIC")
	const query = `{ q(func: eq(customer.id, 1)) @filter(has(customer.pairs)) { name: customer.name price: customer.price at: customer.at
		numbers: count(customer.numbers) ids: count(customer.ids) } }`
	p.Await(query, `{"q":[{"name":"Ann","price":12.5,"at":"2020-06-01T12:00:00Z","numbers":2000,"ids":500}]}`)
	server.Exec("UPDATE customer SET name = NULL, at = 'infinity', f = 'NaN'")
	p.Await(query, `{"q":[{"price":12.5,"numbers":2000,"ids":500}]}`)
	p.AwaitSetAside("customer 1 graph")
	if r, err := p.Client.Query(t.Context(), &api.Request{Query: `{ q(func: eq(customer.id, 1)) { customer.pairs } }`}); err != nil || len(r.Json) < 30_000 {
		t.Errorf("an unchanged hstore is lost: %s %v", r.GetJson(), err)
	}
	checkOrder(p, server.Exec)
	p.AwaitSetAside()
}

func testMySQL(t *testing.T, k *servers.Kafka) {
	server := servers.StartMySQL(t, "8")
	server.Exec(`CREATE TABLE customer (id int PRIMARY KEY, name text, took time, at datetime(3), price decimal(8,2));
		CREATE TABLE purchase (id int PRIMARY KEY, customer_id int);
		INSERT INTO customer VALUES (1, 'Jö', '30:00:00', '2020-06-01 12:00:00.5', -0.5); INSERT INTO purchase VALUES (1, 1)`)
	p := follow(t, k, "mysql", 2, "database.hostname=127.0.0.1", fmt.Sprint("database.port=", server.Port()), "database.user=root",
		"database.server.id=77", "database.include.list=shop", "schema.history.internal.kafka.topic=history",
		"schema.history.internal.kafka.bootstrap.servers="+k.Address)
	const query = `{ q(func: eq(customer.id, 1)) { name: customer.name took: customer.took at: customer.at price: customer.price } }`
	p.Await(query, `{"q":[{"name":"Jö","took":"30:00:00","at":"2020-06-01T12:00:00.5Z","price":-0.5}]}`)
	server.Exec("UPDATE customer SET took = '-838:59:59', name = NULL")
	p.Await(query, `{"q":[{"took":"-838:59:59","at":"2020-06-01T12:00:00.5Z","price":-0.5}]}`)
	checkOrder(p, func(text string) { server.Exec(text) })
}

func testMongoDB(t *testing.T, k *servers.Kafka) {
	server := servers.StartMongoDB(t)
	notes := server.DB.Collection("note")
	if _, err := notes.InsertMany(t.Context(), []bson.M{{"_id": 1, "v": "a"}, {"_id": 2, "v": "b"}}); err != nil {
		t.Fatal(err)
	}
	p := follow(t, k, "mongodb", 1, "mongodb.connection.string="+strings.TrimSuffix(server.URL, "shop")+"?replicaSet=rs",
		"database.include.list=shop")
	const query = `{ q(func: has(note._id)) { v: note.v } }`
	p.Await(`{ q(func: has(note._id)) { count(uid) } }`, `{"q":[{"count":2}]}`)
	// The connector looks the document up after the commit, and so does not find it for the update.
	if err := server.DB.Client().UseSession(t.Context(), func(ctx context.Context) error {
		_, err := mongo.SessionFromContext(ctx).WithTransaction(ctx, func(ctx context.Context) (any, error) {
			_, err1 := notes.UpdateByID(ctx, 1, bson.M{"$set": bson.M{"v": "c"}})
			_, err2 := notes.DeleteOne(ctx, bson.M{"_id": 1})
			return nil, errors.Join(err1, err2)
		})
		return err
	}); err != nil {
		t.Fatal(err)
	}
	if _, err := notes.UpdateByID(t.Context(), 2, bson.M{"$set": bson.M{"v": "d"}}); err != nil {
		t.Fatal(err)
	}
	p.Await(query, `{"q":[{"v":"d"}]}`)
	p.AwaitSetAside()
}
