// Package store presents the tablets as a graph of nodes and relationships, for one statement. It reads only through tasks, and
// collects the changes of the statement in a buffer.
//
//   - A node is a uid with a label, a value, or an edge in either direction. Its labels are its values of dgraph.type.
//   - A property is a predicate with values. A value with a language has the key name@en. A list is in ascending order.
//   - A type of relationships is a predicate with edges, and their facets are the properties.
//
// Passwords, the facets of values, and the predicates and types of the system are invisible. So are the predicates that the user may
// not read. Each method sends its tasks together, so that the number of rounds does not depend on the number of nodes.
package store

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"dragg/alpha/internal/cypher/status"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/internal/storedname"
	"dragg/query/task"
	"dragg/schema"
)

// Config has the dependencies of a Graph.
type Config struct {
	Schema schema.Snapshot // the part that the user may read
	Runner task.Runner
	ReadTs graph.Timestamp
	Meter  *Meter
	// IsDistributed reports that a round may call other groups.
	IsDistributed bool
	// Writer is nil unless the statement writes.
	Writer Writer
	// DeletesLate reports that the statement may delete or change a relationship after it has created one.
	DeletesLate bool
}

// Graph is a snapshot of the data. It is not safe for concurrent use. After an error of one of its methods, the statement must end,
// unless the error is that of a limit.
type Graph struct {
	Config
	ctx context.Context // a Graph does not outlive its statement

	// Rounds and Lists are the numbers of batches and of posting lists so far.
	Rounds, Lists int64
	Notifications []status.Notification
	Counters      Counters
	// Fields contains what the statement has written for nodes with labels.
	Fields map[TypeField]bool
	// Rewrites is filled for NoteCommit, unless it is nil.
	Rewrites Rewrites

	changes  changes
	searched string // the predicate whose changes a search may ignore; see Find

	all        []*schema.Predicate // result of predicates; nil until it is needed
	transposed map[string]*transposed
	// withoutReverse contains the predicates whose reverse edges have turned out to be missing.
	withoutReverse []graph.Predicate
	triedLanguages []graph.Predicate // see noteLanguages
}

// New returns a Graph that reads until ctx ends.
func New(ctx context.Context, c Config) *Graph { return &Graph{Config: c, ctx: ctx} }

// Context returns the context of the statement.
func (g *Graph) Context() context.Context { return g.ctx }

// Run executes one round. The memory of its results is borrowed from the meter.
func (g *Graph) Run(batch ...task.Task) ([]task.Result, error) { return g.run(g.Meter.limits(), batch) }

func (g *Graph) run(limits task.Limits, batch []task.Task) ([]task.Result, error) {
	if len(batch) == 0 || g.changes.failure != nil {
		return nil, g.changes.failure
	}
	for i := range batch {
		batch[i].Limits = limits
	}
	g.Rounds++
	var results []task.Result
	var err error
	if g.changes.isEmpty() {
		results, err = g.Runner.Run(g.ctx, g.ReadTs, batch)
	} else {
		results, err = g.runWithChanges(batch)
	}
	if err != nil {
		return nil, g.explain(err, batch)
	}
	bytes := 0
	for i := range results {
		g.Lists += int64(results[i].Lists)
		bytes += results[i].Bytes()
	}
	return results, g.Meter.Borrow(bytes)
}

// maxNotifications limits the notifications about the data of a statement.
const maxNotifications = 20

// notify adds a notification about the graph. A statement that writes gets none about unknown names, because it may create them.
func (g *Graph) notify(code status.Code, format string, args ...any) {
	if g.Writer == nil || code == status.NoIndex {
		g.Notify(code, format, args...)
	}
}

// Notify adds a notification to the result of the statement, unless it already has the same one, or too many. The first
// notification with each code is always added.
func (g *Graph) Notify(code status.Code, format string, args ...any) {
	hasCode := func(n status.Notification) bool { return n.Code == code }
	if len(g.Notifications) >= maxNotifications && slices.ContainsFunc(g.Notifications, hasCode) {
		return
	}
	n := status.Notification{Code: code, Message: fmt.Sprintf(format, args...), Offset: status.NoOffset}
	if !slices.Contains(g.Notifications, n) {
		g.Notifications = append(g.Notifications, n)
	}
}

