package store

import (
	"math"
	"sync"
	"sync/atomic"
	"time"

	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema"
)

// Statistics keeps the estimates of an Alpha for a short time. It is safe for concurrent use, and its zero value is empty.
type Statistics struct {
	changes atomic.Int64 // sum of the counters that CountChanges has received

	mu        sync.Mutex
	estimates map[subject]estimate // guarded by mu
}

// CountChanges records the writes of a statement. An estimate from few nodes ends after more changes than it had nodes. Otherwise the
// statement after a load would be planned for the empty labels that the load has seen.
func (s *Statistics) CountChanges(c *Counters) {
	for _, n := range c.All() {
		s.changes.Add(n)
	}
}

// subject names an estimate.
type subject struct {
	namespace  graph.Namespace
	measure    measure
	label      string
	predicate  string
	isIncoming bool
}

type measure uint8

const (
	nodeCount measure = iota
	meanDegree
	nodesPerValue
)

// assumed contains the estimate for each measure if no data may be read.
var assumed = [...]float64{nodeCount: ManyNodes / 10, meanDegree: 10, nodesPerValue: 10}

type estimate struct {
	number float64
	sample []graph.UID // for nodeCount, some of the nodes
	// The estimate is used until the time end, or until Statistics.changes exceeds maxChanges.
	end        time.Time
	maxChanges int64
}

const (
	sampleSize = 256
	// maxCountedNodes is the number of nodes with a predicate from which they are not counted, and assumed to be ManyNodes.
	maxCountedNodes = 4096
	// ManyNodes is the estimate for a set of nodes that is too expensive to count.
	ManyNodes = 1e6
	// An estimate from few nodes is cheap, and a load can soon outdate it.
	shortLife, longLife = time.Second, time.Minute
	maxEstimates        = 10_000
)

// Estimator estimates the sizes of results for the planner. A failed read only makes an estimate worse.
type Estimator struct {
	// Graph records no reads for a transaction. If it has no Runner, all estimates are assumptions.
	*Graph
	Statistics *Statistics
}

// cached returns an estimate. If it is missing, compute returns it with the number of nodes on which it is based.
func (e Estimator) cached(s subject, compute func() (estimate, int, error)) estimate {
	if e.Runner == nil {
		return estimate{number: assumed[s.measure]}
	}
	s.namespace = e.Schema.Resolve("").Namespace
	all := e.Statistics
	now, changes := time.Now(), all.changes.Load()
	all.mu.Lock()
	known := all.estimates[s]
	all.mu.Unlock()
	if now.Before(known.end) && changes <= known.maxChanges {
		return known
	}
	mark := e.Meter.Mark()
	defer e.Meter.ReturnTo(mark)
	fresh, nodes, err := compute()
	if err != nil {
		return estimate{number: sampleSize}
	}
	fresh.end, fresh.maxChanges = now.Add(shortLife), changes+int64(nodes)
	if nodes >= sampleSize {
		fresh.end, fresh.maxChanges = now.Add(longLife), math.MaxInt64
	}
	all.mu.Lock()
	defer all.mu.Unlock()
	if len(all.estimates) == 0 || len(all.estimates) >= maxEstimates {
		all.estimates = map[subject]estimate{}
	}
	all.estimates[s] = fresh
	return fresh
}

func sampleOf(set uidset.Set) estimate {
	n := set.Len()
	sample := make([]graph.UID, min(n, sampleSize))
	for i := range sample {
		sample[i] = set.At(i * n / len(sample))
	}
	return estimate{number: float64(n), sample: sample}
}

// maxNameBytes limits the labels that are kept, because a statement can name any.
const maxNameBytes = 256

func (e Estimator) label(name string) estimate {
	if len(name) > maxNameBytes {
		return estimate{number: sampleSize}
	}
	return e.cached(subject{measure: nodeCount, label: name}, func() (estimate, int, error) {
		set, err := e.WithLabel([]string{name}, 0)
		return sampleOf(set), set.Len(), err
	})
}

func (e Estimator) holders(p *schema.Predicate) estimate {
	return e.cached(subject{measure: nodeCount, predicate: p.Name.Name}, func() (estimate, int, error) {
		t := hasTask(p, false)
		t.Page.First = maxCountedNodes
		set, err := e.union(t)
		counted := sampleOf(set)
		if set.Len() == maxCountedNodes {
			counted.number = ManyNodes
		}
		return counted, set.Len(), err
	})
}

