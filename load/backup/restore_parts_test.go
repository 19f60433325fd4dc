package backup

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"

	"google.golang.org/protobuf/proto"

	"dragg/cluster/wire"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/protos/pb"
	"dragg/schema"
)

// recorded is a Source that sends its parts, and a Target that collects parts.
type recorded struct {
	mu    sync.Mutex // guards parts
	parts []*pb.BackupPart
}

func (r *recorded) Backup(_ context.Context, _ *pb.BackupRequest, onPart func(*pb.BackupPart) error) error {
	for _, p := range r.parts {
		if err := onPart(p); err != nil {
			return err
		}
	}
	return nil
}

func (*recorded) Confirm(context.Context, string, graph.Timestamp) error { return nil }

func (r *recorded) Write(_ context.Context, p *pb.BackupPart) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.parts = append(r.parts, proto.CloneOf(p))
	return nil
}

// String lists the definitions and the first letters of the values.
func (r *recorded) String() string {
	var words []string
	for _, p := range r.parts {
		for _, t := range p.Transactions {
			for _, c := range t.Schema {
				words = append(words, fmt.Sprintf("%s%s:%t", c.Predicate, c.Type, c.Definition != ""))
			}
			for _, c := range t.Changes {
				words = append(words, fmt.Sprintf("%s=%.3s", c.Predicate, c.Edge.Value.Data))
			}
		}
	}
	return strings.Join(words, " ")
}

