package backup

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"testing"

	"dragg/graph"
	"dragg/protos/pb"
)

var errStopped = errors.New("stopped")

// longList is a Source with the graph nodes 1 to 5. Only the parts of nodes 1 and 4 have a resume point, as if the others belonged to a long
// posting list. The first request ends with errStopped before node 4.
type longList struct{}

func (longList) Backup(_ context.Context, r *pb.BackupRequest, onPart func(*pb.BackupPart) error) error {
	first := uint64(2)
	if len(r.Resume) == 0 {
		first = 1
		if err := onPart(&pb.BackupPart{Begin: &pb.BackupBegin{Cluster: "c", Upto: 10}}); err != nil {
			return err
		}
	}
	for uid := first; uid <= 5; uid++ {
		part := &pb.BackupPart{Transactions: []*pb.Transaction{{CommitTs: 10, Changes: []*pb.Change{{Uid: uid}}}}}
		switch {
		case uid == 4 && first == 1:
			return errStopped
		case uid == 1 || uid == 4:
			part.Resume = []byte{byte(uid)}
		}
		if err := onPart(part); err != nil {
			return err
		}
	}
	return nil
}

func (longList) Confirm(context.Context, string, graph.Timestamp) error { return nil }

// A posting list that is larger than a file is written to several files, so that it need not fit into memory. If the backup is interrupted
// within the list, it continues at the beginning of the list, and contains each part once.
func TestLongList(t *testing.T) {
	store, err := OpenStore(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	cfg := Config{Store: store, Source: longList{}, FileBytes: 1, Logger: slog.New(slog.DiscardHandler)}
	if _, err := Run(t.Context(), cfg); !errors.Is(err, errStopped) {
		t.Fatalf("the interrupted backup: error %v", err)
	}
	m, err := Run(t.Context(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	c, err := openCodec(t.Context(), store, "", false)
	if err != nil {
		t.Fatal(err)
	}
	var uids []uint64
	for i := range m.Files {
		f := decoded(t, func() (content, error) { return read(t.Context(), store, c, &m.Files[i]) })
		if len(f.Parts) != 1 {
			t.Errorf("a file has %d parts", len(f.Parts))
		}
		for _, part := range f.Parts {
			for _, tx := range part.Transactions {
				uids = append(uids, tx.Changes[0].Uid)
			}
		}
	}
	if want := []uint64{1, 2, 3, 4, 5}; err != nil || !slices.Equal(uids, want) {
		t.Errorf("the backup has the nodes %d, error %v", uids, err)
	}
}
