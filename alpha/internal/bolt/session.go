package bolt

import (
	"bufio"
	"context"
	"errors"
	"net"
	"time"

	"dragg/alpha/internal/admission"
	"dragg/alpha/internal/bolt/packstream"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
	"dragg/internal/fault"
)

// session handles the messages of one connection.
type session struct {
	port   *port
	client client
	minor  byte // version of the protocol
	reader *reader
	out    *bufio.Writer // keeps the first error of a write
	reply  metadata      // of the next SUCCESS

	isGreeted     bool
	notifications notificationFilter
	login         *login      // nil unless the client is logged in
	loginTimer    *time.Timer // disconnects a client that does not log in
	hasFailed     bool        // requests are ignored until the next RESET

	tx      *explicitTx // nil outside of BEGIN and its end
	results []*result   // the open results, oldest first
	spare   *worker     // of an earlier statement; may be nil

	isCommitting bool // see beginCommit
}

const (
	// loginTimeout is the time in which a client must send its credentials.
	loginTimeout = 30 * time.Second
	// writeBufferBytes is the size up to which the responses to pipelined requests need one write.
	writeBufferBytes = 32 << 10
)

func newSession(p *port, conn net.Conn, from client, minor byte) *session {
	r := &reader{
		conn: conn, inputs: make(chan input, maxQueued), memory: p.cfg.Executor.RequestMemory(), host: from.host,
		maxBytes: p.cfg.Limits.RequestBytes,
	}
	return &session{port: p, client: from, minor: minor, reader: r, out: bufio.NewWriterSize(conn, writeBufferBytes)}
}

// run serves the connection until it ends. disconnect closes it and ends ctx.
func (s *session) run(ctx context.Context, disconnect func()) {
	s.loginTimer = time.AfterFunc(loginTimeout, disconnect)
	go func() { // close waits for this goroutine
		defer close(s.reader.inputs)
		defer disconnect()
		defer func() { s.port.logPanic(recover()) }()
		s.reader.run(ctx)
	}()
	defer s.close(disconnect)
	for {
		in, ok := s.next()
		if !ok || !s.handle(ctx, &in) {
			return
		}
	}
}

func (s *session) close(disconnect func()) {
	s.loginTimer.Stop()
	disconnect()
	for in := range s.reader.inputs {
		in.release()
	}
	s.endTransaction()
	s.endCommit()
	if s.spare != nil {
		s.spare.stop()
	}
}

// next waits for the next input, and lets statements run ahead in the meantime. ok is false if the connection must be closed.
func (s *session) next() (in input, ok bool) {
	for _, r := range s.results {
		for len(s.reader.inputs) == 0 && r.canRunAhead() && s.out.Flush() == nil {
			r.advance()
		}
	}
	stopping := s.port.stopping
	if len(s.results) > 0 || s.tx != nil || s.out.Buffered() > 0 { // the client may finish its transaction
		stopping = nil
	}
	select {
	case in, ok = <-s.reader.inputs:
	case <-stopping:
	}
	return in, ok
}

// handle responds to an input. It reports whether the connection continues.
func (s *session) handle(ctx context.Context, in *input) bool {
	defer in.release()
	if in.ctx == nil {
		err := s.out.Flush()
		if len(s.results) == 0 {
			s.endCommit()
		}
		return err == nil
	}
	m, err := s.decode(in)
	switch {
	case err != nil && !s.hasFailed:
	case s.login == nil:
		err = s.greet(ctx, &m)
	case m.Tag == tagReset && err == nil:
		s.endTransaction()
		s.hasFailed = false
	case s.hasFailed && m.Tag == tagLogoff:
		return false // a driver does not wait for the response, and would use the connection for another user than it expects
	case ctx.Err() != nil:
		return false // the server has ended the connection. A driver would wait forever for the FAILURE that explains an IGNORED
	case s.hasFailed || in.ctx.Err() != nil && m.Tag != tagLogoff:
		s.send(endMessage(beginMessage(s.out.AvailableBuffer(), tagIgnored, 0), 0))
		return true
	default:
		err = s.execute(in, &m)
	}
	if err == nil {
		s.send(s.reply.appendMessage(s.out.AvailableBuffer(), tagSuccess))
		return true
	}
	if ctx.Err() != nil {
		return false
	}
	s.fail(err)
	if s.login == nil {
		_ = s.out.Flush() // the connection ends anyway
	}
	return s.login != nil
}

// decode decodes a message within the memory for requests.
func (s *session) decode(in *input) (packstream.Message, error) {
	if in.refusal != nil {
		return packstream.Message{}, in.refusal
	}
	m, err := packstream.Decode(in.data, func(bytes int64) error {
		in.bytes = bytes + int64(len(in.data))
		switch budget := s.reader.memory; {
		case s.login == nil && max(bytes, int64(len(in.data))) > admission.SmallRequest:
			return errLargeBeforeLogin
		case bytes <= admission.SmallRequest:
			return nil
		case in.bytes > budget.Limit():
			return status.New(status.LimitExceeded, "the parameters need %d bytes, and all requests may use %d; send fewer in one statement",
				in.bytes, budget.Limit())
		case in.memory == nil:
			in.memory = budget.NewReservation(s.client.host)
		}
		return in.memory.Grow(bytes)
	})
	if _, hasCode := errors.AsType[*status.Error](err); err != nil && !hasCode && fault.ClassOf(err) != fault.Exhausted {
		return m, invalid("%v", err)
	}
	if err != nil {
		return m, err
	}
	return m, s.checkFields(&m)
}

