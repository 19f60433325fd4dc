package survey

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"dragg/graph/types"
	"dragg/load/internal/record"
	"dragg/mutation/nquad"
	"dragg/schema"
	"dragg/schema/tok"
)

// Keys contains the values of a predicate that identify graph nodes.
type Keys struct {
	Predicate *schema.Predicate
	// IsNew reports whether the database lacks the predicate, and therefore the graph nodes.
	IsNew bool
	All   []Key
}

// Key identifies a graph node.
type Key struct {
	Node  nquad.Node
	Value types.Value
	// Type is the type within which the value is unique, as tables have the same ids; "" if it is unique in the database.
	Type string
	// IsTypeGuessed reports whether Type is only the name of a file.
	IsTypeGuessed bool
}

// nodeKeys collects the graph nodes that may have a key, in the order of the files.
type nodeKeys struct {
	index     map[nquad.Node]int
	all       []nodeKey
	hasValues bool // whether the files contain the key predicate
}

type nodeKey struct {
	node  nquad.Node
	isIRI bool
	own   *ownKey // nil if the files have no value of the key predicate for it
}

type ownKey struct {
	value         record.Statement
	isTypeGuessed bool
}

func (k *nodeKeys) add(st *record.Statement, r *record.Record, cfg *Config) {
	if cfg.KeyPredicate == "" && (cfg.IRIPredicate == "" || st.Origin != nquad.FromRDF) {
		return
	}
	subject := k.find(st.Subject, st, cfg)
	if st.Predicate == cfg.KeyPredicate && st.HasValue() {
		if k.hasValues = true; subject != nil && subject.own == nil {
			subject.own = &ownKey{*st, r.HasGuessedType}
		}
	} else if !st.HasValue() {
		k.find(st.Object, st, cfg)
	}
}

// find returns the entry of a graph node, which may be new. It returns nil if the node needs no key.
func (k *nodeKeys) find(n nquad.Node, st *record.Statement, cfg *Config) *nodeKey {
	isIRI := n.Kind == nquad.Named && st.Origin == nquad.FromRDF && record.IsIRI(n.Name)
	if !isIRI && cfg.KeyPredicate == "" {
		return nil
	}
	if _, isUID := record.UID(n); isUID {
		return nil
	}
	at, ok := k.index[n]
	if !ok {
		if k.index == nil {
			k.index = map[nquad.Node]int{}
		}
		n.Name, at = strings.Clone(n.Name), len(k.all)
		k.index[n], k.all = at, append(k.all, nodeKey{node: n, isIRI: isIRI})
	}
	return &k.all[at]
}

// decideKeys returns the values of the key predicate and the IRIs. If the files lack the key predicate, it receives the names of the nodes.
func (s *Survey) decideKeys() (out []Keys, err error) {
	var keys, iris []Key
	name, without, hasNames := s.cfg.KeyPredicate, 0, !s.nodes.hasValues
	for _, n := range s.nodes.all {
		text := types.OfString(n.node.Name)
		if n.isIRI && s.cfg.IRIPredicate != "" && (name == "" || !hasNames || name == s.cfg.IRIPredicate) {
			iris = append(iris, Key{Node: n.node, Value: text})
			if n.own == nil {
				continue
			}
		}
		switch {
		case n.own != nil:
			k, err := s.ownKey(n)
			if err != nil {
				return nil, err
			}
			keys = append(keys, k)
		case !hasNames || record.IsAnonymous(n.node) || name == s.cfg.IRIPredicate:
			without++
		case n.node.Kind == nquad.Blank:
			keys = append(keys, Key{Node: n.node, Value: types.OfString("_:" + n.node.Name)})
		default:
			keys = append(keys, Key{Node: n.node, Value: text})
		}
	}
	if without > 0 && len(keys)+len(iris) == 0 {
		return nil, fmt.Errorf("no node in the files has a name or a value of %s: give --upsert-predicate a predicate that they have", name)
	} else if without > 0 {
		s.cfg.Notes.Add("%d nodes have no value of %s, so each load creates them again", without, name)
	}
	for _, k := range []struct {
		name, flag string
		all        []Key
		areNames   bool
	}{{name, "--upsert-predicate", keys, hasNames}, {s.cfg.IRIPredicate, "--iri-predicate", iris, true}} {
		if len(k.all) == 0 {
			continue
		}
		u, err := s.keyPredicate(k.name, k.areNames)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", k.flag, err)
		}
		out = append(out, Keys{Predicate: u.def, IsNew: !u.exists, All: k.all})
	}
	return out, nil
}

// ownKey returns the key that a graph node has in the files, in the type of the predicate.
func (s *Survey) ownKey(n nodeKey) (Key, error) {
	u, st := s.usages[s.cfg.KeyPredicate], n.own.value
	if u.def.IsUID() || !slices.Contains([]types.ID{types.Default, types.String, types.Int, types.Float, types.DateTime}, u.def.Type) {
		return Key{}, fmt.Errorf("--upsert-predicate: %s has the type %s, which cannot be a key", u.name, u.def.Type)
	}
	st.Lang = ""
	if err := s.fit(&st, u); err != nil {
		return Key{}, err
	}
	v, err := types.Convert(st.Value, u.def.Type)
	k := Key{Node: n.node, Value: v, IsTypeGuessed: n.own.isTypeGuessed}
	if len(st.Types) > 0 && !u.def.Unique {
		k.Type = st.Types[0]
	}
	return k, err
}

// keyPredicate returns a predicate for keys. If it is new, it gets an index.
func (s *Survey) keyPredicate(name string, hasNames bool) (*usage, error) {
	u, err := s.usage(name)
	if err != nil {
		return nil, err
	}
	if !u.exists && !u.isUsed {
		u.define(types.String, false)
	}
	if u.isUsed = true; hasNames && !u.def.Type.IsString() {
		return nil, fmt.Errorf("%s has the type %s, so it cannot store the names of nodes: choose another predicate", name, u.def.Type)
	}
	if u.exists {
		return u, nil
	}
	if u.def.Type == types.Default {
		u.def.Type = types.String
	}
	index := map[types.ID]string{types.Int: tok.Int, types.Float: tok.Float, types.DateTime: tok.Hour}[u.def.Type]
	u.def.Upsert = true
	return u, s.addIndex(u, cmp.Or(index, tok.Exact))
}
