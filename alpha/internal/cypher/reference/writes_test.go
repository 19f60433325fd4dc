package reference

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"dragg/alpha/internal/cypher"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
	"dragg/systest/servers"
)

// writesFile has a statement on each line, and the response of Neo4j after the arrow. A line with # empties the database.
const writesFile = "testdata/writes.txt"

// replayWrites returns the file with the responses of a server.
func replayWrites(t *testing.T, c *client) string {
	t.Helper()
	var out strings.Builder
	for line := range strings.Lines(string(readFile(t, writesFile))) {
		text, _, _ := strings.Cut(strings.TrimSpace(line), " => ")
		if strings.HasPrefix(text, "#") {
			c.clear(t)
		}
		if text == "" || text[0] == '#' {
			out.WriteString(line)
			continue
		}
		result, counters, err := c.run(t.Context(), text, value.Value{})
		parts := comparison{ignoresRowOrder: true}.lines(result)
		for name, n := range counters.All() {
			parts = append(parts, fmt.Sprint(name, "=", n))
		}
		if err != nil {
			code := string(status.Of(err).Code)
			parts = []string{code[strings.LastIndexByte(code, '.')+1:]}
		}
		fmt.Fprintf(&out, "%s => %s.\n", text, strings.Join(parts, "; "))
	}
	return out.String()
}

func compareWrites(t *testing.T, got string) {
	t.Helper()
	want := strings.Split(string(readFile(t, writesFile)), "\n")
	for i, line := range strings.Split(got, "\n") {
		if line != want[i] {
			_, response, _ := strings.Cut(line, " => ")
			t.Errorf("%s:%d: %s\ngot %s", writesFile, i+1, want[i], response)
		}
	}
}

// TestWrites compares the rows, counters and errors of statements that write with those of Neo4j.
func TestWrites(t *testing.T) {
	t.Parallel()
	compareWrites(t, replayWrites(t, newDatabase(t).serve(t, cypher.Config{})))
}

// TestWritesInNeo4j checks the responses in the file. With RECORD=1, it replaces them.
func TestWritesInNeo4j(t *testing.T) {
	got := replayWrites(t, newClient(t, servers.StartNeo4j(t)))
	if os.Getenv("RECORD") != "" {
		must(t, os.WriteFile(writesFile, []byte(got), 0o600))
	}
	compareWrites(t, got)
}
