package depgraph

import (
	"fmt"
	"slices"
	"strings"

	"dragg/systest/history"
)

// itemEdges are all edges except the anti-dependencies of searches.
const itemEdges = ^missed

// edgeSets returns the sets of edge kinds in which witness searches for a cycle. The first set with a cycle identifies the most
// severe violation.
func edgeSets() []edge {
	var out []edge
	for _, more := range []edge{0, session, session | realtime} {
		out = append(out, withinTxn|ww|more, withinTxn|ww|wr|more, withinTxn|ww|wr|anti|replaced|more)
	}
	return out
}

// maxStarts is the maximum number of vertices per component from which the search for a witness starts.
const maxStarts = 64

// violations reports one witness, which is a short cycle, for each strongly connected component. It returns the transactions in these
// components.
func (c *checker) violations(p *packed) (inViolation map[int32]bool) {
	inViolation = map[int32]bool{}
	for _, nodes := range p.components() {
		for _, n := range nodes {
			if int(n) < 2*c.graph.txns {
				inViolation[n/2] = true
			}
		}
		c.witness(p, nodes, ^edge(0), GNonadjacent)
	}
	return inViolation
}

// findSkews counts the components that violate serializability but not snapshot isolation, and reports them if the level forbids them. p
// is the result of graph.serial.
func (c *checker) findSkews(p *packed, inViolation map[int32]bool, level Isolation) {
	for _, nodes := range p.components() {
		if slices.ContainsFunc(nodes, func(n int32) bool { return inViolation[n/2] }) {
			continue
		}
		kind, edges, count := G2Item, itemEdges, &c.report.Skews
		if len(p.part(nodes, itemEdges).components()) == 0 {
			kind, edges, count = G2, ^edge(0), &c.report.Phantoms
		}
		*count++
		if level == Serializable {
			c.witness(p, nodes, edges, kind)
		}
	}
}

// witness reports a short cycle of the given edges in a component. several is its kind if it has more than one anti-dependency.
func (c *checker) witness(p *packed, nodes []int32, edges edge, several Kind) {
	if len(c.report.Violations) == history.MaxViolations {
		c.report.More++
		return
	}
	for _, kinds := range edgeSets() {
		part := p.part(nodes, kinds&edges)
		for _, inner := range part.components() {
			small := part.part(inner, kinds)
			walk := small.cycle()
			steps := c.steps(small, walk, func(n int32) int32 { return nodes[inner[n]] })
			c.report.Add(name(steps, several), txnsOf(steps), "%s", c.describe(steps))
			return
		}
	}
}

// cycle returns the edges of a short cycle. It prefers cycles with a single rw edge. Every vertex must be part of a cycle.
func (p *packed) cycle() []int32 {
	var best []int32
	better := func(walk []int32) {
		if walk != nil && (best == nil || len(walk) < len(best)) {
			best = walk
		}
	}
	n := int32(len(p.first) - 1)
	tried := 0
	for from := int32(0); from < n && tried < maxStarts; from++ {
		for e := p.first[from]; e < p.first[from+1]; e++ {
			if p.by[e]&anti == 0 {
				continue
			}
			if tried++; tried > maxStarts {
				break
			}
			// The path continues through the overwriters and returns without another rw edge.
			if back := p.path(p.to[e], from, ^anti); back != nil {
				better(append([]int32{e}, back...))
			}
		}
	}
	if best != nil {
		return best
	}
	for from := range min(n, maxStarts) {
		better(p.path(from, from, ^edge(0)))
	}
	return best
}

// step is one edge of a witness between two transactions.
type step struct {
	from, to int
	by       edge
}

// steps converts a path between vertices to steps between transactions.
func (c *checker) steps(p *packed, walk []int32, node func(int32) int32) []step {
	var out []step
	for _, e := range walk {
		to := node(p.to[e])
		if int(to) >= 2*c.graph.txns { // a vertex of overwriters; the next edge leads to one of them
			continue
		}
		switch by := p.by[e]; by {
		case withinTxn:
		case replaced:
			out = append(out, step{to: int(to) / 2, by: rw})
		default:
			out = append(out, step{to: int(to) / 2, by: by})
		}
	}
	for i := range out {
		out[i].from = out[(i+len(out)-1)%len(out)].to
	}
	return slices.DeleteFunc(out, func(s step) bool { return s.from == s.to }) // omits steps within a transaction
}

// name returns the kind of violation that a cycle represents. several is the kind of a cycle with more than one anti-dependency.
func name(steps []step, several Kind) Kind {
	antis, reads, suffix := 0, 0, Kind("")
	for _, s := range steps {
		switch s.by {
		case rw, missed:
			antis++
		case wr:
			reads++
		case session:
			if suffix == "" {
				suffix = inSession
			}
		case realtime:
			suffix = inRealTime
		}
	}
	switch {
	case antis > 1:
		return several + suffix
	case antis == 1:
		return GSingle + suffix
	case reads > 0:
		return G1c + suffix
	}
	return G0 + suffix
}

func txnsOf(steps []step) (txns []int) {
	for _, s := range steps {
		txns = append(txns, s.from)
	}
	return txns
}

// describe formats a cycle with the operations of its transactions.
func (c *checker) describe(steps []step) string {
	words := map[edge]string{
		ww: "was overwritten by", wr: "was read by", rw: "did not see", session: "preceded in the same session", realtime: "ended before",
		missed: "searched and did not see",
	}
	var b strings.Builder
	for i, s := range steps {
		if i > 0 {
			b.WriteString(", ")
		}
		fmt.Fprintf(&b, "%d %s %d", s.from, words[s.by], s.to)
	}
	for _, s := range steps {
		t := c.txns[s.from]
		fmt.Fprintf(&b, "; %d [%v-%v] %s %v", s.from, t.Invoke, t.Return, t.Outcome, t.Ops)
	}
	return b.String()
}
