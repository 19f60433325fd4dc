package model

import (
	"slices"

	"github.com/vektah/gqlparser/v2/ast"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/schema"
)

// Model is an uploaded schema. It is immutable after MarkRemovedTypes.
type Model struct {
	// Text is the uploaded text.
	Text string
	// Types contains the stored types, interfaces and unions in the order of the text.
	Types []*Type
	// Others contains the remaining definitions in the order of the text: enums, and everything with @remote.
	Others []*ast.Definition
	// Queries and Mutations contain the custom fields at the root.
	Queries, Mutations []*Custom
	// Directives contains the directives for requests that the schema defines. They have no effect.
	Directives ast.DirectiveDefinitionList
	// Entities is the union of the types with @key; nil if there are none.
	Entities *Type
	// Settings contains the settings in the comments of the text.
	Settings Settings
	// IsStored reports whether an older version may have accepted the text. See ParseStored.
	IsStored bool

	byName  map[string]*Type
	enums   map[string]*ast.Definition
	customs map[string]*Custom // by type and field
}

// Type returns a stored type, interface or union, or nil.
func (m *Model) Type(name string) *Type { return m.byName[name] }

// Enum returns an enum, or nil.
func (m *Model) Enum(name string) *ast.Definition { return m.enums[name] }

// Custom returns the definition of a custom field, or nil.
func (m *Model) Custom(typeName, field string) *Custom { return m.customs[typeName+"."+field] }

// Customs returns all custom fields.
func (m *Model) Customs() []*Custom {
	list := slices.Concat(m.Queries, m.Mutations)
	for _, t := range m.Types {
		list = append(list, t.Customs...)
	}
	return list
}

// NeedsLambda reports whether the schema has @lambda or @lambdaOnMutate.
func (m *Model) NeedsLambda() bool {
	return slices.ContainsFunc(m.Customs(), func(c *Custom) bool { return c.IsLambda }) ||
		slices.ContainsFunc(m.Types, func(t *Type) bool { return len(t.Webhooks) > 0 })
}

// Type is a type whose nodes are stored, an interface of such types, or a union of them.
type Type struct {
	Name       string
	Definition *ast.Definition
	// StoredName is the value of dgraph.type; empty for a union.
	StoredName string
	// Fields contains the stored fields, also those of the interfaces, without the ID.
	Fields []*Field
	// ID is the field of type ID; nil if there is none.
	ID *Field
	// Secret is the field with the password; nil if there is none.
	Secret *Field
	// Interfaces contains the interfaces of an object type.
	Interfaces []*Type
	// Objects contains the object types that an interface or union stands for. For an object type, it contains the type itself.
	Objects []*Type
	// HasRemovedTypes reports whether an interface may have nodes whose types the schema no longer contains. See MarkRemovedTypes.
	HasRemovedTypes bool
	// Customs contains the custom fields.
	Customs []*Custom
	// Facets contains the fields with @facet, also those of the interfaces.
	Facets []*Facet
	// Unique contains the fields of each directive @unique.
	Unique [][]*Field
	// NotOwning contains the edges of an object type that lack @owns, although their predicate has it from a field of another type. Only a
	// stored schema can have such fields.
	NotOwning []*Field
	// Key is the field by which other services of a federation name a node; nil without @key.
	Key *Field
	// Generate specifies the operations of the type.
	Generate Generate
	// Rules contains the rules of @auth; nil if there are none.
	Rules *Rules
	// Webhooks contains the mutations that @lambdaOnMutate reports: add, update and delete.
	Webhooks []string

	lacksRef bool
}

// MarkRemovedTypes sets Type.HasRemovedTypes. Data and types remain in the database when a new schema lacks them.
// Queries do not rely on the mark, because a type that has become an interface leaves no trace in the schema.
func (m *Model) MarkRemovedTypes(ns graph.Namespace, database schema.Snapshot) {
	current := map[string]bool{}
	for _, t := range m.Types {
		current[t.StoredName] = true
	}
	var removed []*schema.Type
	for _, t := range database.Types() {
		if t.Namespace == ns && !current[t.Name] {
			removed = append(removed, t)
		}
	}
	for _, t := range m.Types {
		hasField := func(o *schema.Type) bool {
			return slices.ContainsFunc(t.Fields, func(f *Field) bool { return slices.Contains(o.Fields, f.Predicate) })
		}
		t.HasRemovedTypes = t.IsInterface() && (len(t.Objects) == 0 || slices.ContainsFunc(removed, hasField))
	}
}

// Generate specifies the operations that the API has for a type.
type Generate struct {
	Get, Query, Password, Aggregate bool
	Add, Update, Delete             bool
	Subscription                    bool
}

// IsUnion reports whether t is a union.
func (t *Type) IsUnion() bool { return t.Definition.Kind == ast.Union }

// IsInterface reports whether t is an interface.
func (t *Type) IsInterface() bool { return t.Definition.Kind == ast.Interface }

// IsAbstract reports whether the nodes of t have different types.
func (t *Type) IsAbstract() bool { return t.Definition.Kind != ast.Object }

