package cassandra

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	gocql "github.com/apache/cassandra-gocql-driver/v2"

	"dragg/adapter"
	"dragg/adapter/debezium"
	"dragg/adapter/internal/expiry"
)

// stateTable is the table in which each adapter stores the position up to which the database has the changes of the graph.
const stateTable = "dragg_adapter"

// Database is a keyspace of Cassandra.
type Database struct {
	name     string
	cluster  *gocql.ClusterConfig
	kafka    string // address of the connector's topics
	session  *gocql.Session
	tables   map[string]*table
	findKeys adapter.KeyFinder // may be nil
	hasState bool              // Apply has created stateTable
	created  sync.Map          // ids of the rows that Apply may have created without storing its position
	// unconfirmed is the last transaction of Apply, while it is unknown whether Cassandra has stored its position.
	unconfirmed *adapter.Transaction
	wake        chan struct{} // signals a new transaction in applied
	// knowsExpiries is set if this process has read the tables with TTLs, or has requested that. Only Read uses it.
	knowsExpiries bool

	mu         sync.Mutex            // guards the following fields
	applied    []adapter.Transaction // of Apply, until Read has sent them
	scanned    map[string][][]string // keys of the last Scan by table; the graph may not have these rows yet
	expiries   expiry.Schedule[expiringRow]
	isExpiring map[string]bool // tables in which Scan has found a TTL
}

var (
	_ adapter.Database   = (*Database)(nil)
	_ adapter.Planner    = (*Database)(nil)
	_ adapter.Scanner    = (*Database)(nil)
	_ adapter.Remover    = (*Database)(nil)
	_ adapter.Versioner  = (*Database)(nil)
	_ adapter.KeyChooser = (*Database)(nil)
	_ adapter.KeyUser    = (*Database)(nil)
)

// table is a table with its types in CQL.
type table struct {
	adapter.Table
	id        string
	columns   []column // those of the key first, in its order
	partition int      // number of columns of the partition key
}

// New returns the keyspace at a URL such as cassandra://node1,node2/shop?kafka=broker:9092/cdc, where cdc is the topic.prefix of Debezium's
// connector. name identifies the adapter.
func New(address, name string) (*Database, error) {
	cluster, kafka, err := parseAddress(address)
	if err == nil {
		_, err = debezium.New(kafka, nil)
	}
	if err != nil {
		return nil, fmt.Errorf("the address of the database: %w", err)
	}
	return &Database{
		name: name, cluster: cluster, kafka: kafka, wake: make(chan struct{}, 1), scanned: map[string][][]string{}, isExpiring: map[string]bool{},
	}, nil
}

func (d *Database) connect() (err error) {
	if d.session != nil {
		return nil
	}
	if d.session, err = d.cluster.CreateSession(); err != nil {
		return fmt.Errorf("connecting to keyspace %s of Cassandra: %w", d.cluster.Keyspace, err)
	}
	return nil
}

// Close closes the connections.
func (d *Database) Close() error {
	if d.session != nil {
		d.session.Close()
	}
	return nil
}

// UseKeys implements adapter.KeyUser.
func (d *Database) UseKeys(find adapter.KeyFinder) { d.findKeys = find }

// Tables implements adapter.Database. They count as inferred, because Cassandra has no foreign keys: edges follow from the names of
// columns, and may lead to missing rows.
func (d *Database) Tables(ctx context.Context) (out []adapter.Table, err error) {
	if err := d.connect(); err != nil {
		return nil, err
	}
	if d.tables, err = d.describe(ctx); err != nil {
		return nil, err
	}
	state := d.tables[stateTable]
	if d.hasState = state != nil; d.hasState && !state.isState() {
		return nil, errors.New("the table " + stateTable + " is not that of an adapter: copy it to another name, and drop it")
	}
	delete(d.tables, stateTable)
	for _, name := range slices.Sorted(maps.Keys(d.tables)) {
		out = append(out, d.tables[name].Table)
	}
	return out, nil
}

// describe reads the tables of the keyspace.
func (d *Database) describe(ctx context.Context) (map[string]*table, error) {
	tables := map[string]*table{}
	found := d.session.Query("SELECT table_name, id, cdc FROM system_schema.tables WHERE keyspace_name = ?",
		d.cluster.Keyspace).IterContext(ctx)
	var name, id string
	for isLogged := false; found.Scan(&name, &id, &isLogged); {
		tables[name] = &table{Table: adapter.Table{Name: name, Inferred: true}, id: id}
		if !isLogged {
			tables[name].Unsupported = "its changes are not logged; start Debezium's connector, and use ALTER TABLE … WITH cdc = true"
		}
	}
	if err := found.Close(); err != nil {
		return nil, err
	}
	found = d.session.Query("SELECT table_name, column_name, kind, position, type FROM system_schema.columns WHERE keyspace_name = ?",
		d.cluster.Keyspace).IterContext(ctx)
	for c := (column{}); found.Scan(&name, &c.Name, &c.kind, &c.position, &c.cql); {
		if t := tables[name]; t != nil {
			t.add(c)
		}
	}
	rank := map[string]int{"partition_key": -2, "clustering": -1}
	for _, t := range tables {
		slices.SortStableFunc(t.columns, func(a, b column) int { return cmp.Or(rank[a.kind]-rank[b.kind], a.position-b.position) })
		for _, c := range t.columns {
			if t.Columns = append(t.Columns, c.Column); rank[c.kind] < 0 {
				t.Key = append(t.Key, c.Name)
			}
			if c.kind == "partition_key" {
				t.partition++
			}
		}
	}
	return tables, found.Close()
}

