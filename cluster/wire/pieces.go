package wire

import (
	"iter"

	"google.golang.org/protobuf/proto"

	"dragg/protos/pb"
)

// Limits of a piece of a long list. Only a piece with a single element can be larger. Every server accepts messages of twice this size.
const (
	pieceBytes    = 512 << 10
	pieceElements = 1000
)

// piece measures the message that is being filled.
type piece struct{ bytes, elements int }

// add adds an element. It reports whether the element begins a new piece, because it does not fit.
func (p *piece) add(m proto.Message) (isNext bool) {
	size := proto.Size(m) + 32 // includes the header of a transaction
	if isNext = p.elements == pieceElements || p.elements > 0 && p.bytes+size > pieceBytes; isNext {
		*p = piece{}
	}
	p.bytes, p.elements = p.bytes+size, p.elements+1
	return isNext
}

// Pieces divides a list into pieces that each fit into a message. An empty list has none.
func Pieces[M proto.Message](list []M) iter.Seq[[]M] {
	return func(yield func([]M) bool) {
		p, from := piece{}, 0
		for i, m := range list {
			if !p.add(m) {
				continue
			}
			if !yield(list[from:i:i]) {
				return
			}
			from = i
		}
		if from < len(list) {
			yield(list[from:len(list):len(list)])
		}
	}
}

// TransactionPieces divides transactions into at least one piece, each of which fits into a message. A transaction may continue in the next
// piece. Its definitions precede its changes.
func TransactionPieces(all []*pb.Transaction) [][]*pb.Transaction {
	pieces, p := make([][]*pb.Transaction, 1), piece{}
	for _, t := range all {
		var current *pb.Transaction
		placeFor := func(m proto.Message) *pb.Transaction {
			if p.add(m) {
				pieces, current = append(pieces, nil), nil
			}
			if current == nil {
				current = &pb.Transaction{CommitTs: t.CommitTs}
				pieces[len(pieces)-1] = append(pieces[len(pieces)-1], current)
			}
			return current
		}
		for _, c := range t.Schema {
			to := placeFor(c)
			to.Schema = append(to.Schema, c)
		}
		for _, c := range t.Changes {
			to := placeFor(c)
			to.Changes = append(to.Changes, c)
		}
		if current == nil {
			placeFor(t)
		}
	}
	return pieces
}

// SendTransaction sends a transaction as one or more messages. All but the last one are marked as continued.
func SendTransaction(t *pb.Transaction, send func(*pb.Transaction) error) error {
	pieces := TransactionPieces([]*pb.Transaction{t})
	for i, p := range pieces {
		p[0].Continued = i < len(pieces)-1
		if err := send(p[0]); err != nil {
			return err
		}
	}
	return nil
}

// ReceiveTransaction is the inverse of SendTransaction.
func ReceiveTransaction(receive func() (*pb.Transaction, error)) (*pb.Transaction, error) {
	t, err := receive()
	for err == nil && t.Continued {
		var next *pb.Transaction
		if next, err = receive(); err != nil {
			return nil, err
		}
		t.Schema, t.Changes, t.Continued = append(t.Schema, next.Schema...), append(t.Changes, next.Changes...), next.Continued
	}
	return t, err
}
