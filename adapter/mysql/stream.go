package mysql

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	protocol "github.com/go-mysql-org/go-mysql/mysql"
	"github.com/go-mysql-org/go-mysql/replication"
	"github.com/google/uuid"

	"dragg/adapter"
)

// stream converts the events of the binary log to transactions.
type stream struct {
	db     *Database
	wanted []string
	send   func(*adapter.Transaction) error
	watch  *watch
	log    *dump

	last     position            // after the last transaction
	open     *pending            // nil between transactions
	prepared map[string]*pending // distributed transactions by their id, between XA PREPARE and XA COMMIT
}

// pending is a transaction whose end the log has not reached.
type pending struct {
	adapter.Transaction
	isSingle   bool            // consists of one statement
	addGTID    func(*position) // adds the id of the transaction to a position
	xid        string          // of a distributed transaction
	savepoints map[string]int  // numbers of rows by the name of the savepoint
	reloaded   []string        // tables with unknown changes
}

func (p *pending) reload(tables ...string) {
	for _, name := range tables {
		if !slices.Contains(p.reloaded, name) {
			p.reloaded = append(p.reloaded, name)
		}
	}
}

// Read implements adapter.Database.
func (d *Database) Read(ctx context.Context, tables []string, after string, send func(*adapter.Transaction) error) error {
	if after == "" {
		at, err := d.copyAll(ctx, tables, send)
		if err != nil {
			return err
		}
		after = at.String()
	}
	s := &stream{db: d, wanted: tables, send: send, prepared: map[string]*pending{}}
	err := s.start(ctx, after)
	if err == nil {
		err = s.run(ctx)
	}
	if ctx.Err() != nil {
		return errors.Join(ctx.Err(), err)
	}
	return err
}

// start finds the position at which the stream begins.
func (s *stream) start(ctx context.Context, after string) (err error) {
	if s.watch, err = s.db.readWatch(ctx, s.wanted); err != nil {
		return err
	}
	if s.last, err = parsePosition(after, s.watch.isMariaDB); err != nil {
		return err
	}
	end, isReleased := s.watch.end, s.last.server == ""
	if end.gtids == nil {
		s.last.gtids = nil
	}
	isOtherServer := !isReleased && s.last.server != end.server
	if isOtherServer && s.last.gtids == nil {
		return fmt.Errorf("position %s is from another server, and a failover needs gtid_mode=ON: %w", after, adapter.ErrHistoryDeleted)
	}
	if !isReleased && !isOtherServer {
		if err := s.db.address.checkHistory(ctx, s.last, end); err != nil {
			return err
		}
	}
	if s.watch.isMariaDB && s.last.gtids == nil {
		if err := s.db.readers.use(ctx, func(c *session) error {
			s.last.gtids = c.gtidsAt(s.last)
			return nil
		}); err != nil {
			return err
		}
	}
	if err := s.watch.findRedefinitions(ctx, s.db.address, s.last); err != nil {
		return err
	}
	// Earlier releases have missed changes and damaged binary values. After a failover, the new server may lack the last transactions.
	if isReleased || isOtherServer && !end.gtids.Contain(s.last.gtids) {
		if isReleased {
			s.last.server = end.server
		}
		return s.deliver(&pending{Transaction: adapter.Transaction{Time: time.Now()}, reloaded: s.wanted})
	}
	return nil
}

// run sends the transactions. It reports that there are no further ones when it has reached the end that the log had at the start, even
// if other clients continue to write.
func (s *stream) run(ctx context.Context) (err error) {
	if s.log, err = s.db.address.openDump(ctx, s.last, true); err != nil {
		return err
	}
	defer s.log.close()
	s.log.at.server = s.watch.end.server
	s.log.parser.SetRowsEventDecodeFunc(s.decodeRows)
	for end, isBehind := s.watch.end, true; ; {
		e, err := s.log.next(func(typ replication.EventType) bool { return !isHeartbeat(typ) })
		if errors.Is(err, io.EOF) {
			return errors.New("the server has ended the binary log, because it stops")
		}
		if err != nil {
			return err
		}
		if err := s.handle(ctx, e); err != nil {
			return err
		}
		if isBehind && s.open == nil && s.log.at.hasReached(end) {
			isBehind = false
			if err := s.send(&adapter.Transaction{}); err != nil {
				return err
			}
		}
	}
}

func isHeartbeat(typ replication.EventType) bool {
	return typ == replication.HEARTBEAT_EVENT || typ == replication.HEARTBEAT_LOG_EVENT_V2
}

func (s *stream) handle(ctx context.Context, e *replication.BinlogEvent) error {
	switch event := e.Event.(type) {
	case *replication.MariadbGTIDEvent:
		s.beginMariaDB(event, time.Unix(int64(e.Header.Timestamp), 0))
	case *replication.GTIDEvent:
		s.beginMySQL(event)
	case *replication.GtidTaggedLogEvent:
		s.beginMySQL(&event.GTIDEvent)
	case *replication.PreviousGTIDsEvent:
		s.adoptGTIDs(event.GTIDSets)
	case *replication.TransactionPayloadEvent:
		for _, inner := range event.Events {
			if err := s.handle(ctx, inner); err != nil {
				return err
			}
		}
	case *replication.RowsEvent:
		return s.addRows(ctx, event)
	case *replication.QueryEvent:
		return s.execute(ctx, string(event.Query), string(event.Schema))
	case *replication.ExecuteLoadQueryEvent: // LOAD DATA in a session that logs statements
		s.current().reload(s.wanted...)
	case *replication.XIDEvent:
		return s.commit()
	case *replication.GenericEvent:
		if e.Header.EventType == replication.XA_PREPARE_LOG_EVENT {
			return s.prepare(len(event.Data) > 0 && event.Data[0] != 0)
		}
		if e.Header.EventType == replication.INCIDENT_EVENT { // the server has failed to log changes
			s.current().reload(s.wanted...)
			return s.commit()
		}
	}
	return nil
}

