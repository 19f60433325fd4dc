// Package debug has moved.
//
// Deprecated: Use dragg/cluster/inspect.
package debug

import (
	"context"
	"io"
	"net/http"
	"net/url"

	"dragg/alpha/shard"
	"dragg/cluster/inspect"
	"dragg/protos/pb"
	"dragg/storage"
	"dragg/storage/keyring"
)

// The types of the package.
type (
	Source = inspect.Source
)

// Register has moved.
func Register(mux *http.ServeMux, sources map[string]Source) {
	inspect.Register(mux, sources)
}

// Log has moved.
func Log(ctx context.Context, out io.Writer, params url.Values, dir string, keys *keyring.Keyring) error {
	return inspect.Log(ctx, out, params, dir, keys)
}

// Zero has moved.
func Zero(out io.Writer, state *pb.ZeroState) error {
	return inspect.Zero(out, state)
}

// The constants of the package.
const (
	ParamPredicate = inspect.ParamPredicate
	ParamUID       = inspect.ParamUID
	ParamReverse   = inspect.ParamReverse
	ParamToken     = inspect.ParamToken
	ParamLang      = inspect.ParamLang
	ParamCount     = inspect.ParamCount
	ParamKey       = inspect.ParamKey
	ParamIndex     = inspect.ParamIndex
	MaxEvents      = inspect.MaxEvents
)

// List has moved.
func List(ctx context.Context, out io.Writer, params url.Values, st *shard.State, r storage.Reader) error {
	if st == nil {
		return inspect.List(ctx, out, params, nil, r)
	}
	return inspect.List(ctx, out, params, st, r)
}

// Shard has moved.
func Shard(ctx context.Context, out io.Writer, s *shard.Shard) error {
	return inspect.Shard(ctx, out, s)
}
