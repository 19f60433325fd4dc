package workload

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"dragg/systest/depgraph"
)

// A table has tableRows rows. The state of a row is between 1 and maxState, or 0 if the row does not exist.
const (
	tableRows = 6
	maxState  = 3
)

// rowDistance is the difference between the uids of two rows. It is large, so that random splits of a predicate separate the rows.
const rowDistance = 120_000

// table is one way to store the states of rows and to search them. The texts are templates:
//
//	$p       the predicate of the table
//	$row     the graph node of a row
//	$rows    those of all rows
//	$state   a state; $word is a word for it, and $hub a graph node
//	$low     the lowest state of a search; $high is the highest, and $words are the words of all its states
type table struct {
	name   string
	schema string // definition of $p; empty if the table needs none
	quad   string // stores the state of a row
	search string // query block; empty if transactions read rows by their uids instead
	form   form

	predicate string
	base      uint64 // first uid
}

// form is a set of properties of a table.
type form uint8

const (
	hasRange  form = 1 << iota // a search can have several states
	hasAll                     // a search has all states
	isList                     // a new state does not replace the old one
	isCounted                  // state n is stored as one quad for each state up to n
	isTotal                    // a search returns a number; row i has 2^i graph nodes, so that the number identifies the rows
)

// tables returns one table for each kind of search.
func tables() []table {
	const (
		number   = `<$row> <$p> "$state" .`
		text     = `<$row> <$p> "the $word" .`
		toHub    = `<$row> <$p> <$hub> .`
		fromHub  = `<$hub> <$p> <$row> .`
		intIndex = "int @index(int)"
	)
	return []table{
		{name: "uid", schema: "int", quad: number},
		{name: "eq", schema: intIndex, quad: number, search: "(func: eq($p, $state)) { uid }"},
		{name: "hash", schema: "string @index(hash)", quad: text, search: `(func: eq($p, "the $word")) { uid }`},
		{name: "filter", schema: intIndex, quad: number, search: "(func: uid($rows)) @filter(eq($p, $state)) { uid }"},
		{name: "range", schema: intIndex, quad: number, search: "(func: between($p, $low, $high)) { uid }", form: hasRange},
		{name: "has", schema: "int", quad: number, search: "(func: has($p)) { uid }", form: hasAll},
		{name: "type", quad: `<$row> <dgraph.type> "$p$state" .`, search: "(func: type($p$state)) { uid }", form: isList},
		{name: "edge", schema: "[uid]", quad: fromHub, search: "(func: uid($hub)) { $p { uid } }", form: isList},
		{name: "uid_in", schema: "uid", quad: toHub, search: "(func: uid($rows)) @filter(uid_in($p, $hub)) { uid }"},
		{name: "reverse", schema: "uid @reverse", quad: toHub, search: "(func: uid($hub)) { ~$p { uid } }"},
		{name: "reverse_list", schema: "[uid] @reverse", quad: toHub, search: "(func: uid($hub)) { ~$p { uid } }", form: isList},
		{name: "count_index", schema: "[uid] @count", quad: toHub, search: "(func: eq(count($p), $state)) { uid }", form: isList | isCounted},
		{
			name: "reverse_count_index", schema: "[uid] @reverse @count", quad: fromHub, search: "(func: eq(count(~$p), $state)) { uid }",
			form: isList | isCounted,
		},
		{name: "count_uid", schema: intIndex, quad: number, search: "(func: eq($p, $state)) { n: count(uid) }", form: isTotal},
		{name: "count_edge", schema: "[uid]", quad: fromHub, search: "(func: uid($hub)) { n: count($p) }", form: isList | isTotal},
		{name: "count_reverse", schema: "uid @reverse", quad: toHub, search: "(func: uid($hub)) { n: count(~$p) }", form: isTotal},
		{name: "term", schema: "string @index(term)", quad: text, search: `(func: anyofterms($p, "$words")) { uid }`, form: hasRange},
		{name: "text", schema: "string @index(fulltext)", quad: text, search: `(func: anyoftext($p, "$words")) { uid }`, form: hasRange},
		{name: "regexp", schema: "string @index(trigram)", quad: text, search: `(func: regexp($p, /$word/)) { uid }`},
	}
}

