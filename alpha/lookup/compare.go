package lookup

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"dragg/graph/types"
	"dragg/posting"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema/tok"
)

// Maximum sizes of a frontier for which testing the values of its nodes is cheaper than searching an index. A test reads one
// posting list per graph node. A search reads few lists, but they may be long.
const (
	frontierOfValues = 32  // comparing values is cheap
	frontierOfText   = 16  // tokenizing a value is expensive
	frontierOfRange  = 256 // reading a range of an index costs more than finding single tokens
)

// parseValues parses the arguments as values of the predicate's type.
func (b *builder) parseValues() ([]types.Value, error) {
	vals := make([]types.Value, len(b.fn.Args))
	for i, arg := range b.fn.Args {
		if b.p.Type == types.Password {
			continue // the caller refuses to compare passwords; hashing the argument would be slow
		}
		v, err := types.Parse(arg, b.p.Type)
		if err != nil {
			return nil, fmt.Errorf("%s(%s): %w", b.fn.Name, b.p.Name, err)
		}
		vals[i] = v
	}
	return vals, nil
}

// compileEq compiles eq(pred, v...). A graph node matches if one of its values equals one of the arguments (docs/dql-facts.md, facts
// 66 and 86).
func (b *builder) compileEq() (condition, error) {
	if len(b.fn.Args) == 0 {
		return condition{}, errors.New("eq expects atleast 1 argument")
	}
	if b.p.Type == types.Any {
		return b.compileAnyEq()
	}
	want, err := b.parseValues()
	if err != nil {
		return condition{}, err
	}
	k := b.p.index(lossless)
	if k == nil {
		k = b.p.index(func(k tok.Tokenizer) bool { return k.Name() != tok.Trigram && k.Name() != tok.Geo })
	}
	switch {
	case b.root && k == nil:
		return condition{}, notIndexed(b.p, "")
	case !types.Comparable(b.p.Type) && b.p.Type != types.Bool:
		return condition{}, fmt.Errorf("eq(%s): values of type %s cannot be compared", b.p.Name, b.p.Type)
	}
	c := condition{test: anyValue(oneOf(want)), maxTested: frontierOfValues}
	if k == nil {
		return c, nil
	}
	tokens := make([][]string, 0, len(want))
	for _, v := range want {
		toks, err := k.AppendTokens(nil, v, "")
		switch {
		case errors.Is(err, tok.ErrTooLarge) || slices.ContainsFunc(toks, mayBeUnindexed):
			toks, c.scan = nil, true // only another site can have written such a value, which is not in the index
		case err != nil:
			return condition{}, err
		case len(toks) == 0:
			c.scan = true // an empty value, or one with only stop words, is not in the index
		}
		tokens = append(tokens, toks)
	}
	c.search = func(ctx context.Context, _ int) (candidates, bool, error) {
		f, err := b.byTag(ctx, k, func(lang string) (candidates, error) { return b.searchValues(ctx, k, lang, want, tokens) })
		if errors.Is(err, errNoTokens) {
			return candidates{}, false, nil
		}
		return f, true, err
	}
	return c, nil
}

// errNoTokens reports that a value is not in the index of a language, because it has only stop words of that language.
var errNoTokens = errors.New("the value has no tokens")

// searchSingleValue is a fast path for the most frequent function: eq of one value at the root, with a lossless index. It returns false
// for other functions and for invalid arguments.
func (r *runner) searchSingleValue(t *task.Task, p Tablet) (set uidset.Set, ok bool, err error) {
	if !t.Root || t.Func.Name != task.Eq || len(t.Func.Args) != 1 || len(t.Langs) > 0 || !p.Exists || p.Type == types.Any {
		return uidset.Set{}, false, nil
	}
	k := p.index(lossless)
	if k == nil {
		return uidset.Set{}, false, nil
	}
	v, err := types.Parse(t.Func.Args[0], p.Type)
	if err != nil {
		return uidset.Set{}, false, nil
	}
	tokens, err := k.AppendTokens(make([]string, 0, 1), v, "")
	if err != nil || len(tokens) != 1 || mayBeUnindexed(tokens[0]) {
		return uidset.Set{}, false, nil
	}
	l, err := r.indexList(p, k, "", tokens[0])
	if err != nil {
		return uidset.Set{}, false, err
	}
	return page(neededFor(t.Page, l), t.Page), true, nil
}

// mayBeUnindexed reports whether a token is too long for an index key in some language.
func mayBeUnindexed(token string) bool { return len(token) > posting.MaxTokenBytes }

// lossless reports whether different values have different tokens in an index.
func lossless(k tok.Tokenizer) bool { return !k.Lossy() }

// mergedAtOnce is the maximum number of uid sets that searchValues merges in one step.
const mergedAtOnce = 1024

// searchValues searches an index in one language. tokens[i] are the tokens of values[i]; the result has the graph nodes with all tokens
// of at least one value.
func (b *builder) searchValues(
	ctx context.Context, k tok.Tokenizer, lang string, values []types.Value, tokens [][]string,
) (candidates, error) {
	sets := make([]uidset.Set, 0, len(tokens))
	for i, toks := range tokens {
		if err := b.r.tick.check(ctx); err != nil {
			return candidates{}, err
		}
		if lang != "" && (k.Name() == tok.FullText || k.Name() == tok.Search || k.Name() == tok.Ngram) {
			var err error
			if toks, err = k.AppendTokens(nil, values[i], lang); err != nil {
				return candidates{}, err
			}
			if len(toks) == 0 {
				return candidates{}, errNoTokens
			}
		}
		set, err := b.r.intersectTokens(b.p, k, lang, toks, b.pageIf(!k.Lossy()))
		if err != nil {
			return candidates{}, err
		}
		if !set.IsEmpty() {
			sets = append(sets, set)
		}
		if len(sets) == mergedAtOnce { // merge now, so that ctx is checked between merges
			sets = append(sets[:0], merge(sets))
		}
	}
	if k.Lossy() {
		return candidates{unverified: merge(sets)}, nil
	}
	return candidates{matches: merge(sets)}, nil
}

