package admin

import (
	"log/slog"
	"net"

	"dragg/internal/audit"
	"dragg/internal/fault"
	"dragg/internal/rpc"
)

// Auditor records administrative requests in the audit log and, with more details, in the ordinary log.
type Auditor struct {
	Log    *audit.Log
	Logger *slog.Logger
}

// Do executes an administrative request and records its outcome. If the audit log cannot be written, Do refuses the request.
// execute also returns attributes for the ordinary log, which must not contain secrets.
func (a Auditor) Do(e audit.Event, execute func() (details []any, err error)) error {
	if err := a.Log.Check(); err != nil {
		return fault.New(fault.Unavailable, "administrative requests are refused: %w", err)
	}
	more, err := execute()
	details := append(logAttrs(e), more...)
	if err != nil {
		a.Logger.Warn("administrative request failed", append(details, "outcome", fault.ClassOf(err).String(), "err", err)...)
	} else {
		a.Logger.Info("administrative request executed", append(details, "outcome", audit.Done)...)
	}
	if failed := a.Log.Record(e, err); failed != nil {
		a.Logger.Error("an administrative request is missing in the audit log", "what", e.What, "err", failed)
	}
	return err
}

// logAttrs returns the non-empty fields of an event as attributes for the ordinary log.
func logAttrs(e audit.Event) []any {
	attrs := []any{"what", e.What}
	for _, a := range []struct{ name, value string }{{"on", e.On}, {"user", e.User}, {"from", e.From}} {
		if a.value != "" {
			attrs = append(attrs, a.name, a.value)
		}
	}
	return attrs
}

// isLocalAddr reports whether remote is a loopback address.
func isLocalAddr(remote string) bool { return net.ParseIP(rpc.HostOf(remote)).IsLoopback() }
