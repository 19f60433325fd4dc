package plan

import (
	"errors"
	"fmt"
	"slices"

	"dragg/dql"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/query/output"
	"dragg/query/task"
	"dragg/schema"
)

// Plan is a document bound to a schema. It is immutable and may be executed several times, also concurrently.
type Plan struct {
	Blocks            []*Block
	Schema            schema.Snapshot
	SchemaQuery       *dql.SchemaQuery
	Searches          []*dql.Func // calls of search in the document
	unknownPredicates []string
	totals            map[string]task.Summary // see TotalsOf
	memory            *Memory                 // nil after Release
}

// UnknownPredicates returns the predicates of the document that do not exist, in the order of the document. Their names may be
// misspelled. The result stays valid after Release.
func (p *Plan) UnknownPredicates() []string { return p.unknownPredicates }

// ShowPasswordHashes adds the hashes of passwords to the response, where they are fields of a root block and define no variable. The caller
// must have checked that the user may read secrets. It returns the predicates of these fields.
func (p *Plan) ShowPasswordHashes() (predicates []string) {
	for _, b := range p.Blocks {
		if b.Root == nil {
			continue
		}
		for _, n := range b.Root.Children {
			if n.isPassword() && n.VarName == "" && len(n.FacetVars) == 0 {
				n.Shown, predicates = true, append(predicates, n.Def.Name.Name)
			}
		}
	}
	return predicates
}

// Release makes the memory of the plan available to later plans. The plan must not be in use and must not be used afterwards.
// Calling Release is optional.
func (p *Plan) Release() {
	if m := p.memory; m != nil {
		m.release()
	}
}

// Block is one root block of a plan.
type Block struct {
	Document *dql.Block
	// Fn finds the root graph nodes; nil for shortest and for a block that contains only aggregates.
	Fn *Function
	// Root holds the filter, order, page and children of the block.
	Root *Node
	// Needs contains the indexes of the blocks that must finish before this one.
	Needs []int
	// Hidden reports that the block does not appear in the response, because the user may not use its root function.
	Hidden bool
	// ReachOnly reports that only the graph nodes of each level are needed, not the edges between them.
	ReachOnly bool
	// IsFused reports that fuse reads the variable of the block, and thus the order of its graph nodes.
	IsFused bool
	// Top is set if other blocks need only the first graph nodes of this one in some order.
	Top *Top
}

// Node is one field of a plan, or the root of a block.
type Node struct {
	Kind  dql.FieldKind // 0 for the root of a block
	Edges bool          // the predicate is of type uid
	List  bool          // the field is an array in the response
	// Shown reports whether the field appears in the response.
	Shown bool
	// Aliased reports whether the query specifies the Key.
	Aliased   bool
	Normalize bool
	// HasSeveralValues reports that the variable VarName may have several values for a graph node. Only expand can read such a
	// variable.
	HasSeveralValues bool

	Field   *dql.Field // nil for a root and for fields that expand creates
	Key     string
	VarName string

	Attr *dql.Attr // nil for a root; belongs to the document and must not be modified
	Pred graph.Predicate
	Def  *schema.Predicate // nil for an unknown predicate

	Filter      *Filter
	Order       []OrderKey
	Page        dql.Page
	Facets      *task.Facets
	FacetKeys   *output.FacetKeys
	FacetOrder  []dql.FacetOrder
	FacetVars   []dql.FacetKey // facets that define a variable
	Cascade     *cascade
	GroupBy     []groupKey
	expandTypes *Filter  // filter by type of an expand
	Searches    []string // texts of the searches whose words a highlight field marks

	Children []*Node
}

// ShowsHash reports whether the field is a password whose hash appears in the response. Only Plan.ShowPasswordHashes shows passwords.
func (n *Node) ShowsHash() bool { return n.Shown && n.isPassword() }

func (n *Node) isPassword() bool {
	return n.Kind == dql.PredicateField && n.Def != nil && n.Def.Type == types.Password
}

