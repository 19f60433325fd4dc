package state

import (
	"slices"

	"dragg/graph"
	"dragg/protos/pb"
)

// uidLeases records which uids are leased or otherwise in use.
type uidLeases struct {
	next   uint64          // next uid to lease
	lowest uint64          // Alphas allocate no uid below it
	used   graph.UIDBounds // uids that data uses, although they are not from the current leases
}

// lease leases n uids, or none if fewer are left.
func (u *uidLeases) lease(n uint64) *pb.LeaseReply {
	if n > uint64(graph.MaxUID)-u.next {
		n = 0
	}
	u.next += n
	return &pb.LeaseReply{First: u.next - n, Count: n}
}

// skipTo makes sure that no uid below first is allocated from now on.
func (u *uidLeases) skipTo(first uint64) {
	u.lowest = max(u.lowest, first)
	u.next = max(u.next, u.lowest)
}

// reserve records that the uids below each end are in use, within its range. The cluster continues above the end of its own range.
// It keeps the others for clients that write these graph nodes, and for sites that take such a range later.
func (u *uidLeases) reserve(ends ...uint64) {
	u.used = slices.Clone(u.used) // earlier results of describe share the slice
	u.used.AddEnds(ends...)
	u.skipTo(min(u.used.End(graph.UID(u.next).Site()), uint64(graph.MaxUID)))
}
