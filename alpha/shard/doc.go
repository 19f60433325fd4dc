// Package shard implements the replicated state of a group on one replica: the group's tablets, their schema, the pending
// transactions and the posting lists. Shard implements fsm.Machine for the group's Raft log, and Reader implements task.Runner
// for queries. A Writer proposes the entries of the log.
//
// # Log entries
//
// Most log entries are prewrites, chunks of moving tablets and events of Zero's event stream. A prewrite holds the derived changes
// of a transaction, which stay pending under its start timestamp. Apply refuses a prewrite that was derived under an old epoch of a
// tablet. The events are decisions, and changes of tablets, types, members, access control and sites. The watermark arrives with
// them. A commit stores the pending changes at the commit timestamp. Counts are derived at that moment, in log order.
//
// # Reading
//
// State is an immutable value behind an atomic pointer, so that readers need no lock. A reader first waits until the watermark
// has reached every commit that its snapshot may contain.
//
// # Durability
//
// The engine is written without sync. A checkpoint syncs the engine, writes the replica's record (applied index, tablets, pending
// transactions) and syncs again. Until then the log is kept, and a restart replays it. A replay writes the same bytes at the same
// timestamps.
//
// # Raft snapshots
//
// A Raft snapshot is a capture of the state between two batches. It selects the versions between the horizon and the watermark,
// and streams them while Apply continues. Restore fills a second store and then replaces the old one (transfer.go). If the stream
// breaks, that store keeps the data up to a resume point, and the next transfer continues there (resume_point.go, load.go). Each
// replica tracks on its own which index builds are complete (local.go).
//
// # Concurrency
//
// Apply and Restore run on one goroutine. Everything else may be called concurrently. Readers of the engine outside of Apply
// pass the gate, which Restore closes while it replaces the store. Lock order: the transaction's lock in pendingTxns.locks,
// recorder.mu, logState.mu, and then one of the other locks. Readers never need logState.mu, so a full disk, which delays Apply, does not
// delay them.
package shard
