package transport

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/coder/websocket"
	"github.com/vektah/gqlparser/v2/ast"
	"github.com/vektah/gqlparser/v2/gqlerror"
	"golang.org/x/sync/errgroup"

	"dragg/graphql"
	"dragg/graphql/request"
)

// Protocols for GraphQL over a WebSocket. Current clients use the first one.
const (
	transportProtocol = "graphql-transport-ws"
	legacyProtocol    = "graphql-ws"
)

// Close codes of graphql-transport-ws, and limits of a connection.
const (
	codeInvalidMessage  = 4400
	codeUnauthorized    = 4401
	codeInitTimeout     = 4408
	codeDuplicateID     = 4409
	codeTooManyInits    = 4429
	maxMessageBytes     = 1 << 20
	maxOperations       = 100 // of one connection
	initTimeout         = 10 * time.Second
	pingInterval        = 20 * time.Second
	messageWriteTimeout = 10 * time.Second
)

// socket is one connection.
type socket struct {
	h      *Handler
	r      *http.Request
	conn   *websocket.Conn
	legacy bool
	header func(name string) string // set by connection_init
	// initTimer closes the connection unless connection_init arrives in time.
	initTimer *time.Timer
	// ctx is never canceled. Messages are read and written with it, because a canceled call closes the connection without a code.
	ctx context.Context // belongs to the connection

	// mu is locked while a message of an operation is written, so that no other message follows the last one.
	mu      sync.Mutex
	running map[string]*operation // by id; guarded by mu
	tasks   errgroup.Group        // ping, the running operations, and canceled ones that have not returned yet
}

// operation is one that the client has started.
type operation struct {
	*socket
	id   string
	stop context.CancelFunc
}

// message is a message of both protocols.
type message struct {
	ID      string          `json:"id,omitempty"`
	Type    string          `json:"type"`
	Payload json.RawMessage `json:"payload,omitempty"`
}

func isUpgrade(r *http.Request) bool { return strings.EqualFold(r.Header.Get("Upgrade"), "websocket") }

// serveSocket serves a WebSocket until it is closed.
func (h *Handler) serveSocket(w http.ResponseWriter, r *http.Request) {
	offered := strings.Split(strings.ReplaceAll(strings.Join(r.Header.Values("Sec-WebSocket-Protocol"), ","), " ", ""), ",")
	if !slices.Contains(offered, transportProtocol) && !slices.Contains(offered, legacyProtocol) {
		refuse(w, jsonType, http.StatusBadRequest, fmt.Errorf("the WebSocket needs the protocol %s", transportProtocol))
		return
	}
	settings := h.Settings()
	allowed := settings == nil || len(settings.Origins) == 0 || slices.Contains(settings.Origins, r.Header.Get("Origin"))
	conn, err := websocket.Accept(w, r, &websocket.AcceptOptions{
		Subprotocols: []string{transportProtocol, legacyProtocol}, InsecureSkipVerify: allowed,
	})
	if err != nil {
		return // Accept has sent the response
	}
	ctx, stop := h.Detach(r)
	defer stop()
	s := &socket{
		ctx: context.WithoutCancel(ctx), h: h, r: r, conn: conn, legacy: conn.Subprotocol() == legacyProtocol, running: map[string]*operation{},
	}
	s.tasks.SetLimit(maxOperations + 1)
	conn.SetReadLimit(maxMessageBytes)
	defer context.AfterFunc(ctx, func() { _ = conn.Close(websocket.StatusGoingAway, "the server is stopping") })()
	ctx, cancel := context.WithCancel(ctx)
	s.tasks.Go(func() error { return s.ping(ctx) })
	err = s.serve(ctx)
	cancel()
	s.close(err)
	_ = s.tasks.Wait() // their errors only say that the connection has ended
}

// closeError closes the connection with a code.
type closeError struct {
	code   websocket.StatusCode
	reason string
}

func (e *closeError) Error() string { return e.reason }