func isVisible(p *schema.Predicate) bool {
	isState := p.Type != types.Any && storedname.IsAdapterState(p.Name.Name)
	return !schema.IsReserved(p.Name.Name) && p.Type != types.Password && !isState
}

// predicate returns the definition of a visible predicate, or nil. A permission for only the reverse edges does not suffice, because the
// result of a statement must not depend on the direction in which its plan reads.
func (g *Graph) predicate(name string) *schema.Predicate {
	if strings.Contains(name, "@") { // the name of a part of a split predicate
		return nil
	}
	if p, ok := g.Schema.Attr(name, false); ok && isVisible(p) {
		return p
	}
	return nil
}

// Predicates returns all visible predicates in the order of their names. The caller must not change the slice.
func (g *Graph) Predicates() []*schema.Predicate {
	if g.all == nil {
		g.all = slices.DeleteFunc(g.Schema.ListForRead(), func(p *schema.Predicate) bool { return !isVisible(p) || g.isShadowed(p) })
	}
	return g.all
}

// ListsLabels reports whether the user may learn all labels of a node. Every user may test whether a node has a given label.
func (g *Graph) ListsLabels() bool {
	_, ok := g.Schema.Attr(schema.TypePredicate, false)
	return ok
}

// readLabels appends the task that lists the labels of some nodes to a batch, and reports whether the user may send it.
func (g *Graph) readLabels(batch []task.Task, nodes []graph.UID) ([]task.Task, bool) {
	if !g.ListsLabels() {
		g.notify(status.UnknownProperty, "labels are omitted, because you may not read %s: ask for this permission", schema.TypePredicate)
		return batch, false
	}
	return append(batch, task.Task{Kind: task.Values, Predicate: g.Schema.Resolve(schema.TypePredicate), Frontier: nodes}), true
}

// hasReverse reports whether the tablet of a predicate can return the edges that lead to a node.
func (g *Graph) hasReverse(p *schema.Predicate) bool {
	return p.Reverse && p.IndexReady(schema.BuildingReverse) && !slices.Contains(g.withoutReverse, p.Name)
}

// errNoReverse reports that a round has failed because hasReverse was wrong. It has been corrected, so the caller can begin again.
var errNoReverse = errors.New("a tablet lacks its reverse edges")

// explain returns the error for a round that has failed. The schema can have @reverse although the snapshot is older than these edges, or
// although the replica of another group is still building them. The plan has chosen the direction, so the statement must not fail then.
func (g *Graph) explain(failure error, batch []task.Task) error {
	if g.changes.failure != nil {
		return g.changes.failure
	}
	var probes []task.Task
	for i := range batch {
		if batch[i].Reverse {
			probes = append(probes, task.Task{
				Kind: task.Edges, Predicate: batch[i].Predicate, Reverse: true, Optional: true, Frontier: []graph.UID{graph.MaxUID},
			})
		}
	}
	if probes == nil || fault.ClassOf(failure) == fault.Exhausted || fault.ClassOf(failure) == fault.Unavailable {
		return failure
	}
	results, _ := g.Runner.Run(g.ctx, g.ReadTs, probes) // after an error, the first one is the better explanation
	for i := range results {
		if results[i].Offsets == nil {
			g.withoutReverse, failure = append(g.withoutReverse, probes[i].Predicate), errNoReverse
		}
	}
	return failure
}

// NoteUnknownType adds a notification if no relationship can have a type.
func (g *Graph) NoteUnknownType(name string) {
	if g.lookUp(name, true) == nil {
		g.noteUnreadable(g.NewName(name, true))
		g.notify(status.UnknownType, "no relationship has the type %.100s%s", name, g.otherCase(name))
	}
}

// noteUnknownKey adds a notification about a key that Property does not know.
func (g *Graph) noteUnknownKey(key string) {
	g.noteUnreadable(g.NewName(key, false))
	if g.lookUp(key, true) != nil {
		g.notify(status.UnknownProperty, "%.100s is a type of relationships, and not a property: write (a)-[:%.100s]->(b)", key, key)
		return
	}
	g.notify(status.UnknownProperty, "no node has the property %.100s%s", key, g.otherCase(key))
}

// otherCase returns a hint if a predicate has the same name in another case.
func (g *Graph) otherCase(name string) string {
	for _, other := range []string{strings.ToLower(name), strings.ToUpper(name)} {
		if other != name && g.predicate(other) != nil {
			return ": did you mean " + other + "?"
		}
	}
	return ""
}
