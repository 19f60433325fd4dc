package cluster

import (
	"context"
	"sync/atomic"
	"time"

	"dragg/internal/fault"
	"dragg/internal/retry"
	"dragg/internal/sleep"
)

// NodePicker remembers which of several equivalent nodes responded last. The zero value starts with the first node. It is safe
// for concurrent use.
type NodePicker struct {
	counter atomic.Uint64 // only increases; the index of the picked node is counter modulo the number of nodes
}

// Pick returns the node to call next, or "" if nodes is empty.
func (t *NodePicker) Pick(nodes []string) string {
	if len(nodes) == 0 {
		return ""
	}
	return nodes[t.counter.Load()%uint64(len(nodes))]
}

// Skip selects the next node after node has failed, unless a concurrent call has already done so.
func (t *NodePicker) Skip(node string, nodes []string) {
	at := t.counter.Load()
	if len(nodes) > 0 && nodes[at%uint64(len(nodes))] == node {
		t.counter.CompareAndSwap(at, at+1)
	}
}

// CallPolicy configures CallAny.
type CallPolicy struct {
	// Timeout is the time after which CallAny stops retrying. Each node is tried at least once.
	Timeout time.Duration
	// After all nodes have failed, CallAny waits before it calls them again. The first delay is InitialBackoff. It doubles each
	// time, up to MaxBackoff.
	InitialBackoff, MaxBackoff time.Duration
	// AtMostOnce prevents the repetition of a call that may have been executed.
	AtMostOnce bool
}

var errNoNodes = fault.New(fault.Unavailable, "no node is known")

// NoResponseError is the error of a call to which no node responded in time.
type NoResponseError struct {
	// MaybeExecuted reports that a node may have executed the call.
	MaybeExecuted bool
	// Err is the error of the last attempt.
	Err error
}

// Error implements error.
func (u *NoResponseError) Error() string { return u.Err.Error() }

// Unwrap returns the error of the last attempt.
func (u *NoResponseError) Unwrap() error { return u.Err }

// CallAny calls one node after the other until one responds. Some errors are regarded as responses, because other nodes would
// return them, too: errors of any class except Unavailable and Unknown. With AtMostOnce, errors of class Unknown also end the
// call.
//
// CallAny returns a [*NoResponseError] when ctx ends or the timeout expires. It calls the function nodes before each attempt,
// to include nodes that were discovered in the meantime.
func CallAny[T any](
	ctx context.Context, t *NodePicker, m CallPolicy, nodes func() []string, call func(ctx context.Context, node string) (T, error),
) (T, error) {
	delays, until := retry.Policy{Delay: m.InitialBackoff, MaxDelay: m.MaxBackoff}.Delays(), time.Now().Add(m.Timeout)
	for maybe, tries := false, 1; ; tries++ {
		known := nodes()
		node := t.Pick(known)
		var answer T
		err := errNoNodes
		if node != "" {
			answer, err = call(ctx, node)
		}
		class := fault.ClassOf(err)
		if err == nil || ctx.Err() == nil && class != fault.Unavailable && (m.AtMostOnce || class != fault.Unknown) {
			return answer, err
		}
		maybe = maybe || class == fault.Unknown || ctx.Err() != nil
		t.Skip(node, known)
		late := tries >= len(known) && !time.Now().Before(until)
		if ctx.Err() == nil && !late && tries%max(1, len(known)) == 0 {
			if stopped := sleep.For(ctx, delays.NextBackOff()); stopped != nil {
				err = stopped
			}
		}
		if ctx.Err() != nil || late {
			var none T
			return none, &NoResponseError{MaybeExecuted: maybe, Err: err}
		}
	}
}
