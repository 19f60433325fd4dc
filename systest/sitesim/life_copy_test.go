package sitesim

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"maps"
	"path/filepath"
	"slices"
	"testing/fstest"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc/metadata"

	"dragg/alpha/txn"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/load/backup"
	"dragg/load/convert"
	"dragg/load/live"
	"dragg/protos/pb"
)

// This file has the steps that read the past, and that copy the data: backups, restores, exports and loads.

// now returns the present moment of a site.
func (l *life) now(s *site) (moment, error) {
	indexes, err := l.indexesOf(s)
	if err != nil {
		return moment{}, err
	}
	_, ts, err := l.ask(l.as(s, root), s, "{ q(func: uid(1)) { uid } }")
	return moment{s, l.step, ts, l.modelOf(s).clone(), indexes, l.permissions[s].clone()}, err
}

// mark remembers the present moment, for queries of the past and for restores.
func (l *life) mark(a arguments) error {
	at, err := l.now(l.site(a))
	l.moments = append(l.moments, at)
	return err
}

func (l *life) queryPast(a arguments) error {
	if len(l.moments) == 0 {
		return nil
	}
	return l.comparePast(l.moments[a.number(0)%len(l.moments)])
}

// backups are the backups of one site.
type backups struct {
	store backup.Store
	first uint64 // end of the first backup
	last  moment // the state in the last backup
}

func backupConfig(s *site, store backup.Store) backup.Config {
	c := backup.Client{Backups: pb.NewBackupClient(s.client()), Changes: pb.NewChangeStreamClient(s.client())}
	return backup.Config{Store: store, Source: c, Target: c, Fast: true, Blocks: true, Logger: slog.New(slog.DiscardHandler)}
}

// backUp continues the backups of the site that has some, or begins those of the selected site. The number 0 asks for a full backup.
func (l *life) backUp(a arguments) (err error) {
	s := l.site(a)
	if l.backups != nil && slices.Contains(l.sites, l.backups.last.site) {
		s = l.backups.last.site
	} else {
		l.backups = &backups{}
		if l.backups.store, err = backup.OpenStore(filepath.Join(l.dir, fmt.Sprint("backups", l.step))); err != nil {
			return err
		}
	}
	b := l.backups
	if b.last, err = l.now(s); err != nil {
		return err
	}
	cfg := backupConfig(s, b.store)
	cfg.Full = a.number(1) == 0
	m, err := backup.Run(l.as(s, root), cfg)
	if err != nil {
		return err
	}
	if b.first == 0 {
		b.first = uint64(m.Upto)
	}
	b.last.ts = uint64(m.Upto)
	_, err = backup.Check(l.Context(), b.store, "")
	return err
}

// restore replaces all sites by a new cluster with the last backup or, for an odd number, with a moment that the backups cover.
// For a number above 7, the new cluster has a second site already. If it refuses the restore, one without a site takes its place.
func (l *life) restore(a arguments) error {
	b := l.backups
	if b == nil {
		return nil
	}
	at := b.last
	covered := slices.DeleteFunc(slices.Clone(l.moments), func(m moment) bool { return m.site != at.site || m.ts < b.first || m.ts > at.ts })
	if k := a.number(0); k%2 == 1 && len(covered) > 0 {
		at = covered[k/2%len(covered)]
	}
	l.stop()
	l.model, l.cut = at.model.clone(), nil
	l.begin(l.T, false)
	if a.number(0) > 7 && !l.isSecure {
		if err := l.addSite(nil); err != nil {
			return err
		}
	}
	s := l.sites[0]
	_, err := backup.Restore(l.Context(), backupConfig(s, b.store), graph.Timestamp(at.ts))
	if len(l.sites) > 1 && isRefusal(err) {
		l.backups = b
		return l.restore(arguments{"0"})
	}
	if err != nil {
		return err
	}
	s.hasAccessControl, l.permissions[s] = l.isSecure, at.permissions.clone()
	return nil
}

