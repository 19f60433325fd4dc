package postgres_test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/jackc/pgx/v5"
	"google.golang.org/grpc"

	"dragg/adapter"
	"dragg/adapter/adaptertest"
	"dragg/adapter/postgres"
	"dragg/internal/await"
	"dragg/protos/pb"
	"dragg/systest/embedded"
	"dragg/systest/servers"
)

// shop is a database of a server, with a graph and an adapter.
type shop struct {
	*adaptertest.Pair
	*testing.T
	db     *servers.Postgres
	stream *sync.RWMutex  // while it is locked, the adapter receives no changes of the graph
	log    *sync.RWMutex  // the same for the database
	free   *atomic.Uint64 // timestamp up to which the changes of the graph pass the lock
}

// heldGraph is a connection whose streams wait for a lock.
type heldGraph struct {
	grpc.ClientConnInterface
	lock *sync.RWMutex
	free *atomic.Uint64
}

func (g heldGraph) NewStream(ctx context.Context, d *grpc.StreamDesc, method string, o ...grpc.CallOption) (grpc.ClientStream, error) {
	stream, err := g.ClientConnInterface.NewStream(ctx, d, method, o...)
	return &heldStream{stream, g.lock, g.free}, err
}

type heldStream struct {
	grpc.ClientStream
	lock *sync.RWMutex
	free *atomic.Uint64
}

func (s *heldStream) SendMsg(m any) error {
	if r, ok := m.(*pb.FollowRequest); ok && r.Once { // the adapter can still start
		s.lock = &sync.RWMutex{}
	}
	return s.ClientStream.SendMsg(m)
}

func (s *heldStream) RecvMsg(m any) error {
	err := s.ClientStream.RecvMsg(m)
	if t, ok := m.(*pb.Transaction); ok && t.CommitTs <= s.free.Load() {
		return err
	}
	s.lock.RLock()
	defer s.lock.RUnlock()
	return err
}

// heldDatabase is a database whose transactions wait for a lock, except in the first call of Read, with which the adapter starts.
type heldDatabase struct {
	*postgres.Database
	lock  *sync.RWMutex
	reads atomic.Int32
}

func (d *heldDatabase) Read(ctx context.Context, tables []string, after string, send func(*adapter.Transaction) error) error {
	isFirst := d.reads.Add(1) == 1
	return d.Database.Read(ctx, tables, after, func(t *adapter.Transaction) error {
		if !isFirst {
			d.lock.RLock()
			defer d.lock.RUnlock()
		}
		return send(t)
	})
}

// newShop creates tables in a database, and proposes their mapping.
func newShop(t *testing.T, db *servers.Postgres, name, statements string) *shop {
	t.Helper()
	db.Exec(statements)
	graph := heldGraph{embedded.ForTest(t).Connect(t), &sync.RWMutex{}, &atomic.Uint64{}}
	log := &sync.RWMutex{}
	open := func(name string, described []adapter.Table) (adapter.Database, error) {
		d, err := opener(db)(name, described)
		if err != nil {
			return nil, err
		}
		return &heldDatabase{Database: d.(*postgres.Database), lock: log}, nil
	}
	return &shop{adaptertest.NewPair(t, graph, name, open), t, db, graph.lock, log, graph.free}
}

// awaitRow waits until an SQL query returns a text.
func (s *shop) awaitRow(query, want string) {
	s.Helper()
	await.Until(s.T, query, func() error {
		if got := s.db.Query(query); got != want {
			return fmt.Errorf("got  %s\nwant %s\n%+v", got, want, s.Status())
		}
		return nil
	})
}

// open begins a transaction of another client with some statements, and returns the function that commits it.
func (s *shop) open(statements string) (commit func()) {
	s.Helper()
	conn, err := pgx.Connect(s.Context(), s.db.Address())
	if err == nil {
		_, err = conn.Exec(s.Context(), "BEGIN; "+statements)
	}
	if err != nil {
		s.Fatal(err)
	}
	s.Cleanup(func() { _ = conn.Close(context.WithoutCancel(s.Context())) })
	return func() {
		if _, err := conn.Exec(s.Context(), "COMMIT"); err != nil {
			s.Error(err)
		}
	}
}

func (s *shop) remove() []string {
	s.Helper()
	s.Stop()
	c, done := s.Config()
	defer done()
	c.Client = nil // saves the time of asking whether the adapter runs
	changes, err := adapter.Remove(s.Context(), c)
	if err != nil {
		s.Fatal(err)
	}
	return changes
}

func wantText(t *testing.T, got any, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(fmt.Sprint(got), part) {
			t.Errorf("got %v, want %q", got, part)
		}
	}
}
