package raftgroup

import (
	"errors"
	"fmt"
	"log/slog"
	"slices"

	"dragg/raftgroup/fsm"
	"dragg/raftgroup/raftlog"
	"dragg/storage/keyring"
)

// replayBatch is the number of commands that Replay collects before it applies them. The commands of an entry are always applied
// together.
const replayBatch = 1024

// Replay applies the committed entries of a member's log that the machine does not contain, without joining the group. If the
// member was the only voter since the checkpoint, all entries of its log count as committed. keys is nil if the log is not
// encrypted. No other process may have the log open.
func Replay(dir string, id raftlog.Identity, keys *keyring.Keyring, m fsm.Machine, lg *slog.Logger) error {
	return replay(dir, id, keys, m, false, lg)
}

// ReplayAll is like Replay, but also applies the entries that are not known to be committed. The member must not run again afterwards.
func ReplayAll(dir string, id raftlog.Identity, keys *keyring.Keyring, m fsm.Machine, lg *slog.Logger) error {
	return replay(dir, id, keys, m, true, lg)
}

func replay(dir string, id raftlog.Identity, keys *keyring.Keyring, m fsm.Machine, all bool, lg *slog.Logger) (err error) {
	log, st, err := raftlog.Open(dir, id, keys, lg)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, log.Close()) }()
	upto := st.HardState.GetCommit()
	sole := slices.Equal(st.Checkpoint.ConfState.GetVoters(), []uint64{id.Node}) && !slices.ContainsFunc(st.Entries, isChange)
	if n := len(st.Entries); n > 0 && (sole || all) {
		upto = st.Entries[n-1].GetIndex()
	}
	var cmds []fsm.Command
	apply := func() error {
		if len(cmds) == 0 {
			return nil
		}
		if _, err := m.Apply(cmds); err != nil {
			return fmt.Errorf("applying log entries %d to %d: %w", cmds[0].Index, cmds[len(cmds)-1].Index, err)
		}
		cmds = nil
		return nil
	}
	durable := m.Durable()
	for _, e := range st.Entries {
		if e.GetIndex() > upto {
			break
		}
		if e.GetIndex() <= durable || isChange(e) {
			continue
		}
		if cmds, _, err = appendCommands(cmds, nil, e); err != nil {
			return err
		}
		if len(cmds) >= replayBatch {
			if err := apply(); err != nil {
				return err
			}
		}
	}
	return apply()
}
