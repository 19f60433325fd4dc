package live

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"dragg/graph/types"
	"dragg/load/internal/survey"
	"dragg/mutation/nquad"
	"dragg/schema"
	"dragg/schema/tok"
)

// storedNode is a graph node of the database that has a key.
type storedNode struct {
	uid   uint64
	types []string
}

// identify gives the graph nodes with a key the uids of the stored nodes with this key. It stores the keys of the others before any data,
// so that a repeated load finds all nodes that an interrupted one has written to.
func (l *loader) identify(ctx context.Context, p *part) error {
	for _, keys := range p.result.Keys {
		stored := map[string][]storedNode{}
		if _, isNewDatabase := l.client.(QuadWriter); !isNewDatabase {
			if err := l.findStored(ctx, keys, stored); err != nil {
				return fmt.Errorf("cannot find the nodes by %s: %w", keys.Predicate.Name.Name, err)
			}
		}
		missing, err := l.match(p, keys, stored)
		if err != nil {
			return err
		}
		if err := l.withWorkers(ctx, func(ctx context.Context) error { return l.addKeys(ctx, p, keys.Predicate, missing) }); err != nil {
			return err
		}
	}
	p.result.Keys = nil
	return nil
}

// match sets the uids of the graph nodes that are stored, and returns the keys of the others.
func (l *loader) match(p *part, keys survey.Keys, stored map[string][]storedNode) (missing []survey.Key, err error) {
	if len(stored) == 0 {
		return keys.All, nil
	}
	hasOneType := !slices.ContainsFunc(keys.All, func(k survey.Key) bool { return k.Type != keys.All[0].Type })
	matched := map[uint64]bool{}
	for _, k := range keys.All {
		all := stored[k.Value.Text()]
		found := slices.DeleteFunc(slices.Clone(all), func(n storedNode) bool {
			return k.Type != "" && len(n.types) > 0 && !slices.Contains(n.types, k.Type)
		})
		if len(found) == 0 && len(all) > 0 && k.IsTypeGuessed && hasOneType && p.known.Types[k.Type] == nil {
			if found = all; k.Value.Type() != types.String && !p.fitsType(k.Type, all[0].types) {
				return nil, fmt.Errorf("a node of the type %s has the key %s %s, but the rows have other columns: "+
					"update such nodes with --type %[1]s, or keep the rows apart with --type %[4]s",
					all[0].types[0], keys.Predicate.Name.Name, k.Value.Text(), k.Type)
			}
		}
		switch len(found) {
		case 0:
			missing = append(missing, k)
		case 1:
			matched[found[0].uid] = true
			l.xids.set(p.appendID(nil, k.Node), found[0].uid)
			if len(l.xids.block) > maxBatchBytes {
				err = l.xids.flush()
			}
		default:
			err = fmt.Errorf("%s is no key, because the nodes %#x and %#x both have the value %.100q: merge them, or choose another predicate",
				keys.Predicate.Name.Name, found[0].uid, found[1].uid, k.Value.Text())
		}
		if err != nil {
			return nil, err
		}
	}
	l.counters.matched.Add(int64(len(matched)))
	return missing, nil
}

// fitsType reports whether one of the stored types has all fields of a new type.
func (p *part) fitsType(name string, stored []string) bool {
	at := slices.IndexFunc(p.result.New.Types, func(t *schema.Type) bool { return t.Name == name })
	return at >= 0 && slices.ContainsFunc(stored, func(other string) bool {
		def := p.known.Types[other]
		return def != nil && !slices.ContainsFunc(p.result.New.Types[at].Fields, func(f string) bool { return !slices.Contains(def.Fields, f) })
	})
}