// cascade specifies the fields that a graph node must have for @cascade. If Names is nil, it must have all. A nil cascade has
// no effect.
type cascade struct {
	Names   map[string]bool
	aliases []string
}

// OrderKey is one sort key.
type OrderKey struct {
	Pred  graph.Predicate
	Langs []string
	// VarName is set for val(x).
	VarName string
	Desc    bool
	// KeepsAll is set in the first key if the list fills a variable. Such a list is never cut without a page.
	KeepsAll bool
	// IsCount is set if the key is the number of edges or values, with Reverse that of incoming edges. Only a Top has such a key.
	IsCount, Reverse bool

	valueType types.ID // of Pred
	cursor    *Cursor  // set in the first key; see Node.Cursor
}

// groupKey is one key of @groupby.
type groupKey struct {
	Key   string
	Pred  graph.Predicate
	Attr  dql.Attr
	Def   *schema.Predicate // nil for an unknown predicate
	Edges bool
	// Aliased reports whether the query specifies the Key.
	Aliased bool
	// VarName is set for val(x), and IsScore for score(). isCommunity reports that this score is the uid of a graph node.
	VarName              string
	IsScore, isCommunity bool
}

// IsList reports whether the key is a list of values.
func (k groupKey) IsList() bool { return k.Def != nil && k.Def.List && !k.Edges }

// Build binds a document to a schema. It does not read data. It returns an error if the schema does not permit the query: for
// example, for a reverse edge without @reverse, a language without @lang, or an order by a type that cannot be sorted. It also
// rejects aggregates at the wrong level and cyclic variables.
func Build(doc *dql.Document, snapshot schema.Snapshot) (*Plan, error) {
	m := planPool.Get().(*Memory)
	m.plan = Plan{Schema: snapshot, SchemaQuery: doc.Schema, Blocks: m.tops.Alloc(len(doc.Blocks))[:0], memory: m}
	for _, b := range doc.Blocks {
		if b.Func != nil && b.Func.Name == dql.Search {
			m.plan.Searches = append(m.plan.Searches, b.Func)
		}
	}
	p, b := &m.plan, &Builder{Schema: snapshot, Memory: m, Searches: m.plan.Searches}
	paths := 0
	for _, src := range doc.Blocks {
		if src.Path != nil {
			paths++
		}
		if paths > 1 {
			return nil, errPaths // two shortest blocks would have the same key in the response
		}
		blk, err := b.block(src)
		if err != nil {
			return nil, err
		}
		p.Blocks = append(p.Blocks, blk)
	}
	if err := checkEmptyBlocks(doc); err != nil {
		return nil, err
	}
	if err := p.markRankings(); err != nil {
		return nil, err
	}
	p.unknownPredicates = b.unknown
	if len(b.forbiddenVars) > 0 {
		for _, blk := range p.Blocks {
			blk.Root.hideVars(b.forbiddenVars)
			blk.Hidden = blk.Hidden || blk.Fn == nil && blk.Document.Path == nil && !slices.ContainsFunc(blk.Root.Children, isShown)
		}
	}
	if err := p.schedule(); err != nil {
		return nil, err
	}
	p.markTotals()
	p.markTops()
	return p, nil
}

// hideVars hides the fields below n that show one of the variables, because the user may not read their values.
func (n *Node) hideVars(names []string) {
	for _, c := range n.Children {
		if c.Field != nil && c.Field.ValVar != "" && slices.Contains(names, c.Field.ValVar) {
			c.Shown = false
		}
		c.hideVars(names)
	}
}

func isShown(n *Node) bool { return n.Shown }

var errPaths = errors.New("only one shortest block is allowed in a query")

