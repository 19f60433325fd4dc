package command

import (
	"net"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"google.golang.org/grpc"

	"dragg/alpha"
	"dragg/systest/embedded"
)

// dragg acl adds, changes and deletes users, groups and permissions. A deleted group leaves no membership behind.
func TestACL(t *testing.T) {
	password := filepath.Join(t.TempDir(), "password")
	if err := os.WriteFile(password, []byte("password"), 0o600); err != nil {
		t.Fatal(err)
	}
	d := embedded.ForTestWith(t, alpha.Config{Access: true, RootPasswordFile: password})
	address := listenOn(t, d)
	const ops, zoe = "Group: ops\nUID  : UID\nID   : ops\nUsers: zoe\n", "User  : zoe\nUID   : UID\n"
	const modified = "Successfully modified groups for user zoe.\nThe latest info is:\n" + zoe
	for _, c := range []struct{ args, want string }{
		{"add -u zoe -p secret", "Created new user with id zoe\n"},
		{"add -u zoe -p secret", "unable to create user because of conflict: zoe"},
		{"add -g ops", "Created new group with id ops\n"},
		{"mod -u zoe -l guardians", "Adding user zoe to group guardians\n" + modified + "Group : guardians\n"},
		{"mod -u zoe -l ops", "Adding user zoe to group ops\nRemoving user zoe from group guardians\n" + modified + "Group : ops\n"},
		{"mod -u zoe -l ops", "Nothing needs to be changed for the groups of user: zoe\n"},
		{"mod -g ops -p name -m 6", ops + "ACL: {name 6}\n"},
		{"mod -g ops -p name -m 4", ops + "ACL: {name 4}\n"},
		{"mod -g ops -p name -m -1", ops},
		{"mod -g ops -p name -m -1", `unable to modify the group: it has no rule for "name"`},
		{"del -g ops", "Successfully deleted \"ops\"\n"},
		{"info -u zoe", zoe},
		{"del -u zoe", "Successfully deleted \"zoe\"\n"},
		{"info -u zoe", `Unable to show info: the user "zoe" does not exist`},
	} {
		args := append(strings.Fields(c.args), "--alpha", address, "--guardian-creds", "user=groot;password=password")
		out, failure := run(t, ACL(), "", args...)
		if got := regexp.MustCompile(`0x\w+`).ReplaceAllString(out+failure, "UID"); got != c.want {
			t.Errorf("%s: got %q, want %q", c.args, got, c.want)
		}
	}
}

// listenOn serves a database over TCP until the test ends, and returns its address.
func listenOn(t *testing.T, d *embedded.Database) string {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	server := grpc.NewServer(d.Server().ServerOptions()...)
	d.Server().Register(server)
	go func() { _ = server.Serve(listener) }() // ends with Stop
	t.Cleanup(server.Stop)
	return listener.Addr().String()
}
