package mysql

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	protocol "github.com/go-mysql-org/go-mysql/mysql"

	"dragg/adapter"
)

// Scan implements adapter.Scanner.
func (d *Database) Scan(ctx context.Context, name string, keys [][]string, send func([]adapter.Row) error) error {
	if sent := d.sent.Load(); sent > d.visible.Load() {
		if err := d.awaitCommits(ctx); err != nil {
			return err
		}
		d.visible.Store(sent)
	}
	return d.readers.use(ctx, func(s *session) error {
		if _, err := d.table(name); err != nil || keys == nil { // the table may have changed since the last statement that Read has seen
			if _, err := d.readCatalog(s); err != nil {
				return err
			}
		}
		t, err := d.table(name)
		if err != nil {
			return err
		}
		p := &pager{session: s, table: t, send: send}
		if keys != nil {
			if p.filter = t.oneOf(keys); p.filter == "" {
				return nil
			}
		}
		return p.run()
	})
}

// oneOf returns the condition that a row has one of some keys, or "" if no row can have them.
func (t *table) oneOf(keys [][]string) string {
	var terms []string
	for _, key := range keys {
		if literals, err := t.keyLiterals(key); err == nil {
			terms = append(terms, t.equal(literals))
		}
	}
	return strings.Join(terms, " OR ")
}

const (
	maxPageRows = 4096
	pageBytes   = 8 << 20
)

// pager reads the rows of a table with short queries, in the order of the key. It sends them when the server has released the locks of the
// table, so that a slow receiver delays no ALTER TABLE, and no statement that waits behind it.
type pager struct {
	*session
	table    *table
	filter   string    // condition, or ""
	snapshot *snapshot // or nil
	send     func([]adapter.Row) error

	rows  []adapter.Row
	bytes int
	last  []string // constants of the last key in rows
}

func (p *pager) run() error {
	// The server orders such keys differently than it compares them, or not by the index. So they need one long query.
	isPaged := !p.table.hasPrefixKey && !slices.ContainsFunc(p.table.key, func(c *column) bool {
		return c.typ == "set" || c.typ == "bit" || c.typ == "enum" && (c.charset.name == "binary" || strings.Contains(c.full, "?"))
	})
	for limit := maxPageRows / 8; ; {
		isFull := false
		if err := p.fetch(p.query(isPaged, limit), func(values []protocol.FieldValue) error {
			if isFull {
				return nil // the next page has the row again
			}
			p.add(values)
			if len(p.rows) < limit && p.bytes < pageBytes {
				return nil
			}
			if isFull = isPaged; isFull {
				return p.remember(values)
			}
			return p.flush()
		}); err != nil {
			return err
		}
		if limit = min(2*limit, maxPageRows); p.bytes >= pageBytes {
			limit = len(p.rows)
		}
		if err := p.flush(); err != nil || !isFull {
			return err
		}
	}
}

func (p *pager) fetch(query string, visit func([]protocol.FieldValue) error) error {
	run := func() error { return p.conn.ExecuteSelectStreaming(query, &protocol.Result{}, visit, nil) }
	if p.snapshot == nil {
		return run()
	}
	return p.snapshot.read(p.table.Name, run)
}

func (p *pager) query(isPaged bool, limit int) string {
	query, conditions := "SELECT "+selections(p.table.columns)+" FROM "+quote(p.table.Name), []string{}
	if p.filter != "" {
		conditions = append(conditions, p.filter)
	}
	var order, later []string
	for i, c := range p.table.key {
		if order = append(order, quote(c.Name)); c.isDescending {
			order[i] += " DESC"
		}
		if p.last != nil {
			later = append(later, strings.TrimPrefix(p.table.equal(p.last[:i])+" AND "+c.after(p.last[i]), " AND "))
		}
	}
	if later != nil {
		conditions = append(conditions, strings.Join(later, " OR "))
	}
	if len(conditions) > 0 {
		query += " WHERE (" + strings.Join(conditions, ") AND (") + ")"
	}
	if isPaged {
		query += fmt.Sprintf(" ORDER BY %s LIMIT %d", strings.Join(order, ", "), limit)
	}
	return query
}

// after returns the condition that the column follows a constant in the order of the key.
func (c *column) after(literal string) string {
	if c.kind == choice { // the server uses the index of an enum only for single values
		numbers, last := []string{"NULL"}, number(literal)
		for n := range len(c.words) + 1 {
			if n != last && n < last == c.isDescending {
				numbers = append(numbers, strconv.Itoa(n))
			}
		}
		return quote(c.Name) + " IN (" + strings.Join(numbers, ", ") + ")"
	}
	if c.isDescending {
		return quote(c.Name) + " < " + literal
	}
	return quote(c.Name) + " > " + literal
}

func (p *pager) add(values []protocol.FieldValue) {
	r := adapter.Row{Table: p.table.Name, Op: adapter.Insert, Values: make(map[string]adapter.Value, len(values))}
	for i, c := range p.table.columns {
		if values[i].Type != protocol.FieldValueTypeNull {
			text := c.queried(&values[i])
			r.Values[c.Name], p.bytes = adapter.Value{Text: text}, p.bytes+len(text)
		}
	}
	r.Key, _ = p.table.keyOf(r.Values)
	p.rows = append(p.rows, r)
}

// remember stores the key of a row as the end of the page. It keeps the bytes of a text, because several can have the same characters.
func (p *pager) remember(values []protocol.FieldValue) (err error) {
	p.last = make([]string, len(p.table.key))
	for i, c := range p.table.key {
		v := &values[slices.Index(p.table.columns, c)]
		switch c.kind {
		case characters:
			p.last[i] = fmt.Sprintf("_%s x'%x'", c.charset.name, v.AsString())
		case choice:
			p.last[i] = strconv.Itoa(slices.Index(c.words, c.queried(v)) + 1)
		default:
			if p.last[i], err = c.literal(c.queried(v)); err != nil {
				return err
			}
		}
	}
	return nil
}

func (p *pager) flush() error {
	rows := p.rows
	if p.rows, p.bytes = nil, 0; len(rows) == 0 {
		return nil
	}
	return p.send(rows)
}

// keyOf returns the key in the values of a row. It returns false if they lack a part of it.
func (t *table) keyOf(values map[string]adapter.Value) (key []string, ok bool) {
	key = make([]string, len(t.Key))
	for i, name := range t.Key {
		v, ok := values[name]
		if !ok {
			return nil, false
		}
		key[i] = v.Text
	}
	return key, true
}
