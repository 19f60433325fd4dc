package txn

import (
	"encoding/binary"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/twpayne/go-geom/encoding/wkb"

	"dragg/alpha/shard"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/mutation/nquad"
)

// With the commit, clients send back the conflict keys and predicates that the responses to their mutations contained. Keys are
// numbers in base 36. Predicates consist of group, namespace and name, joined by dashes (docs/dql-facts.md, fact 125).

func keysToWire(keys []uint64) []string {
	out := make([]string, len(keys))
	for i, k := range keys {
		out[i] = strconv.FormatUint(k, 36)
	}
	return out
}

// keysFromWire parses conflict keys.
func keysFromWire(keys []string) ([]uint64, error) {
	out := make([]uint64, len(keys))
	for i, k := range keys {
		n, err := strconv.ParseUint(k, 36, 64)
		if err != nil {
			return nil, fault.New(fault.Invalid, "invalid conflict key %q of the transaction", k)
		}
		out[i] = n
	}
	return out, nil
}

// predsToWire returns the predicates of the edges with the groups that serve them, in the format of the API.
func predsToWire(st *shard.State, steps [][]graph.Edge) []string {
	seen := map[graph.Predicate]bool{}
	out := []string{}
	for _, edges := range st.Locate(steps) {
		for _, edge := range edges {
			if group, ok := st.Route(edge.Predicate, graph.MaxTimestamp); ok && !seen[edge.Predicate] {
				seen[edge.Predicate] = true
				out = append(out, fmt.Sprintf("%d-%d-%s", group, edge.Predicate.Namespace, edge.Predicate.Name))
			}
		}
	}
	return out
}

// groupsFromWire returns the distinct groups in the predicates that a client sent. These groups served the predicates when the
// transaction wrote to them. It does not matter if a tablet has moved since.
func groupsFromWire(preds []string) ([]uint32, error) {
	out := make([]uint32, 0, 1)
	for _, p := range preds {
		parts := strings.SplitN(p, "-", 3)
		if len(parts) != 3 {
			return nil, fault.New(fault.Invalid, "predicate %q of the transaction does not have the form group-namespace-name", p)
		}
		group, err1 := strconv.ParseUint(parts[0], 10, 32)
		_, err2 := strconv.ParseUint(parts[1], 10, 64)
		if err1 != nil || err2 != nil {
			return nil, fault.New(fault.Invalid, "predicate %q of the transaction does not have the form group-namespace-name", p)
		}
		if !slices.Contains(out, uint32(group)) {
			out = append(out, uint32(group))
		}
	}
	return out, nil
}

// fromWire converts the statements of a mutation that has messages instead of text.
func fromWire(list []*api.NQuad) ([]nquad.Quad, error) {
	out := make([]nquad.Quad, 0, len(list))
	for i, w := range list {
		q, err := quadFromWire(w)
		if err != nil {
			return nil, fmt.Errorf("N-Quad %d: %w", i, err)
		}
		out = append(out, q)
	}
	return out, nil
}

// starText represents a star (*) in messages.
const starText = "_STAR_ALL"

func quadFromWire(w *api.NQuad) (nquad.Quad, error) {
	q := nquad.Quad{Subject: nodeFromWire(w.Subject), Predicate: w.Predicate, Lang: w.Lang}
	if w.Predicate == starText {
		q.Predicate, q.StarPredicate = "*", true
	}
	switch {
	case w.ObjectValue.GetDefaultVal() == starText:
		q.Object = nquad.Node{Kind: nquad.Star}
	case w.ObjectId != "":
		q.Object = nodeFromWire(w.ObjectId)
	case w.ObjectValue != nil:
		v, err := valueFromWire(w.ObjectValue)
		if err != nil {
			return q, err
		}
		q.Value = v
	default:
		return q, fmt.Errorf("no object and no value")
	}
	for _, f := range w.Facets {
		v, err := facetFromWire(f)
		if err != nil {
			return q, fmt.Errorf("facet %s: %w", f.Key, err)
		}
		q.Facets = append(q.Facets, graph.Facet{Key: f.Key, Value: v})
	}
	return q, nil
}

