// Package task defines the interface between queries and tablets.
//
// A query sends the tasks of one level together, as a batch. Within a process, a batch and its results are passed by reference.
// Package cluster/wire defines their encoding for other nodes. Results are columnar: they contain one slice of targets with
// offsets, not one message per edge.
package task

import (
	"context"
	"iter"
	"slices"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting/uidset"
)

// Runner executes a batch of tasks on the snapshot at readTs. results[i] is the result of batch[i]. If a task fails, the batch
// fails. A transaction's own pending changes are part of its snapshot. The runner finds these changes by readTs, which is the
// start timestamp of the transaction. Package alpha/internal/runnertest states the whole contract, and tests it.
type Runner interface {
	Run(ctx context.Context, readTs graph.Timestamp, batch []Task) (results []Result, err error)
}

// Kind is the kind of a Task. It determines which fields of the Result are set.
type Kind uint8

// The kinds of task.
const (
	Edges   Kind = iota + 1 // the edges of each uid in Frontier: Offsets, Targets, Facets
	Values                  // the values of each uid in Frontier: Offsets, Values, Langs, Facets
	Counts                  // the number of edges or values of each uid in Frontier: Counts
	Match                   // the uids that satisfy Func, in Frontier or, if Root is set, in the whole predicate: Set
	Nearest                 // the uids with the nearest vectors, in Frontier or, if Root is set, in the whole predicate: Targets, Values
	Search                  // the uids whose texts fit Func best, in Frontier or, if Root is set, in the whole predicate: Targets, Values
)

// Task is one request to the tablet of one predicate.
type Task struct {
	Kind Kind
	// Reverse selects the incoming edges: ~predicate.
	Reverse bool
	// Root makes a Match, Nearest or Search task search the whole predicate instead of Frontier.
	Root      bool
	Predicate graph.Predicate
	// Frontier contains the uids to start from, in ascending order without duplicates. The runner must not modify it.
	Frontier []graph.UID
	// Langs contains the preferred languages: the first one with a value is used (docs/dql-facts.md, fact 85). "." at the end
	// means the untagged value, or else any value. If Langs is empty, only untagged values are returned. {"*"} selects all
	// languages and sets Result.Langs.
	Langs []string
	// Func is the condition of a Match or Search. In an Edges task without a page, UIDIn permits the runner to omit the edges to other
	// graph nodes than Func.UIDs.
	Func Func
	// Search is the condition of a Nearest task, otherwise nil.
	Search *VectorSearch
	// Facets selects the facets to return, and filters edges or values by their facets. It may be nil.
	Facets *Facets
	// Page selects elements of each row of an Edges or Values task, after Facets.Filter, or of the result of a Match task with
	// Root. A Search task uses only Page.First, as its number of results.
	Page graph.Page
	// TopN permits a Match with Root to omit the graph nodes that TopN does not select, and a Values task to leave their rows
	// empty. A runner may ignore it.
	TopN TopN
	// Within permits an Edges task without a page to omit the edges to other graph nodes, unless it is empty. It is like Func.UIDs, but a
	// long set need not be copied.
	Within uidset.Set
	// Optional permits the runner to return no result, with nil Offsets, if the reverse edges are incomplete. Otherwise this is
	// an error. A Match with Root tests all values instead of failing if its index is incomplete.
	Optional bool
	// Distinct permits the runner to return the result of Edges without rows. Offsets is then nil, Targets contains the distinct
	// targets in ascending order, and Counts contains the number of edges.
	Distinct bool
	// Summary permits the runner to return only a summary of the result. A runner that changes results must not pass it on.
	// A task with a summary must have neither Page nor TopN.
	Summary Summary
	// IsPart is set if the predicate is split, and Predicate is the name of one of its parts. Only the runner that divides tasks sets it.
	IsPart bool
	// A Search on a part needs the frequencies of the whole predicate for its scores. With CountsWords, it only returns those of the
	// part; see Frequencies.Add. The second Search has their sums in Frequencies.
	CountsWords bool
	Frequencies Frequencies
	// Limits bounds the results of the whole batch.
	Limits Limits
	// Next is the level whose frontier will be the graph nodes that a Match or Edges task finds. It may be nil, and a runner may ignore it.
	Next Level
}

// Level is a level of a query that has not begun.
type Level interface {
	// Tasks returns tasks that the level will probably have, without their frontier and limits. They only read fields; see SameField.
	Tasks() iter.Seq[Task]
}

// SameField reports whether two tasks read the same field of the same graph nodes, so that the result of one is valid for the other.
func SameField(a, b *Task) bool {
	return a.Kind == b.Kind && a.Predicate == b.Predicate && a.Reverse == b.Reverse && a.Page == b.Page && a.Facets == b.Facets &&
		a.Distinct == b.Distinct && a.readsField() && b.readsField() && slices.Equal(a.Langs, b.Langs) && slices.Equal(a.Frontier, b.Frontier)
}

func (t *Task) readsField() bool {
	return t.Kind <= Counts && t.Func.Name == "" && t.Within.IsEmpty() && t.TopN == TopN{} && !t.Optional && !t.IsPart && t.Summary == 0
}

// IsRanking reports whether t is a ranking: a search for the graph nodes with the nearest vectors or the best texts.
func (t *Task) IsRanking() bool { return t.Kind == Nearest || t.Kind == Search }

// MaxResults returns the maximum number of graph nodes that a ranking finds.
func (t *Task) MaxResults() int {
	if t.Kind == Nearest {
		return t.Search.K
	}
	return t.Page.First
}

