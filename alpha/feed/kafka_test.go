package feed

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"

	"dragg/internal/await"
	"dragg/internal/seed"
	"dragg/protos/pb"
	"dragg/schema"
	"dragg/systest/servers"
)

// fakeKafka returns the address of a broker that creates topics automatically, as Kafka does by default.
func fakeKafka(t *testing.T) string {
	t.Helper()
	c, err := kfake.NewCluster(kfake.NumBrokers(1), kfake.DefaultNumPartitions(3), kfake.AllowAutoTopicCreation())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.Close)
	return c.ListenAddrs()[0]
}

func kafkaFeed(broker, topic string) *pb.Feed { return &pb.Feed{To: "kafka://" + broker + "/" + topic} }

// Feeds work with the real broker as with the fake one, and can log in.
func TestRealKafka(t *testing.T) {
	k := servers.StartKafka(t)
	t.Run("each transaction once", func(t *testing.T) { testEachTransactionOnce(t, k.Address) })
	t.Run("large transactions", func(t *testing.T) { testLargeTransactions(t, k.Address) })
	t.Run("feeds in one topic", func(t *testing.T) { testFeedsInOneTopic(t, k.Address) })
	t.Run("open transaction", func(t *testing.T) { testPositionBehindOpenTransaction(t, k.Address) })
	encode := base64.RawURLEncoding.EncodeToString
	claims := fmt.Appendf(nil, `{"sub":"ann","exp":%d}`, time.Now().Add(time.Hour).Unix())
	for mechanism, password := range map[string]string{"plain": "secret", "oauthbearer": encode([]byte(`{"alg":"none"}`)) + "." + encode(claims) + "."} {
		file := filepath.Join(t.TempDir(), "password")
		if err := os.WriteFile(file, []byte(password), 0o600); err != nil {
			t.Fatal(err)
		}
		s := openSinkAs(t, kafkaFeed(k.LoginAddress, "login?user=ann&sasl="+mechanism+"&password-file="+file), mechanism)
		if err := errors.Join(s.Write(t.Context(), []*pb.Transaction{transaction(1)}), s.Close()); err != nil {
			t.Errorf("%s: %v", mechanism, err)
		}
	}
}

func openSink(t *testing.T, f *pb.Feed) sink {
	t.Helper()
	return openSinkAs(t, f, "test")
}

