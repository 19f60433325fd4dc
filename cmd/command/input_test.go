package command

import (
	"strings"
	"testing"
)

// dragg mutate and dragg schema apply a file as it is meant, or name the cause and the command to use.
func TestFilesForMutateAndSchema(t *testing.T) {
	g := startGuarded(t)
	both := []string{"mutate", "schema"}
	mutate, schema := both[:1], both[1:]
	for _, c := range []struct {
		commands         []string
		name, text, want string
		isApplied        bool
	}{
		{both, "a.csv", "id,name\n1,Ann\n", "a table: load it with dragg live -f ", false},
		{both, "a.txt", "id;name\n1;Ann\n", "a table: load it with dragg live -f ", false},
		{both, "a.nt", `_:a <name> "Ann" .`, "N-Quads: load it with dragg live", false},
		{both, "a.ttl", "@prefix : <e:> .\n:a :b 1 .", "Turtle: load it with dragg live", false},
		{both, "a.json", `[{"name":"Ann"}]`, "JSON: load it with dragg live", false},
		{both, "a.json", `{"name":"Ann"}`, "JSON: load it with dragg live", false},
		{both, "a.xlsx", "PK\x03\x04", "load its data with dragg live", false},
		{both, "a", "type P { name: String! @search }", "GraphQL schema", false},
		{both, "g01.schema", "[0x0] <dgraph.xid>:string .", "dragg live -s ", false},
		{mutate, "a.jsonl", `{"set":{"n":1}}` + "\n" + `{"set":{"n":2}}`, "several JSON objects", false},
		{mutate, "a.json", "", "a mutation is { set", false},
		{mutate, "a", "n: int .", "apply it with dragg schema", false},
		{schema, "a", `{ set { _:a <n> "1" . } }`, "send it with dragg mutate", false},
		{schema, "a", "# n: int .", "no definitions", true},
		{mutate, "a", `{"set":[{"n":5},{"n":4.75}]}`, "store 4.75 as 4", false},
		{mutate, "a", `{"set":[{"n":5},{"n":"01581"}]}`, "store 01581 as 1581", false},
		{mutate, "a", "{ set { _:a <n> \"5\"^^<xs:int> .\n_:b <n> \"4.75\"^^<xs:float> . } }", "store 4.75 as 4", false},
		{mutate, "a", `{"set":[{"f":4.75},{"f":5}]}`, "commit_ts", true},
		{schema, "a", "\ufeff# a\rn: float .\r", "", true},
		{mutate, "a", `{"set":[{"n":5},{"n":4.75}],"name":"x"}`, "outside of set and delete: name", true},
		{mutate, "a", "{ set { _:a <name> \"M\xfcller\" . } }", "read as Windows-1252", true},
	} {
		for _, command := range c.commands {
			out, err := runDragg(command, "-f", tempFileWith(t, c.name, c.text), "--alpha", g.address, "--creds", "user=groot;password=password")
			if err != nil {
				out += err.Error()
			}
			if (err == nil) != c.isApplied || !strings.Contains(out, c.want) {
				t.Errorf("%s %q: want %q in %s", command, c.text, c.want, out)
			}
		}
	}
	g.run(t, "groot", 0, "mutate", "--encoding", "windows-1250", "-f", tempFileWith(t, "a", "{\"set\":{\"name\":\"\xa3ukasz\"}}"))
	got := g.run(t, "groot", 0, "query", "{ a(func: has(name), orderasc: name) { name } b(func: has(n), orderasc: n) { n } }")
	for _, want := range []string{"Müller", "Łukasz", "4.75"} {
		if !strings.Contains(got, want) {
			t.Errorf("want %s in %s", want, got)
		}
	}
}