// WithMaxResults returns a copy of a ranking that finds at most n graph nodes.
func (t *Task) WithMaxResults(n int) Task {
	out := *t
	if t.Kind == Nearest {
		search := *t.Search
		search.K, out.Search = n, &search
	} else {
		out.Page.First = n
	}
	return out
}

// TopN selects the first N graph nodes in ascending order of their values, or in descending order if Desc is set. Graph nodes
// without a value come last in both orders.
//
// The result must also include all graph nodes with the same value as one of the first N. If ByUID is set, only the smallest
// uids among them are needed. The result may include other graph nodes.
type TopN struct {
	N           int
	Desc, ByUID bool
	// AsPrefix permits a Match with Root, and with has or an inequality, to return a prefix of an index, for which the runner reads no
	// values; see Result.IsPrefixFor. For edges and lists, the order is that of their numbers.
	//
	// A prefix contains every match that comes before one of its graph nodes. Equal values count as in the result of N. It may contain graph
	// nodes that do not match, and it ignores Page. If it has fewer than N graph nodes, it contains all matches.
	AsPrefix bool
}

// Facets selects facets.
type Facets struct {
	All  bool
	Keys []string
	// Filter selects edges or values by their facets; nil selects all.
	Filter *FacetFilter
}

// FacetFilter is a tree. Its inner nodes combine Children with And, Or or Not. A leaf applies Func to the facet Key.
type FacetFilter struct {
	Op       FilterOp
	Children []*FacetFilter
	Func     FuncName // one of Eq, Le, Lt, Ge, Gt, AllOfTerms, AnyOfTerms
	Key      string
	Arg      string
}

// FilterOp is the operator of a node in a filter tree.
type FilterOp uint8

// The operators of a filter tree.
const (
	Leaf FilterOp = iota
	And
	Or
	Not
)

// FuncName is the name of a function of the query language.
type FuncName string

// The functions that a tablet evaluates.
const (
	Has        FuncName = "has"
	Eq         FuncName = "eq"
	Le         FuncName = "le"
	Lt         FuncName = "lt"
	Ge         FuncName = "ge"
	Gt         FuncName = "gt"
	Between    FuncName = "between"
	AnyOfTerms FuncName = "anyofterms"
	AllOfTerms FuncName = "allofterms"
	AnyOfText  FuncName = "anyoftext"
	AllOfText  FuncName = "alloftext"
	Ngram      FuncName = "ngram"
	Regexp     FuncName = "regexp"
	Fuzzy      FuncName = "match"
	UIDIn      FuncName = "uid_in"
	CheckPwd   FuncName = "checkpwd"
	// PasswordHash makes a Values task return the hashes of passwords, which only access control and exports see.
	PasswordHash FuncName = "password hash"
	Near         FuncName = "near"
	Within       FuncName = "within"
	Contains     FuncName = "contains"
	Intersects   FuncName = "intersects"
	// SearchText is the function of a Search task. A Match task with Root and this function returns all graph nodes that a Search
	// can find.
	SearchText FuncName = "search"
)

// Func is a condition on the values or edges of a graph node.
type Func struct {
	Name FuncName
	// Args contains the arguments as text. The tablet converts them to the type of the predicate. Eq compares with each argument.
	// Regexp has the arguments expression and flags; Fuzzy has text and distance.
	Args []string
	// Count compares the number of edges or values: eq(count(friend), 3).
	Count bool
	// UIDs contains the arguments of uid_in in ascending order.
	UIDs []graph.UID
}

// VectorSearch is the condition of a Nearest task.
type VectorSearch struct {
	// K is the maximum number of graph nodes to find.
	K int
	// Vector is the vector to search for. If it is nil, the search is for the vector of the graph node Node.
	Vector []float32
	Node   graph.UID
	// MaxDistance is the inclusive maximum distance. It has no effect for the dot product.
	MaxDistance float64
}

// Result is the result of one Task. The receiver must not modify it.
type Result struct {
	// Offsets has len(Frontier)+1 entries. Row i is [Offsets[i], Offsets[i+1]) of Targets, Values, Langs and Facets.
	Offsets []uint32
	// Targets are in ascending order within each row. Those of a Nearest task begin with the nearest, and Values contains their
	// distances. Those of a Search begin with the best, and Values contains their scores.
	Targets []graph.UID
	// Values are in storage order within each row (docs/dql-facts.md, fact 23). CheckPwd returns one Bool per row.
	Values []types.Value
	// Langs is parallel to Values if the task selects all languages, otherwise nil.
	Langs []string
	// Facets is parallel to Targets or Values if the task selects facets, otherwise nil. The facets of each element are sorted by
	// key.
	Facets [][]graph.Facet
	// Counts has an element for each graph node of the frontier of a Counts task. The result of a Nearest task with IsPart has a single
	// element if any vector was compared: 1, or 0 if all of them have another length than the query.
	// A prefix of an index has a single element, 1.
	Counts []int64
	Set    uidset.Set
	// Lists is the number of posting lists that were read, and CacheHits the number of these lists that were in the cache.
	Lists, CacheHits int
}

// IsPrefixFor reports whether r is the prefix of an index that t.TopN.AsPrefix permits.
func (r *Result) IsPrefixFor(t *Task) bool { return t.TopN.AsPrefix && len(r.Counts) == 1 }

// Spread converts offsets that cover the rows of some graph nodes to offsets that cover all graph nodes. The additional rows are
// empty. Both lists must be in ascending order.
func Spread(offsets []uint32, part, all []graph.UID) []uint32 {
	spread := make([]uint32, 1, len(all)+1)
	i := 0
	for _, u := range all {
		if i < len(part) && part[i] == u {
			i++
		}
		spread = append(spread, offsets[i])
	}
	return spread
}
