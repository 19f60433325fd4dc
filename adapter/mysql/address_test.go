package mysql

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"dragg/internal/certs"
	"dragg/systest/servers"
)

// Options that are unknown or contradict each other are errors, which do not show the password.
func TestInvalidAddress(t *testing.T) {
	for end, want := range map[string]string{
		"":                                 "name of the database",
		":x/shop":                          "port",
		"/shop?sslmode=require":            "unknown option sslmode",
		"/shop?tls=yes":                    "true or false",
		"/shop?ssl-mode=full":              "VERIFY_IDENTITY",
		"/shop?ssl-mode=":                  "one value",
		"/shop?ca=a&ssl-ca=b":              "one value",
		"/shop?tls=true&ssl-mode=DISABLED": "contradicts",
		"/shop?ssl-mode=REQUIRED&ssl-ca=a": "does not use",
		"/shop?ssl-cert=a":                 "together",
	} {
		_, err := New("mysql://ann:secret@host"+end, "test")
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "secret") {
			t.Errorf("%s: got %v, want %q", end, err, want)
		}
	}
}

// Each mode connects with the checks that it promises, also for the binary log.
func TestTLS(t *testing.T) {
	longOnly(t)
	dir, other := t.TempDir(), t.TempDir()
	file := func(name string) string { return filepath.Join(dir, name) }
	for _, err := range []error{
		certs.CreateCA(dir), certs.CreateCA(other), certs.CreateNode(dir, []string{"127.0.0.1"}, time.Hour),
		certs.CreateClient(dir, "ann", certs.UserRole("ann"), time.Hour), os.WriteFile(file("password"), []byte("secret\n"), 0o600),
	} {
		if err != nil {
			t.Fatal(err)
		}
	}
	options := []string{"--ssl-ca=" + file("ca.crt"), "--ssl-cert=" + file("node.crt"), "--ssl-key=" + file("node.key")}
	ca, wrong := "&ssl-ca="+file("ca.crt"), "&ssl-ca="+filepath.Join(other, "ca.crt")
	for _, server := range []*servers.MySQL{
		servers.StartMariaDB(t, options...), servers.StartMySQL(t, "8", options...), servers.StartMySQL(t, "9", options...),
	} {
		f := newFixture(t, server)
		f.exec(`CREATE TABLE t (id int PRIMARY KEY); CREATE USER ann@localhost IDENTIFIED BY 'secret' REQUIRE SSL;
			CREATE USER bob@localhost IDENTIFIED BY 'secret' REQUIRE X509; CREATE USER cid@localhost IDENTIFIED BY 'secret';
			GRANT ALL ON *.* TO ann@localhost, bob@localhost, cid@localhost`)
		for _, test := range []struct{ login, options, failure string }{
			{"cid@127.0.0.1", "&tls=false", ""}, // caching_sha2_password without TLS
			{"ann@127.0.0.1", "", ""},
			{"ann@127.0.0.1", "&ssl-mode=DISABLED", "denied"},
			{"ann@127.0.0.1", "&ssl-mode=REQUIRED", ""},
			{"ann@127.0.0.1", "&tls=true", "unknown authority"},
			{"ann@127.0.0.1", ca, ""},
			{"ann@localhost", ca, "localhost"},
			{"ann@localhost", ca + "&ssl-mode=VERIFY_CA", ""},
			{"ann@localhost", wrong + "&ssl-mode=VERIFY_CA", "certificate"},
			{"bob@127.0.0.1", ca, "denied"},
			{"bob@127.0.0.1", ca + "&ssl-cert=" + file("client.ann.crt") + "&ssl-key=" + file("client.ann.key"), ""},
		} {
			t.Log(test)
			f.db = f.open(strings.Replace(server.Address(), "root@127.0.0.1", test.login, 1) + "?password-file=" + file("password") + test.options)
			if test.failure != "" {
				_, err := f.db.Tables(t.Context())
				f.wantError(err, test.failure)
				continue
			}
			f.copy("t")
			f.wantChanges("INSERT INTO t VALUES (1); DELETE FROM t", "insert t 1", "delete t 1")
		}
	}
	f := newFixture(t, servers.StartMariaDB(t, "--skip-ssl"))
	_, err := f.open(f.Address() + "?ssl-mode=REQUIRED").Tables(t.Context())
	f.wantError(err, "does not support TLS")
}