// current returns the open transaction, and begins one if there is none.
func (s *stream) current() *pending {
	if s.open == nil {
		s.open = &pending{Transaction: adapter.Transaction{Time: time.Now()}, isSingle: true}
	}
	return s.open
}

func (s *stream) beginMariaDB(e *replication.MariadbGTIDEvent, at time.Time) {
	if now := time.Now(); now.Truncate(time.Second).Equal(at) {
		at = now // the log has only whole seconds
	}
	s.open = &pending{Transaction: adapter.Transaction{Time: at}, isSingle: e.IsStandalone(), addGTID: func(p *position) {
		if set, ok := p.gtids.(*protocol.MariadbGTIDSet); ok {
			set.Sets[e.GTID.DomainID] = &e.GTID
		}
	}}
}

func (s *stream) beginMySQL(e *replication.GTIDEvent) {
	s.open = &pending{Transaction: adapter.Transaction{Time: e.ImmediateCommitTime()}, isSingle: true, addGTID: func(p *position) {
		set, ok := p.gtids.(*protocol.MysqlGTIDSet)
		if id, err := uuid.FromBytes(e.SID); ok && err == nil && e.GNO > 0 {
			set.AddGTIDWithTag(id, e.Tag, e.GNO)
		} else {
			p.gtids = nil // the transaction has no id
		}
	}}
}

// adoptGTIDs takes the GTIDs at the start of a file, if gtid_mode was switched on after the stream's position.
func (s *stream) adoptGTIDs(text string) {
	if all := s.watch.end.gtids; s.log.at.gtids == nil && all != nil {
		if gtids, err := parseGTIDs(text, false); err == nil && all.Contain(gtids) {
			s.log.at.gtids = gtids
		}
	}
}

// execute handles a statement that the server has logged as text.
func (s *stream) execute(ctx context.Context, text, schema string) error {
	t := s.current()
	switch {
	case text == "BEGIN", strings.HasPrefix(text, "XA START "):
		t.isSingle = false
	case text == "COMMIT":
		return s.commit()
	case text == "ROLLBACK": // the log has such a transaction if it has also changed a table without transactions
		t.Rows, t.Applied = nil, ""
		return s.commit()
	case strings.HasPrefix(text, "SAVEPOINT "):
		if t.savepoints == nil {
			t.savepoints = map[string]int{}
		}
		t.savepoints[savepointName(text)] = len(t.Rows)
	case strings.HasPrefix(text, "ROLLBACK TO "):
		t.Rows = t.Rows[:min(t.savepoints[savepointName(text)], len(t.Rows))]
	case strings.HasPrefix(text, "XA "):
		s.executeXA(text)
	default:
		if err := s.addStatement(ctx, parseStatement(text, schema)); err != nil {
			return err
		}
	}
	if t.isSingle {
		return s.commit()
	}
	return nil
}

func savepointName(statement string) string {
	all := tokenize(statement)
	return strings.ToLower(all[len(all)-1].text)
}

// executeXA handles XA END, XA COMMIT and XA ROLLBACK.
func (s *stream) executeXA(text string) {
	verb, xid, _ := strings.Cut(strings.TrimPrefix(text, "XA "), " ")
	t, earlier := s.open, s.prepared[xid]
	switch {
	case verb == "END":
		t.xid = xid
		return
	case verb == "COMMIT" && earlier == nil: // it was prepared before the start of the stream
		t.reload(s.wanted...)
	case verb == "COMMIT":
		t.Rows, t.reloaded = earlier.Rows, earlier.reloaded
	}
	delete(s.prepared, xid)
	t.isSingle = true
}

// prepare keeps the rows of a distributed transaction until its commit.
func (s *stream) prepare(isCommitted bool) error {
	if t := s.current(); !isCommitted {
		s.prepared[t.xid] = &pending{Transaction: t.Transaction, reloaded: t.reloaded}
		t.Rows, t.reloaded = nil, nil
	}
	return s.commit()
}

func (s *stream) addStatement(ctx context.Context, statement statement) error {
	named := s.watch.named(statement)
	for _, t := range named {
		switch {
		case statement.effect != truncates:
			s.open.reload(t.affected()...)
		case t.isWanted:
			s.open.Rows = append(s.open.Rows, adapter.Row{Table: t.name, Op: adapter.Truncate})
		}
	}
	if statement.effect == redefines && len(named) > 0 {
		return s.refresh(ctx)
	}
	return nil
}

// refresh reads the definitions again, unless they are newer than the last event.
func (s *stream) refresh(ctx context.Context) error {
	if !s.watch.end.isBefore(s.log.at) {
		return nil
	}
	w, err := s.db.readWatch(ctx, s.wanted)
	if err != nil {
		return err
	}
	if w.end.server != s.watch.end.server {
		return errors.New("the address now leads to another server")
	}
	s.watch = w
	return w.findRedefinitions(ctx, s.db.address, s.last)
}

// commit sends the open transaction.
func (s *stream) commit() error {
	t := s.current()
	if t.addGTID != nil {
		t.addGTID(&s.log.at)
	}
	s.open, s.last = nil, s.log.at // the GTIDs change only here and between transactions, so they can be shared
	return s.deliver(t)
}

func (s *stream) deliver(t *pending) error {
	for _, name := range t.reloaded {
		t.Rows = append(t.Rows, adapter.Row{Table: name, Op: adapter.Reload})
	}
	if t.Position = s.last.String(); len(t.Rows) > 0 {
		s.db.sent.Add(1)
	}
	return s.send(&t.Transaction)
}
