package wire

import (
	"io"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"dragg/internal/seed"
	"dragg/protos/pb"
)

// Pieces contain everything in order, and only one with a single element is large. The test uses random sizes of values and facets.
func TestPieces(t *testing.T) {
	rng, text := seed.Rand(t), strings.Repeat("x", 2*pieceBytes)
	for _, n := range []int{0, 1, 50, 2500} {
		txn := &pb.Transaction{CommitTs: 7, Schema: []*pb.SchemaChange{{Definition: text[:n*100]}}}
		for i := range n {
			size := []int{10, 10, rng.IntN(len(text))}[rng.IntN(2+50/n%2)]
			txn.Changes = append(txn.Changes, &pb.Change{Uid: uint64(i), Before: &pb.Object{Facets: []*pb.ObjectFacet{{Text: text[:size]}}}})
		}
		if got := slices.Concat(slices.Collect(Pieces(txn.Changes))...); !slices.Equal(got, txn.Changes) {
			t.Errorf("%d of %d changes", len(got), n)
		}
		var sent []*pb.Transaction
		err := SendTransaction(txn, func(p *pb.Transaction) error {
			if k := len(p.Changes) + len(p.Schema); k > pieceElements || k > 1 && proto.Size(p) > pieceBytes {
				t.Errorf("a message has %d elements and %d bytes", k, proto.Size(p))
			}
			sent = append(sent, p)
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
		got, err := ReceiveTransaction(func() (p *pb.Transaction, err error) {
			if len(sent) == 0 {
				return nil, io.EOF
			}
			p, sent = sent[0], sent[1:]
			return p, nil
		})
		if err != nil || len(sent) > 0 || !proto.Equal(got, txn) {
			t.Errorf("the transaction with %d changes differs, with %d messages left; error %v", n, len(sent), err)
		}
	}
}
