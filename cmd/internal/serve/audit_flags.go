package serve

import (
	"fmt"
	"log/slog"
	"path/filepath"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/spf13/pflag"

	"dragg/internal/audit"
	"dragg/internal/metrics"
)

// auditFlags are the flags of a server's audit log.
type auditFlags struct {
	dir      string
	requests bool
	days     int

	log    *audit.Log // set by open
	failed atomic.Int64
}

func (f *auditFlags) add(flags *pflag.FlagSet) {
	flags.StringVar(&f.dir, "audit", "", "directory of the audit log; default the directory audit in --data")
	flags.BoolVar(&f.requests, "audit-requests", false, "record every client request in the audit log, with its user and predicates")
	flags.IntVar(&f.days, "audit-days", 0, "days after which old files of the audit log are deleted; 0 keeps them")
}

// maxAuditDays is a number of days that fits into a time.Duration. An overflow would delete recent files.
const maxAuditDays = 100_000

// open opens the audit log in the directory that the flag names, by default in the data directory. node is the server's address
// for other nodes.
func (f *auditFlags) open(data, node string, lg *slog.Logger) (err error) {
	if f.days < 0 {
		return fmt.Errorf("--audit-days %d: must not be negative", f.days)
	}
	dir := f.dir
	if dir == "" {
		dir = filepath.Join(data, "audit")
	}
	days := min(f.days, maxAuditDays)
	f.log, err = audit.Open(dir, audit.Options{
		Node: node, MaxAge: time.Duration(days) * 24 * time.Hour, Logger: lg, Failed: func() { f.failed.Add(1) },
	})
	return err
}

// args returns the arguments that give a node of a local cluster the same settings. name is the name of the node.
func (f *auditFlags) args(name string) []string {
	args := []string{"--audit-days", strconv.Itoa(f.days)}
	if f.requests {
		args = append(args, "--audit-requests")
	}
	if f.dir != "" {
		args = append(args, "--audit", filepath.Join(f.dir, name))
	}
	return args
}

// register adds the metric of the audit log.
func (f *auditFlags) register(r *metrics.Registry) error {
	s := metrics.NewSet(nil)
	s.Counter("dragg_audit_failures_total", "Failed writes to the audit log.", func() float64 { return float64(f.failed.Load()) })
	return r.Register(s)
}