// Field returns the stored field called name, or nil. It also finds the ID and the password.
func (t *Type) Field(name string) *Field {
	for _, f := range t.Fields {
		if f.Name == name {
			return f
		}
	}
	if t.ID != nil && t.ID.Name == name {
		return t.ID
	}
	if t.Secret != nil && t.Secret.Name == name {
		return t.Secret
	}
	return nil
}

// XIDs returns the fields with @id.
func (t *Type) XIDs() (list []*Field) {
	for _, f := range t.Fields {
		if f.XID {
			list = append(list, f)
		}
	}
	return list
}

// DistanceField is the generated field with the distance of a node that was found by its vector.
const DistanceField = "vector_distance"

// CursorField is the generated field with the position of a node in a list, for the argument after.
const CursorField = "_cursor"

// Embeddings returns the fields with vectors.
func (t *Type) Embeddings() (list []*Field) {
	for _, f := range t.Fields {
		if f.Vector != nil {
			list = append(list, f)
		}
	}
	return list
}

// HasDistance reports whether the type has the generated DistanceField. A field that the schema declares takes precedence.
func (t *Type) HasDistance() bool {
	return len(t.Embeddings()) > 0 && t.Definition.Fields.ForName(DistanceField) == nil
}

// HasID reports whether nodes of the type can be identified.
func (t *Type) HasID() bool { return t.ID != nil || len(t.XIDs()) > 0 }

// HasRef reports whether an input can name or describe a node of the type.
func (t *Type) HasRef() bool { return !t.lacksRef }

// Includes reports whether each node of type other also has type t.
func (t *Type) Includes(other *Type) bool {
	for _, o := range other.Objects {
		found := false
		for _, own := range t.Objects {
			found = found || own == o
		}
		if !found {
			return false
		}
	}
	return len(other.Objects) > 0
}

// Field is a field that is stored in a predicate.
type Field struct {
	Name       string
	Definition *ast.FieldDefinition
	// Owner is the type that declares the field.
	Owner *Type
	// Predicate is the name of the predicate, without ~ and languages.
	Predicate string
	// Named reports whether @dgraph specifies the predicate.
	Named bool
	// Reverse reports whether the field contains the reverse edges.
	Reverse bool
	// Langs contains the languages in order of preference.
	Langs []string
	// Stored is the type of the predicate.
	Stored types.ID
	// Type is the type without lists and exclamation marks. It is String for an ID that another service of a federation assigns.
	Type string
	// Target is the type at the end of an edge; nil for a value.
	Target *Type
	// Enum is the type of an enum value; nil for other values.
	Enum *ast.Definition
	List bool
	// Required reports whether each node has a value.
	Required bool
	// Search contains the arguments of @search, or its default; empty if the field has no filter.
	Search []string
	// XID reports whether the value identifies a node. If InterfaceXID is set, it does so among all types of the interface.
	XID, InterfaceXID bool
	// Inverse is the field that contains the same edges from the other side; nil if there is none.
	Inverse *Field
	// DefaultAdd and DefaultUpdate are the values of @default; nil if there are none.
	DefaultAdd, DefaultUpdate *string
	// Vector contains the options of a vector index; nil without @embedding.
	Vector *Vector
}

// Vector describes a field with @embedding. Index is the text of the vector index, or "".
type Vector struct{ Index string }

// IsPreference reports whether the field shows one of several languages. Such a field is read-only and has no filter.
func (f *Field) IsPreference() bool { return len(f.Langs) > 1 }

// IsWritable reports whether inputs contain the field.
func (f *Field) IsWritable() bool {
	return !f.Reverse && !f.IsPreference() && (f.Target == nil || f.Target.HasRef())
}

// IsExternalID reports whether the field has the type ID, but contains texts that another service of a federation assigns.
func (f *Field) IsExternalID() bool { return f.XID && f.Definition.Type.Name() == "ID" }

// IsOrderable reports whether nodes can be sorted by the field.
func (f *Field) IsOrderable() bool {
	if f.List || f.Target != nil || f.Enum != nil || f.IsPreference() {
		return false
	}
	switch f.Type {
	case "String", "Int", "Int64", "Float", "DateTime":
		return true
	}
	return false
}

// IsNumeric reports whether the field has a sum.
func (f *Field) IsNumeric() bool {
	return f.IsOrderable() && (f.Type == "Int" || f.Type == "Int64" || f.Type == "Float")
}

// IsGeo reports whether the field contains shapes.
func (f *Field) IsGeo() bool { return f.Stored == types.Geo }

// Custom is a field whose value comes from a query of the query language, a remote endpoint or the lambda server.
type Custom struct {
	Name       string
	Definition *ast.FieldDefinition
	Parent     *ast.Definition
	// DQL is the text of a query; empty for other fields.
	DQL string
	// HTTP describes a remote endpoint; nil for other fields.
	HTTP         *HTTP
	IsLambda     bool
	Subscription bool
	// Refusal is the reason why nobody gets the value of the field; nil if there is none.
	Refusal error
}

// HTTP describes a request to a remote endpoint.
type HTTP struct {
	URL, Method, Body, GraphQL    string
	Batch                         bool
	ForwardHeaders, SecretHeaders []string
}
