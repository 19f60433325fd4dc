package debezium

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"

	"dragg/adapter"
)

// Tables infers the columns from the latest schema of each topic. If the messages have no schemas, it infers them from the values.
func TestTables(t *testing.T) {
	c, err := kfake.NewCluster(kfake.NumBrokers(1), kfake.SeedTopics(1, "shop.public.customers", "shop.inventory.orders", "shop.transaction", "shop", "other.public.x"))
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	client, err := kgo.NewClient(kgo.SeedBrokers(c.ListenAddrs()...))
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	latest := fmt.Sprintf(customerValue, "null", "false", "d")
	for topic, messages := range map[string][][2]string{
		"shop.public.customers": {{fmt.Sprintf(customerKey, 1), strings.ReplaceAll(latest, `"field":"size"`, `"field":"dropped"`)}, {fmt.Sprintf(customerKey, 1), latest}, {fmt.Sprintf(customerKey, 1), ""}},
		"shop.inventory.orders": {
			{`{"n":1,"customer_id":2}`, `{"op":"c","after":{"n":1,"customer_id":2,"total":3,"open":null},` + sourceOf("mysql") + `}`},
			{`{"n":1,"customer_id":2}`, `{"op":"u","after":{"n":1,"customer_id":2,"total":3.5,"open":true},` + sourceOf("mysql") + `}`},
		},
	} {
		for _, m := range messages {
			if err := client.ProduceSync(t.Context(), &kgo.Record{Topic: topic, Key: []byte(m[0]), Value: []byte(m[1])}).FirstErr(); err != nil {
				t.Fatal(err)
			}
		}
	}
	address := "kafka://" + strings.Join(c.ListenAddrs(), ",")
	db, err := New(address+"/shop", nil)
	if err != nil {
		t.Fatal(err)
	}
	tables, err := db.Tables(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	var got strings.Builder
	for _, table := range tables {
		fmt.Fprint(&got, table.Name, table.Key)
		for _, c := range table.Columns {
			fmt.Fprint(&got, " ", c.Name, ":", c.Type)
		}
		fmt.Fprintln(&got)
	}
	want := `customers[id] active:bool born:datetime clock:string id:int ms:datetime notes:string ns:datetime photo:string price:bigfloat size:float tags:string us:datetime weight:bigfloat zoned:datetime
inventory.orders[n customer_id] customer_id:int n:int open:bool total:float
`
	if got.String() != want {
		t.Errorf("got\n%swant\n%s", got.String(), want)
	}
	if db, err = New(address+"/unknown", nil); err != nil {
		t.Fatal(err)
	}
	if _, err := db.Tables(t.Context()); err == nil || !strings.Contains(err.Error(), "topic.prefix") {
		t.Errorf("an unknown prefix: %v", err)
	}
}

// A transaction is sent when all its messages have arrived. Messages that Kafka has deleted are not awaited.
func TestTransactions(t *testing.T) {
	now := time.Now()
	row := func(transaction string, offset int64) *event {
		return &event{row: &adapter.Row{Key: []string{fmt.Sprint(transaction, "-", offset)}}, transaction: transaction, written: now, offset: offset}
	}
	ends := func(id string, orders int, written time.Time) *end {
		e := &end{ID: id, written: written}
		e.Collections = append(e.Collections, struct {
			Name  string `json:"data_collection"`
			Count int    `json:"event_count"`
		}{"public.orders", orders})
		return e
	}
	r := &reader{transactions: []*partition{{collection: transactionTopic}}, byID: map[kadm.Partition]*partition{}}
	for i := range int32(2) {
		r.tables = append(r.tables, &partition{id: kadm.Partition{Topic: "shop.public.orders", Partition: i}, collection: "public.orders"})
	}
	expect := func(goal, want string) {
		t.Helper()
		got := "nothing"
		if next, _ := r.nextTransaction(t.Context(), now); next != nil {
			got = ""
			for _, row := range next.Rows {
				got += row.Key[0] + " "
			}
		}
		if got != want {
			t.Errorf("%s: got %s, want %s", goal, got, want)
		}
	}
	a, b := r.tables[0], r.tables[1]
	a.events = []*event{row("", 0), row("1", 1), row("2", 2)}
	expect("a row of a snapshot", "-0 ")
	expect("the end is missing", "nothing")
	r.transactions[0].ends = []*end{ends("1", 2, now), ends("2", 1, now)}
	expect("a row is missing", "nothing")
	b.events = []*event{row("1", 7)}
	expect("complete", "1-1 1-7 ")
	b.last, b.next = 9, 8
	expect("an older row can follow in the other partition", "nothing")
	b.next = 9
	expect("complete", "2-2 ")
	a.events, r.transactions[0].ends = []*event{row("3", 3), row("4", 4)}, []*end{ends("3", 5, now.Add(-time.Hour)), ends("4", 1, now)}
	expect("rows were deleted", "3-3 ")
	expect("the next transaction", "4-4 ")

	other := &partition{collection: transactionTopic}
	r.transactions = append(r.transactions, other)
	a.events, r.transactions[0].ends = []*event{row("5", 5), row("6", 6), row("7", 7)}, []*end{ends("6", 1, now)}
	expect("an earlier end can follow in another partition", "nothing")
	other.ends = []*end{ends("5", 1, now), ends("7", 1, now)}
	expect("the ends are merged", "5-5 ")
	expect("the ends are merged", "6-6 ")
	expect("the ends are merged", "7-7 ")
	late := row("8", 8)
	late.written = now.Add(-time.Hour)
	a.events, other.ends = []*event{late, row("9", 9)}, []*end{ends("9", 1, now)}
	expect("a message without an end does not block the later ones", "8-8 ")
	expect("the next transaction", "9-9 ")
}
