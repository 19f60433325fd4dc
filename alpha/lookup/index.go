package lookup

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"dragg/graph"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/posting/uidset"
	"dragg/schema/tok"
)

// errTooWide reports that a regular expression leaves too many candidates to test.
var errTooWide = errors.New("regular expression is too wide-ranging and can't be executed efficiently")

// errNotIndexed reports that a function needs an index that the predicate does not have.
var errNotIndexed = errors.New("is not indexed")

// notIndexed returns the error for a predicate without an index of type typ, or without any index if typ is "".
func notIndexed(p Tablet, typ string) error {
	if typ == "" {
		//lint:ignore ST1005 clients know this text, capital letter included
		return fmt.Errorf("Predicate %s %w", p.Name, errNotIndexed)
	}
	return fmt.Errorf("Attribute %s %w with type %s", p.Name, errNotIndexed, typ)
}

// tokenizer returns the tokenizer of the index with the given name.
func (b *builder) tokenizer(name string) (tok.Tokenizer, error) {
	if k, ok := b.p.Tokenizer(name); ok {
		return k, nil
	}
	return nil, notIndexed(b.p, name)
}

// index returns the first complete index that accept selects, or nil.
func (p Tablet) index(accept func(tok.Tokenizer) bool) tok.Tokenizer {
	for _, k := range p.Index {
		if accept(k) && p.IsBuilt(k) {
			return k
		}
	}
	return nil
}

// indexList returns the graph nodes that have a value with the given token.
func (r *runner) indexList(p Tablet, k tok.Tokenizer, lang, token string) (posting.List, error) {
	r.key = keys.AppendIndex(r.key[:0], p.Incarnation, k.ID(), lang, token)
	l, err := r.view.ListIfStored(r.key)
	if err != nil {
		return posting.List{}, fmt.Errorf("read index %s of %s: %w", k.Name(), p.Name, err)
	}
	return l, nil
}

// intersectTokens returns the graph nodes with all of the tokens, or none if there are no tokens. It may omit those that pg does not need.
func (r *runner) intersectTokens(p Tablet, k tok.Tokenizer, lang string, tokens []string, pg graph.Page) (uidset.Set, error) {
	if len(tokens) == 0 {
		return uidset.Set{}, nil
	}
	if len(tokens) == 1 {
		l, err := r.indexList(p, k, lang, tokens[0])
		return neededFor(pg, l), err
	}
	lists := make([]posting.List, 0, len(tokens))
	for _, token := range tokens {
		l, err := r.indexList(p, k, lang, token)
		if err != nil || l.IsEmpty() {
			return uidset.Set{}, err
		}
		lists = append(lists, l)
	}
	slices.SortFunc(lists, func(a, b posting.List) int { return cmp.Compare(a.Len(), b.Len()) })
	if set, ok := firstInAll(pg, lists); ok {
		return set, nil
	}
	set := lists[0].UIDs()
	for _, l := range lists[1:] {
		if set = uidset.And(set, l.UIDs()); set.IsEmpty() {
			break
		}
	}
	return set, nil
}

// uniteTokens returns the graph nodes with at least one of the tokens. It may omit those that pg does not need.
func (r *runner) uniteTokens(p Tablet, k tok.Tokenizer, lang string, tokens []string, pg graph.Page) (uidset.Set, error) {
	sets := make([]uidset.Set, 0, len(tokens))
	for _, token := range tokens {
		l, err := r.indexList(p, k, lang, token)
		if err != nil {
			return uidset.Set{}, err
		}
		if set := neededFor(pg, l); !set.IsEmpty() {
			sets = append(sets, set)
		}
	}
	return merge(sets), nil
}

// merge is uidset.Or, but returns a single set unchanged, without a copy.
func merge(sets []uidset.Set) uidset.Set {
	switch len(sets) {
	case 0:
		return uidset.Set{}
	case 1:
		return sets[0]
	}
	return uidset.Or(sets...)
}

