package embedded

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha"
	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/internal/fault"
	"dragg/internal/simtime"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
)

const integritySchema = `
	name: string @lang .
	age: int .
	knows: [uid] .
	likes: [uid] @reverse .
	boss: uid .
	parts: [uid] @owns .
	cover: uid @owns @reverse .
	room: uid @reverse .
	day: int @index(int) .
	type Thing {
		name
		age
	}
	type Booking @unique(room, day) {
		room
		day
	}`

// tester sends requests to one Alpha of a database with two groups. Statements have the short form of the function statements.
type tester struct {
	*testing.T
	groups *watched
	alpha  *txn.Executor
	sender access.Identity
}

// withTester runs a test in simulated time. The second group has half of the predicates of integritySchema.
func withTester(t *testing.T, cfg alpha.Config, test func(tester)) {
	simtime.Test(t, func(t *testing.T) {
		g := &watched{T: t, calls: map[string]int{}}
		g.Groups = GroupsForTest(t, cfg, 2, g.intercept)
		c := tester{t, g, g.Executor(), access.System(0)}
		c.alter(integritySchema)
		g.Place(t, func(p string) uint32 {
			if slices.Contains([]string{"age", "knows", "cover", "day"}, p) {
				return 2
			}
			return 1
		})
		test(c)
	})
}

// statements converts "1 knows 2; 1 age '7'; * * 2" to N-Quads.
func statements(short string) []byte {
	var b []byte
	for s := range strings.SplitSeq(short, ";") {
		words := strings.Fields(s)
		if len(words) == 0 {
			continue
		}
		for i, w := range words {
			switch {
			case w == "type":
				words[i] = "<dgraph.type>"
			case w[0] == '\'':
				words[i] = strings.ReplaceAll(w, "'", `"`)
			case w != "*" && !strings.HasPrefix(w, "_:") && !strings.HasPrefix(w, "uid("):
				words[i] = "<" + w + ">"
			}
		}
		b = append(b, strings.Join(words, " ")+" .\n"...)
	}
	return b
}

// steps returns a request with one mutation for each text. A text that begins with - is a deletion.
func steps(texts ...string) *api.Request {
	r := &api.Request{CommitNow: true}
	for _, text := range texts {
		m := &api.Mutation{SetNquads: statements(text)}
		if rest, ok := strings.CutPrefix(text, "-"); ok {
			m = &api.Mutation{DelNquads: statements(rest)}
		}
		r.Mutations = append(r.Mutations, m)
	}
	return r
}

func (c tester) try(r *api.Request) (*api.Response, error) {
	return c.alpha.Execute(c.Context(), c.sender, r, txn.Options{})
}

func (c tester) do(r *api.Request) *api.Response {
	c.Helper()
	resp, err := c.try(r)
	if err != nil {
		c.Fatalf("%v: %v", r, err)
	}
	return resp
}

func (c tester) write(texts ...string) {
	c.Helper()
	c.do(steps(texts...))
}

// begin executes mutations without a commit.
func (c tester) begin(texts ...string) *api.TxnContext {
	c.Helper()
	r := steps(texts...)
	r.CommitNow = false
	return c.do(r).Txn
}

func (c tester) commit(t *api.TxnContext) error {
	_, err := c.alpha.CommitOrAbort(c.Context(), c.sender, t)
	return err
}

func (c tester) tryAlter(text string) error {
	return c.alpha.Alter(c.Context(), c.sender, &api.Operation{Schema: text})
}

func (c tester) alter(text string) {
	c.Helper()
	if err := c.tryAlter(text); err != nil {
		c.Fatal(err)
	}
}

func (c tester) wantError(err error, part string) {
	c.Helper()
	if err == nil || !strings.Contains(err.Error(), part) {
		c.Errorf("got %v, want an error with %q", err, part)
	}
}

func (c tester) refuse(part string, texts ...string) {
	c.Helper()
	_, err := c.try(steps(texts...))
	c.wantError(err, part)
}

