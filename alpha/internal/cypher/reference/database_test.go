package reference

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/internal/cypher"
	"dragg/alpha/internal/cypher/value"
	"dragg/alpha/internal/transaction"
	"dragg/alpha/txn"
	"dragg/graph"
	"dragg/schema"
	"dragg/systest/embedded"
)

// database is a real database that contains one Graph at a time, with the same uids.
type database struct {
	*embedded.Database
	firstUID graph.UID
}

func newDatabase(t *testing.T) *database {
	t.Helper()
	return useDatabase(t, embedded.ForTest(t))
}

func useDatabase(t *testing.T, db *embedded.Database) *database {
	t.Helper()
	first, err := db.Lease(t.Context(), 100_000)
	must(t, err)
	return &database{db, graph.UID(first)}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func (db *database) newGraph() *Graph { return &Graph{FirstUID: db.firstUID} }

// layout contains the choices of a schema that must not change the result of a statement.
type layout struct {
	// tokenizers contains the indexes for each type of value, such as "exact, term" for "string".
	tokenizers map[string]string
	// directives follow the type of each predicate for relationships, as in "@reverse".
	directives string
	// omitsType reports that a node without labels gets no type if it has a property.
	omitsType bool
	// hasStandIns adds a stand-in for some pairs without a first relationship.
	hasStandIns bool
}

// errUnstorable reports a graph for which the stored formats have no form.
var errUnstorable = errors.New("the graph cannot be stored")

// load replaces the content of the database by g.
func (db *database) load(ctx context.Context, g *Graph, l layout) error {
	schemaText, quads, err := encode(g, l)
	if err != nil {
		return err
	}
	root := access.System(0)
	if err := db.Executor().Alter(ctx, root, &api.Operation{DropAll: true}); err != nil {
		return err
	}
	if schemaText != "" {
		if err := db.Executor().Alter(ctx, root, &api.Operation{Schema: schemaText}); err != nil {
			return err
		}
	}
	if len(quads) > 0 {
		_, err = db.Executor().Execute(ctx, root, &api.Request{CommitNow: true, Mutations: []*api.Mutation{{Set: quads}}}, txn.Options{})
	}
	return err
}

// encoder converts a graph to the input of DQL.
type encoder struct {
	types map[string]string // the type of each predicate
	quads []*api.NQuad
	err   error
}

func encode(g *Graph, l layout) (schemaText string, quads []*api.NQuad, err error) {
	e := encoder{types: map[string]string{}}
	for _, n := range g.Nodes {
		keys, values := n.Properties().Entries()
		labels := n.Labels()
		if len(labels) == 0 && (len(keys) == 0 || !l.omitsType) {
			labels = []string{"dgraph.node"}
		}
		for _, label := range labels {
			e.addValue(n, "dgraph.type", value.OfString(label))
		}
		for i, key := range keys {
			e.addProperty(n, key, values[i])
		}
	}
	for _, r := range g.Relationships {
		e.addRelationship(r)
	}
	if l.hasStandIns {
		e.addStandIns(g)
	}
	for _, name := range slices.Sorted(maps.Keys(e.types)) {
		directives := l.directives
		if e.types[name] != "[uid]" {
			directives = strings.TrimSuffix("@index("+l.tokenizers[strings.Trim(e.types[name], "[]")]+")", "@index()")
		}
		schemaText += fmt.Sprintf("<%s>: %s %s .\n", name, e.types[name], directives)
	}
	return schemaText, e.quads, e.err
}

func (e *encoder) refuse(reason string) {
	if e.err == nil {
		e.err = fmt.Errorf("%w: %s", errUnstorable, reason)
	}
}

func (e *encoder) declare(name, typ string) {
	if old, ok := e.types[name]; ok && old != typ {
		e.refuse("one name with several types")
	}
	if schema.CheckPredicateName(name) != nil {
		e.refuse("a name that no predicate may have")
	}
	e.types[name] = typ
}

func (e *encoder) addProperty(n value.Value, key string, v value.Value) {
	if v.Kind() != value.List {
		e.declare(key, e.addValue(n, key, v))
		return
	}
	list := v.List()
	if len(list) == 0 {
		e.refuse("a list that is no ascending set")
	}
	for i, element := range list {
		if i > 0 && value.Order(list[i-1], element) >= 0 {
			e.refuse("a list that is no ascending set")
		}
		e.declare(key, "["+e.addValue(n, key, element)+"]")
	}
}

// addValue returns the type of the value in a schema.
func (e *encoder) addValue(n value.Value, key string, v value.Value) (typ string) {
	object := &api.Value{}
	switch v.Kind() {
	case value.Bool:
		typ, object.Val = "bool", &api.Value_BoolVal{BoolVal: v.IsTrue()}
	case value.Int:
		typ, object.Val = "int", &api.Value_IntVal{IntVal: v.Int()}
	case value.Float:
		typ, object.Val = "float", &api.Value_DoubleVal{DoubleVal: v.Float()}
	case value.String:
		typ, object.Val = "string", &api.Value_StrVal{StrVal: v.Str()}
	default:
		typ, object.Val = "datetime", &api.Value_DatetimeVal{DatetimeVal: e.datetime(v)}
	}
	e.quads = append(e.quads, &api.NQuad{Subject: n.UID().String(), Predicate: key, ObjectValue: object})
	return typ
}

// datetime returns the binary form of an instant with an offset, and refuses all other values.
func (e *encoder) datetime(v value.Value) []byte {
	if v.Kind() == value.DateTime && v.Instant().ZoneName() == "" {
		if data, err := v.Instant().T.MarshalBinary(); err == nil && v.Instant().T.Year() >= 0 && v.Instant().T.Year() <= 9999 {
			return data
		}
	}
	if v.Kind() == value.List {
		e.refuse("a list on a relationship")
	}
	e.refuse("a temporal or spatial type other than a datetime with an offset")
	return nil
}

func (e *encoder) addRelationship(r value.Value) {
	e.declare(r.Type(), "[uid]")
	start, end := r.Ends()
	quad := &api.NQuad{Subject: start.String(), Predicate: r.Type(), ObjectId: end.String()}
	keys, values := r.Properties().Entries()
	for i, v := range values {
		f := &api.Facet{Key: keys[i]}
		switch v.Kind() {
		case value.Bool:
			f.ValType, f.Value = api.Facet_BOOL, []byte{byte(v.Int())}
		case value.Int:
			f.ValType, f.Value = api.Facet_INT, binary.LittleEndian.AppendUint64(nil, uint64(v.Int()))
		case value.Float:
			f.ValType, f.Value = api.Facet_FLOAT, binary.LittleEndian.AppendUint64(nil, math.Float64bits(v.Float()))
		case value.String:
			f.ValType, f.Value = api.Facet_STRING, []byte(v.Str())
		default:
			f.ValType, f.Value = api.Facet_DATETIME, e.datetime(v)
		}
		quad.Facets = append(quad.Facets, f)
	}
	if r.Further() != 0 {
		uidFacet := func(key string, u graph.UID) *api.Facet {
			return &api.Facet{Key: key, ValType: api.Facet_INT, Value: binary.LittleEndian.AppendUint64(nil, uint64(u))}
		}
		quad.Predicate, quad.ObjectId = schema.FromName(r.Type()), r.Further().String()
		quad.Facets = append(quad.Facets, uidFacet(schema.EndFacet, end))
		e.quads = append(e.quads, &api.NQuad{
			Subject: end.String(), Predicate: schema.ToName(r.Type()), ObjectId: quad.ObjectId,
			Facets: []*api.Facet{uidFacet(schema.StartFacet, start)},
		})
	}
	e.quads = append(e.quads, quad)
}

// addStandIns adds a stand-in in the opposite direction of each further relationship, unless there is an edge.
func (e *encoder) addStandIns(g *Graph) {
	for _, r := range g.Relationships {
		start, end := r.Ends()
		opposite := value.OfRelationship(r.Type(), end, start, value.Value{})
		if r.Further() != 0 && !value.OfList(g.Relationships).Uses(opposite) {
			e.quads = append(e.quads, &api.NQuad{
				Subject: end.String(), Predicate: r.Type(), ObjectId: start.String(),
				Facets: []*api.Facet{{Key: schema.StandInFacet, ValType: api.Facet_BOOL, Value: []byte{1}}},
			})
		}
	}
}

// service returns a service for the database with the given settings.
func (db *database) service(c cypher.Config) *cypher.Service {
	c.Runner, c.Schema = db.Executor().Runner(), db.Executor().SchemaChanger()
	return cypher.New(c)
}

// execute runs a statement with the real executor.
func execute(ctx context.Context, s *cypher.Service, text string, parameters value.Value) (Result, error) {
	var out collector
	request := &cypher.Request{Text: text, Parameters: parameters, Options: transaction.Options{ReadOnly: true}}
	_, err := s.Run(ctx, access.System(0), request, &out)
	return out.result, err
}

// executeWrite runs a statement that may write, as a transaction of its own.
func executeWrite(ctx context.Context, s *cypher.Service, text string) (Result, error) {
	var out collector
	_, err := s.Run(ctx, access.System(0), &cypher.Request{Text: text, Options: transaction.Options{Commits: true}}, &out)
	return out.result, err
}

type collector struct{ result Result }

func (c *collector) Columns(names []string) error {
	c.result.Columns = slices.Clone(names)
	return nil
}

func (c *collector) Hold() error {
	c.result = Result{}
	return nil
}

func (c *collector) Row(_ context.Context, values []value.Value) error {
	c.result.Rows = append(c.result.Rows, slices.Clone(values))
	return nil
}
