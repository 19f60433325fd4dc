package devcluster

import (
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"

	"dragg/alpha"
	"dragg/cmd/internal/serve"
	"dragg/fsck"
	"dragg/protos/pb"
)

// storedState returns the newest state in the directories of stopped Zeros, or nil if there is none. It skips directories that it cannot
// read, because their Zeros report the reason when they start. Unlike a request to a running Zero, this needs no credentials.
func storedState(zeros []*localNode, keyFile string, lg *slog.Logger) (newest *pb.ZeroState) {
	for _, n := range zeros {
		if !serve.Contains(n.dir, "wal") {
			continue
		}
		st, err := readState(n.dir, keyFile, lg)
		if err != nil {
			lg.Debug("cannot read the state of a Zero", "node", n.name, "err", err)
		} else if st.Applied >= newest.GetApplied() {
			newest = st
		}
	}
	return newest
}

func readState(dir, keyFile string, lg *slog.Logger) (st *pb.ZeroState, err error) {
	lock, err := serve.LockDir("--data", dir)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, lock.Release()) }()
	z, err := fsck.OpenZero(dir, keyFile, lg)
	if err != nil {
		return nil, err
	}
	return z.Inspect(0), nil
}

// checkMembers returns an error if the nodes no longer match the members in st, as after a replacement. A Zero would then fail to start,
// and a new Alpha would form another group. st is nil for a new cluster.
func checkMembers(st *pb.ZeroState, zeros, alphas []*localNode) error {
	var lost []*localNode
	for i, n := range zeros {
		isThis := func(m *pb.Member) bool { return m.Group == 0 && m.Id == uint64(i+1) }
		hadLog := slices.ContainsFunc(st.GetMembers(), func(m *pb.Member) bool { return isThis(m) && m.Started })
		if slices.ContainsFunc(st.GetRemoved(), isThis) || hadLog && !serve.Contains(n.dir, "wal") {
			lost = append(lost, n)
		}
	}
	empty := slices.DeleteFunc(slices.Clone(alphas), func(n *localNode) bool { // an Alpha has the file join while it joins
		return serve.Contains(n.dir, "wal") || serve.Contains(n.dir, "join") || serve.Contains(n.dir, alpha.StoreDir)
	})
	voters := 0
	for _, m := range st.GetMembers() {
		if m.Group != 0 && !m.Learner {
			voters++
		}
	}
	others := slices.DeleteFunc(slices.Concat(zeros, alphas), func(n *localNode) bool {
		return slices.Contains(lost, n) || slices.Contains(empty, n)
	})
	switch {
	case len(lost) > 0:
		return fmt.Errorf("%s was removed from the cluster or has lost its data, and dragg up cannot run a Zero with another number.\n"+
			"From now on, start each node in its own terminal: those that you have added, and these:%s", lost[0].name, commandsOf(others))
	case len(empty) > 0 && voters+len(empty) > len(alphas):
		return fmt.Errorf("%s has no data, and a new Alpha would form another group, because the cluster already has %d voting Alphas.\n"+
			"If you have added an Alpha in its place, stop it, move its directory to %s, and run dragg up again.\n"+
			"Otherwise, first remove the lost Alpha with dragg cluster remove, while these nodes run:%s",
			empty[0].name, voters, empty[0].dir, commandsOf(others))
	}
	return nil
}

// commandsOf returns the commands that start nodes. Each is on a new line.
func commandsOf(nodes []*localNode) string {
	var b strings.Builder
	for _, n := range nodes {
		b.WriteString("\n  " + n.command())
	}
	return b.String()
}
