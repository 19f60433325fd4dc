package serve

import (
	"context"
	"runtime/debug"

	"github.com/KimMachineGun/automemlimit/memlimit"

	"dragg/cmd/internal/cli"
)

// memoryShare is the part of the available memory that a server uses by default.
const memoryShare = 0.70

// MemoryLimit returns the value of the flag --memory-limit. If it is 0, MemoryLimit returns a share of the available memory.
func MemoryLimit(flag cli.Size) int64 {
	if flag != 0 {
		return int64(flag)
	}
	return int64(memoryShare * float64(availableMemory()))
}

// LimitMemory sets the memory limit of the process and returns it. It also starts a goroutine that tunes the garbage collector
// until ctx ends.
func LimitMemory(ctx context.Context, flag cli.Size) int64 {
	limit := MemoryLimit(flag)
	// The memory limit of the Go runtime does not include memory-mapped files, which are mainly memtables of the storage engine. So a
	// quarter of the memory is reserved for these files.
	debug.SetMemoryLimit(limit / 4 * 3)
	go tuneGC(ctx, limit) // this goroutine ends with ctx
	return limit
}

// availableMemory returns the memory of the machine, or the limit of the process's cgroup if it is lower. A container has such a limit,
// and so may a systemd unit. If the memory of the machine is unknown, it counts as 4 GiB.
func availableMemory() uint64 {
	have, err := memlimit.FromSystem()
	if err != nil {
		have = 4 << 30
	}
	if limit, err := memlimit.FromCgroup(); err == nil && limit > 0 {
		have = min(have, limit)
	}
	return have
}