// addKeys stores keys. Graph nodes of the files that have the same key become one.
func (l *loader) addKeys(ctx context.Context, p *part, def *schema.Predicate, keys []survey.Key) error {
	type identity struct{ value, typ string }
	first, merged := map[identity]nquad.Node{}, 0
	for _, k := range keys {
		if text := k.Value.Text(); text != k.Node.Name { // names are unique
			if other, ok := first[identity{text, k.Type}]; ok {
				l.xids.set(p.appendID(nil, k.Node), l.xids.ids.get(p.appendID(nil, other)))
				merged++
				continue
			}
			first[identity{text, k.Type}] = k.Node
		}
		quads := []nquad.Quad{{Subject: k.Node, Predicate: def.Name.Name, Value: k.Value}}
		if k.Type != "" {
			quads = slices.Insert(quads, 0, nquad.Quad{Subject: k.Node, Predicate: schema.TypePredicate, Value: types.OfString(k.Type)})
		}
		for i := range quads {
			if err := l.add(ctx, p, &quads[i], nil); err != nil {
				return err
			}
		}
	}
	if merged > 0 {
		l.note("%d nodes in the files have the same %s as an earlier one, and update it", merged, def.Name.Name)
	}
	return nil
}

// Sizes of the queries for keys.
const (
	keysPerQuery  = 1000
	keyQueryBytes = 256 << 10
	nodesPerPage  = 20_000
)

// findStored adds the stored graph nodes that have one of the keys. Without a suitable index, it reads all values of the predicate.
func (l *loader) findStored(ctx context.Context, keys survey.Keys, stored map[string][]storedNode) error {
	def := keys.Predicate
	if keys.IsNew { // or hidden from the user
		var visible schema.JSON
		err := l.query(ctx, fmt.Sprintf("schema(pred: [<%s>]) { type }", def.Name.Name), &visible)
		if err == nil && len(visible.Predicates) == 0 {
			err = errors.New("you may not read this predicate: ask for the permission, or change --upsert-predicate or --iri-predicate")
		}
		return err
	}
	hasIndex := slices.ContainsFunc(def.TokenizerNames(), func(n string) bool { return n == tok.Exact || n == tok.Hash || n == tok.Int })
	for after := uint64(0); !hasIndex; {
		last, err := l.readKeys(ctx, def, fmt.Sprintf("has(<%s>), first: %d, after: %#x", def.Name.Name, nodesPerPage, after), stored)
		if after = last; err != nil || last == 0 {
			return err
		}
	}
	var list []byte
	for i, k := range keys.All {
		list = append(types.AppendQuoted(list, k.Value.Text()), ',')
		if (i+1)%keysPerQuery != 0 && len(list) < keyQueryBytes && i < len(keys.All)-1 {
			continue
		}
		if _, err := l.readKeys(ctx, def, fmt.Sprintf("eq(<%s>, [%s])", def.Name.Name, list[:len(list)-1]), stored); err != nil {
			return err
		}
		list = list[:0]
	}
	return nil
}

// readKeys adds the graph nodes that a function finds. It returns the last uid, or 0.
func (l *loader) readKeys(
	ctx context.Context, def *schema.Predicate, root string, stored map[string][]storedNode,
) (last uint64, err error) {
	var found struct {
		Q []struct {
			UID   string
			Key   json.RawMessage
			Types []string
		}
	}
	if err := l.query(ctx, fmt.Sprintf("{ q(func: %s) { uid key: <%s> types: dgraph.type } }", root, def.Name.Name), &found); err != nil {
		return 0, err
	}
	for _, n := range found.Q {
		if last, err = strconv.ParseUint(n.UID, 0, 64); err != nil {
			return 0, err
		}
		values := []json.RawMessage{n.Key}
		if strings.HasPrefix(string(n.Key), "[") {
			values = nil // otherwise, Unmarshal would write the first element into n
			if err := json.Unmarshal(n.Key, &values); err != nil {
				return 0, err
			}
		}
		for _, raw := range values {
			text := string(raw)
			_ = json.Unmarshal(raw, &text) // a number remains as it is
			v, err := types.Parse(text, def.Type)
			if err == nil && !slices.ContainsFunc(stored[v.Text()], func(other storedNode) bool { return other.uid == last }) {
				stored[v.Text()] = append(stored[v.Text()], storedNode{last, n.Types})
			}
		}
	}
	return last, nil
}
