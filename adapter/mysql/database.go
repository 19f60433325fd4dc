package mysql

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync/atomic"

	"dragg/adapter"
)

// stateTable is the table in which each adapter stores the position up to which the database has the changes of the graph.
const stateTable = "dragg_adapter"

// Database is a database of a MySQL or MariaDB server.
type Database struct {
	name             string
	address          *address
	readers, writers pool
	charsets         *charsets
	catalog          atomic.Pointer[catalog] // the newest that was read
	counter          counter                 // only KeyFor uses it
	// sent is the number of transactions with rows that Read has sent, and visible the number of them that queries surely see.
	sent, visible atomic.Int64
}

var (
	_ adapter.Database   = (*Database)(nil)
	_ adapter.KeyChooser = (*Database)(nil)
	_ adapter.Planner    = (*Database)(nil)
	_ adapter.Remover    = (*Database)(nil)
	_ adapter.Scanner    = (*Database)(nil)
	_ adapter.Versioner  = (*Database)(nil)
)

// New returns the database at a URL, such as mysql://ann:secret@db-server/shop or mariadb://ann@db-server/shop?tls=true. name identifies
// the adapter.
func New(address, name string) (*Database, error) {
	a, err := parseAddress(address)
	if err != nil {
		return nil, err
	}
	d := &Database{name: name, address: a, readers: newPool(a.connect), writers: newPool(a.connectWriter), charsets: &charsets{}}
	d.catalog.Store(&catalog{})
	return d, nil
}

// Close closes the idle connections.
func (d *Database) Close() error {
	d.readers.close()
	d.writers.close()
	return nil
}

// Tables implements adapter.Database.
func (d *Database) Tables(ctx context.Context) (out []adapter.Table, err error) {
	err = d.readers.use(ctx, func(s *session) error {
		c, err := d.readCatalog(s)
		if err != nil {
			return err
		}
		for _, id := range slices.SortedFunc(maps.Keys(c.tables), compareIDs) {
			if id.schema == c.database && id.name != stateTable {
				t := c.tables[id].Table
				t.Columns, t.References = slices.Clone(t.Columns), slices.Clone(t.References)
				out = append(out, t)
			}
		}
		return nil
	})
	return out, err
}

// Versions implements adapter.Versioner. A version consists of the key and the columns, as Read has last seen them.
func (d *Database) Versions(_ context.Context, tables []string) (map[string]string, error) {
	out := map[string]string{}
	for _, name := range tables {
		var version strings.Builder
		if t, err := d.table(name); err == nil {
			fmt.Fprintf(&version, "%q", t.Key)
			for _, c := range t.columns {
				fmt.Fprintf(&version, " %q %s", c.Name, c.typ)
			}
		}
		out[name] = version.String()
	}
	return out, nil
}

// table returns the newest definition of a table.
func (d *Database) table(name string) (*table, error) {
	c := d.catalog.Load()
	if t := c.tables[c.id(name)]; t != nil && len(t.Key) > 0 {
		return t, nil
	}
	return nil, fmt.Errorf("the database has no table %s with a primary key", name)
}

// createState creates the state table if it is missing. It looks first, because the server would log CREATE TABLE IF NOT EXISTS.
func (s *session) createState() error {
	if s.hasState {
		return nil
	}
	err := s.checkState()
	if isMissingTable(err) {
		err = s.exec("CREATE TABLE IF NOT EXISTS " + stateTable + stateColumns)
	}
	s.hasState = err == nil
	return err
}

var errForeignState = errors.New("the table " + stateTable + " is not that of an adapter: rename it")

// checkState returns errForeignState if the state table has other columns than an adapter gives it.
func (s *session) checkState() error {
	r, err := s.conn.Execute("SELECT * FROM " + stateTable + " LIMIT 0")
	if err == nil && (len(r.Fields) != 2 || string(r.Fields[0].Name) != "name" || string(r.Fields[1].Name) != "position") {
		return errForeignState
	}
	return err
}

const stateColumns = " (name varchar(200) PRIMARY KEY, position text NOT NULL) ENGINE=InnoDB CHARACTER SET utf8mb4 COLLATE utf8mb4_bin"

// awaitCommits waits until queries see all transactions in the binary log. The server logs a transaction before it becomes visible, and
// makes transactions visible in the order of the log. So it suffices to commit one, which inserts and deletes a row of the state table.
func (d *Database) awaitCommits(ctx context.Context) error {
	return d.writers.use(ctx, func(s *session) error {
		if err := s.createState(); err != nil {
			return err
		}
		name := quoteText(fmt.Sprint("waiting ", s.conn.GetConnectionID()))
		return s.exec("BEGIN", "REPLACE INTO "+stateTable+" VALUES ("+name+", '')", "DELETE FROM "+stateTable+" WHERE name = "+name, "COMMIT")
	})
}
