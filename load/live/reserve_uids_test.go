package live

import (
	"strings"
	"testing"
)

// A new graph node is never assigned a uid that the data uses for another one. The test loads uids in RDF and JSON, before and
// after new graph nodes, into databases that have leased fewer or more uids.
func TestUIDsInTheDataAreLeased(t *testing.T) {
	for name, c := range map[string]struct {
		texts   map[string]string
		next    uint64 // next uid of the database
		highest uint64 // highest uid in the data
	}{
		"after a new node":       {map[string]string{"a.rdf": "_:b <name> \"b\" .\n<0x1> <name> \"a\" .\n<0x1> <knows> <0x30000> .\n"}, 1, 0x30000},
		"in a later file":        {map[string]string{"a.rdf": "_:b <name> \"b\" .\n", "b.json.gz": `{"set": [{"uid": "0x5", "name": "a"}, {"uid":20000, "name": "c"}]}`}, 1, 20000},
		"leased already":         {map[string]string{"a.rdf": "<7> <name> \"a\" .\n_:b <name> \"b\" .\n"}, 100, 7},
		"above the leased uids":  {map[string]string{"a.rdf": "<0xffffffffffffff> <name> \"a\" .\n_:b <name> \"b\" .\n"}, 1, 0},
		"further than one lease": {map[string]string{"a.rdf": "<0x250000000> <name> \"a\" .\n_:b <name> \"b\" .\n"}, 1, 0x250000000},
	} {
		t.Run(name, func(t *testing.T) {
			dir, d := t.TempDir(), newDatabase()
			d.next = c.next
			files(t, dir, c.texts)
			run(t, Config{Paths: []string{dir}}, d)
			if d.next <= c.highest {
				t.Errorf("uids are leased up to %#x, and the data name %#x", d.next-1, c.highest)
			}
			if d.next > c.next+c.highest+leaseBlock+1 {
				t.Errorf("uids are leased up to %#x", d.next)
			}
			if triples, twice := d.graph(); len(twice) > 0 || !strings.Contains(strings.Join(triples, "\n"), "b name b") ||
				!strings.Contains(strings.Join(triples, "\n"), "a name a") {
				t.Errorf("%q %q", triples, twice)
			}
		})
	}
}