// oneOf returns a test for the arguments of eq. It compares a value with each argument if there are few, and otherwise looks up
// its fingerprint.
func oneOf(list []types.Value) func(types.Value) (bool, error) {
	const few = 8
	if len(list) <= few {
		return func(v types.Value) (bool, error) { return contains(list, v), nil }
	}
	by := make(map[uint64][]types.Value, len(list))
	for _, v := range list {
		f := types.Fingerprint(v)
		by[f] = append(by[f], v)
	}
	return func(v types.Value) (bool, error) { return contains(by[types.Fingerprint(v)], v), nil }
}

func contains(list []types.Value, v types.Value) bool {
	for _, w := range list {
		if types.Equal(v, w) {
			return true
		}
	}
	return false
}

// compileInequality compiles le, lt, ge, gt and between (docs/dql-facts.md, facts 80, 87 and 89).
func (b *builder) compileInequality() (condition, error) {
	wantArgs := 1
	if b.fn.Name == task.Between {
		wantArgs = 2
	}
	if len(b.fn.Args) != wantArgs {
		return condition{}, fmt.Errorf("%s expects only %d argument, but got %d",
			b.fn.Name, wantArgs, len(b.fn.Args))
	}
	if b.p.Type == types.Any {
		return b.compileAnyInequality()
	}
	bounds, err := b.parseValues()
	if err != nil {
		return condition{}, err
	}
	k := b.p.index(tok.Tokenizer.Sortable)
	switch {
	case b.root && k == nil && !b.p.Indexed():
		return condition{}, notIndexed(b.p, "")
	case b.root && k == nil:
		return condition{}, fmt.Errorf("attribute: %s does not have proper index for comparison", b.p.Name)
	case !types.Comparable(b.p.Type):
		return condition{}, fmt.Errorf("%s(%s): values of type %s have no order", b.fn.Name, b.p.Name, b.p.Type)
	}
	c := condition{test: anyValue(func(v types.Value) (bool, error) { return inRange(b.fn.Name, v, bounds) })}
	c.maxTested, c.isRange = frontierOfRange, true
	if k == nil {
		return c, nil
	}
	s, empty, err := newSpan(k, b.fn.Name, bounds)
	if err != nil {
		return condition{}, err
	}
	c.search = func(ctx context.Context, budget int) (candidates, bool, error) {
		if empty {
			return candidates{}, true, nil
		}
		if b.topN.N > 0 && !b.p.Lang && !b.p.List {
			f, err := b.topInSpan(ctx, k, s)
			return f, true, err
		}
		done := true
		f, err := b.byTag(ctx, k, func(lang string) (candidates, error) {
			f, ok, err := b.within(ctx, k, lang, s, &budget)
			done = done && ok
			return f, err
		})
		return f, done, err
	}
	return c, nil
}

// inRange reports whether v is in the range of an inequality.
func inRange(fn task.FuncName, v types.Value, bounds []types.Value) (bool, error) {
	c, err := types.Compare(v, bounds[0])
	if err != nil {
		return false, err
	}
	if fn != task.Between {
		return ordered(fn, c), nil
	}
	if c < 0 {
		return false, nil
	}
	c, err = types.Compare(v, bounds[1])
	return err == nil && c <= 0, err
}

// newSpan returns the range of index tokens for an inequality, and whether it is empty.
func newSpan(k tok.Tokenizer, fn task.FuncName, bounds []types.Value) (s span, empty bool, err error) {
	first, truncated, err := boundToken(k, bounds[0])
	if err != nil {
		return span{}, false, err
	}
	s.testEnds = k.Lossy() || truncated
	switch fn {
	case task.Between:
		last, truncated, err := boundToken(k, bounds[1])
		if err != nil {
			return span{}, false, err
		}
		s.lo, s.hi, s.testEnds = first, last, s.testEnds || truncated
		c, err := types.Compare(bounds[0], bounds[1])
		return s, c > 0, err
	case task.Ge, task.Gt:
		s.lo, s.unbounded = first, true
		if fn == task.Gt && !s.testEnds {
			s.lo += "\x00" // the next token in byte order
		}
	default:
		s.hi, s.hiExclusive = first, fn == task.Lt && !s.testEnds
	}
	return s, false, nil
}

// boundToken returns the index token of v, a bound of an inequality. If the token is too long for an index, it is shortened and
// truncated is true. Values with exactly the truncated token may be on either side of the bound, and must be tested. All other
// tokens compare with the truncated token as with the full one.
func boundToken(k tok.Tokenizer, v types.Value) (token string, truncated bool, err error) {
	tokens, err := k.AppendTokens(nil, v, "")
	if errors.Is(err, tok.ErrTooLarge) && k.Name() == tok.Exact {
		return v.Str()[:tok.MaxToken], true, nil
	}
	if err != nil {
		return "", false, err
	}
	return tokens[0], false, nil
}
