//go:build systest

package systest

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/await"
	"dragg/internal/ports"
)

// sh runs a shell script and returns its output. Cleanup functions can also call it, although the context of the test has ended.
func sh(t *testing.T, script string, args ...string) string {
	t.Helper()
	out, err := exec.CommandContext(context.WithoutCancel(t.Context()), "sh", append([]string{"-ec", script, "sh"}, args...)...).CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v\n%s", script, err, out)
	}
	return string(out)
}

// startUnit starts the process of the installed service as systemd does.
func startUnit(t *testing.T, offset int) *Dragg {
	t.Helper()
	const script = `unit=/usr/lib/systemd/system/dragg.service
		set -a; . "$(sed -n 's/^EnvironmentFile=//p' $unit)"
		eval exec setpriv --reuid="$(sed -n 's/^User=//p' $unit)" --regid="$(sed -n 's/^Group=//p' $unit)" --init-groups -- "$(sed -n 's/^ExecStart=//p' $unit)"`
	d := &Dragg{offset: offset, cmd: exec.Command("sh", "-ec", script), done: make(chan error, 1)}
	d.cmd.Stdout, d.cmd.Stderr, d.cmd.Dir = d, d, "/"
	if err := d.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	go func() { d.done <- d.cmd.Wait() }() // ends with the process
	t.Cleanup(func() { _ = d.cmd.Process.Kill() })
	await.Until(t, "the service", func() error {
		if !d.Healthy(t.Context()) {
			return fmt.Errorf("it is not ready:\n%s", d.Log())
		}
		return nil
	})
	return d
}

// The Debian package can be installed, started, upgraded and removed. The data and the settings survive an upgrade, and the data survives
// the removal.
func TestPackage(t *testing.T) {
	t.Parallel()
	if os.Getenv("CI") == "" {
		t.Skip("this test installs a package: run it as root with CI=1, on a machine that you can discard")
	}
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	sh(t, `cd .. && go build -C tools -o "$1/make-dist" ./dist && "$1/make-dist" -program "$2" -out "$1"`, dir, bin)
	sh(t, `cd "$1" && sha256sum -c SHA256SUMS`, dir)
	matches, err := filepath.Glob(filepath.Join(dir, "*.deb"))
	if err != nil || len(matches) != 1 {
		t.Fatal(matches, err)
	}
	current, old := matches[0], filepath.Join(dir, "old.deb")
	sh(t, `dpkg-deb -R "$1" "$2/old" && sed -i 's/^Version: .*/Version: 0.0.9-1/' "$2/old/DEBIAN/control" && dpkg-deb -Zgzip -z1 -b "$2/old" "$3"`, current, dir, old)
	t.Cleanup(func() { sh(t, "dpkg --purge dragg; rm -rf /var/lib/dragg /etc/dragg; userdel dragg") })

	sh(t, `dpkg -i "$1"`, old)
	sh(t, `zero --help | grep -q "Run a Zero" && alpha version && test -s /usr/share/bash-completion/completions/dragg`)
	sh(t, `dpkg-deb -c "$1" | grep -q doc/dragg/docs/cluster.md && tar -tzf "$2"/*linux*.tar.gz | grep -q '/alpha$'`, current, dir)
	offset, err := ports.Offsets(1)
	if err != nil {
		t.Fatal(err)
	}
	sh(t, `echo "DRAGG_PORT_OFFSET=$1" >> /etc/dragg/dragg.env`, fmt.Sprint(offset))
	for _, step := range []struct{ install, set, want string }{
		{"", `_:n <name> "Ann" .`, `{"q":[{"name":"Ann"}]}`},
		{current, `_:n <name> "Bob" .`, `{"q":[{"name":"Ann"},{"name":"Bob"}]}`},
	} {
		if step.install != "" {
			sh(t, `dpkg -i "$1"`, step.install)
		}
		d := startUnit(t, offset)
		c := connect(t, d)
		if _, err := c.API.Query(t.Context(), &api.Request{Mutations: []*api.Mutation{{SetNquads: []byte(step.set)}}, CommitNow: true}); err != nil {
			t.Fatal(err)
		}
		r, err := c.API.Query(t.Context(), &api.Request{Query: "{ q(func: has(name)) { name } }"})
		if err != nil || string(r.Json) != step.want {
			t.Errorf("got %s, %v; want %s", r.GetJson(), err, step.want)
		}
		if _, err := d.Stop(); err != nil {
			t.Error(err)
		}
	}
	sh(t, "dpkg -r dragg && test ! -e /usr/bin/dragg && test -d /var/lib/dragg/alpha && test -e /etc/dragg/dragg.env")
}
