// Package storedname maps the labels, keys and types of Cypher to names that predicates, types and facets can have, and back (decision 29).
//
// Most names are stored as they are. In the others, each byte that a name cannot contain becomes a percent escape: "first name" is stored
// as "first%20name". Of and Name are inverse for all texts, so a name that only looks like an escaped one is escaped itself.
package storedname

import (
	"net/url"
	"slices"
	"strings"
	"unicode/utf8"
)

// If a name is both a key and a type of relationships, the predicate of its later use has one of these suffixes.
const (
	ValueSuffix = "%value"
	EdgeSuffix  = "%edge"
)

// reserved is graph.Reserved.
const reserved = "dgraph."

// Of returns the name of the predicate or type for a name of Cypher.
func Of(name string) string {
	if needsEscapes(name) {
		return escape(name)
	}
	return name
}

// Name returns the name in Cypher for that of a predicate or type.
func Name(stored string) string {
	if strings.IndexByte(stored, '%') < 0 {
		return stored
	}
	if base, ok := cutSuffix(stored); ok && Of(nameOf(base)) == base {
		stored = base
	}
	return nameOf(stored)
}

// Resolve returns the stored name for a name in a request of an operator, who can write either form. A name that a predicate can have
// stands for itself, also if it is reserved. A suffix stays.
func Resolve(name string) string {
	if base, ok := cutSuffix(name); ok {
		return Resolve(base) + name[len(base):]
	}
	isInvalid := func(r rune) bool { return r != utf8.RuneError && refuses(r) }
	if name == "uid" || !utf8.ValidString(name) || strings.ContainsFunc(name, isInvalid) {
		return escape(name)
	}
	return name
}

// Hint returns the end of an error about a name: its stored form, if that differs.
func Hint(name string) string {
	if !needsEscapes(name) || nameOf(name) != name || Base(name) != name {
		return ""
	}
	return "; Cypher stores this name as " + escape(name)
}

// Base returns the name of a predicate without ValueSuffix or EdgeSuffix.
func Base(stored string) string {
	base, _ := cutSuffix(stored)
	return base
}

// Covers reports whether a list of an operator names a predicate, in its stored form or as Cypher shows it. A name without a suffix also
// covers the predicates with one.
func Covers(names []string, stored string) bool {
	if isListed := slices.Contains(names, stored); isListed || len(names) == 0 || !strings.Contains(stored, "%") {
		return isListed
	}
	base, shown := Base(stored), Name(stored)
	return slices.Contains(names, base) || slices.Contains(names, shown) || slices.Contains(names, shown+stored[len(base):])
}

// Spellings returns the values of dgraph.type that Cypher shows as one label, which can be given in either form. There can be two, because
// DQL can store a type without its escapes. The first is the given one.
func Spellings(label string) []string {
	switch plain := nameOf(label); {
	case plain == label && needsEscapes(label):
		return []string{label, escape(label)}
	case plain != label && nameOf(plain) == plain && !strings.HasPrefix(plain, reserved):
		return []string{label, plain}
	}
	return []string{label}
}

// OfFacet returns the key of the facet for a property of a relationship. A facet can have any key, but those that begin with dgraph. are
// reserved. Such a key gets a percent sign in front.
func OfFacet(key string) string {
	if strings.HasPrefix(strings.TrimLeft(key, "%"), reserved) {
		return "%" + key
	}
	return key
}

// FacetName returns the key of the property for that of a facet.
func FacetName(stored string) string {
	if key, ok := strings.CutPrefix(stored, "%"); ok && OfFacet(key) == stored {
		return key
	}
	return stored
}

func cutSuffix(name string) (string, bool) {
	if base, ok := strings.CutSuffix(name, ValueSuffix); ok {
		return base, true
	}
	return strings.CutSuffix(name, EdgeSuffix)
}

// refuses reports whether a name cannot contain a character; see schema.CheckName.
func refuses(r rune) bool {
	return r <= ' ' || r >= 0x7f && r <= 0xa0 || strings.ContainsRune("~@<>\"\u2028\u2029\ufffd", r)
}

func isReserved(name string) bool {
	return name == "uid" || len(name) >= len(reserved) && strings.EqualFold(name[:len(reserved)], reserved)
}

func nameOf(stored string) string {
	if name, ok := unescape(stored); ok && needsEscapes(name) {
		return name
	}
	return stored
}

// needsEscapes reports whether a name cannot be stored, or is the stored form of another one.
func needsEscapes(name string) bool {
	for ok := true; ok; name, ok = unescape(name) {
		if _, hasSuffix := cutSuffix(name); hasSuffix || isReserved(name) || strings.ContainsFunc(name, refuses) {
			return true
		}
	}
	return false
}

func escape(name string) string {
	const digits = "0123456789ABCDEF"
	var b strings.Builder
	for i := 0; i < len(name); {
		r, size := utf8.DecodeRuneInString(name[i:])
		if r == '%' || refuses(r) || i == 0 && isReserved(name) {
			for _, c := range []byte(name[i : i+size]) {
				b.Write([]byte{'%', digits[c>>4], digits[c&15]})
			}
		} else {
			b.WriteRune(r)
		}
		i += size
	}
	return b.String()
}

// unescape returns the other name for which escape returns a text, if there is one.
func unescape(text string) (string, bool) {
	if strings.IndexByte(text, '%') < 0 {
		return "", false
	}
	name, err := url.PathUnescape(text)
	return name, err == nil && escape(name) == text
}
