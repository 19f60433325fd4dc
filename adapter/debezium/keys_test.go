package debezium

import (
	"errors"
	"testing"

	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"

	"dragg/adapter"
)

// If a topic was created again, its offsets mean other messages. ReadKeys then reports that any row may have changed.
func TestKeysOfNewTopic(t *testing.T) {
	names := []string{"shop.t"}
	open := func(messages int) *Database {
		c, err := kfake.NewCluster(kfake.NumBrokers(1), kfake.SeedTopics(1, "cdc.shop.t"))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(c.Close)
		client, err := kgo.NewClient(kgo.SeedBrokers(c.ListenAddrs()...))
		if err != nil {
			t.Fatal(err)
		}
		defer client.Close()
		value := []byte(`{"op":"i","after":{"id":{"value":1,"set":true}},` + sourceOf("cassandra") + `}`)
		for range messages {
			if err := client.ProduceSync(t.Context(), &kgo.Record{Topic: "cdc.shop.t", Key: []byte(`{"id":1}`), Value: value}).FirstErr(); err != nil {
				t.Fatal(err)
			}
		}
		db, err := New("kafka://"+c.ListenAddrs()[0]+"/cdc", []adapter.Table{{Name: names[0], Key: []string{"id"}}})
		if err != nil {
			t.Fatal(err)
		}
		return db
	}
	position, err := open(2).End(t.Context(), names)
	if err != nil {
		t.Fatal(err)
	}
	errEnd := errors.New("the first transaction has arrived")
	if err := open(3).ReadKeys(t.Context(), names, position, func(received *adapter.Transaction) error {
		if r := received.Rows[0]; r.Op != adapter.Reload || r.Key != nil {
			t.Errorf("got %+v", received.Rows)
		}
		return errEnd
	}); !errors.Is(err, errEnd) {
		t.Error(err)
	}
}
