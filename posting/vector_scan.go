package posting

import (
	"math"
	"math/bits"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"

	"dragg/graph"
	"dragg/posting/vectorcode"
)

// A search scans the clusters in the order of their distance, until the last ones have contributed hardly any of its best candidates. So it
// scans few clusters if the neighbors are close together, and all of them if the vectors have no structure or the centers do not fit. It
// always scans the strays, which are far from all centers.
const (
	// minScannedClusters is the minimum number of clusters. Here and below, clusters count only if they have a match for the filter.
	minScannedClusters = 16
	// bestShare is the ratio of all candidates to the best ones.
	bestShare = 8
	// scanFactor is the ratio of the scanned clusters to those that contain the best candidates, except for one of strayShare.
	scanFactor = 3
	strayShare = 25
)

// A search uses another processor for every blocksPerWorker blocks that it scans in one step, up to maxWorkers.
const (
	blocksPerWorker = 128
	maxWorkers      = 4
)

// VectorCandidate is a graph node whose vector may be among the nearest.
type VectorCandidate struct {
	Node graph.UID
	// MinDistance is a distance below which the vector is very unlikely to be.
	MinDistance float64
	estimate    float32
	rank        int32 // position of its cluster in the order of the search
}

// isBefore reports whether c is nearer than d, or as near and has a smaller uid.
func (c *VectorCandidate) isBefore(d *VectorCandidate) bool {
	return c.estimate < d.estimate || c.estimate == d.estimate && c.Node < d.Node
}

// Nearest returns up to n graph nodes whose vectors are probably the nearest, the nearest first. If among is not nil, it contains the
// graph nodes to search, in ascending order. Only the first eighth of the result is reliable: beyond it, the search may have skipped
// clusters with nearer vectors. A result is shorter than n only if it contains all vectors.
func (v *Vectors) Nearest(q *vectorcode.Query, among []graph.UID, n int) []VectorCandidate {
	if n <= 0 || among != nil && len(among) == 0 {
		return nil
	}
	s := &vectorScan{query: q, ts: v.ts, filter: newNodeFilter(among), n: n, limit: float32(math.Inf(1))}
	s.best = make([]VectorCandidate, 0, 2*min(n, maxBlockRows))
	v.index.moveMu.RLock()
	defer v.index.moveMu.RUnlock()
	for _, g := range slices.Backward(*v.index.clusterings.Load()) {
		s.searchClusters(g) // separately, because the order of centers is only meaningful within a clustering
	}
	v.scanned += s.scanned
	slices.SortFunc(s.best, func(a, b VectorCandidate) int {
		if a.isBefore(&b) {
			return -1
		}
		return 1
	})
	return s.best
}

// Scanned returns the number of codes that the calls of Nearest have compared with their queries.
func (v *Vectors) Scanned() int { return v.scanned }

// vectorScan collects the n nearest candidates of several blocks.
type vectorScan struct {
	query  *vectorcode.Query
	ts     graph.Timestamp
	filter *nodeFilter // nil for all graph nodes
	n      int

	best    []VectorCandidate // up to 2n, without order
	limit   float32           // estimate above which a vector is no candidate
	scanned int

	local     vectorcode.Query // the query for the codes of the current block
	estimates []float32        // buffer of searchAll
}

// rankedBlock is a block to scan, with the position of its cluster in the order of the search.
type rankedBlock struct {
	*vectorBlock
	rank     int32
	hasMatch bool // result of the scan
}

func (s *vectorScan) searchClusters(g *clustering) {
	for i := range s.best {
		s.best[i].rank = -1 // from another clustering
	}
	order := g.centers.Order(s.query, func(i int) float32 { return math.Float32frombits(g.clusters[i].longest.Load()) })
	var matching []int32 // ranks of the scanned clusters that have a match
	var blocks []rankedBlock
	for next, missing := 0, minScannedClusters; missing > 0 && next < len(order); missing = s.missingClusters(matching) {
		if len(matching) < next { // expect the same share of clusters without a match, but at most double the scanned ones
			missing = max(missing, min(next, missing*next/(len(matching)+1)))
		}
		blocks = blocks[:0]
		for end := min(next+missing, len(order)); next < end; next++ {
			blocks = g.clusters[order[next]].appendBlocks(blocks, next)
		}
		s.searchBlocks(blocks)
		for _, b := range blocks {
			if b.hasMatch && (len(matching) == 0 || matching[len(matching)-1] != b.rank) {
				matching = append(matching, b.rank)
			}
		}
	}
	blocks = blocks[:0]
	for i := len(order); i < len(g.clusters); i++ { // the strays are last, because few of them are then near enough to be candidates
		blocks = g.clusters[i].appendBlocks(blocks, i)
	}
	s.searchBlocks(blocks)
}

// appendBlocks appends the blocks of a cluster that has the given position in the order of a search.
func (c *vectorCluster) appendBlocks(dst []rankedBlock, rank int) []rankedBlock {
	for _, b := range c.loadBlocks() {
		dst = append(dst, rankedBlock{vectorBlock: b, rank: int32(rank)})
	}
	return dst
}

// missingClusters returns the number of clusters that the search must still scan, as far as it knows.
func (s *vectorScan) missingClusters(matching []int32) int {
	if len(s.best) < s.n {
		return max(minScannedClusters, len(matching))
	}
	ranks := make([]int32, (s.n+bestShare-1)/bestShare)
	selectNearest(s.best, len(ranks))
	for i := range ranks {
		ranks[i] = s.best[i].rank
	}
	slices.Sort(ranks)
	useful, _ := slices.BinarySearch(matching, ranks[len(ranks)-1-len(ranks)/strayShare]+1)
	return max(minScannedClusters, scanFactor*useful) - len(matching)
}