func invalid(format string, args ...any) error {
	return status.New(status.InvalidRequest, format, args...)
}

// requestType describes the requests with one tag.
type requestType struct {
	name     string
	minMinor byte // the first version of Bolt 5 that has the request
	fields   []value.Kind
}

var requestTypes = map[byte]requestType{
	tagHello:     {"HELLO", 0, []value.Kind{value.Map}},
	tagReset:     {"RESET", 0, nil},
	tagRun:       {"RUN", 0, []value.Kind{value.String, value.Map, value.Map}},
	tagBegin:     {"BEGIN", 0, []value.Kind{value.Map}},
	tagCommit:    {"COMMIT", 0, nil},
	tagRollback:  {"ROLLBACK", 0, nil},
	tagDiscard:   {"DISCARD", 0, []value.Kind{value.Map}},
	tagPull:      {"PULL", 0, []value.Kind{value.Map}},
	tagTelemetry: {"TELEMETRY", 4, []value.Kind{value.Int}},
	tagRoute:     {"ROUTE", 0, []value.Kind{value.Map, value.List, value.Map}},
	tagLogon:     {"LOGON", 1, []value.Kind{value.Map}},
	tagLogoff:    {"LOGOFF", 1, nil},
}

// checkFields returns an error unless the version has the message, and its fields have their kinds or are null.
func (s *session) checkFields(m *packstream.Message) error {
	t, ok := requestTypes[m.Tag]
	if !ok || s.minor < t.minMinor || m.Len != len(t.fields) {
		return invalid("there is no request %#02x with %d fields in Bolt %d.%d", m.Tag, m.Len, majorVersion, s.minor)
	}
	for i, kind := range t.fields {
		if f := m.Fields[i]; f.Kind() != kind && !f.IsNull() {
			return invalid("field %d of %s must have the type %s", i+1, t.name, kind)
		}
	}
	return nil
}

// greet handles a message of a client that is not logged in.
func (s *session) greet(ctx context.Context, m *packstream.Message) (err error) {
	switch {
	case m.Tag == tagHello && !s.isGreeted:
		s.isGreeted = true
		s.notifications = s.notifications.with(m.Fields[0])
		s.reply.setString("server", s.port.Agent)
		s.reply.setString("connection_id", s.client.id)
		if s.minor > 0 { // LOGON follows
			return nil
		}
	case m.Tag != tagLogon || !s.isGreeted:
		return invalid("%s needs a greeting and a login before it", requestTypes[m.Tag].name)
	}
	s.loginTimer.Stop()
	s.login, err = s.port.logins.logIn(ctx, &s.client, m.Fields[0])
	s.reader.isLoggedIn.Store(err == nil)
	return err
}

// execute handles a message of a client that is logged in.
func (s *session) execute(in *input, m *packstream.Message) error {
	isIdle := s.tx == nil && len(s.results) == 0
	switch {
	case m.Tag == tagRun && (isIdle || s.tx != nil):
		return s.runStatement(in, m.Fields[0].Str(), m.Fields[1], m.Fields[2])
	case m.Tag == tagPull || m.Tag == tagDiscard:
		return s.pull(in.ctx, m.Fields[0], m.Tag == tagDiscard)
	case m.Tag == tagBegin && isIdle:
		return s.begin(m.Fields[0])
	case m.Tag == tagCommit && s.tx != nil:
		return s.commit(in.ctx)
	case m.Tag == tagRollback && s.tx != nil:
		s.endTransaction()
	case m.Tag == tagRoute && isIdle:
		return s.route(in.ctx, m.Fields[0], m.Fields[2])
	case m.Tag == tagLogoff:
		s.endTransaction()
		s.login = nil
		s.reader.isLoggedIn.Store(false)
		s.loginTimer.Reset(loginTimeout)
	case m.Tag == tagTelemetry:
	default:
		return invalid("%s is not possible in this state of the connection", requestTypes[m.Tag].name)
	}
	return nil
}

// fail responds with an error, and ends the transaction.
func (s *session) fail(err error) {
	s.endTransaction()
	s.hasFailed = true
	e := status.Of(err)
	code := e.Code
	switch {
	case code == status.Unauthorized && s.login != nil:
		code = s.login.expiryCode()
	case code == status.Terminated && s.isStopping():
		code = status.Unavailable // drivers repeat the transaction on another Alpha
	}
	s.reply.reset()
	s.reply.setString("code", string(code))
	s.reply.setString("message", e.Error())
	s.send(s.reply.appendMessage(s.out.AvailableBuffer(), tagFailure))
}

func (s *session) isStopping() bool {
	select {
	case <-s.port.stopping:
		return true
	default:
		return false
	}
}

// send writes messages. The next flush reports an error.
func (s *session) send(messages []byte) { _, _ = s.out.Write(messages) }
