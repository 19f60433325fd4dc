package keys

import (
	"bytes"
	"encoding/binary"

	"dragg/graph"
)

// Prefix returns the prefix of all keys of a tablet copy.
func Prefix(inc graph.Incarnation) []byte {
	return binary.BigEndian.AppendUint64(make([]byte, 0, 8), uint64(inc))
}

// KindPrefix returns the prefix of all keys of one kind in a tablet copy.
func KindPrefix(inc graph.Incarnation, k Kind) []byte {
	return appendHeader(make([]byte, 0, headerLen), inc, k)
}

// DataPrefix returns the prefix of all Data keys. The query function has(predicate) scans it.
func DataPrefix(inc graph.Incarnation) []byte { return KindPrefix(inc, KindData) }

// ReversePrefix returns the prefix of all Reverse keys. The query function has(~predicate) scans it.
func ReversePrefix(inc graph.Incarnation) []byte { return KindPrefix(inc, KindReverse) }

// IndexPrefix returns the prefix of all Index keys of one tokenizer, in all languages.
func IndexPrefix(inc graph.Incarnation, tokenizer byte) []byte {
	return append(appendHeader(make([]byte, 0, headerLen+1), inc, KindIndex), tokenizer)
}

// IndexLangPrefix returns the prefix of all Index keys of one tokenizer and language tag, "" for none. In a key, the token
// follows it.
func IndexLangPrefix(inc graph.Incarnation, tokenizer byte, lang string) []byte {
	return Index(inc, tokenizer, lang, "")
}

// IndexTokenPrefix returns the prefix of all Index keys whose token starts with token.
func IndexTokenPrefix(inc graph.Incarnation, tokenizer byte, lang, token string) []byte {
	return Index(inc, tokenizer, lang, token)
}

// CountPrefix returns the prefix of all Count keys, or, if reverse is set, of those that count incoming edges.
func CountPrefix(inc graph.Incarnation, reverse bool) []byte {
	return KindPrefix(inc, countKind(reverse))
}

// RangePrefix returns the common prefix of all keys with the same tokenizer and language as an Index key, or of all keys of the same kind
// as a Count key. If key is itself such a prefix, it returns key. It returns nil for keys of other kinds. The result shares the memory of
// the key.
func RangePrefix(key []byte) []byte {
	switch KindOf(key) {
	case KindCount, KindReverseCount:
		return key[:headerLen]
	case KindIndex:
		if i := bytes.IndexByte(key[min(headerLen+1, len(key)):], 0); i >= 0 {
			return key[:headerLen+1+i+1]
		}
	}
	return nil
}

// KindPrefixOf returns the common prefix of all keys with the same incarnation and kind as key. It shares the memory of the key.
func KindPrefixOf(key []byte) []byte { return key[:headerLen] }

// PrefixEnd returns the smallest key above all keys with the given prefix, so that [prefix, PrefixEnd(prefix)) is the range of
// the prefix. It returns nil if there is no such key. Scans interpret nil as the end of the store.
func PrefixEnd(prefix []byte) []byte {
	for i := len(prefix) - 1; i >= 0; i-- {
		if prefix[i] != 0xFF {
			end := append(make([]byte, 0, i+1), prefix[:i+1]...)
			end[i]++
			return end
		}
	}
	return nil
}
