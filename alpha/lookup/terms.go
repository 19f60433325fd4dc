package lookup

import (
	"context"
	"fmt"
	"slices"
	"unicode/utf8"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting/record"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema/tok"
)

// compileTerms compiles anyofterms, allofterms, anyoftext and alloftext. The tokenizer defines what a word is, so these functions
// need the index even in a filter (docs/dql-facts.md, fact 81). The words of a graph node's values in one language count
// together.
func (b *builder) compileTerms() (condition, error) {
	name, all := tok.Term, b.fn.Name == task.AllOfTerms
	if b.fn.Name == task.AnyOfText || b.fn.Name == task.AllOfText {
		name, all = tok.FullText, b.fn.Name == task.AllOfText
	}
	k, err := b.tokenizer(name)
	index := k
	// A search index contains the tokens of a fulltext index, and can replace it.
	if search, ok := b.p.Tokenizer(tok.Search); ok && err != nil && name == tok.FullText {
		index, err = search, nil
		k, _ = tok.For(name, search.Type())
	}
	if err != nil {
		return condition{}, err
	}
	if len(b.fn.Args) != 1 {
		return condition{}, fmt.Errorf("function '%s' requires 1 argument, but got %d", b.fn.Name, len(b.fn.Args))
	}
	if name == tok.Term && b.fn.Args[0] == "" { // a search without words matches only the empty text, as eq does
		b.fn.Name = task.Eq
		return b.compileEq()
	}
	q := searchText{k: k, text: b.fn.Args[0], byLang: map[string][]string{}}
	return condition{
		maxTested: frontierOfText,
		test: func(vals []record.Posting) (bool, error) {
			return anyLanguage(vals, func(lang string, vals []record.Posting) (bool, error) {
				want, err := q.tokens(lang)
				if err != nil || len(want) == 0 {
					return false, err
				}
				var has []string
				for _, v := range vals {
					if has, err = k.AppendTokens(has, v.Value, lang); err != nil {
						return false, err
					}
				}
				slices.Sort(has)
				return containsWords(k, has, want, all), nil
			})
		},
		search: func(ctx context.Context, _ int) (candidates, bool, error) {
			f, err := b.byTag(ctx, index, func(lang string) (candidates, error) {
				want, err := q.tokens(lang)
				if err != nil {
					return candidates{}, err
				}
				set, err := b.findWords(index, lang, want, all)
				return candidates{matches: set}, err
			})
			return f, true, err
		},
	}, nil
}

// findWords returns the graph nodes with all or any of the tokens, in any of their spellings.
func (b *builder) findWords(k tok.Tokenizer, lang string, tokens []string, all bool) (uidset.Set, error) {
	hasOthers := func(token string) bool { return len(spellings(k, token)) > 1 }
	switch {
	case all && !slices.ContainsFunc(tokens, hasOthers):
		return b.r.intersectTokens(b.p, k, lang, tokens, b.page)
	case !slices.ContainsFunc(tokens, hasOthers):
		return b.r.uniteTokens(b.p, k, lang, tokens, b.page)
	}
	var found uidset.Set
	for i, token := range tokens {
		set, err := b.r.uniteTokens(b.p, k, lang, spellings(k, token), graph.Page{})
		switch {
		case err != nil:
			return set, err
		case all && i > 0:
			found = uidset.And(found, set)
		default:
			found = uidset.Or(found, set)
		}
	}
	return found, nil
}

// containsWords is like containsTokens, but accepts each spelling of a token.
func containsWords(k tok.Tokenizer, has, want []string, all bool) bool {
	for _, token := range want {
		if containsTokens(has, spellings(k, token), false) != all {
			return !all
		}
	}
	return all
}

// spellings returns the tokens that an index can have for a word. A Greek word ends with ς, but the lower case of its capitals ends with σ.
// Stored term indexes have both forms.
func spellings(k tok.Tokenizer, token string) []string {
	if last, size := utf8.DecodeLastRuneInString(token); (last == 'ς' || last == 'σ') && k.Name() == tok.Term {
		return []string{token[:len(token)-size] + "ς", token[:len(token)-size] + "σ"}
	}
	return []string{token}
}

// searchText is the text of a function, tokenized once for each language.
type searchText struct {
	k      tok.Tokenizer
	text   string
	byLang map[string][]string
}

func (q *searchText) tokens(lang string) ([]string, error) {
	if tokens, ok := q.byLang[lang]; ok {
		return tokens, nil
	}
	tokens, err := q.k.AppendTokens(nil, types.OfString(q.text), lang)
	if err != nil {
		return nil, err
	}
	q.byLang[lang] = tokens
	return tokens, nil
}

// anyLanguage groups the values by language. It calls matches for each group until matches returns true. The values of a list
// predicate have no language.
func anyLanguage(
	vals []record.Posting, matches func(lang string, vals []record.Posting) (bool, error),
) (bool, error) {
	for i := range vals {
		n := 1
		for i+n < len(vals) && vals[i+n].Lang == vals[i].Lang {
			n++
		}
		if i > 0 && vals[i-1].Lang == vals[i].Lang {
			continue
		}
		if ok, err := matches(vals[i].Lang, vals[i:i+n]); ok || err != nil {
			return ok, err
		}
	}
	return false, nil
}

// compileNgram compiles ngram. It matches values that contain the stems of the text in sequence. For a text of more than three
// stems, any three adjacent stems suffice. The index contains only pairs of adjacent stems, so matches of three stems must be
// tested.
func (b *builder) compileNgram() (condition, error) {
	k, err := b.tokenizer(tok.Ngram)
	if err != nil {
		return condition{}, err
	}
	if len(b.fn.Args) != 1 {
		return condition{}, fmt.Errorf("function 'ngram' requires 1 argument, but got %d", len(b.fn.Args))
	}
	byLang := map[string]tok.Phrases{}
	in := func(lang string) tok.Phrases {
		p, ok := byLang[lang]
		if !ok {
			p = tok.NewPhrases(b.fn.Args[0], lang)
			byLang[lang] = p
		}
		return p
	}
	return condition{
		maxTested: frontierOfText,
		test: func(vals []record.Posting) (bool, error) {
			for _, v := range vals {
				if in(v.Lang).In(v.Value.Str(), v.Lang) {
					return true, nil
				}
			}
			return false, nil
		},
		search: func(ctx context.Context, _ int) (candidates, bool, error) {
			f, err := b.byTag(ctx, k, func(lang string) (candidates, error) {
				phrases, exact := in(lang).Tokens()
				sets, pg := make([]uidset.Set, len(phrases)), b.pageIf(exact)
				for i, tokens := range phrases {
					if err := b.r.tick.check(ctx); err != nil {
						return candidates{}, err
					}
					var err error
					if sets[i], err = b.r.intersectTokens(b.p, k, lang, tokens, pg); err != nil {
						return candidates{}, err
					}
				}
				if exact {
					return candidates{matches: merge(sets)}, nil
				}
				return candidates{unverified: merge(sets)}, nil
			})
			return f, true, err
		},
	}, nil
}
