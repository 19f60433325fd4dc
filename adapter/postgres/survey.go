package postgres

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"

	"dragg/adapter"
)

// survey is the state of a server, as far as it concerns an adapter.
type survey struct {
	name     string // of the slot and the publication
	version  int
	settings struct {
		User, Database, WALLevel, Standbys     string
		IsStandby, MayPublish, MayCreate       bool
		FreeSlots                              int
		StateTable                             uint32 // 0 if there is none
		HasPublication, ViaRoot, HasStored     bool
		SlotDatabase, SlotPosition, SlotStatus *string // nil without a slot
		OwnsPublication, OwnsState             bool
		neighbors
	}
	members []member
}

const settingsQuery = `
	SELECT current_user::text, current_database()::text, current_setting('wal_level'), current_setting('synchronous_standby_names'),
		pg_is_in_recovery(), has_database_privilege(current_database(), 'CREATE'),
		coalesce(has_schema_privilege(current_schema(), 'CREATE'), false),
		current_setting('max_replication_slots')::int - (SELECT count(*) FROM pg_replication_slots), coalesce(c.oid, 0),
		p.oid IS NOT NULL, coalesce(p.pubviaroot, false), coalesce(to_jsonb(p) ->> 'pubgencols' = 's', false),
		CASE WHEN s.slot_name IS NOT NULL THEN coalesce(s.database::text, '') END, s.confirmed_flush_lsn::text, s.wal_status,
		coalesce(pg_has_role(p.pubowner, 'USAGE'), true), coalesce(pg_has_role(c.relowner, 'USAGE'), true)
	FROM (SELECT) AS one LEFT JOIN pg_publication p ON p.pubname = $1 LEFT JOIN pg_replication_slots s ON s.slot_name = $1
	LEFT JOIN pg_class c ON c.oid = to_regclass('` + stateTable + `')`

// member is a table or a partition that the publication has or needs.
type member struct {
	OID, Root   uint32   // Root is the table that the publication names
	Name        string   // in SQL
	IsLeaf      bool     // it stores rows
	Identity    string   // as in pg_class.relreplident
	Index       string   // name of the index of the replica identity
	Logged      []string // columns of that index
	Generated   []string // kinds of its generated columns
	IsPublished bool     // in the publication of this adapter
	Others      []string // other publications that have it
	IsOwned     bool
	IsReadable  bool
	HasPolicies bool // row-level security hides rows from the user

	owner    *table // the mapped table to which its rows belong, or nil
	isShared bool   // a publication has it that does not belong to an adapter
}

const membersQuery = `
	WITH RECURSIVE own (oid) AS (SELECT prrelid FROM pg_publication_rel JOIN pg_publication p ON p.oid = prpubid WHERE pubname = $1),
	tree (oid, root) AS (
		SELECT oid, oid FROM (SELECT oid FROM own UNION SELECT unnest($2::oid[])) AS roots
		UNION SELECT inhrelid, root FROM tree JOIN pg_inherits ON inhparent = tree.oid JOIN pg_class c ON c.oid = inhrelid AND c.relispartition),
	others AS MATERIALIZED (SELECT pubname::text, c.oid FROM pg_publication_tables JOIN pg_namespace n ON nspname = schemaname
		JOIN pg_class c ON c.relnamespace = n.oid AND c.relname = tablename WHERE pubname <> $1)
	SELECT c.oid, root, c.oid::regclass::text, c.relkind = 'r', c.relreplident::text, coalesce(x.relname::text, ''),
		ARRAY(SELECT attname::text FROM pg_attribute WHERE attrelid = c.oid AND attnum = ANY((i.indkey::int2[])[0:i.indnkeyatts - 1])),
		ARRAY(SELECT attgenerated::text FROM pg_attribute WHERE attrelid = c.oid AND attgenerated <> '' AND NOT attisdropped),
		root IN (SELECT oid FROM own), ARRAY(SELECT DISTINCT pubname FROM others WHERE others.oid IN (c.oid, root)),
		pg_has_role(c.relowner, 'USAGE'), has_table_privilege(c.oid, 'SELECT'), row_security_active(c.oid)
	FROM tree JOIN pg_class c USING (oid) LEFT JOIN pg_index i ON i.indrelid = c.oid AND i.indimmediate AND i.indisvalid
		AND (c.relreplident = 'i' AND i.indisreplident OR c.relreplident IN ('d', 'f') AND i.indisprimary)
	LEFT JOIN pg_class x ON x.oid = i.indexrelid ORDER BY 3`

