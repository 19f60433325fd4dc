package operator

import (
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"dragg/cmd/internal/cli"
	"dragg/cmd/internal/serve"
	"dragg/internal/file"
	"dragg/storage/keyring"
)

// Key returns the command for encryption keys.
func Key() *cobra.Command {
	cmd := &cobra.Command{
		Use: "key", Short: "Replace the key of encrypted data", Args: cobra.NoArgs, RunE: cli.ShowHelp,
		FParseErrWhitelist: cobra.FParseErrWhitelist{UnknownFlags: true},
	}
	cmd.AddCommand(keyRotate())
	return cmd
}

func keyRotate() *cobra.Command {
	var dir, oldFile, newFile string
	cmd := &cobra.Command{
		Use: "rotate", Short: "Replace the key of a node, which may be running", Args: cobra.NoArgs,
		Long: "rotate encrypts the file \"keys\" in the data directory with a new key. The data itself does not change, because this file\n" +
			"contains its keys. The node can run: it needs the new key when it starts the next time.\n\n" +
			"Backups keep their key. To replace it too, run the command with their directory as --data.",
		Example: "  openssl rand -hex 32 > new.key\n  dragg key rotate --data ./data --encryption-key old.key --new-key new.key",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if oldFile == "" || newFile == "" {
				return errors.New("specify the current key with --encryption-key and the new one with --new-key")
			}
			return rotateKeys(dir, oldFile, newFile, cmd.OutOrStdout())
		},
	}
	f := cmd.Flags()
	f.StringVarP(&dir, "data", "d", "data", "data directory of a server, or directory of backups")
	cli.AddKeyFile(f, &oldFile)
	f.StringVar(&newFile, "new-key", "", "file with the new key")
	return cli.Configurable(cmd)
}

// rotateKeys replaces the encryption key of the node in dir, and of all nodes in its subdirectories. After an error, rotateKeys
// can be called again.
func rotateKeys(dir, oldFile, newFile string, out io.Writer) error {
	candidates, err := file.Glob(dir, "*")
	if err != nil {
		return err
	}
	// Another subdirectory with keys can be a destination of backups, whose key is the user's choice.
	candidates = slices.DeleteFunc(candidates, func(c string) bool { return !serve.Contains(c, "wal") && hasBackups(c) })
	dirs := slices.DeleteFunc(append(candidates, filepath.Clean(dir)), func(c string) bool { return !serve.Contains(c, keyring.FileName) })
	if len(dirs) == 0 {
		return fmt.Errorf("--data: there is no encrypted data in %s", dir)
	}
	for _, d := range dirs {
		changed, err := keyring.Rotate(d, oldFile, newFile)
		if err != nil {
			return err
		}
		text := "%s needs the key %s from the next start on\n"
		if !changed {
			text = "%s already needs the key %s\n"
		} else if !serve.Contains(d, "wal") && hasBackups(d) {
			text = "%s needs the key %s from now on\n"
		}
		if _, err := fmt.Fprintf(out, text, d, newFile); err != nil {
			return err
		}
	}
	return nil
}

// hasBackups reports whether dir contains a full backup.
func hasBackups(dir string) bool {
	full, _ := file.Glob(dir, "[0-9]*-full") // what cannot be listed has no keys to replace either
	return len(full) > 0
}
