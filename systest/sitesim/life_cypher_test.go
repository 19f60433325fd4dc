package sitesim

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc/metadata"
)

// compareCypher checks that Cypher finds the facts of a predicate with edges, strings or integers. It follows the edges in both directions.
func (l *life) compareCypher(ctx context.Context, s *site, predicate string, d definition, want facts) error {
	statement := "MATCH (n) WHERE n.%[1]s IS NOT NULL UNWIND n.%[1]s AS v RETURN elementId(n), v"
	switch {
	case l.lacksCypher || d.lang:
		return nil
	case d.typ == "uid":
		statement = "MATCH ()-[:%[1]s]->(b) WITH DISTINCT b MATCH (b)<-[r:%[1]s]-(a) RETURN elementId(a), elementId(b), r.since"
	case d.typ != "string" && d.typ != "int":
		return nil
	}
	statement = fmt.Sprintf(statement, predicate)
	var r *api.Response
	err := l.call(func() (err error) {
		ctx := metadata.AppendToOutgoingContext(ctx, "language", "cypher")
		r, err = api.NewDgraphClient(s.client()).Query(ctx, &api.Request{Query: statement, ReadOnly: true})
		return err
	})
	var result struct{ Rows [][]any }
	if err == nil {
		in := json.NewDecoder(bytes.NewReader(r.Json))
		in.UseNumber()
		err = in.Decode(&result)
	}
	got := facts{}
	for _, row := range result.Rows {
		f := fact{textOf(row[0]), predicate, "", textOf(row[1])}
		got[f] = want[f] // Cypher does not see the facets of values
		if d.typ == "uid" {
			got[f] = textOf(row[2])
		}
	}
	if err == nil {
		err = got.differ(want)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", statement, err)
	}
	return nil
}
