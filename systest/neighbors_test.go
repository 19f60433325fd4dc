package systest

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"dragg/internal/neighbors"
	"dragg/internal/ports"
	"dragg/storage/keyring"
	"dragg/systest/embedded"
)

// The commands that write and delete files leave those of the user alone, or give them another name.
func TestCommandsKeepOtherFiles(t *testing.T) {
	d, dir := embedded.ForTest(t), t.TempDir()
	alpha := " --alpha " + serveTCP(t, d)
	client, _ := openBackups(t, d)
	commit(t, client, `_:a <name> "Ann" .`)
	neighbors.Plant(t, dir, "export/notes.txt", "schemas/export.graphql", "tables/nodes.csv", "full/bulk/notes.txt", "ids/xids.log",
		"tmp/dragg-recover-1/notes.txt", "tmp/dragg-bulk-1/notes.txt", "bundle.zip")
	for name, text := range map[string]string{"people.csv": "id,name\n1,Bob\n", "mapping.yaml": neighbors.Text} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	t.Setenv("TMPDIR", filepath.Join(dir, "tmp"))
	for _, c := range [][2]string{
		{"export --to DIR/export" + alpha, "<nil>"},
		{"export --to DIR/export" + alpha, "<nil>"},
		{"export --to DIR/schemas" + alpha, "no earlier export"},
		{"export --to DIR/tables --format csv" + alpha, "not empty"},
		{"live -f DIR/people.csv --dry-run --write-mapping DIR/mapping.yaml" + alpha, "<nil>"},
		{"live -f DIR/export/export.rdf.gz --xidmap DIR/ids" + alpha, "another program"},
		{"bulk -f DIR/people.csv --data DIR/full", "not empty"},
		{"bulk -f DIR/people.csv --dry-run --data DIR/unused", "<nil>"},
		{"bulk -f DIR/people.csv --data DIR/new[1]", "<nil>"},
		{"debug bundle --to DIR/bundle.zip --zero " + ports.Address(t), "exists"},
		{"recover DIR/new[1] --dry-run --tmp DIR/tmp", "<nil>"},
	} {
		out, err := runDragg(t, strings.Fields(strings.ReplaceAll(c[0], "DIR", dir))...)
		if !strings.Contains(fmt.Sprint(err), c[1]) {
			t.Errorf("%s: got %v, want %s\n%s", c[0], err, c[1], out)
		}
	}
	neighbors.Check(t, filepath.Join(dir, "mapping.yaml.old1"))
}

// dragg key rotate changes only the nodes in its directory: not backups there, and not a directory that its name matches as a pattern.
func TestRotationKeepsOtherKeys(t *testing.T) {
	dir := t.TempDir()
	oldKey, newKey := filepath.Join(dir, "old"), filepath.Join(dir, "new")
	err := errors.Join(os.WriteFile(oldKey, []byte("0123456789abcdef"), 0o600), os.WriteFile(newKey, []byte("fedcba9876543210"), 0o600))
	if err != nil {
		t.Fatal(err)
	}
	keyAfter := map[string]string{"data[1]/alpha": newKey, "data[1]/backup": oldKey, "data1/alpha": oldKey}
	neighbors.Plant(t, dir, "data[1]/alpha/notes.txt", "data[1]/backup/10-full/manifest.json", "data1/alpha/notes.txt")
	for name := range keyAfter {
		if _, err := keyring.Open(filepath.Join(dir, name), oldKey); err != nil {
			t.Fatal(err)
		}
	}
	if out, err := runDragg(t, "key", "rotate", "--data", filepath.Join(dir, "data[1]"), "--encryption-key", oldKey, "--new-key", newKey); err != nil {
		t.Fatal(out, err)
	}
	for name, key := range keyAfter {
		if _, err := keyring.Open(filepath.Join(dir, name), key); err != nil {
			t.Error(err)
		}
	}
}
