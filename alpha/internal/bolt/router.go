package bolt

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"dragg/alpha/internal/cypher/value"
)

// router knows the addresses for routing tables. The Alphas request them from one another. So they are not stored, and a table omits
// the Alphas that are down or run a version without Bolt.
type router struct {
	cfg      *Config
	searches sync.WaitGroup

	mu        sync.Mutex
	ctx       context.Context // guarded by mu: ends when the server stops; nil before it starts
	own       string          // guarded by mu: the advertised address, or ""
	others    []string        // guarded by mu; immutable
	foundAt   time.Time       // guarded by mu
	searching chan struct{}   // guarded by mu: closed at the end of the running search; nil if there is none
}

const (
	// tableLifetime is the time for which drivers use a routing table. They request a new one earlier if all its Alphas fail.
	tableLifetime = 10 * time.Second
	// searchInterval is the minimum time between two searches. Some drivers request a table before every statement.
	searchInterval = time.Second
	// searchTimeout is the time after which a search omits an Alpha.
	searchTimeout = time.Second
)

// start advertises an address until ctx ends. The caller must call stop after the last request.
func (r *router) start(ctx context.Context, address string) (stop func()) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.ctx, r.own = ctx, address
	return r.searches.Wait
}

// advertised returns the address at which this Alpha serves Bolt, or "" if it advertises none or does not serve clients at present.
func (s *Server) advertised() string {
	r := &s.router
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.own == "" || r.ctx.Err() != nil || !r.cfg.IsServing() {
		return ""
	}
	return r.own
}

// otherAlphas returns the result of the last search, and starts the next one if it is due. It waits only if the result is too old.
func (r *router) otherAlphas(ctx context.Context) []string {
	if searching := r.searchIfDue(); searching != nil {
		select {
		case <-searching:
		case <-ctx.Done():
		}
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.others
}

// searchIfDue returns the search for which the caller must wait, or nil.
func (r *router) searchIfDue() <-chan struct{} {
	r.mu.Lock()
	defer r.mu.Unlock()
	age := time.Since(r.foundAt)
	if age >= searchInterval && r.searching == nil {
		r.searching = make(chan struct{})
		ctx, cancel := context.WithTimeout(r.ctx, searchTimeout)
		r.searches.Go(func() {
			defer cancel()
			found := r.cfg.Peers.addresses(ctx)
			r.mu.Lock()
			defer r.mu.Unlock()
			close(r.searching)
			r.others, r.foundAt, r.searching = found, time.Now(), nil
		})
	}
	if age < tableLifetime {
		return nil
	}
	return r.searching
}

// route handles ROUTE. Every Alpha is a router, a reader and a writer.
func (s *session) route(ctx context.Context, routing, extra value.Value) error {
	database, err := readDatabase(extra)
	if err != nil {
		return err
	}
	addresses := []string{cmp.Or(s.port.Advertise, entry(routing, "address").Str(), s.client.dialed)}
	if s.port.Advertise != "" {
		others := s.port.router.otherAlphas(ctx)
		if len(others) > 0 && s.port.advertised() == "" {
			addresses = nil
		}
		addresses = slices.Compact(slices.Sorted(slices.Values(append(addresses, others...))))
	}
	servers := make([]metadata, 3)
	for i, role := range [...]string{"ROUTE", "READ", "WRITE"} {
		servers[i].setStrings("addresses", addresses)
		servers[i].setString("role", role)
	}
	var table metadata
	table.setInt("ttl", int64(tableLifetime/time.Second))
	table.setString("db", database)
	table.setMaps("servers", servers)
	s.reply.setMap("rt", table)
	return nil
}
