package graphql

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"sync"
	"time"

	"github.com/vektah/gqlparser/v2/gqlerror"

	"dragg/graphql/request"
	"dragg/internal/sleep"
)

const (
	// settleTime is the delay between a change and the execution of the subscriptions that depend on it. One execution covers all
	// changes in this time.
	settleTime = 50 * time.Millisecond
	// checkInterval is the time between two checks of the schema and the token of a subscription.
	checkInterval = time.Second
	// maxStreams is the maximum number of different subscriptions of a node.
	maxStreams = 10_000
)

// Streams executes the subscriptions of a node. Equal subscriptions of equal senders share their executions.
type Streams struct {
	// Context ends when the node stops.
	Context context.Context // the streams belong to the node

	mu   sync.Mutex
	live map[streamKey]*stream // guarded by mu
}

// streamKey identifies the subscriptions that share a stream. The same schema has another API after each upload.
type streamKey struct {
	api     *API
	request string // the request and its sender
}

// stream is a subscription with its receivers.
type stream struct {
	key    streamKey
	stop   context.CancelFunc
	joined chan struct{} // capacity 1; receives a value if a receiver waits for its first response

	receivers  map[*Receiver]bool // guarded by Streams.mu
	executions int                // number of executions that have begun; guarded by Streams.mu
	last       *Response          // guarded by Streams.mu; nil before the first response
}

// Receiver receives the responses of a subscription. A new response replaces one that was not received yet.
type Receiver struct {
	streams *Streams
	stream  *stream
	next    chan *Response // capacity 1; closed when the subscription has ended
	expires int64          // end of the receiver's token, as Unix time; 0 for none
	first   int            // number of the first execution that began after the subscription; earlier ones may have read old data
	last    *Response      // guarded by Streams.mu; nil before the first response
}

// Responses returns the channel of the responses. It is closed when the subscription has ended.
func (r *Receiver) Responses() <-chan *Response { return r.next }

// Close ends the subscription of the receiver.
func (r *Receiver) Close() {
	r.streams.mu.Lock()
	defer r.streams.mu.Unlock()
	delete(r.stream.receivers, r)
	if len(r.stream.receivers) == 0 {
		r.stream.stop()
		r.streams.remove(r.stream)
	}
}

// remove removes a stream that has ended. The caller holds mu.
func (s *Streams) remove(st *stream) {
	if s.live[st.key] == st {
		delete(s.live, st.key)
	}
}

// Subscribe begins a subscription. The receiver gets the present response first, and then a new one whenever the response has changed.
func (s *Streams) Subscribe(session *Session, op *request.Operation, r request.Request) (*Receiver, error) {
	own := ""
	if session.API.forwardsHeaders() { // the data depends on the headers of the client
		own = rand.Text()
	}
	text, err := json.Marshal([]any{own, session.Key, r.Query, r.OperationName, r.Variables, session.claims().Values()})
	if err != nil {
		return nil, err
	}
	key := streamKey{session.API, string(text)}
	s.mu.Lock()
	defer s.mu.Unlock()
	st := s.live[key]
	if st == nil {
		if len(s.live) >= maxStreams {
			return nil, errors.New("the server has too many subscriptions: retry later")
		}
		ctx, stop := context.WithCancel(s.Context)
		st = &stream{key: key, stop: stop, joined: make(chan struct{}, 1), receivers: map[*Receiver]bool{}}
		if s.live == nil {
			s.live = map[streamKey]*stream{}
		}
		s.live[st.key] = st
		go s.run(ctx, st, session, op) // ends with the last receiver, or with Context
	}
	receiver := &Receiver{
		streams: s, stream: st, next: make(chan *Response, 1), expires: session.claims().Expires(), first: st.executions + 1,
	}
	st.receivers[receiver] = true
	select {
	case st.joined <- struct{}{}:
	default:
	}
	return receiver, nil
}

