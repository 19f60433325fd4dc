package systest

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"gopkg.in/yaml.v3"

	"dragg/adapter"
	"dragg/adapter/debezium"
	"dragg/internal/await"
	"dragg/internal/fault"
	"dragg/internal/seed"
	"dragg/systest/embedded"
)

// graphClient is the connection of an adapter to the graph.
type graphClient struct{ api.DgraphClient }

func (c graphClient) Query(ctx context.Context, r *api.Request) (*api.Response, error) {
	resp, err := c.DgraphClient.Query(ctx, r)
	return resp, fault.FromGRPC(err)
}

func (c graphClient) Alter(ctx context.Context, op *api.Operation) error {
	_, err := c.DgraphClient.Alter(ctx, op)
	return err
}

func (c graphClient) LeaseUIDs(ctx context.Context, n uint64) (uint64, error) {
	r, err := c.AllocateIDs(ctx, &api.AllocateIDsRequest{HowMany: n, LeaseType: api.LeaseType_UID})
	return r.GetStart(), err
}

// connector simulates a shop in PostgreSQL and Debezium's connector for it: it writes a message to Kafka for each change of a row.
type connector struct {
	t        *testing.T
	kafka    *kgo.Client
	metadata bool // the messages have transaction metadata
	id, lsn  int64
	total    int
	counts   map[string]int

	customers map[int]string // name by customer id
	purchases map[int]int    // customer id by purchase id
	items     map[item]int   // quantity
	last      int            // largest id of a customer or purchase
}

type item struct {
	purchase, product int
}

func (c *connector) begin() { c.id, c.total, c.counts = c.id+1, 0, map[string]int{} }

// commit writes the message that ends a transaction, if the messages have transaction metadata.
func (c *connector) commit() {
	if !c.metadata {
		return
	}
	type collection struct {
		Name  string `json:"data_collection"`
		Count int    `json:"event_count"`
	}
	var all []collection
	for name, n := range c.counts {
		all = append(all, collection{"public." + name, n})
	}
	c.produce("transaction", map[string]any{"id": fmt.Sprint(c.id)}, map[string]any{
		"status": "END", "id": fmt.Sprintf("%d:%d", c.id, c.lsn), "event_count": c.total, "data_collections": all,
	})
}

func (c *connector) produce(topic string, key, value any, headers ...kgo.RecordHeader) {
	r := &kgo.Record{Topic: "shop." + topic, Headers: headers}
	var err1, err2 error
	if key != nil {
		r.Key, err1 = json.Marshal(key)
	}
	if value != nil {
		r.Value, err2 = json.Marshal(value)
	}
	if err1 != nil || err2 != nil {
		c.t.Error(err1, err2)
	}
	c.kafka.Produce(c.t.Context(), r, func(_ *kgo.Record, err error) {
		if err != nil && c.t.Context().Err() == nil {
			c.t.Error(err)
		}
	})
}

// change writes the message about a change of a row.
func (c *connector) change(table, op string, key, after any, headers ...kgo.RecordHeader) {
	c.lsn++
	value := map[string]any{
		"op": op, "after": after, "source": map[string]any{"connector": "postgresql", "ts_ms": 1_700_000_000_000 + c.id, "lsn": c.lsn},
	}
	if c.metadata && op != "r" { // the rows of a snapshot belong to no transaction
		c.total, c.counts[table] = c.total+1, c.counts[table]+1
		value["transaction"] = map[string]any{"id": fmt.Sprintf("%d:%d", c.id, c.lsn), "total_order": c.total}
	}
	c.produce("public."+table, key, value, headers...)
	if op == "d" {
		c.produce("public."+table, key, nil)
	}
}

type values map[string]any

func (c *connector) putCustomer(op string, id int, name string) {
	c.customers[id] = name
	c.change("customer", op, values{"id": id}, values{"id": id, "name": name})
}

func (c *connector) putPurchase(op string, id, customer int) {
	c.purchases[id] = customer
	c.change("purchase", op, values{"id": id}, values{"id": id, "customer_id": customer})
}

// renumber changes the key of a customer, and the references to it.
func (c *connector) renumber(from, to int) {
	header := func(name string, id int) kgo.RecordHeader {
		return kgo.RecordHeader{Key: name, Value: fmt.Appendf(nil, "Struct{id=%d}", id)}
	}
	c.change("customer", "d", values{"id": from}, nil, header("__debezium.newkey", to))
	c.customers[to] = c.customers[from]
	delete(c.customers, from)
	c.change("customer", "c", values{"id": to}, values{"id": to, "name": c.customers[to]}, header("__debezium.oldkey", from))
	for _, id := range slices.Sorted(maps.Keys(c.purchases)) {
		if c.purchases[id] == from {
			c.putPurchase("u", id, to)
		}
	}
}

func pick[K comparable, V any](rng *rand.Rand, m map[K]V) K {
	n := rng.IntN(len(m))
	for k := range m {
		if n--; n < 0 {
			return k
		}
	}
	panic("unreachable")
}