// minVersion is the oldest version of PostgreSQL that sends the changes of partitions as changes of their table.
const minVersion = 13

// survey reads the state of the server. owners has the tables that the publication needs, and more has further ones.
func (d *Database) survey(ctx context.Context, conn *pgx.Conn, all catalog, owners map[string]*table, more ...uint32) (*survey, error) {
	s := &survey{name: d.name, version: majorVersion(conn)}
	if s.version < minVersion {
		return nil, fmt.Errorf("the server has version %d of PostgreSQL; an adapter needs %d or later", s.version, minVersion)
	}
	v := &s.settings
	if err := conn.QueryRow(ctx, settingsQuery, d.name).Scan(&v.User, &v.Database, &v.WALLevel, &v.Standbys, &v.IsStandby, &v.MayPublish,
		&v.MayCreate, &v.FreeSlots, &v.StateTable, &v.HasPublication, &v.ViaRoot, &v.HasStored, &v.SlotDatabase, &v.SlotPosition, &v.SlotStatus,
		&v.OwnsPublication, &v.OwnsState); err != nil {
		return nil, fmt.Errorf("reading the settings of the server: %w", err)
	}
	if err := v.neighbors.read(ctx, conn, d.name, s.version); err != nil {
		return nil, fmt.Errorf("reading the publications and replication slots: %w", err)
	}
	byOID := map[uint32]*table{}
	for name, owner := range owners {
		byOID[all[name].oid] = owner
	}
	rows, _ := conn.Query(ctx, membersQuery, d.name, slices.AppendSeq(more, maps.Keys(byOID))) // CollectRows returns the error
	members, err := pgx.CollectRows(rows, pgx.RowToStructByPos[member])
	if err != nil {
		return nil, fmt.Errorf("reading the definitions of the tables: %w", err)
	}
	for i := range members {
		m := &members[i]
		m.owner = byOID[m.Root]
		m.isShared = slices.ContainsFunc(m.Others, func(name string) bool { return !slices.Contains(v.OfAdapters, name) })
	}
	s.members = members
	return s, nil
}

// maxNameBytes is the maximum length of a name in PostgreSQL.
const maxNameBytes = 63

