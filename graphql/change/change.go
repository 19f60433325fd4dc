package change

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"dragg/dql"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/graphql/compile"
	"dragg/graphql/generate"
	"dragg/graphql/model"
	"dragg/mutation"
	"dragg/mutation/nquad"
	"dragg/query/output"
	"dragg/schema"
)

// Change translates the input of one mutation to statements.
type Change struct {
	// New contains the new nodes. Their names are those of the blank nodes in the result of Step.
	New []NewNode

	t       *model.Type
	options Options
	step    mutation.Step
	failure error // see note
	lookups []*lookup
	byUID   *lookup
	byXID   map[xidSet]*lookup
	found   map[graph.UID]*stored
	// xids contains the new and changed nodes by the identifiers that they get.
	xids map[xid]*node
	// references contains the objects that have only identifiers, and whose node did not exist.
	references []*node

	partners partners
	// given contains the names of the fields that the input sets on existing nodes.
	given map[string]bool
	// ends contains the existing nodes whose edges change.
	ends []edgeEnd
	// nested contains the objects below others that name an existing node, and contain other fields.
	nested []*node
	// facets contains the facets of the edges that the change sets.
	facets map[edgeKey][]graph.Facet
	// singles contains the single values and edges that the change sets on existing nodes.
	singles singles

	inputs []*node      // of an Add
	roots  []nquad.Node // nodes that the payload shows
	target *lookup      // the nodes of an Update or Delete
}

// Options contains the arguments of a mutation that specify the meaning of its input.
type Options struct {
	// Upsert changes the nodes at the top of an Add if they exist.
	Upsert bool
	// UpdateNested sets the fields of existing nodes below the top. Otherwise, these nodes only get an edge.
	UpdateNested bool
	// Now is the value of the default $now.
	Now time.Time
	// Schema describes the stored predicates. If it is nil, each text may have translations.
	Schema Schema
}

// Schema describes the stored predicates. The query language can add directives that the model does not know.
type Schema interface {
	// HasLanguages reports whether a predicate has @lang.
	HasLanguages(predicate string) bool
}

// NewNode is a new node.
type NewNode struct {
	Name string
	Type *model.Type
}

// xidSet identifies a field with @id and the type within which its values are unique.
type xidSet struct {
	field *model.Field
	scope *model.Type
}

// xid is an identifier.
type xid struct {
	xidSet
	text string
}

// node is an object of an input.
type node struct {
	t    *model.Type
	in   map[string]any
	uid  string // the field ID of a reference
	xids []xid
	// edges contains the objects below the node.
	edges map[*model.Field][]*node
	// from is the field that leads to the node; nil at the top. The input needs no value for the inverse of this field.
	from *model.Field
	// facets contains the facets of the edge to the node, by the names of their fields. in lacks them.
	facets map[string]any

	isRoot    bool
	isNew     bool
	isUpdated bool // of an existing node below the top
	isWritten bool
	isMissing bool  // of a reference to a node that neither exists nor can be added
	same      *node // the object with the other fields of the node, if this one repeats it or has only its identifiers
	stored    *stored
	name      string // of the blank node
}

func newChange(t *model.Type, o Options) *Change {
	return &Change{
		t: t, options: o, byXID: map[xidSet]*lookup{}, found: map[graph.UID]*stored{}, xids: map[xid]*node{},
		given: map[string]bool{}, facets: map[edgeKey][]graph.Facet{},
	}
}

// Add returns the change that adds the nodes of an input.
func (o Options) Add(t *model.Type, input []any) (*Change, error) {
	c := newChange(t, o)
	if o.Upsert || o.UpdateNested {
		c.markGiven(input)
	}
	for _, x := range input {
		in, _ := x.(map[string]any)
		n, err := c.collect(t, in, nil)
		if err != nil {
			return nil, err
		}
		n.isRoot = true
		c.inputs = append(c.inputs, n)
	}
	return c, nil
}

// markGiven adds the names in an input to given.
func (c *Change) markGiven(input any) {
	switch input := input.(type) {
	case []any:
		for _, x := range input {
			c.markGiven(x)
		}
	case map[string]any:
		for name, below := range input {
			c.given[name] = true
			if c.options.UpdateNested {
				c.markGiven(below)
			}
		}
	}
}