// Builder creates plan nodes. The query execution also uses it for the fields that expand finds.
type Builder struct {
	Schema schema.Snapshot
	Memory *Memory
	// Recurse reports that the block is a @recurse or shortest, so that its edges need no body.
	Recurse bool
	// Searches contains the calls of search in the document. Fields with highlight mark their words.
	Searches []*dql.Func
	// unknown contains the distinct predicates that do not exist.
	unknown   []string
	isUnknown map[string]bool // the same names
	// forbiddenVars contains the variables with values that the user may not read.
	forbiddenVars []string
	// scoreVar is Graph.ScoreVar while the filter and order of a block with an algorithm are planned, otherwise "".
	scoreVar string
	// algorithms is the number of planned algorithms.
	algorithms int
}

func (b *Builder) block(src *dql.Block) (*Block, error) {
	b.Recurse = src.Recurse != nil || src.Path != nil
	blk, root := &b.Memory.blocks.Alloc(1)[0], &b.Memory.nodes.Alloc(1)[0]
	*blk = Block{Document: src, Root: root}
	*root = Node{Key: src.Alias, Shown: true, List: true, Edges: true, Normalize: src.Normalize}
	var err error
	if src.Func != nil {
		if blk.Fn, err = b.function(src.Func); err != nil {
			return nil, err
		}
		blk.Hidden = blk.Fn.forbidden
		if g := blk.Fn.Graph; g != nil {
			b.scoreVar = g.ScoreVar
		}
	}
	if err := b.planLevel(root, src.Filter, src.Order, src.Page, src.GroupBy); err != nil {
		return nil, err
	}
	if err := b.checkCursorField(src.Fields, src.Order); err != nil {
		return nil, err
	}
	b.scoreVar = ""
	if len(root.GroupBy) == 1 && root.GroupBy[0].IsScore {
		root.GroupBy[0].isCommunity = src.Func != nil && src.Func.FindsCommunities()
	}
	root.Cascade = cascadeOf(src.Cascade, nil)
	anyLevel := len(src.GroupBy) > 0 || src.Func == nil // aggregates may be at another level than their variable
	if root.Children, err = b.fields(src.Fields, root.Cascade, anyLevel); err != nil {
		return nil, err
	}
	if err := blk.checkRankValues(); err != nil {
		return nil, err
	}
	root.protectVariables(src.Var != "" || slices.ContainsFunc(src.Fields, fillsVariable), src.Recurse != nil)
	if src.IgnoreReflex && !b.Recurse {
		for _, c := range root.Children {
			c.WidenPages(1)
		}
	}
	blk.ReachOnly = src.Kind == dql.VarBlock && !src.IgnoreReflex && root.needsOnlyUIDs()
	return blk, root.checkGroupVars()
}

// needsOnlyUIDs reports whether the block needs only the graph nodes of each level, not the edges between them.
func (n *Node) needsOnlyUIDs() bool {
	if n.Cascade != nil || len(n.GroupBy) > 0 {
		return false
	}
	return !slices.ContainsFunc(n.Children, func(c *Node) bool {
		switch c.Kind {
		case dql.UIDField, dql.CountUIDField:
			return false
		case dql.PredicateField:
			return !c.Edges || len(c.Order) > 0 || c.Page != (dql.Page{}) || c.Facets != nil || !c.needsOnlyUIDs()
		}
		return true
	})
}

// planLevel plans what a root and an edge have in common: filter, order, page and @groupby.
func (b *Builder) planLevel(
	n *Node, f *dql.Filter, order []dql.Order, p dql.Page, keys []dql.GroupKey,
) (err error) {
	if n.Filter, err = b.Filter(f); err != nil {
		return err
	}
	if n.Order, err = b.planOrder(order, p); err != nil {
		return err
	}
	n.Page = p
	if err := n.planCursor(order); err != nil {
		return err
	}
	for _, k := range keys {
		if k.Var != "" || k.IsScore {
			n.GroupBy = append(n.GroupBy, groupKey{Key: k.Key(), VarName: k.Var, IsScore: k.IsScore, Aliased: k.Alias != ""})
			continue
		}
		def, err := b.lookUpPredicate(k.Attr)
		if err != nil {
			return err
		}
		g := groupKey{Key: k.Key(), Pred: b.Schema.Resolve(k.Attr.Name), Attr: k.Attr, Def: def, Aliased: k.Alias != ""}
		g.Edges = def != nil && def.IsUID()
		n.GroupBy = append(n.GroupBy, g)
	}
	return nil
}

