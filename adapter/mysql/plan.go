package mysql

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	protocol "github.com/go-mysql-org/go-mysql/mysql"
	"github.com/go-mysql-org/go-mysql/replication"
)

// Plan implements adapter.Planner.
func (d *Database) Plan(ctx context.Context, tables []string, after string) (changes []string, err error) {
	err = d.readers.use(ctx, func(s *session) error {
		problems := append(s.checkSettings(), d.checkLog(ctx, s))
		if after == "" {
			problems = append(problems, s.checkPrimary())
		}
		for _, name := range tables {
			// The server also hides the columns that the user cannot read, and Read needs all to decode a row.
			if err := s.exec("SELECT * FROM " + quote(name) + " LIMIT 0"); err != nil {
				problems = append(problems, advise(err, "GRANT SELECT ON "+tableID{s.database, name}.String()))
			}
		}
		statements := []string{"REPLACE INTO " + stateTable + " VALUES ('', '')", "SELECT 1 FROM " + stateTable + " FOR UPDATE"}
		if err := s.checkState(); errors.Is(err, errForeignState) {
			return errors.Join(append(problems, err)...)
		} else if isMissingTable(err) {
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

// checkPrimary returns an error if the server applies the changes of the database from another one. The writes of the graph would not reach
// that server, and their duplicate keys would stop the replication. A replica does not have read_only=ON by default.
func (s *session) checkPrimary() error {
	sources, err := s.sources()
	if isDenied(err) { // checkLog names the right
		return nil
	}
	for _, settings := range sources {
		if s.passesFilter(settings["replicate_do_db"], settings["replicate_ignore_db"]) {
			return errors.New("the server is a replica: use the address of the primary server; if both take writes, set log_slave_updates, " +
				"and use STOP REPLICA until the first copy is complete")
		}
	}
	return err
}

// sources returns the settings of each source whose changes the server is applying.
func (s *session) sources() (out []map[string]string, err error) {
	if s.isMariaDB { // SHOW REPLICA STATUS would need a further right
		status, err := s.variables("SHOW GLOBAL STATUS LIKE 'slaves_running'")
		if err != nil || number(status["slaves_running"]) == 0 {
			return nil, err
		}
		settings, err := s.variables("SHOW GLOBAL VARIABLES LIKE 'replicate%'")
		if err != nil {
			return nil, err
		}
		return append(out, settings), nil
	}
	r, err := s.conn.Execute("SHOW REPLICA STATUS")
	if codeOf(err) == protocol.ER_PARSE_ERROR { // before 8.0.22
		r, err = s.conn.Execute("SHOW SLAVE STATUS")
	}
	if err != nil {
		return nil, err
	}
	for _, row := range r.Values {
		settings := map[string]string{}
		for i, f := range r.Fields {
			settings[strings.ToLower(string(f.Name))] = fieldText(&row[i])
		}
		if settings["replica_sql_running"]+settings["slave_sql_running"] == "Yes" {
			out = append(out, settings)
		}
	}
	return out, nil
}

// passesFilter reports whether the database passes a filter with the lists of the wanted and the ignored databases.
func (s *session) passesFilter(wanted, ignored string) bool {
	has := func(list string) bool { return slices.Contains(strings.Split(list, ","), s.database) }
	return has(wanted) || wanted == "" && !has(ignored)
}

// checkLog returns an error if the binary log omits the database, or the user cannot read it.
func (d *Database) checkLog(ctx context.Context, s *session) error {
	const grant = "GRANT REPLICATION SLAVE, REPLICATION CLIENT ON *.*"
	end, err := s.endOfLog()
	if err != nil {
		return advise(err, grant)
	}
	if status, err := s.logStatus(); err == nil { // MariaDB can be followed without the right for this
		if !s.passesFilter(status[2], status[3]) {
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
		if err := s.checkState(); isMissingTable(err) {
			return nil
		} else if err != nil {
			return err
		}
		r, err := s.conn.Execute("DELETE FROM " + stateTable + " WHERE name = " + quoteText(d.name))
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
