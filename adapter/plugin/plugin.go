// Package plugin connects adapters to databases in other processes, over the gRPC service in protos/dataplane.
//
// To write a plugin in Go, implement adapter.Database, and pass it to Register.
package plugin

import (
	"context"
	"errors"
	"io"
	"strconv"
	"strings"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	"dragg/adapter"
	"dragg/internal/fault"
	"dragg/protos/dataplane"
)

// Register adds the service for a database to a gRPC server.
func Register(r grpc.ServiceRegistrar, db adapter.Database) {
	dataplane.RegisterDataPlaneServer(r, &server{db: db})
	dataplane.RegisterUpkeepServer(r, &upkeep{db: db})
}

// refusedRowKey is the name of the trailer with the index of a refused row.
const refusedRowKey = "refused-row"

type server struct {
	dataplane.UnimplementedDataPlaneServer
	db adapter.Database
}

// DescribeTables implements dataplane.DataPlaneServer.
func (s *server) DescribeTables(ctx context.Context, _ *dataplane.DescribeRequest) (*dataplane.Tables, error) {
	tables, err := s.db.Tables(ctx)
	if err != nil {
		return nil, err
	}
	out := &dataplane.Tables{}
	for _, t := range tables {
		m := &dataplane.Table{Name: t.Name, Key: t.Key, Inferred: t.Inferred, Unsupported: t.Unsupported, Notes: t.Notes}
		for _, c := range t.Columns {
			m.Columns = append(m.Columns, &dataplane.Column{
				Name: c.Name, Type: c.Type, List: c.List, Generated: c.Generated, Unlogged: c.Unlogged, PreferText: c.PreferText,
			})
		}
		for _, r := range t.References {
			m.References = append(m.References, &dataplane.Reference{
				Columns: r.Columns, Table: r.Table, OnDelete: dataplane.Reference_Action(r.OnDelete), OnUpdate: dataplane.Reference_Action(r.OnUpdate),
			})
		}
		out.Tables = append(out.Tables, m)
	}
	return out, nil
}

// ReadSnapshot implements dataplane.DataPlaneServer.
func (s *server) ReadSnapshot(r *dataplane.SnapshotRequest, out dataplane.DataPlane_ReadSnapshotServer) error {
	return s.db.Read(out.Context(), r.Tables, r.After, func(t *adapter.Transaction) error { return out.Send(message(t)) })
}

// ApplyChange implements dataplane.DataPlaneServer.
func (s *server) ApplyChange(ctx context.Context, m *dataplane.Transaction) (*dataplane.Position, error) {
	var t *adapter.Transaction
	if m.Position != "" {
		t = transaction(m)
	}
	position, err := s.db.Apply(ctx, t)
	if errors.Is(err, adapter.ErrReadOnly) {
		err = status.Error(codes.Unimplemented, err.Error())
	}
	if refusal, ok := errors.AsType[*adapter.RefusedError](err); ok {
		code := codes.InvalidArgument
		if refusal.Busy {
			code = codes.Aborted
		}
		_ = grpc.SetTrailer(ctx, metadata.Pairs(refusedRowKey, strconv.Itoa(refusal.Row))) // without it, the adapter searches for the row
		err = status.Error(code, fault.Truncate(err.Error()))
	}
	return &dataplane.Position{Position: position}, err
}

// NewKey implements dataplane.DataPlaneServer.
func (s *server) NewKey(ctx context.Context, r *dataplane.NewKeyRequest) (*dataplane.Key, error) {
	key, err := s.db.NewKey(ctx, r.Table)
	return &dataplane.Key{Values: key}, err
}

// ConflictHandler implements dataplane.DataPlaneServer.
func (s *server) ConflictHandler(ctx context.Context, c *dataplane.Conflict) (*dataplane.Decision, error) {
	r, ok := s.db.(adapter.Resolver)
	if !ok {
		return nil, status.Error(codes.Unimplemented, "the later write is valid")
	}
	database, err := r.Resolve(ctx, &adapter.Conflict{
		Table: c.Table, Key: c.Key, Column: c.Column,
		Database: adapter.Write{Value: value(c.Database.GetValue()), Time: time.UnixMicro(c.Database.GetTimeUs())},
		Graph:    adapter.Write{Value: value(c.Graph.GetValue()), Time: time.UnixMicro(c.Graph.GetTimeUs())},
	})
	return &dataplane.Decision{Database: database}, err
}

// Database is a database that a plugin serves.
type Database struct {
	client dataplane.DataPlaneClient
	upkeep dataplane.UpkeepClient
}

var (
	_ adapter.Database = (*Database)(nil)
	_ adapter.Resolver = (*Database)(nil)
)

// New returns the database of the plugin at the other end of a connection.
func New(conn grpc.ClientConnInterface) *Database {
	return &Database{dataplane.NewDataPlaneClient(conn), dataplane.NewUpkeepClient(conn)}
}