// step commits a random transaction.
func (c *connector) step(rng *rand.Rand) {
	c.begin()
	defer c.commit()
	for range 1 + rng.IntN(4) {
		c.last++
		customer, purchase := pick(rng, c.customers), pick(rng, c.purchases)
		switch rng.IntN(10) {
		case 0, 1:
			c.putCustomer("c", c.last, fmt.Sprint("new", c.last))
			c.putPurchase("c", c.last, c.last)
		case 2:
			c.putCustomer("u", customer, fmt.Sprint("named", c.last))
		case 3:
			c.putPurchase("u", purchase, customer)
		case 4:
			c.renumber(customer, c.last)
		case 5:
			c.remove(purchase)
		case 6:
			if rng.IntN(20) == 0 {
				clear(c.items)
				c.change("item", "t", nil, nil)
			}
		default:
			i := item{purchase, 1 + rng.IntN(2)}
			c.items[i] = c.last
			c.change("item", "c", values{"purchase_id": i.purchase, "product_id": i.product}, values{"purchase_id": i.purchase, "product_id": i.product, "quantity": c.last})
		}
	}
}

// remove deletes a purchase with its items, and its customer if that has no other purchase. If there are fewer than five purchases, it
// does nothing.
func (c *connector) remove(purchase int) {
	if len(c.purchases) < 5 {
		return
	}
	for _, product := range []int{1, 2} {
		if i := (item{purchase, product}); c.items[i] != 0 {
			delete(c.items, i)
			c.change("item", "d", values{"purchase_id": purchase, "product_id": product}, nil)
		}
	}
	customer := c.purchases[purchase]
	delete(c.purchases, purchase)
	c.change("purchase", "d", values{"id": purchase}, nil)
	if !slices.Contains(slices.Collect(maps.Values(c.purchases)), customer) {
		delete(c.customers, customer)
		c.change("customer", "d", values{"id": customer}, nil)
	}
}

// rows returns the rows of all tables as sorted text.
func (c *connector) rows() (out []string) {
	for id, name := range c.customers {
		out = append(out, fmt.Sprintf("customer %d %s", id, name))
	}
	for id, customer := range c.purchases {
		out = append(out, fmt.Sprintf("purchase %d by %d", id, customer))
	}
	for i, quantity := range c.items {
		out = append(out, fmt.Sprintf("item %d %d %d", i.purchase, i.product, quantity))
	}
	slices.Sort(out)
	return out
}

// rowsOfGraph returns the rows in the graph, in the same form as connector.rows.
func rowsOfGraph(t *testing.T, client graphClient) (out []string) {
	t.Helper()
	r, err := client.Query(t.Context(), &api.Request{ReadOnly: true, Query: `{
		customers(func: has(customer.id)) { id: customer.id name: customer.name }
		purchases(func: has(purchase.id)) { id: purchase.id by: purchase.customer { id: customer.id } items: ~item @facets(quantity: quantity) { product: product.id } }
	}`})
	if err != nil {
		t.Fatal(err)
	}
	var found struct {
		Customers []struct {
			ID   int
			Name string
		}
		Purchases []struct {
			ID    int
			By    struct{ ID int }
			Items []struct {
				Product  int
				Quantity int
			}
		}
	}
	if err := json.Unmarshal(r.Json, &found); err != nil {
		t.Fatalf("%v: %s", err, r.Json)
	}
	for _, c := range found.Customers {
		out = append(out, fmt.Sprintf("customer %d %s", c.ID, c.Name))
	}
	for _, p := range found.Purchases {
		out = append(out, fmt.Sprintf("purchase %d by %d", p.ID, p.By.ID))
		for _, i := range p.Items {
			out = append(out, fmt.Sprintf("item %d %d %d", p.ID, i.Product, i.Quantity))
		}
	}
	slices.Sort(out)
	return out
}

// debeziumTest has a connector, a graph, and the adapter between them.
type debeziumTest struct {
	*connector
	address string
	client  graphClient
	mapping *adapter.Mapping
}

