package postgres

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"dragg/internal/sleep"
)

const (
	stateColumns     = " (name text PRIMARY KEY, position text NOT NULL)"
	createStateTable = "CREATE TABLE IF NOT EXISTS " + stateTable + stateColumns
)

// identityPrefix begins the name of a row in the state table that has the former replica identity of a table. The oid follows.
const identityPrefix = "identity "

// step is a change of the database.
type step struct {
	description string
	statements  string // one transaction; "" if a later call makes the change
	isOptional  bool   // it is skipped if the table is always in use
}

// Plan implements adapter.Planner.
func (d *Database) Plan(ctx context.Context, tables []string, after string) (changes []string, err error) {
	err = d.withConn(ctx, func(conn *pgx.Conn) error {
		_, steps, err := d.plan(ctx, conn, tables, after)
		for _, s := range steps {
			changes = append(changes, s.description)
		}
		replication, refused := d.connectForReplication(ctx)
		if refused == nil {
			refused = replication.Close(ctx)
		} else if code := codeOf(refused); code == "42501" || strings.HasPrefix(code, "28") { // rights, authorization
			refused = fmt.Errorf("the user cannot replicate: run ALTER ROLE %s REPLICATION, and check pg_hba.conf: %w", conn.Config().User, refused)
		}
		return errors.Join(err, refused)
	})
	return changes, err
}

// plan returns the state of the server, and the changes that Read needs.
func (d *Database) plan(ctx context.Context, conn *pgx.Conn, tables []string, after string) (*survey, []step, error) {
	all := d.follow(tables)
	for _, name := range tables {
		if all[name] == nil {
			return nil, nil, fmt.Errorf("there is no table %s", name)
		}
	}
	s, err := d.survey(ctx, conn, all, all.owners(tables))
	if err != nil {
		return nil, nil, err
	}
	if err := s.problems(after == ""); err != nil {
		return nil, nil, err
	}
	former, err := readIdentities(ctx, conn, s)
	if err != nil {
		return nil, nil, err
	}
	var steps []step
	if after == "" && s.settings.SlotDatabase != nil {
		steps = append(steps, s.dropSlot())
	}
	if s.settings.StateTable == 0 {
		steps = append(steps, step{description: "create the table " + stateTable + ", for positions", statements: createStateTable})
	} else if len(s.settings.Including) > 0 {
		steps = append(steps, step{description: "store its position in the table " + stateTable + "; " + s.subscriberAdvice()})
	}
	steps = slices.Concat(steps, s.identitySteps(), s.publicationSteps(), s.restoreSteps(former))
	if after == "" {
		steps = append(steps, step{description: "create the replication slot " + d.name + ", for which the server keeps its log while the " +
			"adapter is stopped"})
	}
	return s, steps, nil
}

// prepare makes the changes that Read needs.
func (d *Database) prepare(ctx context.Context, tables []string, after string) error {
	return d.withConn(ctx, func(conn *pgx.Conn) error {
		s, steps, err := d.plan(ctx, conn, tables, after)
		if err == nil && after != "" {
			err = s.checkSlot()
		}
		if err != nil {
			return err
		}
		for _, one := range steps {
			if err := one.run(ctx, conn); err != nil {
				return err
			}
		}
		if after == "" {
			return nil
		}
		var added []uint32
		for _, m := range s.members {
			if !m.IsPublished {
				added = append(added, m.OID)
			}
		}
		var open []string // the log may lack the changes of these transactions
		if len(added) > 0 {
			err = conn.QueryRow(ctx, "SELECT ARRAY(SELECT virtualtransaction FROM pg_locks WHERE relation = ANY($1) AND mode = 'RowExclusiveLock')",
				added).Scan(&open)
		}
		d.mu.Lock()
		defer d.mu.Unlock()
		d.unpublished = append(d.unpublished, open...)
		return err
	})
}

// run makes the change. It repeats it while a table or the slot is in use.
func (s step) run(ctx context.Context, conn *pgx.Conn) error {
	maxWait := 30 * time.Second
	if s.isOptional {
		maxWait = 200 * time.Millisecond
	}
	for began := time.Now(); s.statements != ""; {
		err := conn.PgConn().Exec(ctx, s.statements).Close()
		if codeOf(err) == objectInUse {
			maxWait = 2 * time.Second
		}
		isBusy := codeOf(err) == lockNotAvailable || codeOf(err) == objectInUse
		switch isLate := time.Since(began) > maxWait; {
		case err == nil, isBusy && isLate && s.isOptional:
			return nil
		case !isBusy || isLate:
			return fmt.Errorf("cannot %s: %w", s.description, err)
		}
		if err := sleep.For(ctx, 20*time.Millisecond); err != nil {
			return err
		}
	}
	return nil
}

func (s *survey) dropSlot() step {
	return step{description: "drop the replication slot " + s.name, statements: "SELECT pg_drop_replication_slot('" + s.name + "')"}
}

