package posting

import (
	"math"
	"slices"
	"sync"
	"sync/atomic"

	"dragg/graph"
	"dragg/posting/vectorcode"
)

// vectorIndex holds short codes of the vectors of a tablet copy in memory, from which searches estimate distances. Each replica derives
// its own index from the stored vectors.
//
// The codes are in the blocks of clusters. Commits add versions, and searches read the ones of their timestamp. Both use the same blocks,
// and each block has its own lock. The mutexes are locked in this order: moveMu, mu, and that of one block or page.
type vectorIndex struct {
	coder *vectorcode.Coder

	loading chan struct{} // a semaphore for the goroutine that loads the vectors
	next    graph.UID     // the load continues at this graph node; guarded by loading
	loaded  atomic.Bool
	// isClustering is set while a goroutine checks or replaces the clusters.
	isClustering atomic.Bool

	since atomic.Uint64 // the lowest timestamp that searches may have
	bytes atomic.Int64  // written under mu
	// hasOtherLengths is set if there are vectors whose length differs from that of the coder. They have no codes.
	hasOtherLengths atomic.Bool
	// isOutdated is set if the coder no longer fits, for example because the vectors were replaced by longer ones. The next search replaces
	// the index.
	isOutdated atomic.Bool
	// tooLarge is set if the codes exceed the memory limit. There are no blocks then.
	tooLarge atomic.Bool
	// isCramped is set while the index needs new clusters, and lacks the memory for them.
	isCramped atomic.Bool

	// moveMu is held by searches, and exclusively while codes move to new clusters, so that a search sees each code once. Commits do not
	// need it.
	moveMu sync.RWMutex
	// clusterings are in the order of their age. New codes go to the last one. The slice is immutable, and written under mu.
	clusterings atomic.Pointer[[]*clustering]

	mu        sync.Mutex // guards the fields below, and serializes all changes of blocks and clusters
	directory vectorDirectory
	blocks    map[blockID]*vectorBlock
	lastBlock blockID
	commits   vectorCommits
	point     vectorcode.Point // buffer of add
}

// vectorCommits is the state of a vector index that follows the commits.
type vectorCommits struct {
	count  int             // number of changed vectors
	newest graph.Timestamp // highest commit timestamp
	// pruneTs is the timestamp up to which versions are pruned. It is an earlier value of the oldest reader, because a search that begins just
	// below the current value would have to read all vectors. It stays 0 during the load, which must not add a vector that was deleted.
	pruneTs, nextPruneTs graph.Timestamp
}

// commitsPerPruneTs is the number of changed vectors after which pruneTs advances.
const commitsPerPruneTs = 256

func newVectorIndex(coder *vectorcode.Coder) *vectorIndex {
	x := &vectorIndex{coder: coder, loading: make(chan struct{}, 1), blocks: map[blockID]*vectorBlock{}}
	x.directory.clear()
	x.clusterings.Store(new([]*clustering))
	x.addClustering(coder.OneCenter(coder))
	return x
}

// newest returns the clustering that receives new codes, or nil if the index was cleared.
func (x *vectorIndex) newest() *clustering {
	if all := *x.clusterings.Load(); len(all) > 0 {
		return all[len(all)-1]
	}
	return nil
}

// load adds a vector that was read from disk.
func (x *vectorIndex) load(node graph.UID, v []float32) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if _, isListed := x.directory.find(node); isListed {
		x.raiseSince(x.commits.newest) // a commit was faster, so the version before it is missing
		return
	}
	x.add(node, 0, v)
}

// commit adds the vector that a graph node has from ts on, or its deletion if v is nil. It keeps the versions that searches at or above
// oldest need.
func (x *vectorIndex) commit(node graph.UID, ts graph.Timestamp, v []float32, oldest graph.Timestamp) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.commits.count++
	x.commits.newest = max(x.commits.newest, ts)
	if x.commits.count%commitsPerPruneTs == 0 {
		x.advancePruneTs(oldest)
	}
	if id, _ := x.directory.find(node); id >= firstBlockID {
		b := x.blocks[id]
		row, from := b.current(node)
		if from > ts {
			return // a replay
		}
		b.cluster.addRows(-1)
		x.change(b, func() { b.span(row).until = ts })
	}
	x.add(node, ts, v)
}

func (x *vectorIndex) advancePruneTs(oldest graph.Timestamp) {
	if x.loaded.Load() {
		x.commits.pruneTs, x.commits.nextPruneTs = min(x.commits.nextPruneTs, oldest), oldest
	}
}

// add adds the vector of a graph node that has no current code.
func (x *vectorIndex) add(node graph.UID, ts graph.Timestamp, v []float32) {
	switch g := x.newest(); {
	case g == nil:
	case v == nil:
		x.list(node, noVector, ts)
	case len(v) != x.coder.Dims():
		x.hasOtherLengths.Store(true)
		if ts > 0 {
			x.isOutdated.Store(true)
		}
		x.list(node, noCode, ts)
	default:
		x.coder.Rotate(&x.point, v)
		c := &g.clusters[g.centers.Nearest(&x.point)]
		var buf [16]uint64
		code := c.appendCode(buf[:0], &x.point)
		spread := vectorcode.Spread(code)
		if ts == 0 {
			c.spread = max(c.spread, spread)
		} else if spread > c.spread {
			g.outside++
		}
		x.list(node, x.place(c, node, ts, code, x.point.Length()), ts)
	}
}

