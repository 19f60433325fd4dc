package inspect

import (
	"fmt"
	"strconv"
	"strings"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting/keys"
	"dragg/posting/record"
	"dragg/schema/tok"
)

// describeKey returns a description of a key, for example the predicate's incarnation and the graph node.
func describeKey(key []byte) string {
	k, err := keys.Parse(key)
	if err != nil {
		return err.Error()
	}
	if k.Kind == keys.KindMeta {
		return fmt.Sprintf("record %q of this replica", k.Name)
	}
	return fmt.Sprintf("%s, incarnation %d", describeList(k), k.Incarnation)
}

func describeList(k keys.Key) string {
	switch k.Kind {
	case keys.KindData:
		return "data of " + k.UID.String()
	case keys.KindReverse:
		return "reverse edges of " + k.UID.String()
	case keys.KindIndex:
		name := fmt.Sprintf("tokenizer %d", k.Tokenizer)
		if t, ok := tok.ByID(k.Tokenizer); ok {
			name = t.Name()
		}
		text := fmt.Sprintf("index %s, token %s", name, quote(k.Token))
		if k.Lang != "" {
			text += "@" + k.Lang
		}
		return text
	case keys.KindCount:
		return fmt.Sprintf("count %d", k.Count)
	case keys.KindReverseCount:
		return fmt.Sprintf("reverse count %d", k.Count)
	case keys.KindPart:
		parent, err := keys.Parse(k.Parent)
		if err != nil {
			return err.Error()
		}
		return fmt.Sprintf("part from %#x of %s", k.First, describeList(parent))
	default:
		return fmt.Sprintf("kind %d", k.Kind)
	}
}

// uidsPerLine is the number of uids in a line, for elements without a value and without facets.
const uidsPerLine = 8

// elementLines describes the elements that a record sets and deletes, up to limit elements. It subtracts the number of
// described elements from limit. kind is the kind of the posting list.
func elementLines(kind keys.Kind, r record.Record, limit *int) []string {
	var set, deleted uidLines
	shown := 0
	r.Added.Each(func(e record.Element) bool {
		if *limit <= 0 {
			return false
		}
		*limit--
		shown++
		if e.Payload == nil {
			set.add("set", e.ID)
		} else {
			set.lines, set.inLine = append(set.lines, "set "+payloadText(kind, e)), 0
		}
		return true
	})
	set.addRest(r.Added.Len() - shown)
	shown = 0
	for id := range r.Deleted.All() {
		if *limit <= 0 {
			break
		}
		*limit--
		shown++
		deleted.add("delete", uint64(id))
	}
	deleted.addRest(r.Deleted.Len() - shown)
	return append(set.lines, deleted.lines...)
}

// uidLines collects lines with several uids each.
type uidLines struct {
	lines  []string
	inLine int // number of uids in the last line; 0 if a new line must begin
}

func (l *uidLines) add(verb string, id uint64) {
	if l.inLine == 0 {
		l.lines = append(l.lines, verb)
	}
	l.lines[len(l.lines)-1] += fmt.Sprintf(" %#x", id)
	l.inLine = (l.inLine + 1) % uidsPerLine
}

func (l *uidLines) addRest(n int) {
	if n > 0 {
		l.lines = append(l.lines, fmt.Sprintf("… %d more", n))
	}
}

// payloadText describes an element that has a payload: a value, or the facets of an edge. A data key has values or edges, and other keys
// have only edges. The schema at the time of an old record may be unknown, so a payload in the strict format of facets belongs to an edge.
// Only a text with control characters could be a value with this format.
func payloadText(kind keys.Kind, e record.Element) string {
	facets, err := record.DecodeFacets(e.Payload)
	if err == nil && len(facets) > 0 && e.ID != record.Untagged || kind != keys.KindData {
		if err != nil {
			return fmt.Sprintf("%#x %s", e.ID, damageText(err, e.Payload))
		}
		return fmt.Sprintf("%#x%s", e.ID, facetText(facets))
	}
	v, err := record.DecodePosting(e.ID, e.Payload)
	if err != nil {
		return fmt.Sprintf("%#x %s", e.ID, damageText(err, e.Payload))
	}
	text := valueText(v.Value)
	if v.Lang != "" {
		text += "@" + v.Lang
	}
	if e.ID != record.Untagged {
		text += fmt.Sprintf(" with id %#x", e.ID) // a deletion contains only the id, not the value
	}
	return text + facetText(v.Facets)
}

func facetText(facets []graph.Facet) string {
	if len(facets) == 0 {
		return ""
	}
	texts := make([]string, len(facets))
	for i, f := range facets {
		texts[i] = f.Key + "=" + valueText(f.Value)
	}
	return " (" + strings.Join(texts, ", ") + ")"
}

// valueText returns the type and text of a value. The text of a password is its hash.
func valueText(v types.Value) string { return v.Type().String() + " " + quote(v.Text()) }

// quote returns a text in quotes. It shortens the text to maxTextBytes.
func quote(s string) string {
	if len(s) <= maxTextBytes {
		return strconv.Quote(s)
	}
	return fmt.Sprintf("%s… (%d bytes)", strconv.Quote(s[:maxTextBytes]), len(s))
}
