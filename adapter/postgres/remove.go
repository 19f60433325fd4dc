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
	if v.SlotDatabase != nil && *v.SlotDatabase == v.Database {
		steps = append(steps, s.dropSlot())
	}
	if v.HasPublication {
		steps = append(steps, step{description: "drop the publication " + d.name, statements: "DROP PUBLICATION " + d.name})
	}
	steps = append(steps, s.restoreSteps(former)...)
	for _, m := range s.members {
		if m.Identity == "f" && m.OID != v.StateTable && (former[m.OID] == "" && len(m.Others) == 0 || former[m.OID] != "" && m.isShared()) {
			steps = append(steps, step{description: fmt.Sprintf("keep REPLICA IDENTITY FULL for table %s; if nothing else needs it, run "+
				"ALTER TABLE %[1]s REPLICA IDENTITY DEFAULT", m.Name)})
		}
	}
	if v.StateTable == 0 {
		return steps, nil
	}
	var isShared, hasRow bool
	if err := conn.QueryRow(ctx, `SELECT EXISTS (SELECT FROM `+stateTable+` WHERE name <> $1 AND NOT starts_with(name, $2))
		OR EXISTS (SELECT FROM pg_publication_rel JOIN pg_publication p ON p.oid = prpubid WHERE prrelid = $3 AND pubname <> $1),
		EXISTS (SELECT FROM `+stateTable+` WHERE name = $1)`, d.name, identityPrefix, v.StateTable).Scan(&isShared, &hasRow); err != nil {
		return nil, err
	}
	if !isShared {
		steps = append(steps, step{description: "drop the table " + stateTable, statements: "DROP TABLE " + stateTable})
	} else if hasRow {
		steps = append(steps, step{
			description: "delete the position of the adapter in the table " + stateTable,
			statements:  fmt.Sprintf("DELETE FROM %s WHERE name = '%s'", stateTable, d.name),
		})
	}
	return steps, nil
}
