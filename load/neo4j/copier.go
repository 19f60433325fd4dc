package neo4j

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"dragg/graph"
)

// Config describes a copy.
type Config struct {
	// URL is the address of the source, such as bolt://localhost:7687. Database is "" for its default one.
	URL, Database string
	// User and Password are the login at the source. There is none if Password is "".
	User, Password string
	// Target runs a statement as a transaction of its own, and returns the JSON of its result. The parameters are JSON, by names with $.
	Target func(ctx context.Context, statement string, parameters map[string]string) ([]byte, error)
	// Concurrency is the number of concurrent transactions at the target.
	Concurrency int
	// SkipErrors leaves out the properties that have no equivalent. Otherwise the first one ends the copy.
	SkipErrors bool
	// Progress receives the counts, and Notices a line for each thing that is left out.
	Progress, Notices io.Writer
}

// copier is one copy.
type copier struct {
	Config
	source   *source
	reported time.Time
	omitted  int // properties, indexes and constraints

	mu    sync.Mutex
	nodes map[int64]copiedNode // by the id in the source; guarded by mu while nodes are written
}

type copiedNode struct {
	uid graph.UID
	// bytes and edgeBytes are the approximate sizes of the node, and of its outgoing relationships, in a response.
	bytes, edgeBytes int
}

// Copy copies all nodes, relationships, indexes and constraints. It returns an error if the target then differs from the source.
func Copy(ctx context.Context, cfg Config) (err error) {
	c := &copier{Config: cfg, nodes: map[int64]copiedNode{}, reported: time.Now()}
	if c.source, err = openSource(ctx, &cfg); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, c.source.driver.Close(context.WithoutCancel(ctx))) }()
	if rows, err := c.query(ctx, "MATCH (n) RETURN 1 LIMIT 1", nil); err != nil {
		return fmt.Errorf("cannot check that the target is empty: %w", err)
	} else if len(rows) > 0 { // as it is if it is also the source
		return errors.New("the target already has nodes: give another database or namespace with --alpha or --creds, or drop all its data")
	}
	definitions, err := c.readDefinitions(ctx)
	if err != nil {
		return err
	}
	for _, k := range []kind{nodes, relationships} {
		if err := c.copyElements(ctx, k); err != nil {
			return fmt.Errorf("copying %s: %w\nthe copy is incomplete: drop all data of the target before you repeat it", k.name, err)
		}
	}
	if err := c.createDefinitions(ctx, definitions); err != nil {
		return err
	}
	return c.compare(ctx)
}

// query runs a statement at the target with the parameter $rows, and returns the rows of its result.
func (c *copier) query(ctx context.Context, statement string, rows []byte) ([][]json.RawMessage, error) {
	var parameters map[string]string
	if rows != nil {
		parameters = map[string]string{"$rows": string(rows)}
	}
	text, err := c.Target(ctx, statement, parameters)
	if err != nil {
		return nil, err
	}
	var result struct{ Rows [][]json.RawMessage }
	err = json.Unmarshal(text, &result)
	return result.Rows, err
}

func (c *copier) print(format string, args ...any) {
	c.reported = time.Now()
	_, _ = fmt.Fprintf(c.Progress, format+"\n", args...) // a closed output does not end the copy
}

func (c *copier) report(verb string, n int, k kind) {
	if time.Since(c.reported) > 2*time.Second {
		c.print("%s %d %s so far", verb, n, k.name)
	}
}

// maxNotices is the number of the omitted properties that are named.
const maxNotices = 1000

func (c *copier) leaveOut(text string) {
	c.omitted++
	_, _ = fmt.Fprintln(c.Notices, "left out", text)
}

// Sizes of the rows that wait for a transaction.
const (
	batchBytes = 1 << 20
	rowBytes   = 200 // counted for each row, in addition to its properties
)

// batch contains the elements that one statement creates.
type batch struct {
	pattern  string
	elements []*element
}

func (c *copier) copyElements(ctx context.Context, k kind) error {
	writers, writeCtx := errgroup.WithContext(ctx)
	writers.SetLimit(max(c.Concurrency, 1))
	pending, pendingBytes, n := map[string][]*element{}, 0, 0
	flush := func() {
		for _, pattern := range slices.Sorted(maps.Keys(pending)) {
			b := batch{pattern, pending[pattern]}
			writers.Go(func() error { return c.write(writeCtx, k, b) })
		}
		pending, pendingBytes = map[string][]*element{}, 0
	}
	err := c.source.eachElement(writeCtx, k, func(e *element) error {
		if err := c.admit(k, e); err != nil {
			return err
		}
		pending[e.pattern] = append(pending[e.pattern], e)
		if pendingBytes += rowBytes + len(e.properties); pendingBytes >= batchBytes {
			flush()
		}
		n++
		c.report("read", n, k)
		return writeCtx.Err()
	})
	if err == nil {
		flush()
	}
	if err := cmp.Or(writers.Wait(), err); err != nil {
		return err
	}
	c.print("copied %d %s", n, k.name)
	return nil
}

// admit returns an error if an element cannot be copied. It replaces the ids of the nodes of a relationship by their uids.
func (c *copier) admit(k kind, e *element) error {
	for _, text := range e.omitted {
		if !c.SkipErrors {
			return fmt.Errorf("%s; --on-error skip leaves it out", text)
		}
		if c.omitted < maxNotices {
			c.leaveOut(text)
		} else {
			c.omitted++
		}
	}
	if k == nodes {
		return nil
	}
	start, hasStart := c.nodes[e.start]
	end, hasEnd := c.nodes[e.end]
	if !hasStart || !hasEnd {
		return errors.New("the source has got new nodes in the meantime: stop the programs that write to it")
	}
	start.edgeBytes += rowBytes + len(e.properties)
	c.nodes[e.start] = start
	e.start, e.end = int64(start.uid), int64(end.uid)
	return nil
}

// write creates the elements of a batch. It is never repeated, because a lost response would duplicate them.
func (c *copier) write(ctx context.Context, k kind, b batch) error {
	rows := []byte{'['}
	for i, e := range b.elements {
		rows = fmt.Appendf(rows, `[%d,{"$type":"map","value":%s}`, i, e.properties)
		if k == relationships {
			rows = fmt.Appendf(rows, `,"%s","%s"`, graph.UID(e.start), graph.UID(e.end))
		}
		rows = append(rows, "],"...)
	}
	rows[len(rows)-1] = ']'
	statement := "UNWIND $rows AS row CREATE (x" + b.pattern + ") SET x = row[1] RETURN row[0], id(x)"
	if k == relationships {
		statement = "UNWIND $rows AS row MATCH (a) WHERE elementId(a) = row[2] MATCH (b) WHERE elementId(b) = row[3] " +
			"CREATE (a)-[x" + b.pattern + "]->(b) SET x = row[1]"
	}
	created, err := c.query(ctx, statement, rows)
	if err != nil {
		return fmt.Errorf("(%s): %w", b.pattern, err)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, row := range created {
		var i, id int64
		if err := errors.Join(json.Unmarshal(row[0], &i), json.Unmarshal(row[1], &id)); err != nil {
			return err
		}
		e := b.elements[i]
		c.nodes[e.start] = copiedNode{uid: graph.UID(id), bytes: rowBytes + len(e.properties)}
	}
	return nil
}