func (c tester) dropData() {
	c.Helper()
	if err := c.alpha.Alter(c.Context(), access.System(0), &api.Operation{DropOp: api.Operation_DATA}); err != nil {
		c.Fatal(err)
	}
}

// data returns the sorted statements of the graph nodes 1 to 9, in the short form.
func (c tester) data() []string {
	c.Helper()
	c.sender = access.System(0)
	var result struct{ Q []map[string]any }
	raw := c.do(&api.Request{ReadOnly: true, Query: `{ q(func: uid(1, 2, 3, 4, 5, 6, 7, 8, 9)) { uid type: dgraph.type name name@de age day
		knows { uid } likes { uid } boss { uid } parts { uid } cover { uid } room { uid } } }`}).Json
	if err := json.Unmarshal(raw, &result); err != nil {
		c.Fatal(err)
	}
	var all []string
	for _, node := range result.Q {
		subject := node["uid"].(string)[2:]
		delete(node, "uid")
		for p, v := range node {
			list, isList := v.([]any)
			if !isList {
				list = []any{v}
			}
			for _, x := range list {
				object := fmt.Sprintf("'%v'", x)
				if target, ok := x.(map[string]any); ok {
					object = target["uid"].(string)[2:]
				}
				all = append(all, subject+" "+p+" "+object)
			}
		}
	}
	slices.Sort(all)
	return all
}

func (c tester) wantData(want string) {
	c.Helper()
	if got := strings.Join(c.data(), "; "); got != want {
		c.Errorf("got  %s\nwant %s", got, want)
	}
}

// Each form of a deletion removes the edges to a graph node, with and without reverse edges.
func TestDeleteIncomingEdges(t *testing.T) {
	withTester(t, alpha.Config{}, func(c tester) {
		const before = "1 name 'a'; 1 knows 1; 2 knows 1; 2 knows 3; 3 likes 1; 3 boss 1; 4 boss 2; 5 parts 1"
		const after = "1 name 'a'; 2 knows 3; 4 boss 2"
		mutate := func(m *api.Mutation) *api.Request {
			return &api.Request{CommitNow: true, Mutations: []*api.Mutation{m}}
		}
		withQuery := steps("-* * uid(n); * * uid(none)")
		withQuery.Query = `{ n as var(func: has(name)) none as var(func: has(age)) }`
		for _, r := range []*api.Request{
			steps("-* * 1"), withQuery, steps("6 knows 1; 6 boss 1", "-* * 1"), steps("-* knows 1; * likes 1; * boss 1; * parts 1; * unknown 1"),
			mutate(&api.Mutation{DeleteJson: []byte(`{"uid": "*", "*": [{"uid": "0x1"}, {"uid": "0x9"}]}`)}),
			mutate(&api.Mutation{Del: []*api.NQuad{{Subject: "_STAR_ALL", Predicate: "_STAR_ALL", ObjectId: "0x1"}}}),
		} {
			c.write(before)
			c.do(r)
			c.wantData(after)
		}
		c.write(before, "-* knows 1")
		c.wantData("1 name 'a'; 2 knows 3; 3 boss 1; 3 likes 1; 4 boss 2; 5 parts 1")
		for _, invalid := range []string{"-* * *", "-* * 'a'", "-* knows *"} {
			c.refuse("Only valid wildcard", invalid)
		}
		c.refuse("Cannot use star", "* knows 1")
	})
}

// The deletion of a graph node removes all that it owns, whatever the types list.
func TestDeleteOwnedNodes(t *testing.T) {
	withTester(t, alpha.Config{}, func(c tester) {
		for _, one := range []struct {
			before string
			steps  []string
			want   string
		}{
			{"1 parts 2; 2 cover 3; 3 name 'x'@de; 3 day '1'; 3 knows 4; 4 name 'd'; 4 likes 2; 4 knows 1", []string{"-1 * *"}, "4 knows 1; 4 name 'd'"},
			{"1 parts 2; 2 parts 1; 1 day '1'; 3 boss 1", []string{"-1 * *"}, ""},
			{"1 parts 3; 2 parts 3; 2 parts 4; 3 age '3'", []string{"-1 * *"}, "2 parts 4"},
			{"1 parts 2; 2 age '2'", []string{"-1 parts *"}, "2 age '2'"},
			{"1 parts 2; 2 age '2'", []string{"-1 parts 2", "3 parts 2", "-1 * *"}, "2 age '2'; 3 parts 2"},
			{"1 cover 2; 2 age '2'", []string{"1 cover 3; 3 age '3'; 4 knows 3", "-1 * *"}, "2 age '2'"},
			{"1 parts 2; 2 age '2'", []string{"-1 * *", "2 knows 3", "-* * 3"}, ""},
		} {
			c.dropData()
			c.write(one.before)
			c.write(one.steps...)
			c.wantData(one.want)
		}
	})
}

