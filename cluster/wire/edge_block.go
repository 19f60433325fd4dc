package wire

import (
	"encoding/binary"
	"errors"
	"fmt"

	"google.golang.org/protobuf/proto"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/posting/record"
	"dragg/protos/pb"
)

// A pb.EdgeBlock has values and edges of one predicate with their stored payloads, so that a backup need not decode them. Each is
//
//	subject minus the previous subject, uvarint │ target uvarint, or 0 for a value │ length uvarint │ payload
//
// See docs/format/backup.md.

// Limits of the blocks in one message. Only a message with a single value can be larger.
const (
	blocksBytes = 256 << 10
	blocksEdges = 8192
)

// BlockWriter collects values and edges in the blocks of one message. The zero BlockWriter is empty.
type BlockWriter struct {
	blocks       []*pb.EdgeBlock
	subject      graph.UID // of the last edge
	bytes, edges int
}

// HasSpace reports whether a value or edge with this payload fits into the message.
func (w *BlockWriter) HasSpace(payload []byte) bool {
	return w.edges == 0 || w.edges < blocksEdges && w.bytes+len(payload) <= blocksBytes
}

// IsNearlyFull reports whether the message should end before the next list. Lists then continue in the next message only if they are long.
func (w *BlockWriter) IsNearlyFull() bool {
	return w.edges >= blocksEdges*7/8 || w.bytes >= blocksBytes*3/4
}

// Add adds an edge or, if target is 0, a value. payload is its stored form, as of ts.
func (w *BlockWriter) Add(p graph.Predicate, ts graph.Timestamp, subject, target graph.UID, payload []byte) {
	var b *pb.EdgeBlock
	if n := len(w.blocks); n > 0 {
		b = w.blocks[n-1]
	}
	if b == nil || b.Predicate != p.Name || b.Namespace != uint64(p.Namespace) || b.CommitTs != uint64(ts) || subject < w.subject {
		b = &pb.EdgeBlock{CommitTs: uint64(ts), Namespace: uint64(p.Namespace), Predicate: p.Name}
		w.blocks, w.subject, w.bytes = append(w.blocks, b), 0, w.bytes+proto.Size(b)+16
	}
	before := len(b.Edges)
	b.Edges = binary.AppendUvarint(binary.AppendUvarint(b.Edges, uint64(subject-w.subject)), uint64(target))
	b.Edges = append(binary.AppendUvarint(b.Edges, uint64(len(payload))), payload...)
	b.Count++
	w.subject, w.bytes, w.edges = subject, w.bytes+len(b.Edges)-before, w.edges+1
}

// Take returns the blocks, and empties w.
func (w *BlockWriter) Take() []*pb.EdgeBlock {
	blocks := w.blocks
	*w = BlockWriter{}
	return blocks
}

// CountEdges returns the number of values and edges in blocks.
func CountEdges(blocks []*pb.EdgeBlock) (n int) {
	for _, b := range blocks {
		n += int(b.Count)
	}
	return n
}

// AppendBlockEdges appends the values and edges of a block to dst. They refer to the memory of the block.
func AppendBlockEdges(dst []graph.Edge, b *pb.EdgeBlock) ([]graph.Edge, error) {
	e := graph.Edge{Predicate: graph.Predicate{Namespace: graph.Namespace(b.Namespace), Name: b.Predicate}}
	rest := b.Edges
	for i := range b.Count {
		var err error
		if rest, err = decodeBlockEdge(&e, rest); err != nil {
			return nil, fault.New(fault.Invalid, "edge %d in a block of predicate %s: %w", i, b.Predicate, err)
		}
		dst = append(dst, e)
	}
	if len(rest) > 0 {
		return nil, fault.New(fault.Invalid, "a block of predicate %s has %d bytes after its last edge", b.Predicate, len(rest))
	}
	return dst, nil
}

var errBlockUID = errors.New("invalid uid")

// decodeBlockEdge replaces e by the next edge of its block, with which b begins.
func decodeBlockEdge(e *graph.Edge, b []byte) (rest []byte, err error) {
	gap, n := binary.Uvarint(b)
	subject := e.Subject + graph.UID(gap)
	if n <= 0 || subject < e.Subject || subject == 0 {
		return nil, errBlockUID
	}
	target, k := binary.Uvarint(b[n:])
	if k <= 0 {
		return nil, errBlockUID
	}
	payload, rest, err := record.CutSized(b[n+k:])
	if err != nil {
		return nil, err
	}
	var v record.Posting
	if target == 0 {
		v, err = record.DecodePosting(0, payload)
	} else {
		v.Facets, err = record.DecodeFacets(payload)
	}
	if err != nil {
		return nil, fmt.Errorf("node %s: %w", subject, err)
	}
	e.Subject, e.Object, e.Value, e.Lang, e.Facets = subject, graph.UID(target), v.Value, v.Lang, v.Facets
	return rest, nil
}

// ExpandBlocks returns the content of blocks as a backup without blocks has it: with one message for each value and edge.
func ExpandBlocks(blocks []*pb.EdgeBlock) (all []*pb.Transaction, err error) {
	var edges []graph.Edge
	for _, b := range blocks {
		if edges, err = AppendBlockEdges(edges[:0], b); err != nil {
			return nil, err
		}
		if len(all) == 0 || all[len(all)-1].CommitTs != b.CommitTs {
			all = append(all, &pb.Transaction{CommitTs: b.CommitTs})
		}
		t := all[len(all)-1]
		for _, e := range edges {
			c := &pb.Change{CommitTs: b.CommitTs, Namespace: b.Namespace, Predicate: b.Predicate, Uid: uint64(e.Subject)}
			e.Subject, e.Predicate = 0, graph.Predicate{}
			c.Edge = EncodeEdge(&e)
			t.Changes = append(t.Changes, c)
		}
	}
	return all, nil
}
