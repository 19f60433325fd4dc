package adapter

import (
	"context"
	"fmt"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/retry"
)

// A transaction of the first copy has at most copyRows rows and copyBytes bytes.
const (
	copyWriters = 4
	copyRows    = 500
	copyBytes   = 2 << 20
)

// copier writes the rows of the first copy to the graph. It keeps the uids of all rows in memory.
type copier struct {
	*starter
	hasKnown bool // some row has the flag wasKnown
	flags    map[rowID]copyFlags
	began    time.Time

	mu       sync.Mutex // guards the following fields
	rows     int
	reported time.Time
	refused  [][]Row // transactions that the graph has refused
}

type copyFlags uint8

const (
	wasKnown     copyFlags = 1 << iota // the row was in the graph before this copy
	isCopied                           // the database has it
	isReferenced                       // a row of an inferred table refers to it; it may not exist
)

// loadKeys reads the keys and uids of the rows that are already in the graph.
func (c *copier) loadKeys(ctx context.Context) error {
	for name, t := range c.mapping.Tables {
		if t.Edge != "" {
			continue
		}
		if err := c.reader(0).pages(ctx, "has(<"+t.Key+">)", "k: <"+t.Key+">", func(nodes []fields) error {
			for _, f := range nodes {
				id := rowID{name, f.ref().key}
				c.graphWriter.copied[id], c.flags[id], c.hasKnown = f.ref().uid, wasKnown, true
			}
			return nil
		}); err != nil {
			return err
		}
	}
	return nil
}

// knownUID returns the uid of a row that the graph had before the copy, or 0.
func (c *copier) knownUID(id rowID) graph.UID {
	if c.flags[id]&wasKnown == 0 {
		return 0
	}
	return c.graphWriter.copied[id]
}

// prepare returns the N-Quads for some rows. If they depend on stored edges, startTs is the transaction that has read these edges.
func (c *copier) prepare(ctx context.Context, rows []Row) (m *mutation, startTs uint64, err error) {
	m = &mutation{uids: make(map[rowID]string, len(rows))}
	changes := c.mapping.combine(rows)
	if c.hasKnown {
		err = copyRetries.Do(ctx, func(*retry.Attempt) error {
			r := c.reader(0)
			r.isWriter = true
			err := m.readStored(ctx, r, changes, c.knownUID)
			startTs = r.startTs
			return err
		})
	}
	name := func(id rowID) {
		uid, ok := c.graphWriter.copied[id]
		if !ok && err == nil {
			if uid, err = c.state.lease.next(ctx, c.cfg.Client); err == nil {
				c.graphWriter.copied[id] = uid
			}
		}
		m.uids[id] = uid.String()
	}
	for _, r := range changes {
		r.table.references(r.values, func(id rowID, _ []string) {
			if name(id); r.table.table.Inferred {
				c.flags[id] |= isReferenced
			}
		})
		if r.table.Edge != "" {
			m.addEdge(r)
			continue
		}
		name(r.rowID)
		flags := c.flags[r.rowID]
		if c.flags[r.rowID], r.node = flags|isCopied, m.uids[r.rowID]; flags&wasKnown != 0 {
			r.values, r.changed = r.table.complete(Row{Values: r.values}).Values, nil
		}
		m.addNode(r, flags&wasKnown == 0)
	}
	return m, startTs, err
}