// key returns the key of a row in the history.
func (t *table) key(row int) string { return fmt.Sprintf("%s/%d", t.name, row) }

// uid returns graph node n of a row.
func (t *table) uid(row, n int) string {
	return fmt.Sprintf("%#x", t.base+uint64((1+row)*rowDistance+n))
}

// expand fills in a template for the states from low to high.
func (t *table) expand(template, row string, low, high int) string {
	words := []string{"", "apple", "lemon", "peach"}
	rows := make([]string, tableRows)
	for i := range rows {
		rows[i] = t.uid(i, 0)
	}
	return strings.NewReplacer("$p", t.predicate, "$rows", strings.Join(rows, ", "), "$row", row,
		"$state", strconv.Itoa(low), "$low", strconv.Itoa(low), "$high", strconv.Itoa(high), "$hub", fmt.Sprintf("%#x", t.base+uint64(low)),
		"$words", strings.Join(words[low:high+1], " "), "$word", words[low]).Replace(template)
}

// quads returns the N-Quads that store a state of a row.
func (t *table) quads(row, state int) (quads []string) {
	nodes, low := 1, max(state, 1)
	if t.form&isTotal != 0 {
		nodes <<= row
	}
	if t.form&isCounted != 0 {
		low = 1
	}
	for n := range nodes {
		for s := low; s <= state; s++ {
			quads = append(quads, t.expand(t.quad, t.uid(row, n), s, s))
		}
	}
	return quads
}

// deletions returns the N-Quads that remove the old state of a row. It chooses randomly among the ways that the table permits.
func (t *table) deletions(c *Client, row, old, next int) []string {
	quads := t.quads(row, old)
	switch way := c.RNG.IntN(3); {
	case way == 0 && strings.HasPrefix(t.quad, "<$row>"):
		for i, quad := range quads {
			quads[i] = strings.Join(strings.Fields(quad)[:2], " ") + " * ."
		}
		return slices.Compact(quads)
	case t.form&isList == 0 && next != 0:
		return nil
	}
	return quads
}

// searchFor returns the search for the states from low to high, or the most similar one that the table has.
func (t *table) searchFor(low, high int) queryStep {
	switch {
	case t.form&hasAll != 0:
		low, high = 1, maxState
	case t.form&hasRange == 0:
		high = low
	}
	return queryStep{depgraph.Op{Does: depgraph.Search, Key: t.name, Min: low, Max: high}, t.expand(t.search, "", low, high)}
}

// found returns the keys of the rows in the result of a search. Other graph nodes get keys that no transaction writes, so that the checker
// reports them.
func (t *table) found(result json.RawMessage) (keys []string, err error) {
	var nodes []map[string]json.RawMessage
	if err := json.Unmarshal(result, &nodes); err != nil {
		return nil, err
	}
	for _, node := range nodes {
		for field, value := range node {
			var more []string
			switch field {
			case "uid":
				more = []string{t.keyOf(strings.Trim(string(value), `"`))}
			case "n":
				more, err = t.counted(string(value))
			default:
				more, err = t.found(value)
			}
			if err != nil {
				return nil, err
			}
			keys = append(keys, more...)
		}
	}
	return keys, nil
}

// keyOf returns the key of the row with a uid, or the uid if no row has it.
func (t *table) keyOf(uid string) string {
	for row := range tableRows {
		if t.uid(row, 0) == uid {
			return t.key(row)
		}
	}
	return uid
}

// counted returns the keys of the rows that have the given number of graph nodes together.
func (t *table) counted(number string) (keys []string, err error) {
	total, err := strconv.ParseUint(number, 10, 64)
	for row := 0; total > 0; row, total = row+1, total>>1 {
		if total&1 == 1 {
			keys = append(keys, t.key(row))
		}
	}
	return keys, err
}