// checkGroupVars returns an error if the body of a @groupby defines a variable, unless it groups by a single edge
// (docs/dql-facts.md, fact 71).
func (n *Node) checkGroupVars() error {
	if len(n.GroupBy) == 0 || len(n.GroupBy) == 1 && n.GroupBy[0].namesGraphNodes() {
		return nil
	}
	for _, c := range n.Children {
		if c.VarName != "" {
			return fmt.Errorf("vars can be assigned only when grouped by UID attribute. Got: %s", c.VarName)
		}
	}
	return nil
}

func cascadeOf(c *dql.Cascade, inherited *cascade) *cascade {
	if c == nil {
		return inherited
	}
	out := &cascade{aliases: c.Aliases}
	for _, name := range c.Names {
		if out.Names == nil {
			out.Names = map[string]bool{}
		}
		out.Names[name] = true
	}
	return out
}

func (b *Builder) fields(src []*dql.Field, inherited *cascade, anyLevel bool) ([]*Node, error) {
	if len(src) == 0 {
		return nil, nil
	}
	nodes, list := b.Memory.nodes.Alloc(len(src)), b.Memory.children.Alloc(len(src))
	for i, f := range src {
		list[i] = &nodes[i]
		if err := b.planField(list[i], f, inherited); err != nil {
			return nil, err
		}
	}
	if anyLevel {
		return list, nil
	}
	for _, n := range list {
		if n.Kind == dql.AggregateField && !definesBelow(list, n.Field.ValVar) {
			return list, &LevelError{Field: n.Key}
		}
	}
	return list, nil
}

// LevelError reports that an aggregate is not one level above its variable. In a block that contains only aggregates, the level
// does not matter.
type LevelError struct{ Field string }

// Error returns a message with the field.
func (e *LevelError) Error() string {
	return fmt.Sprintf("invalid variable aggregation. Check the levels. Got: %s", e.Field)
}

// definesBelow reports whether one of the fields defines the variable in its body or with its facets, even if its predicate is
// unknown.
func definesBelow(list []*Node, name string) bool {
	for _, n := range list {
		if n.Kind != dql.PredicateField {
			continue
		}
		if slices.ContainsFunc(n.Field.Fields, func(f *dql.Field) bool { return f.Var == name }) {
			return true
		}
		if f := n.Field.Facets; f != nil && slices.ContainsFunc(f.Keys, func(k dql.FacetKey) bool { return k.Var == name }) {
			return true
		}
	}
	return false
}

// findPredicate looks up a predicate. If it does not exist, findPredicate records its name and returns nil.
func (b *Builder) findPredicate(name string, reverse bool) *schema.Predicate {
	def, ok := b.Schema.Attr(name, reverse)
	if ok {
		return def
	}
	if b.isUnknown == nil {
		b.isUnknown = map[string]bool{}
	}
	if !b.isUnknown[name] {
		b.unknown, b.isUnknown[name] = append(b.unknown, name), true
	}
	return nil
}

// lookUpPredicate looks up a predicate and checks its direction and languages. def is nil if the predicate does not exist.
func (b *Builder) lookUpPredicate(a dql.Attr) (def *schema.Predicate, err error) {
	if def = b.findPredicate(a.Name, a.Reverse); def == nil {
		return nil, nil
	}
	if a.Reverse && (!def.IsUID() || !def.Reverse) {
		return nil, fmt.Errorf("Predicate %s doesn't have reverse edge", a.Name)
	}
	if len(a.Langs) > 0 && !def.Lang {
		return nil, fmt.Errorf("language tags can only be used with predicates of string type having @lang "+
			"directive in schema. Got: [%s]", a.Name)
	}
	return def, nil
}
