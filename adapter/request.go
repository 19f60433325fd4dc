package adapter

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/graph"
	"dragg/internal/sleep"
)

// request asks a running adapter to compare rows, or to try again those that are set aside. Only the adapter knows which changes are in
// flight. A request is a graph node, so that it needs no other connection, and no other permission than that to write the graph.
type request struct {
	Rows   []rowID `json:"rows,omitempty"`
	Repair bool    `json:"repair,omitempty"`
	Retry  bool    `json:"retry,omitempty"`

	uid      graph.UID
	began    time.Time
	waits    int // number of inspections that it has left to the other rows
	response response
}

// response is the result of a request.
type response struct {
	Differences []Difference `json:"differences,omitempty"`
	Busy        []rowID      `json:"busy,omitempty"` // rows that have changed during the comparison
	Error       string       `json:"error,omitempty"`
}

// yields reports whether the next inspection is one of the other rows. These alternate with those of a request.
func (r *request) yields() bool {
	r.waits++
	return r.waits%2 == 1
}

// desk serves the requests to an adapter.
type desk struct {
	polled, served time.Time
	open           []*request
}

// maxRetryWait is the time for which the response to a retry waits for the comparison of rows.
const maxRetryWait = 5 * time.Second

// serve responds to the finished requests, and looks for new ones.
func (d *desk) serve(ctx context.Context, b *Bridge) error {
	isFinished := func(r *request) bool {
		isInspected := b.toCompare.open == nil || b.toCompare.open.request != r
		return len(r.Rows) == 0 && isInspected && (!r.Retry || b.toCompare.isEmpty() || time.Since(r.began) > maxRetryWait)
	}
	for _, r := range d.open {
		if !isFinished(r) {
			continue
		}
		if err := b.stateStore.retry(ctx, func() error { return respond(ctx, b, r) }); err != nil {
			return err
		}
		r.uid, d.served = 0, time.Now()
	}
	d.open = slices.DeleteFunc(d.open, func(r *request) bool { return r.uid == 0 })
	if time.Since(d.polled) < time.Second && time.Since(d.served) > time.Second {
		return nil
	}
	d.polled = time.Now()
	var found struct{ Q []struct{ UID, R string } }
	if b.reader(0).query(ctx, fmt.Sprintf("{ q(func: eq(%s, %s)) { uid r: %s } }", requestOfPredicate, jsonText(b.mapping.Name),
		requestPredicate), &found) != nil {
		return nil //nolint:nilerr // the other steps report that the graph is unavailable
	}
	for _, n := range found.Q {
		r := &request{uid: parseUID(n.UID), began: time.Now()}
		if n.R == "" || slices.ContainsFunc(d.open, func(o *request) bool { return o.uid == r.uid }) {
			continue
		}
		d.open = append(d.open, r)
		if err := b.inspector.queue(r, n.R); err != nil {
			r.Rows, r.response.Error = nil, err.Error()
		} else if r.Retry {
			if err := b.sender.tryAgain(ctx, b.aside.all()); err != nil {
				return err
			}
		}
	}
	return nil
}

// queue decodes a request, and queues its rows.
func (ins *inspector) queue(r *request, text string) error {
	if err := decode(requestPredicate, text, r); err != nil || len(r.Rows) == 0 {
		return err
	}
	for _, id := range r.Rows {
		if ins.mapping.Tables[id.table] == nil || ins.scanner == nil {
			return fmt.Errorf("the running adapter cannot compare table %s: restart it with the same mapping file", id.table)
		}
	}
	ins.toCompare.requests = append(ins.toCompare.requests, r)
	return nil
}

func respond(ctx context.Context, b *Bridge, r *request) error {
	if err := b.stateStore.saveAside(ctx); err != nil {
		return err
	}
	m, node := &mutation{}, r.uid.String()
	m.deleteAll(node, requestPredicate)
	m.value(node, responsePredicate, jsonText(r.response))
	return b.stateStore.commitState(ctx, m, 0, time.Time{})
}

// ErrNotRunning is the error of a function that needs the adapter, if it does not respond.
var ErrNotRunning = errors.New("the adapter does not respond: start it with dragg adapter run, and check dragg adapter status")

// stoppedAfter is the time without a write to the graph after which an adapter counts as stopped.
const stoppedAfter = time.Minute