// storeOf returns a store with a backup for each part, as earlier versions wrote them.
func storeOf(t *testing.T, parts ...*pb.BackupPart) Store {
	t.Helper()
	store, err := OpenStore(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	for i, p := range parts {
		p.Begin = &pb.BackupBegin{Cluster: "c", After: uint64(10 * i), Upto: uint64(10*i + 10), UidBound: 100}
		if _, err := Run(t.Context(), Config{Store: store, Source: &recorded{parts: parts[i : i+1]}}); err != nil {
			t.Fatal(err)
		}
	}
	return store
}

func restoreFrom(t *testing.T, store Store, only *Selection, at graph.Timestamp) (*recorded, error) {
	t.Helper()
	to := &recorded{}
	_, err := Restore(t.Context(), Config{Store: store, Target: to, Only: only, Logger: slog.New(slog.DiscardHandler)}, at)
	return to, err
}

func textChange(uid graph.UID, predicate, text string) *pb.Change {
	return &pb.Change{Uid: uint64(uid), Predicate: predicate, Edge: wire.EncodeEdge(&graph.Edge{Value: types.OfString(text)})}
}

func textDefinition(name string) *pb.SchemaChange {
	return &pb.SchemaChange{Predicate: name, Definition: name + ": string ."}
}

// A restore divides a large part, derives the bounds of other sites' uids from the data, and omits the states of sites.
func TestRestoreOfAnOldBackup(t *testing.T) {
	two, three := graph.SiteID(2).FirstUID(), graph.SiteID(3).FirstUID()
	large := &pb.Transaction{CommitTs: 15}
	for i := range graph.UID(20) {
		large.Changes = append(large.Changes, textChange(two+1+i, "note", strings.Repeat("x", 100_000)))
	}
	store := storeOf(t, &pb.BackupPart{Transactions: []*pb.Transaction{{
		CommitTs: 10, Schema: []*pb.SchemaChange{textDefinition("note"), textDefinition(schema.SiteState)},
		Changes: []*pb.Change{textChange(two, schema.SiteState, "{}"), {Uid: 1, Predicate: "to", Edge: &pb.Edge{Object: uint64(three) + 7}}},
	}}}, &pb.BackupPart{Transactions: []*pb.Transaction{large}})
	got, err := restoreFrom(t, store, nil, 0)
	if err != nil {
		t.Fatal(err)
	}
	if b, want := got.parts[0].Begin.UidBounds, []uint64{100, uint64(two) + 21, uint64(three) + 8}; !slices.Equal(b, want) {
		t.Errorf("the bounds are %#x, not %#x", b, want)
	}
	n := 0
	for _, p := range got.parts {
		if proto.Size(p) > 1<<20 {
			t.Errorf("a part has %d bytes", proto.Size(p))
		}
		for _, txn := range p.Transactions {
			n += len(txn.Changes) + len(txn.Schema)
		}
	}
	if n != 22 {
		t.Errorf("%d changes and definitions were written", n)
	}
}

// A partial restore writes nothing from before a drop, includes the GraphQL schema, and fails for what the backup lacks.
func TestSelections(t *testing.T) {
	graphQL := schema.GraphQLDefinition(0, "type T { n: Int }")
	store := storeOf(t, &pb.BackupPart{Transactions: []*pb.Transaction{{
		CommitTs: 10, Changes: []*pb.Change{textChange(1, "note", "old")},
		Schema: []*pb.SchemaChange{textDefinition("note"), {Type: graphQL.Name, Definition: string(graphQL.AppendText(nil))}},
	}}}, &pb.BackupPart{Transactions: []*pb.Transaction{
		{CommitTs: 12, Schema: []*pb.SchemaChange{{Predicate: "note"}}},
		{CommitTs: 14, Schema: []*pb.SchemaChange{textDefinition("note")}},
		{CommitTs: 16, Changes: []*pb.Change{textChange(1, "note", "new")}},
	}})
	note := &Selection{Predicates: []string{"note"}}
	for _, c := range []struct {
		only      *Selection
		at        graph.Timestamp
		want, err string
	}{
		{only: note, want: "note:true note=new"},
		{only: note, at: 11, want: "note:true note=old"},
		{only: &Selection{}, want: "dgraph.graphql.schema:true note:true note=new"},
		{only: note, at: 13, err: "was dropped at"},
		{only: &Selection{Predicates: []string{"note", "ntoe"}}, err: "no predicate ntoe"},
		{only: &Selection{Namespace: 4}, err: "no namespace 4"},
	} {
		got, err := restoreFrom(t, store, c.only, c.at)
		if got.String() != c.want || (err == nil) != (c.err == "") || !strings.Contains(fmt.Sprint(err), c.err) {
			t.Errorf("%v at %d: wrote %q, error %v; want %q, error %q", c.only, c.at, got, err, c.want, c.err)
		}
	}
}

// A restore of the type predicate into a running cluster writes only the types of the restored moment, and not their history.
func TestSelectedTypesHaveNoHistory(t *testing.T) {
	removal := textChange(1, schema.TypePredicate, "Booking")
	removal.Edge.Op = uint32(graph.Delete)
	store := storeOf(t, &pb.BackupPart{Transactions: []*pb.Transaction{{
		CommitTs: 10, Schema: []*pb.SchemaChange{textDefinition(schema.TypePredicate)},
		Changes: []*pb.Change{textChange(1, schema.TypePredicate, "Booking")},
	}}}, &pb.BackupPart{Transactions: []*pb.Transaction{
		{CommitTs: 12, Changes: []*pb.Change{removal, textChange(1, schema.TypePredicate, "Canceled")}},
	}})
	for at, want := range map[graph.Timestamp]string{11: "dgraph.type=Boo", 20: "dgraph.type=Can"} {
		if got, err := restoreFrom(t, store, &Selection{Predicates: []string{schema.TypePredicate}}, at); err != nil || got.String() != want {
			t.Errorf("at %d: wrote %q, error %v; want %q", at, got, err, want)
		}
	}
}

// If a backup lacks the time at which a rule was removed, an earlier moment keeps the rule.
func TestUndatedRule(t *testing.T) {
	root := []*pb.AccessNamespace{{}}
	store := storeOf(t, &pb.BackupPart{Access: &pb.Access{Namespaces: root, NodeRules: []*pb.NodeRule{{Group: "g", Type: "T"}}}},
		&pb.BackupPart{Access: &pb.Access{Namespaces: root, ChangedTs: 15}})
	for at, want := range map[graph.Timestamp]int{14: 1, 15: 0} {
		got, err := restoreFrom(t, store, nil, at)
		if err != nil {
			t.Fatal(err)
		}
		if rules := got.parts[len(got.parts)-1].Access.NodeRules; len(rules) != want {
			t.Errorf("the rules at %d are %v", at, rules)
		}
	}
}

// Check refuses content that a restore cannot write, although its checksum is right.
func TestCheckReadsTheContent(t *testing.T) {
	for _, txn := range []*pb.Transaction{
		{Schema: []*pb.SchemaChange{{Predicate: "a", Definition: "a: nothing ."}}},
		{Changes: []*pb.Change{{Uid: 1, Predicate: "a", Edge: &pb.Edge{Value: &pb.Value{Type: uint32(types.Int)}}}}},
	} {
		_, err := Check(t.Context(), storeOf(t, &pb.BackupPart{Transactions: []*pb.Transaction{txn}}), "")
		if !strings.Contains(fmt.Sprint(err), "cannot be restored") {
			t.Errorf("%v: error %v", txn, err)
		}
	}
}

// A cluster refuses to add an index that cannot contain a stored value, so such an index must exist before the data.
func TestUnfitIndexIsNotDeferred(t *testing.T) {
	first := &pb.BackupPart{Transactions: []*pb.Transaction{{CommitTs: 10, Schema: []*pb.SchemaChange{
		{Predicate: "long", Definition: "long: string @index(exact) ."}, {Predicate: "short", Definition: "short: string @index(exact) ."},
	}}}}
	data := &pb.BackupPart{Transactions: []*pb.Transaction{{CommitTs: 10, Changes: []*pb.Change{
		textChange(1, "long", strings.Repeat("x", 70_000)), textChange(1, "short", strings.Repeat("x", 60_000)),
	}}}}
	s := newSurvey(10)
	if err := errors.Join(s.add(first), s.add(data)); err != nil {
		t.Fatal(err)
	}
	r := &restorer{survey: s}
	if r.deferIndexes(first); len(r.deferred) != 1 || r.deferred[0].Predicate != "short" {
		t.Errorf("deferred are %v", r.deferred)
	}
}
