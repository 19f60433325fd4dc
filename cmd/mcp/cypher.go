package mcp

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"dragg/internal/fault"
)

// CypherDatabase is a Database that also executes Cypher. The server then has a tool for it.
type CypherDatabase interface {
	Database
	// Cypher executes a statement that cannot change data. parameters contains JSON by name with the $. The result is
	// {"columns": […], "rows": [[…], …]}, and the notes are warnings or the plan.
	Cypher(ctx context.Context, text string, parameters map[string]string) (result []byte, notes []string, err error)
}

const cypherDescription = `Runs a read-only statement in Cypher, in the dialect of Neo4j 5, and returns its rows as JSON.
First call the schema tool with the language cypher, and write the names exactly as it shows them. Example, for a database of films:
MATCH (d)-[:'director.film']->(f:Film) WHERE f.'name@en' STARTS WITH $start RETURN d.'name@en' AS director, count(f) AS films LIMIT 10
- A text in a language is a property of its own: n.'name@en' is not n.name.
- Return the properties that you need instead of whole nodes, and end with LIMIT.
- elementId(n) is the uid of the other tools, such as 0x1. SHOW PROCEDURES and SHOW FUNCTIONS list what you can call.`

type cypherInput struct {
	Query      string         `json:"query" jsonschema:"one Cypher statement"`
	Parameters map[string]any `json:"parameters,omitempty" jsonschema:"values of the parameters, by name without the $"`
}

func addCypherTool(s *sdk.Server, db CypherDatabase, limits Limits) {
	tool := readingTool("cypher", strings.ReplaceAll(cypherDescription, "'", "`"))
	sdk.AddTool(s, tool, func(ctx context.Context, req *sdk.CallToolRequest, in cypherInput) (*sdk.CallToolResult, any, error) {
		var exact struct{ Parameters map[string]json.RawMessage } // in.Parameters has all numbers as floats
		if err := json.Unmarshal(req.Params.Arguments, &exact); err != nil {
			return nil, nil, err
		}
		parameters := map[string]string{}
		for name, text := range exact.Parameters {
			parameters["$"+strings.TrimPrefix(name, "$")] = string(text)
		}
		return resultOf(runCypher(ctx, db, in.Query, parameters, limits))
	})
}

// runCypher executes a statement and cuts its result.
func runCypher(ctx context.Context, db CypherDatabase, text string, parameters map[string]string, limits Limits) ([]string, error) {
	result, warnings, err := db.Cypher(ctx, text, parameters)
	if class := fault.ClassOf(err); class == fault.Exhausted || class == fault.Unknown {
		return nil, fmt.Errorf("%w\nhint: read less, with labels, conditions, an upper bound for paths such as *..3, and LIMIT", err)
	}
	if err != nil {
		return nil, err
	}
	if result, err = withNamedColumns(result); err != nil {
		return nil, err
	}
	out, notes, err := cutWithAdvice(result, limits, advice{smaller: "fewer properties", paging: "SKIP and LIMIT, or WHERE"})
	if err != nil {
		return nil, err
	}
	for _, w := range warnings {
		notes = append(notes, "note: "+w)
	}
	if len(notes) == 0 {
		return []string{out}, nil
	}
	return []string{out, strings.Join(notes, "\n")}, nil
}

// withNamedColumns returns a result as {"rows": [{"column": value, …}, …]}. As a list, a row could lose columns when it is cut.
func withNamedColumns(result []byte) ([]byte, error) {
	var in struct {
		Columns []json.RawMessage
		Rows    [][]json.RawMessage
	}
	if err := json.Unmarshal(result, &in); err != nil {
		return nil, fmt.Errorf("read the result: %w", err)
	}
	rows := make([]string, len(in.Rows))
	for i, row := range in.Rows {
		fields := make([]string, min(len(row), len(in.Columns)))
		for j := range fields {
			fields[j] = string(in.Columns[j]) + ":" + string(row[j])
		}
		rows[i] = "{" + strings.Join(fields, ",") + "}"
	}
	return []byte(`{"rows":[` + strings.Join(rows, ",") + "]}"), nil
}
