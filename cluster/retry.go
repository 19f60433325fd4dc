package cluster

import (
	"cmp"
	"context"
	"log/slog"
	"time"

	"dragg/internal/fault"
	"dragg/internal/retry"
)

// Retrier calls a peer until it responds. It logs only when the peer becomes unavailable and when it responds again, not every
// attempt.
type Retrier struct {
	Peer   string // name of the peer in logs, such as "zero at localhost:5080"
	Logger *slog.Logger
	// InitialBackoff and MaxBackoff limit the delay between two attempts. It doubles after each attempt. Defaults 50 ms and 2 s.
	InitialBackoff, MaxBackoff time.Duration
}

// Do calls fn until it returns nil or a permanent error, or until ctx ends. Errors of the classes Unavailable and Unknown are
// not permanent.
func (p Retrier) Do(ctx context.Context, fn func(ctx context.Context) error) error {
	return p.DoStream(ctx, func(ctx context.Context, _ func()) error { return fn(ctx) })
}

// DoStream is like Do, for a call that lasts as long as the connection to the peer. fn must call connected when it receives
// something from the peer, and may call it several times. If fn fails after that, a new outage begins: it is logged again, and
// the delays start again at InitialBackoff.
func (p Retrier) DoStream(ctx context.Context, fn func(ctx context.Context, connected func()) error) error {
	policy, waiting := retry.Policy{Delay: cmp.Or(p.InitialBackoff, 50*time.Millisecond), MaxDelay: cmp.Or(p.MaxBackoff, 2*time.Second)}, false
	policy.If = retry.Classes(fault.Unavailable, fault.Unknown)
	return policy.Do(ctx, func(a *retry.Attempt) error {
		connected := func() {
			if waiting {
				p.Logger.Info("peer is available again", "peer", p.Peer)
			}
			a.Failures, waiting = 0, false
		}
		err := fn(ctx, connected)
		if err == nil {
			connected()
		} else if !waiting && ctx.Err() == nil && policy.If(err) {
			p.Logger.Warn("waiting for a peer", "peer", p.Peer, "err", err)
			waiting = true
		}
		return err
	})
}
