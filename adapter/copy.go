package adapter

import (
	"context"
	"encoding/json"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"golang.org/x/sync/errgroup"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/retry"
)

const (
	copyWriters = 4
	copyRows    = 500 // rows per transaction of the first copy
	uidBlock    = 10_000
)

// copier writes the rows of the first copy to the graph. It keeps the uids of all rows in memory.
type copier struct {
	*Bridge
	uids       map[rowID]uint64
	known      map[rowID]bool // rows that were in the graph before this copy
	copied     map[rowID]bool
	referenced map[rowID]bool // rows to which rows of inferred tables refer; they may not exist
	next, last uint64         // leased uids
	rows       atomic.Int64
}

// loadKeys reads the keys and uids of the rows that are already in the graph.
func (c *copier) loadKeys(ctx context.Context) error {
	for name, t := range c.cfg.Mapping.Tables {
		if t.Edge != "" {
			continue
		}
		for after := uint64(0); ; {
			resp, err := c.cfg.Client.Query(ctx, &api.Request{ReadOnly: true, Query: fmt.Sprintf(
				"{ q(func: has(<%s>), first: 10000, after: %#x) { uid k: <%s> } }", t.Key, after, t.Key)})
			if err != nil {
				return err
			}
			var found struct {
				Q []struct {
					UID string
					K   json.RawMessage
				}
			}
			if err := json.Unmarshal(resp.Json, &found); err != nil {
				return err
			}
			for _, n := range found.Q {
				if _, err := fmt.Sscanf(n.UID, "0x%x", &after); err != nil {
					return err
				}
				id := rowID{name, textOf(n.K)}
				c.uids[id], c.known[id] = after, true
			}
			if len(found.Q) == 0 {
				break
			}
		}
	}
	return nil
}

// uid returns the uid of a row, which may be new.
func (c *copier) uid(ctx context.Context, id rowID) (uint64, error) {
	if uid, ok := c.uids[id]; ok {
		return uid, nil
	}
	if c.next == c.last {
		first, err := c.cfg.Client.LeaseUIDs(ctx, uidBlock)
		if err != nil {
			return 0, err
		}
		c.next, c.last = first, first+uidBlock
	}
	c.next++
	c.uids[id] = c.next - 1
	return c.next - 1, nil
}

// prepare returns the N-Quads for some rows.
func (c *copier) prepare(ctx context.Context, rows []Row) (*mutation, error) {
	m := &mutation{uids: map[rowID]string{}}
	changes := c.cfg.Mapping.combine(rows)
	var failed error
	name := func(id rowID) {
		uid, err := c.uid(ctx, id)
		if err != nil {
			failed = err
		}
		m.uids[id] = graph.UID(uid).String()
	}
	for _, r := range changes {
		if r.table.Edge == "" {
			name(r.rowID)
			c.copied[r.rowID] = true
		}
		r.references(func(id rowID) {
			name(id)
			if r.table.table.Inferred {
				c.referenced[id] = true
			}
		})
	}
	for _, r := range changes {
		if r.table.Edge == "" {
			r.node = m.uids[r.rowID]
			m.addNode(r, !c.known[r.rowID])
		} else {
			m.addEdge(r)
		}
	}
	return m, failed
}

// finish handles the rows that are not in the database. If another row refers to such a row, the graph keeps a node with only its key.
// Otherwise, finish deletes the row if it comes from an earlier, interrupted copy.
func (c *copier) finish(ctx context.Context) error {
	m := &mutation{}
	n := 0
	for id, uid := range c.uids {
		if c.copied[id] || !c.referenced[id] && !c.ownRows {
			continue
		}
		node := graph.UID(uid).String()
		if c.known[id] {
			m.del = fmt.Appendf(m.del, "<%s> * * .\n", node)
		}
		if c.referenced[id] {
			m.value(node, c.cfg.Mapping.Tables[id.table].Key, id.key)
		}
		if n++; n%copyRows == 0 {
			if err := c.writeCopied(ctx, m); err != nil {
				return err
			}
			m = &mutation{}
		}
	}
	if len(m.set)+len(m.del) == 0 {
		return nil
	}
	return c.writeCopied(ctx, m)
}

// copyAll copies all rows of the database, and returns the position after them.
func (b *Bridge) copyAll(ctx context.Context) (position string, err error) {
	c := &copier{Bridge: b, uids: map[rowID]uint64{}, known: map[rowID]bool{}, copied: map[rowID]bool{}, referenced: map[rowID]bool{}}
	if err := c.loadKeys(ctx); err != nil {
		return "", err
	}
	began := time.Now()
	reading, stop := context.WithCancel(ctx)
	defer stop()
	writers, writing := errgroup.WithContext(reading)
	writers.SetLimit(copyWriters)
	write := func(rows []Row) error {
		m, err := c.prepare(writing, rows)
		if err != nil {
			return err
		}
		writers.Go(func() error {
			if err := b.writeCopied(writing, m); err != nil {
				return err
			}
			b.progress(c.rows.Add(int64(len(rows))), began)
			return nil
		})
		return writing.Err()
	}
	var waiting []Row
	err = b.cfg.Database.Read(writing, b.cfg.Mapping.names(), "", func(t *Transaction) error {
		b.copying = true
		for waiting = append(waiting, t.Rows...); len(waiting) >= copyRows; waiting = waiting[copyRows:] {
			if err := write(waiting[:copyRows:copyRows]); err != nil {
				return err
			}
		}
		if t.Position == "" {
			return nil
		}
		position = t.Position
		return errCopied
	})
	if position != "" && len(waiting) > 0 {
		err = write(waiting)
	}
	if failed := writers.Wait(); failed != nil {
		return "", failed
	}
	if position == "" {
		return "", err
	}
	if err := c.finish(ctx); err != nil {
		return "", err
	}
	b.cfg.Logger.Info("copied the database", "rows", c.rows.Load(), "duration", time.Since(began).Round(time.Millisecond))
	return position, nil
}

// writeCopied commits N-Quads. It repeats the transaction until it succeeds, or until the error is permanent.
func (b *Bridge) writeCopied(ctx context.Context, m *mutation) error {
	policy := retry.Policy{Delay: retryDelay / 10, If: retry.Classes(fault.Aborted, fault.Unavailable, fault.Unknown)}
	return policy.Do(ctx, func(*retry.Attempt) error {
		_, err := b.cfg.Client.Query(ctx, &api.Request{Mutations: []*api.Mutation{{SetNquads: m.set, DelNquads: m.del}}, CommitNow: true})
		return err
	})
}
