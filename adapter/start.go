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
	_, changes, err := b.starter.examine(ctx)
	if err != nil {
		return nil, err
	}
	return changes, b.databaseWriter.checkMark(ctx)
}

// starter checks both sides, and then makes the first copy or restores the state of an earlier run.
type starter struct {
	*sides
	stateStore     *stateStore
	graphWriter    *graphWriter
	databaseWriter *databaseWriter
	sender         *sender

	state      *state
	aside      *asideRows
	toCompare  *rowsToCompare
	inGraph    *ownWrites
	inDatabase *ownWrites
	answers    *answers
	meter      *meter
}

// examine reads the state of the adapter, and checks the mapping and the database. It changes nothing on either side.
func (sa *starter) examine(ctx context.Context) (stored storedState, changes []string, err error) {
	if stored, err = readState(ctx, sa.cfg.Client, sa.cfg.Mapping.Name); err != nil {
		return stored, nil, err
	}
	s := sa.state
	if s.cluster, err = clusterOf(ctx, sa.cfg.Client); err != nil {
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
	if err := sa.bindMapping(ctx); err != nil {
		return stored, nil, err
	}
	if u, ok := sa.cfg.Database.(KeyUser); ok {
		u.UseKeys(sa.findKeys)
	}
	if p, ok := sa.cfg.Database.(Planner); ok {
		if changes, err = p.Plan(ctx, sa.mapping.names(), s.received); err != nil && !errors.Is(err, errors.ErrUnsupported) {
			return stored, nil, err
		}
	}
	if scanner, ok := sa.cfg.Database.(Scanner); ok {
		err := scanner.Scan(ctx, sa.mapping.names()[0], [][]string{}, func([]Row) error { return nil })
		if err == nil {
			sa.scanner = scanner
		} else if !errors.Is(err, errors.ErrUnsupported) {
			return stored, nil, err
		}
	}
	sa.toCompare.isEnabled, sa.aside.keepValues = sa.scanner != nil, sa.scanner == nil
	return stored, changes, nil
}

// bindMapping fits a copy of the mapping to the tables of the database.
func (sa *starter) bindMapping(ctx context.Context) error {
	tables, err := sa.cfg.Database.Tables(ctx)
	if err != nil {
		return err
	}
	sa.mapping = sa.cfg.Mapping.clone()
	sa.mapping.omitDropped(tables, sa.state.tables)
	if sa.state.received != "" {
		present, err := readSchema(ctx, sa.cfg.Client)
		if err != nil {
			return err
		}
		sa.mapping.keepText(tables, present, sa.state.tables)
	}
	if len(sa.mapping.Tables) == 0 {
		return errors.New("the database has dropped all tables of the mapping")
	}
	if err := sa.mapping.bind(tables); err != nil {
		return err
	}
	sa.targets, err = sa.mapping.targets()
	return err
}

// start makes the first copy, or restores the state of an earlier run.
func (sa *starter) start(ctx context.Context) error {
	stored, changes, err := sa.examine(ctx)
	if err == nil && stored.Position == "" { // otherwise recover checks it, and the status shows the error
		err = sa.databaseWriter.checkMark(ctx)
	}
	if err != nil {
		return err
	}
	if len(changes) > 0 && sa.cfg.Progress != nil {
		_, _ = fmt.Fprintf(sa.cfg.Progress, "The adapter will change the database; dragg adapter remove undoes this:\n- %s\n",
			strings.Join(changes, "\n- "))
	}
	if err := sa.prepare(ctx); err != nil {
		return err
	}
	if stored.isStopped() { // the next write may be far away
		if err := sa.stateStore.commit(ctx, &mutation{}, 0); err != nil {
			return err
		}
	}
	versions, err := sa.versions(ctx)
	if err != nil {
		return err
	}
	if sa.state.received == "" {
		err = sa.begin(ctx)
	} else {
		err = sa.recover(ctx, stored)
	}
	if err != nil {
		return err
	}
	if err := sa.stateStore.storeTables(ctx, versions, stored.Position == ""); err != nil {
		return err
	}
	if !sa.readOnly && stored.Position != "" {
		sa.stateStore.showError(ctx, nil)
	}
	return sa.stateStore.confirm(ctx)
}

// prepare creates the schema and the node of the adapter, and reads the rows that are set aside.
func (sa *starter) prepare(ctx context.Context) error {
	if err := sa.alter(ctx); err != nil {
		return err
	}
	if s := sa.state; s.uid == "" {
		s.ownRows = true
		for _, t := range sa.mapping.Tables {
			isEmpty, err := sa.isEmpty(ctx, t)
			if err != nil {
				return err
			}
			s.ownRows = s.ownRows && isEmpty
		}
		m := &mutation{}
		m.value("_:state", namePredicate, sa.mapping.Name)
		m.value("_:state", ownPredicate, strconv.FormatBool(s.ownRows))
		resp, err := sa.cfg.Client.Query(ctx, &api.Request{Mutations: []*api.Mutation{{SetNquads: m.set}}, CommitNow: true})
		if err != nil {
			return err
		}
		s.uid = resp.Uids["state"]
	}
	sa.state.isPrepared = true
	return readRefusals(ctx, sa.cfg.Client, sa.mapping.Name, func(r *refusal) {
		t := sa.mapping.Tables[r.Table]
		if t != nil {
			maps.DeleteFunc(r.Columns, func(name, _ string) bool { return name != "" && !t.isMapped[name] })
		}
		sa.aside.insert(r)
		if t == nil || sa.state.received == "" || r.Change == nil && len(r.Columns) == 0 {
			sa.aside.remove(r)
		} else if r.Change == nil && sa.scanner == nil {
			r.MayPass = true // the mapping may now have the column as text
		}
	})
}

// isEmpty reports whether the graph has no rows of a table.
func (sd *sides) isEmpty(ctx context.Context, t *TableMapping) (bool, error) {
	var found struct{ Q []keyed }
	err := sd.reader(0).query(ctx, fmt.Sprintf("{ q(func: has(<%s>), first: 1) { uid } }", t.Key+t.Edge), &found)
	return len(found.Q) == 0, err
}

// begin makes the first copy, and sets the positions after it.
func (sa *starter) begin(ctx context.Context) error {
	sa.databaseWriter.claim(ctx)
	position, err := sa.copyAll(ctx)
	if err != nil {
		return err
	}
	if err := sa.databaseWriter.checkMark(ctx); err != nil { // another adapter may have started at the same moment
		return err
	}
	if err := sa.stateStore.saveAside(ctx); err != nil {
		return err
	}
	if err := sa.stateStore.commitOnce(ctx, &mutation{}, 0); err != nil {
		return err
	}
	s := sa.state
	s.sent = s.committed
	s.applied, s.appliedAt, s.mark = s.sent, time.Now(), s.owner().mark(s.sent, 0)
	_, err = sa.cfg.Database.Apply(ctx, &Transaction{Position: s.mark, Time: time.Now()})
	if sa.readOnly = errors.Is(err, ErrReadOnly); err != nil && !sa.readOnly {
		return err
	}
	s.received, s.echoed = position, s.mark
	return nil
}

// recover finds the writes of an earlier run that the change streams will still return, so that the adapter recognizes them.
func (sa *starter) recover(ctx context.Context, stored storedState) error {
	var rowsToCompare storedComparisons
	if err := decode(toComparePredicate, stored.Doubts, &rowsToCompare); err != nil {
		return err
	}
	sa.toCompare.restore(sa.mapping, rowsToCompare)
	mark, err := sa.databaseWriter.readMark(ctx)
	if sa.readOnly = errors.Is(err, ErrReadOnly); sa.readOnly {
		return nil
	}
	if err != nil {
		return err
	}
	s := sa.state
	s.sent, s.sequence = timestampOf(mark), sequenceOf(mark)
	s.applied, s.mark = s.sent, mark
	sa.upgradeRefusals(ctx)
	marks, err := sa.recoverDatabase(ctx)
	if err != nil {
		return err
	}
	if from := timestampOf(s.echoed); from != 0 && from < s.sent {
		if err := sa.recoverGraph(ctx, from, marks); !errors.Is(err, errGraphHistory) {
			return err
		}
	}
	return sa.recoverGraph(ctx, s.sent, nil)
}

// recoverDatabase reads the transactions of the adapter after the stored position, and returns their marks. It ends at a new transaction
// without rows, because a busy database may never be idle.
func (sa *starter) recoverDatabase(ctx context.Context) (marks []string, err error) {
	s := sa.state
	isComplete := s.echoed == s.mark
	if failure, err := sa.databaseWriter.applyOnce(ctx, &Transaction{Time: time.Now()}, s.sent); failure != nil || err != nil {
		return nil, errors.Join(failure, err)
	}
	reading, stop := context.WithCancel(ctx)
	defer stop()
	err = sa.cfg.Database.Read(reading, sa.mapping.names(), s.received, func(t *Transaction) error {
		if isComplete || t.Position == "" || t.Applied == s.mark {
			return errCopied
		}
		if t.Applied == "" {
			return nil
		}
		marks = append(marks, t.Applied)
		for i := range t.Rows {
			if r := &t.Rows[i]; sa.mapping.Tables[r.Table] != nil && r.Op != Reload {
				sa.inDatabase.add(sa.mapping, r, t.Applied, t.Time)
			}
		}
		return nil
	})
	return marks, ignoreEnd(err)
}

// recoverGraph reads the changes of the graph after a timestamp. Of those up to the stored position, it restores the rows that the
// transactions with the marks have sent. Of the later ones, it restores the writes of the adapter.
func (sa *starter) recoverGraph(ctx context.Context, after graph.Timestamp, marks []string) error {
	var waiting []*pb.Transaction
	restoreSent := func(upto graph.Timestamp) error {
		for ; len(marks) > 0 && timestampOf(marks[0]) <= upto; marks = marks[1:] {
			rows, err := sa.sender.rowsOf(ctx, sa.changesOf(waiting), timestampOf(marks[0]), false)
			if err != nil {
				return err
			}
			sa.answers.add(sa.mapping, openTransaction{marks[0], sa.sender.compareRestored(rows)}, time.Time{})
			waiting = nil
		}
		return nil
	}
	err := sa.follow(ctx, after, true, func(t *pb.Transaction) error {
		at, written := graph.Timestamp(t.CommitTs), sa.stateStore.storedTime(t, writtenPredicate)
		if err := restoreSent(at - 1); err != nil {
			return err
		}
		if at <= sa.state.sent && written.IsZero() {
			waiting = append(waiting, t)
		}
		if at <= sa.state.sent || written.IsZero() {
			return nil
		}
		rows, err := sa.sender.rowsOf(ctx, sa.changesOf([]*pb.Transaction{t}), at, false)
		for _, r := range rows {
			sa.inGraph.add(sa.mapping, &r.Row, markOf(written), sa.stateStore.storedTime(t, timePredicate))
		}
		return err
	})
	if err != nil {
		return err
	}
	if err := restoreSent(sa.state.sent); err != nil || len(waiting) == 0 {
		return err
	}
	// The database has received these transactions, but Read does not report what it has made of them. Cassandra has no log of them.
	rows, err := sa.sender.rowsOf(ctx, sa.changesOf(waiting), sa.state.sent, false)
	sa.sender.compareRestored(rows)
	return err
}

// compareRestored asks for a comparison of the rows that an earlier run has sent, and returns the rows without a problem.
func (se *sender) compareRestored(rows []*outRow) []*outRow {
	rows = slices.DeleteFunc(rows, func(r *outRow) bool { return r.problem != nil })
	for _, r := range rows {
		se.toCompare.add(r.id(), r.oldID())
		se.compareSent(r)
	}
	return rows
}
