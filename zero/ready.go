package zero

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"dragg/cluster"
	"dragg/cluster/admin"
	"dragg/storage/diskspace"
)

// waitCaughtUp waits until this Zero has applied all entries that were committed when it started, and then sets caughtUp.
func (s *Server) waitCaughtUp(ctx context.Context) error {
	p := cluster.Retrier{Peer: "a majority of the Zeros", Logger: s.lg}
	err := p.Do(ctx, func(ctx context.Context) error {
		_, err := s.group.ReadIndex(ctx)
		return err
	})
	if err != nil {
		return err
	}
	s.caughtUp.Store(true)
	return nil
}

// Healthy reports whether this Zero has caught up and knows a leader. Then it can serve or forward requests.
func (s *Server) Healthy() bool { return s.caughtUp.Load() && s.group.Status().Leader != 0 }

// maxClockAhead is how far timestamps may be ahead of the clock before Readiness returns a warning.
const maxClockAhead = 10 * time.Second

// Readiness returns whether this Zero is ready, with the reasons if it is not.
func (s *Server) Readiness() admin.Readiness {
	r := admin.Readiness{}
	if s.cfg.Warnings != nil {
		r.Warnings = s.cfg.Warnings()
	}
	if ahead := s.timestamps.ahead(); ahead > maxClockAhead {
		r.Warnings = append(r.Warnings, fmt.Sprintf("timestamps are %v ahead of the clock, because a clock was wrong; add this difference "+
			"to the time in queries of the past", ahead.Round(time.Second)))
	}
	if _, jump := s.clock.read(); jump > 0 {
		r.Warnings = append(r.Warnings, fmt.Sprintf("the clock has jumped ahead by %v, and timestamps do not follow it yet; correct the clock "+
			"or, if its new time is right, restart this Zero", jump.Round(time.Second)))
	}
	if !s.caughtUp.Load() {
		r.AddReason("this Zero has not caught up with the others since its start")
	}
	if s.group.Status().Leader == 0 {
		r.AddReason("this Zero knows no leader; commits wait for an election")
	}
	free, err := diskspace.FreeBytes(s.cfg.Dir)
	switch {
	case err != nil:
		r.AddReason("%v", err)
	case free < s.cfg.DiskReserveBytes:
		r.AddReason("the disk has %d MiB free, less than its reserve of %d MiB", free>>20, s.cfg.DiskReserveBytes>>20)
	}
	return r
}

// health responds with OK, as existing tools expect, if this Zero is healthy. With the parameter live, it always responds with
// OK.
func (s *httpAPI) health(w http.ResponseWriter, r *http.Request) {
	if !r.URL.Query().Has("live") && !s.server.Healthy() {
		http.Error(w, "not ready: there is no leading Zero, or this one has not caught up; see /ready", http.StatusServiceUnavailable)
		return
	}
	if _, err := fmt.Fprintln(w, "OK"); err != nil {
		return // writing fails only if the client has disconnected
	}
}
