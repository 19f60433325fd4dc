package serve

import (
	"context"
	"os"
	"runtime/debug"
	"strconv"
	"strings"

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

// availableMemory returns the memory limit of the container or, if there is none, the memory of the machine. If it can read
// neither, it returns 4 GiB.
func availableMemory() int64 {
	have := int64(4 << 30)
	if n, ok := memTotal(); ok {
		have = n
	}
	for _, path := range []string{"/sys/fs/cgroup/memory.max", "/sys/fs/cgroup/memory/memory.limit_in_bytes"} {
		b, err := os.ReadFile(path)
		if err != nil {
			continue
		}
		if n, err := strconv.ParseInt(strings.TrimSpace(string(b)), 10, 64); err == nil && n > 0 {
			have = min(have, n)
		}
	}
	return have
}

// memTotal reads the size of the memory from /proc/meminfo.
func memTotal() (int64, bool) {
	b, err := os.ReadFile("/proc/meminfo")
	if err != nil {
		return 0, false
	}
	for line := range strings.Lines(string(b)) {
		if f := strings.Fields(line); len(f) == 3 && f[0] == "MemTotal:" {
			n, err := strconv.ParseInt(f[1], 10, 64)
			return n << 10, err == nil
		}
	}
	return 0, false
}
