// Package gate is the entrance of an Alpha. Every request of a client passes it: the Gate limits the requests in flight, identifies their
// senders, and records their outcomes in the metrics and the audit log.
package gate

import (
	"context"
	"sync/atomic"
	"time"

	"dragg/alpha/access"
	"dragg/alpha/internal/admission"
	"dragg/alpha/internal/replica"
	"dragg/alpha/peers"
	"dragg/internal/audit"
	"dragg/internal/fault"
	"dragg/storage"
)

// Config has the dependencies of a Gate.
type Config struct {
	Replica       *replica.Replica
	Access        *access.Control
	Guard         storage.Guard // keeps the store open during each request
	InFlight      int           // maximum number of concurrent requests
	Draining      *atomic.Bool  // makes the node refuse the requests of clients
	Audit         *audit.Log    // nil if there is no audit log
	AuditRequests bool          // Audit contains all requests, not only refused ones
}

// Gate admits requests and identifies their senders. It is safe for concurrent use.
type Gate struct {
	Access  *access.Control
	Audit   *Auditor
	Metrics *Metrics

	replica  *replica.Replica
	guard    storage.Guard
	slots    admission.Slots
	draining *atomic.Bool
}

// New returns a Gate.
func New(c Config) *Gate {
	return &Gate{
		Access: c.Access, Audit: &Auditor{log: c.Audit, logsAll: c.AuditRequests, access: c.Access, lg: c.Replica.Logger}, Metrics: newMetrics(),
		replica: c.Replica, guard: c.Guard, slots: admission.NewSlots(c.InFlight), draining: c.Draining,
	}
}

// AcquireSlot admits a request. It returns an error if the node is not ready or too many requests are in flight. Otherwise, the
// caller must call ReleaseSlot after the request.
func (g *Gate) AcquireSlot() error {
	if !g.replica.Peers.Ready() {
		return peers.ErrNotReady
	}
	if err := admission.CheckJoined(g.replica.Shard.State().Site()); err != nil {
		return err
	}
	if !g.guard.Enter() {
		return peers.ErrNotReady
	}
	err := g.slots.Acquire()
	if err != nil {
		g.guard.Leave()
	}
	return err
}

// ReleaseSlot must be called at the end of an admitted request.
func (g *Gate) ReleaseSlot() {
	g.slots.Release()
	g.guard.Leave()
}

// WithSlot runs fn between AcquireSlot and ReleaseSlot.
func (g *Gate) WithSlot(fn func() error) error {
	if err := g.AcquireSlot(); err != nil {
		return err
	}
	defer g.ReleaseSlot()
	return fn()
}

// InFlight returns the number of requests in flight.
func (g *Gate) InFlight() int { return g.slots.Used() }

// CheckDraining returns an error if the node refuses the requests of clients.
func (g *Gate) CheckDraining(identity access.Identity) error {
	if g.draining.Load() && !identity.IsSystem() {
		return fault.New(fault.Unavailable, "this Alpha is in draining mode and refuses requests: "+
			"use another one, or end the mode with the mutation draining(enable: false) at /admin")
	}
	return nil
}

// Authenticate returns the user of a request that is not part of a transaction. It returns nil if access control was never
// enabled.
func (g *Gate) Authenticate(ctx context.Context, identity access.Identity) (user *access.User, err error) {
	err = g.WithSlot(func() error {
		user, err = g.User(ctx, identity)
		return err
	})
	g.NoteRefusal(identity, err)
	return user, err
}

// CheckToken returns an error if the access token of a request is missing or invalid. It reads no data.
func (g *Gate) CheckToken(ctx context.Context, identity access.Identity) error {
	_, err := g.Access.Begin(ctx, identity)
	g.NoteRefusal(identity, err)
	return err
}

// NoteRefusal counts and records a request whose sender has no valid credentials.
func (g *Gate) NoteRefusal(identity access.Identity, err error) {
	if audit.IsRefusal(err) {
		g.Metrics.Observe(authentication, time.Time{}, err)
		g.Audit.RecordRequest(identity, "authenticate", nil, err)
	}
}

// User is like Authenticate, for a request that was already admitted by AcquireSlot.
func (g *Gate) User(ctx context.Context, identity access.Identity) (*access.User, error) {
	session, err := g.Access.Begin(ctx, identity)
	if err != nil || g.replica.Shard.State().Access() == nil {
		return nil, err
	}
	newest, err := g.replica.Now(ctx)
	if err != nil {
		return nil, err
	}
	return g.Access.User(ctx, session, newest)
}

// Finish counts a request that has ended, and adds it to the audit log if necessary. predicates may be nil.
func (g *Gate) Finish(identity access.Identity, k Kind, startTime time.Time, predicates *PredicateSet, err error) {
	g.Metrics.Observe(k, startTime, err)
	g.Audit.RecordRequest(identity, k.String(), predicates, err)
}
