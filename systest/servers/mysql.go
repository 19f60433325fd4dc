package servers

import (
	"fmt"
	"os/exec"
	"os/user"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"dragg/internal/await"
	"dragg/internal/ports"
)

// MySQL is a running MySQL or MariaDB server. Its user root has no password.
type MySQL struct {
	t               testing.TB
	scheme          string
	port            int
	program, client string
	options         []string
	server          *exec.Cmd
}

// StartMySQL starts a server of the major version 8 or 9 with the empty database shop. It has the default settings, apart from the given
// options. See Program for a missing server.
func StartMySQL(t testing.TB, version string, options ...string) *MySQL {
	t.Helper()
	m := newMySQL(t, "mysql", Program(t, "mysql-"+version, "mysqld"), Program(t, "mysql-"+version, "mysql"))
	m.create(exec.Command(m.program, append(slices.Clone(m.options), "--initialize-insecure")...), append(options, "--mysqlx=OFF"))
	return m
}

// StartMariaDB is like StartMySQL for MariaDB, with the settings that docs/adapters.md demands.
func StartMariaDB(t testing.TB, options ...string) *MySQL {
	t.Helper()
	program := Program(t, "mariadb", "mariadbd", "mariadbd", "/usr/sbin/mariadbd")
	m := newMySQL(t, "mariadb", program, Program(t, "mariadb", "mariadb", "mariadb"))
	install := exec.Command(Program(t, "mariadb", "mariadb-install-db", "mariadb-install-db"),
		append(slices.Clone(m.options), "--auth-root-authentication-method=normal", "--skip-test-db")...)
	m.create(install, append([]string{"--log-bin=log", "--binlog-format=ROW", "--sync-binlog=1"}, options...))
	return m
}

func newMySQL(t testing.TB, scheme, program, client string) *MySQL {
	t.Helper()
	me, err := user.Current()
	if err != nil {
		t.Fatal(err)
	}
	return &MySQL{t: t, scheme: scheme, port: ports.One(t), program: program, client: client, options: []string{
		"--no-defaults", "--datadir=" + filepath.Join(t.TempDir(), "data"), "--user=" + me.Username, "--tmpdir=" + t.TempDir(),
	}}
}

func (m *MySQL) create(install *exec.Cmd, options []string) {
	m.t.Helper()
	if out, err := install.CombinedOutput(); err != nil {
		m.t.Fatalf("%v: %s", err, out)
	}
	// The socket is in the data directory. Its whole path could be too long.
	m.options = append(append(m.options, "--socket=socket", fmt.Sprint("--port=", m.port), "--bind-address=127.0.0.1"), options...)
	m.Start()
	m.t.Cleanup(m.Kill)
	if out, err := m.run("mysql", "CREATE DATABASE shop"); err != nil {
		m.t.Fatalf("%v: %s", err, out)
	}
}

// Address returns the URL of the database.
func (m *MySQL) Address() string { return fmt.Sprintf("%s://root@127.0.0.1:%d/shop", m.scheme, m.port) }

// Port returns the port of the server on 127.0.0.1.
func (m *MySQL) Port() int { return m.port }

// IsMariaDB reports whether the server is MariaDB.
func (m *MySQL) IsMariaDB() bool { return m.scheme == "mariadb" }

// Start starts the server and waits until it accepts connections.
func (m *MySQL) Start() {
	m.t.Helper()
	m.server = exec.Command(m.program, m.options...)
	if err := m.server.Start(); err != nil {
		m.t.Fatal(err)
	}
	await.Until(m.t, "the server accepts connections", func() error {
		if out, err := m.run("mysql", "SELECT 1"); err != nil {
			return fmt.Errorf("%w: %s", err, out)
		}
		return nil
	})
}

// Kill ends the server immediately.
func (m *MySQL) Kill() {
	_ = m.server.Process.Kill()
	_ = m.server.Wait()
}

// Stop shuts the server down, and waits for its end.
func (m *MySQL) Stop() {
	_ = m.server.Process.Signal(syscall.SIGTERM)
	_ = m.server.Wait()
}

// Backup copies the directory of the server while it is stopped. restore puts the copy back in the same way.
func (m *MySQL) Backup() (restore func()) {
	m.t.Helper()
	return backUp(m.t, strings.TrimPrefix(m.options[1], "--datadir="), m.Stop, m.Start)
}

func (m *MySQL) run(database, statements string) (string, error) {
	cmd := exec.Command(m.client, "--no-defaults", "--default-character-set=utf8mb4", "--comments", "-N", "-B", "-u", "root",
		"-h", "127.0.0.1", "-P", fmt.Sprint(m.port), database)
	cmd.Stdin = strings.NewReader(statements)
	out, err := cmd.CombinedOutput()
	return strings.TrimSpace(string(out)), err
}

// Exec executes statements.
func (m *MySQL) Exec(statements string) {
	m.t.Helper()
	if out, err := m.run("shop", statements); err != nil {
		m.t.Fatalf("%v: %s", err, out)
	}
}

// Query returns the result of a query as text, or the error.
func (m *MySQL) Query(q string) string {
	out, err := m.run("shop", q)
	if err != nil {
		return fmt.Sprint(out, err)
	}
	return out
}
