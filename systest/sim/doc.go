// Package sim simulates a whole cluster in one goroutine. It runs Zeros, groups of Alphas, clients that transfer money, and
// moves, splits and joins of tablets. At the same time nodes crash, lose unsynced data, lag behind, lose connections and change
// leaders. All random choices derive from one seed, so a failed run can be repeated.
//
// The simulation uses the real state machine of Zero, the real shards, posting lists and mover, and the crash semantics of
// storage/memkv. It replaces the rest: each group has a log on which a majority agrees (package raftgroup has its own
// simulation), the network delays, loses, repeats and blocks calls, and the clock advances to the next event.
//
// Careless clients send a transfer in several requests, as carelessTxn describes. These use the real table of turns and the real shares.
// Logins and HTTP are not simulated; the workload of the same name in package workload has them.
//
// With Plan.Removals, an operator drains and removes nodes and groups during the moves. Each tablet must always belong to a group
// that has members.
//
// Blocking code runs in coroutines. A coroutine yields to the scheduler until its condition holds. Code that blocks, such as
// the mover, therefore runs unchanged.
//
// At the end all faults are healed. The history must then satisfy snapshot isolation, with no acknowledged commit lost and the
// same total balance in every snapshot. All replicas of a group must have the same data, and fsck must report no findings.
// Each part of a predicate must have exactly the accounts in its range of uids.
//
// Reference: the deterministic simulation of FoundationDB (Zhou et al., SIGMOD 2021).
package sim
