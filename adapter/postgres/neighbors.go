package postgres

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"
)

// publicationComment identifies the publication of an adapter. One of a release before 0.2.0 has no comment, but names the state table.
const publicationComment = "created by dragg adapter"

// neighbors distinguishes the objects of adapters from those of other clients, which may have the same names.
type neighbors struct {
	StateSchema string   // in SQL; the schema that has the state table, or would get it
	IsOwnState  bool     // the state table exists, and has the columns of an adapter
	HasPosition bool     // it has a row of this adapter
	IsOwnSlot   bool     // the slot with the name of the adapter exists, and an adapter has created it
	OfAdapters  []string // publications that adapters have created
	Including   []string // publications of all tables, or of all tables of StateSchema
}

const neighborsQuery = `
	WITH state AS (SELECT c.oid, c.relkind, coalesce(c.relnamespace, n.oid, 0) AS schema FROM (SELECT) AS one
		LEFT JOIN pg_class c ON c.oid = to_regclass('` + stateTable + `') LEFT JOIN pg_namespace n ON nspname = current_schema())
	SELECT schema::regnamespace::text,
		coalesce(relkind = 'r', false) AND ARRAY['name text', 'position text'] = ARRAY(SELECT attname || ' ' || atttypid::regtype::text
			FROM pg_attribute WHERE attrelid = state.oid AND attnum > 0 AND NOT attisdropped ORDER BY attnum),
		EXISTS (SELECT FROM pg_replication_slots WHERE slot_name = $1 AND plugin = 'pgoutput' AND database = current_database()),
		ARRAY(SELECT pubname::text FROM pg_publication p WHERE starts_with(pubname, 'dragg_') AND (obj_description(p.oid, 'pg_publication') = $2
			OR EXISTS (SELECT FROM pg_publication_rel WHERE prpubid = p.oid AND prrelid = state.oid))),
		ARRAY(SELECT pubname::text FROM pg_publication p WHERE puballtables OR %s ORDER BY 1)
	FROM state`

// read fills n for the adapter whose slot and publication have a name.
func (n *neighbors) read(ctx context.Context, conn *pgx.Conn, name string, version int) error {
	hasSchema := "false"
	if version >= 15 {
		hasSchema = "EXISTS (SELECT FROM pg_publication_namespace WHERE pnpubid = p.oid AND pnnspid = schema)"
	}
	err := conn.QueryRow(ctx, fmt.Sprintf(neighborsQuery, hasSchema), name, publicationComment).
		Scan(&n.StateSchema, &n.IsOwnState, &n.IsOwnSlot, &n.OfAdapters, &n.Including)
	if err == nil && n.IsOwnState {
		err = conn.QueryRow(ctx, "SELECT EXISTS (SELECT FROM "+stateTable+" WHERE name = $1)", name).Scan(&n.HasPosition)
	}
	// An adapter creates its slot after its row and its publication, and drops it before them.
	n.IsOwnSlot = n.IsOwnSlot && (n.HasPosition || slices.Contains(n.OfAdapters, name))
	return err
}

// checkStateTable returns an error if the state table belongs to another client, or if its creation would stop subscribers. If the table
// exists, either the user has followed the advice, or the subscribers need it anyway.
func (s *survey) checkStateTable() error {
	switch v := &s.settings; {
	case v.StateTable != 0 && !v.IsOwnState:
		return fmt.Errorf("%s.%s is not the table of an adapter: rename it, or give user %s a search_path without this schema",
			v.StateSchema, stateTable, v.User)
	case v.StateTable == 0 && len(v.Including) > 0:
		return fmt.Errorf("the adapter needs the table %s, but %s, and then in this database as user %s",
			stateTable, s.subscriberAdvice(), v.User)
	}
	return nil
}

// subscriberAdvice returns what the subscribers of the publications with the state table need.
func (s *survey) subscriberAdvice() string {
	v := &s.settings
	return fmt.Sprintf("a subscriber of the publication %s stops if it lacks this table: run CREATE TABLE IF NOT EXISTS %s.%s%s on each one",
		strings.Join(v.Including, " or "), v.StateSchema, stateTable, stateColumns)
}

// checkNames returns an error if another client has a publication or a slot with the name of the adapter.
func (s *survey) checkNames() error {
	const advice = "exists, and nothing shows that an adapter has created it: change the name in the mapping file, or drop it if it is unused"
	switch v := &s.settings; {
	case v.HasPublication && !slices.Contains(v.OfAdapters, s.name):
		return fmt.Errorf("the publication %s %s", s.name, advice)
	case v.SlotDatabase != nil && *v.SlotDatabase == v.Database && !v.IsOwnSlot:
		return fmt.Errorf("the replication slot %s %s", s.name, advice)
	}
	return nil
}
