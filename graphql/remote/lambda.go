package remote

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"net/http"
	"sync"

	"dragg/graph"
	"dragg/graphql/model"
)

// maxQueuedBytes is the maximum total size of the events that wait for the lambda server.
const maxQueuedBytes = 64 << 20

// Lambda calls a lambda server with the protocol of Dgraph. It is safe for concurrent use.
type Lambda struct {
	// URL is the address of the server; empty if there is none.
	URL    string
	Client *Client
	// Context ends when the node stops.
	Context context.Context // the events belong to the node
	Logger  *slog.Logger

	mu          sync.Mutex
	queue       [][]byte // events in the order of Notify; guarded by mu
	queuedBytes int      // guarded by mu
	senders     int      // number of goroutines that send events; guarded by mu
}

// Sender identifies the client of an operation, so that the lambda server can send requests in its name.
type Sender struct {
	// AuthHeader is the header with the token for @auth; nil if the schema names none.
	AuthHeader *AuthHeader
	// AccessToken is the token of access control, or "".
	AccessToken string
	Namespace   graph.Namespace
}

// AuthHeader is a header with its value.
type AuthHeader struct {
	Key   string `json:"key"`
	Value string `json:"value"`
}

// body returns the members that each request contains.
func (s Sender) body(resolver string) map[string]any {
	body := map[string]any{"resolver": resolver, "namespace": s.Namespace, "X-Dgraph-AccessToken": s.AccessToken, "accessJWT": s.AccessToken}
	if s.AuthHeader != nil {
		body["authHeader"] = s.AuthHeader
	}
	return body
}

// LambdaField is a field with @lambda, as an operation requests it.
type LambdaField struct {
	// Type is the name of the type or interface in whose selection set the field is.
	Type      string
	Name      string
	Arguments map[string]any
	// Info describes the field with its selection set.
	Info any
}

// Fetch sets the results of the calls with one request. A field of Query or Mutation has one call, and others one for each parent.
func (l *Lambda) Fetch(ctx context.Context, sender Sender, f LambdaField, calls []*Call) {
	resolver := f.Type + "." + f.Name
	body := sender.body(resolver)
	body["args"], body["info"] = f.Arguments, map[string]any{"field": f.Info}
	if f.Type == "Query" || f.Type == "Mutation" {
		calls[0].Result, calls[0].Err = l.resolve(ctx, resolver, body)
		return
	}
	parents := make([]map[string]any, len(calls))
	for i, call := range calls {
		parents[i] = call.Values
	}
	body["parents"] = parents
	results, err := l.resolve(ctx, resolver, body)
	distribute(resolver, calls, results, err)
}

func (l *Lambda) resolve(ctx context.Context, resolver string, body map[string]any) (any, error) {
	text, err := json.Marshal(body)
	if err != nil {
		return nil, err
	}
	status, answer, err := l.post(ctx, resolver, text)
	if err != nil {
		return nil, err
	}
	return result(&model.Custom{Name: resolver}, status, answer)
}

func (l *Lambda) post(ctx context.Context, name string, text []byte) (status int, answer []byte, err error) {
	if l.URL == "" {
		return 0, nil, fmt.Errorf("%s needs a lambda server: start each Alpha with --lambda-url", name)
	}
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, l.URL, bytes.NewReader(text))
	if err != nil {
		return 0, nil, fmt.Errorf("%s needs a lambda server, but its address is invalid: correct --lambda-url", name)
	}
	r.Header.Set("Content-Type", "application/json")
	return l.Client.exchange(r, name)
}

// Notify sends the event of a committed mutation in the background, at most once. It does not wait for space in the queue, because a
// webhook may itself wait for a mutation.
func (l *Lambda) Notify(sender Sender, event map[string]any) {
	body := sender.body("$webhook")
	body["event"] = event
	text, err := json.Marshal(body)
	l.mu.Lock()
	defer l.mu.Unlock()
	if err == nil && l.queuedBytes+len(text) > maxQueuedBytes {
		err = fmt.Errorf("more than %d bytes of events wait for the lambda server", maxQueuedBytes)
	}
	if err != nil {
		l.Logger.Warn("a webhook failed", "err", err)
		return
	}
	l.queue, l.queuedBytes = append(l.queue, text), l.queuedBytes+len(text)
	if l.senders < maxParallel {
		l.senders++
		go l.sendEvents() // ends when the queue is empty, or with Context
	}
}

func (l *Lambda) sendEvents() {
	for text := l.nextEvent(); text != nil; text = l.nextEvent() {
		status, _, err := l.post(l.Context, "@lambdaOnMutate", text)
		if err == nil && (status < http.StatusOK || status >= http.StatusMultipleChoices) {
			err = fmt.Errorf("the lambda server responded with status %d", status)
		}
		if err != nil && l.Context.Err() == nil {
			l.Logger.Warn("a webhook failed", "err", err)
		}
	}
}

// nextEvent removes the oldest event from the queue. If it returns nil, the calling goroutine must end.
func (l *Lambda) nextEvent() []byte {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.queue) == 0 || l.Context.Err() != nil {
		l.senders--
		return nil
	}
	text := l.queue[0]
	l.queue[0] = nil
	l.queue, l.queuedBytes = l.queue[1:], l.queuedBytes-len(text)
	return text
}
