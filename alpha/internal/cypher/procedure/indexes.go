package procedure

import (
	"hash/crc32"
	"regexp"
	"slices"
	"strings"

	"dragg/alpha/internal/cypher/index"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
	"dragg/schema"
)

func indexProcedures() []*Procedure {
	const text, list, number = value.Strings, value.Lists, value.Ints
	seconds := optional("timeOutSeconds", number, value.OfInt(300))
	kind := []Field{optional("kind", text, value.OfString("all"))}
	indexes := slices.Concat(fields(number, "id"), fields(text, "name", "state"), fields(value.Floats, "populationPercent"),
		fields(text, "type", "entityType"), fields(list, "labelsOrTypes", "properties"), fields(text, "indexProvider", "owningConstraint"),
		fields(value.Instants, "lastRead"), fields(number, "readCount"),
		details(fields(value.Instants, "trackedSince"), fields(value.Maps, "options"), fields(text, "failureMessage", "createStatement")))
	constraints := slices.Concat(fields(number, "id"), fields(text, "name", "type", "entityType"), fields(list, "labelsOrTypes", "properties"),
		fields(text, "ownedIndex", "propertyType"), details(fields(value.Maps, "options"), fields(text, "createStatement")))
	return []*Procedure{
		{Name: "show indexes", Args: kind, Results: indexes, Call: showIndexes},
		{Name: "show constraints", Args: kind, Results: constraints, Call: showConstraints},
		{
			Name: "db.awaitIndexes", Description: "Fails if an index is damaged. It need not wait, because CREATE INDEX does.",
			Args: []Field{seconds},
			Call: func(c *Context, _ []value.Value, _ Emit) error {
				return checkIndexes(c, index.Declared(c.Graph.Schema)...)
			},
		},
		{
			Name: "db.awaitIndex", Description: "Fails if an index is missing or damaged. It need not wait, because CREATE INDEX does.",
			Args: append(fields(text, "indexName"), seconds), Call: awaitIndex,
		},
		{
			Name: "db.index.fulltext.awaitEventuallyConsistentIndexRefresh", Description: "Does nothing, because indexes are always current.",
			Call: func(*Context, []value.Value, Emit) error { return nil },
		},
	}
}

func indexID(x *index.Index) value.Value {
	return value.OfInt(int64(crc32.ChecksumIEEE([]byte(x.Name))))
}

func indexType(x *index.Index) string {
	if x.IsConstraint() {
		return "RANGE"
	}
	return strings.ToUpper(x.Kind)
}

// coverage returns the columns entityType, labelsOrTypes and properties.
func coverage(x *index.Index) (entity, labels, keys value.Value) {
	entity = value.OfString("NODE")
	if x.IsForRelationships {
		entity = value.OfString("RELATIONSHIP")
	}
	if x.Labels != nil {
		labels = value.OfStrings(x.Labels)
	}
	if x.Fields != nil {
		keys = value.OfStrings(x.Keys())
	}
	return entity, labels, keys
}

// definition returns the columns indexProvider, options and createStatement. Tools recognize the providers of Neo4j.
func definition(x *index.Index) (provider, options, statement value.Value) {
	name := map[string]string{index.Lookup: "token-lookup-1.0", schema.NamedText: "text-2.0", schema.NamedVector: "vector-2.0"}[x.Kind]
	if name == "" {
		name = strings.ToLower(indexType(x)) + "-1.0"
	}
	if text := x.Statement(); text != "" {
		statement = value.OfString(text)
	}
	provider = value.OfString(name)
	return provider, value.OfSortedMap([]string{"indexConfig", "indexProvider"}, []value.Value{x.Config(), provider}), statement
}

func showIndexes(c *Context, args []value.Value, emit Emit) error {
	of, null, kind := value.OfString, value.Value{}, strings.ToUpper(args[0].Str())
	if !slices.Contains([]string{"ALL", "RANGE", "TEXT", "POINT", "LOOKUP", "FULLTEXT", "VECTOR"}, kind) {
		return status.New(status.Syntax, "there are no %.40s indexes: write RANGE, TEXT, POINT, LOOKUP, FULLTEXT or VECTOR", kind)
	}
	for _, x := range index.All(c.Graph.Schema) {
		if x.IsConstraint() && !x.IsDeclared() || kind != "ALL" && kind != indexType(x) { // the tokenizers of @unique have their own rows
			continue
		}
		state, reason := x.State(c.Graph.Schema)
		percent, owner := 0.0, null
		if state == index.Online {
			percent = 100
		}
		if x.IsConstraint() {
			owner = of(x.Name)
		}
		entity, labels, keys := coverage(x)
		provider, options, statement := definition(x)
		if err := emit(indexID(x), of(x.Name), of(state), value.OfFloat(percent), of(indexType(x)), entity, labels, keys, provider, owner,
			null, null, null, options, of(reason), statement); err != nil {
			return err
		}
	}
	return nil
}

var constraintKinds = regexp.MustCompile(
	`^(?:all|(node |rel |relationship )?(?:property )?(unique|uniqueness|exist|existence|key|type))$`)

func showConstraints(c *Context, args []value.Value, emit Emit) error {
	kind := constraintKinds.FindStringSubmatch(args[0].Str())
	if kind == nil {
		return status.New(status.Syntax, "there are no %.40s constraints: write UNIQUENESS, or no kind", args[0].Str())
	}
	if strings.HasPrefix(kind[1], "rel") || kind[2] != "" && !strings.HasPrefix(kind[2], "unique") {
		return nil
	}
	for _, x := range index.All(c.Graph.Schema) {
		if !x.IsConstraint() {
			continue
		}
		var owned, propertyType value.Value
		if x.IsDeclared() {
			owned = value.OfString(x.Name)
		}
		entity, labels, keys := coverage(x)
		_, options, statement := definition(x)
		err := emit(indexID(x), value.OfString(x.Name), value.OfString("UNIQUENESS"), entity, labels, keys, owned,
			propertyType, options, statement)
		if err != nil {
			return err
		}
	}
	return nil
}

func awaitIndex(c *Context, args []value.Value, _ Emit) error {
	for _, x := range index.All(c.Graph.Schema) {
		if x.Name == args[0].Str() {
			return checkIndexes(c, x)
		}
	}
	return status.New(index.NotFound, "there is no index %.100s: SHOW INDEXES lists the names", args[0])
}

// checkIndexes returns an error if one of some indexes has failed. One that is being built gives the right results, only more slowly.
func checkIndexes(c *Context, list ...*index.Index) error {
	for _, x := range list {
		if state, reason := x.State(c.Graph.Schema); state == index.Failed {
			return status.New(status.ProcedureFailed, "the index %.100s has failed, because %s", x.Name, reason)
		}
	}
	return nil
}
