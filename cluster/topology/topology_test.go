package topology

import (
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"
	"gopkg.in/yaml.v3"

	"dragg/graph"
	"dragg/protos/pb"
)

const threeSites = `sites:
  - {id: 1, name: a, address: ["10.0.0.1:7080"]}
  - {id: 2, name: b, address: ["10.0.0.2:7080"]}
  - {id: 3, name: c, address: ["10.0.0.3:7080"]}
`

func parse(t *testing.T, text string) *pb.Topology {
	t.Helper()
	p, err := Parse([]byte(text))
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	return p
}

// The shape and the links determine which sites exchange changes.
func TestNeighbors(t *testing.T) {
	for lines, want := range map[string][3]string{
		"":                          {"b c", "a c", "a b"},
		"topology: mesh":            {"b c", "a c", "a b"},
		"topology: star":            {"b c", "a", "a"},
		"links: [[a, b], [b, c]]":   {"b", "a c", "b"},
		"links: [[c, b], [a, c]]\n": {"c", "c", "a b"},
	} {
		p := parse(t, threeSites+lines)
		for i, want := range want {
			var got []string
			for _, n := range Neighbors(p, graph.SiteID(i+1)) {
				got = append(got, n.Name)
			}
			if strings.Join(got, " ") != want {
				t.Errorf("%q: site %d has the neighbors %v, want %s", lines, i+1, got, want)
			}
		}
	}
}

