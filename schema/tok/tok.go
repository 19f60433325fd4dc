// Package tok converts values to index tokens, and the texts of queries to the tokens to search for.
//
// A token does not identify its tokenizer; posting/keys adds the ID of the tokenizer and the language to the key. Tokens of a
// sortable tokenizer have the same bytewise order as their values. Tokens are on disk, so a tokenizer with different tokens
// needs a new ID and an index build.
//
// The only state of the package is the full-text analyzers, which are created on first use. All functions are safe for concurrent
// use.
package tok

import (
	"errors"
	"fmt"
	"slices"

	"dragg/graph/types"
)

// Tokenizer converts a value to the tokens under which an index stores it. Tokenizers are stateless and safe for concurrent
// use. Tokenizers with equal IDs are the same.
type Tokenizer interface {
	// Name returns the name in schema text, such as "term".
	Name() string
	// ID returns the byte that identifies the tokenizer in index keys. It is on disk and must never be changed or reused.
	ID() byte
	// Type returns the type of the accepted values. types.String includes types.Default, and types.Any all types.
	Type() types.ID
	// Sortable reports whether tokens have the same bytewise order as their values, so that the index supports inequalities and
	// sorting. Different values of a lossy tokenizer may have equal tokens.
	Sortable() bool
	// Lossy reports whether different values may share a token, so that a match must be checked against the stored value.
	Lossy() bool
	// AppendTokens appends the distinct tokens of v to dst. lang is the language tag of the value, or "" if it has none; only
	// fulltext, ngram and search use it. It returns an error if the type of v is not accepted, ErrTooLarge if a token is longer than
	// MaxToken, and geo.ErrUnsupportedKind for unsupported shapes.
	AppendTokens(dst []string, v types.Value, lang string) ([]string, error)
}

// MaxToken is the maximum length of a token in bytes (docs/dql-facts.md, fact 113).
const MaxToken = 65_000

// ErrTooLarge means that a token of the value does not fit into an index key.
var ErrTooLarge = errors.New("value in the mutation is too large for the index")

// Names of the tokenizers in schema text.
const (
	Int      = "int"
	Float    = "float"
	BigFloat = "bigfloat"
	Bool     = "bool"
	Year     = "year"
	Month    = "month"
	Day      = "day"
	Hour     = "hour"
	Exact    = "exact"
	Hash     = "hash"
	SHA256   = "sha256"
	Term     = "term"
	FullText = "fulltext"
	Trigram  = "trigram"
	Ngram    = "ngram"
	Geo      = "geo"
	Search   = "search"
	Value    = "value"
)

// builtin implements Tokenizer for every tokenizer of the package.
type builtin struct {
	name            string
	id              byte
	typ             types.ID
	sortable, lossy bool
	tokens          func(dst []string, v types.Value, lang string) ([]string, error)
}

// infallible adds an error result to a tokenizer function that cannot fail.
func infallible(tokens func([]string, types.Value, string) []string) func([]string, types.Value, string) ([]string, error) {
	return func(dst []string, v types.Value, lang string) ([]string, error) { return tokens(dst, v, lang), nil }
}

// builtins returns all tokenizers. The IDs are on disk. Lookup returns the first one with a name.
func builtins() []*builtin {
	return withAnyVariants([]*builtin{
		{Int, 1, types.Int, true, false, infallible(intTokens)},
		{Float, preciseFloatID, types.Float, true, false, infallible(preciseFloatTokens)},
		{BigFloat, preciseBigFloatID, types.BigFloat, true, true, infallible(preciseBigFloatTokens)},
		{Float, coarseFloatID, types.Float, true, true, infallible(floatTokens)},
		{BigFloat, coarseBigFloatID, types.BigFloat, true, true, infallible(bigFloatTokens)},
		{Bool, 4, types.Bool, false, false, infallible(boolTokens)},
		{Year, 5, types.DateTime, true, true, infallible(timeTokens(1))},
		{Month, 6, types.DateTime, true, true, infallible(timeTokens(2))},
		{Day, 7, types.DateTime, true, true, infallible(timeTokens(3))},
		{Hour, 8, types.DateTime, true, true, infallible(timeTokens(4))},
		{Exact, 9, types.String, true, false, infallible(exactTokens)},
		{Hash, 10, types.String, false, false, infallible(hashTokens)},
		{SHA256, 11, types.String, false, false, infallible(hashTokens)},
		{Term, 12, types.String, false, true, infallible(termTokens)},
		{FullText, 13, types.String, false, true, infallible(fullTextTokens)},
		{Trigram, 14, types.String, false, true, infallible(trigramTokens)},
		{Ngram, 15, types.String, false, true, infallible(ngramTokens)},
		{Geo, 16, types.Geo, false, true, geoTokens},
		{Search, 17, types.String, false, true, infallible(searchTokens)},
	})
}

// Lookup returns the tokenizer with the given name in schema text.
func Lookup(name string) (Tokenizer, bool) {
	for _, k := range builtins() {
		if k.name == name {
			return k, true
		}
	}
	return nil, false
}

// ByID returns the tokenizer with the given ID.
func ByID(id byte) (Tokenizer, bool) {
	for _, k := range builtins() {
		if k.id == id {
			return k, true
		}
	}
	return nil, false
}

func (k *builtin) Name() string   { return k.name }
func (k *builtin) ID() byte       { return k.id }
func (k *builtin) Type() types.ID { return k.typ }
func (k *builtin) Sortable() bool { return k.sortable }
func (k *builtin) Lossy() bool    { return k.lossy }

func (k *builtin) AppendTokens(dst []string, v types.Value, lang string) ([]string, error) {
	if t := v.Type(); t != k.typ && k.typ != types.Any && !(t == types.Default && k.typ == types.String) {
		return dst, fmt.Errorf("tokenizer %s takes %s, not %s", k.name, k.typ, t)
	}
	start := len(dst)
	dst, err := k.tokens(dst, v, lang)
	if err != nil {
		return dst[:start], err
	}
	for _, token := range dst[start:] {
		if len(token) > MaxToken {
			return dst[:start], ErrTooLarge
		}
	}
	return dst, nil
}

// distinct sorts the tokens of dst from start on and removes duplicates.
func distinct(dst []string, start int) []string {
	added := dst[start:]
	if len(added) < 2 {
		return dst
	}
	slices.Sort(added)
	return dst[:start+len(slices.Compact(added))]
}
