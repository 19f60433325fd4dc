package state

import (
	"slices"

	"dragg/graph"
)

// reserveUIDs records that the uids below each end are in use, within its range. The cluster continues above the end of its own range.
// It keeps the others for clients that write these graph nodes, and for sites that take such a range later.
func reserveUIDs(c *clusterState, ends ...uint64) {
	used := slices.Clone(c.usedUIDs) // earlier results of describe share the slice
	used.AddEnds(ends...)
	c.usedUIDs = used
	c.minUID = max(c.minUID, min(used.End(graph.UID(c.uidBound).Site()), uint64(graph.MaxUID)))
	c.uidBound = max(c.uidBound, c.minUID)
}
