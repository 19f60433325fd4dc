//go:build systest && linux

package systest

import (
	"bytes"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/await"
)

// secretWord is in the data of these tests, and nowhere else.
const secretWord = "xylographer"

// writeSecrets writes secretWord as a value, facet, password, type and predicate, builds indexes, and returns a query for all of it.
// The password is stored as a hash, so its text never reaches a file.
func writeSecrets(t *testing.T, d *Dragg) (query string) {
	t.Helper()
	c, ctx := connect(t, d), t.Context()
	alter := func(schema string) {
		t.Helper()
		if err := c.Alter(ctx, &api.Operation{Schema: schema}); err != nil {
			t.Fatal(err)
		}
	}
	alter("pass: password .\nknows: [uid] .\n" + secretWord + ": string .\ntype " + secretWord + "Type { " + secretWord + " }")
	for i := range 5 {
		var text strings.Builder
		for k := range 200 {
			fmt.Fprintf(&text, "_:n%d <%s> \"%s %d %s\" .\n_:n%d <knows> _:n%d (how=\"%s\") .\n",
				k, secretWord, secretWord, i*200+k, strings.Repeat("x", 500), k, k+1, secretWord)
		}
		fmt.Fprintf(&text, "_:n0 <pass> \"%s\" .\n", secretWord)
		if _, err := c.NewTxn().Mutate(ctx, &api.Mutation{SetNquads: []byte(text.String()), CommitNow: true}); err != nil {
			t.Fatal(err)
		}
	}
	for i := range 10 { // Zero writes a snapshot after 8 MiB of log. Changes of the same types keep the schema small.
		var types strings.Builder
		for k := range 100 {
			fmt.Fprintf(&types, "type %s%d%s { %s }\n", secretWord, k, strings.Repeat("x", 10_000), []string{"pass", secretWord}[i%2])
		}
		alter(types.String())
	}
	alter(secretWord + ": string @index(exact, term) .\nknows: [uid] @reverse @count .")
	return fmt.Sprintf(`{
		values(func: anyofterms(%[1]s, "%[1]s")) { count(uid) }
		last(func: anyofterms(%[1]s, "999")) { %[1]s ~knows @facets { count(knows) } }
		passwords(func: has(pass)) { checkpwd(pass, "%[1]s") }
	}`, secretWord)
}

// ask returns the response to a query.
func ask(t *testing.T, d *Dragg, query string) string {
	t.Helper()
	r, err := connect(t, d).NewReadOnlyTxn().Query(t.Context(), query)
	if err != nil {
		t.Fatal(err)
	}
	return string(r.Json)
}

