// Package zero implements the Zero process, which coordinates the cluster. It runs a Raft group with the state machine of
// package state, the background tasks of the leader, a gRPC service for other nodes and an HTTP service for operators.
//
// The leader leases a range of timestamps in the Raft log and allocates them in memory. It proposes commit requests in batches,
// with one log entry per batch. The state machine decides the transactions when it applies the entry.
//
// All Zeros form one group with one leader. The others reject requests, and cluster.Client retries on the next Zero. A start
// timestamp is returned only after a quorum has confirmed the leadership.
//
// A Server is safe for concurrent use. Each of its parts has its own locks. One goroutine proposes all entries with commit timestamps; see
// commitQueue.
//
// Server implements cluster.Zero, so that an Alpha in the same process can call it directly.
package zero
