package mysql

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/go-mysql-org/go-mysql/replication"
)

// Plan implements adapter.Planner.
func (d *Database) Plan(ctx context.Context, tables []string, _ string) (changes []string, err error) {
	err = d.readers.use(ctx, func(s *session) error {
		problems := append(s.checkSettings(), d.checkLog(ctx, s))
		for _, name := range tables {
			// The server also hides the columns that the user cannot read, and Read needs all to decode a row.
			if err := s.exec("SELECT * FROM " + quote(name) + " LIMIT 0"); err != nil {
				problems = append(problems, advise(err, "GRANT SELECT ON "+tableID{s.database, name}.String()))
			}
		}
		statements := []string{"REPLACE INTO " + stateTable + " VALUES ('', '')", "SELECT 1 FROM " + stateTable + " FOR UPDATE"}
		if err := s.exec("SELECT 1 FROM " + stateTable + " LIMIT 0"); isMissingTable(err) {
			changes = append(changes, "create the table "+stateTable+" for the position of the adapter")
			statements = append(statements, "CREATE TABLE "+stateTable+stateColumns)
		}
		for _, statement := range statements {
			if err := s.checkRights(statement); err != nil {
				problems = append(problems, advise(err, "GRANT CREATE, SELECT, INSERT, UPDATE, DELETE ON "+tableID{s.database, stateTable}.String()))
				break
			}
		}
		return errors.Join(problems...)
	})
	return changes, err
}

// advise adds the statement that gives a missing right to an error.
func advise(err error, grant string) error {
	if isDenied(err) {
		return fmt.Errorf("the user lacks a right: run %s TO the user (%w)", grant, err)
	}
	return err
}

// checkRights returns an error if the user may not execute a statement. It does not execute it.
func (s *session) checkRights(statement string) error {
	prepared, err := s.conn.Prepare(statement)
	if err == nil {
		return prepared.Close()
	}
	if isMissingTable(err) {
		return nil
	}
	return err
}

func (s *session) checkSettings() (problems []error) {
	settings, err := s.variables(`SHOW GLOBAL VARIABLES WHERE variable_name IN
		('version', 'binlog_format', 'binlog_row_image', 'binlog_order_commits', 'read_only')`)
	if err != nil {
		return []error{err}
	}
	if major, _, _ := strings.Cut(settings["version"], "."); number(major) < 8 {
		problems = append(problems, fmt.Errorf("the server has version %s: use MySQL 8 or MariaDB 10, or later", settings["version"]))
	}
	for _, setting := range [][2]string{{"binlog_format", "ROW"}, {"binlog_row_image", "FULL"}, {"binlog_order_commits", "ON"}} {
		if value, ok := settings[setting[0]]; ok && value != setting[1] {
			problems = append(problems, fmt.Errorf("the server has %s=%s: run SET GLOBAL %[1]s=%[3]s, and add this to its configuration",
				setting[0], value, setting[1]))
		}
	}
	if settings["read_only"] != "OFF" {
		problems = append(problems, errReadOnly)
	}
	return problems
}

// checkLog returns an error if the binary log omits the database, or the user cannot read it.
func (d *Database) checkLog(ctx context.Context, s *session) error {
	const grant = "GRANT REPLICATION SLAVE, REPLICATION CLIENT ON *.*"
	end, err := s.endOfLog()
	if err != nil {
		return advise(err, grant)
	}
	if status, err := s.logStatus(); err == nil { // MariaDB can be followed without the right for this
		has := func(list string) bool { return slices.Contains(strings.Split(list, ","), s.database) }
		if status[2] != "" && !has(status[2]) || status[2] == "" && has(status[3]) {
			return fmt.Errorf("the binary log omits database %s: change binlog_do_db or binlog_ignore_db, and restart the server", s.database)
		}
	}
	end.gtids = nil
	log, err := d.address.openDump(ctx, end, false)
	if err != nil {
		return err
	}
	defer log.close()
	if _, err := log.next(func(replication.EventType) bool { return false }); !errors.Is(err, io.EOF) {
		return advise(err, grant)
	}
	return nil
}

// Remove implements adapter.Remover.
func (d *Database) Remove(ctx context.Context) (changes []string, err error) {
	err = d.writers.use(ctx, func(s *session) error {
		r, err := s.conn.Execute("DELETE FROM " + stateTable + " WHERE name = " + quoteText(d.name))
		if isMissingTable(err) {
			return nil
		}
		if err != nil {
			return err
		}
		if r.AffectedRows > 0 {
			changes = append(changes, "delete the position of the adapter from the table "+stateTable)
		}
		if others, err := s.rows("SELECT 1 FROM " + stateTable + " LIMIT 1"); err != nil || len(others) > 0 {
			return err
		}
		s.hasState = false
		if err := s.exec("DROP TABLE " + stateTable); err != nil {
			return advise(err, "GRANT DROP ON "+tableID{s.database, stateTable}.String())
		}
		changes = append(changes, "drop the table "+stateTable)
		return nil
	})
	return changes, err
}
