package embedded

import (
	"fmt"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha"
	"dragg/alpha/txn"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// withHiddenThings returns a tester for a user who may not see the graph nodes of the type Thing whose age is at least 13.
func (c tester) withHiddenThings() tester {
	admin := client{watched: c.groups, alpha: c.alpha, outcomes: new([]string)}
	c.sender = admin.asStaff().sender
	admin.change(&pb.AccessChange{SetNodeRule: &pb.NodeRule{Group: "staff", Type: "Thing", Filter: `lt(age, 13)`}})
	return c
}

// The error of a write that names a hidden graph node does not depend on the data of that graph node.
func TestAuthorizationComesFirst(t *testing.T) {
	withTester(t, withAccess(t)(), func(c tester) {
		c.alter("key: string .\nname: string @index(exact) .\ntype Thing @unique(name, age) {\nname\nage\n}")
		staff := c.withHiddenThings()
		c.write("1 type 'Thing'; 1 name 'bid'; 1 age '731'; 2 type 'Thing'; 2 age '14'; 1 parts 3; 3 day '1'; 4 knows 1")
		c.write("5 type 'Thing'; 5 age '1'")
		for _, pair := range [][2]string{
			{"1 name 'probe'; 5 name 'probe'; 5 age '731'", "1 name 'probe'; 5 name 'probe'; 5 age '730'"},
			{"5 name 'bid'; 5 age '731'", "5 name 'bid'; 5 age '730'"}, // the user could not see node 5 afterwards
			{"-1 * *", "-2 * *"},
			{"-* * 1", "-* * 2"},
		} {
			var texts [2]string
			for i, statements := range pair {
				_, err := staff.try(steps(statements))
				if fault.ClassOf(err) != fault.Denied {
					c.Fatalf("%s: got %v, want a denial", statements, err)
				}
				texts[i] = strings.ReplaceAll(err.Error(), "0x2", "0x1")
			}
			if texts[0] != texts[1] {
				c.Errorf("%q gives %q, but %q gives %q", pair[0], texts[0], pair[1], texts[1])
			}
		}
	})
}

func unknownFields(n int) string {
	var b strings.Builder
	for i := range n {
		fmt.Fprintf(&b, "unknown%d ", i)
	}
	return b.String()
}

// A serializable transaction depends on the predicates that it has not found, however it has looked for them.
func TestSerializableReadsOfNewPredicates(t *testing.T) {
	for name, first := range map[string]*api.Request{
		"expand":       {Query: "{ var(func: uid(1)) { v as name }\nq(func: uid(2)) { expand(val(v)) } }"},
		"many unknown": {Query: "{ q(func: uid(2)) { " + unknownFields(150) + "later } }"},
		"deletion":     {Mutations: steps("-2 later *").Mutations},
	} {
		withTester(t, alpha.Config{}, func(c tester) {
			c.write("1 name 'later'")
			resp, err := c.alpha.Execute(c.Context(), c.sender, first, txn.Options{Isolation: txn.Serializable})
			if err != nil {
				c.Fatalf("%s: %v", name, err)
			}
			c.write("2 later 'x'")
			last := steps("3 age '1'")
			last.StartTs, last.Hash = resp.Txn.StartTs, resp.Txn.Hash
			if _, err := c.try(last); fault.ClassOf(err) != fault.Aborted {
				c.Errorf("%s: got %v, want an abort", name, err)
			}
		})
	}
}

// So does a transaction whose rules for graph nodes name such a predicate.
func TestSerializableRuleWithNewPredicate(t *testing.T) {
	withTester(t, withAccess(t)(), func(c tester) {
		staff := c.withHiddenThings()
		admin := client{watched: c.groups, alpha: c.alpha, outcomes: new([]string)}
		admin.change(&pb.AccessChange{SetNodeRule: &pb.NodeRule{Group: "staff", Type: "Thing", Filter: `not has(banned)`}})
		c.write("1 type 'Thing'; 1 name 'a'")
		read := &api.Request{Query: "{ q(func: uid(1)) { name } }"}
		resp, err := c.alpha.Execute(c.Context(), staff.sender, read, txn.Options{Isolation: txn.Serializable})
		if err != nil {
			c.Fatal(err)
		}
		c.write("1 banned 'yes'")
		last := steps("3 age '1'")
		last.StartTs, last.Hash = resp.Txn.StartTs, resp.Txn.Hash
		if _, err := staff.try(last); fault.ClassOf(err) != fault.Aborted {
			c.Errorf("got %v, want an abort", err)
		}
	})
}

// A growing counter is deleted with an owned graph node, also if that has no type.
func TestOwnedGrowingCounter(t *testing.T) {
	withTester(t, alpha.Config{}, func(c tester) {
		c.alter("views: int @crdt(gcounter) .")
		c.write("1 type 'Thing'; 1 parts 2; 2 views '3'")
		c.refuse("only grows", "-2 views *")
		c.write("-1 * *")
		if got := string(c.do(&api.Request{Query: "{ q(func: has(views)) { uid } }"}).Json); got != `{"q":[]}` {
			c.Errorf("got %s, want no counter", got)
		}
	})
}

// A deletion of incoming edges that finds none still conflicts with a new edge, also if its request could be forwarded.
func TestForwardedDeletionKeepsItsSeal(t *testing.T) {
	withTester(t, alpha.Config{}, func(c tester) {
		c.write("1 age '7'; 1 name 'x'")
		open := c.begin("-1 name *")
		last := steps("-* knows uid(n)")
		last.Query, last.StartTs, last.Hash = "{ n as var(func: has(age)) }", open.StartTs, open.Hash
		c.write("2 knows 1")
		if _, err := c.try(last); fault.ClassOf(err) != fault.Aborted {
			c.Errorf("got %v, want an abort", err)
		}
	})
}

// A serializable transaction that has expanded a type without fields depends on the definition of that type.
func TestSerializableReadOfAnEmptyType(t *testing.T) {
	withTester(t, alpha.Config{}, func(c tester) {
		c.write("1 name 'a'")
		read := &api.Request{Query: "{ q(func: uid(1)) { expand(Later) } }"}
		resp, err := c.alpha.Execute(c.Context(), c.sender, read, txn.Options{Isolation: txn.Serializable})
		if err != nil {
			c.Fatal(err)
		}
		c.alter("type Later {\nname\n}")
		last := steps("3 knows 1")
		last.StartTs, last.Hash = resp.Txn.StartTs, resp.Txn.Hash
		if _, err := c.try(last); fault.ClassOf(err) != fault.Aborted {
			c.Errorf("got %v, want an abort", err)
		}
	})
}
