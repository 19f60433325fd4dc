// Command dist builds the files of a release from the current commit: archives for each system, packages for Debian and Red Hat,
// container images, a Helm chart, a list of the modules in the program, and checksums. It needs only Go and git. Two builds of the same
// commit are equal.
//
// dist [-out DIR] [-program FILE] [-version VERSION]
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"time"
)

func main() {
	r := &release{}
	flag.StringVar(&r.out, "out", "dist", "directory for the files")
	flag.StringVar(&r.program, "program", "", "package this program for the present system, without an image, and build no other")
	flag.StringVar(&r.version, "version", "", "version of the packages; default the one that the program prints")
	flag.Parse()
	if err := r.run(context.Background()); err != nil {
		fmt.Fprintln(os.Stderr, "dist:", err)
		os.Exit(1)
	}
}

// release is the release that the command builds.
type release struct {
	out, program, version string
	time                  time.Time // of the commit; all files have it
	scratch               string    // temporary directory
	manual                []string  // paths of its pages and pictures
}

// target is a system that the program runs on.
type target struct{ system, arch string }

func (t target) String() string { return t.system + "-" + t.arch }

func (r *release) run(ctx context.Context) error {
	out, err := exec.CommandContext(ctx, "git", "log", "-1", "--format=%ct").Output()
	if err != nil {
		return fmt.Errorf("reading the time of the commit: %w", err)
	}
	seconds, err := strconv.ParseInt(strings.TrimSpace(string(out)), 10, 64)
	if err != nil {
		return err
	}
	r.time = time.Unix(seconds, 0).UTC()
	if err := os.MkdirAll(r.out, 0o755); err != nil {
		return err
	}
	host := target{runtime.GOOS, runtime.GOARCH}
	programs := map[target]string{host: r.program}
	if r.scratch, err = os.MkdirTemp("", "dragg-dist"); err != nil {
		return err
	}
	defer os.RemoveAll(r.scratch) //nolint:errcheck // after an error, the system removes the temporary directory later
	if r.program == "" {
		for _, t := range []target{
			{"linux", "amd64"}, {"linux", "arm64"}, {"darwin", "amd64"}, {"darwin", "arm64"}, {"windows", "amd64"}, {"windows", "arm64"},
		} {
			fmt.Println("building for", t)
			if programs[t], err = build(ctx, r.scratch, t); err != nil {
				return err
			}
		}
	}
	if r.version == "" {
		out, err := exec.CommandContext(ctx, programs[host], "version").Output()
		if err != nil {
			return fmt.Errorf("running %s: %w", programs[host], err)
		}
		r.version, _, _ = strings.Cut(strings.TrimPrefix(strings.TrimSpace(string(out)), "dragg v"), "-")
	}
	if err := r.collectExtras(ctx, programs[host]); err != nil {
		return err
	}
	for t, program := range programs {
		if err := r.archive(t, program); err != nil {
			return err
		}
		if t.system != "linux" {
			continue
		}
		if err := r.packages(t, program); err != nil {
			return err
		}
		if r.program != "" {
			continue // a given program may need shared libraries, which the image lacks
		}
		if err := r.image(t, program); err != nil {
			return err
		}
	}
	if err := r.chart(); err != nil {
		return err
	}
	if err := r.modules(programs[host]); err != nil {
		return err
	}
	return r.checksums()
}

// build compiles the program for a system.
func build(ctx context.Context, dir string, t target) (program string, err error) {
	program = filepath.Join(dir, t.String(), "dragg")
	if t.system == "windows" {
		program += ".exe"
	}
	cmd := exec.CommandContext(ctx, "go", "build", "-trimpath", "-ldflags=-s -w", "-o", program, "./cmd/dragg")
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0", "GOOS="+t.system, "GOARCH="+t.arch)
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	return program, cmd.Run()
}

// name returns the path of a file of the release.
func (r *release) name(suffix string) string { return filepath.Join(r.out, "dragg-"+r.version+suffix) }
