package index

import (
	"fmt"
	"hash/fnv"
	"slices"
	"strings"

	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
	"dragg/graph/types"
	"dragg/internal/storedname"
	"dragg/schema"
	"dragg/schema/tok"
)

// The codes of errors.
const (
	equivalentExists     status.Code = "Neo.ClientError.Schema.EquivalentSchemaRuleAlreadyExists"
	indexExists          status.Code = "Neo.ClientError.Schema.IndexAlreadyExists"
	constraintExists     status.Code = "Neo.ClientError.Schema.ConstraintAlreadyExists"
	indexNameExists      status.Code = "Neo.ClientError.Schema.IndexWithNameAlreadyExists"
	constraintNameExists status.Code = "Neo.ClientError.Schema.ConstraintWithNameAlreadyExists"
	repeatedKey          status.Code = "Neo.ClientError.Schema.RepeatedPropertyInCompositeSchema"
	repeatedLabel        status.Code = "Neo.ClientError.Schema.RepeatedLabelInSchema"
	indexDropFailed      status.Code = "Neo.DatabaseError.Schema.IndexDropFailed"
	constraintDropFailed status.Code = "Neo.DatabaseError.Schema.ConstraintDropFailed"
	invalidArguments     status.Code = "Neo.ClientError.General.InvalidArguments"

	// NotFound is the code of a name that no index has.
	NotFound status.Code = "Neo.ClientError.Schema.IndexNotFound"
	// CreationFailed is the code of a constraint that the data violates, or that Dragg cannot enforce.
	CreationFailed status.Code = "Neo.DatabaseError.Schema.ConstraintCreationFailed"
)

// Command is a command with the values of its name and its options.
type Command struct {
	*syntax.SchemaCommand
	Name    string // "" to generate one
	Options value.Value
}

// Change is what a command does to a schema.
type Change struct {
	schema.Update
	Counters      store.Counters
	Notifications []status.Notification
}

// Change derives the change of a command from the definitions of a namespace. g has all of them, and reads no data.
func (c *Command) Change(g *store.Graph) (*Change, error) {
	ch := &Change{}
	if c.IsDrop {
		return ch, c.drop(ch, g.Schema)
	}
	x, err := c.declaration(g)
	if err != nil {
		return nil, err
	}
	all := All(g.Schema)
	if other, code := conflictOf(x, all); other != nil {
		// With IF NOT EXISTS, the sender must not take an index for the constraint.
		if !c.IsLenient || x.IsConstraint() && !other.IsConstraint() {
			return nil, status.New(code, "%s already exists: drop it first, or use it", other.describe())
		}
		ch.notify(status.AlreadyExists, "the command has no effect, because %s already exists", other.describe())
		return ch, nil
	}
	if x.IsConstraint() {
		ch.Counters.ConstraintsAdded++
	} else {
		ch.Counters.IndexesAdded++
	}
	return ch, ch.create(x, g.Schema)
}

func (ch *Change) notify(code status.Code, format string, args ...any) {
	n := status.Notification{Code: code, Message: fmt.Sprintf(format, args...), Offset: status.NoOffset}
	ch.Notifications = append(ch.Notifications, n)
}

func (x *Index) describe() string {
	if x.IsConstraint() {
		return fmt.Sprintf("the constraint %.100s", quote(x.Name))
	}
	return fmt.Sprintf("the %s index %.100s", x.Kind, quote(x.Name))
}

