package devcluster

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"golang.org/x/sync/errgroup"

	"dragg/cmd/internal/cli"
	"dragg/cmd/internal/serve"
)

// localNode is one process of a local cluster.
type localNode struct {
	name      string
	dir       string // data directory; only set for the nodes of a cluster
	args      []string
	addresses []string // addresses of the node's ports
	env       []string // additional environment variables
	bolt      string   // address for Bolt; "" if there is none

	cmd    *exec.Cmd
	output *prefixWriter
	joined chan struct{} // closed when the node has joined the cluster
	group  string        // number of an Alpha's group; set before joined is closed
	ready  chan struct{} // closed when the node serves on its ports
	done   chan struct{} // closed when the process has ended
	err    error         // error of the ended process; set before done is closed
}

// boltColumn returns the end of the node's line in the list of addresses.
func (n *localNode) boltColumn() string {
	if n.bolt == "" {
		return ""
	}
	return "  Bolt " + n.bolt
}

// firstExtraFile is the file descriptor that the first file in exec.Cmd.ExtraFiles has in the child process.
const firstExtraFile = 3

// start starts the process. The process reports through a pipe when it has joined and when it is ready. Connecting to its ports
// would not suffice, because another process may be using them.
func (n *localNode) start(out *lineMux) error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	reports, inherited, err := os.Pipe()
	if err != nil {
		return err
	}
	n.cmd = exec.Command(self, append([]string{n.args[0], fmt.Sprintf("--report-fd=%d", firstExtraFile)}, n.args[1:]...)...)
	n.cmd.SysProcAttr = childAttributes()
	n.cmd.ExtraFiles = []*os.File{inherited}
	n.cmd.Env = append(cli.WithoutSettings(os.Environ()), n.env...)
	n.output = out.of(n.name)
	n.cmd.Stdout, n.cmd.Stderr = n.output, n.output
	err = errors.Join(n.cmd.Start(), inherited.Close())
	if err != nil {
		return errors.Join(fmt.Errorf("starting %s: %w", n.name, err), reports.Close())
	}
	n.joined, n.ready, n.done = make(chan struct{}), make(chan struct{}), make(chan struct{})
	go n.listen(reports) // this goroutine ends with the process
	go func() {          // this goroutine ends with the process
		n.err = n.cmd.Wait()
		close(n.done)
	}()
	return nil
}

// listen reads the reports of the process, and closes the channel for each of them.
func (n *localNode) listen(reports *os.File) {
	defer func() { _ = reports.Close() }() // an error does not matter, because the file is only read
	for s := bufio.NewScanner(reports); s.Scan(); {
		switch report, group, _ := strings.Cut(s.Text(), " "); report {
		case serve.ReportJoined:
			n.group = group
			close(n.joined)
		case serve.ReportReady:
			close(n.ready)
		}
	}
}

// await waits until the channel reported is closed. If the process ends before that, await returns an error with the last
// output line of the process.
func (n *localNode) await(ctx context.Context, reported <-chan struct{}) error {
	select {
	case <-reported:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	case <-n.done:
		return fmt.Errorf("%s ended before it was ready (%v): %s", n.name, n.err, n.output.last)
	}
}

// command returns the shell command that starts the node again.
func (n *localNode) command() string {
	self, err := os.Executable()
	if err != nil {
		self = "dragg"
	}
	words := append(slices.Clone(n.env), shellQuote(self))
	for _, a := range n.args {
		words = append(words, shellQuote(a))
	}
	return strings.Join(words, " ")
}

// shellQuote quotes a word for a shell if this is necessary.
func shellQuote(word string) string {
	plain := func(r rune) bool {
		return 'a' <= r && r <= 'z' || 'A' <= r && r <= 'Z' || '0' <= r && r <= '9' || strings.ContainsRune("-_=./:,@%+", r)
	}
	if word != "" && strings.TrimFunc(word, plain) == "" {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}

// localStopTimeout is the time after which a node that does not stop is killed.
const localStopTimeout = 10 * time.Second

// stopNodes stops all processes concurrently. It sends them an interrupt signal, like Ctrl-C.
func stopNodes(nodes []*localNode) error {
	var eg errgroup.Group
	for _, n := range nodes {
		if n.done == nil {
			continue
		}
		eg.Go(func() error {
			if err := n.cmd.Process.Signal(syscall.SIGINT); err != nil && !errors.Is(err, os.ErrProcessDone) {
				return err
			}
			select {
			case <-n.done:
				return nil
			case <-time.After(localStopTimeout):
				return errors.Join(fmt.Errorf("%s did not stop in time", n.name), n.cmd.Process.Kill())
			}
		})
	}
	return eg.Wait()
}

// lineMux writes the output lines of several processes to one writer. Each line begins with the name of its process.
type lineMux struct {
	mu sync.Mutex
	to io.Writer // guarded by mu
}

func (l *lineMux) of(name string) *prefixWriter { return &prefixWriter{lines: l, name: name} }

// prefixWriter receives the output of one process for a lineMux.
type prefixWriter struct {
	lines *lineMux
	name  string
	rest  string // incomplete last line
	last  string // last line with text, for errors
}

// Write implements io.Writer.
func (s *prefixWriter) Write(p []byte) (int, error) {
	s.rest += string(p)
	for {
		line, rest, ok := strings.Cut(s.rest, "\n")
		if !ok {
			return len(p), nil
		}
		s.rest = rest
		if strings.TrimSpace(line) != "" {
			s.last = line
		}
		s.lines.mu.Lock()
		_, err := fmt.Fprintf(s.lines.to, "%-8s %s\n", s.name, line)
		s.lines.mu.Unlock()
		if err != nil {
			return 0, err
		}
	}
}
