package postgres

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/jackc/pgx/v5"
)

// Remove implements adapter.Remover.
func (d *Database) Remove(ctx context.Context) (changes []string, err error) {
	err = d.withConn(ctx, func(conn *pgx.Conn) error {
		steps, err := d.removal(ctx, conn)
		if err != nil {
			return err
		}
		for _, s := range steps {
			if err := s.run(ctx, conn); err != nil {
				return err
			}
			changes = append(changes, s.description)
		}
		return nil
	})
	return changes, err
}

// removal returns the steps that undo the changes of the adapter.
func (d *Database) removal(ctx context.Context, conn *pgx.Conn) (steps []step, err error) {
	s, err := d.survey(ctx, conn, nil, nil)
	if err != nil {
		return nil, err
	}
	former, err := readIdentities(ctx, conn, s)
	if err != nil {
		return nil, err
	}
	if s, err = d.survey(ctx, conn, nil, nil, slices.Collect(maps.Keys(former))...); err != nil { // an earlier attempt may have left some
		return nil, err
	}
	s.members = slices.CompactFunc(s.members, func(a, b member) bool { return a.OID == b.OID })
	v := &s.settings
	if v.IsOwnSlot {
		steps = append(steps, s.dropSlot())
	} else if v.SlotDatabase != nil && *v.SlotDatabase == v.Database {
		steps = append(steps, step{description: "keep the replication slot " + d.name + ", because nothing shows that an adapter has created it"})
	}
	if slices.Contains(v.OfAdapters, d.name) {
		steps = append(steps, step{description: "drop the publication " + d.name, statements: "DROP PUBLICATION " + d.name})
	} else if v.HasPublication {
		steps = append(steps, step{description: "keep the publication " + d.name + ", because nothing shows that an adapter has created it"})
	}
	steps = append(steps, s.restoreSteps(former)...)
	for _, m := range s.members {
		if m.Identity == "f" && m.OID != v.StateTable && (former[m.OID] == "" && len(m.Others) == 0 || former[m.OID] != "" && m.isShared) {
			steps = append(steps, step{description: fmt.Sprintf("keep REPLICA IDENTITY FULL for table %s; if nothing else needs it, run "+
				"ALTER TABLE %[1]s REPLICA IDENTITY DEFAULT", m.Name)})
		}
	}
	if !v.IsOwnState {
		return steps, nil
	}
	last, err := d.stateRemoval(ctx, conn, s)
	return append(steps, last...), err
}

// stateRemoval returns the steps that drop the state table, or else delete the row of the adapter.
func (d *Database) stateRemoval(ctx context.Context, conn *pgx.Conn, s *survey) (steps []step, err error) {
	isNeeded := fmt.Sprintf(`EXISTS (SELECT FROM %s WHERE name <> '%s' AND NOT starts_with(name, '%s')) OR
		EXISTS (SELECT FROM pg_publication_rel JOIN pg_publication p ON p.oid = prpubid WHERE prrelid = %d AND pubname <> '%[2]s')`,
		stateTable, d.name, identityPrefix, s.settings.StateTable)
	var isShared bool
	if err := conn.QueryRow(ctx, "SELECT "+isNeeded).Scan(&isShared); err != nil {
		return nil, err
	}
	if !isShared && len(s.settings.Including) == 0 {
		return []step{{description: "drop the table " + stateTable, statements: fmt.Sprintf(`LOCK TABLE %s;
			DO $$ BEGIN IF %s THEN RAISE 'another adapter has just begun to use it; repeat the command'; END IF; END $$; DROP TABLE %[1]s`,
			stateTable, isNeeded)}}, nil
	}
	if s.settings.HasPosition {
		steps = append(steps, step{
			description: "delete the position of the adapter in the table " + stateTable,
			statements:  fmt.Sprintf("DELETE FROM %s WHERE name = '%s'", stateTable, d.name),
		})
	}
	if len(s.settings.Including) > 0 {
		steps = append(steps, step{description: "keep the table " + stateTable + "; " + s.subscriberAdvice()})
	}
	return steps, nil
}
