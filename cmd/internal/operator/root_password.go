package operator

import (
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"dragg/alpha/access"
	"dragg/internal/file"
)

func addPasswordFlags(cmd *cobra.Command, from, to *string) {
	cmd.Flags().StringVar(from, "root-password-file", "", "file with the password of the user groot; default a random password")
	cmd.Flags().StringVar(to, "save-password", "groot-password", "file to which a random password is written")
}

// newRootPassword reads a password from the file from, or writes a random one to a new file. That file is to, unless it exists: it may
// contain the only valid password of this cluster or another one.
func newRootPassword(from, to string) (access.FirstPassword, error) {
	return access.NewRootPassword(from, file.UnusedName(to, "new"))
}

// withPendingPassword adds the file of a random password to the error of a request. The file remains, because the request may have
// succeeded.
func withPendingPassword(err error, p access.FirstPassword) error {
	if p.File == "" {
		return err
	}
	return fmt.Errorf("%w; if the password was changed nevertheless, the new one is in the file %s", err, p.File)
}

// publishPassword renames the file of a random password to the path to, after the cluster has accepted the password. An earlier file there
// gets another name.
func publishPassword(cmd *cobra.Command, p access.FirstPassword, to string) error {
	if p.File == "" {
		return nil
	}
	note := ""
	if p.File != to {
		old, err := file.SetAside(to)
		if err != nil {
			return fmt.Errorf("the new password is in the file %s: %w", p.File, err)
		}
		if err := os.Rename(p.File, to); err != nil {
			return fmt.Errorf("the new password is in the file %s: %w", p.File, err)
		}
		note = fmt.Sprintf(" The earlier file is now %s.", old)
	}
	_, err := fmt.Fprintf(cmd.ErrOrStderr(), "The password of the user groot is in the file %s.%s\n", to, note)
	return err
}
