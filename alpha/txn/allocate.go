package txn

import (
	"context"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/internal/fault"
)

// Allocate allocates n ids for a user, and returns the first.
func (e *Executor) Allocate(ctx context.Context, identity access.Identity, kind api.LeaseType, n uint64) (uint64, error) {
	permit, most := (*access.User).RequireSuperadmin, uint64(maxAllocate)
	switch kind {
	case api.LeaseType_UID:
		permit = (*access.User).RequireGuardian // programs that load files need uids in every namespace
	case api.LeaseType_TS, api.LeaseType_NS:
		most = maxAllocateTimestamps
	}
	user, err := e.Authenticate(ctx, identity)
	if err != nil {
		return 0, err
	}
	if err := permit(user); err != nil {
		return 0, err
	}
	if n == 0 || n > most {
		return 0, fault.New(fault.Invalid, "cannot allocate %d ids: the number must be from 1 to %d", n, most)
	}
	switch kind {
	case api.LeaseType_UID:
		uid, err := e.replica.Zero.LeaseUIDs(ctx, n)
		return uint64(uid), err
	case api.LeaseType_TS, api.LeaseType_NS:
		// An allocated id of a namespace must be unique, and no new namespace may get it. Timestamps are such numbers: they count
		// microseconds since 1970, and CreateNamespace counts from 1.
		ts, _, err := e.replica.Zero.Timestamps(ctx, uint32(n))
		return uint64(ts), err
	}
	return 0, fault.New(fault.Invalid, "cannot allocate ids of the unknown kind %d", kind)
}

// Maximum number of ids that one request can allocate.
const (
	maxAllocate           = 1 << 32
	maxAllocateTimestamps = 1 << 16
)