// finish handles the rows that are not in the database. If a row of an inferred table refers to such a row, the graph keeps a node with
// only its key. Otherwise, finish deletes the row if it comes from an earlier, interrupted copy.
func (c *copier) finish(ctx context.Context) error {
	m, isOwn := &mutation{}, map[string]bool{}
	for name, t := range c.mapping.Tables {
		neighbor, err := c.neighborOf(ctx, t)
		if err != nil {
			return err
		}
		isOwn[name] = c.state.ownRows && neighbor == ""
	}
	for id, uid := range c.graphWriter.copied {
		flags, t := c.flags[id], c.mapping.Tables[id.table]
		if flags&isCopied != 0 || flags&wasKnown != 0 && !isOwn[id.table] {
			continue
		}
		if flags&wasKnown != 0 {
			m.del = fmt.Appendf(m.del, "<%s> * * .\n", uid)
		}
		if flags&isReferenced != 0 && t.checkKey(id.key) == nil {
			m.value(uid.String(), t.Key, id.key)
		} else { // a foreign key may spell the key differently
			c.toCompare.recordDeletion(t, id, uid)
		}
		if len(m.set)+len(m.del) > smallWriteBytes {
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
func (sa *starter) copyAll(ctx context.Context) (position string, err error) {
	c := &copier{starter: sa, flags: map[rowID]copyFlags{}, began: time.Now()}
	sa.graphWriter.copied = map[rowID]graph.UID{}
	defer func() { sa.graphWriter.copied = nil }()
	if err := c.loadKeys(ctx); err != nil {
		return "", err
	}
	for name, t := range sa.mapping.Tables {
		if t.Edge != "" && len(sa.graphWriter.copied) > 0 && sa.state.ownRows { // an interrupted copy may have left edges of deleted rows
			sa.toCompare.reload(name, true)
		}
	}
	reading, stop := context.WithCancel(ctx)
	defer stop()
	writers, writing := errgroup.WithContext(reading)
	writers.SetLimit(copyWriters)
	var waiting []Row
	bytes := 0
	write := func() error {
		rows := waiting
		waiting, bytes = make([]Row, 0, copyRows), 0
		m, startTs, err := c.prepare(writing, rows)
		if err != nil || len(rows) == 0 {
			return err
		}
		writers.Go(func() error { return c.writeRows(writing, m, startTs, rows) })
		return c.storeRefused(writing)
	}
	err = sa.cfg.Database.Read(writing, sa.mapping.names(), "", func(t *Transaction) error {
		sa.state.isCopying = true
		for i := range t.Rows {
			if sa.mapping.Tables[t.Rows[i].Table] == nil {
				continue
			}
			if r, ok := sa.graphWriter.screen(&t.Rows[i]); ok {
				waiting, bytes = append(waiting, r), bytes+r.Size()
			}
			if len(waiting) == copyRows || bytes > copyBytes {
				if err := write(); err != nil {
					return err
				}
			}
		}
		if t.Position == "" {
			return nil
		}
		if err := write(); err != nil {
			return err
		}
		position = t.Position
		return errCopied
	})
	if failed := writers.Wait(); failed != nil {
		return "", failed
	}
	if position == "" {
		return "", err
	}
	if err := c.storeRefused(ctx); err != nil {
		return "", err
	}
	if err := c.finish(ctx); err != nil {
		return "", err
	}
	sa.cfg.Logger.Info("copied the database", "rows", c.rows, "duration", time.Since(c.began).Round(time.Millisecond))
	return position, nil
}

// writeRows commits the N-Quads of some rows, and prints the progress at most once per second.
func (c *copier) writeRows(ctx context.Context, m *mutation, startTs uint64, rows []Row) (err error) {
	if startTs == 0 {
		err = c.writeCopied(ctx, m)
	} else { // another attempt must read again, which storeRefused does
		_, err = m.commit(ctx, c.cfg.Client, startTs)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if class := fault.ClassOf(err); class == fault.Invalid || class == fault.Exhausted || err != nil && startTs != 0 {
		c.refused = append(c.refused, rows)
	} else if err != nil {
		return err
	} else {
		c.meter.toGraph.Add(int64(len(rows)))
	}
	if c.rows += len(rows); time.Since(c.reported) >= time.Second && c.cfg.Progress != nil {
		c.reported = time.Now()
		_, _ = fmt.Fprintf(c.cfg.Progress, "copied %d rows (%.0f/s)\n", c.rows, float64(c.rows)/time.Since(c.began).Seconds())
	}
	return nil
}

// storeRefused writes what the graph accepts of the transactions that it has refused.
func (c *copier) storeRefused(ctx context.Context) error {
	c.mu.Lock()
	refused := c.refused
	c.refused = nil
	c.mu.Unlock()
	for _, rows := range refused {
		if err := c.graphWriter.store(ctx, rows, nil); err != nil {
			return err
		}
	}
	return ctx.Err()
}

var copyRetries = retry.Policy{Delay: retryDelay / 10, If: retry.Classes(fault.Aborted, fault.Unavailable, fault.Unknown)}

// writeCopied commits N-Quads. It repeats the transaction until it succeeds, or until the error is permanent.
func (c *copier) writeCopied(ctx context.Context, m *mutation) error {
	return copyRetries.Do(ctx, func(*retry.Attempt) error {
		_, err := m.commit(ctx, c.cfg.Client, 0)
		return err
	})
}
