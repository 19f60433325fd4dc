package tok

import (
	"crypto/sha256"
	"encoding/base64"
	"strings"

	"dragg/graph/types"
)

const (
	valueID = 20
	// onAnyID is added to the ID of a tokenizer for texts or shapes if its predicate has the type any. It then skips all other values, where
	// it would otherwise convert them.
	onAnyID = 32
	// maxValueKey is the number of bytes of a key that a token of the tokenizer value contains. A hash stands for the rest.
	maxValueKey = 256
)

// For returns the tokenizer with a name in schema text, if it is valid for a predicate of the type typ.
func For(name string, typ types.ID) (Tokenizer, bool) {
	for _, k := range builtins() {
		if k.name == name && k.typ == typ {
			return k, true
		}
	}
	return nil, false
}

// withAnyVariants adds the tokenizers for predicates of the type any.
func withAnyVariants(all []*builtin) []*builtin {
	for _, k := range all {
		if k.lossy && (k.typ == types.String || k.typ == types.Geo) {
			all = append(all, &builtin{k.name, k.id + onAnyID, types.Any, false, true, k.tokensOfOwnType})
		}
	}
	return append(all, &builtin{Value, valueID, types.Any, true, false, infallible(valueTokens)})
}

func (k *builtin) tokensOfOwnType(dst []string, v types.Value, lang string) ([]string, error) {
	if t := v.Type(); t != k.typ && (t != types.Default || k.typ != types.String) {
		return dst, nil
	}
	tokens, err := k.tokens(dst, v, lang)
	if err != nil && k.typ == types.Geo { // a line has no token
		return dst, nil
	}
	return tokens, err
}

func valueTokens(dst []string, v types.Value, _ string) []string {
	var buf [64]byte
	return append(dst, TokenOfKey(string(types.AppendKey(buf[:0], v))))
}

// TokenOfKey returns the token of the tokenizer value for a result of types.AppendKey.
func TokenOfKey(key string) string {
	if len(key) < maxValueKey {
		return key
	}
	sum := sha256.Sum256([]byte(key))
	return key[:maxValueKey] + string(sum[:])
}

// OrderedPart returns the beginning of a key, or of its token, that decides the order in an index. If two tokens have the same one, their
// order is not that of types.Order. isLong reports that the values then need not be equal in that order.
func OrderedPart(token string) (part string, isLong bool) {
	if len(token) >= maxValueKey {
		return token[:maxValueKey], true
	}
	return types.KeyWithoutZone(token), false
}

// typedArgument begins an argument that contains a key.
const typedArgument = "\x00key "

// Argument returns the argument with which eq or an inequality compares a predicate of the type any with exactly v.
func Argument(v types.Value) string {
	var buf [64]byte
	return typedArgument + base64.RawStdEncoding.EncodeToString(types.AppendKey(buf[:0], v))
}

// KeyOfArgument returns the key in a result of Argument. ok is false for other texts.
func KeyOfArgument(arg string) (key string, ok bool) {
	encoded, ok := strings.CutPrefix(arg, typedArgument)
	if !ok {
		return "", false
	}
	b, err := base64.RawStdEncoding.DecodeString(encoded)
	return string(b), err == nil && len(b) > 0
}
