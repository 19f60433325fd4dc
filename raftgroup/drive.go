package raftgroup

import (
	"context"
	"fmt"
	"slices"
	"time"

	"go.etcd.io/raft/v3/raftpb"
)

// drive is the main loop of a member. It passes ticks, proposals and messages to the stepper, and executes the work that the
// stepper returns.
func (g *Group) drive(ctx context.Context) error {
	ticker := time.NewTicker(g.cfg.TickInterval)
	defer ticker.Stop()
	if err := g.drainReady(false); err != nil { // executes the entries that were committed before the start, including membership changes
		return err
	}
	if g.stepper.isSoleVoter() {
		if err := g.stepper.node.Campaign(); err != nil {
			return err
		}
	}
	for isRepeatable := false; ; {
		if err := g.drainReady(isRepeatable); err != nil {
			return err
		}
		isRepeatable = false
		propose := g.propose
		if g.queue.full() {
			propose = nil // accept no proposals until the machine has applied enough entries
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-ticker.C:
			if err := g.Flush(); err != nil {
				return err
			}
			g.tick()
		case p := <-propose:
			isRepeatable = g.proposeBatch(p)
		case <-g.inbox.notEmpty:
			if err := g.receive(); err != nil {
				return err
			}
		case call := <-g.calls:
			call()
		case <-g.queue.drained:
		}
	}
}

// maxBatchBytes limits the size of the proposals that are written to the disk together.
const maxBatchBytes = 8 << 20

// proposeBatch proposes p. It includes the proposals that arrive shortly after p, so that the disk syncs once for all of them. It reports
// whether all of them are repeatable.
func (g *Group) proposeBatch(p proposal) (isRepeatable bool) {
	bytes := 0
	batch := g.collector.Collect(p, func(p proposal) bool {
		bytes += len(p.cmd)
		return bytes >= maxBatchBytes
	})
	propose := g.stepper.proposeLazy
	if slices.ContainsFunc(batch, func(p proposal) bool { return p.kind != lazyProposal }) {
		propose = g.stepper.propose
	}
	err := propose(entriesOf(g.proposals.node, batch))
	if err == nil {
		g.proposals.recordAppended(batch, g.stepper.view.term)
		return !slices.ContainsFunc(batch, func(p proposal) bool { return p.kind != repeatableProposal })
	}
	for _, p := range batch {
		g.proposals.complete(p.seq, outcome{err: err})
	}
	return false
}

// receive passes the messages from other members to the stepper.
func (g *Group) receive() error {
	for _, m := range g.inbox.take() {
		if m.GetType() == raftpb.MsgApp && len(m.GetEntries()) > 0 && g.queue.full() {
			continue // drop the message as the network might do; the leader sends it again, and more slowly
		}
		covered := uint64(0)
		if m.GetType() == raftpb.MsgSnap {
			covered = g.machine.Durable()
		}
		fetch, err := g.stepper.receive(m, covered)
		if err != nil {
			return err
		}
		if fetch != nil {
			g.queue.put(committedEntry{snapshot: fetch})
		}
	}
	return nil
}

// drainReady executes all work of the stepper. isRepeatable reports that only repeatable proposals have caused it.
func (g *Group) drainReady(isRepeatable bool) error {
	for g.stepper.hasWork() {
		if err := g.processReady(isRepeatable); err != nil {
			return err
		}
	}
	return nil
}

// processReady executes one batch of work from the stepper: it sends messages and writes to the log, in the order that
// durability requires.
func (g *Group) processReady(isRepeatable bool) error {
	w := g.stepper.next()
	if isRepeatable && g.stepper.concernsNobodyElse(w) {
		g.log.Defer(w.rd.HardState, w.rd.Entries)
		commits, err := g.stepper.stored(w)
		if len(commits) > 0 {
			g.queue.put(commits...)
		}
		return err
	}
	g.send(w.sendFirst)
	commits, err := g.store(w)
	if err != nil {
		return err
	}
	g.send(w.sendSynced)
	g.publishChange()
	if len(commits) > 0 {
		g.queue.put(commits...)
	}
	if g.stepper.tail.takeRequested() {
		g.refreshSnapshot()
	}
	return nil
}

// store writes the work to the log, and then reports this to the stepper. It returns the committed entries.
func (g *Group) store(w memberWork) ([]committedEntry, error) {
	if w.checkpoint != nil {
		g.checkpointMu.Lock() // while this is locked, no checkpoint with a lower index can be recorded
		defer g.checkpointMu.Unlock()
		if err := g.log.Restore(*w.checkpoint, w.rd.HardState, w.rd.Entries); err != nil {
			return nil, fmt.Errorf("restarting the Raft log at %d: %w", w.checkpoint.Index, err)
		}
		return g.stepper.stored(w)
	}
	start := g.diskDetector.startSync()
	if err := g.log.Save(w.rd.HardState, w.rd.Entries); err != nil {
		return nil, fmt.Errorf("writing the Raft log: %w", err)
	}
	if w.sync {
		if err := g.log.Sync(); err != nil {
			return nil, fmt.Errorf("syncing the Raft log: %w", err)
		}
	}
	if w.sync || w.rd.MustSync {
		elapsed := time.Since(start)
		g.diskDetector.observe(elapsed)
		g.instruments.syncSeconds.Observe(elapsed.Seconds())
	}
	return g.stepper.stored(w)
}

func (g *Group) send(msgs []*raftpb.Message) {
	if len(msgs) > 0 && g.cfg.Transport != nil {
		g.cfg.Transport.Send(msgs)
	}
}

func (g *Group) tick() {
	g.recordTick()
	g.stepper.tick()
	g.transferIfDiskSlow()
	if g.graceTicks > 0 {
		if g.graceTicks--; g.graceTicks == 0 {
			g.proposals.failUnknown(g.lastLed.term, errLeadershipLost)
		}
	}
	if !g.stepper.isSoleMember() || g.status.Load().Commit != g.stepper.view.commit {
		g.publish()
	}
}

// publishChange updates Status if the leader, the term or the members have changed.
//
// If this member has lost the leadership, the outcome of its proposals is unknown. The proposals wait for electionTicks, because
// the next leader may commit them.
func (g *Group) publishChange() {
	was, now := g.status.Load(), g.stepper.view
	if was.Term == now.term && was.Leader == now.leader && was.IsLeader == now.leading && was.Members == g.stepper.conf {
		return
	}
	if now.leader != 0 && (was.Leader != now.leader || was.Term != now.term) {
		g.instruments.leaderChanges.Add(1)
	}
	if was.IsLeader && (!now.leading || now.term != was.Term) {
		g.lastLed, g.graceTicks = view{term: was.Term}, electionTicks
	}
	g.publish()
	if g.cfg.OnStatus != nil {
		g.cfg.OnStatus(g.Status())
	}
}

func (g *Group) publish() {
	v := g.stepper.view
	g.status.Store(&Status{
		Term: v.term, Leader: v.leader, IsLeader: v.leading, Commit: v.commit, Members: g.stepper.conf, Progress: g.stepper.progress(),
	})
}
