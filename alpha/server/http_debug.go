package server

import (
	"context"
	"io"
	"net/http"
	"net/url"

	"dragg/cluster/inspect"
	"dragg/internal/fault"
	"dragg/storage"
)

// registerDebug adds the endpoints of `dragg debug`.
func (s *Server) registerDebug(mux *http.ServeMux) {
	inspect.Register(mux, map[string]inspect.Source{"list": s.debugList, "log": s.debugLog, "shard": s.debugShard})
}

// debugList does not call AcquireSlot, because it must also work if the node is not ready.
func (s *Server) debugList(ctx context.Context, out io.Writer, params url.Values) error {
	if !s.cfg.Guard.Enter() {
		return fault.New(fault.Unavailable, "this Alpha is stopping")
	}
	defer s.cfg.Guard.Leave()
	return s.shard.Read(ctx, func(ctx context.Context, r storage.Reader) error {
		return inspect.List(ctx, out, params, s.shard.State(), r)
	})
}

func (s *Server) debugLog(ctx context.Context, out io.Writer, params url.Values) error {
	return inspect.Log(ctx, out, params, s.cfg.Backups.LogDir, s.cfg.Keys)
}

func (s *Server) debugShard(ctx context.Context, out io.Writer, _ url.Values) error {
	return inspect.Shard(ctx, out, s.shard)
}