// A deletion that implies too many edges is refused, and deletes nothing.
func TestImpliedDeletionsAreLimited(t *testing.T) {
	cfg := alpha.Config{}
	cfg.Limits.MutationEdges = 3
	withTester(t, cfg, func(c tester) {
		for i := 2; i <= 5; i++ {
			c.write(fmt.Sprintf("%d knows 1; %[1]d likes 6; %[1]d parts %d", i, i+1))
		}
		before := strings.Join(c.data(), "; ")
		c.refuse("more than 3 N-Quads", "-* * 1")
		c.refuse("limit of 3 edges", "-* * 6")
		c.refuse("more than 3 N-Quads", "-2 * *")
		c.wantData(before)
	})
}

// Of two concurrent transactions that would together break a rule, the second commit aborts, in both orders. Others commit.
func TestIntegrityRaces(t *testing.T) {
	withTester(t, alpha.Config{}, func(c tester) {
		const booking = "1 type 'Booking'; 1 room 9; 1 day '1'"
		c.alter("seat: uid @reverse @noconflict .\nmail: string @index(exact) @unique @noconflict .")
		other := c
		other.alpha = c.groups.Others[0].Executor()
		for _, one := range []struct {
			before, a, b string
			conflicts    bool
		}{
			{"2 knows 1", "-1 * *; * * 1", "3 likes 1", true},
			{"2 knows 1", "-* * 1", "3 created 1", true},
			{"2 knows 1", "-* * 1", "2 knows 3", false},
			{"1 parts 2", "-1 * *", "1 parts 3", true},
			{"1 parts 2", "-1 * *", "2 cover 3", true},
			{"1 parts 2", "-1 * *", "3 boss 2", true},
			{"1 parts 2; 2 type 'Thing'", "-1 * *", "2 age '1'", true},
			{"1 parts 2", "-1 * *", "2 age '1'", true},
			{"1 parts 2", "-1 * *", "2 knows 3", true},
			{"1 parts 2", "-1 * *", "2 invented '1'", true},
			{"1 parts 2", "-1 * *", "3 age '1'", false},
			{"1 parts 2", "-1 * *", "3 parts 4", false},
			{"2 seat 1", "-* * 1", "2 seat 3", true},
			{"2 seat 1", "-* * 1", "4 seat 3", false},
			{"9 age '1'", "1 mail 'a'", "2 mail 'a'", true},
			{"9 age '1'", "1 mail 'a'", "2 mail 'b'", false},
			{"9 age '1'", booking, "2 type 'Booking'; 2 room 9; 2 day '1'", true},
			{"9 age '1'", booking, "2 type 'Booking'; 2 room 9; 2 day '2'", false},
			{booking + "; 2 type 'Booking'", "2 room 9", "2 day '1'", true},
			{booking + "; 2 room 9", "2 type 'Booking'", "2 day '1'", true},
			{booking + "; 2 room 9; 2 day '2'", "1 day '2'", "2 type 'Booking'", true},
		} {
			for _, order := range [][2]string{{one.a, one.b}, {one.b, one.a}} {
				c.dropData()
				c.write(one.before)
				first, second := c.begin(order[0]), other.begin(order[1])
				if err := c.commit(first); err != nil {
					c.Fatalf("%q: %v", order, err)
				}
				if err := other.commit(second); (err != nil) != one.conflicts || err != nil && fault.ClassOf(err) != fault.Aborted {
					c.Errorf("%q after %q: got %v, want a conflict: %v", order[1], order[0], err, one.conflicts)
				}
			}
		}
	})
}

