package main

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
)

var (
	// nodePrograms are links to dragg, which then runs only the node with their name.
	nodePrograms = []string{"zero", "alpha"}
	shells       = []string{"bash", "zsh", "fish"}
)

// collectExtras finds the pages of the manual, and lets program write its completion scripts to r.scratch.
func (r *release) collectExtras(ctx context.Context, program string) error {
	for _, shell := range shells {
		script, err := exec.CommandContext(ctx, program, "completion", shell).Output()
		if err == nil {
			err = os.WriteFile(r.completion(shell), script, 0o600)
		}
		if err != nil {
			return fmt.Errorf("completion for %s: %w", shell, err)
		}
	}
	r.manual = []string{"ARCHITECTURE.md", "CHANGELOG.md"}
	return filepath.WalkDir("docs", func(name string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			r.manual = append(r.manual, name)
		}
		return err
	})
}

// completion returns the path of the completion script for a shell.
func (r *release) completion(shell string) string { return filepath.Join(r.scratch, "dragg."+shell) }
