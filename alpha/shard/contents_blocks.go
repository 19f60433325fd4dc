package shard

import (
	"context"

	"dragg/cluster/wire"
	"dragg/graph"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/posting/record"
	"dragg/protos/pb"
	"dragg/schema"
)

// ReadBlocks is like ReadContents, but sends the values and edges in blocks. This is several times faster, because it does not decode them.
func (s *Shard) ReadBlocks(ctx context.Context, ts graph.Timestamp, from []byte, send func(*pb.ChangeList) error) error {
	return s.scanContents(ctx, ts, from, func(*tablet) bool { return true }, &blockReader{ts: ts, send: send})
}

// blockReader converts posting lists to messages with blocks.
type blockReader struct {
	ts     graph.Timestamp
	send   func(*pb.ChangeList) error
	blocks wire.BlockWriter
	last   []byte // key of the last list that ends in blocks; empty if none does
}

func (r *blockReader) read(ctx context.Context, p *schema.Predicate, it *posting.Iterator) (err error) {
	name := graph.Predicate{Namespace: p.Name.Namespace, Name: schema.PredicateOf(p.Name.Name)}
	var subject graph.UID
	add := func(e record.Element) bool {
		if !r.blocks.HasSpace(e.Payload) {
			err = r.flush(ctx)
		}
		if !p.IsUID() {
			e.ID = 0 // a restore derives the id from the value
		}
		r.blocks.Add(name, r.ts, subject, graph.UID(e.ID), e.Payload)
		return err == nil
	}
	for it.Next() {
		subject = keys.UID(it.Key())
		if listErr := it.EachElement(add); listErr != nil {
			return listErr
		}
		if err != nil {
			return err
		}
		r.last = append(r.last[:0], it.Key()...)
		if !r.blocks.IsNearlyFull() {
			continue
		}
		if err := r.flush(ctx); err != nil {
			return err
		}
	}
	return nil
}

func (r *blockReader) flush(ctx context.Context) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	list := &pb.ChangeList{Blocks: r.blocks.Take(), Last: r.last}
	r.last = nil
	return r.send(list)
}