// declaration returns the index that a command describes.
func (c *Command) declaration(g *store.Graph) (*Index, error) {
	x := &Index{Named: schema.Named{Name: c.Name, Kind: c.Kind}, IsForRelationships: c.IsForRelationships}
	x.Labels = slices.Sorted(slices.Values(c.Labels))
	switch {
	case c.IsConstraint && c.Kind != schema.NamedUnique:
		return nil, status.New(CreationFailed,
			"%s constraints are not supported: only IS UNIQUE is, and the application must check the rest", c.Kind)
	case c.IsConstraint && c.IsForRelationships:
		return nil, status.New(CreationFailed, "constraints on relationships are not supported: create them with MERGE, or use a node")
	case x.isSearch() && c.IsForRelationships:
		return nil, status.New(status.Unsupported, "a %s index on relationships is not supported: store the property in a node", c.Kind)
	case hasRepetition(c.Labels):
		return nil, status.New(repeatedLabel, "the command lists a label twice")
	case hasRepetition(c.Keys):
		return nil, status.New(repeatedKey, "the command lists a property twice")
	}
	for _, key := range c.Keys {
		p, exists := g.Property(key)
		switch {
		case c.IsForRelationships:
			x.Fields = append(x.Fields, storedname.Of(key))
		case !exists:
			x.Fields = append(x.Fields, g.NewName(key, false))
		case p.Langs != nil:
			return nil, status.New(status.Unsupported, "an index covers all languages: name %.100s instead of %.100s", p.Name.Name, key)
		default:
			x.Fields = append(x.Fields, p.Name.Name)
		}
	}
	if x.Name == "" {
		h := fnv.New32a()
		_, _ = fmt.Fprintf(h, "%s %t %q %q", x.Kind, x.IsForRelationships, x.Labels, c.Keys)
		x.Name = fmt.Sprintf("%s_%x", map[bool]string{false: "index", true: "constraint"}[c.IsConstraint], h.Sum32())
	}
	for _, name := range slices.Concat([]string{x.Name}, c.Labels, c.Keys) {
		if len(name) > maxNameBytes {
			return nil, status.New(status.TokenName, "the name %.40s… is longer than %d bytes", name, maxNameBytes)
		}
	}
	var err error
	x.Options, err = storedOptions(x.Kind, c.Options)
	return x, err
}

// maxNameBytes limits a name so that it fits into the schema even if each byte needs an escape.
const maxNameBytes = 16383

func hasRepetition(names []string) bool {
	return len(slices.Compact(slices.Sorted(slices.Values(names)))) < len(names)
}

// conflictOf returns the index that keeps x from being created, with the code of the error, or nil.
func conflictOf(x *Index, all []*Index) (*Index, status.Code) {
	for _, test := range []struct {
		code     status.Code
		conflict func(y *Index) bool
	}{
		{equivalentExists, func(y *Index) bool { return y.Name == x.Name && x.isLike(y) }},
		{constraintNameExists, func(y *Index) bool { return y.Name == x.Name && y.IsConstraint() }},
		{indexNameExists, func(y *Index) bool { return y.Name == x.Name }},
		{constraintExists, func(y *Index) bool {
			return y.IsConstraint() && x.covers(y) && (x.IsConstraint() || x.Kind == schema.NamedRange)
		}},
		{indexExists, func(y *Index) bool {
			return x.isLike(y) || x.IsConstraint() && y.Kind == schema.NamedRange && x.covers(y)
		}},
	} {
		if i := slices.IndexFunc(all, test.conflict); i >= 0 {
			return all[i], test.code
		}
	}
	return nil, ""
}

func (ch *Change) create(x *Index, s schema.Snapshot) error {
	stored := x.Named
	stored.Name = storedname.Of(x.Name)
	for _, label := range x.Labels {
		name := s.Resolve(typeName(label, x.IsForRelationships))
		t := &schema.Type{Name: name.Name, Namespace: name.Namespace}
		if old, exists := s.Type(name.Name); exists {
			t = old.Clone()
		}
		if !x.IsForRelationships {
			t.AddFields(x.Fields...)
		}
		t.AddNamed(stored)
		ch.Types = append(ch.Types, t)
	}
	if x.IsForRelationships {
		ch.notify(status.NoIndex, "the index is recorded, but a search by the properties of relationships still reads all of the type")
		return nil
	}
	for _, field := range x.Fields {
		if err := ch.addTokenizer(x, s, field); err != nil {
			return err
		}
	}
	return nil
}

// addTokenizer gives a predicate what x needs, and creates it if it is missing.
func (ch *Change) addTokenizer(x *Index, s schema.Snapshot, field string) error {
	p := &schema.Predicate{Name: s.Resolve(field), Type: types.Any}
	if old, exists := s.Attr(field, false); exists {
		p = new(*old)
	}
	name := x.Tokenizer(p)
	switch {
	case p.Type == types.Password || p.IsUID() || name == "" && x.isSearch():
		return status.New(status.Type, "%s cannot cover the predicate %.100s of the type %s: change its type to any", x.describe(), field, p.Type)
	case name == "":
		ch.notify(status.NoIndex, "the predicate %.100s has the type %s, which has no index: change its type to any", field, p.Type)
		return nil
	case slices.Contains(tokenizersOf(p), name):
		return nil
	case name == hnsw:
		metric := map[schema.Metric]string{schema.Cosine: "cosine", schema.Euclidean: "euclidean"}[x.Metric()]
		p.Vector = &schema.VectorIndex{Name: hnsw, Options: []schema.Option{{Key: "metric", Value: metric}}}
	default:
		k, _ := tok.For(name, p.Type)
		p.Index = append(slices.Clip(p.Index), k)
	}
	p.Building, ch.Predicates = nil, append(ch.Predicates, p)
	return nil
}

