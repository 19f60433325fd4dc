package posting

import (
	"math/rand/v2"
	"slices"
	"sort"
	"sync"
	"sync/atomic"

	"dragg/graph"
)

// blockID identifies a block of a vector index, or is one of the constants below.
type blockID uint32

const (
	noVector blockID = iota // the graph node has no vector
	noCode                  // its vector has another length than the codes
	firstBlockID
)

// maxPageNodes is the number of graph nodes at which a page of the directory is split.
const maxPageNodes = 2048

// vectorDirectory lists the graph nodes that have a vector in ascending order, each with the block of its current code. Only pages may
// be read without vectorIndex.mu.
type vectorDirectory struct {
	pages atomic.Pointer[[]*directoryPage] // ascending; the slice is immutable
	bytes int64
}

// directoryPage is the part of a directory for a range of graph nodes.
type directoryPage struct {
	first graph.UID // start of the range

	mu      sync.RWMutex
	nodes   []graph.UID      // guarded by mu, as are all fields below
	blocks  []blockID        // noVector for a deleted vector, until the page is pruned
	history []presenceChange // in the order of the commits
	// pruneAt is the length of the history at which a commit next prunes the page.
	pruneAt int
}

// presenceChange records that a commit has given a graph node its first vector, or has deleted the vector.
type presenceChange struct {
	node      graph.UID
	ts        graph.Timestamp
	hadVector bool
}

func (d *vectorDirectory) clear() {
	d.pages.Store(&[]*directoryPage{{pruneAt: maxPageNodes / 8}})
	d.bytes = 0
}

func (p *directoryPage) bytes() int64 {
	return int64(8*cap(p.nodes) + 4*cap(p.blocks) + 24*cap(p.history))
}

// locate returns the index of the page of a graph node, the page, and the position of the graph node in it.
func (d *vectorDirectory) locate(node graph.UID) (index int, p *directoryPage, at int, found bool) {
	pages := *d.pages.Load()
	index = sort.Search(len(pages), func(i int) bool { return pages[i].first > node }) - 1
	at, found = slices.BinarySearch(pages[index].nodes, node)
	return index, pages[index], at, found
}

// find returns the block of a graph node. isListed is also true for a vector whose deletion has not been pruned.
func (d *vectorDirectory) find(node graph.UID) (id blockID, isListed bool) {
	if _, p, at, found := d.locate(node); found {
		return p.blocks[at], true
	}
	return noVector, false
}

// set sets the block of a graph node. ts is the timestamp of the commit, or 0 for all readers. It may prune like vectorBlock.prune.
func (d *vectorDirectory) set(node graph.UID, id blockID, ts, oldest graph.Timestamp) (since graph.Timestamp) {
	index, p, at, found := d.locate(node)
	d.bytes -= p.bytes()
	p.mu.Lock()
	if !found {
		p.nodes, p.blocks = slices.Insert(p.nodes, at, node), slices.Insert(p.blocks, at, noVector)
	}
	if hadVector := p.blocks[at] != noVector; ts > 0 && (!hadVector || id == noVector) {
		p.history = append(p.history, presenceChange{node, ts, hadVector})
	}
	p.blocks[at] = id
	p.mu.Unlock()
	d.bytes += p.bytes()
	if len(p.nodes) < maxPageNodes && len(p.history) < p.pruneAt {
		return 0
	}
	return d.rewrite(index, oldest)
}

// prune is like vectorBlock.prune, for the pages with a long history.
func (d *vectorDirectory) prune(oldest graph.Timestamp) (since graph.Timestamp) {
	for i, p := range slices.Backward(*d.pages.Load()) {
		if 16*len(p.history) > len(p.nodes) && p.history[0].ts <= oldest {
			since = max(since, d.rewrite(i, oldest))
		}
	}
	return since
}

// rewrite replaces a page by a pruned one, or by two if it is large. It does not change the page, which readers may be using.
func (d *vectorDirectory) rewrite(index int, oldest graph.Timestamp) (since graph.Timestamp) {
	pages := *d.pages.Load()
	p := pages[index]
	for _, c := range p.history {
		if c.ts <= oldest {
			since = max(since, c.ts)
		}
	}
	parts := []*directoryPage{p.copyRange(p.first, 0, len(p.nodes), oldest)}
	if all := parts[0]; len(all.nodes) >= maxPageNodes*3/4 {
		middle := len(all.nodes) / 2
		parts = []*directoryPage{all.copyRange(p.first, 0, middle, oldest), all.copyRange(all.nodes[middle], middle, len(all.nodes), oldest)}
	} else if len(all.nodes) == 0 && index > 0 {
		parts = nil // the page before it takes its range
	}
	d.bytes -= p.bytes()
	for _, part := range parts {
		d.bytes += part.bytes()
	}
	pages = slices.Replace(slices.Clone(pages), index, index+1, parts...)
	d.pages.Store(&pages)
	return since
}

// copyRange returns a page with those graph nodes at the positions [i, j) that readers at or above oldest need.
func (p *directoryPage) copyRange(first graph.UID, i, j int, oldest graph.Timestamp) *directoryPage {
	c := &directoryPage{first: first, nodes: make([]graph.UID, 0, j-i), blocks: make([]blockID, 0, j-i)}
	deleted := map[graph.UID]bool{}
	for _, change := range p.history {
		if change.ts > oldest && p.nodes[i] <= change.node && change.node <= p.nodes[j-1] {
			c.history = append(c.history, change)
			if at, _ := slices.BinarySearch(p.nodes, change.node); p.blocks[at] == noVector {
				deleted[change.node] = true
			}
		}
	}
	for ; i < j; i++ {
		if p.blocks[i] != noVector || deleted[p.nodes[i]] {
			c.nodes, c.blocks = append(c.nodes, p.nodes[i]), append(c.blocks, p.blocks[i])
		}
	}
	if len(c.nodes) < cap(c.nodes) {
		c.nodes, c.blocks = append([]graph.UID(nil), c.nodes...), append([]blockID(nil), c.blocks...)
	}
	c.pruneAt = 2*len(c.history) + maxPageNodes/8
	return c
}

// nodesAt returns the graph nodes of pages that have a vector at ts, in ascending order.
func nodesAt(pages []*directoryPage, ts graph.Timestamp) []graph.UID {
	nodes := make([]graph.UID, 0, len(pages)*maxPageNodes/2)
	var present []bool
	for _, p := range pages {
		p.mu.RLock()
		present = present[:0]
		for _, id := range p.blocks {
			present = append(present, id != noVector)
		}
		for _, c := range slices.Backward(p.history) {
			if c.ts > ts {
				at, _ := slices.BinarySearch(p.nodes, c.node)
				present[at] = c.hadVector
			}
		}
		for i, u := range p.nodes {
			if present[i] {
				nodes = append(nodes, u)
			}
		}
		p.mu.RUnlock()
	}
	return nodes
}

// sample returns about n graph nodes that have a code, in ascending order. total is the number of all of them.
func (d *vectorDirectory) sample(n, total int, rng *rand.Rand) (nodes []graph.UID) {
	step := max(1, float64(total)/float64(n))
	position, next := 0, int(step*rng.Float64())
	taken := 1.0 // one graph node of every step is taken, at a random position
	for _, p := range *d.pages.Load() {
		for i, id := range p.blocks {
			if id < firstBlockID {
				continue
			}
			if position >= next {
				nodes = append(nodes, p.nodes[i])
				next = int(step * (taken + rng.Float64()))
				taken++
			}
			position++
		}
	}
	return nodes
}