// announceAfter is the time after which a caller reports that it waits. A running adapter looks for requests once per second.
const announceAfter = 2 * time.Second

// caller sends requests to a running adapter.
type caller struct {
	client   Client
	name     string
	timeout  time.Duration
	progress io.Writer // nil if there is none, or if the caller has reported a wait
}

func newCaller(c Config) *caller {
	return &caller{client: c.Client, name: c.Mapping.Name, timeout: callTimeout, progress: c.Progress}
}

// isRunning reports whether the adapter responds. It does not wait for an adapter that has recorded its stop.
func (c *caller) isRunning(ctx context.Context) (bool, error) {
	s, err := readState(ctx, c.client, c.name)
	if err != nil || s.isStopped() {
		return false, err
	}
	if _, err = c.call(ctx, &request{}); errors.Is(err, ErrNotRunning) {
		return false, nil
	}
	return err == nil, err
}

// call sends a request, and returns its response. It gives up if the adapter neither responds nor writes for a time, or shows an error.
// It also waits for an adapter that has just stopped, because a script may have restarted it.
func (c *caller) call(ctx context.Context, r *request) (out response, err error) {
	client, name, timeout := c.client, c.name, c.timeout
	s, err := readState(ctx, client, name)
	if err != nil {
		return out, err
	}
	if s.Position == "" || time.Since(s.Written) > stoppedAfter {
		return out, ErrNotRunning
	}
	m := &mutation{}
	m.value("_:r", requestOfPredicate, name)
	m.value("_:r", requestPredicate, jsonText(r))
	resp, err := client.Query(ctx, &api.Request{Mutations: []*api.Mutation{{SetNquads: m.set}}, CommitNow: true})
	if err != nil {
		return out, err
	}
	node := resp.Uids["r"]
	defer func() {
		ctx, stop := context.WithTimeout(context.WithoutCancel(ctx), timeout)
		defer stop()
		_ = deleteValues(ctx, client, []string{node}, requestOfPredicate, requestPredicate, responsePredicate) // Remove deletes the rest
	}()
	for last, active := s.Written, time.Now(); time.Since(active) < timeout; {
		var found struct {
			R []struct{ Text string }
			S []storedState
		}
		if err := (&reader{client: client}).query(ctx, fmt.Sprintf("{ r(func: uid(%s)) { text: %s } s(func: uid(%s)) { written: %s error: %s } }",
			node, responsePredicate, s.UID, writtenPredicate, errorPredicate), &found); err != nil {
			return out, err
		}
		if len(found.R) > 0 {
			if err = decode(responsePredicate, found.R[0].Text, &out); out.Error != "" {
				err = errors.New(out.Error)
			}
			return out, err
		}
		if len(found.S) > 0 && found.S[0].Error == "" && !found.S[0].Written.Equal(last) {
			last, active = found.S[0].Written, time.Now()
		}
		if c.progress != nil && time.Since(active) >= announceAfter {
			_, _ = fmt.Fprintf(c.progress, "Waiting up to %v for a response of adapter %s, which may have stopped.\n", timeout, name)
			c.progress = nil
		}
		if err := sleep.For(ctx, workInterval); err != nil {
			return out, err
		}
	}
	return out, ErrNotRunning
}

// callTimeout is longer than the time between two writes of an idle adapter.
const callTimeout = 2*idleInterval + 5*time.Second

// deleteValues deletes some predicates of some nodes.
func deleteValues(ctx context.Context, client Client, nodes []string, predicates ...string) error {
	for part := range slices.Chunk(nodes, 1000) {
		m := &mutation{}
		for _, node := range part {
			for _, p := range predicates {
				m.deleteAll(node, p)
			}
		}
		if _, err := client.Query(ctx, &api.Request{Mutations: []*api.Mutation{{DelNquads: m.del}}, CommitNow: true}); err != nil {
			return err
		}
	}
	return nil
}

// Retry makes a running adapter try again all rows that it has set aside.
func Retry(ctx context.Context, client Client, name string) error {
	return RetryWith(ctx, Config{Client: client, Mapping: &Mapping{Name: name}})
}

// RetryWith is like Retry, but reports a wait to c.Progress.
func RetryWith(ctx context.Context, c Config) error {
	_, err := newCaller(c).call(ctx, &request{Retry: true})
	return err
}
