package shard

import (
	"context"
	"sync/atomic"
	"time"

	"dragg/internal/sleep"
)

// clientCalls counts the reads and prewrites of a replica, so that work in the background can give way to them.
type clientCalls struct{ begun, ended atomic.Int64 }

// fullLoadInterval is the average time between two calls at which the load counts as full.
const fullLoadInterval = 2 * time.Millisecond

// loadSample is the number of calls that had ended at some time.
type loadSample struct {
	at    time.Time
	calls int64
}

// loadSince returns the load of clients since a sample, from 0 to 1, and a new sample. A running call counts as full load, so that slow
// queries count by their share of the time.
func (c *clientCalls) loadSince(old loadSample) (load float64, now loadSample) {
	now = loadSample{time.Now(), c.ended.Load()}
	if c.begun.Load() > now.calls {
		return 1, now
	}
	return min(float64(now.calls-old.calls)*float64(fullLoadInterval)/float64(now.at.Sub(old.at)+1), 1), now
}

// copyShare is the share of the processors that a copy uses while clients put full load on the replica. Clients then keep more than 70 % of
// their throughput, even if the receiver runs on the same machine.
const copyShare = 1.0 / 12

// pacer lets one goroutine that copies data pause in proportion to the load of clients. The nil pacer never pauses.
type pacer struct {
	calls   *clientCalls
	factor  float64 // length of a pause under full load, relative to the work before it
	sample  loadSample
	resumed time.Time
}

// newPacer returns a pacer for work that begins now. It returns nil if one goroutine cannot exceed its share of Config.Processors.
func (s *Shard) newPacer() *pacer {
	share := float64(s.cfg.Processors) * copyShare
	if share == 0 || share >= 1 {
		return nil
	}
	now := time.Now()
	return &pacer{calls: &s.clients, factor: 1/share - 1, sample: loadSample{now, s.clients.ended.Load()}, resumed: now}
}

// maxPause limits a pause, because a long step has probably waited for the disk.
const maxPause = 500 * time.Millisecond

// pause ends a step of work. It pauses and then calls wait, unless that is nil. The time in wait does not count as work.
func (p *pacer) pause(ctx context.Context, wait func() error) (err error) {
	if p != nil {
		defer func() { p.resumed = time.Now() }()
		err = sleep.For(ctx, p.nextPause())
	}
	if err != nil || wait == nil {
		return err
	}
	return wait()
}

func (p *pacer) nextPause() time.Duration {
	var load float64
	load, p.sample = p.calls.loadSince(p.sample)
	return min(time.Duration(float64(p.sample.at.Sub(p.resumed))*p.factor*load), maxPause)
}
