package txn

import (
	"context"
	"sync/atomic"
	"time"

	"dragg/alpha/access"
	"dragg/alpha/internal/admission"
	"dragg/alpha/peers"
	"dragg/internal/audit"
	"dragg/internal/fault"
	"dragg/storage"
)

// admitter admits requests and identifies their senders.
type admitter struct {
	*replica
	guard       storage.Guard
	slots       admission.Slots
	draining    *atomic.Bool
	access      *access.Control
	audit       *auditor
	instruments *instruments
}

// AcquireSlot admits a request. It returns an error if the node is not ready or too many requests are in flight. Otherwise, the
// caller must call ReleaseSlot after the request.
func (a *admitter) AcquireSlot() error {
	if !a.peers.Ready() {
		return peers.ErrNotReady
	}
	if err := admission.CheckJoined(a.shard.State().Site()); err != nil {
		return err
	}
	if !a.guard.Enter() {
		return peers.ErrNotReady
	}
	err := a.slots.Acquire()
	if err != nil {
		a.guard.Leave()
	}
	return err
}

// ReleaseSlot must be called at the end of an admitted request.
func (a *admitter) ReleaseSlot() {
	a.slots.Release()
	a.guard.Leave()
}

// withSlot runs fn between AcquireSlot and ReleaseSlot.
func (a *admitter) withSlot(fn func() error) error {
	if err := a.AcquireSlot(); err != nil {
		return err
	}
	defer a.ReleaseSlot()
	return fn()
}

// InFlight returns the number of requests in flight.
func (a *admitter) InFlight() int { return a.slots.Used() }

// checkDraining returns an error if the node refuses the requests of clients.
func (a *admitter) checkDraining(identity access.Identity) error {
	if a.draining.Load() && !identity.IsSystem() {
		return fault.New(fault.Unavailable, "this Alpha is in draining mode and refuses requests: "+
			"use another one, or end the mode with the mutation draining(enable: false) at /admin")
	}
	return nil
}

// Authenticate returns the user of a request that is not part of a transaction. It returns nil if access control was never
// enabled.
func (a *admitter) Authenticate(ctx context.Context, identity access.Identity) (user *access.User, err error) {
	err = a.withSlot(func() error {
		user, err = a.authenticate(ctx, identity)
		return err
	})
	a.noteRefusal(identity, err)
	return user, err
}

// CheckToken returns an error if the access token of a request is missing or invalid. It reads no data.
func (a *admitter) CheckToken(ctx context.Context, identity access.Identity) error {
	_, err := a.access.Begin(ctx, identity)
	a.noteRefusal(identity, err)
	return err
}

// noteRefusal counts and records a request whose sender has no valid credentials.
func (a *admitter) noteRefusal(identity access.Identity, err error) {
	if audit.IsRefusal(err) {
		a.instruments.observe(kindAuthenticate, time.Time{}, err)
		a.audit.recordRequest(identity, "authenticate", nil, err)
	}
}

// authenticate is like Authenticate, for a request that was already admitted by AcquireSlot.
func (a *admitter) authenticate(ctx context.Context, identity access.Identity) (*access.User, error) {
	session, err := a.access.Begin(ctx, identity)
	if err != nil || a.shard.State().Access() == nil {
		return nil, err
	}
	newest, err := a.now(ctx)
	if err != nil {
		return nil, err
	}
	return a.access.User(ctx, session, newest)
}

// NewSnapshot authenticates the sender of a request and waits until this node knows every change that was acknowledged before.
func (a *admitter) NewSnapshot(ctx context.Context, identity access.Identity) (s Snapshot, err error) {
	err = a.withSlot(func() error {
		session, err := a.access.Begin(ctx, identity)
		if err != nil {
			return err
		}
		if s.start, err = a.now(ctx); err != nil {
			return err
		}
		if err := a.shard.WaitTimestamp(ctx, s.start.MaxCommitTs); err != nil {
			return err
		}
		s.Schema = a.shard.State().Schema()
		if s.User, err = a.access.User(ctx, session, s.start); s.User != nil {
			s.Namespace = s.User.Namespace
		}
		return err
	})
	a.noteRefusal(identity, err)
	return s, err
}
