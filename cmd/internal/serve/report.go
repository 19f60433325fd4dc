package serve

import (
	"context"
	"fmt"
	"os"
	"time"

	"github.com/spf13/pflag"
)

// readyPoll is the interval at which a node checks whether it is ready.
const readyPoll = 20 * time.Millisecond

// PollUntil calls ready repeatedly until it returns true. It returns the error of ctx if that ends first.
func PollUntil(ctx context.Context, ready func() bool) error {
	ticker := time.NewTicker(readyPoll)
	defer ticker.Stop()
	for !ready() {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-ticker.C:
		}
	}
	return nil
}

// reporter sends reports from a node of a local cluster to its parent process. The zero value has no parent process and does
// nothing.
type reporter struct {
	fd   uint
	file *os.File // without this reference, the garbage collector would close the file
}

// Add adds the flag with which the parent process passes the file descriptor of its pipe.
func (r *reporter) Add(flags *pflag.FlagSet) {
	flags.UintVar(&r.fd, "report-fd", 0, "file descriptor for progress reports to the parent process")
	flags.Lookup("report-fd").Hidden = true
}

// report sends a line to the parent process. It ignores errors, because the node must continue even if its parent no longer
// reads.
func (r *reporter) report(line string) {
	if r.fd == 0 {
		return
	}
	if r.file == nil {
		r.file = os.NewFile(uintptr(r.fd), "parent")
	}
	_, _ = fmt.Fprintln(r.file, line)
}

// Reports with which a node informs its parent process about its start.
const (
	ReportJoined = "joined" // followed by a space and the group of the Alpha
	ReportReady  = "ready"
)