func nodeFromWire(text string) nquad.Node {
	if name, ok := strings.CutPrefix(text, "_:"); ok {
		return nquad.Node{Kind: nquad.Blank, Name: name}
	}
	if name, ok := strings.CutPrefix(text, "uid("); ok && strings.HasSuffix(name, ")") {
		return nquad.Node{Kind: nquad.Variable, Name: strings.TrimSuffix(name, ")")}
	}
	if text == starText {
		return nquad.Node{Kind: nquad.Star}
	}
	return nquad.Node{Kind: nquad.Named, Name: text}
}

func valueFromWire(w *api.Value) (types.Value, error) {
	switch v := w.Val.(type) {
	case *api.Value_DefaultVal:
		return types.OfDefault(v.DefaultVal), nil
	case *api.Value_StrVal:
		return types.OfString(v.StrVal), nil
	case *api.Value_BytesVal:
		return types.OfBinary(string(v.BytesVal)), nil
	case *api.Value_IntVal:
		return types.OfInt(v.IntVal), nil
	case *api.Value_BoolVal:
		return types.OfBool(v.BoolVal), nil
	case *api.Value_DoubleVal:
		return types.OfFloat(v.DoubleVal), nil
	case *api.Value_PasswordVal:
		return types.OfPassword(v.PasswordVal), nil
	case *api.Value_GeoVal:
		g, err := wkb.Unmarshal(v.GeoVal)
		return types.OfGeo(g), err
	case *api.Value_DateVal:
		return timeFromWire(v.DateVal)
	case *api.Value_DatetimeVal:
		return timeFromWire(v.DatetimeVal)
	case *api.Value_BigfloatVal:
		return types.Parse(string(v.BigfloatVal), types.BigFloat)
	case *api.Value_Vfloat32Val:
		return vectorFromWire(v.Vfloat32Val)
	}
	return types.Value{}, fmt.Errorf("unsupported kind of value: %T", w.Val)
}

// timeFromWire decodes the binary format of time.Time.
func timeFromWire(b []byte) (types.Value, error) {
	var t time.Time
	err := t.UnmarshalBinary(b)
	return types.OfTime(t), err
}

func vectorFromWire(b []byte) (types.Value, error) {
	if len(b)%4 != 0 {
		return types.Value{}, fmt.Errorf("a vector of %d bytes does not consist of 32-bit floats", len(b))
	}
	v := make([]float32, len(b)/4)
	for i := range v {
		v[i] = math.Float32frombits(binary.LittleEndian.Uint32(b[4*i:]))
	}
	return types.OfVector(v), nil
}

// facetFromWire decodes a facet, whose value is text or the binary form of its type. If the value is valid text, it is read as
// text: the binary form of a number or time that is likely to occur is never valid text.
func facetFromWire(f *api.Facet) (types.Value, error) {
	id, ok := map[api.Facet_ValType]types.ID{
		api.Facet_STRING: types.String, api.Facet_INT: types.Int, api.Facet_FLOAT: types.Float, api.Facet_BOOL: types.Bool,
		api.Facet_DATETIME: types.DateTime,
	}[f.ValType]
	if !ok {
		return types.Value{}, fmt.Errorf("unknown type %v", f.ValType)
	}
	if v, err := types.Parse(string(f.Value), id); err == nil {
		return v, nil
	}
	switch {
	case id == types.DateTime:
		return timeFromWire(f.Value)
	case id == types.Bool && len(f.Value) <= 1:
		return types.OfBool(len(f.Value) == 1 && f.Value[0] != 0), nil
	case id == types.Bool || len(f.Value) != 8:
		return types.Value{}, fmt.Errorf("%.40q is neither the text of a value of type %s nor its binary form", f.Value, id)
	}
	n := binary.LittleEndian.Uint64(f.Value)
	if id == types.Int {
		return types.OfInt(int64(n)), nil
	}
	return types.OfFloat(math.Float64frombits(n)), nil
}
