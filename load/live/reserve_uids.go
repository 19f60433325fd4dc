package live

import (
	"context"
	"fmt"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	"dragg/graph"
	"dragg/internal/fault"
)

const (
	// maxReservedUID is the highest uid in the data that a load reserves, counted from the beginning of its site's range. Zero leases
	// uids in order, so no database reaches it.
	maxReservedUID = 1 << 40
	// maxLeased is the maximum number of uids in one lease.
	maxLeased = 1 << 32
)

// UIDReserver is a Client that can reserve uids in the ranges of all sites, and those that servers have leased already.
type UIDReserver interface {
	// ReserveUIDs makes the uids writable, and ensures that no other graph node gets one of them.
	ReserveUIDs(ctx context.Context, used graph.UIDBounds) error
}

// UsedUIDsKey is the name of the gRPC metadata with which a request to allocate uids first reserves others. Each value is an element of
// graph.UIDBounds.
const UsedUIDsKey = "used-uids"

// ReserveUIDs implements UIDReserver with the client API. It has no effect on a server that does not know UsedUIDsKey.
func ReserveUIDs(ctx context.Context, c api.DgraphClient, used graph.UIDBounds) error {
	pairs := make([]string, 0, 2*len(used))
	for _, end := range used {
		pairs = append(pairs, UsedUIDsKey, graph.UID(end).String())
	}
	_, err := c.AllocateIDs(metadata.AppendToOutgoingContext(ctx, pairs...), &api.AllocateIDsRequest{HowMany: 1, LeaseType: api.LeaseType_UID})
	if status.Code(err) == codes.Unimplemented {
		return nil
	}
	return fault.FromGRPC(err)
}

// IsReservable reports whether a load may reserve u.
func IsReservable(u graph.UID) bool { return u-u.Site().FirstUID() <= maxReservedUID }

// reserveUIDs reserves all uids up to the highest one of each site in the data.
// Otherwise a new graph node, of this or a later load, could be
// assigned a uid that the data uses for another graph node. The same applies to the uids of known external ids, which a new database
// has not leased. A running database must have leased them, or they belong to another one.
func (l *loader) reserveUIDs(ctx context.Context, used graph.UIDBounds) error {
	if len(used) == 0 && l.xids.ids.len == 0 {
		return nil
	}
	leased, err := l.lease(ctx, 1)
	if err != nil {
		return fmt.Errorf("cannot lease uids: %w", err)
	}
	own := graph.UID(leased).Site()
	if _, isNewDatabase := l.client.(QuadWriter); isNewDatabase {
		for u := range l.xids.ids.uids() {
			used.Add(graph.UID(u))
		}
	} else if known := l.xids.highestUID(own); leased <= known {
		return fmt.Errorf("the ids in %s belong to another database: they contain uid %#x, but this database just leased %#x; "+
			"specify an empty directory", l.cfg.XIDDir, known, leased)
	}
	highest := max(used.End(own), 1) - 1 // leasing works with every server, also during an upgrade
	for err == nil && leased < highest {
		n := min(highest-leased, maxLeased)
		var first uint64
		first, err = l.lease(ctx, n)
		leased = first + n - 1
	}
	if err != nil {
		return fmt.Errorf("cannot lease the uids up to %#x, which the data or the known ids contain: %w", highest, err)
	}
	if r, ok := l.client.(UIDReserver); ok && len(used) > 0 {
		if err := l.retry(ctx, "reserve uids", func() error { return r.ReserveUIDs(ctx, used) }); err != nil {
			return fmt.Errorf("cannot reserve the uids that the data or the known ids contain: %w", err)
		}
	}
	return nil
}
