package exec

import (
	"slices"

	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
)

// forest contains the breadth-first searches for the rows of one batch. It advances any number of them by a level in one round.
type forest struct {
	*Breadth
	x     *Execution
	input *batch

	trees  map[treeKey]*tree
	visits []visit
	// index is a hash table of the first visit of each node in each tree. An element is the index in visits plus 1, or 0.
	index []int32
	held  int
}

type treeKey struct {
	root graph.UID
	body *Body
	row  int // 0 if rows share their trees
}

// tree is the search from one node.
type tree struct {
	number int32
	row    int32 // a row of the input for which it searches
	body   *Body
	// members are the indexes of its visits in the order of their depths. Those from frontier on have the greatest depth so far.
	members  []int32
	frontier int
	depth    int
	// users is the number of rows that wait for the tree, and isChosen reports that it grows in the next round.
	users    int
	isChosen bool
	// cycle is the length of a trail from the root back to itself, or 0 if none is known.
	cycle int
}

func (t *tree) isComplete() bool { return t.frontier == len(t.members) }

// visit is the arrival of a search at a node.
type visit struct {
	node         graph.UID
	relationship value.Value // null unless the paths are needed
	tree, depth  int32
	previous     int32 // the visit from which the search came; -1 at the root
	// alternative is a further visit of the same node at the same depth, or 0. They are recorded if all shortest paths are needed.
	alternative int32
	// branch is the visit at depth 1 that leads here.
	branch int32
}

// visitBytes is the approximate memory for a visit with its relationship, and with its places in members and index.
const visitBytes = 128

// treeFor returns the search from a node for a row.
func (f *forest) treeFor(root graph.UID, body *Body, row int) *tree {
	key := treeKey{root: root, body: body}
	if f.DependsOnRow {
		key.row = row
	}
	t := f.trees[key]
	if t == nil {
		t = &tree{number: int32(len(f.trees)), row: int32(row), body: body}
		f.trees[key] = t
		f.add(t, visit{node: root, previous: -1})
	}
	return t
}

// bucket returns the element of the index that has the visit of a node, or the empty one in which it belongs.
func (f *forest) bucket(tree int32, node graph.UID) *int32 {
	mask := uint64(len(f.index) - 1)
	for i := (uint64(node) + uint64(tree)<<40 + uint64(tree)) * 0x9e3779b97f4a7c15 >> 32; ; i++ {
		b := &f.index[i&mask]
		if *b == 0 || f.visits[*b-1].node == node && f.visits[*b-1].tree == tree {
			return b
		}
	}
}

// find returns the index of the first visit of a node, or -1.
func (f *forest) find(t *tree, node graph.UID) int32 { return *f.bucket(t.number, node) - 1 }

// add adds the first visit of a node.
func (f *forest) add(t *tree, v visit) {
	if 2*len(f.visits) >= len(f.index) {
		old := f.index
		f.index = make([]int32, max(64, 4*len(old)))
		for _, i := range old {
			if i != 0 {
				*f.bucket(f.visits[i-1].tree, f.visits[i-1].node) = i
			}
		}
	}
	v.tree = t.number
	t.members, f.visits = append(t.members, int32(len(f.visits))), append(f.visits, v)
	*f.bucket(v.tree, v.node) = int32(len(f.visits))
}

// grow adds a level to each of some trees.
func (f *forest) grow(trees []*tree) error {
	for _, body := range []*Body{&f.Forward, &f.Backward} {
		var sources []int32
		var owners []*tree
		for _, t := range trees {
			if t.body != body {
				continue
			}
			sources = append(sources, t.members[t.frontier:]...)
			for range t.members[t.frontier:] {
				owners = append(owners, t)
			}
			t.frontier, t.depth, t.isChosen = len(t.members), t.depth+1, false
			if err := f.x.checkLength(t.depth - 1); err != nil {
				return err
			}
		}
		for start := 0; start < len(sources); start += f.x.BatchRows {
			end := min(start+f.x.BatchRows, len(sources))
			if err := f.follow(body, sources[start:end], owners[start:end]); err != nil {
				return err
			}
		}
	}
	return nil
}

// follow visits the neighbors of some visits. owners has the tree of each.
func (f *forest) follow(body *Body, sources []int32, owners []*tree) error {
	frontier, nodes := &batch{n: len(sources), parent: f.input, from: make(rowMap, len(sources))}, make(column, len(sources))
	for i, source := range sources {
		frontier.from[i], nodes[i] = owners[i].row, value.OfNode(f.visits[source].node)
	}
	frontier.set(body.From, nodes)
	return f.x.run(body.Plan, frontier, func(found *batch) error {
		origins, targets, relationships := found.rowsIn(frontier), found.column(body.To), column{{}}
		if f.List != 0 {
			relationships = found.column(body.Relationships[0])
		}
		before := len(f.visits)
		f.visits = slices.Grow(f.visits, found.n)
		for row := range found.n {
			origin := origins.at(row)
			f.arrive(owners[origin], sources[origin], targets.at(row).UID(), relationships.at(row))
		}
		bytes := visitBytes * (len(f.visits) - before)
		err := f.x.meter.Hold(bytes)
		if err == nil {
			f.held += bytes
		}
		return err
	})
}

// arrive records that a search has followed a relationship from a visit to a node.
func (f *forest) arrive(t *tree, source int32, node graph.UID, relationship value.Value) {
	from := &f.visits[source]
	v := visit{node: node, relationship: relationship, depth: from.depth + 1, previous: source, branch: from.branch}
	known := f.find(t, node)
	if known < 0 {
		if from.depth == 0 {
			v.branch = int32(len(f.visits))
		}
		f.add(t, v)
		return
	}
	first := &f.visits[known]
	if length := f.cycleLength(from, first); length > 0 && (t.cycle == 0 || length < t.cycle) {
		t.cycle = length
	}
	if f.NeedsAllPaths && first.depth == v.depth {
		v.alternative, first.alternative = first.alternative, int32(len(f.visits))
		f.visits = append(f.visits, v)
	}
}

// cycleLength returns the length of the trail through the root that a relationship between two visited nodes closes, or 0.
func (f *forest) cycleLength(from, to *visit) int {
	switch {
	case !f.IsUndirected && to.depth > 0:
		return 0
	case !f.IsUndirected, from == to && to.depth == 0:
		return int(from.depth) + 1
	case to.depth == 0: // the search has come over this relationship, or has seen it from the root
		return 0
	case from.depth == 0 || from.branch != to.branch:
		return int(from.depth+to.depth) + 1
	}
	return 0
}

// eachPath calls yield with the relationships of each recorded path from a visit back to its root, appended to a list.
func (f *forest) eachPath(i int32, list []value.Value, yield func([]value.Value) error) error {
	if f.visits[i].previous < 0 {
		return yield(list)
	}
	for ; i != 0; i = f.visits[i].alternative {
		if err := f.eachPath(f.visits[i].previous, append(list, f.visits[i].relationship), yield); err != nil {
			return err
		}
	}
	return nil
}
