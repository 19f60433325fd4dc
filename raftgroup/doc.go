// Package raftgroup runs one member of a Raft group. It connects etcd's raft library with a durable log (package raftlog) and a
// state machine (package fsm).
//
// It has two main types:
//
//   - stepper contains the logic. It owns Raft's RawNode and the log in memory. It has no clock, no goroutines and no I/O,
//     so that a simulation can run it directly.
//   - Group runs a stepper with four goroutines. The driver handles ticks, proposals, messages and the log on disk. The
//     applier passes committed entries to the machine and restores Raft snapshots. The checkpointer makes checkpoints. The last
//     goroutine detects a stalled driver.
//
// Messages leave through Config.Transport and enter through Group.Step. Snapshot data is fetched with Config.Fetch, which calls
// WriteSnapshot of another member. The transport must verify that both ends belong to the same cluster and group, and it must
// authenticate them: a member trusts a message that reports its removal.
//
// # Durability
//
// An entry is written and synced before it is acknowledged or applied. Votes and append responses are sent after the sync too.
// A leader sends entries before its own sync, because its disk counts for only one voter; so all disks write in parallel. The
// commit of a membership change is synced before the change takes effect. The only exception is ProposeRepeatable in a group with
// one member.
//
// A checkpoint has three steps: the machine makes its state durable, the log records the checkpoint and syncs, and older log
// segments are deleted. After a crash between two steps, entries are replayed that are already durable. The applier skips them.
//
// # Proposals
//
// Propose returns the machine's result for the command. If the group stops with a proposal in flight, the outcome is unknown
// (fault.Unknown). The package never proposes a command again.
//
// If the member loses the leadership, its proposals wait for some more ticks. They complete with their result if the next
// leader commits them. They fail with ErrNotLeader if an entry of a later term is applied first, because then they were not
// executed. After the wait, the outcome is unknown.
//
// Followers do not answer the notice that an entry is committed. They get none for a command of ProposeLazy; see commit_notices.go.
//
// # Members
//
// All initial members of a group begin their log with the same checkpoint: index 1, term 1, all of them voters. No election is
// needed to create the group. A later member begins with an empty log and no members, and waits for a leader to add it. Its log
// is behind every other log, so it receives a snapshot, which contains the membership. Node ids are never reused.
//
// ChangeMembers accepts any change that Raft's joint consensus can make in one step. A new member is added as a learner. It can
// become a voter after it has stayed close to the leader's log for ten ticks: at most 1000 entries and a tenth of the log
// behind. So no vote depends on a member that still needs a snapshot. Raft silently drops a change if another may be in
// progress; this package detects that and returns an error.
//
// Membership changes take effect on the driver when they are committed, in log order. The entry also passes through the apply
// queue, and the machine receives a command without data, so that its durable index includes the entry. Each checkpoint contains
// the newest membership. After a restart, Raft receives all entries after the checkpoint again, so that later membership changes take
// effect again.
//
// A leader stops sending to a member as soon as its removal is applied, before the member can know of it. Therefore leaders
// notify the removed member for some ticks. Every member that knows of the removal also replies with it when the removed member
// sends a message. A removed voter sends one when it starts an election, a removed learner when it has received no message for
// some time. When the removed member receives the notification, its Run returns ErrRemoved. A member that restarted from a
// checkpoint after the removal does not know of it and cannot reply.
//
// # Snapshots
//
// A member whose log ends before the leader's log begins receives a snapshot. The message contains only the machine's
// descriptor. Before Raft receives the message, the applier fetches the data and restores it durably. No entries are applied in
// the meantime, but the driver continues to answer heartbeats. Then Raft receives the message, the log restarts at the
// snapshot's index, and the member acknowledges it. After a crash in between, or if Raft rejects the snapshot because of a
// newer leader, the machine is ahead of its log. Entries that it contains are not applied again.
//
// A transfer fails if it is interrupted. The machine may keep the received data, also across a restart. The next transfer
// resumes there if the source still has the same state. Therefore the source makes no checkpoint during a transfer and for up
// to a minute after an interrupted one. A source that has restarted, or another leader, offers a different state, which is sent
// from the start. A transfer that outlasts its term still counts: the member acknowledges it to the new leader, which continues
// from there if its log reaches back that far.
//
// A member that fetches a snapshot notifies its leader at every tick, and once if the transfer fails. If the leader receives
// neither for twenty ticks, it considers the snapshot lost and probes the member again. The member cancels the transfer if the
// source sends no data for a hundred ticks.
//
// The leader offers the state of its last checkpoint if its log continues from there and the state includes the newest
// membership change. Otherwise it makes a checkpoint first. Below its checkpoint it keeps Config.RetainedLogBytes of log in
// memory for members that lag a little, and up to four times as much for active members. Config.MaxDeferredLogBytes limits the
// log that accumulates while a transfer delays checkpoints.
//
// # Reads
//
// ReadIndex always contacts a quorum (raft.ReadOnlySafe); it relies on no leases and no clocks. One request is in flight at a
// time, with a unique context. It serves all callers that arrived before it was sent. It is repeated if the leader changes or
// no response arrives, and fails after fifty ticks.
//
// # Stalled disks
//
// A driver that is blocked in a disk call neither receives nor sends messages, so the other members elect another leader.
// Callers of this member would still wait for the disk. Therefore a goroutine watches the driver's ticks. If they stop for some
// seconds and the group has other voters, the member reports no leader and fails its callers. The outcome of its proposals is
// then unknown. Normal operation resumes when the disk call returns.
//
// # Limits
//
// Proposals wait in a channel of 1024, messages in an inbox of 64 MiB, committed entries in a queue of Config.ApplyQueueBytes.
// A full queue never blocks the driver, which must send heartbeats. If the apply queue is full, a leader accepts no proposals.
// A follower drops received entries, as the network might, and its leader slows down.
//
// # Concurrency
//
// All methods of Group are safe for concurrent use. An error of the log or the machine ends Run. The process must then stop,
// because a retried fsync can succeed although data was lost. Group.machineLock and Group.checkpointMu are never held together.
// tail.mu may be acquired while checkpointMu is held.
//
// See Ongaro, Consensus: Bridging Theory and Practice, chapters 3, 4 (membership changes), 6.4 (reads) and 9.6 (pre-vote).
package raftgroup