// Each error names the mistake in the file.
func TestParseErrors(t *testing.T) {
	two := "sites: [{id: 1, name: a, address: [h:1]}, {id: 2, name: b, address: [h:2]}"
	for text, want := range map[string]string{
		"":          "empty",
		"sites: []": "at least two",
		two + ", {id: 0, name: c, address: [h:3]}]":                   "id must be a number",
		two + ", {id: 5000, name: c, address: [h:3]}]":                "id must be a number",
		two + ", {id: 3, name: C, address: [h:3]}]":                   "lower-case",
		two + ", {id: 3, name: a, address: [h:3]}]":                   "called a",
		two + ", {id: 2, name: c, address: [h:3]}]":                   "id 2",
		two + ", {id: 3, name: c}]":                                   "no address",
		two + ", {id: 3, name: c, address: [h]}]":                     "host:port",
		threeSites + "links: [[a, b]]":                                "c is not connected",
		threeSites + "links: [[a, d]]":                                `no site "d"`,
		threeSites + "links: [[a, a]]":                                "linked to itself",
		threeSites + "links: [[a, b]]\ntopology: star":                "either",
		threeSites + "topology: ring":                                 "mesh or star",
		two + ", {id: 3, name: c, address: [h:2]}]":                   "b and c have the same address",
		two + ", {id: 3, name: c, removed: true}]\nhomes: {email: c}": "home of email: site c is removed",
		threeSites + "home: d":                                        `home: there is no site "d"`,
		threeSites + "homes: {email: d}":                              "home of email",
		threeSites + "stay: [dgraph.type]":                            "system",
		threeSites + "stray: [x]":                                     "stray",
	} {
		if _, err := Parse([]byte(text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s\ngot %v, want an error with %q", text, err, want)
		}
	}
}

// Differences has a line for each change, and none for the same topology.
func TestDifferences(t *testing.T) {
	old := parse(t, threeSites+"home: a\nhomes: {x: b}\nstay: [ssn]")
	if d := Differences(old, old); len(d) > 0 {
		t.Errorf("the same topology differs: %q", d)
	}
	next := parse(t, strings.Replace(threeSites, "name: b", "name: bb", 1)+
		"  - {id: 4, name: d, address: [\"10.0.0.4:7080\"]}\ntopology: star\nhomes: {x: c, y: a}\nstay: [pin]")
	want := []string{
		"rename site b to bb", "add site d (id 4) at 10.0.0.4:7080", "link a with d", "unlink bb from c", "all sites take writes, not only a",
		"only c takes writes of predicate x", "only a takes writes of predicate y", "the data of predicate pin stays at its site",
		"new data of predicate ssn goes to all sites",
	}
	if got := Differences(old, next); !slices.Equal(got, want) {
		t.Errorf("got  %q\nwant %q", got, want)
	}
}

// A site does not vanish from a topology, and does not return after its removal. A topology need not list removed sites.
func TestPrepare(t *testing.T) {
	all := parse(t, threeSites)
	removed := parse(t, strings.Replace(threeSites, "name: c", "name: c, removed: true", 1))
	two := parse(t, strings.Join(strings.SplitAfter(threeSites, "\n")[:3], ""))
	for _, c := range []struct {
		old, next *pb.Topology
		want      string
	}{{nil, all, ""}, {two, all, ""}, {all, removed, ""}, {all, two, "missing"}, {removed, all, "was removed"}, {removed, two, ""}} {
		err := Prepare(c.old, proto.CloneOf(c.next))
		if (err == nil) != (c.want == "") || err != nil && !strings.Contains(err.Error(), c.want) {
			t.Errorf("got %v, want %q", err, c.want)
		}
	}
}

// Of two topologies that were applied at the same time, the later one keeps the sites and the removals of the other one.
func TestKeepSites(t *testing.T) {
	two := parse(t, strings.Join(strings.SplitAfter(threeSites, "\n")[:3], ""))
	old := parse(t, strings.Replace(threeSites, "name: b", "name: b, removed: true", 1))
	if !KeepSites(old, two) || !proto.Equal(two, old) || KeepSites(old, two) {
		t.Errorf("got %v, want %v", two, old)
	}
}

// A site that is removed passes on its changes first, unless it is lost. Another site becomes the home of its predicates.
func TestRemove(t *testing.T) {
	old := parse(t, threeSites+"home: c\nhomes: {x: c, y: b}\nlinks: [[a, b], [b, c]]")
	for _, c := range []struct {
		name, at string
		lost     bool
		want     string
	}{
		{"c", "b", false, "site c takes no more writes, and is removed when the others have its changes; only b takes writes; only b takes " +
			"writes of predicate x"},
		{"c", "c", true, "remove site c for good; only a takes writes; only a takes writes of predicate x"},
		{"b", "a", false, "site c is not connected to a"},
		{"d", "a", false, "no site d"},
	} {
		d := NewDocument(old)
		err := d.Remove(c.name, c.at, c.lost)
		var next *pb.Topology
		if err == nil {
			next, err = d.Convert()
		}
		if err == nil {
			err = Prepare(old, next)
		}
		got := ""
		if err != nil {
			got = err.Error()
		} else {
			got = strings.Join(Differences(old, next), "; ")
		}
		if !strings.Contains(got, c.want) {
			t.Errorf("remove %s at %s: got %q, want %q", c.name, c.at, got, c.want)
		}
	}
}

// The name and the address of a removed site can be used again.
func TestReuseOfNames(t *testing.T) {
	p := parse(t, strings.Replace(threeSites, "name: c", "name: c, removed: true", 1)+
		"  - {id: 4, name: c, address: [\"10.0.0.3:7080\"]}\nhome: c\nlinks: [[a, b], [b, c]]")
	if p.Home != 4 || p.Links[1].B != 4 {
		t.Errorf("got %v, want site 4 as c", p)
	}
	if d := NewDocument(p); d.Home != "c" || len(d.Links) != 2 {
		t.Errorf("got %+v", d)
	}
}

// A document that Parse accepts is accepted again after NewDocument has written it.
func FuzzParse(f *testing.F) {
	f.Add([]byte(threeSites + "topology: star\nhome: a\nhomes: {x: b}\nstay: [ssn]"))
	f.Add([]byte(threeSites + "links: [[a, b], [b, c]]"))
	f.Add([]byte(`{"sites": [{"id": 1, "name": "a", "address": ["h:1"]}, {"id": 2, "name": "b", "removed": true}]}`))
	f.Fuzz(func(t *testing.T, text []byte) {
		p, err := Parse(text)
		if err != nil {
			return
		}
		again, err := yaml.Marshal(NewDocument(p))
		if err != nil {
			t.Fatal(err)
		}
		if q, err := Parse(again); err != nil || !proto.Equal(p, q) {
			t.Errorf("%v\ngot  %v\nwant %v\n%s", err, q, p, again)
		}
	})
}

// A topology contains the stored names of predicates, and a home covers both uses of a name.
func TestNamesOfCypher(t *testing.T) {
	p := parse(t, threeSites+"stay: [a b, c]\ndropping: [d e]\nhomes: {f g: b, h: c, h%edge: a}\nresolvers: {i j: 'host:1'}")
	if !slices.Equal(p.Stay, []string{"a%20b", "c"}) || !slices.Equal(p.Dropping, []string{"d%20e"}) || p.Resolvers["i%20j"] == "" {
		t.Errorf("got %v", p)
	}
	for name, want := range map[string]string{"f%20g": "b", "f%20g%value": "b", "h%value": "c", "h%edge": "a", "f": ""} {
		if got := HomeOf(p, name).GetName(); got != want {
			t.Errorf("the home of %s is %q, want %q", name, got, want)
		}
	}
	for lines, want := range map[string]string{"homes: {f g: b, f%20g: c}": "f%20g twice", "stay: [dgraph.x]": "%64graph.x"} {
		if _, err := Parse([]byte(threeSites + lines)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", lines, err, want)
		}
	}
}
