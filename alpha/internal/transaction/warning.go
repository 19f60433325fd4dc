package transaction

import (
	"slices"

	"dragg/internal/fault"
)

// Warn records that the request does something that its sender may not expect, such as cutting a list. If the request or the server is
// strict, it returns an error instead.
func (t *Txn) Warn(warnings ...string) error {
	for _, w := range warnings {
		if t.opts.Strict || t.limits.Strict && !t.opts.IsNested {
			return fault.New(fault.Invalid, "%s (strict makes this warning an error)", w)
		}
		if !slices.Contains(t.warnings, w) {
			t.warnings = append(t.warnings, w)
			t.runner.counts.warnings.Add(1)
		}
	}
	return nil
}

// Warnings returns the distinct warnings of the request so far.
func (t *Txn) Warnings() []string { return t.warnings }