// LabelCount estimates the number of nodes with a label.
func (e Estimator) LabelCount(label string) float64 { return e.label(label).number }

// HolderCount estimates the number of nodes with a value or an outgoing edge of a predicate.
func (e Estimator) HolderCount(p *schema.Predicate) float64 { return e.holders(p).number }

// NodesWith estimates the number of nodes with some relationships, and the number of lists that are read to find them.
func (e Estimator) NodesWith(r *Relationships) (nodes, lists float64) {
	for i, s := range e.sides(r) {
		if i == mostSampled {
			return nodes + ManyNodes, lists + ManyNodes
		}
		holders := e.HolderCount(s.Predicate)
		nodes, lists = nodes+holders, lists+holders/4
		if s.needsScan {
			lists += 2 * holders
		}
	}
	return nodes, lists
}

// mostSampled is the number of types and directions from which an estimate samples no further ones.
const mostSampled = 16

// population returns the nodes with a label or, if that is "", those with a predicate.
func (e Estimator) population(label string, p *schema.Predicate) estimate {
	if label == "" {
		return e.holders(p)
	}
	return e.label(label)
}

// Degree estimates the mean number of some relationships of a node with a label, which may be "". scanned is the number of lists that a
// statement reads once because the predicates lack @reverse.
func (e Estimator) Degree(label string, r *Relationships) (degree, scanned float64) {
	sides := e.sides(r)
	for i, s := range sides {
		if s.needsScan {
			scanned += e.HolderCount(s.Predicate)
		}
		if i < mostSampled {
			degree += e.degree(label, s)
		}
	}
	if label == "" && len(r.Types) != 1 && r.Direction == syntax.Either { // a node has only some of the types
		degree /= 2
	}
	return degree, scanned
}

func (e Estimator) degree(label string, s side) float64 {
	if s.needsScan {
		return e.degree("", side{Predicate: s.Predicate})
	}
	key := subject{measure: meanDegree, label: label[:min(len(label), maxNameBytes)], predicate: s.Name.Name, isIncoming: s.isIncoming}
	return e.cached(key, func() (estimate, int, error) {
		nodes := e.population(label, s.Predicate).sample
		basis := len(nodes)
		if label == "" && s.isIncoming && len(nodes) > 0 { // the ends of edges, among which hubs are as frequent as in an expansion
			results, err := e.Run(task.Task{Kind: task.Edges, Predicate: s.Name, Frontier: nodes, Page: graph.Page{First: 1}})
			if err != nil {
				return estimate{}, 0, err
			}
			nodes = sorted(append([]graph.UID{}, results[0].Targets...))
		}
		if len(nodes) == 0 {
			return estimate{}, 0, nil
		}
		results, err := e.Run(task.Task{Kind: task.Counts, Predicate: s.Name, Reverse: s.isIncoming, Frontier: nodes})
		if err != nil {
			return estimate{}, 0, err
		}
		sum := 0.0
		for _, n := range results[0].Counts {
			sum += float64(n)
		}
		return estimate{number: sum / float64(len(nodes))}, basis, nil
	}).number
}

// NodesPerValue estimates how many nodes with a label, which may be "", have the same value of a property.
func (e Estimator) NodesPerValue(label string, p Property) float64 {
	if p.Unique {
		return 1
	}
	key := subject{measure: nodesPerValue, label: label[:min(len(label), maxNameBytes)], predicate: p.Name.Name}
	if p.Langs != nil {
		key.predicate += "@" + p.Langs[0][:min(len(p.Langs[0]), maxNameBytes)]
	}
	return e.cached(key, func() (estimate, int, error) {
		all := e.population(label, p.Predicate)
		if len(all.sample) == 0 || !p.isSearchable() {
			return estimate{number: min(1, all.number)}, 0, nil
		}
		results, err := e.Run(task.Task{Kind: task.Values, Predicate: p.Name, Langs: p.Langs, Frontier: all.sample})
		if err != nil {
			return estimate{}, 0, err
		}
		// Each pair of equal values in the sample stands for a share of all other nodes.
		var table value.Table
		var counts []int
		pairs, n := 0, len(all.sample)
		for _, v := range results[0].Values {
			number, isNew := table.Add(valueOf(v))
			if isNew {
				counts = append(counts, 0)
			}
			pairs += counts[number]
			counts[number]++
		}
		return estimate{number: 1 + (all.number-1)*2*float64(pairs)/float64(max(n*(n-1), 1))}, n, nil
	}).number
}
