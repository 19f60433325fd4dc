package plugin

import (
	"context"
	"errors"
	"io"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"dragg/adapter"
	"dragg/internal/fault"
	"dragg/protos/dataplane"
)

// upkeep serves the optional interfaces of a database.
type upkeep struct {
	dataplane.UnimplementedUpkeepServer
	db adapter.Database
}

// with calls fn if a database has an optional interface, and returns the error for the client.
func with[T any](db adapter.Database, fn func(T) error) error {
	err := errors.ErrUnsupported
	if optional, ok := db.(T); ok {
		err = fn(optional)
	}
	if errors.Is(err, errors.ErrUnsupported) {
		return status.Error(codes.Unimplemented, err.Error())
	}
	return err
}

// Plan implements dataplane.UpkeepServer.
func (u *upkeep) Plan(ctx context.Context, r *dataplane.SnapshotRequest) (*dataplane.Changes, error) {
	out := &dataplane.Changes{}
	return out, with(u.db, func(p adapter.Planner) (err error) {
		out.Changes, err = p.Plan(ctx, r.Tables, r.After)
		return err
	})
}

// Remove implements dataplane.UpkeepServer.
func (u *upkeep) Remove(ctx context.Context, _ *dataplane.RemoveRequest) (*dataplane.Changes, error) {
	out := &dataplane.Changes{}
	return out, with(u.db, func(r adapter.Remover) (err error) {
		out.Changes, err = r.Remove(ctx)
		return err
	})
}

// Scan implements dataplane.UpkeepServer.
func (u *upkeep) Scan(r *dataplane.ScanRequest, out dataplane.Upkeep_ScanServer) error {
	var keys [][]string
	if !r.All {
		keys = [][]string{}
	}
	for _, key := range r.Keys {
		keys = append(keys, key.Values)
	}
	return with(u.db, func(s adapter.Scanner) error {
		return s.Scan(out.Context(), r.Table, keys, func(rows []adapter.Row) error {
			return out.Send(&dataplane.Rows{Rows: message(&adapter.Transaction{Rows: rows}).Rows})
		})
	})
}

// ReadVersions implements dataplane.UpkeepServer.
func (u *upkeep) ReadVersions(ctx context.Context, r *dataplane.SnapshotRequest) (*dataplane.Versions, error) {
	out := &dataplane.Versions{}
	return out, with(u.db, func(v adapter.Versioner) (err error) {
		out.Versions, err = v.Versions(ctx, r.Tables)
		return err
	})
}

var (
	_ adapter.Planner   = (*Database)(nil)
	_ adapter.Remover   = (*Database)(nil)
	_ adapter.Scanner   = (*Database)(nil)
	_ adapter.Versioner = (*Database)(nil)
)

// optional returns the error of a method that a plugin need not have.
func optional(err error) error {
	if status.Code(err) == codes.Unimplemented {
		return errors.ErrUnsupported
	}
	return fault.FromGRPC(err)
}

// Plan implements adapter.Planner.
func (d *Database) Plan(ctx context.Context, tables []string, after string) ([]string, error) {
	ctx, stop := context.WithTimeout(ctx, callTimeout)
	defer stop()
	out, err := d.upkeep.Plan(ctx, &dataplane.SnapshotRequest{Tables: tables, After: after})
	return out.GetChanges(), optional(err)
}

// Remove implements adapter.Remover.
func (d *Database) Remove(ctx context.Context) ([]string, error) {
	out, err := d.upkeep.Remove(ctx, &dataplane.RemoveRequest{})
	return out.GetChanges(), optional(err)
}

// Scan implements adapter.Scanner.
func (d *Database) Scan(ctx context.Context, table string, keys [][]string, send func([]adapter.Row) error) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	r := &dataplane.ScanRequest{Table: table, All: keys == nil}
	if !r.All {
		ctx, stop = context.WithTimeout(ctx, callTimeout)
		defer stop()
	}
	for _, key := range keys {
		r.Keys = append(r.Keys, &dataplane.Key{Values: key})
	}
	in, err := d.upkeep.Scan(ctx, r)
	for err == nil {
		var m *dataplane.Rows
		if m, err = in.Recv(); err == nil {
			if err := send(transaction(&dataplane.Transaction{Rows: m.Rows}).Rows); err != nil {
				return err
			}
		}
	}
	if errors.Is(err, io.EOF) {
		return nil
	}
	return optional(err)
}

// Versions implements adapter.Versioner.
func (d *Database) Versions(ctx context.Context, tables []string) (map[string]string, error) {
	ctx, stop := context.WithTimeout(ctx, callTimeout)
	defer stop()
	out, err := d.upkeep.ReadVersions(ctx, &dataplane.SnapshotRequest{Tables: tables})
	return out.GetVersions(), optional(err)
}