func closeWith(code websocket.StatusCode, format string, args ...any) error {
	return &closeError{code, fmt.Sprintf(format, args...)}
}

var errTerminated = errors.New("the client ended the connection")

// close closes the connection. err is the reason.
func (s *socket) close(err error) {
	if e, ok := errors.AsType[*closeError](err); ok {
		err = s.conn.Close(e.code, e.reason)
	} else {
		err = s.conn.CloseNow()
	}
	if err != nil {
		return // the client has disconnected
	}
}

// ping checks that the client still responds. Without a response, the connection ends.
func (s *socket) ping(ctx context.Context) error {
	ticker := time.NewTicker(pingInterval)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-ticker.C:
			timed, cancel := context.WithTimeout(s.ctx, pingInterval)
			err := s.conn.Ping(timed)
			cancel()
			if err != nil {
				return s.conn.CloseNow() // ends serve
			}
		}
	}
}

// serve reads the messages of the client. The result is the reason for the end of the connection.
func (s *socket) serve(ctx context.Context) error {
	s.initTimer = time.AfterFunc(initTimeout, func() { _ = s.conn.Close(codeInitTimeout, "connection_init did not arrive in time") })
	defer s.initTimer.Stop()
	for {
		_, text, err := s.conn.Read(s.ctx)
		if err != nil {
			return err
		}
		var m message
		if err := json.Unmarshal(text, &m); err != nil {
			return closeWith(codeInvalidMessage, "a message must be a JSON object with a type")
		}
		if err := s.receive(ctx, m); err != nil {
			return err
		}
	}
}

func (s *socket) receive(ctx context.Context, m message) error {
	switch m.Type {
	case "connection_init":
		return s.init(m)
	case "ping":
		return s.send(message{Type: "pong", Payload: m.Payload})
	case "pong":
		return nil
	case "subscribe", "start":
		return s.start(ctx, m)
	case "complete", "stop":
		return s.complete(m.ID)
	case "connection_terminate":
		return errTerminated
	}
	return closeWith(codeInvalidMessage, "unknown message type %.50q", m.Type)
}

// complete ends an operation for the client.
func (s *socket) complete(id string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	o := s.running[id]
	if o == nil {
		return nil
	}
	o.end()
	if !s.legacy {
		return nil
	}
	return s.send(message{ID: id, Type: "complete"})
}

// init reads the headers in the payload of connection_init, because browsers cannot send headers with a WebSocket.
func (s *socket) init(m message) error {
	if s.header != nil {
		return closeWith(codeTooManyInits, "connection_init was sent before")
	}
	var payload map[string]any
	if len(m.Payload) > 0 && json.Unmarshal(m.Payload, &payload) != nil {
		return closeWith(codeInvalidMessage, "the payload of connection_init must be an object")
	}
	s.initTimer.Stop()
	s.header = func(name string) string {
		for k, v := range payload {
			if text, ok := v.(string); ok && strings.EqualFold(k, name) {
				return text
			}
		}
		return s.r.Header.Get(name)
	}
	return s.send(message{Type: "connection_ack"})
}

func (s *socket) send(m message) error {
	text, err := json.Marshal(m)
	if err != nil {
		return err
	}
	timed, cancel := context.WithTimeout(s.ctx, messageWriteTimeout)
	defer cancel()
	return s.conn.Write(timed, websocket.MessageText, text)
}

