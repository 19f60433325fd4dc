package posting

import (
	"context"
	"math"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"time"

	"dragg/graph"
	"dragg/posting/vectorcode"
)

// clustering divides codes by their nearest center. An index begins with one cluster, which is fast to load. When the clusters no longer
// fit the vectors, it gets a new clustering, and the current codes move there. Old versions stay behind until they are pruned.
type clustering struct {
	centers  *vectorcode.Centers
	clusters []vectorCluster

	// The fields below are guarded by vectorIndex.mu.
	rows int // number of current versions
	// fittedRows and fittedCommits are the values of rows and vectorCommits.count after the clustering was filled.
	fittedRows, fittedCommits int
	// outside is the number of vectors that commits have added since then, and whose codes exceed the spread of their cluster.
	outside int
}

// vectorCluster holds the codes that are relative to one center.
type vectorCluster struct {
	clustering *clustering
	center     int
	blocks     atomic.Pointer[[]*vectorBlock] // the slice is immutable; written under vectorIndex.mu
	longest    atomic.Uint32                  // bits of the largest length that a vector has had; written under vectorIndex.mu
	// rows and fittedRows are like those of the clustering.
	rows, fittedRows int
	spread           float32 // largest vectorcode.Spread of the codes that were loaded or moved; guarded by vectorIndex.mu
}

func (c *vectorCluster) loadBlocks() []*vectorBlock {
	if blocks := c.blocks.Load(); blocks != nil {
		return *blocks
	}
	return nil
}

func (c *vectorCluster) addRows(n int) {
	c.rows += n
	c.clustering.rows += n
}

func (c *vectorCluster) appendCode(dst []uint64, p *vectorcode.Point) []uint64 {
	return c.clustering.centers.AppendCode(dst, c.center, p)
}

// clusterBytes is the size of a vectorCluster with its list of blocks.
const clusterBytes = 80

func (g *clustering) bytes() int64 { return g.centers.Bytes() + int64(len(g.clusters))*clusterBytes }

func (g *clustering) isEmpty() bool {
	for i := range g.clusters {
		if len(g.clusters[i].loadBlocks()) > 0 {
			return false
		}
	}
	return true
}

// wantedClusters returns the number of clusters for n vectors. A search compares the query with all centers, and then scans some clusters.
// Both take about the same time if the number grows with the square root of n.
func wantedClusters(n int) int {
	const minClusterRows = 256 // so that the centers take little memory compared with the codes
	if n < minScannedClusters*minClusterRows {
		return 1
	}
	return min(n/minClusterRows, int(2*math.Sqrt(float64(n))))
}

// Vectors of a new region are far from all centers, or crowd into a few clusters. The index gets new clusters if one of misfitShare vectors
// does either.
const misfitShare = 32

// fits reports whether the centers still fit the vectors. Otherwise, searches are slower. commits is vectorCommits.count.
func (g *clustering) fits(commits int) bool {
	if commits-g.fittedCommits > g.fittedRows || g.rows < g.fittedRows/2 || len(g.clusters) == 1 && wantedClusters(g.rows) > 1 {
		return false
	}
	crowded, strays, fittedStrays := 0, 0, 0
	for i := range g.clusters {
		c := &g.clusters[i]
		if i < g.centers.Regular() {
			crowded += max(0, c.rows-2*c.fittedRows-g.fittedRows/len(g.clusters))
		} else {
			strays, fittedStrays = strays+c.rows, fittedStrays+c.fittedRows
		}
	}
	newStrays := strays - max(fittedStrays, int(g.centers.StrayShare()*float32(g.rows)))
	return max(crowded, g.outside, newStrays) <= g.rows/misfitShare
}

