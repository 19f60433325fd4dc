package reference

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"dragg/alpha"
	"dragg/alpha/internal/cypher"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/value"
	"dragg/alpha/internal/transaction"
	"dragg/internal/dataset"
	"dragg/systest/embedded"
)

// recordedCase is a statement with the response of Neo4j.
type recordedCase struct {
	Fresh      string // set if the case begins with an empty database
	Query      string
	Parameters any
	Columns    []string
	// Compare is ordered, unordered, bags (the order of lists does not count either), or count.
	Compare  string
	Count    int
	Rows     [][]any
	Counters map[string]int64
	Error    status.Code
}

// TestRecordedCases loads two example graphs with their own scripts, and replays the queries that language models have written about them.
// It also replays short applications.
func TestRecordedCases(t *testing.T) {
	t.Parallel()
	dir := dataset.Require(t, "cypher")
	db := useDatabase(t, embedded.ForTestWith(t, alpha.Config{Limits: transaction.Limits{ImportDir: filepath.Join(dir, "northwind")}}))
	known, client := readKnownFailures(t, "testdata/recorded_failures.txt"), db.serve(t, cypher.Config{})
	for _, name := range []string{"movies", "northwind", "applications"} {
		client.clear(t)
		script, _ := os.ReadFile(filepath.Join(dir, name, "load.cypher")) // the applications have none
		for _, text := range regexp.MustCompile(`;\s*(\n|$)`).Split(string(script), -1) {
			if strings.TrimSpace(text) != "" {
				client.must(t, text)
			}
		}
		lines, failed := slices.Collect(bytes.Lines(readFile(t, filepath.Join(dir, name+".jsonl")))), 0
		for i, line := range lines {
			var c recordedCase
			decoder := json.NewDecoder(bytes.NewReader(line))
			decoder.UseNumber()
			must(t, decoder.Decode(&c))
			if c.Fresh != "" {
				client.clear(t)
			}
			problem := c.judge(client.run(t.Context(), c.Query, fromJSON(c.Parameters)))
			if problem != "" {
				failed++
			}
			known.report(t, fmt.Sprintf("%s:%d", name, i+1), c.Query, problem)
		}
		t.Logf("%s: of %d cases, %d pass and %d fail", name, len(lines), len(lines)-failed, failed)
	}
}

func readFile(t *testing.T, path string) []byte {
	t.Helper()
	data, err := os.ReadFile(path)
	must(t, err)
	return data
}

func (c *recordedCase) judge(got Result, counters store.Counters, err error) string {
	switch {
	case err != nil && status.Of(err).Code == c.Error:
		return ""
	case err != nil || c.Error != "":
		return fmt.Sprintf("got the error %v, want %q", err, c.Error)
	}
	named := map[string]int64{}
	for name, n := range counters.All() {
		named[strings.ReplaceAll(name, "-", "_")] = n
	}
	if !maps.Equal(named, c.Counters) {
		return fmt.Sprintf("got the counters %v, want %v", named, c.Counters)
	}
	got = got.transformed(asRecorded)
	want := Result{Columns: c.Columns}
	for _, values := range c.Rows {
		want.Rows = append(want.Rows, fromJSON(values).List())
	}
	if c.Compare == "count" {
		got.Rows, want.Rows = make([][]value.Value, len(got.Rows)), make([][]value.Value, c.Count)
	}
	return comparison{ignoresRowOrder: c.Compare != "ordered", ignoresListOrder: c.Compare == "bags", roundsFloats: true}.difference(got, want)
}

// fromJSON converts a recorded value. A node is an object with the key $labels, and a relationship one with $type.
func fromJSON(v any) value.Value {
	switch v := v.(type) {
	case bool:
		return value.OfBool(v)
	case string:
		return value.OfString(v)
	case json.Number:
		return new(cellReader).scalar(v.String())
	case []any:
		list := make([]value.Value, len(v))
		for i, element := range v {
			list[i] = fromJSON(element)
		}
		return value.OfList(list)
	case map[string]any:
		if v["$point"] != nil {
			return fromJSON(v["$point"])
		}
		for _, key := range []string{"$Date", "$Time", "$DateTime", "$Duration"} {
			if v[key] != nil {
				return value.OfString(key)
			}
		}
		keys := slices.DeleteFunc(slices.Sorted(maps.Keys(v)), func(key string) bool { return key == "$labels" || key == "$type" })
		values := make([]value.Value, len(keys))
		for i, key := range keys {
			values[i] = fromJSON(v[key])
		}
		properties := value.OfSortedMap(keys, values)
		if typ, ok := v["$type"].(string); ok {
			return value.OfRelationship(typ, 0, 0, properties)
		}
		if v["$labels"] == nil {
			return properties
		}
		var labels []string
		for _, label := range fromJSON(v["$labels"]).List() {
			labels = append(labels, label.Str())
		}
		return value.OfResolvedNode(0, labels, properties)
	}
	return value.Value{}
}

// asRecorded reduces points to their coordinates, and temporal values to their kinds. The files have these in the notation of Python's
// driver; TestWrites compares their contents.
func asRecorded(v value.Value) value.Value {
	switch v.Kind() {
	case value.Point:
		return value.OfList([]value.Value{value.OfFloat(v.Coordinates().X), value.OfFloat(v.Coordinates().Y)})
	case value.Date:
		return value.OfString("$Date")
	case value.Time, value.LocalTime:
		return value.OfString("$Time")
	case value.DateTime, value.LocalDateTime:
		return value.OfString("$DateTime")
	case value.Duration:
		return value.OfString("$Duration")
	}
	return v
}
