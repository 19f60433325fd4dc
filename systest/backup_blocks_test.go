package systest

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"

	"dragg/cluster/wire"
	"dragg/internal/fault"
	"dragg/load/backup"
	"dragg/protos/pb"
	"dragg/systest/embedded"
)

// blockedDatabase returns a database whose backup has several messages with blocks. It has every type, long lists, a long value, lists
// with several versions, and values from before a change of their definition.
func blockedDatabase(t *testing.T) backup.Client {
	t.Helper()
	client, original := openBackups(t, embedded.ForTest(t))
	alter(t, client, &api.Operation{Schema: everyTypeSchema + "\nname: string @index(exact) @lang .\nknows: [uid] @reverse .\nsize: string ."})
	if _, _, err := client.AllocateUIDs(t.Context(), 10_000); err != nil {
		t.Fatal(err)
	}
	var quads strings.Builder
	for i := 1; i <= 9000; i++ {
		fmt.Fprintf(&quads, "<0x20> <knows> <%#x> .\n", i)
	}
	fmt.Fprintf(&quads, "<0x21> <any> %q .\n<0x10> <size> \"7\" .\n<0x10> <name> \"Ann\"@en .\n<0x11> <name> \"\" .\n", strings.Repeat("x", 300<<10))
	commit(t, client, quads.String()+everyType)
	alter(t, client, &api.Operation{Schema: "size: [int] ."})
	commit(t, client, "<0x10> <name> \"Anne\"@fr (a=1) .\n<0x10> <size> \"8\" .\n<0x20> <knows> <0x7> (close=true) .\n<0x21> <knows> <0x20> .")
	if _, err := client.NewTxn().Mutate(t.Context(), &api.Mutation{DelNquads: []byte("<0x11> <one> * ."), CommitNow: true}); err != nil {
		t.Fatal(err)
	}
	return original
}

// Blocks contain the same changes as transactions, in the same order. A backup can continue in one form at a resume point of the other.
func TestBlocksEqualTransactions(t *testing.T) {
	cluster := blockedDatabase(t)
	var upto uint64
	read := func(resume []byte, wantsBlocks bool) (changes []*pb.Change, points map[string]int) {
		points = map[string]int{}
		r := &pb.BackupRequest{Upto: upto, Resume: resume, Fast: true, Blocks: wantsBlocks}
		err := cluster.Backup(t.Context(), r, func(part *pb.BackupPart) error {
			upto = max(upto, part.Begin.GetUpto())
			all, err := wire.ExpandBlocks(part.Blocks)
			if !wantsBlocks {
				all = part.Transactions
			}
			for _, tx := range all {
				changes = append(changes, tx.Changes...)
			}
			if len(part.Resume) > 0 && wantsBlocks {
				points[string(part.Resume)] = len(changes)
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
		return changes, points
	}
	areEqual := func(a, b []*pb.Change) bool {
		return proto.Equal(&pb.ChangeList{Changes: a}, &pb.ChangeList{Changes: b})
	}
	want, _ := read(nil, false)
	got, points := read(nil, true)
	if !areEqual(got, want) || len(points) < 3 {
		t.Fatalf("the blocks have %d changes and %d resume points, and differ from the %d changes of transactions", len(got), len(points), len(want))
	}
	for point, received := range points {
		plain, _ := read([]byte(point), false)
		rest, _ := read([]byte(point), true)
		if len(rest) < len(want)-received || !areEqual(rest, plain) || !areEqual(rest, want[len(want)-len(rest):]) {
			t.Errorf("after %d of %d changes, the backup continues with %d, or with %d in transactions", received, len(want), len(rest), len(plain))
		}
	}
}

// earlierAlpha is an Alpha of a version that does not know blocks, and ignores their fields.
type earlierAlpha struct{ pb.BackupClient }

func (a earlierAlpha) Write(ctx context.Context, part *pb.BackupPart, opts ...grpc.CallOption) (*pb.RestoreReply, error) {
	part = proto.CloneOf(part)
	part.Blocks = nil
	return a.BackupClient.Write(ctx, part, opts...)
}

// blockCounter is a target that counts the values and edges in blocks.
type blockCounter struct {
	backup.Client
	edges chan int
}

func (c blockCounter) Write(ctx context.Context, part *pb.BackupPart) error {
	c.edges <- wire.CountEdges(part.Blocks)
	return c.Client.Write(ctx, part)
}

// An interrupted backup with blocks continues. All kinds of targets restore the same data from it, also after an interruption.
func TestRestoreOfBlocks(t *testing.T) {
	original := blockedDatabase(t)
	store, err := backup.OpenStore(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	cfg := backup.Config{
		Store: &interruptedStore{store, 5}, Source: original, Fast: true, Blocks: true, FileBytes: 1, Logger: slog.New(slog.DiscardHandler),
	}
	if _, err := backup.Run(t.Context(), cfg); !errors.Is(err, errInterrupted) {
		t.Fatalf("the interrupted backup: error %v", err)
	}
	cfg.Store = store
	m, err := backup.Run(t.Context(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	if file, err := store.Get(t.Context(), m.Files[1].Name); err != nil || !bytes.HasPrefix(file, []byte("DRAGGB\x00\x02")) {
		t.Fatalf("a file with blocks begins with %.8q, error %v", file, err)
	}
	for _, kind := range []string{"current", "earlier Alpha", "target without blocks", "interrupted"} {
		t.Run(kind, func(t *testing.T) {
			d, cfg := embedded.ForTest(t), cfg
			_, restored := openBackups(t, d)
			counter := blockCounter{restored, make(chan int, 1000)}
			cfg.Target, cfg.Blocks = counter, kind != "target without blocks"
			switch kind {
			case "earlier Alpha":
				counter.Backups = earlierAlpha{restored.Backups}
				cfg.Target = counter
			case "interrupted":
				cfg.Target = &interruptedAtBlocks{Client: restored, left: 2}
				if _, err := backup.Restore(t.Context(), cfg, 0); !errors.Is(err, errInterrupted) {
					t.Fatalf("the interrupted restore: error %v", err)
				}
				cfg.Target = counter
			}
			if _, err := backup.Restore(t.Context(), cfg, 0); err != nil {
				t.Fatal(err)
			}
			close(counter.edges)
			edges := 0
			for n := range counter.edges {
				edges += n
			}
			if (edges > 0) != cfg.Blocks {
				t.Errorf("the target has received %d edges in blocks", edges)
			}
			checkRestored(t, d, restored, original)
		})
	}
}

// interruptedAtBlocks is a cluster whose connection breaks after it has written a number of parts with blocks. The parts must not be
// concurrent.
type interruptedAtBlocks struct {
	backup.Client
	left int
}

func (c *interruptedAtBlocks) Write(ctx context.Context, part *pb.BackupPart) error {
	if err := c.Client.Write(ctx, part); err != nil || len(part.Blocks) == 0 {
		return err
	}
	if c.left--; c.left == 0 {
		return errInterrupted
	}
	return nil
}

// A cluster refuses a damaged block, and reserves no memory for its count.
func TestRefusedBlocks(t *testing.T) {
	_, cluster := openBackups(t, embedded.ForTest(t))
	damaged := &pb.EdgeBlock{Predicate: "name", Count: 1 << 31, Edges: []byte{1, 0, 0}}
	if err := cluster.Write(t.Context(), &pb.BackupPart{Blocks: []*pb.EdgeBlock{damaged}}); fault.ClassOf(err) != fault.Invalid {
		t.Errorf("a damaged block: error %v", err)
	}
}