// A transaction that began before @owns was added cannot delete the owner alone, whether it has written already or not.
func TestOwnsAbortsEarlierDeletions(t *testing.T) {
	withTester(t, alpha.Config{}, func(c tester) {
		c.write("1 type 'Thing'; 1 knows 2; 2 age '1'; 3 type 'Thing'; 3 knows 4; 4 age '1'")
		written, late := c.begin("-1 * *"), steps("-3 * *")
		started := c.do(&api.Request{Query: `{ q(func: uid(1)) { uid } }`}).Txn
		late.StartTs, late.Hash = started.StartTs, started.Hash
		c.alter("knows: [uid] @owns .")
		c.wantError(c.commit(written), "retry")
		_, err := c.try(late)
		c.wantError(err, "retry")
		c.write("-1 * *; 3 * *")
		if left := c.data(); len(left) > 0 {
			c.Errorf("the deletions have left %q", left)
		}
	})
}

// A deletion is refused as a whole if it implies a change that the user may not make. The error reveals no hidden predicate or graph node.
func TestImpliedDeletionsNeedPermissions(t *testing.T) {
	withTester(t, withAccess(t)(), func(c tester) {
		c.alter("knows: [uid] @owns .\nkey: string .")
		admin := client{watched: c.groups, alpha: c.alpha, outcomes: new([]string)}
		staff := c
		staff.sender = admin.asStaff().sender
		admin.change(&pb.AccessChange{SetNodeRule: &pb.NodeRule{Group: "staff", Type: "Thing", Filter: `not eq(age, 13)`}})
		for _, one := range [][3]string{
			{"2 knows 1; 3 likes 1", "-* * 1", "-* * 1"},
			{"2 knows 1; 2 age '13'; 2 type 'Thing'", "-* * 1", "-2 * *; * * 1"},
			{"1 parts 2", "-1 * *", "-1 * *"},
			{"1 knows 2; 2 day '1'", "-1 * *", "-1 * *"},
			{"1 knows 2; 3 boss 2", "-1 * *", "-1 * *"},
		} {
			c.write(one[0])
			before := strings.Join(c.data(), "; ")
			_, err := staff.try(steps(one[1]))
			if c.wantError(err, "unauthorized to complete the deletion"); fault.ClassOf(err) != fault.Denied {
				c.Errorf("%v has the class %v", err, fault.ClassOf(err))
			}
			c.wantData(before)
			c.write(one[2])
		}
		c.write("1 knows 2; 2 name 'b'; 3 knows 2; 3 knows 1")
		staff.write("-1 * *; * * 1")
		c.wantData("")

		linkToGroup := steps("1 knows uid(g)")
		linkToGroup.Query = `{ g as var(func: eq(dgraph.xid, "staff")) }`
		c.do(linkToGroup)
		c.refuse("belongs to the system", "-1 * *")
	})
}

// While a node runs a version that would stop at the directives, they are refused.
func TestDirectivesNeedNewNodes(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		d := ForTest(t)
		c := tester{T: t, alpha: d.Executor(), sender: access.System(0)}
		c.alter("old: [uid] @owns .\nn: int @index(int) .")
		if err := d.Zero().Report(t.Context(), &pb.GroupReport{Group: 1, Leader: 1, LogFormat: fsm.SplitFormat}); err != nil {
			t.Fatal(err)
		}
		c.wantError(c.tryAlter("new: [uid] @owns ."), "upgrade and start all nodes")
		c.wantError(c.tryAlter("type T @unique(n) { n }"), "upgrade and start all nodes")
		c.alter("old: [uid] @owns @count .\ntype T { n }")
		if err := d.Zero().Report(t.Context(), &pb.GroupReport{Group: 1, Leader: 1}); err != nil {
			t.Fatal(err)
		}
		c.alter("type T @unique(n) { n }") // waits until the group reports a version again
	})
}
