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
		define("toLower", text, "Returns a string in lower case.", mapText(toLower), text),
		define("lower", text, "Returns a string in lower case.", mapText(toLower), text),
		define("toUpper", text, "Returns a string in upper case.", mapText(toUpper), text),
		define("upper", text, "Returns a string in upper case.", mapText(toUpper), text),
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

func mapText(convert func(string) string) Body {
	return func(c *Context, args []value.Value) (value.Value, error) {
		return value.OfString(convert(args[0].Str())), c.reserve(uint64(len(args[0].Str())), 1)
	}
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
	return func(_ *Context, args []value.Value) (value.Value, error) {
		isCut := unicode.IsSpace
		if len(args) > 1 {
			isCut = func(r rune) bool { return strings.ContainsRune(args[1].Str(), r) }
		}
		return value.OfString(cut(args[0].Str(), isCut)), nil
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

func left(_ *Context, args []value.Value) (value.Value, error) {
	before, _, err := cutAfter(args[0].Str(), args[1].Int())
	return value.OfString(before), err
}

func right(_ *Context, args []value.Value) (value.Value, error) {
	skipped := args[1].Int()
	if skipped >= 0 {
		skipped = max(0, size(args[0]).Int()-skipped)
	}
	_, after, err := cutAfter(args[0].Str(), skipped)
	return value.OfString(after), err
}

func substring(_ *Context, args []value.Value) (value.Value, error) {
	_, rest, err := cutAfter(args[0].Str(), args[1].Int())
	if err == nil && len(args) > 2 {
		rest, _, err = cutAfter(rest, args[2].Int())
	}
	return value.OfString(rest), err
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
	return value.OfStrings(parts), nil
}

var normalForms = map[string]norm.Form{"NFC": norm.NFC, "NFD": norm.NFD, "NFKC": norm.NFKC, "NFKD": norm.NFKD}

func normalize(c *Context, args []value.Value) (value.Value, error) {
	return mapText(normalForms[args[1].Str()].String)(c, args)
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