func openSinkAs(t *testing.T, f *pb.Feed, name string) sink {
	t.Helper()
	d, err := parse(f)
	if err != nil {
		t.Fatal(err)
	}
	d.name, d.encoder = name, encoder{feed: name, schema: func() schema.Snapshot { return schema.Snapshot{} }, now: time.Now}
	s, err := d.open(t.Context(), d)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func transaction(ts uint64) *pb.Transaction {
	return &pb.Transaction{CommitTs: ts, Changes: []*pb.Change{
		{CommitTs: ts, Predicate: "name", Uid: ts, After: &pb.Object{Type: "string", Text: fmt.Sprint("n", ts)}},
		{CommitTs: ts, Predicate: "name", Uid: ts + 1, After: &pb.Object{Type: "string", Text: "next"}},
	}}
}

// A consumer that reads only committed messages receives each transaction once and in order, although sinks fail in the middle
// of their work.
func TestEachTransactionOnce(t *testing.T) { testEachTransactionOnce(t, fakeKafka(t)) }

func testEachTransactionOnce(t *testing.T, broker string) {
	f := kafkaFeed(broker, "changes")
	rnd := seed.Rand(t)
	const last = 2000
	for kills := 0; ; kills++ {
		s := openSink(t, f)
		ts, err := s.Position(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		if ts == last {
			t.Logf("%d sinks were abandoned", kills)
			break
		}
		// The lifetime grows, so that the sinks also make progress on a slow machine.
		ctx, cancel := context.WithTimeout(t.Context(), time.Duration(rnd.IntN(60+kills))*time.Millisecond)
		for next := uint64(ts) + 1; next <= last && ctx.Err() == nil; {
			var batch []*pb.Transaction
			for range rnd.IntN(20) + 1 {
				if next <= last {
					batch = append(batch, transaction(next))
					next++
				}
			}
			if err := s.Write(ctx, batch); err != nil && ctx.Err() == nil {
				t.Fatal(err)
			}
		}
		cancel()
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
	}
	reader, err := kgo.NewClient(kgo.SeedBrokers(broker), kgo.ConsumeTopics("changes"), kgo.FetchIsolationLevel(kgo.ReadCommitted()),
		kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()))
	if err != nil {
		t.Fatal(err)
	}
	defer reader.Close()
	ctx, cancel := context.WithTimeout(t.Context(), await.Limit)
	defer cancel()
	var got []string
	for len(got) < last && ctx.Err() == nil {
		reader.PollFetches(ctx).EachRecord(func(r *kgo.Record) { got = append(got, string(r.Value)) })
	}
	for i := range uint64(last) {
		if want := fmt.Sprintf(`{"commit_ts":%d,`, i+1); int(i) >= len(got) || !strings.HasPrefix(got[i], want) {
			t.Fatalf("%d messages; message %d is %s, not %s", len(got), i, got[i:min(len(got), int(i)+1)], want)
		}
	}
	if len(slices.Compact(got)) != last {
		t.Errorf("%d messages", len(got))
	}
}

// A feed sends transactions that are larger than Kafka's default limit. If a topic has this limit, small transactions still
// arrive together, and the error for a large one says what to do.
func TestLargeTransactions(t *testing.T) { testLargeTransactions(t, fakeKafka(t)) }

func testLargeTransactions(t *testing.T, broker string) {
	f := kafkaFeed(broker, "large")
	random := make([]byte, 3<<20) // cannot be compressed below the limit
	if _, err := rand.NewChaCha8([32]byte{}).Read(random); err != nil {
		t.Fatal(err)
	}
	large := func(ts uint64, bytes int) *pb.Transaction {
		txn := transaction(ts)
		txn.Changes[0].After.Text = base64.StdEncoding.EncodeToString(random[:bytes])
		return txn
	}
	s := openSink(t, f)
	defer s.Close()
	if err := s.Write(t.Context(), []*pb.Transaction{transaction(1), large(2, len(random)), transaction(3)}); err != nil {
		t.Error(err)
	}

	client, err := kgo.NewClient(kgo.SeedBrokers(broker))
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	if _, err := kadm.NewClient(client).CreateTopic(t.Context(), 1, 1, nil, "existing"); err != nil {
		t.Fatal(err)
	}
	existing := openSink(t, kafkaFeed(broker, "existing"))
	defer existing.Close()
	var small []*pb.Transaction
	for ts := range uint64(10) {
		small = append(small, large(ts+1, 200_000))
	}
	if err := existing.Write(t.Context(), small); err != nil {
		t.Error(err)
	}
	if err := existing.Write(t.Context(), []*pb.Transaction{large(11, len(random))}); err == nil || !strings.Contains(err.Error(), "increase its setting max.message.bytes") {
		t.Errorf("the error is %v", err)
	}
}

// Feeds can share a topic. Each has its own position.
func TestFeedsInOneTopic(t *testing.T) { testFeedsInOneTopic(t, fakeKafka(t)) }

func testFeedsInOneTopic(t *testing.T, broker string) {
	f := kafkaFeed(broker, "shared")
	for name, ts := range map[string]uint64{"a": 500, "b": 100} {
		s := openSinkAs(t, f, name)
		if err := s.Write(t.Context(), []*pb.Transaction{transaction(ts)}); err != nil {
			t.Fatal(err)
		}
		if at, err := s.Position(t.Context()); err != nil || uint64(at) != ts {
			t.Errorf("the feed %s is at %d, not %d; error %v", name, at, ts, err)
		}
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
	}
}

// A feed finds its position also behind an open transaction of another feed.
func TestPositionBehindOpenTransaction(t *testing.T) {
	testPositionBehindOpenTransaction(t, fakeKafka(t))
}

func testPositionBehindOpenTransaction(t *testing.T, broker string) {
	f := kafkaFeed(broker, "open")
	own, other := openSinkAs(t, f, "a"), openSinkAs(t, f, "b").(*kafka)
	defer own.Close()
	defer other.Close()
	if err := other.client.BeginTransaction(); err != nil {
		t.Fatal(err)
	}
	if err := other.produce(t.Context(), []*pb.Transaction{transaction(100)}); err != nil {
		t.Fatal(err)
	}
	if err := own.Write(t.Context(), []*pb.Transaction{transaction(500)}); err != nil {
		t.Fatal(err)
	}
	ended := make(chan error, 1)
	time.AfterFunc(50*time.Millisecond, func() { ended <- other.client.EndTransaction(t.Context(), kgo.TryCommit) })
	if at, err := own.Position(t.Context()); err != nil || at != 500 {
		t.Errorf("the feed is at %d, not 500; error %v", at, err)
	}
	if err := <-ended; err != nil {
		t.Error(err)
	}
}

// A feed whose destination does not respond does not block the node when it stops. Its successor waits.
func TestStuckDestination(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := New(Config{Logger: slog.New(slog.DiscardHandler)})
		w := &pb.Follower{Name: "f", Feed: &pb.Feed{To: "invalid"}}
		stuck := &task{follower: w, stop: func() {}, done: make(chan struct{})}
		r.feeds[keyOf(w)], r.last[keyOf(w)] = stuck, stuck.done
		r.update(t.Context(), nil)
		r.update(t.Context(), []*pb.Follower{w})
		next := r.feeds[keyOf(w)]
		next.stop()
		select {
		case <-next.done:
			t.Error("two tasks of a feed ran at the same time")
		case <-time.After(10 * time.Millisecond):
		}
		close(stuck.done)
		<-next.done
	})
}
