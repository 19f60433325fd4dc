//go:build systest

package systest

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"dragg/protos/pb"

	"dragg/internal/await"
	"dragg/internal/seed"
	"dragg/systest/servers"
	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
)

// broker is a Kafka broker that can be restarted.
type broker struct {
	t       *testing.T
	dir     string
	cluster *kfake.Cluster
	port    int
	real    *servers.Kafka // nil for the fake broker
}

// eachBroker runs a test with a fake broker, and in a long run also with the real one.
func eachBroker(t *testing.T, test func(*testing.T, *broker)) {
	t.Parallel() // the tests mostly wait
	t.Run("fake", func(t *testing.T) {
		b := &broker{t: t, dir: t.TempDir()}
		b.start()
		t.Cleanup(b.stop)
		test(t, b)
	})
	t.Run("real", func(t *testing.T) { test(t, &broker{t: t, real: servers.StartKafka(t)}) })
}

func (b *broker) stop() {
	if b.real != nil {
		b.real.Kill()
		return
	}
	b.cluster.Close()
}

func (b *broker) start() {
	b.t.Helper()
	if b.real != nil {
		b.real.Start()
		return
	}
	opts := []kfake.Opt{kfake.NumBrokers(1), kfake.DataDir(b.dir), kfake.DefaultNumPartitions(2)}
	if b.port != 0 {
		opts = append(opts, kfake.Ports(b.port))
	}
	var err error
	if b.cluster, err = kfake.NewCluster(opts...); err != nil {
		b.t.Fatal(err)
	}
	_, port, _ := strings.Cut(b.cluster.ListenAddrs()[0], ":")
	if b.port, err = strconv.Atoi(port); err != nil {
		b.t.Fatal(err)
	}
}

func (b *broker) address() string {
	if b.real != nil {
		return b.real.Address
	}
	return fmt.Sprintf("127.0.0.1:%d", b.port)
}

// committed returns the commit timestamps in the committed messages of a topic, in the order of the messages. It reads the
// topic until it finds the timestamp last.
func (b *broker) committed(ctx context.Context, topic string, last uint64) (all []uint64) {
	b.t.Helper()
	reader, err := kgo.NewClient(kgo.SeedBrokers(b.address()), kgo.ConsumeTopics(topic), kgo.FetchIsolationLevel(kgo.ReadCommitted()),
		kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()))
	if err != nil {
		b.t.Fatal(err)
	}
	defer reader.Close()
	for !slices.Contains(all, last) {
		fetched := reader.PollFetches(ctx)
		if ctx.Err() != nil {
			b.t.Fatalf("%d transactions arrived, but not %d", len(all), last)
		}
		fetched.EachRecord(func(r *kgo.Record) {
			var t struct {
				CommitTs uint64 `json:"commit_ts"`
			}
			if err := json.Unmarshal(r.Value, &t); err != nil {
				b.t.Fatal(err)
			}
			all = append(all, t.CommitTs)
		})
	}
	return all
}

// A consumer that reads committed messages receives each transaction once and in order, while the server is killed and the broker fails.
func TestFeedOnce(t *testing.T) { eachBroker(t, testFeedOnce) }