func newDebeziumTest(t *testing.T, metadata bool) *debeziumTest {
	t.Helper()
	cluster, err := kfake.NewCluster(kfake.NumBrokers(1), kfake.SeedTopics(1, "shop.transaction"),
		kfake.SeedTopics(2, "shop.public.customer", "shop.public.purchase", "shop.public.product", "shop.public.item"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(cluster.Close)
	producer, err := kgo.NewClient(kgo.SeedBrokers(cluster.ListenAddrs()...))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(producer.Close)
	c := &connector{t: t, kafka: producer, metadata: metadata, customers: map[int]string{}, purchases: map[int]int{}, items: map[item]int{}}
	c.begin()
	for _, id := range []int{1, 2} {
		c.change("product", "r", values{"id": id}, values{"id": id})
	}
	for id := range 3 {
		c.putPurchase("r", id+1, id+1) // refers to a row that comes later
		c.putCustomer("r", id+1, fmt.Sprint("first", id+1))
	}
	c.last = 3
	c.items[item{1, 1}] = 1
	c.change("item", "r", values{"purchase_id": 1, "product_id": 1}, values{"purchase_id": 1, "product_id": 1, "quantity": 1})
	c.commit()
	if err := producer.Flush(t.Context()); err != nil {
		t.Fatal(err)
	}
	d := &debeziumTest{connector: c, address: "kafka://" + strings.Join(cluster.ListenAddrs(), ",") + "/shop"}
	undescribed, err := debezium.New(d.address, nil)
	if err != nil {
		t.Fatal(err)
	}
	d.mapping = proposedMapping(t, d.address, undescribed)
	connection, err := grpc.NewClient(serveTCP(t, embedded.ForTest(t)), grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = connection.Close() })
	d.client = graphClient{api.NewDgraphClient(connection)}
	return d
}

// start starts the adapter. stop stops it and waits for it.
func (d *debeziumTest) start() (stop func()) {
	ctx, cancel := context.WithCancel(d.t.Context())
	done := make(chan struct{})
	go func() {
		defer close(done)
		db, err := debezium.New(d.address, d.mapping.Described())
		if err == nil {
			err = adapter.Run(ctx, adapter.Config{Client: d.client, Database: db, Mapping: d.mapping, Logger: slog.New(slog.NewTextHandler(d.t.Output(), nil))})
		}
		if err != nil && ctx.Err() == nil {
			d.t.Error(err)
		}
	}()
	return func() {
		cancel()
		<-done
	}
}

// wantRows waits until the graph has the rows of the database.
func (d *debeziumTest) wantRows() {
	d.t.Helper()
	want := d.rows()
	await.Until(d.t, fmt.Sprint(d.id, " transactions"), func() error {
		got := rowsOfGraph(d.t, d.client)
		if !d.metadata { // a purchase can arrive after the deletion of its customer, of which the graph then keeps a node with only the key
			got = slices.DeleteFunc(got, func(row string) bool { return strings.HasSuffix(row, " ") })
		}
		if slices.Equal(got, want) {
			return nil
		}
		without := func(all, others []string) []string {
			return slices.DeleteFunc(slices.Clone(all), func(row string) bool { return slices.Contains(others, row) })
		}
		return fmt.Errorf("the graph has the rows %q instead of %q", without(got, want), without(want, got))
	})
}

// An adapter that is stopped and restarted at random times makes the graph equal to the database, with and without transaction
// metadata.
func TestDebeziumRestarts(t *testing.T) {
	t.Parallel() // the test mostly waits
	for _, metadata := range []bool{true, false} {
		t.Run(fmt.Sprint("metadata=", metadata), func(t *testing.T) {
			t.Parallel()
			d := newDebeziumTest(t, metadata)
			rng := seed.Rand(t)
			for range 50 {
				stop := d.start()
				for range 20 {
					d.step(rng)
				}
				time.Sleep(time.Duration(20+rng.IntN(80)) * time.Millisecond)
				stop()
			}
			defer d.start()()
			d.wantRows()
		})
	}
}

// In one transaction, a row is deleted and another row takes its key. References to the second row remain. An index that a user has
// added to the graph also remains.
func TestDebeziumKeys(t *testing.T) {
	t.Parallel() // the test mostly waits
	d := newDebeziumTest(t, true)
	stop := d.start()
	d.wantRows()
	if err := d.client.Alter(t.Context(), &api.Operation{Schema: "customer.name: string @index(exact) ."}); err != nil {
		t.Fatal(err)
	}
	stop()
	defer d.start()()
	d.begin()
	d.putPurchase("u", 2, 3)
	delete(d.customers, 2)
	d.change("customer", "d", values{"id": 2}, nil)
	d.renumber(1, 2)
	d.putCustomer("c", 1, "next")
	d.commit()
	d.wantRows()
	r, err := d.client.Query(t.Context(), &api.Request{ReadOnly: true, Query: `{ q(func: eq(customer.name, "first1")) { customer.id ~purchase.customer { purchase.id } } }`})
	if err != nil {
		t.Fatal(err)
	}
	if want := `{"q":[{"customer.id":2,"~purchase.customer":[{"purchase.id":1}]}]}`; string(r.Json) != want {
		t.Errorf("got  %s\nwant %s", r.Json, want)
	}
}

// proposedMapping returns the mapping that dragg adapter init proposes.
func proposedMapping(t *testing.T, address string, db adapter.Database) *adapter.Mapping {
	t.Helper()
	tables, err := db.Tables(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	proposed, _ := adapter.Propose("shop", address, tables)
	text, err := yaml.Marshal(proposed)
	if err != nil {
		t.Fatal(err)
	}
	m, err := adapter.ReadMapping(text)
	if err != nil {
		t.Fatal(err)
	}
	return m
}
