// Package bulk has moved.
//
// Deprecated: Use dragg/bulk.
package bulk

import (
	"context"

	"dragg/bulk"
)

// The types of the package.
type (
	Config = bulk.Config
)

// Run has moved.
func Run(ctx context.Context, cfg Config) error {
	return bulk.Run(ctx, cfg)
}
