package adapter

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/graph"
	"dragg/protos/pb"
)

// Plan checks what Run checks at its start, and returns the changes that Run will make to the database apart from rows. It changes nothing.
func Plan(ctx context.Context, c Config) ([]string, error) {
	b := newBridge(c, &meter{})
	_, changes, err := b.examine(ctx)
	if err != nil {
		return nil, err
	}
	return changes, b.checkMark(ctx)
}

// examine reads the state of the adapter, and checks the mapping and the database. It changes nothing on either side.
func (b *Bridge) examine(ctx context.Context) (stored storedState, changes []string, err error) {
	if stored, err = readState(ctx, b.cfg.Client, b.cfg.Mapping.Name); err != nil {
		return stored, nil, err
	}
	s := &b.state
	if s.cluster, err = clusterOf(ctx, b.cfg.Client); err != nil {
		return stored, nil, err
	}
	s.uid, s.ownRows, s.received, s.written = stored.UID, stored.Own, stored.Position, stored.Written
	if s.received != "" {
		s.echoed = stored.Echoed
		err := errors.Join(decode(tablesPredicate, stored.Tables, &s.tables), decode(partialPredicate, stored.Partial, &s.partial))
		if err != nil {
			return stored, nil, err
		}
	}
	s.stored, s.storedEcho, s.storedPartial = s.received, s.echoed, s.partial
	if err := b.bindMapping(ctx); err != nil {
		return stored, nil, err
	}
	if u, ok := b.cfg.Database.(KeyUser); ok {
		u.UseKeys(b.findKeys)
	}
	if p, ok := b.cfg.Database.(Planner); ok {
		if changes, err = p.Plan(ctx, b.mapping.names(), s.received); err != nil && !errors.Is(err, errors.ErrUnsupported) {
			return stored, nil, err
		}
	}
	if scanner, ok := b.cfg.Database.(Scanner); ok {
		err := scanner.Scan(ctx, b.mapping.names()[0], [][]string{}, func([]Row) error { return nil })
		if err == nil {
			b.scanner = scanner
		} else if !errors.Is(err, errors.ErrUnsupported) {
			return stored, nil, err
		}
	}
	b.toCompare.isEnabled, b.aside.keepValues = b.scanner != nil, b.scanner == nil
	return stored, changes, nil
}

// bindMapping fits a copy of the mapping to the tables of the database.
func (b *Bridge) bindMapping(ctx context.Context) error {
	tables, err := b.cfg.Database.Tables(ctx)
	if err != nil {
		return err
	}
	b.mapping = b.cfg.Mapping.clone()
	b.mapping.omitDropped(tables, b.state.tables)
	if b.state.received != "" {
		present, err := readSchema(ctx, b.cfg.Client)
		if err != nil {
			return err
		}
		b.mapping.keepText(tables, present, b.state.tables)
	}
	if len(b.mapping.Tables) == 0 {
		return errors.New("the database has dropped all tables of the mapping")
	}
	if err := b.mapping.bind(tables); err != nil {
		return err
	}
	b.targets, err = b.mapping.targets()
	return err
}

// start makes the first copy, or restores the state of an earlier run.
func (b *Bridge) start(ctx context.Context) error {
	stored, changes, err := b.examine(ctx)
	if err == nil && stored.Position == "" { // otherwise recover checks it, and the status shows the error
		err = b.checkMark(ctx)
	}
	if err != nil {
		return err
	}
	if len(changes) > 0 && b.cfg.Progress != nil {
		_, _ = fmt.Fprintf(b.cfg.Progress, "The adapter will change the database; dragg adapter remove undoes this:\n- %s\n",
			strings.Join(changes, "\n- "))
	}
	if err := b.prepare(ctx); err != nil {
		return err
	}
	versions, err := b.versions(ctx)
	if err != nil {
		return err
	}
	if b.state.received == "" {
		err = b.begin(ctx)
	} else {
		err = b.recover(ctx, stored)
	}
	if err != nil {
		return err
	}
	if err := b.storeTables(ctx, versions, stored.Position == ""); err != nil {
		return err
	}
	if !b.readOnly && stored.Position != "" {
		b.showError(ctx, nil)
	}
	return b.confirm(ctx)
}

// prepare creates the schema and the node of the adapter, and reads the rows that are set aside.
func (b *Bridge) prepare(ctx context.Context) error {
	if err := b.alter(ctx); err != nil {
		return err
	}
	if s := &b.state; s.uid == "" {
		s.ownRows = true
		for _, t := range b.mapping.Tables {
			isEmpty, err := b.isEmpty(ctx, t)
			if err != nil {
				return err
			}
			s.ownRows = s.ownRows && isEmpty
		}
		m := &mutation{}
		m.value("_:state", namePredicate, b.mapping.Name)
		m.value("_:state", ownPredicate, strconv.FormatBool(s.ownRows))
		resp, err := b.cfg.Client.Query(ctx, &api.Request{Mutations: []*api.Mutation{{SetNquads: m.set}}, CommitNow: true})
		if err != nil {
			return err
		}
		s.uid = resp.Uids["state"]
	}
	b.state.isPrepared = true
	return readRefusals(ctx, b.cfg.Client, b.mapping.Name, func(r *refusal) {
		t := b.mapping.Tables[r.Table]
		if t != nil {
			maps.DeleteFunc(r.Columns, func(name, _ string) bool { return name != "" && !t.isMapped[name] })
		}
		if b.aside.insert(r); t == nil || b.state.received == "" || r.Change == nil && len(r.Columns) == 0 {
			b.aside.remove(r)
		} else if r.Change == nil && b.scanner == nil {
			r.MayPass = true // the mapping may now have the column as text
		}
	})
}

