//go:build systest

package beside

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/systest"
	"dragg/systest/bench"
	"dragg/systest/ldbc"
)

// dragg is dragg up, called with the standard client over gRPC.
type dragg struct {
	process
	client *systest.Client
	bolt   string // address
}

func openDragg(b *testing.B, dir string, from *source) database {
	b.Helper()
	bin, err := systest.Binary(2)
	must(b, err)
	limit := fmt.Sprintf("--memory-limit=%dMiB", memoryMiB)
	if from != nil {
		schema := writeFile(b, filepath.Join(from.dir, "schema"), bench.TypedSchema, "visits: int .")
		if from.network != nil {
			writeFile(b, schema, ldbc.Schema)
		}
		run(b, exec.CommandContext(b.Context(), bin, "bulk", "--data", dir, "-s", schema, "-f", from.nquads(b), limit))
	}
	server := &systest.Dragg{Bin: bin, Data: dir, Args: []string{limit, "--log-level", "warn"}}
	must(b, server.Start(b.Context()))
	b.Cleanup(func() {
		_, err := server.Stop()
		must(b, err)
	})
	client, err := server.Client()
	must(b, err)
	b.Cleanup(client.Close)
	return &dragg{process(server.PID()), client, server.Bolt()}
}

// openDraggWithCypher starts dragg up, and calls it like Neo4j.
func openDraggWithCypher(b *testing.B, dir string, from *source) database {
	b.Helper()
	return openDragg(b, dir, from).(*dragg).overBolt(b)
}

// overBolt returns the same server with Neo4j's client.
func (d *dragg) overBolt(b *testing.B) *neo4j {
	b.Helper()
	n := &neo4j{process: d.process}
	n.connect(b, d.bolt)
	return n
}

func (d *dragg) execute(ctx context.Context, q question, text string, p parameters) (rows [][]any, elapsed time.Duration, err error) {
	request := &api.Request{Query: text, Vars: map[string]string{}, ReadOnly: q.mutation == "", CommitNow: q.mutation != ""}
	for name, value := range p {
		if s, ok := value.(string); ok {
			request.Vars["$"+name] = s
		}
	}
	if q.mutation != "" {
		request.Mutations = []*api.Mutation{{SetNquads: fmt.Appendf(nil, q.mutation, p["n"])}}
	}
	var result struct {
		Q    []map[string]any `json:"q"`
		Path []struct {
			Weight float64 `json:"_weight_"`
		} `json:"_path_"`
	}
	began := time.Now()
	response, err := d.client.API.Query(ctx, request)
	if err == nil && len(response.GetJson()) > 0 {
		err = json.Unmarshal(response.GetJson(), &result)
	}
	elapsed = time.Since(began)
	for _, path := range result.Path {
		rows = append(rows, []any{path.Weight})
	}
	for _, object := range result.Q {
		rows = appendRows(rows, object)
	}
	return rows, elapsed, err
}

// appendRows appends the values of an object in the order of their keys, or a row for each of its groups.
func appendRows(rows [][]any, value any) [][]any {
	object, _ := value.(map[string]any)
	if groups, ok := object["@groupby"].([]any); ok {
		for _, group := range groups {
			rows = appendRows(rows, group)
		}
		return rows
	}
	var row []any
	for _, key := range slices.Sorted(maps.Keys(object)) {
		row = append(row, object[key])
	}
	return append(rows, row)
}
