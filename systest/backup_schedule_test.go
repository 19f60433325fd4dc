//go:build systest

package systest

import (
	"encoding/json"
	"fmt"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/cluster/admin"
	"dragg/internal/await"
)

// The cluster makes scheduled backups, even after it was killed, until the schedule is removed. A restore from them returns all
// data.
func TestScheduledBackups(t *testing.T) {
	t.Parallel() // the test mostly waits
	d := start(t)
	logOnFailure(t, d)
	dir := filepath.Join(t.TempDir(), "backups")
	run := func(on *Dragg, args ...string) []byte {
		t.Helper()
		out, err := exec.Command(d.Bin, append(args, "--port-offset", strconv.Itoa(on.offset))...).CombinedOutput()
		if err != nil {
			t.Fatalf("%v: %v: %s", args, err, out)
		}
		return out
	}
	run(d, "backup", "schedule", "add", "test", "--to", dir, "--every", "1s", "--keep", "1h")
	ctx := guarded(t)
	for round := range 3 {
		written, err := connect(t, d).API.Query(ctx, &api.Request{
			CommitNow: true, Mutations: []*api.Mutation{{SetNquads: fmt.Appendf(nil, "_:x <number> \"%d\" .", round)}},
		})
		if err != nil {
			t.Fatal(err)
		}
		await.Until(t, "a backup with the commit", func() error {
			var all admin.BackupSchedules
			if err := json.Unmarshal(run(d, "backup", "schedule", "list", "--json"), &all); err != nil || len(all.Backups) != 1 {
				t.Fatal(all, err)
			}
			if last := all.Backups[0]; last.Position < written.Txn.CommitTs || last.Error != "" {
				return fmt.Errorf("%+v", last)
			}
			return nil
		})
		if err := d.Kill(); err != nil {
			t.Fatal(err)
		}
		restart(t, d)
	}
	run(d, "backup", "schedule", "remove", "test")
	var followers admin.Followers
	if err := json.Unmarshal(run(d, "changes", "followers", "--json"), &followers); err != nil || len(followers.Followers) > 0 {
		t.Errorf("the history is still kept: %v, %v", followers, err)
	}
	restored := start(t)
	run(restored, "restore", "--from", dir)
	r, err := connect(t, restored).API.Query(ctx, &api.Request{Query: `{ q(func: has(number), orderasc: number) { number } }`})
	if want := `{"q":[{"number":"0"},{"number":"1"},{"number":"2"}]}`; err != nil || string(r.Json) != want {
		t.Errorf("got %s, %v", r.GetJson(), err)
	}
}