// place adds a current version to a cluster, and returns its block.
func (x *vectorIndex) place(c *vectorCluster, node graph.UID, from graph.Timestamp, code []uint64, length float32) blockID {
	blocks := c.loadBlocks()
	if len(blocks) == 0 || len(blocks[len(blocks)-1].nodes) == maxBlockRows {
		blocks = append(slices.Clip(blocks), x.newBlock(c))
		grown := blocks // only this copy escapes to the heap
		c.blocks.Store(&grown)
	}
	c.addRows(1)
	c.longest.Store(max(c.longest.Load(), math.Float32bits(length)))
	b := blocks[len(blocks)-1]
	x.change(b, func() { b.add(node, from, code) })
	return b.id
}

func (x *vectorIndex) newBlock(c *vectorCluster) *vectorBlock {
	for x.lastBlock < firstBlockID || x.blocks[x.lastBlock] != nil {
		x.lastBlock++
	}
	b := &vectorBlock{id: x.lastBlock, cluster: c, words: x.coder.Words()}
	x.blocks[b.id] = b
	x.bytes.Add(b.bytes())
	return b
}

// change calls edit with the lock of a block. It then prunes the block if that is due, and removes it if it is empty.
func (x *vectorIndex) change(b *vectorBlock, edit func()) {
	before := b.bytes()
	b.mu.Lock()
	edit()
	if len(b.spans) >= b.pruneAt {
		x.raiseSince(b.prune(x.commits.pruneTs))
	}
	b.mu.Unlock()
	if len(b.nodes) > 0 {
		x.bytes.Add(b.bytes() - before)
		return
	}
	rest := slices.DeleteFunc(slices.Clone(b.cluster.loadBlocks()), func(other *vectorBlock) bool { return other == b })
	b.cluster.blocks.Store(&rest)
	delete(x.blocks, b.id)
	x.bytes.Add(-before)
}

// list enters the block of a graph node in the directory.
func (x *vectorIndex) list(node graph.UID, id blockID, ts graph.Timestamp) {
	x.changeDirectory(func() graph.Timestamp { return x.directory.set(node, id, ts, x.commits.pruneTs) })
}

// changeDirectory calls edit, which returns the lowest timestamp that the directory still serves.
func (x *vectorIndex) changeDirectory(edit func() graph.Timestamp) {
	before := x.directory.bytes
	x.raiseSince(edit())
	x.bytes.Add(x.directory.bytes - before)
}

// raiseSince refuses searches below ts. The caller holds mu.
func (x *vectorIndex) raiseSince(ts graph.Timestamp) {
	if uint64(ts) > x.since.Load() {
		x.since.Store(uint64(ts))
	}
}

// prune removes old versions where commits have left many, and the earlier clusterings that are then empty.
func (x *vectorIndex) prune(oldest graph.Timestamp) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.advancePruneTs(oldest)
	x.pruneAll()
}

// dropOldVersions is like prune, but also removes versions that readers still need. Those readers must then read all vectors.
func (x *vectorIndex) dropOldVersions() {
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.loaded.Load() {
		x.commits.pruneTs = x.commits.newest
		x.pruneAll()
	}
}

func (x *vectorIndex) pruneAll() {
	x.changeDirectory(func() graph.Timestamp { return x.directory.prune(x.commits.pruneTs) })
	for _, b := range x.blocks {
		if 8*len(b.spans) > len(b.nodes) {
			x.change(b, func() { b.pruneAt = 0 })
		}
	}
	var kept []*clustering
	for _, g := range *x.clusterings.Load() {
		if g == x.newest() || !g.isEmpty() {
			kept = append(kept, g)
		} else {
			x.bytes.Add(-g.bytes())
		}
	}
	x.clusterings.Store(&kept)
}

// clear removes all codes because they exceed the memory limit.
func (x *vectorIndex) clear() {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.tooLarge.Store(true)
	x.directory.clear()
	x.clusterings.Store(new([]*clustering))
	clear(x.blocks)
	x.bytes.Store(0)
}

// Vectors is the vector index of a tablet copy as of a timestamp. It does not contain the changes of a transaction.
type Vectors struct {
	ts      graph.Timestamp
	index   *vectorIndex
	pages   []*directoryPage
	scanned int
}

// at returns the index for readers at ts, or nil if it has no versions for them.
func (x *vectorIndex) at(ts graph.Timestamp) *Vectors {
	x.mu.Lock() // pages that were pruned must come with their value of since
	v := &Vectors{ts: ts, index: x, pages: *x.directory.pages.Load()}
	x.mu.Unlock()
	if !v.IsComplete() {
		return nil
	}
	return v
}

// IsComplete reports whether the index still has all codes of the snapshot. If not, earlier calls of Nearest may have missed neighbors.
// That happens only to snapshots below Config.OldestReader, or if the codes outgrow their memory.
func (v *Vectors) IsComplete() bool {
	return !v.index.tooLarge.Load() && v.ts >= graph.Timestamp(v.index.since.Load())
}

// Coder returns the coder that makes queries for Nearest.
func (v *Vectors) Coder() *vectorcode.Coder { return v.index.coder }

// HasOtherLengths reports whether a vector may have another length than those that Nearest finds.
func (v *Vectors) HasOtherLengths() bool { return v.index.hasOtherLengths.Load() }

// Nodes returns the graph nodes that have a vector, in ascending order.
func (v *Vectors) Nodes() []graph.UID { return nodesAt(v.pages, v.ts) }
