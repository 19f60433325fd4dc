package reference

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"dragg/alpha/internal/cypher"
	"dragg/alpha/internal/cypher/value"
	"dragg/internal/dataset"
)

// recordedCase is a query that a language model has written, with the response of Neo4j.
type recordedCase struct {
	Query   string
	Columns []string
	// Compare is ordered, unordered, bags (the order of lists does not count either), or count.
	Compare string
	Count   int
	Rows    [][]any
}

// TestRecordedCases replays the queries about two example graphs, with and without indexes and reverse edges.
func TestRecordedCases(t *testing.T) {
	dir, db := dataset.Require(t, "cypher"), newDatabase(t)
	known := readKnownFailures(t, "testdata/recorded_failures.txt")
	for name, build := range map[string]func(*testing.T, string, *Graph){"movies": buildMovies, "northwind": buildNorthwind} {
		g := db.newGraph()
		build(t, filepath.Join(dir, name), g)
		lines := slices.Collect(bytes.Lines(readFile(t, filepath.Join(dir, name+".jsonl"))))
		problems, unstorable := map[int]string{}, map[int]bool{}
		for _, l := range []layout{{}, indexedLayout} {
			must(t, db.load(t.Context(), g, l))
			service := db.service(cypher.Config{})
			for i, line := range lines {
				if bytes.Contains(line, []byte("roles")) {
					unstorable[i] = true
					continue
				}
				var c recordedCase
				decoder := json.NewDecoder(bytes.NewReader(line))
				decoder.UseNumber()
				must(t, decoder.Decode(&c))
				if problem := c.judge(execute(t.Context(), service, c.Query, value.Value{})); problem != "" {
					problems[i] = c.Query + "\n" + problem
				}
			}
		}
		for i := range lines {
			known.report(t, fmt.Sprintf("%s:%d", name, i+1), "", problems[i])
		}
		t.Logf("%s: of %d cases, %d pass, %d fail, and %d need a list on a relationship",
			name, len(lines), len(lines)-len(problems)-len(unstorable), len(problems), len(unstorable))
	}
}

func readFile(t *testing.T, path string) []byte {
	t.Helper()
	data, err := os.ReadFile(path)
	must(t, err)
	return data
}

func (c *recordedCase) judge(got Result, err error) string {
	if err != nil {
		return err.Error()
	}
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

// buildMovies runs the last statement of the script; the others create indexes. It drops the roles, which are lists on relationships.
func buildMovies(t *testing.T, dir string, g *Graph) {
	t.Helper()
	script := string(readFile(t, filepath.Join(dir, "load.cypher")))
	_, err := g.Run(script[strings.Index(script, "CREATE ("):], Options{})
	must(t, err)
	for i, r := range g.Relationships {
		if start, end := r.Ends(); r.Type() == "ACTED_IN" {
			g.Relationships[i] = value.OfRelationship(r.Type(), start, end, value.OfMap(nil, nil))
		}
	}
}

// buildNorthwind does the same as the script of the graph, which needs MERGE and SET.
func buildNorthwind(t *testing.T, dir string, g *Graph) {
	t.Helper()
	byID := map[string]value.Value{}
	find := func(properties value.Value, key string) value.Value {
		id, _ := properties.Get(key)
		return byID[key+id.Str()]
	}
	for _, table := range []struct{ file, label, key string }{
		{"categories", "Category", "categoryID"},
		{"suppliers", "Supplier", "supplierID"},
		{"products", "Product", "productID"},
		{"customers", "Customer", "customerID"},
		{"orders", "Order", "orderID"},
	} {
		for _, properties := range readNorthwindTable(t, dir, table.file) {
			n := g.AddNode([]string{table.label}, properties)
			id, _ := properties.Get(table.key)
			byID[table.key+id.Str()] = n
			switch table.label {
			case "Product":
				g.AddRelationship("PART_OF", n, find(properties, "categoryID"), value.Value{})
				g.AddRelationship("SUPPLIES", find(properties, "supplierID"), n, value.Value{})
			case "Order":
				g.AddRelationship("PURCHASED", find(properties, "customerID"), n, value.Value{})
			}
		}
	}
	for _, properties := range readNorthwindTable(t, dir, "order-details") {
		g.AddRelationship("ORDERS", find(properties, "orderID"), find(properties, "productID"), properties)
	}
}

// readNorthwindTable returns a map for each row.
func readNorthwindTable(t *testing.T, dir, name string) (rows []value.Value) {
	t.Helper()
	reader := csv.NewReader(bytes.NewReader(readFile(t, filepath.Join(dir, name+".csv"))))
	reader.FieldsPerRecord, reader.LazyQuotes = -1, true
	records, err := reader.ReadAll()
	must(t, err)
	for _, record := range records[1:] {
		values := make([]value.Value, len(records[0]))
		for i, text := range record[:min(len(record), len(values))] {
			number, _ := strconv.ParseFloat(text, 64)
			switch key := records[0][i]; {
			case text == "":
			case key == "unitPrice" && name == "products":
				values[i] = value.OfFloat(number)
			case key == "unitsInStock", key == "unitsOnOrder", key == "reorderLevel", key == "quantity":
				values[i] = value.OfInt(int64(number))
			case key == "discontinued":
				values[i] = value.OfBool(text != "0")
			default:
				values[i] = value.OfString(text)
			}
		}
		rows = append(rows, value.OfMap(records[0], values))
	}
	return rows
}
