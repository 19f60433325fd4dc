package servers

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"dragg/internal/await"
	"dragg/internal/ports"
)

// MariaDB is a running MariaDB server.
type MariaDB struct {
	url     string
	t       *testing.T
	dir     string
	port    int
	program string
	server  *exec.Cmd
}

// StartMariaDB starts a server with an empty database. If MariaDB is not installed, it skips the test, or fails it in CI.
func StartMariaDB(t *testing.T) *MariaDB {
	t.Helper()
	program, err := exec.LookPath("mariadbd")
	if _, found := os.Stat("/usr/sbin/mariadbd"); err != nil && found == nil {
		program, err = "/usr/sbin/mariadbd", nil
	}
	if err != nil && os.Getenv("CI") == "" {
		t.Skip("MariaDB is not installed")
	}
	if err != nil {
		t.Fatal(err)
	}
	m := &MariaDB{t: t, dir: t.TempDir(), port: ports.One(t), program: program}
	m.url = fmt.Sprintf("mariadb://root@127.0.0.1:%d/shop", m.port)
	create := exec.Command("mariadb-install-db", "--no-defaults", "--datadir="+filepath.Join(m.dir, "data"),
		"--auth-root-authentication-method=normal", "--skip-test-db", "--user="+userName())
	if out, err := create.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	m.Start()
	t.Cleanup(m.Kill)
	if out, err := m.client("", "CREATE DATABASE shop"); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	return m
}

func userName() string {
	if os.Geteuid() == 0 {
		return "root"
	}
	return os.Getenv("USER")
}

// Address returns the URL of the database.
func (m *MariaDB) Address() string { return m.url }

// Start starts the server and waits until it accepts connections.
func (m *MariaDB) Start() {
	m.t.Helper()
	m.server = exec.Command(m.program, "--no-defaults", "--datadir="+filepath.Join(m.dir, "data"), "--socket="+filepath.Join(m.dir, "s"),
		fmt.Sprint("--port=", m.port), "--bind-address=127.0.0.1", "--server-id=1", "--log-bin=log", "--binlog-format=ROW", "--user="+userName(),
		"--innodb-buffer-pool-size=32M", "--sync-binlog=1")
	if err := m.server.Start(); err != nil {
		m.t.Fatal(err)
	}
	await.Until(m.t, "MariaDB accepts connections", func() error {
		if out, err := m.client("", "SELECT 1"); err != nil {
			return fmt.Errorf("%w: %s", err, out)
		}
		return nil
	})
}

// Kill ends the server immediately.
func (m *MariaDB) Kill() {
	_ = m.server.Process.Kill()
	_ = m.server.Wait()
}

func (m *MariaDB) client(database, statements string) (string, error) {
	cmd := exec.Command("mariadb", "--no-defaults", "-N", "-B", "-u", "root", "-h", "127.0.0.1", "-P", fmt.Sprint(m.port), "-e", statements,
		database)
	out, err := cmd.CombinedOutput()
	return strings.TrimSpace(string(out)), err
}

// Exec executes statements.
func (m *MariaDB) Exec(statements string) {
	m.t.Helper()
	if out, err := m.client("shop", statements); err != nil {
		m.t.Fatalf("%v: %s", err, out)
	}
}

// Query returns the result of a query as text, or the error.
func (m *MariaDB) Query(q string) string {
	out, err := m.client("shop", q)
	if err != nil {
		return fmt.Sprint(out, err)
	}
	return out
}