// searchBlocks scans blocks, and keeps the n nearest candidates.
func (s *vectorScan) searchBlocks(blocks []rankedBlock) {
	var next atomic.Int64
	run := func(s *vectorScan) {
		for i := next.Add(1) - 1; i < int64(len(blocks)); i = next.Add(1) - 1 {
			blocks[i].hasMatch = s.search(blocks[i].vectorBlock, blocks[i].rank)
		}
	}
	others := make([]vectorScan, min(runtime.GOMAXPROCS(0), maxWorkers, 1+len(blocks)/blocksPerWorker)-1)
	var running sync.WaitGroup
	for i := range others {
		others[i] = vectorScan{query: s.query, ts: s.ts, filter: s.filter, n: s.n, limit: s.limit}
		running.Go(func() { run(&others[i]) })
	}
	run(s)
	running.Wait()
	for i := range others {
		s.best, s.scanned = append(s.best, others[i].best...), s.scanned+others[i].scanned
	}
	s.trim()
}

// trim keeps the n nearest candidates.
func (s *vectorScan) trim() {
	if len(s.best) >= s.n {
		selectNearest(s.best, s.n)
		s.best, s.limit = s.best[:s.n], s.best[s.n-1].estimate
	}
}

// selectNearest moves the n nearest candidates to the front, and the farthest of them to position n-1 (Hoare's Find).
func selectNearest(all []VectorCandidate, n int) {
	for low, high := 0, len(all)-1; low < high; {
		pivot, i, j := all[(low+high)/2], low, high
		for i <= j {
			for all[i].isBefore(&pivot) {
				i++
			}
			for pivot.isBefore(&all[j]) {
				j--
			}
			if i <= j {
				all[i], all[j] = all[j], all[i]
				i, j = i+1, j-1
			}
		}
		if j < n-1 {
			low = i
		}
		if n-1 < i {
			high = j
		}
	}
}

// search scans a block. It reports whether the block has a match for the filter.
func (s *vectorScan) search(b *vectorBlock, rank int32) (hasMatch bool) {
	b.mu.RLock()
	defer b.mu.RUnlock()
	if s.filter == nil {
		return s.searchAll(b, rank)
	}
	for i := s.filter.next(b.nodes, 0); i < len(b.nodes); i = s.filter.next(b.nodes, i+1) {
		if !b.isVisible(i, s.ts) {
			continue
		}
		if !hasMatch {
			b.cluster.clustering.centers.Query(&s.local, b.cluster.center, s.query)
		}
		hasMatch = true
		s.scanned++
		if estimate := s.local.Estimate(b.code(i)); estimate <= s.limit {
			s.add(b, i, estimate, rank)
		}
	}
	return hasMatch
}

func (s *vectorScan) searchAll(b *vectorBlock, rank int32) (hasMatch bool) {
	for i := len(b.nodes) - 1; i >= 0 && !hasMatch; i-- {
		hasMatch = b.isVisible(i, s.ts)
	}
	if !hasMatch {
		return false
	}
	b.cluster.clustering.centers.Query(&s.local, b.cluster.center, s.query)
	s.scanned += len(b.nodes)
	s.estimates = slices.Grow(s.estimates[:0], maxBlockRows)[:len(b.nodes)]
	s.local.Estimates(b.codes, s.estimates)
	for i, estimate := range s.estimates {
		if estimate <= s.limit && b.isVisible(i, s.ts) {
			s.add(b, i, estimate, rank)
		}
	}
	return true
}

func (s *vectorScan) add(b *vectorBlock, i int, estimate float32, rank int32) {
	s.best = append(s.best, VectorCandidate{b.nodes[i], s.local.MinDistance(b.code(i), estimate), estimate, rank})
	if len(s.best)/2 >= s.n {
		s.trim()
	}
}

// nodeFilter tests whether graph nodes are in a sorted list, in any order. It has a bit for each uid in the range of the list. If that
// range is too large, uids share bits, and the list itself decides.
type nodeFilter struct {
	nodes       []graph.UID
	first, size uint64 // the range is [first, first+size]
	bits        []uint64
	// The bit of a uid is its offset in the range, multiplied by factor and shifted right. The factor is 1 if uids share no bits.
	factor uint64
	shift  uint8
}

// newNodeFilter returns nil if nodes is empty.
func newNodeFilter(nodes []graph.UID) *nodeFilter {
	const (
		bitsPerNode = 64
		smallRange  = 1 << 21
		hashFactor  = 0x9e3779b97f4a7c15
	)
	if len(nodes) == 0 {
		return nil
	}
	f := &nodeFilter{nodes: nodes, first: uint64(nodes[0]), size: uint64(nodes[len(nodes)-1] - nodes[0]), factor: 1}
	last := f.size
	if limit := uint64(bitsPerNode * len(nodes)); f.size > max(limit, smallRange) {
		f.factor, f.shift = hashFactor, uint8(bits.LeadingZeros64(limit)+1)
		last = math.MaxUint64 >> f.shift
	}
	f.bits = make([]uint64, last/64+1)
	for _, u := range nodes {
		bit := (uint64(u) - f.first) * f.factor >> (f.shift & 63)
		f.bits[bit/64] |= 1 << (bit % 64)
	}
	return f
}

// next returns the first position from i on whose graph node is in the list, or len(nodes).
func (f *nodeFilter) next(nodes []graph.UID, i int) int {
	for ; i < len(nodes); i++ {
		offset := uint64(nodes[i]) - f.first
		bit := offset * f.factor >> (f.shift & 63)
		if offset > f.size || f.bits[bit/64]&(1<<(bit%64)) == 0 {
			continue
		}
		if f.factor == 1 {
			break
		}
		if _, found := slices.BinarySearch(f.nodes, nodes[i]); found {
			break
		}
	}
	return i
}
