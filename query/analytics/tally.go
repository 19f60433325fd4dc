package analytics

// tally adds up weights by node. To clear it costs only as much as it has entries.
type tally struct {
	sums  []float64
	nodes []Node // nodes with a sum above 0, in the order of their first weight
}

// tallyBytes is the memory of a tally for each node of the graph.
const tallyBytes = 12

func newTally(n int) *tally { return &tally{sums: make([]float64, n), nodes: make([]Node, 0, n)} }

// addRow adds the weight of each edge of v to the label of its target.
func (t *tally) addRow(a *adjacency, v Node, labels []Node) {
	for e := a.offsets[v]; e < a.offsets[v+1]; e++ {
		label, weight := labels[a.targets[e]], a.weight(e)
		if t.sums[label] == 0 && weight > 0 {
			t.nodes = append(t.nodes, label)
		}
		t.sums[label] += weight
	}
}

func (t *tally) clear() {
	for _, v := range t.nodes {
		t.sums[v] = 0
	}
	t.nodes = t.nodes[:0]
}
