package client

import (
	"context"
	"strings"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/cmd/internal/cyphertext"
	"dragg/schema"
)

// completer completes the words of Cypher with the names in a database.
type completer struct {
	client *Client
	names  cyphertext.Names
	readAt time.Time
}

const (
	namesLifetime = time.Minute     // time after which the names are read again
	namesTimeout  = 2 * time.Second // the user waits for the names
)

func (c *completer) complete(ctx context.Context, before string) (kept string, words []string) {
	if time.Since(c.readAt) > namesLifetime {
		c.names, c.readAt = c.readNames(ctx), time.Now()
	}
	return c.names.Complete(before)
}

// readNames returns the names that the server reports in time. It takes the labels from the schema, because db.labels reads all nodes.
func (c *completer) readNames(ctx context.Context) cyphertext.Names {
	ctx, cancel := context.WithTimeout(ctx, namesTimeout)
	defer cancel()
	n := cyphertext.Names{Functions: c.column(ctx, "SHOW FUNCTIONS YIELD name"), Procedures: c.column(ctx, "SHOW PROCEDURES YIELD name")}
	resp, err := c.client.Query(ctx, &api.Request{Query: "schema {}", ReadOnly: true})
	if err != nil {
		return n
	}
	all, _ := schema.ParseJSON(resp.Json) // without names, the prompt still completes keywords
	isShown := func(name string) bool { return !strings.HasPrefix(name, "dgraph.") && visible(name) == name }
	for _, t := range all.Types {
		if isShown(t.Name) {
			n.Labels = append(n.Labels, t.Name)
		}
	}
	for _, p := range all.Predicates {
		switch {
		case !isShown(p.Name) || p.Type == "password":
		case p.Type == "uid":
			n.Types = append(n.Types, p.Name)
		case p.Lang:
			n.Properties = append(n.Properties, p.Name, p.Name+"@en")
		default:
			n.Properties = append(n.Properties, p.Name)
		}
	}
	return n
}

// column returns the first column of a result, or nil if the statement fails.
func (c *completer) column(ctx context.Context, statement string) (texts []string) {
	resp, err := c.client.cypher(ctx, statement, nil)
	if err != nil {
		return nil
	}
	_, _ = readRows(resp.Json, func(row []any) { texts = append(texts, cellText(row[0])) })
	return texts
}