// addClustering adds an empty clustering, which receives all new codes.
func (x *vectorIndex) addClustering(centers *vectorcode.Centers) {
	g := &clustering{centers: centers, clusters: make([]vectorCluster, centers.Len())}
	for i := range g.clusters {
		g.clusters[i].clustering, g.clusters[i].center = g, i
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	if !x.tooLarge.Load() {
		all := append(slices.Clip(*x.clusterings.Load()), g)
		x.clusterings.Store(&all)
		x.bytes.Add(g.bytes())
	}
}

// markFitted records that the newest clustering fits the vectors that it has now. commits is the value of vectorCommits.count before its
// centers were found.
func (x *vectorIndex) markFitted(commits int) {
	x.mu.Lock()
	defer x.mu.Unlock()
	g := x.newest()
	if g == nil {
		return
	}
	g.fittedRows, g.fittedCommits, g.outside = g.rows, commits, 0
	for i := range g.clusters {
		c := &g.clusters[i]
		c.fittedRows = c.rows
		if x.commits.count-commits > g.rows/misfitShare {
			c.fittedRows = min(c.rows, 2*g.rows/len(g.clusters)) // a large cluster may consist of vectors that the centers do not know
		}
	}
}

// clusterState describes the clusterings of an index.
type clusterState struct {
	rows     int  // number of current codes
	commits  int  // vectorCommits.count
	fits     bool // the newest clustering fits the vectors
	isMoving bool // earlier clusterings have current codes
}

func (x *vectorIndex) clusterState() clusterState {
	x.mu.Lock()
	defer x.mu.Unlock()
	newest := x.newest()
	if newest == nil {
		return clusterState{fits: true}
	}
	rows := 0
	for _, g := range *x.clusterings.Load() {
		rows += g.rows
	}
	return clusterState{rows: rows, commits: x.commits.count, fits: newest.fits(x.commits.count), isMoving: rows > newest.rows}
}

// recluster gives an index new clusters if the old ones do not fit. Searches and commits continue. If ctx ends while codes are moving, the
// next call moves the others. The caller has set x.isClustering.
func (s *Store) recluster(ctx context.Context, inc graph.Incarnation, x *vectorIndex) error {
	state, began := x.clusterState(), time.Now()
	if !state.isMoving {
		// Without new clusters, searches are slower. But if the index exceeded its limit, they would have to read all vectors.
		n := wantedClusters(state.rows)
		x.isCramped.Store(!state.fits && x.reclusterBytes(n) > s.vectors.freeBytes())
		if state.fits || x.isCramped.Load() {
			return nil
		}
		centers, err := s.findCenters(ctx, inc, x, n, state.rows)
		if err != nil || centers == nil {
			return err
		}
		x.addClustering(centers)
	}
	if err := s.moveCodes(ctx, inc, x); err != nil {
		return err
	}
	x.markFitted(state.commits)
	if g := x.newest(); g != nil && len(g.clusters) > 1 {
		s.cfg.Logger.Info("vectors clustered", "incarnation", inc, "vectors", state.rows, "clusters", len(g.clusters),
			"duration", time.Since(began))
	}
	return nil
}

// reclusterBytes returns the additional memory that the index needs on its way to n new clusters. Training needs the centers twice, and
// blocks have up to a quarter of unused rows while codes move.
func (x *vectorIndex) reclusterBytes(n int) int64 {
	centerBytes := 4 * 64 * x.coder.Words()
	return x.bytes.Load()/4 + int64(2*n*centerBytes)
}

// findCenters returns up to n centers for the vectors of an index. It returns nil if they are too few, or need a new index.
func (s *Store) findCenters(ctx context.Context, inc graph.Incarnation, x *vectorIndex, n, rows int) (*vectorcode.Centers, error) {
	sample, err := s.sampleVectors(ctx, inc)
	if err != nil || len(sample) < minSampledVectors {
		return nil, err
	}
	one := x.coder.OneCenter(vectorcode.NewCoder(x.coder.Metric(), sample))
	if one == nil {
		x.isOutdated.Store(true)
	}
	if one == nil || n == 1 {
		return one, nil
	}
	rng := rand.New(rand.NewPCG(1, uint64(rows)))
	return x.coder.Train(n, func(n int, visit func([]float32)) error {
		x.mu.Lock()
		nodes := x.directory.sample(n, rows, rng)
		x.mu.Unlock()
		for _, node := range nodes {
			_, err := s.eachVector(ctx, inc, node, func(_ graph.UID, v []float32) bool {
				visit(v)
				return false
			})
			if err != nil {
				return err
			}
		}
		return nil
	})
}

// codeMove is a code that moves to the newest clustering.
type codeMove struct {
	node             graph.UID
	from             *vectorBlock
	to               *vectorCluster
	oldCode, newCode []uint64
	length           float32
}

// movesPerBatch is the number of codes that move while searches wait.
const movesPerBatch = 256

// moveCodes moves the current codes to the newest clustering. A code is relative to its center, so this reads all vectors.
func (s *Store) moveCodes(ctx context.Context, inc graph.Incarnation, x *vectorIndex) error {
	g := x.newest()
	var p vectorcode.Point
	batch, n := make([]codeMove, movesPerBatch), 0
	_, err := s.eachVector(ctx, inc, 0, func(node graph.UID, v []float32) bool {
		b := x.blockOf(node)
		if b == nil || b.cluster.clustering == g || len(v) != x.coder.Dims() {
			return !x.tooLarge.Load()
		}
		x.coder.Rotate(&p, v)
		m, to := &batch[n], &g.clusters[g.centers.Nearest(&p)]
		*m = codeMove{node, b, to, b.cluster.appendCode(m.oldCode[:0], &p), to.appendCode(m.newCode[:0], &p), p.Length()}
		if n++; n < len(batch) {
			return true
		}
		x.move(batch)
		n = 0
		return s.vectors.find(inc) == x
	})
	x.move(batch[:n])
	return err
}

// blockOf returns the block with the current code of a graph node, or nil.
func (x *vectorIndex) blockOf(node graph.UID) *vectorBlock {
	x.mu.Lock()
	defer x.mu.Unlock()
	id, _ := x.directory.find(node)
	return x.blocks[id]
}

// move executes moves, except for the vectors that a commit has changed. The commit itself adds those to the newest clustering.
func (x *vectorIndex) move(batch []codeMove) {
	x.moveMu.Lock()
	defer x.moveMu.Unlock()
	x.mu.Lock()
	defer x.mu.Unlock()
	for _, m := range batch {
		if id, _ := x.directory.find(m.node); x.blocks[id] != m.from {
			continue
		}
		row, from := m.from.current(m.node)
		if !slices.Equal(m.from.code(row), m.oldCode) {
			continue // the engine has a newer version, and its commit has not reached the index yet
		}
		m.from.cluster.addRows(-1)
		x.change(m.from, func() { m.from.remove(row) })
		m.to.spread = max(m.to.spread, vectorcode.Spread(m.newCode))
		x.list(m.node, x.place(m.to, m.node, from, m.newCode, m.length), 0)
	}
}
