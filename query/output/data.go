package output

import (
	"dragg/graph"
	"dragg/graph/types"
)

// Data is the result of a query.
type Data struct {
	// Blocks contains the visible blocks in the order of the document.
	Blocks []Block
	// Paths contains the paths that the shortest block found.
	Paths []Path
	// Schema is the result of a schema query as a JSON object; nil for other queries.
	Schema []byte
}

// BlockKind is the format of a Block.
type BlockKind uint8

// The formats of a block.
const (
	Objects    BlockKind = iota // an array with one object per graph node of Root
	Aggregates                  // an array with one object per element of Root.Children
	Grouped                     // an array with one object, which holds the groups of Root
)

// Block is one visible block.
type Block struct {
	Kind BlockKind
	Key  string
	// Root is an Edge with a single row, which contains the graph nodes of the block. For Aggregates, only its Children are
	// used, with one row each.
	Root         Field
	Normalize    bool
	IgnoreReflex bool
}

// Kind is the kind of a Field. It determines which slices are set.
type Kind uint8

// The kinds of field, each with the slices that it uses.
const (
	Edge     Kind = iota + 1 // Offsets, Targets, Index, Facets, Children
	Scalar                   // Offsets, Values, Langs, Facets
	Count                    // Counts
	UID                      // none: the uid of the object itself
	CountUID                 // the length of the enclosing Edge's row, or Counts if a root was only counted
	Groups                   // Groups
)

// Field is one field of all objects of a level. Row i belongs to the i-th uid of the level.
type Field struct {
	Kind      Kind
	Normalize bool
	// Aliased reports whether the query specifies the Key.
	Aliased bool
	// List reports whether the field is always an array, even with one element.
	List bool
	// IsPasswordCheck reports whether the values are results of checkpwd.
	IsPasswordCheck bool
	// IsAny reports whether the values are those of a predicate of the type any.
	IsAny bool
	// Key is the name of the field in the response.
	Key string

	// Offsets has one more entry than there are rows. Row i is [Offsets[i], Offsets[i+1]).
	Offsets []uint32
	Targets []graph.UID
	// Index contains, for each target, its row in the Children.
	Index  []uint32
	Values []types.Value
	// Langs is parallel to Values if the field shows all languages, otherwise nil.
	Langs  []string
	Counts []int64
	// Facets is parallel to Targets or Values, or nil.
	Facets [][]graph.Facet
	// FacetKeys selects the facets in the response.
	FacetKeys *FacetKeys

	// Page is the page of an Edge in a block with @ignorereflex. It applies after the ancestors of an object are removed.
	Page graph.Page

	Children []Field
	// Groups contains the groups of each row. If the query requests both the edges and their groups, the response contains both
	// in the same array.
	Groups [][]Group
	// GroupsFirst reports whether the groups of an Edge precede its objects.
	GroupsFirst bool
}

// FacetKeys selects the facets in the response and their names. The default name consists of the field's key, "|" and the
// facet's key.
type FacetKeys struct {
	All bool
	// Implied reports whether the facets come from expand and not from @facets.
	Implied bool
	// Keys contains the selected facets. If All is set, it contains only those with an alias.
	Keys []FacetKey
}

// FacetKey is a selected facet. If Alias is empty, the facet has the default name.
type FacetKey struct{ Key, Alias string }

// Group is one group of @groupby. It contains the keys and aggregates in the order of the response.
type Group struct{ Members []Member }

// Member is a key or an aggregate of a Group.
type Member struct {
	Key   string
	Value types.Value
	// Aliased reports whether the query specifies the Key.
	Aliased bool
}

// Path is one path of a shortest block.
type Path struct {
	// Nodes contains the uids from start to end, at least one.
	Nodes []graph.UID
	// Hops contains the edges between Nodes.
	Hops []Hop
	// Weight is the sum of the weights of the hops.
	Weight float64
}

// Hop is an edge of a Path.
type Hop struct {
	// Key is the name or alias of the predicate.
	Key string
	// FacetKey is the name of the weight facet in the response; empty if the weight is not a facet.
	FacetKey string
	Facet    types.Value
}

// Options configures the encoding of Data and limits its size.
type Options struct {
	// Debug adds the uid to every object that is not empty (docs/dql-facts.md, fact 25).
	Debug bool
	// FloatFacets writes the facets of edges and values so that floats differ from ints: 1.0 instead of 1. It does not affect @normalize.
	// Also for exports, it escapes the first character of a text facet that looks like a datetime, and writes infinite floats as text.
	// The values of a predicate of the type any, NaN, and the facets that plain JSON would change are written by types.AppendTypedJSON.
	FloatFacets bool
	// MaxBytes is the maximum length of the text. Default 256 MiB.
	MaxBytes int
	// NormalizeNodes is the maximum number of objects that @normalize creates for a block. Default 10,000.
	NormalizeNodes int
	// ReserveBytes, if not nil, is called periodically and whenever the text needs more memory. bytes is the total memory of the
	// text. An error stops the encoding.
	ReserveBytes func(bytes int) error
}

func (o Options) withDefaults() Options {
	if o.MaxBytes <= 0 {
		o.MaxBytes = 256 << 20
	}
	if o.NormalizeNodes <= 0 {
		o.NormalizeNodes = 10_000
	}
	return o
}

// row returns the start and end of row i.
func (n *Field) row(i int) (from, to int) {
	if i+1 >= len(n.Offsets) {
		return 0, 0
	}
	return int(n.Offsets[i]), int(n.Offsets[i+1])
}