// collect returns the tree of an input, and records the identifiers to look up.
func (c *Change) collect(t *model.Type, in map[string]any, from *model.Field) (*node, error) {
	if t.IsUnion() {
		return c.collectMember(t, in, from)
	}
	n := &node{t: t, in: in, from: from, edges: map[*model.Field][]*node{}}
	n.separateFacets()
	if t.ID != nil {
		if n.uid, _ = in[t.ID.Name].(string); n.uid != "" {
			if err := c.lookUpUID(t, n.uid); err != nil || !c.options.UpdateNested {
				return n, err
			}
		}
	}
	for _, f := range t.XIDs() {
		v := in[f.Name]
		if v == nil {
			continue
		}
		text := compile.TextOf(v)
		if text == "" {
			return nil, fmt.Errorf("%s.%s identifies a node, so it must not be empty", t.Name, f.Name)
		}
		n.xids = append(n.xids, c.lookUp(t, f, text))
	}
	for _, f := range t.Fields {
		if f.Target == nil || in[f.Name] == nil {
			continue
		}
		list, isList := in[f.Name].([]any)
		if !isList {
			list = []any{in[f.Name]}
		}
		for _, x := range list {
			below, ok := x.(map[string]any)
			if !ok {
				continue // null
			}
			child, err := c.collect(f.Target, below, f)
			if err != nil {
				return nil, err
			}
			n.edges[f] = append(n.edges[f], child)
		}
	}
	return n, nil
}

// collectMember collects a reference to a member of a union, such as {crateRef: {...}}.
func (c *Change) collectMember(t *model.Type, in map[string]any, from *model.Field) (*node, error) {
	if len(in) != 1 {
		return nil, fmt.Errorf("a reference to %s must have exactly one field, not %d", t.Name, len(in))
	}
	for _, o := range t.Objects {
		if below, ok := in[generate.LowerFirst(o.Name)+"Ref"].(map[string]any); ok {
			return c.collect(o, below, from)
		}
	}
	return nil, fmt.Errorf("a reference to %s must not be null", t.Name)
}

// lookUp adds an identifier to the lookups.
func (c *Change) lookUp(t *model.Type, f *model.Field, text string) xid {
	set := xidSet{f, t}
	if f.InterfaceXID {
		set.scope = f.Owner
	}
	if c.byXID[set] == nil {
		condition := func(o *model.Field) bool {
			return isPartner(o) || o == f || (t == c.t || c.options.UpdateNested) && c.needsOld(o)
		}
		l := newLookup(&dql.Block{
			Func:   &dql.Func{Name: "eq", Subject: dql.OnPredicate, Attr: attrOf(f)},
			Filter: &dql.Filter{Op: dql.FilterFunc, Func: typeFunction(set.scope)},
		}, fieldsWhere(set.scope, condition))
		l.key, l.byValue, l.texts = f, map[string][]*stored{}, map[string]bool{}
		c.byXID[set] = l
		c.lookups = append(c.lookups, l)
	}
	if l := c.byXID[set]; !l.texts[text] {
		l.texts[text] = true
		fn := l.block.Func
		fn.Args = append(fn.Args, dql.Arg{Kind: dql.TextArg, Text: text})
	}
	return xid{set, text}
}

func typeFunction(t *model.Type) *dql.Func {
	return &dql.Func{Name: "type", Args: []dql.Arg{{Kind: dql.TextArg, Text: t.StoredName}}}
}

// lookUpUID adds a node to the lookups.
func (c *Change) lookUpUID(t *model.Type, text string) error {
	uid, err := strconv.ParseUint(text, 0, 64)
	if err != nil {
		return fmt.Errorf("%q is not an ID of type %s", text, t.Name)
	}
	if c.byUID == nil {
		c.byUID = newLookup(&dql.Block{Func: &dql.Func{Name: "uid"}}, nil)
		c.lookups = append(c.lookups, c.byUID)
	}
	c.byUID.block.Func.Args = append(c.byUID.block.Func.Args, dql.Arg{Kind: dql.UIDArg, UID: graph.UID(uid)})
	for _, f := range fieldsWhere(t, func(f *model.Field) bool { return isPartner(f) || c.options.UpdateNested && c.needsOld(f) }) {
		if !slices.Contains(c.byUID.fields, f) {
			l := newLookup(c.byUID.block, append(c.byUID.fields, f))
			c.byUID.fields = l.fields
		}
	}
	return nil
}

// Document returns the query that finds the nodes of the change; nil if it needs none.
func (c *Change) Document() *dql.Document {
	if len(c.lookups) == 0 {
		return nil
	}
	doc := &dql.Document{}
	for i, l := range c.lookups {
		l.block.Alias = strconv.Itoa(i)
		doc.Blocks = append(doc.Blocks, l.block)
	}
	return doc
}

// Read receives the result of the query.
func (c *Change) Read(blocks []output.Block) {
	for i, l := range c.lookups {
		l.found = nil
		for j := range blocks {
			if blocks[j].Key == strconv.Itoa(i) {
				l.read(&blocks[j], c.found)
			}
		}
	}
}

// find returns the nodes with an identifier.
func (c *Change) find(x xid) []*stored { return c.byXID[x.xidSet].byValue[x.text] }

