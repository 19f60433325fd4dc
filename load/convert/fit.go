package convert

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/mutation"
	"dragg/mutation/nquad"
	"dragg/schema"
	"dragg/schema/tok"
)

// fitter weakens the definition of a predicate until a load accepts all its values. A database can contain values that its own schema
// refuses in a mutation, above all if another site has written them.
type fitter struct {
	p       *schema.JSONPredicate
	def     schema.Predicate // the type and the remaining tokenizers of p
	query   QueryFunc
	notices []string

	vectorLength int                            // components of the first vector
	holders      map[string]map[string]string   // uids by language and value, for the values of a unique predicate that were not yet searched
	heldBytes    int                            // size of these values in a query
	longValues   map[[sha256.Size]byte]struct{} // hashes of the unique values above maxHeldBytes
}

// maxHeldBytes is the size of the values from which on they are searched.
const maxHeldBytes = 32 << 10

// newFitter returns a fitter that changes p, or nil if p accepts all values of its type.
func newFitter(p *schema.JSONPredicate, typ types.ID, query QueryFunc) *fitter {
	if len(p.Tokenizer) == 0 || !p.Unique && !typ.Textual() && typ != types.Any && typ != types.Geo && typ != types.Vector {
		return nil
	}
	f := &fitter{p: p, query: query, holders: map[string]map[string]string{}, longValues: map[[sha256.Size]byte]struct{}{}}
	f.def = schema.Predicate{Name: graph.Predicate{Name: p.Name}, Type: typ}
	for _, name := range p.Tokenizer {
		t, ok := tok.Lookup(name)
		if typ == types.Any {
			t, ok = tok.For(name, typ)
		}
		if ok {
			f.def.Index = append(f.def.Index, t)
		}
	}
	return f
}

// add fits the definition to the value of a statement.
func (f *fitter) add(ctx context.Context, q *nquad.Quad) error {
	v, err := types.Convert(q.Value, f.def.Type)
	if err != nil {
		return nil //nolint:nilerr // no index is the cause, and the load reports the value
	}
	isAny := f.def.Type == types.Any
	for _, t := range mutation.UnfitIndexes(&f.def, v, q.Lang) {
		if isAny && !v.Type().Textual() { // its index skips such a shape
			break
		}
		f.removeIndex(t.Name(), "it cannot contain the value of node "+q.Subject.Name)
	}
	if v.Type() == types.Vector && !isAny && len(f.p.Tokenizer) > 0 {
		if f.vectorLength == 0 {
			f.vectorLength = len(v.Vector())
		}
		if len(v.Vector()) != f.vectorLength {
			f.removeIndex(f.p.Tokenizer[0], "the vector of node "+q.Subject.Name+" has another length than the first")
		}
	}
	if !f.p.Unique {
		return nil
	}
	if isAny {
		return f.addUnique(ctx, q.Subject.Name, q.Lang, f.def.EqArgument(v))
	}
	return f.addUnique(ctx, q.Subject.Name, q.Lang, q.Value.Text())
}

// removeIndex removes a tokenizer. A text gets the index hash instead, so that eq, @upsert and @unique continue to work.
func (f *fitter) removeIndex(name, reason string) {
	f.def.Index = slices.DeleteFunc(slices.Clone(f.def.Index), func(t tok.Tokenizer) bool { return t.Name() == name })
	f.p.Tokenizer = slices.DeleteFunc(f.p.Tokenizer, func(t string) bool { return t == name })
	if f.def.Type.Textual() && !slices.Contains(f.p.Tokenizer, tok.Hash) {
		f.p.Tokenizer = append(f.p.Tokenizer, tok.Hash)
	}
	f.p.Upsert = f.p.Upsert && len(f.p.Tokenizer) > 0
	f.leaveOut("the index "+name, reason)
}

func (f *fitter) leaveOut(part, reason string) {
	f.notices = append(f.notices, fmt.Sprintf("left out %s of predicate %s, because %s; correct the data, and add it again", part,
		f.p.Name, reason))
}

// addUnique notes a value of a unique predicate. Duplicates are found with the index, because all values may not fit into memory.
func (f *fitter) addUnique(ctx context.Context, uid, lang, text string) error {
	if len(text) > maxHeldBytes { // a query may not have space for it
		hash := sha256.Sum256([]byte(lang + "@" + text))
		if _, ok := f.longValues[hash]; ok {
			f.removeUnique(uid)
		}
		f.longValues[hash] = struct{}{}
		return nil
	}
	if f.holders[lang] == nil {
		f.holders[lang] = map[string]string{}
	}
	if other, ok := f.holders[lang][text]; ok && other != uid {
		f.removeUnique(other)
		return nil
	}
	f.holders[lang][text] = uid
	if f.heldBytes += len(text) + len(`"",`); f.heldBytes < maxHeldBytes {
		return nil
	}
	return f.searchHeld(ctx)
}

func (f *fitter) removeUnique(uid string) {
	f.p.Unique, f.p.Upsert = false, true
	f.leaveOut("@unique", "node "+uid+" has the same value as another")
}

// searchHeld removes @unique if a value in holders also belongs to a graph node that is not in holders.
func (f *fitter) searchHeld(ctx context.Context) error {
	defer func() { clear(f.holders); f.heldBytes = 0 }()
	if !f.p.Unique {
		return nil
	}
	for lang, holders := range f.holders {
		values, uids := make([]string, 0, len(holders)), map[string]bool{}
		for text, uid := range holders {
			values, uids[uid] = append(values, strconv.Quote(text)), true
		}
		if lang != "" {
			lang = "@" + lang
		}
		raw, err := f.query(ctx, fmt.Sprintf("{ q(func: eq(<%s>%s, [%s]), first: %d) { uid } }", f.p.Name, lang,
			strings.Join(values, ","), len(uids)+1), 0)
		if err != nil {
			return fmt.Errorf("searching for duplicates: %w", err)
		}
		var result struct{ Q []struct{ UID string } }
		if err := json.Unmarshal(raw, &result); err != nil {
			return err
		}
		for _, n := range result.Q {
			if !uids[n.UID] {
				f.removeUnique(n.UID)
				return nil
			}
		}
	}
	return nil
}