func testFeedOnce(t *testing.T, b *broker) {
	d := start(t)
	logOnFailure(t, d)
	ctx := guarded(t)
	w := &writer{client: connect(t, d).Dgraph, nodes: 20}
	if err := w.client.Alter(ctx, &api.Operation{Schema: writerSchema}); err != nil {
		t.Fatal(err)
	}
	if err := d.AssignUIDs(ctx, 100); err != nil {
		t.Fatal(err)
	}
	out, err := exec.Command(d.Bin, "feed", "add", "test", "--to", "kafka://"+b.address()+"/changes", "--port-offset", strconv.Itoa(d.offset)).CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	working, stop := context.WithCancel(ctx)
	defer stop()
	var writing sync.WaitGroup
	writing.Go(func() { w.run(working, seed.Stream(t, 1)) })
	rng := seed.Rand(t)
	for round := range *chaosRounds {
		time.Sleep(time.Duration(500+rng.IntN(2000)) * time.Millisecond)
		if round%3 == 2 {
			b.stop()
			time.Sleep(time.Duration(rng.IntN(500)) * time.Millisecond)
			b.start()
			continue
		}
		if err := d.Kill(); err != nil {
			t.Fatal(err)
		}
		restart(t, d)
	}
	w.awaitCommits(t, 10)
	stop()
	writing.Wait()
	defer func() {
		if t.Failed() {
			out, err := exec.Command(d.Bin, "feed", "list", "--port-offset", strconv.Itoa(d.offset)).CombinedOutput()
			t.Logf("%s%v", out, err)
		}
	}()
	conn, err := grpc.NewClient(d.GRPC(), grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		t.Fatal(err)
	}
	var want []uint64
	for _, tx := range follow(ctx, t, conn, &pb.FollowRequest{After: 1, Once: true}) {
		if len(tx.Changes) > 0 {
			want = append(want, tx.CommitTs)
		}
	}
	if len(want) == 0 {
		t.Fatal("there are no transactions")
	}
	if got := b.committed(ctx, "changes", want[len(want)-1]); !slices.Equal(got, want) {
		t.Errorf("%d transactions arrived, not %d: %v, not %v", len(got), len(want), got, want)
	}
	t.Logf("%d transactions", len(want))
}

// A consumer that mirrors a feed in the format of Debezium must keep a graph node for as long as it exists. The feed reads the changes
// only after all of them.
func TestFeedReportsOnlyRealDeletions(t *testing.T) {
	t.Parallel()
	d, dir := start(t), filepath.Join(t.TempDir(), "feed")
	logOnFailure(t, d)
	ctx, client := guarded(t), connect(t, d).Dgraph
	if err := client.Alter(ctx, &api.Operation{Schema: "name: string @lang .\nfriend: [uid] ."}); err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(d.AssignUIDs(ctx, 10), os.WriteFile(dir, nil, 0o600)); err != nil { // the file delays the feed
		t.Fatal(err)
	}
	add := []string{"feed", "add", "f", "--to", "file://" + dir, "--format", "debezium", "--port-offset", strconv.Itoa(d.offset)}
	if out, err := exec.Command(d.Bin, add...).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	want := ""
	for _, step := range []struct{ op, set, del string }{
		{"c", `<0x1> <dgraph.type> "Person" .` + "\n" + `<0x1> <name> "Ann"@en .`, ""},
		{"u", `<0x1> <dgraph.type> "Admin" .`, ""},
		{"u", "", `<0x1> <dgraph.type> "Admin" .`},
		{"u", "", `<0x1> <dgraph.type> * .`}, // the name stays
		{"c", `<0x2> <dgraph.type> "Person" .` + "\n" + `<0x2> <friend> <0x1> .`, ""},
		{"u", "", `<0x2> <dgraph.type> * .`}, // the edge stays
		{"c", `<0x3> <dgraph.type> "Person" .` + "\n" + `<0x3> <name> "Cy" .`, ""},
		{"d", "", `<0x3> <dgraph.type> * .` + "\n" + `<0x3> <name> * .`},
		{"c", `<0x3> <dgraph.type> "Person" .`, ""},
	} {
		want += step.op
		if _, err := client.NewTxn().Mutate(ctx, &api.Mutation{SetNquads: []byte(step.set), DelNquads: []byte(step.del), CommitNow: true}); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Remove(dir); err != nil {
		t.Fatal(err)
	}
	got := ""
	await.Until(t, "the feed has written all changes", func() bool {
		got = ""
		files, _ := filepath.Glob(filepath.Join(dir, "*.jsonl"))
		for _, file := range files {
			text, _ := os.ReadFile(file)
			for _, m := range regexp.MustCompile(`"op":"(.)"`).FindAllSubmatch(text, -1) {
				got += string(m[1])
			}
		}
		return len(got) >= len(want)
	})
	if got != want {
		t.Errorf("the operations are %s, want %s", got, want)
	}
}
