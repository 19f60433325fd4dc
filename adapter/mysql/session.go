package mysql

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"strings"

	"github.com/go-mysql-org/go-mysql/client"
	protocol "github.com/go-mysql-org/go-mysql/mysql"
)

// session is a connection to the server. It receives texts in the character sets of their columns, like the binary log.
type session struct {
	conn   *client.Conn
	socket net.Conn

	isMariaDB   bool
	database    string // as the server spells it
	ignoresCase bool   // in the names of tables and databases
	maxPacket   int    // bytes of a statement
	isLocal     bool   // the time zone may differ from UTC
	hasState    bool   // the state table exists
}

// connect opens a session for reading, in UTC.
func (a *address) connect(ctx context.Context) (*session, error) {
	return a.open(ctx, func(s *session) error {
		return s.exec("SET time_zone = '+00:00', sql_mode = 'ALLOW_INVALID_DATES', net_write_timeout = 3600",
			"SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ")
	})
}

// connectWriter opens a session for writing. It keeps the time zone of the server, so that defaults and triggers compute the same times as
// for other clients. If the adapter hangs in a transaction, wait_timeout releases its locks.
func (a *address) connectWriter(ctx context.Context) (*session, error) {
	return a.open(ctx, func(s *session) error {
		v, err := s.row("SELECT @@sql_mode, IF(@@time_zone = 'SYSTEM', @@system_time_zone, @@time_zone), @@read_only")
		if err != nil {
			return err
		}
		if v[2] != "0" && v[2] != "OFF" {
			return errReadOnly
		}
		s.isLocal = v[1] != "UTC" && v[1] != "+00:00"
		modes := slices.DeleteFunc(strings.Split(v[0], ","), func(mode string) bool { return !strings.Contains(mode, "_DATE") })
		modes = append(modes, "STRICT_ALL_TABLES", "NO_AUTO_VALUE_ON_ZERO", "NO_ENGINE_SUBSTITUTION")
		rowLockSeconds := 1 // the minimum of MySQL
		if s.isMariaDB {
			rowLockSeconds = 0
		}
		return s.exec(
			fmt.Sprintf("SET sql_mode = '%s', innodb_lock_wait_timeout = %d, wait_timeout = 30", strings.Join(modes, ","), rowLockSeconds),
			"SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED") // which locks no gaps between rows
	})
}

var errReadOnly = errors.New("the server has read_only=ON: use the address of the primary server")

func (a *address) open(ctx context.Context, prepare func(*session) error) (*session, error) {
	conn, socket, err := a.dial(ctx)
	if err != nil {
		return nil, err
	}
	s := &session{conn: conn, socket: socket}
	defer s.closeWith(ctx)()
	if err = s.init(); err == nil {
		err = prepare(s)
	}
	if err != nil {
		s.close()
		return nil, err
	}
	return s, nil
}

func (s *session) init() error {
	if err := s.exec("SET NAMES utf8mb4, character_set_results = binary, autocommit = 1, lock_wait_timeout = 1, " +
		"sql_select_limit = 18446744073709551615"); err != nil {
		return err
	}
	v, err := s.row("SELECT @@version, DATABASE(), @@lower_case_table_names, @@max_allowed_packet")
	if err != nil {
		return err
	}
	s.isMariaDB, s.database, s.ignoresCase, s.maxPacket = strings.Contains(v[0], "MariaDB"), v[1], v[2] != "0", number(v[3])
	return nil
}

// closeWith interrupts the session if ctx ends before the call of stop.
func (s *session) closeWith(ctx context.Context) (stop func() bool) {
	return context.AfterFunc(ctx, func() { _ = s.socket.Close() })
}

// close ends the session. The server rolls back an open transaction.
func (s *session) close() {
	_ = s.conn.Quit() // otherwise, the server logs a warning
	_ = s.socket.Close()
}

func (s *session) exec(statements ...string) error {
	for _, statement := range statements {
		if _, err := s.conn.Execute(statement); err != nil {
			return err
		}
	}
	return nil
}

// rows returns the result of a query as text, with "" for null.
func (s *session) rows(query string) ([][]string, error) {
	r, err := s.conn.Execute(query)
	if err != nil || r.Resultset == nil {
		return nil, err
	}
	out := make([][]string, len(r.Values))
	for i, row := range r.Values {
		for j := range row {
			out[i] = append(out[i], fieldText(&row[j]))
		}
	}
	return out, nil
}

// row returns the first row of a result.
func (s *session) row(query string) ([]string, error) {
	rows, err := s.rows(query)
	if err != nil {
		return nil, err
	}
	if len(rows) == 0 {
		return nil, fmt.Errorf("%s has no result", query)
	}
	return rows[0], nil
}

// variables returns the result of SHOW VARIABLES or SHOW STATUS by the names in lower case.
func (s *session) variables(query string) (map[string]string, error) {
	rows, err := s.rows(query)
	out := map[string]string{}
	for _, v := range rows {
		out[strings.ToLower(v[0])] = v[1]
	}
	return out, err
}

func fieldText(v *protocol.FieldValue) string {
	switch v.Type {
	case protocol.FieldValueTypeNull:
		return ""
	case protocol.FieldValueTypeString:
		return string(v.AsString())
	}
	return fmt.Sprint(v.Value())
}

// codeOf returns the number of an error of the server, or 0 for other errors.
func codeOf(err error) uint16 {
	if e, ok := errors.AsType[*protocol.MyError](err); ok {
		return e.Code
	}
	return 0
}

// pool keeps one idle session.
type pool struct {
	idle    chan *session
	connect func(context.Context) (*session, error)
}

func newPool(connect func(context.Context) (*session, error)) pool {
	return pool{make(chan *session, 1), connect}
}

// use calls fn with a session. It keeps the session if fn succeeds, or has ended its transaction after a refusal.
func (p pool) use(ctx context.Context, fn func(*session) error) error {
	s, err := p.take(ctx)
	if err != nil {
		return err
	}
	stop := s.closeWith(ctx)
	if err = fn(s); !stop() && err != nil {
		err = errors.Join(ctx.Err(), err)
	} else if err == nil || isRefusal(err) {
		select {
		case p.idle <- s:
			return err
		default:
		}
	}
	s.close()
	return err
}

func (p pool) take(ctx context.Context) (*session, error) {
	select {
	case s := <-p.idle:
		limited, cancel := context.WithTimeout(ctx, connectTimeout)
		defer cancel()
		stop := s.closeWith(limited)
		if err := s.conn.Ping(); stop() && err == nil {
			return s, nil
		}
		s.close()
	default:
	}
	return p.connect(ctx)
}

func (p pool) close() {
	select {
	case s := <-p.idle:
		s.close()
	default:
	}
}