// languages returns the language tags to search an index for. These are the tags of the function or, if it matches any
// language, all tags in the index, which cost one seek each.
func (b *builder) languages(ctx context.Context, k tok.Tokenizer) (tags []string, err error) {
	if !b.tags.anyTag {
		return b.tags.tags, nil
	}
	prefix := keys.IndexPrefix(b.p.Incarnation, k.ID())
	it := b.r.view.Scan(prefix, keys.PrefixEnd(prefix))
	defer func() {
		if e := it.Close(); err == nil {
			err = e
		}
	}()
	for it.Next() {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		key, err := keys.Parse(it.Key())
		if err != nil {
			return nil, fmt.Errorf("index %s of %s: %w", k.Name(), b.p.Name, err)
		}
		tags = append(tags, key.Lang)
		it.SeekGE(keys.PrefixEnd(keys.IndexLangPrefix(b.p.Incarnation, k.ID(), key.Lang)))
	}
	return tags, nil
}

// byTag runs search for each language and returns the union.
func (b *builder) byTag(
	ctx context.Context, k tok.Tokenizer, search func(lang string) (candidates, error),
) (candidates, error) {
	tags, err := b.languages(ctx, k)
	if err != nil {
		return candidates{}, err
	}
	if len(tags) == 1 {
		return search(tags[0])
	}
	var sure, maybe []uidset.Set
	for _, tag := range tags {
		f, err := search(tag)
		if err != nil {
			return candidates{}, err
		}
		sure, maybe = append(sure, f.matches), append(maybe, f.unverified)
	}
	return candidates{matches: merge(sure), unverified: merge(maybe)}, nil
}

// span is a range of index tokens. lo is inclusive.
type span struct {
	lo, hi      string
	unbounded   bool // no upper bound
	hiExclusive bool // hi is exclusive
	// testEnds reports that the values with the tokens lo and hi must be tested: values outside of the range can have the same
	// tokens.
	testEnds bool
}

// keyBounds returns the range of index keys for a span in one language: from is inclusive, to is exclusive. prefix is the part of these
// keys before the token.
func (b *builder) keyBounds(k tok.Tokenizer, lang string, s span) (prefix, from, to []byte) {
	prefix = keys.IndexLangPrefix(b.p.Incarnation, k.ID(), lang)
	from, to = append(bytes.Clone(prefix), s.lo...), keys.PrefixEnd(prefix)
	if !s.unbounded {
		to = append(bytes.Clone(prefix), s.hi...)
		if !s.hiExclusive {
			to = append(to, 0)
		}
	}
	return prefix, from, to
}

// uidsPerKey is the number of uids that can be added to a union in about the time that it takes to read one index key.
const uidsPerKey = 1024

// within returns the graph nodes with tokens in a span, in one language. It subtracts its cost in keys from budget, and returns false if
// the budget is exhausted.
func (b *builder) within(
	ctx context.Context, k tok.Tokenizer, lang string, s span, budget *int,
) (f candidates, ok bool, err error) {
	var sure, maybe uidset.Builder
	prefix, from, to := b.keyBounds(k, lang, s)
	err = b.r.view.EachList(ctx, from, to, false, func(key []byte, l posting.List) bool {
		token, union, pg := key[len(prefix):], &sure, b.page
		if s.testEnds && (string(token) == s.lo || !s.unbounded && string(token) == s.hi) {
			union, pg = &maybe, graph.Page{}
		}
		if *budget -= 1 + min(l.Len(), pageEnd(pg))/uidsPerKey; *budget < 0 {
			return false
		}
		union.AddSet(neededFor(pg, l))
		return true
	})
	if err != nil {
		return candidates{}, false, fmt.Errorf("scan index %s of %s: %w", k.Name(), b.p.Name, err)
	}
	if *budget < 0 {
		return candidates{}, false, nil
	}
	return candidates{matches: sure.Set(), unverified: maybe.Set()}, true, nil
}