// restorePredicate drops a predicate, and restores it from the last backup, which may be that of another site.
func (l *life) restorePredicate(a arguments) error {
	s, predicate := l.site(a), a[1]
	if l.backups == nil {
		return nil
	}
	old := l.backups.last.model
	d, ok := old.definitions[predicate]
	if !ok {
		return nil
	}
	if err := l.heal(); err != nil {
		return err
	}
	if err := l.dropPredicate(a); err != nil {
		return err
	}
	s = l.writerOf(predicate, s)
	cfg := backupConfig(s, l.backups.store)
	cfg.Only = &backup.Selection{Predicates: []string{predicate}}
	if _, err := backup.Restore(l.as(s, root), cfg, 0); err != nil {
		return err
	}
	l.model.definitions[predicate], l.redefined[predicate] = d, l.step
	maps.Copy(l.model.facts, old.facts.of(predicate))
	if err := l.check(); err != nil {
		return err
	}
	return l.alterAll(l.typeText())
}

// restoreTenant restores a namespace of the last backup into a new one.
func (l *life) restoreTenant(a arguments) error {
	if l.backups == nil || len(l.backups.last.permissions.tenants) == 0 {
		return nil
	}
	s, tenants := l.site(a), l.backups.last.permissions.tenants
	from := slices.Min(slices.Collect(maps.Keys(tenants)))
	into, err := l.createNamespace(s, tenants[from])
	if err != nil || into == 0 {
		return err
	}
	cfg := backupConfig(s, l.backups.store)
	cfg.Only = &backup.Selection{Namespace: graph.Namespace(from), Into: graph.Namespace(into)}
	_, err = backup.Restore(l.as(s, root), cfg, 0)
	return err
}

// exportAndLoad replaces all sites by a new cluster that has loaded an export, as JSON for an odd number.
func (l *life) exportAndLoad(a arguments) error {
	if err := l.heal(); err != nil {
		return err
	}
	s, at := l.site(a), uint64(0)
	var data bytes.Buffer
	out, name := convert.NewOutput(&data), "export.rdf"
	if out.JSON = a.number(1)%2 == 1; out.JSON {
		name = "export.json"
	}
	schemaText, err := convert.Dgraph(l.as(s, root), func(ctx context.Context, text string, _ int) ([]byte, error) {
		ctx = metadata.AppendToOutgoingContext(ctx, txn.FloatFacetsWord, "true")
		r, err := api.NewDgraphClient(s.client()).Query(ctx, &api.Request{Query: text, ReadOnly: true, StartTs: at})
		at = max(at, r.GetTxn().GetStartTs())
		return r.GetJson(), fault.FromGRPC(err)
	}, out)
	if err != nil {
		return err
	}
	if err := out.Finish(); err != nil {
		return err
	}
	l.stop()
	l.begin(l.T, l.isSecure)
	s = l.sites[0]
	files := fstest.MapFS{name: {Data: data.Bytes()}, "export.schema": {Data: []byte(schemaText)}}
	_, err = live.Run(l.as(s, root), live.Config{Files: files, Paths: []string{name}, Schema: "export.schema"}, loadClient{api.NewDgraphClient(s.client())})
	return err
}

// loadClient is the client of a load.
type loadClient struct{ dgraph api.DgraphClient }

func (c loadClient) Query(ctx context.Context, r *api.Request) (*api.Response, error) {
	resp, err := c.dgraph.Query(ctx, r)
	return resp, fault.FromGRPC(err)
}

func (c loadClient) Alter(ctx context.Context, op *api.Operation) error {
	_, err := c.dgraph.Alter(ctx, op)
	return fault.FromGRPC(err)
}

func (c loadClient) LeaseUIDs(ctx context.Context, n uint64) (uint64, error) {
	r, err := c.dgraph.AllocateIDs(ctx, &api.AllocateIDsRequest{HowMany: n, LeaseType: api.LeaseType_UID})
	return r.GetStart(), fault.FromGRPC(err)
}

func (c loadClient) ReserveUIDs(ctx context.Context, used graph.UIDBounds) error {
	return live.ReserveUIDs(ctx, c.dgraph, used)
}