// Tables implements adapter.Database.
func (d *Database) Tables(ctx context.Context) ([]adapter.Table, error) {
	m, err := d.client.DescribeTables(ctx, &dataplane.DescribeRequest{})
	if err != nil {
		return nil, fault.FromGRPC(err)
	}
	var out []adapter.Table
	for _, t := range m.Tables {
		one := adapter.Table{Name: t.Name, Key: t.Key, Inferred: t.Inferred, Unsupported: t.Unsupported, Notes: t.Notes}
		for _, c := range t.Columns {
			one.Columns = append(one.Columns, adapter.Column{
				Name: c.Name, Type: c.Type, List: c.List, Generated: c.Generated, Unlogged: c.Unlogged, PreferText: c.PreferText,
			})
		}
		for _, r := range t.References {
			one.References = append(one.References, adapter.Reference{
				Columns: r.Columns, Table: r.Table, OnDelete: adapter.Action(r.OnDelete), OnUpdate: adapter.Action(r.OnUpdate),
			})
		}
		out = append(out, one)
	}
	return out, nil
}

// Read implements adapter.Database.
func (d *Database) Read(ctx context.Context, tables []string, after string, send func(*adapter.Transaction) error) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	in, err := d.client.ReadSnapshot(ctx, &dataplane.SnapshotRequest{Tables: tables, After: after})
	if err != nil {
		return fault.FromGRPC(err)
	}
	for {
		m, err := in.Recv()
		if errors.Is(err, io.EOF) {
			return errors.New("the plugin has ended the stream of changes")
		}
		if err != nil {
			return fault.FromGRPC(err)
		}
		if err := send(transaction(m)); err != nil {
			return err
		}
	}
}

// callTimeout limits the calls Apply, NewKey and Resolve. If a plugin does not respond, the call fails and the adapter repeats it.
const callTimeout = time.Minute

// Apply implements adapter.Database.
func (d *Database) Apply(ctx context.Context, t *adapter.Transaction) (string, error) {
	ctx, stop := context.WithTimeout(ctx, callTimeout)
	defer stop()
	m := &dataplane.Transaction{}
	if t != nil {
		m = message(t)
	}
	var trailer metadata.MD
	p, err := d.client.ApplyChange(ctx, m, grpc.Trailer(&trailer))
	code := status.Code(err)
	if code == codes.Unimplemented {
		return "", adapter.ErrReadOnly
	}
	if len(m.Rows) > 0 && (code == codes.InvalidArgument || code == codes.Aborted) {
		row, unknown := strconv.Atoi(strings.Join(trailer.Get(refusedRowKey), ""))
		if unknown != nil {
			row = -1
		}
		return "", &adapter.RefusedError{Row: row, Busy: code == codes.Aborted, Err: fault.FromGRPC(err)}
	}
	return p.GetPosition(), fault.FromGRPC(err)
}

// NewKey implements adapter.Database.
func (d *Database) NewKey(ctx context.Context, table string) ([]string, error) {
	ctx, stop := context.WithTimeout(ctx, callTimeout)
	defer stop()
	key, err := d.client.NewKey(ctx, &dataplane.NewKeyRequest{Table: table})
	return key.GetValues(), fault.FromGRPC(err)
}

// Resolve implements adapter.Resolver. If the plugin does not decide, the later write wins.
func (d *Database) Resolve(ctx context.Context, c *adapter.Conflict) (database bool, err error) {
	ctx, stop := context.WithTimeout(ctx, callTimeout)
	defer stop()
	write := func(w adapter.Write) *dataplane.Write {
		return &dataplane.Write{Value: valueMessage(w.Value), TimeUs: w.Time.UnixMicro()}
	}
	decision, err := d.client.ConflictHandler(ctx, &dataplane.Conflict{
		Table: c.Table, Key: c.Key, Column: c.Column, Database: write(c.Database), Graph: write(c.Graph),
	})
	if status.Code(err) == codes.Unimplemented {
		return c.Database.Time.After(c.Graph.Time), nil
	}
	return decision.GetDatabase(), fault.FromGRPC(err)
}

func message(t *adapter.Transaction) *dataplane.Transaction {
	m := &dataplane.Transaction{Position: t.Position, TimeUs: t.Time.UnixMicro(), Applied: t.Applied, Received: t.Received}
	for _, r := range t.Rows {
		row := &dataplane.Row{
			Table: r.Table, Key: r.Key, OldKey: r.OldKey, Op: dataplane.Row_Op(r.Op), Changed: r.Changed, AllChanged: r.Changed == nil,
			Values: map[string]*dataplane.Value{},
		}
		for name, v := range r.Values {
			row.Values[name] = valueMessage(v)
		}
		m.Rows = append(m.Rows, row)
	}
	return m
}

func transaction(m *dataplane.Transaction) *adapter.Transaction {
	t := &adapter.Transaction{Position: m.Position, Time: time.UnixMicro(m.TimeUs), Applied: m.Applied, Received: m.Received}
	for _, r := range m.Rows {
		row := adapter.Row{Table: r.Table, Key: r.Key, OldKey: r.OldKey, Op: adapter.Op(r.Op), Values: map[string]adapter.Value{}}
		if !r.AllChanged {
			row.Changed = append([]string{}, r.Changed...)
		}
		for name, v := range r.Values {
			row.Values[name] = value(v)
		}
		t.Rows = append(t.Rows, row)
	}
	return t
}

func valueMessage(v adapter.Value) *dataplane.Value {
	return &dataplane.Value{Text: v.Text, Null: v.Null, List: v.List}
}

func value(v *dataplane.Value) adapter.Value {
	return adapter.Value{Text: v.GetText(), Null: v.GetNull(), List: v.GetList()}
}
