package sitesim

import (
	"bytes"
	"fmt"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc/metadata"

	"dragg/alpha/txn"
	"dragg/internal/fault"
)

// This file has the steps with serializable transactions.

// toggleIsolation restarts the sites with the other isolation level as their default.
func (l *life) toggleIsolation(arguments) error {
	l.isSerializable = !l.isSerializable
	for _, s := range l.sites {
		s.restart()
	}
	return nil
}

// overtake is like set, while a serializable transaction has read the graph node. If that changes its result, it must not commit.
func (l *life) overtake(a arguments) error {
	s := l.site(a)
	uid := l.modelOf(s).find(a[1])
	if uid == "" {
		return nil
	}
	send := func(r *api.Request) (resp *api.Response, err error) {
		ctx := metadata.AppendToOutgoingContext(l.as(s, root), txn.IsolationWord, "serializable")
		err = l.call(func() error {
			resp, err = api.NewDgraphClient(s.client()).Query(ctx, r)
			return err
		})
		return resp, err
	}
	query := fmt.Sprintf("{ q(func: uid(%s)) { <%s> { uid } } }", uid, a[2])
	if l.modelOf(s).definitions[a[2]].typ != "uid" {
		query = fmt.Sprintf("{ q(func: uid(%s)) { <%s> } }", uid, a[2])
	}
	before, err := send(&api.Request{Query: query})
	if err != nil {
		return err
	}
	if err := l.set(a); err != nil {
		return err
	}
	after, err := send(&api.Request{Query: query, ReadOnly: true})
	if err != nil || bytes.Equal(before.Json, after.Json) {
		return err
	}
	_, err = api.NewDgraphClient(s.client()).Query(l.as(s, root), &api.Request{
		StartTs: before.Txn.StartTs, Hash: before.Txn.Hash, CommitNow: true, Mutations: []*api.Mutation{{SetNquads: []byte(`_:n <label> "x" .`)}},
	})
	if c := fault.ClassOf(fault.FromGRPC(err)); err == nil || c != fault.Aborted && l.mustAccept(s, labelPredicate) {
		return fmt.Errorf("the result of %s has changed, and the commit has returned %w", query, err)
	}
	return nil
}