// problems returns the reasons why an adapter cannot work with the server, or could harm its clients.
func (s *survey) problems(isFirstCopy bool) error {
	var errs []error
	check := func(isWrong bool, format string, args ...any) {
		if isWrong {
			errs = append(errs, fmt.Errorf(format, args...))
		}
	}
	v := &s.settings
	check(v.IsStandby, "the server is a standby: use the address of the primary")
	check(v.WALLevel != "logical", "the server has wal_level=%s: run ALTER SYSTEM SET wal_level = logical, and restart it", v.WALLevel)
	check(strings.Contains(v.Standbys, "*"), "synchronous_standby_names contains *, so commits could wait for the adapter: name the standbys")
	check(len(s.name) > maxNameBytes, "the name %s is too long for a replication slot: shorten the name in the mapping file", s.name)
	check(v.SlotDatabase == nil && isFirstCopy && v.FreeSlots < 1, "the server has no free replication slot: raise max_replication_slots")
	if v.SlotDatabase != nil {
		check(*v.SlotDatabase != v.Database, "the replication slot %s belongs to another database: change the name in the mapping file", s.name)
	}
	check(!v.HasPublication && !v.MayPublish, "user %s cannot create a publication: run GRANT CREATE ON DATABASE %s TO %[1]s",
		v.User, v.Database)
	check(!v.OwnsPublication, "user %s does not own the publication %s: run ALTER PUBLICATION %[2]s OWNER TO %[1]s", v.User, s.name)
	check(v.StateTable == 0 && !v.MayCreate, "user %s cannot create the table %s: run GRANT CREATE ON SCHEMA public TO %[1]s",
		v.User, stateTable)
	check(!v.HasPublication && !v.OwnsState, "user %s does not own the table %s: use the user of the other adapters, or change its owner",
		v.User, stateTable)
	errs = append(errs, s.checkStateTable(), s.checkNames())
	for i := range s.members {
		m := &s.members[i]
		if m.owner == nil {
			continue
		}
		isRoot, needsFull := m.OID == m.Root, m.needsFull()
		check(!m.IsOwned && (isRoot && !m.IsPublished || needsFull),
			"user %s does not own table %s, so it cannot publish it: grant it the role of the owner", v.User, m.Name)
		check(m.OID == m.owner.oid && !m.IsReadable, "user %s cannot read table %s: run GRANT SELECT ON %[2]s TO %[1]s", v.User, m.Name)
		check(m.OID == m.owner.oid && m.HasPolicies, "row-level security hides rows of table %s: run ALTER ROLE %s BYPASSRLS", m.Name, v.User)
		check(needsFull && s.isFullHarmful(m), "table %s needs a primary key that is not deferrable as its replica identity, because REPLICA "+
			"IDENTITY FULL would make its updates fail: change the table, or remove it from the mapping file", m.Name)
		check(m.Identity == "f" && s.hasVirtual(m) && !s.mustReset(m), "table %s has virtual columns and REPLICA IDENTITY FULL, so its "+
			"updates would fail: run ALTER TABLE %[1]s REPLICA IDENTITY DEFAULT, or remove it from the mapping file", m.Name)
	}
	return errors.Join(errs...)
}

// checkSlot returns an error if the slot has no history.
func (s *survey) checkSlot() error {
	v := &s.settings
	if v.SlotPosition == nil || v.SlotStatus != nil && *v.SlotStatus == "lost" {
		return fmt.Errorf("the replication slot %s is missing or lost: %w", s.name, adapter.ErrHistoryDeleted)
	}
	return nil
}

// logsKey reports whether the index of the replica identity has the key of the mapped table.
func (m *member) logsKey() bool {
	return !slices.ContainsFunc(m.owner.Key, func(name string) bool { return !slices.Contains(m.Logged, name) })
}

// needsFull reports whether the log lacks the key of changed rows. The server may then also refuse updates of a published table.
func (m *member) needsFull() bool { return m.IsLeaf && m.Identity != "f" && !m.logsKey() }

func (s *survey) hasVirtual(m *member) bool { return m.IsLeaf && slices.Contains(m.Generated, "v") }

// isFullHarmful reports whether REPLICA IDENTITY FULL may make updates fail. The server requires that each publication has all columns of
// the identity; since version 18, this includes generated ones.
func (s *survey) isFullHarmful(m *member) bool {
	return s.hasVirtual(m) || m.isShared && (len(m.Logged) > 0 || s.version >= 18 && len(m.Generated) > 0)
}

// prefersFull reports whether the log should have the old values of a table, which saves the adapter a query. Since version 18, a later
// virtual column would make the updates of such a table fail.
func (s *survey) prefersFull(m *member) bool {
	return s.version < 18 && m.Identity == "d" && m.IsOwned && len(m.Generated) == 0 && !m.isShared
}

// mustReset reports whether an earlier version of the adapter has made the updates of a table fail.
func (s *survey) mustReset(m *member) bool {
	return m.Identity == "f" && s.hasVirtual(m) && m.IsPublished && m.logsKey()
}
