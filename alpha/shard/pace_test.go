package shard

import (
	"testing"
	"testing/synctest"
	"time"
)

// A copy pauses in proportion to the load of clients, and not for the time in which it waits.
func TestPauses(t *testing.T) {
	const work = 20 * time.Millisecond
	for name, c := range map[string]struct {
		processors     int
		calls, running int64
		want           time.Duration
	}{
		"idle":            {2, 0, 0, 0},
		"light load":      {2, 1, 0, work / 2},
		"full load":       {2, 500, 0, 5 * work},
		"slow query":      {2, 0, 1, 5 * work},
		"more processors": {6, 500, 0, work},
		"many processors": {12, 500, 0, 0},
		"simulation":      {0, 500, 0, 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			s := &Shard{cfg: Config{Processors: c.processors}}
			p := s.newPacer()
			err := p.pause(t.Context(), func() error {
				time.Sleep(time.Hour)
				return nil
			})
			if p != nil {
				p.sample.at = time.Now() // so that the calls fall into the step
			}
			time.Sleep(work)
			s.clients.begun.Add(c.calls + c.running)
			s.clients.ended.Add(c.calls)
			began := time.Now()
			if err == nil {
				err = p.pause(t.Context(), nil)
			}
			if got := time.Since(began).Round(time.Millisecond); got != c.want || err != nil {
				t.Errorf("%s: paused for %v, want %v; error %v", name, got, c.want, err)
			}
		})
	}
}