// isEmpty reports whether the graph has no rows of a table.
func (b *Bridge) isEmpty(ctx context.Context, t *TableMapping) (bool, error) {
	var found struct{ Q []keyed }
	err := b.reader(0).query(ctx, fmt.Sprintf("{ q(func: has(<%s>), first: 1) { uid } }", t.Key+t.Edge), &found)
	return len(found.Q) == 0, err
}

// begin makes the first copy, and sets the positions after it.
func (b *Bridge) begin(ctx context.Context) error {
	b.claim(ctx)
	position, err := b.copyAll(ctx)
	if err != nil {
		return err
	}
	if err := b.checkMark(ctx); err != nil { // another adapter may have started at the same moment
		return err
	}
	if err := b.saveAside(ctx); err != nil {
		return err
	}
	if err := b.commitOnce(ctx, &mutation{}, 0); err != nil {
		return err
	}
	s := &b.state
	s.sent = s.committed
	s.applied, s.appliedAt, s.mark = s.sent, time.Now(), s.owner().mark(s.sent, 0)
	_, err = b.cfg.Database.Apply(ctx, &Transaction{Position: s.mark, Time: time.Now()})
	if b.readOnly = errors.Is(err, ErrReadOnly); err != nil && !b.readOnly {
		return err
	}
	s.received, s.echoed = position, s.mark
	return nil
}

// recover finds the writes of an earlier run that the change streams will still return, so that the adapter recognizes them.
func (b *Bridge) recover(ctx context.Context, stored storedState) error {
	var rowsToCompare storedComparisons
	if err := decode(toComparePredicate, stored.Doubts, &rowsToCompare); err != nil {
		return err
	}
	b.toCompare.restore(b.mapping, rowsToCompare)
	mark, err := b.readMark(ctx)
	if b.readOnly = errors.Is(err, ErrReadOnly); b.readOnly {
		return nil
	}
	if err != nil {
		return err
	}
	s := &b.state
	s.sent, s.sequence = timestampOf(mark), sequenceOf(mark)
	s.applied, s.mark = s.sent, mark
	marks, err := b.recoverDatabase(ctx)
	if err != nil {
		return err
	}
	if from := timestampOf(s.echoed); from != 0 && from < s.sent {
		if err := b.recoverGraph(ctx, from, marks); !errors.Is(err, errGraphHistory) {
			return err
		}
	}
	return b.recoverGraph(ctx, s.sent, nil)
}

// recoverDatabase reads the transactions of the adapter after the stored position, and returns their marks. It ends at a new transaction
// without rows, because a busy database may never be idle.
func (b *Bridge) recoverDatabase(ctx context.Context) (marks []string, err error) {
	s := &b.state
	isComplete := s.echoed == s.mark
	if failure, err := b.applyOnce(ctx, &Transaction{Time: time.Now()}, s.sent); failure != nil || err != nil {
		return nil, errors.Join(failure, err)
	}
	reading, stop := context.WithCancel(ctx)
	defer stop()
	err = b.cfg.Database.Read(reading, b.mapping.names(), s.received, func(t *Transaction) error {
		if isComplete || t.Position == "" || t.Applied == s.mark {
			return errCopied
		}
		if t.Applied == "" {
			return nil
		}
		marks = append(marks, t.Applied)
		for i := range t.Rows {
			if r := &t.Rows[i]; b.mapping.Tables[r.Table] != nil && r.Op != Reload {
				b.inDatabase.add(b.mapping, r, t.Applied, t.Time)
			}
		}
		return nil
	})
	return marks, ignoreEnd(err)
}

// recoverGraph reads the changes of the graph after a timestamp. Of those up to the stored position, it restores the rows that the
// transactions with the marks have sent. Of the later ones, it restores the writes of the adapter.
func (b *Bridge) recoverGraph(ctx context.Context, after graph.Timestamp, marks []string) error {
	var waiting []*pb.Transaction
	restoreSent := func(upto graph.Timestamp) error {
		for ; len(marks) > 0 && timestampOf(marks[0]) <= upto; marks = marks[1:] {
			rows, err := b.rowsOf(ctx, b.changesOf(waiting), timestampOf(marks[0]), false)
			if err != nil {
				return err
			}
			b.answers.add(b.mapping, openTransaction{marks[0], b.compareRestored(rows)}, time.Time{})
			waiting = nil
		}
		return nil
	}
	err := b.follow(ctx, after, true, func(t *pb.Transaction) error {
		at, written := graph.Timestamp(t.CommitTs), b.storedTime(t, writtenPredicate)
		if err := restoreSent(at - 1); err != nil {
			return err
		}
		if at <= b.state.sent && written.IsZero() {
			waiting = append(waiting, t)
		}
		if at <= b.state.sent || written.IsZero() {
			return nil
		}
		rows, err := b.rowsOf(ctx, b.changesOf([]*pb.Transaction{t}), at, false)
		for _, r := range rows {
			b.inGraph.add(b.mapping, &r.Row, markOf(written), b.storedTime(t, timePredicate))
		}
		return err
	})
	if err != nil {
		return err
	}
	if err := restoreSent(b.state.sent); err != nil || len(waiting) == 0 {
		return err
	}
	// The database has received these transactions, but Read does not report what it has made of them. Cassandra has no log of them.
	rows, err := b.rowsOf(ctx, b.changesOf(waiting), b.state.sent, false)
	b.compareRestored(rows)
	return err
}

// compareRestored asks for a comparison of the rows that an earlier run has sent, and returns the rows without a problem.
func (b *Bridge) compareRestored(rows []*outRow) []*outRow {
	rows = slices.DeleteFunc(rows, func(r *outRow) bool { return r.problem != nil })
	for _, r := range rows {
		b.toCompare.add(r.id(), r.oldID())
		b.compareSent(r)
	}
	return rows
}