// filesWithSecret returns the files in a directory that contain secretWord, as patterns such as "alpha/wal/*.wal".
func filesWithSecret(t *testing.T, dir string) (kinds []string) {
	t.Helper()
	err := filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		if err != nil || !e.Type().IsRegular() {
			return err
		}
		found, err := contains(path, secretWord)
		kind := strings.TrimPrefix(filepath.Dir(path), dir+"/") + "/*" + filepath.Ext(path)
		if found && !slices.Contains(kinds, kind) {
			kinds = append(kinds, kind)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return kinds
}

// contains reports whether a file contains word. It reads the file in pieces, because value logs are large and mostly empty.
func contains(path, word string) (found bool, err error) {
	f, err := os.Open(path)
	if err != nil {
		return false, err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	buf, kept := make([]byte, 1<<20), 0 // the last bytes of a piece are kept, because word may begin there
	for {
		n, err := f.Read(buf[kept:])
		if bytes.Contains(buf[:kept+n], []byte(word)) {
			return true, nil
		}
		if errors.Is(err, io.EOF) {
			return false, nil
		}
		if err != nil {
			return false, err
		}
		kept = copy(buf, buf[max(0, kept+n-len(word)+1):kept+n])
	}
}

// No file of a server with an encryption key, except the audit log, contains a word of the data, neither after it was killed, nor
// after it has stopped. The same search finds the word in the files of a server without a key. After a restart, all data is there.
func TestEncryptionAtRest(t *testing.T) {
	t.Parallel()
	t.Run("encrypted", func(t *testing.T) {
		t.Parallel()
		killed, stopped := searchFiles(t, start(t, "--memory-limit", "384MiB", "--encryption-key", newKeyFile(t), "--audit", t.TempDir()))
		if len(killed)+len(stopped) > 0 {
			t.Errorf("after a kill, %v contain the word, and after a stop %v", killed, stopped)
		}
	})
	t.Run("plain", func(t *testing.T) {
		t.Parallel()
		killed, stopped := searchFiles(t, start(t, "--memory-limit", "384MiB"))
		for _, kind := range []string{"alpha/wal/*.wal", "zero/wal/*.wal", "zero/*.snapshot"} {
			if !slices.Contains(killed, kind) {
				t.Errorf("after a kill, only %v contain the word, want %s", killed, kind)
			}
		}
		if !slices.Contains(stopped, "alpha/p/*.sst") {
			t.Errorf("after a stop, only %v contain the word, want a table", stopped)
		}
	})
}

// A backup or schedule without a key warns if the database is encrypted, and only then.
func TestPlainBackupOfEncryptedDataWarns(t *testing.T) {
	t.Parallel()
	key := newKeyFile(t)
	encrypted, plain := start(t, "--encryption-key", key), start(t)
	for _, c := range []struct {
		d     *Dragg
		key   string
		warns bool
	}{{encrypted, "", true}, {encrypted, key, false}, {plain, "", false}} {
		for _, command := range []string{"backup", "backup schedule add nightly"} {
			args := append(strings.Fields(command), "-o", strconv.Itoa(c.d.offset), "--encryption-key", c.key, "--to", c.d.Data+"-"+rand.Text())
			out, err := exec.CommandContext(t.Context(), c.d.Bin, args...).CombinedOutput()
			if err != nil || strings.Contains(string(out), "the database is encrypted, but") != c.warns {
				t.Errorf("%v: %v, want a warning: %v\n%s", args, err, c.warns, out)
			}
		}
	}
}

// searchFiles writes data to a server. It returns the kinds of files that contain secretWord after the server was killed, and after
// it was started again and stopped.
func searchFiles(t *testing.T, d *Dragg) (killed, stopped []string) {
	t.Helper()
	query := writeSecrets(t, d)
	var want string
	await.Until(t, "the indexes", func() bool {
		want = ask(t, d, query)
		return strings.Contains(want, `"count":1000`)
	})
	if !strings.Contains(want, secretWord+" 999") || !strings.Contains(want, `"checkpwd(pass)":true`) {
		t.Fatalf("unexpected response: %.500s", want)
	}
	if err := d.Kill(); err != nil {
		t.Fatal(err)
	}
	killed = filesWithSecret(t, d.Data)
	startConfigured(t, d)
	if got := ask(t, d, query); got != want {
		t.Errorf("after a restart: %.300s, want %.300s", got, want)
	}
	if _, err := d.Stop(); err != nil {
		t.Fatal(err)
	}
	return killed, filesWithSecret(t, d.Data)
}

// newKeyFile creates a key file.
func newKeyFile(t *testing.T) string {
	t.Helper()
	name := filepath.Join(t.TempDir(), "operator.key")
	if err := os.WriteFile(name, fmt.Appendf(nil, "%064x\n", time.Now().UnixNano()), 0o600); err != nil {
		t.Fatal(err)
	}
	return name
}

// rotateKey starts a server, changes its key while it runs, and restarts it with the new key.
func rotateKey(t *testing.T, d *Dragg, old string) {
	t.Helper()
	startConfigured(t, d)
	next := newKeyFile(t)
	out, err := exec.Command(d.Bin, "key", "rotate", "--data", d.Data, "--encryption-key", old, "--new-key", next).CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	if err := d.Kill(); err != nil {
		t.Fatal(err)
	}
	checkRefusesStart(t, d, "wrong encryption key")
	d.Args[slices.Index(d.Args, old)] = next
	startConfigured(t, d)
}

// checkRefusesStart checks that the server does not start, and that the last line of its output contains want.
func checkRefusesStart(t *testing.T, d *Dragg, want string) {
	t.Helper()
	ctx := guarded(t)
	err := d.Start(ctx)
	if line := lastLine(d.Log()); err == nil || !strings.Contains(line, want) || !strings.Contains(line, "--encryption-key") {
		t.Errorf("the server started, or printed %q instead of %q: %v", line, want, err)
	}
}

// The key can be changed while a server runs. A server does not start without the key of encrypted data, or with a key if its data
// is plain. dragg fsck and dragg debug need the key, too.
func TestWrongEncryptionKey(t *testing.T) {
	t.Parallel()
	key := newKeyFile(t)
	plain, encrypted := start(t), start(t, "--encryption-key", key)
	for _, d := range []*Dragg{plain, encrypted} {
		if _, err := d.Stop(); err != nil {
			t.Fatal(err)
		}
	}
	for _, command := range []string{"fsck", "debug log", "debug shard", "debug zero"} {
		args := append(strings.Fields(command), "--data", encrypted.Data)
		out, err := exec.Command(encrypted.Bin, args...).CombinedOutput()
		if err == nil || !strings.Contains(string(out), "is encrypted") {
			t.Errorf("%s without the key: %v, %s", command, err, out)
		}
		out, err = exec.Command(encrypted.Bin, append(args, "--encryption-key", key)...).CombinedOutput()
		if err != nil {
			t.Errorf("%s with the key: %v, %s", command, err, out)
		}
	}
	rotateKey(t, encrypted, key)
	if _, err := encrypted.Stop(); err != nil {
		t.Fatal(err)
	}
	encrypted.Args, plain.Args = nil, []string{"--encryption-key", key}
	checkRefusesStart(t, encrypted, "is encrypted")
	checkRefusesStart(t, plain, "is not encrypted")
}
