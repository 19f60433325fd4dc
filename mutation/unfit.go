package mutation

import (
	"slices"

	"dragg/graph/geo"
	"dragg/graph/types"
	"dragg/posting"
	"dragg/posting/record"
	"dragg/schema"
	"dragg/schema/tok"
)

// UnfitIndexes returns the tokenizers of def because of which a mutation that sets v is refused. A database can nevertheless contain such
// a value, for example from another site. v must have the type of def.
func UnfitIndexes(def *schema.Predicate, v types.Value, lang string) []tok.Tokenizer {
	switch {
	case v.Type() == types.Geo && def.Indexed():
		if _, err := geo.New(v.Geom()); err != nil {
			return def.Index
		}
	case v.Type().Textual() && len(v.Str()) >= posting.LongValueBytes:
		return slices.DeleteFunc(slices.Clone(def.Index), func(t tok.Tokenizer) bool {
			one := &schema.Predicate{Name: def.Name, Type: def.Type, Index: []tok.Tokenizer{t}}
			return checkTokens(v, one) == nil && posting.CheckIndexed(one, record.Posting{Value: v, Lang: lang}) == nil
		})
	}
	return nil
}
