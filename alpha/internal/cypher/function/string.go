package function

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/google/uuid"
	"golang.org/x/text/cases"
	"golang.org/x/text/language"
	"golang.org/x/text/unicode/norm"

	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
)

func stringFunctions() []*Function {
	const text, number = value.Strings, value.Ints
	const trims = " of a string: white space, or the characters of the second argument."
	return []*Function{
		define("toLower", text, "Returns a string in lower case.", mapText(toLower, caseGrowth), text),
		define("lower", text, "Returns a string in lower case.", mapText(toLower, caseGrowth), text),
		define("toUpper", text, "Returns a string in upper case.", mapText(toUpper, caseGrowth), text),
		define("upper", text, "Returns a string in upper case.", mapText(toUpper, caseGrowth), text),
		define("btrim", text, "Trims both ends"+trims, trim(strings.TrimFunc), text, text).optional(1),
		define("ltrim", text, "Trims the beginning"+trims, trim(strings.TrimLeftFunc), text, text).optional(1),
		define("rtrim", text, "Trims the end"+trims, trim(strings.TrimRightFunc), text, text).optional(1),
		define("left", text, "Returns the first characters of a string.", left, text, number),
		define("right", text, "Returns the last characters of a string.", right, text, number),
		define("substring", text, "Returns the characters from a position, up to a length.", substring, text, number, number).optional(1),
		define("replace", text, "Replaces each occurrence of a string by another.", replace, text, text, text),
		define("split", value.Lists, "Splits a string at a delimiter, or at each one of a list.", split, text, text|value.Lists),
		define("char_length", number, "Returns the number of characters.", unary(size), text),
		define("character_length", number, "Returns the number of characters.", unary(size), text),
		define("normalize", text, "Returns a string in a normal form of Unicode.", normalize, text, text),
		define("is normalized", value.Bools, "", isNormalized, value.Any, text),
		define("randomUUID", text, "Returns a random UUID.", randomUUID).volatile(),
	}
}

// The largest factors by which a change of the case, and a normal form, lengthen a string. A buffer that grows needs twice as much.
const (
	caseGrowth   = 2 * 3
	normalGrowth = 2 * 11
)

// mapText returns the body of a function whose result is at most growth times as long as its argument, and as long for ASCII.
func mapText(convert func(string) string, growth int) Body {
	return func(c *Context, args []value.Value) (value.Value, error) {
		s, factor := args[0].Str(), growth
		if isASCII(s) {
			factor = 1
		}
		if err := c.reserve(uint64(len(s)), factor); err != nil {
			return value.Value{}, err
		}
		return value.OfString(convert(s)), nil
	}
}

// partOf returns a part of a string as a copy. Otherwise, it would keep the whole string in memory, and count only with its own size.
func (c *Context) partOf(whole, part string, failure error) (value.Value, error) {
	if failure != nil || len(part) == len(whole) {
		return value.OfString(part), failure
	}
	return value.OfString(strings.Clone(part)), c.reserve(uint64(len(part)), 1)
}

func isASCII(s string) bool {
	return !strings.ContainsFunc(s, func(r rune) bool { return r >= utf8.RuneSelf })
}

func toLower(s string) string {
	if isASCII(s) {
		return strings.ToLower(s)
	}
	return cases.Lower(language.Und).String(s)
}

// toUpper, unlike strings.ToUpper, can change the number of characters: ß becomes SS.
func toUpper(s string) string {
	if isASCII(s) {
		return strings.ToUpper(s)
	}
	return cases.Upper(language.Und).String(s)
}

func trim(cut func(string, func(rune) bool) string) Body {
	return func(c *Context, args []value.Value) (value.Value, error) {
		isCut := unicode.IsSpace
		if len(args) > 1 {
			characters := map[rune]bool{}
			for _, r := range args[1].Str() {
				characters[r] = true
			}
			isCut = func(r rune) bool { return characters[r] }
		}
		return c.partOf(args[0].Str(), cut(args[0].Str(), isCut), nil)
	}
}

// cutAfter divides a string after n characters.
func cutAfter(s string, n int64) (before, after string, err error) {
	if n < 0 {
		return "", "", status.New(status.Argument, "a position or length in a string must not be negative, but is %d", n)
	}
	for i := range s {
		if n == 0 {
			return s[:i], s[i:], nil
		}
		n--
	}
	return s, "", nil
}

func left(c *Context, args []value.Value) (value.Value, error) {
	before, _, err := cutAfter(args[0].Str(), args[1].Int())
	return c.partOf(args[0].Str(), before, err)
}

func right(c *Context, args []value.Value) (value.Value, error) {
	skipped := args[1].Int()
	if skipped >= 0 {
		skipped = max(0, size(args[0]).Int()-skipped)
	}
	_, after, err := cutAfter(args[0].Str(), skipped)
	return c.partOf(args[0].Str(), after, err)
}

func substring(c *Context, args []value.Value) (value.Value, error) {
	_, rest, err := cutAfter(args[0].Str(), args[1].Int())
	if err == nil && len(args) > 2 {
		rest, _, err = cutAfter(rest, args[2].Int())
	}
	return c.partOf(args[0].Str(), rest, err)
}

func replace(c *Context, args []value.Value) (value.Value, error) {
	s, old, replacement := args[0].Str(), args[1].Str(), args[2].Str()
	if err := c.reserve(uint64(len(s))+uint64(strings.Count(s, old))*uint64(len(replacement)), 1); err != nil {
		return value.Value{}, err
	}
	return value.OfString(strings.ReplaceAll(s, old, replacement)), nil
}

func split(c *Context, args []value.Value) (value.Value, error) {
	parts := []string{args[0].Str()}
	for _, delimiter := range Elements(args[1]) {
		if delimiter.Kind() != value.String {
			return value.Value{}, Mismatch("split", value.Strings, delimiter)
		}
		if args[0].Str() == "" {
			break
		}
		if err := c.reserve(uint64(strings.Count(args[0].Str(), delimiter.Str())+len(parts)), 2*value.Size); err != nil {
			return value.Value{}, err
		}
		var smaller []string
		for _, part := range parts {
			smaller = append(smaller, strings.Split(part, delimiter.Str())...)
		}
		parts = smaller
	}
	for i, part := range parts {
		parts[i] = strings.Clone(part) // see partOf
	}
	return value.OfStrings(parts), c.reserve(uint64(len(args[0].Str())), 1)
}

var normalForms = map[string]norm.Form{"NFC": norm.NFC, "NFD": norm.NFD, "NFKC": norm.NFKC, "NFKD": norm.NFKD}

func normalize(c *Context, args []value.Value) (value.Value, error) {
	return mapText(normalForms[args[1].Str()].String, normalGrowth)(c, args)
}

func isNormalized(_ *Context, args []value.Value) (value.Value, error) {
	if args[0].Kind() != value.String {
		return value.Value{}, nil
	}
	return value.OfBool(normalForms[args[1].Str()].IsNormalString(args[0].Str())), nil
}

func randomUUID(*Context, []value.Value) (value.Value, error) {
	return value.OfString(uuid.NewString()), nil
}