func (c *Command) drop(ch *Change, s schema.Snapshot) error {
	noun, code := "index", indexDropFailed
	if c.IsConstraint {
		noun, code = "constraint", constraintDropFailed
	}
	all := All(s)
	i := slices.IndexFunc(all, func(x *Index) bool { return x.Name == c.Name && (x.IsConstraint() || !c.IsConstraint) })
	switch {
	case i < 0 && c.IsLenient:
		ch.notify(status.DoesNotExist, "the command has no effect, because there is no %s %.100s", noun, quote(c.Name))
		return nil
	case i < 0:
		return status.New(code, "there is no %s %.100s: SHOW %s lists the names", noun, quote(c.Name), strings.ToUpper(noun))
	case all[i].IsConstraint() && !c.IsConstraint:
		return status.New(code, "the index %.100s belongs to a constraint: write DROP CONSTRAINT", quote(c.Name))
	case all[i].Kind == Lookup:
		ch.notify(status.NoIndex, "the command has no effect, because labels and types always have their index")
		return nil
	case c.IsConstraint:
		ch.Counters.ConstraintsRemoved++
	default:
		ch.Counters.IndexesRemoved++
	}
	x := all[i]
	ch.removeDeclaration(x, s)
	for k := 0; k < len(x.Fields) && !x.IsForRelationships; k++ {
		if p, exists := s.Attr(x.Fields[k], false); exists {
			if err := ch.removeTokenizer(x, p, s.With(ch.Update)); err != nil {
				return err
			}
		}
	}
	return nil
}

func (ch *Change) removeDeclaration(x *Index, s schema.Snapshot) {
	for _, old := range s.Types() {
		label := storedname.Name(old.Name)
		if !slices.Contains(x.Labels, label) || x.IsForRelationships != (old.Name == typeName(label, true)) {
			continue
		}
		t := old.Clone()
		t.Named = slices.DeleteFunc(t.Named, func(n schema.Named) bool { return storedname.Name(n.Name) == x.Name })
		isNamed := func(n schema.Named) bool { return n.Kind == schema.NamedUnique && isSameSet(n.Fields, x.Fields) }
		if x.IsConstraint() && !slices.ContainsFunc(t.Named, isNamed) {
			t.Unique = slices.DeleteFunc(t.Unique, func(fields []string) bool { return isSameSet(fields, x.Fields) })
		}
		ch.Types = append(ch.Types, t)
	}
}

func isSameSet(a, b []string) bool {
	return slices.Equal(slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b)))
}

// removeTokenizer removes from a predicate what only x has needed. after is the schema without x. A predicate with another type than any
// keeps its tokenizer unless the command names it, because queries in DQL may need it.
func (ch *Change) removeTokenizer(x *Index, old *schema.Predicate, after schema.Snapshot) error {
	p, name := *old, x.Tokenizer(old)
	k, _ := p.Tokenizer(name)
	isNeeded := k != nil && (k.Sortable() || name == tok.Hash) && (p.Unique || len(after.UniqueRulesOf(p.Name)) > 0) ||
		k != nil && p.Upsert && len(tokenizersOf(old)) == 1
	switch {
	case x.IsConstraint() && x.Labels == nil:
		p.Unique = false
	case isNeeded && x.tokenizer != "":
		return status.New(indexDropFailed, "@unique or @upsert needs the index %.100s: remove the directive first", quote(x.Name))
	case isNeeded, x.tokenizer == "" && (p.Type != types.Any || !x.IsDeclared() || isUsed(Declared(after), old, name)):
		return nil
	case name == hnsw:
		p.Vector = nil
	default:
		p.Index = slices.DeleteFunc(slices.Clone(p.Index), func(k tok.Tokenizer) bool { return k.Name() == name })
	}
	p.Building, ch.Predicates = nil, append(ch.Predicates, &p)
	return nil
}
