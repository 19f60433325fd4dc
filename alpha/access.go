package alpha

import (
	"context"
	"path/filepath"

	"dragg/alpha/access"
	"dragg/protos/pb"
)

// passwordFile is the name of the file with groot's random password, in the data directory.
const passwordFile = "groot-password"

// enableAccess enables access control in a new cluster, if the configuration requires it.
func (n *Node) enableAccess(ctx context.Context) error {
	if !n.cfg.Access {
		return nil
	}
	if state := n.shard.State().Access(); state != nil {
		if !state.Enabled {
			n.lg.Warn("access control stays disabled, because an operator disabled it; enable it with dragg access enable")
		}
		return nil
	}
	first, err := access.NewRootPassword(n.cfg.RootPasswordFile, filepath.Join(n.cfg.Dir, passwordFile))
	if err != nil {
		return err
	}
	if err := n.alterer.ChangeAccess(ctx, &pb.AccessChange{
		Enable: true, Root: &pb.AccessNamespace{RootPassword: first.Hash}, DefaultPassword: first.Default,
	}); err != nil {
		return err // the file stays, because Zero may have made the change
	}
	// Another Alpha may have enabled access control at the same time, with another password.
	if hash, _ := access.RootPassword(n.shard.State().Access(), 0); hash != first.Hash {
		return first.Discard()
	}
	if first.File != "" {
		n.lg.Info("access control enabled; a file contains the random password of the user groot", "file", first.File)
		return nil
	}
	n.lg.Info("access control enabled")
	return nil
}