// setIdentity returns the statements that change a replica identity. They do not wait for the lock, because all clients of the table would
// wait behind them.
func setIdentity(table, identity string) string {
	return fmt.Sprintf("LOCK TABLE ONLY %s IN ACCESS EXCLUSIVE MODE NOWAIT; ALTER TABLE ONLY %[1]s REPLICA IDENTITY %s;", table, identity)
}

// identitySteps returns the changes of replica identities that must precede the publication of the tables.
func (s *survey) identitySteps() (out []step) {
	for i := range s.members {
		switch m := &s.members[i]; {
		case m.owner == nil:
		case s.mustReset(m):
			out = append(out, step{
				description: "set REPLICA IDENTITY DEFAULT for table " + m.Name + ", whose updates fail",
				statements:  setIdentity(m.Name, "DEFAULT"),
			})
		case m.needsFull() || s.prefersFull(m):
			out = append(out, step{
				description: "set REPLICA IDENTITY FULL for table " + m.Name + ", so that the log has the old values of its rows",
				statements: setIdentity(m.Name, "FULL") + fmt.Sprintf(
					"INSERT INTO %s VALUES ('%s%d', E'%s') ON CONFLICT (name) DO UPDATE SET position = EXCLUDED.position",
					stateTable, identityPrefix, m.OID, strings.NewReplacer(`\`, `\\`, "'", "''").Replace(m.Identity+m.Index)),
				isOptional: !m.needsFull(),
			})
		}
	}
	return out
}

// publicationSteps returns the changes that give the publication the mapped tables.
func (s *survey) publicationSteps() (out []step) {
	v, options := &s.settings, "publish_via_partition_root = true"
	if s.version >= 18 {
		options += ", publish_generated_columns = stored"
	}
	var added, dropped []string
	hasState := false
	for _, m := range s.members {
		switch {
		case m.OID == v.StateTable:
			hasState = true
		case m.OID != m.Root:
		case m.owner == nil:
			dropped = append(dropped, m.Name)
		case !m.IsPublished:
			added = append(added, m.Name)
		}
	}
	if !hasState {
		added = append(added, stateTable)
	}
	add := func(description, statement string, tables []string) {
		out = append(out, step{
			description: fmt.Sprintf(description, s.name, strings.Join(tables, ", ")),
			statements:  fmt.Sprintf(statement, s.name, "ONLY "+strings.Join(tables, ", ONLY ")),
		})
	}
	if !v.HasPublication {
		add("create the publication %s for the tables %s", "CREATE PUBLICATION %[1]s FOR TABLE %[2]s WITH ("+options+"); "+
			"COMMENT ON PUBLICATION %[1]s IS '"+publicationComment+"'", added)
		return out
	}
	if !v.ViaRoot || s.version >= 18 && !v.HasStored {
		out = append(out, step{
			description: fmt.Sprintf("set %s for the publication %s", options, s.name),
			statements:  fmt.Sprintf("ALTER PUBLICATION %s SET (%s)", s.name, options),
		})
	}
	if len(added) > 0 {
		add("add to the publication %s the tables %s", "ALTER PUBLICATION %s ADD TABLE %s", added)
	}
	if len(dropped) > 0 {
		add("remove from the publication %s the tables %s", "ALTER PUBLICATION %s DROP TABLE %s", dropped)
	}
	return out
}

// readIdentities returns the replica identities that adapters have replaced, in SQL, by the oid of the table.
func readIdentities(ctx context.Context, conn *pgx.Conn, s *survey) (map[uint32]string, error) {
	out := map[uint32]string{}
	if !s.settings.IsOwnState {
		return out, nil
	}
	var name, identity string
	rows, _ := conn.Query(ctx, "SELECT name, position FROM "+stateTable+" WHERE starts_with(name, $1)", identityPrefix) // see ForEachRow
	_, err := pgx.ForEachRow(rows, []any{&name, &identity}, func() error {
		oid, err := strconv.ParseUint(strings.TrimPrefix(name, identityPrefix), 10, 32)
		out[uint32(oid)] = "DEFAULT"
		if index, ok := strings.CutPrefix(identity, "i"); ok && index != "" {
			out[uint32(oid)] = "USING INDEX " + pgx.Identifier{index}.Sanitize()
		} else if strings.HasPrefix(identity, "n") {
			out[uint32(oid)] = "NOTHING"
		}
		return err
	})
	return out, err
}

// restoreSteps returns the changes that restore the replica identities of the tables that have left the publication. Another publication
// may rely on the present one.
func (s *survey) restoreSteps(former map[uint32]string) (out []step) {
	for _, m := range s.members {
		if identity := former[m.OID]; m.owner == nil && identity != "" && m.Identity == "f" && len(m.Others) == 0 {
			out = append(out, step{
				description: fmt.Sprintf("set REPLICA IDENTITY %s for table %s", identity, m.Name),
				statements:  setIdentity(m.Name, identity) + fmt.Sprintf("DELETE FROM %s WHERE name = '%s%d'", stateTable, identityPrefix, m.OID),
			})
		}
	}
	return out
}