// run executes a subscription whenever one of its predicates has changed or a receiver has joined.
func (s *Streams) run(ctx context.Context, st *stream, session *Session, op *request.Operation) {
	defer st.stop()
	err := s.watch(ctx, st, session, op)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.remove(st)
	if ctx.Err() != nil {
		err = nil // no receiver is left, or the node stops
	}
	for r := range st.receivers {
		r.end(err)
	}
}

// end sends err, unless it is nil, and closes the channel of the responses. The caller holds Streams.mu.
func (r *Receiver) end(err error) {
	if err != nil {
		replace(r.next, Refused(gqlerror.List{gqlerror.Errorf("the subscription has ended: %v", err)}))
	}
	close(r.next)
}

// endExpired ends the receivers whose tokens have expired. It returns false if no other one is left.
func (s *Streams) endExpired(st *stream, now time.Time) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	for r := range st.receivers {
		if r.expires != 0 && now.Unix() >= r.expires {
			r.end(errTokenExpired)
			delete(st.receivers, r)
		}
	}
	if len(st.receivers) > 0 {
		return true
	}
	s.remove(st)
	return false
}

var (
	errSchemaChanged = errors.New("the schema has changed: subscribe again")
	errTokenExpired  = errors.New("the token has expired: subscribe again with a new one")
)

func (s *Streams) watch(ctx context.Context, st *stream, session *Session, op *request.Operation) error {
	predicates, err := session.API.dependencies(session, op)
	if err != nil {
		return err
	}
	changed, stop := session.Database.Watch(ctx, predicates)
	defer stop()
	ticker := time.NewTicker(checkInterval)
	defer ticker.Stop()
	for {
		s.beginExecution(st)
		// The snapshot must contain everything that was committed before Watch and before the receivers joined.
		if session.Txn, err = session.Database.Begin(ctx); err != nil {
			return err
		}
		r := session.Execute(ctx, op)
		if ctx.Err() != nil {
			return ctx.Err()
		}
		s.publish(st, r)
		if len(r.Data) == 0 {
			return nil // the request was refused
		}
		for waiting := true; waiting; {
			select {
			case <-ctx.Done():
				return ctx.Err()
			case _, ok := <-changed:
				if !ok {
					return errors.New("the stream of changes has ended: subscribe again")
				}
				waiting = false
				if err := sleep.For(ctx, settleTime); err != nil {
					return err
				}
			case <-st.joined:
				waiting = false
			case now := <-ticker.C:
				if !s.endExpired(st, now) {
					return nil
				}
				if !session.IsCurrent() {
					return errSchemaChanged
				}
			}
		}
	}
}

// beginExecution counts an execution, whose response is for all receivers that have joined before.
func (s *Streams) beginExecution(st *stream) {
	s.mu.Lock()
	defer s.mu.Unlock()
	st.executions++
	select {
	case <-st.joined:
	default:
	}
}

// publish sends the response of the present execution to the receivers for which it is new. If the request was refused, it sends the
// response to all receivers and removes the stream.
func (s *Streams) publish(st *stream, r *Response) {
	s.mu.Lock()
	defer s.mu.Unlock()
	isRefused := len(r.Data) == 0
	if isRefused {
		s.remove(st)
	}
	if st.last != nil && bytes.Equal(st.last.Data, r.Data) && len(st.last.Errors) == len(r.Errors) {
		r = st.last
	}
	st.last = r
	for receiver := range st.receivers {
		if receiver.last != r && (isRefused || receiver.first <= st.executions) {
			receiver.last = r
			replace(receiver.next, r)
		}
	}
}

// replace sends r, in place of a response that was not received yet.
func replace(next chan *Response, r *Response) {
	select {
	case <-next:
	default:
	}
	next <- r
}

// dependencies returns the predicates on which the response to a subscription depends; nil for all.
func (a *API) dependencies(s *Session, op *request.Operation) ([]string, error) {
	x := &execution{API: a, session: s, operation: op}
	p, err := x.compiler().Query()
	if err != nil {
		return nil, err
	}
	for i := range p.Roots {
		if p.Roots[i].Custom != nil {
			return nil, nil
		}
	}
	return p.Predicates(), nil
}
