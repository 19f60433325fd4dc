package kafkanet

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"log/slog"
	"net"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"

	"dragg/internal/await"
	"dragg/internal/ports"
	"dragg/internal/seed"
	"dragg/systest/servers"
)

// startBroker starts a broker, and returns the address of a listener there.
func startBroker(t *testing.T, opts ...kfake.Opt) (c *kfake.Cluster, address string) {
	t.Helper()
	c, err := kfake.NewCluster(append(opts, kfake.NumBrokers(1))...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.Close)
	return c, Scheme + c.ListenAddrs()[0] + "/site"
}

// echo accepts connections and sends back what it reads, until the test ends.
func echo(t *testing.T, address string) *Listener {
	t.Helper()
	l, err := Listen(t.Context(), address, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	var serving sync.WaitGroup
	serving.Go(func() {
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			serving.Go(func() { defer c.Close(); _, _ = io.Copy(c, c) })
		}
	})
	t.Cleanup(func() { l.Close(); serving.Wait() })
	return l
}

// dialer returns a function that calls Dial. Its timeout grows with each call, so that a slow machine also reaches the broker.
func dialer(t *testing.T, address string) func() (net.Conn, error) {
	var timeout time.Duration
	return func() (net.Conn, error) {
		timeout += 300 * time.Millisecond
		ctx, cancel := context.WithTimeout(t.Context(), timeout)
		defer cancel()
		return Dial(ctx, address)
	}
}

// dial opens a connection. It tries again until the listener is ready.
func dial(t *testing.T, address string) (c net.Conn) {
	t.Helper()
	try := dialer(t, address)
	await.Until(t, "a connection", func() (err error) { c, err = try(); return err })
	t.Cleanup(func() { _ = c.Close() }) // the test may have closed it
	return c
}

// Connections that are open at the same time carry every byte in order.
func TestConnections(t *testing.T) {
	_, address := startBroker(t)
	testConnections(t, address)
}

// Connections also work with the real broker, and again after it was killed.
func TestRealKafka(t *testing.T) {
	k := servers.StartKafka(t)
	testConnections(t, Scheme+k.Address+"/site")
	k.Kill()
	k.Start()
	c, got := dial(t, Scheme+k.Address+"/site"), make([]byte, 1)
	if _, err := c.Write([]byte("a")); err != nil {
		t.Fatal(err)
	}
	if _, err := io.ReadFull(c, got); err != nil || got[0] != 'a' {
		t.Error(got, err)
	}
}

func testConnections(t *testing.T, address string) {
	echo(t, address)
	var all sync.WaitGroup
	rng := seed.Rand(t)
	for range 3 {
		c, sent := dial(t, address), make([]byte, 2_000_000)
		for i := range sent {
			sent[i] = byte(rng.Uint32())
		}
		all.Go(func() {
			if _, err := c.Write(sent); err != nil {
				t.Error(err)
			}
		})
		all.Go(func() {
			got := make([]byte, len(sent))
			if _, err := io.ReadFull(c, got); err != nil || !bytes.Equal(got, sent) {
				t.Error("the connection returned other bytes", err)
			}
		})
	}
	all.Wait()
}

// A connection ends when either side closes it. Invalid messages in the topics do not disturb it.
func TestConnectionEnds(t *testing.T) {
	cluster, address := startBroker(t)
	l := echo(t, address)
	client, err := kgo.NewClient(kgo.SeedBrokers(cluster.ListenAddrs()...), kgo.RecordPartitioner(kgo.ManualPartitioner()))
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	write := func(topic, key, value string) {
		t.Helper()
		if err := client.ProduceSync(t.Context(), &kgo.Record{Topic: topic, Key: []byte(key), Value: []byte(value)}).FirstErr(); err != nil {
			t.Fatal(err)
		}
	}
	ended := func(c net.Conn) {
		t.Helper()
		_ = c.SetReadDeadline(time.Now().Add(await.Limit)) // fails if the connection has already ended
		if n, err := c.Read(make([]byte, 1)); err != io.EOF {
			t.Errorf("read %d bytes, %v; want the end", n, err)
		}
	}
	c := dial(t, address)
	for _, garbage := range []string{"", "x", "\x02\x00", "\x09\x00\x00\x00\x00\x00\x00\x00\x01data", "\x02\x00\x00\x00\x00\x00\x00\x00\x01data"} {
		write("site", "unknown", garbage) // must not disturb c
	}
	if _, err := c.Write([]byte("a")); err != nil {
		t.Fatal(err)
	}
	got := make([]byte, 1)
	if _, err := io.ReadFull(c, got); err != nil || got[0] != 'a' {
		t.Fatal(got, err)
	}
	l.Close()
	ended(c)

	echo(t, address)
	other := dial(t, address)
	write("site.replies", "", "") // a message without a connection
	other.Close()
	if _, err := other.Write([]byte("b")); err == nil {
		t.Error("a closed connection accepts data")
	}
}

// A listener accepts connections again after one of its topics was deleted.
func TestTopicsDeleted(t *testing.T) {
	cluster, address := startBroker(t)
	echo(t, address)
	dial(t, address)
	client, err := kgo.NewClient(kgo.SeedBrokers(cluster.ListenAddrs()...))
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	for _, topic := range []string{"site", "site.replies"} {
		if _, err := kadm.NewClient(client).DeleteTopic(t.Context(), topic); err != nil {
			t.Fatal(err)
		}
		dial(t, address) // creates the topic again
	}
}

// Without a listener or a broker, or with an invalid address, opening a connection fails with an error that names the cause.
func TestDialFails(t *testing.T) {
	_, address := startBroker(t)
	for address, want := range map[string]string{
		address: "no listener accepts connections", Scheme + ports.Address(t) + "/site": "connecting to Kafka", "kafka://host": "write the brokers and the topic",
		"host:7080": "must begin with kafka://",
	} {
		try := dialer(t, address)
		await.Until(t, fmt.Sprintf("an error with %q", want), func() error {
			_, err := try()
			if err == nil {
				t.Fatalf("%s accepted a connection", address)
			}
			if strings.Contains(err.Error(), want) {
				return nil
			}
			return err
		})
	}
}
