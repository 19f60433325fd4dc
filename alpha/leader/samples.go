package leader

import (
	"context"
	"time"

	"dragg/internal/sleep"
	"dragg/protos/pb"
)

// Sampler samples the requests of an Alpha. txn.Executor implements it.
type Sampler interface {
	// TakeSamples returns the predicates that requests have used together since its last call, and turns the sampling on or off.
	TakeSamples(on bool) []*pb.PredicateSet
}

// samplesInterval is the time between two reports of the predicates that requests use together.
const samplesInterval = 2 * time.Second

// ReportSamples sends to Zero which predicates the requests of this Alpha use together. Every member runs it, because clients can use
// any Alpha. A cluster with one group takes no samples.
func (l *Leader) ReportSamples(ctx context.Context) error {
	for {
		if sets := l.cfg.Txns.TakeSamples(len(l.peers.AllGroups()) > 1); len(sets) > 0 {
			if err := l.zero.Report(ctx, &pb.GroupReport{UsedTogether: sets}); err != nil {
				l.lg.Debug("could not report samples to Zero", "err", err) // frequent requests are in later samples, too
			}
		}
		if err := sleep.For(ctx, samplesInterval); err != nil {
			return err
		}
	}
}