func (t *table) add(c column) {
	switch {
	case c.cql == "counter":
		t.Unsupported = "Debezium's connector does not report counters"
	case strings.Contains(c.cql, "vector<"):
		t.Unsupported = "Debezium's connector cannot read vectors; move column " + c.Name + " to another table"
	case hasUserType(c.cql):
		t.Unsupported = "Debezium's connector cannot read user-defined types; move column " + c.Name + " to another table"
	case c.kind == "static":
		t.Notes = append(t.Notes, "column "+c.Name+" is static, and is left out because Debezium's connector does not report it.")
		return
	}
	c.setType()
	t.columns = append(t.columns, c)
}

// isState reports whether a table has the columns of the state table.
func (t *table) isState() bool {
	return slices.Equal(t.Key, []string{"name"}) && len(t.columns) == 2 && t.columns[1].Name == "position" && t.columns[1].cql == "text"
}

func (d *Database) table(name string) (*table, error) {
	if t := d.tables[name]; t != nil {
		return t, nil
	}
	return nil, fmt.Errorf("there is no table %s", name)
}

// Versions implements adapter.Versioner. The log does not contain TRUNCATE, DROP and ALTER TABLE.
func (d *Database) Versions(ctx context.Context, names []string) (map[string]string, error) {
	tables, err := d.describe(ctx)
	if err != nil {
		return nil, err
	}
	hosts := d.session.GetHosts()
	slices.SortFunc(hosts, func(a, b *gocql.HostInfo) int { return strings.Compare(a.HostID(), b.HostID()) })
	var truncated map[string][]byte
	for _, h := range hosts { // each node has its own times, so the adapter keeps to one
		query := d.session.Query("SELECT truncated_at FROM system.local").Consistency(gocql.One).SetHostID(h.HostID())
		if err = query.ScanContext(ctx, &truncated); err == nil {
			break
		}
	}
	out := map[string]string{}
	for _, name := range names {
		if t := tables[name]; t != nil {
			out[name] = fmt.Sprintf("%s %x %v %s.", t.id, truncated[t.id], t.Columns, t.Unsupported)
		}
	}
	return out, err
}

// Plan implements adapter.Planner. The adapter does not enable cdc itself, because Cassandra then refuses writes unless a connector runs.
func (d *Database) Plan(ctx context.Context, tables []string, _ string) (changes []string, err error) {
	var errs []error
	var isEnabled string
	query := d.session.Query("SELECT value FROM system_views.settings WHERE name = 'cdc_enabled'").Consistency(gocql.One)
	if query.ScanContext(ctx, &isEnabled) == nil && isEnabled != "true" { // the user needs no right for this view
		errs = append(errs, errors.New("the node logs no changes: set cdc_enabled: true in cassandra.yaml of each node"))
	}
	for _, name := range tables {
		t, err := d.table(name)
		if err == nil {
			err = d.session.Query(t.selection() + " LIMIT 1").ExecContext(ctx)
		}
		if err != nil {
			errs = append(errs, fmt.Errorf("reading table %s: %w", name, err))
		}
	}
	if !d.hasState {
		changes = append(changes, "create the table "+stateTable)
	}
	return changes, errors.Join(errs...)
}

// Remove implements adapter.Remover.
func (d *Database) Remove(ctx context.Context) (changes []string, err error) {
	if _, err := d.Tables(ctx); err != nil || !d.hasState {
		return nil, err
	}
	if err := d.session.Query("DELETE FROM "+stateTable+" WHERE name = ?", d.name).ExecContext(ctx); err != nil {
		return nil, err
	}
	var other string
	if err := d.session.Query("SELECT name FROM "+stateTable+" LIMIT 1").ScanContext(ctx, &other); !errors.Is(err, gocql.ErrNotFound) {
		return []string{"delete the position in the table " + stateTable}, err
	}
	if err := d.session.Query("DROP TABLE " + stateTable).ExecContext(ctx); err != nil {
		return nil, err
	}
	d.hasState = false
	return []string{"drop the table " + stateTable}, nil
}
