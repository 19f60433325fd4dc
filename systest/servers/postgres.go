// Package servers starts other databases for tests.
package servers

import (
	"context"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"syscall"
	"testing"

	"github.com/jackc/pgx/v5"

	"dragg/internal/await"
	"dragg/internal/ports"
)

// Postgres is a running PostgreSQL server.
type Postgres struct {
	url     string
	t       testing.TB
	program string
	dir     string
	port    int // 0 if the server has only its socket
	attr    *syscall.SysProcAttr
	server  *exec.Cmd
}

// StartPostgres starts a server with an empty database: version 18, or else any that is installed. See Program for a missing server.
func StartPostgres(t testing.TB) *Postgres {
	t.Helper()
	return startPostgres(t, Program(t, "postgres-18", "initdb", "initdb", "/usr/lib/postgresql/*/bin/initdb"))
}

// StartPostgresVersion is like StartPostgres, for a major version.
func StartPostgresVersion(t testing.TB, version string) *Postgres {
	t.Helper()
	return startPostgres(t, Program(t, "postgres-"+version, "initdb", "/usr/lib/postgresql/"+version+"/bin/initdb"))
}

func startPostgres(t testing.TB, bin string) *Postgres {
	t.Helper()
	dir, err := os.MkdirTemp("/tmp", "pg") // the path of a socket must be short
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	p := &Postgres{
		t: t, program: filepath.Join(filepath.Dir(bin), "postgres"), dir: dir, attr: &syscall.SysProcAttr{},
		url: "postgres:///postgres?user=test&host=" + url.QueryEscape(dir),
	}
	if os.Geteuid() == 0 { // PostgreSQL refuses to run as root
		const nobody = 65534
		p.attr.Credential = &syscall.Credential{Uid: nobody, Gid: nobody}
		if err := os.Chown(dir, nobody, nobody); err != nil {
			t.Fatal(err)
		}
	}
	create := exec.Command(bin, "-D", filepath.Join(dir, "data"), "-U", "test", "-A", "trust", "-N", "-E", "UTF8", "--locale=C")
	create.SysProcAttr, create.Dir = p.attr, dir
	if out, err := create.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	p.Start()
	t.Cleanup(p.Kill)
	return p
}

// Address returns the URL of the database.
func (p *Postgres) Address() string { return p.url }

// Listen restarts the server with a port on 127.0.0.1, for clients that cannot use its socket.
func (p *Postgres) Listen() (port int) {
	p.t.Helper()
	p.Stop()
	p.port = ports.One(p.t)
	p.url += "&port=" + strconv.Itoa(p.port)
	p.Start()
	return p.port
}

// Start starts the server and waits until it accepts connections.
func (p *Postgres) Start() {
	p.t.Helper()
	p.server = exec.Command(p.program, "-D", filepath.Join(p.dir, "data"), "-k", p.dir, "-h", "", "-c", "wal_level=logical")
	if p.port != 0 {
		p.server.Args = append(p.server.Args, "-h", "127.0.0.1", "-p", strconv.Itoa(p.port))
	}
	p.server.SysProcAttr, p.server.Dir = p.attr, p.dir
	if err := p.server.Start(); err != nil {
		p.t.Fatal(err)
	}
	await.Until(p.t, "PostgreSQL accepts connections", func() error {
		conn, err := pgx.Connect(context.Background(), p.url)
		if err != nil {
			return err
		}
		return conn.Close(context.Background())
	})
}

// Kill ends the server immediately, without a checkpoint.
func (p *Postgres) Kill() {
	_ = p.server.Process.Signal(syscall.SIGQUIT)
	_ = p.server.Wait()
}

// Stop shuts the server down as an administrator does, and waits for it.
func (p *Postgres) Stop() {
	p.t.Helper()
	_ = p.server.Process.Signal(syscall.SIGINT) // the mode fast
	await.Until(p.t, "PostgreSQL has shut down", func() bool {
		_, err := os.Stat(filepath.Join(p.dir, "data", "postmaster.pid"))
		return err != nil
	})
	_ = p.server.Wait()
}

// Backup copies the directory of the server while it is stopped. restore puts the copy back in the same way.
func (p *Postgres) Backup() (restore func()) {
	p.t.Helper()
	return backUp(p.t, filepath.Join(p.dir, "data"), p.Stop, p.Start)
}

// Promote restarts the server as a standby, and promotes it, so that it continues on a new timeline.
func (p *Postgres) Promote() {
	p.t.Helper()
	p.Stop()
	if err := os.WriteFile(filepath.Join(p.dir, "data", "standby.signal"), nil, 0o644); err != nil {
		p.t.Fatal(err)
	}
	p.Start()
	p.Exec("SELECT pg_promote()")
}

// Database creates a database, and returns the server as its client sees it. options follow the name in CREATE DATABASE.
func (p *Postgres) Database(t testing.TB, name, options string) *Postgres {
	t.Helper()
	other := *p
	other.t = t
	other.Exec("CREATE DATABASE " + name + " " + options)
	other.url = "postgres:///" + name + "?user=test&host=" + url.QueryEscape(p.dir)
	return &other
}

// Exec executes statements.
func (p *Postgres) Exec(statements string) {
	p.t.Helper()
	conn, err := pgx.Connect(context.Background(), p.url)
	if err != nil {
		p.t.Fatal(err)
	}
	defer func() { _ = conn.Close(context.Background()) }()
	if _, err := conn.Exec(context.Background(), statements); err != nil {
		p.t.Fatal(err)
	}
}

// Query returns the first value of a query as text.
func (p *Postgres) Query(q string) string {
	p.t.Helper()
	conn, err := pgx.Connect(context.Background(), p.url)
	if err != nil {
		return err.Error()
	}
	defer func() { _ = conn.Close(context.Background()) }()
	var out *string
	if err := conn.QueryRow(context.Background(), "SELECT ("+q+")::text").Scan(&out); err != nil {
		return err.Error()
	}
	if out == nil {
		return "null"
	}
	return *out
}
