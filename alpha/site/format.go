package site

import (
	"context"

	"dragg/graph"
	"dragg/internal/sleep"
	"dragg/raftgroup/fsm"
)

// supportedFormat returns the log format that all nodes of this site support, or 0 if that is not known.
func (x *Exchange) supportedFormat(ctx context.Context) uint32 {
	st, _ := x.cfg.Zero.State(ctx) // publishFormat tries again
	return st.GetLogFormat()
}

// publishFormat waits until all nodes of this site run this program, and then has the state of the site say so.
func (x *Exchange) publishFormat(ctx context.Context, id graph.SiteID) {
	for {
		states, err := x.readStates(ctx, x.cfg.Shard.Watermark(), id)
		if err == nil && states[id] != nil && states[id].Format >= fsm.LogFormat {
			return
		}
		if x.supportedFormat(ctx) >= fsm.LogFormat && x.changeState(ctx, id, func(s *State) { s.Format = fsm.LogFormat }) == nil {
			return
		}
		if sleep.For(ctx, retryDelay) != nil {
			return
		}
	}
}