// Step returns the statements of the change. An error concerns the whole mutation, and can reveal data. It comes with the statements for
// the valid parts of the input, in which a taken identifier counts as free. They are for the check of rules, and must not be committed.
func (c *Change) Step() (mutation.Step, error) {
	for _, n := range c.inputs {
		c.resolveInput(n)
	}
	c.note(c.linkReferences())
	for _, n := range c.inputs {
		c.note(c.write(n))
	}
	c.note(c.partners.check())
	return c.step, c.failure
}

// Payload returns the nodes that the payload shows. uids contains the new nodes by name.
func (c *Change) Payload(uids map[string]graph.UID) []graph.UID {
	list := make([]graph.UID, 0, len(c.roots))
	for _, n := range c.roots {
		if n.Kind == nquad.Blank {
			list = append(list, uids[n.Name])
			continue
		}
		if u, err := strconv.ParseUint(n.Name, 0, 64); err == nil {
			list = append(list, graph.UID(u))
		}
	}
	return list
}

// Changed returns the existing nodes that the input names and changes: those of an upsert, and nested ones.
func (c *Change) Changed() map[*model.Type][]graph.UID {
	nodes := map[*model.Type][]graph.UID{}
	for _, n := range c.inputs {
		if n.stored != nil {
			nodes[n.t] = append(nodes[n.t], n.stored.uid)
		}
	}
	for _, n := range c.nested {
		for _, t := range n.t.Objects { // the rules of an interface are not all rules of its nodes
			if n.isUpdated && n.isWritten && n.stored.is(t) {
				nodes[t] = append(nodes[t], n.stored.uid)
			}
		}
	}
	for t, uids := range nodes { // several inputs can name the same node
		slices.Sort(uids)
		nodes[t] = slices.Compact(uids)
	}
	return nodes
}

// set adds a statement that sets a value.
func (c *Change) set(subject nquad.Node, f *model.Field, v types.Value, facets ...graph.Facet) {
	if c.isSingle(subject, f) {
		c.singles.add(subject, f, v.Text())
	}
	c.step.Set = append(c.step.Set, nquad.Quad{Subject: subject, Predicate: f.Predicate, Value: v, Lang: langOf(f), Facets: facets})
}

func (c *Change) delete(subject nquad.Node, f *model.Field, v types.Value) {
	c.step.Delete = append(c.step.Delete, nquad.Quad{Subject: subject, Predicate: f.Predicate, Value: v, Lang: langOf(f)})
}

// needsOld reports whether the change needs the old content of a field to set it on an existing node.
func (c *Change) needsOld(f *model.Field) bool {
	isGiven := func(facet *model.Facet) bool { return c.given[f.Name] || c.given[facet.Name] && facet.Of != nil }
	return c.replaces(f) || slices.ContainsFunc(facetsOf(f), isGiven)
}

// replaces reports whether the change sets a single value or edge of existing nodes whose predicate may be a list. It is a list if
// @dgraph names a predicate of other programs, or if version 0.1 has created it for a field with the reverse edges.
func (c *Change) replaces(f *model.Field) bool {
	return !f.List && (f.Named || f.Target != nil) && (c.given[f.Name] || f.DefaultUpdate != nil)
}

// clearList deletes the old values or edges of a field with a single value whose predicate is a list. Other predicates replace their value.
// s is nil for a new node.
func (c *Change) clearList(s *stored, f *model.Field) {
	if s != nil && s.lists[f] {
		c.deleteAll(named(s.uid), f)
	}
}

// deleteAll adds a statement that deletes all values or edges of a field.
func (c *Change) deleteAll(subject nquad.Node, f *model.Field) {
	c.step.Delete = append(c.step.Delete, nquad.Quad{
		Subject: subject, Predicate: f.Predicate, Object: nquad.Node{Kind: nquad.Star}, Lang: langOf(f),
	})
}

func langOf(f *model.Field) string {
	if len(f.Langs) == 1 && f.Langs[0] != "." {
		return f.Langs[0]
	}
	return ""
}

func (c *Change) setEdge(subject nquad.Node, f *model.Field, object nquad.Node, facets []graph.Facet) {
	c.noteEnds(subject, f, object)
	if c.isSingle(subject, f) {
		c.singles.add(subject, f, object.Name)
	}
	if len(facetsOf(f)) > 0 {
		c.facets[edgeKey{subject, object, f.Predicate}] = facets
	}
	c.step.Set = append(c.step.Set, nquad.Quad{Subject: subject, Predicate: f.Predicate, Object: object, Facets: facets})
}

func (c *Change) deleteEdge(subject nquad.Node, f *model.Field, object nquad.Node) {
	c.noteEnds(subject, f, object)
	c.step.Delete = append(c.step.Delete, nquad.Quad{Subject: subject, Predicate: f.Predicate, Object: object})
}

func named(uid graph.UID) nquad.Node { return nquad.Node{Kind: nquad.Named, Name: uid.String()} }

// typeField returns the predicate of the types as a field.
func typeField() *model.Field { return &model.Field{Predicate: schema.TypePredicate} }