// start executes an operation while the connection continues.
func (s *socket) start(ctx context.Context, m message) error {
	if s.header == nil {
		return closeWith(codeUnauthorized, "send connection_init first")
	}
	in, err := Decode(m.Payload)
	if err != nil || m.ID == "" {
		return closeWith(codeInvalidMessage, "an operation needs an id and a payload with a query")
	}
	own, stop := context.WithCancel(ctx)
	o := &operation{socket: s, id: m.ID, stop: stop}
	s.mu.Lock()
	isDuplicate, isFull := s.running[m.ID] != nil, len(s.running) >= maxOperations
	if !isDuplicate && !isFull {
		s.running[m.ID] = o
	}
	s.mu.Unlock()
	switch {
	case isDuplicate:
		stop()
		return closeWith(codeDuplicateID, "an operation with the id %.50s is running", m.ID)
	case isFull:
		stop()
		text, err := s.encodeErrors(gqlerror.List{gqlerror.Errorf("the connection has %d operations, which is the maximum", maxOperations)})
		if err != nil {
			return err
		}
		return s.send(message{ID: m.ID, Type: "error", Payload: text})
	}
	s.tasks.Go(func() error { // waits if too many canceled operations have not returned yet
		defer stop()
		err := o.execute(own, in)
		if err == nil && ctx.Err() == nil {
			err = o.reply("complete", nil)
		}
		if err != nil {
			return s.conn.CloseNow() // the client no longer receives messages
		}
		return nil
	})
	return nil
}

// end makes the id available for another operation. The caller must have locked mu.
func (o *operation) end() {
	o.stop()
	delete(o.running, o.id)
}

// reply sends a message, unless the operation has ended. In the protocol graphql-transport-ws, the message "error" ends an operation, too.
func (o *operation) reply(kind string, payload []byte) error {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.running[o.id] != o {
		return nil
	}
	if kind == "complete" || kind == "error" && !o.legacy {
		o.end()
	}
	return o.send(message{ID: o.id, Type: kind, Payload: payload})
}

// execute executes the operation and sends its responses.
func (o *operation) execute(ctx context.Context, in request.Request) error {
	session, err := o.h.Open(o.r, o.header)
	if err != nil {
		return o.fail(gqlerror.List{gqlerror.Wrap(err)})
	}
	op, refused := session.Parse(in)
	switch {
	case refused != nil:
		return o.fail(refused.Errors)
	case op.Operation == ast.Subscription:
		return o.h.receive(ctx, session, op, in, o.respond)
	case o.legacy:
		return o.fail(gqlerror.List{gqlerror.Errorf("given GraphQL operation is not a subscription")})
	}
	return o.respond(session.Execute(ctx, op))
}

// receive calls send for each response of a subscription until the subscription or ctx ends.
func (h *Handler) receive(
	ctx context.Context, session *graphql.Session, op *request.Operation, in request.Request, send func(*graphql.Response) error,
) error {
	if err := session.CheckToken(); err != nil {
		return send(graphql.Refused(gqlerror.List{gqlerror.Wrap(err)}))
	}
	receiver, err := h.Subscribe(session, op, in)
	if err != nil {
		return send(graphql.Refused(gqlerror.List{gqlerror.Wrap(err)}))
	}
	defer receiver.Close()
	for {
		select {
		case <-ctx.Done():
			return nil //nolint:nilerr // the client has ended the subscription
		case r, ok := <-receiver.Responses():
			if !ok {
				return nil
			}
			if err := send(r); err != nil {
				return err
			}
		}
	}
}

func (o *operation) respond(r *graphql.Response) error {
	if len(r.Data) == 0 {
		return o.fail(r.Errors)
	}
	payload, err := r.AppendJSON(nil)
	if err != nil {
		return err
	}
	if o.legacy {
		return o.reply("data", payload)
	}
	return o.reply("next", payload)
}

// fail sends the errors of a request that was not executed.
func (o *operation) fail(errs gqlerror.List) error {
	payload, err := o.encodeErrors(errs)
	if err != nil {
		return err
	}
	return o.reply("error", payload)
}

// encodeErrors returns the payload of the message "error".
func (s *socket) encodeErrors(errs gqlerror.List) ([]byte, error) {
	if !s.legacy {
		return json.Marshal(errs)
	}
	text := ""
	for _, e := range errs {
		if len(e.Locations) == 0 {
			text += e.Message
		} else {
			text += fmt.Sprintf("input:%d: %s\n", e.Locations[0].Line, e.Message)
		}
	}
	return json.Marshal(map[string]string{"message": text})
}
