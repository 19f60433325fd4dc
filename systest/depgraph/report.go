package depgraph

import (
	"fmt"

	"dragg/systest/history"
)

// Kind is the name of a kind of violation. The suffix "-process" or "-realtime" marks a cycle that depends on the order within
// a session or on real time.
type Kind = history.Kind

// Kinds of violations.
const (
	// G0 is a cycle of overwrites.
	G0 Kind = "G0"
	// G1a is a read of a value written by an aborted transaction.
	G1a Kind = "G1a"
	// G1b is a read of a value that its writer replaced before it committed.
	G1b Kind = "G1b"
	// G1c is a cycle of overwrites and reads.
	G1c Kind = "G1c"
	// GSingle is a cycle with one anti-dependency (read skew).
	GSingle Kind = "G-single"
	// GNonadjacent is a cycle with several anti-dependencies, none of them adjacent (long fork).
	GNonadjacent Kind = "G-nonadjacent"
	// G2Item is a cycle with adjacent anti-dependencies, none of them of a search (write skew). Snapshot isolation permits it.
	G2Item Kind = "G2-item"
	// G2 is a cycle with adjacent anti-dependencies that needs the anti-dependency of a search (phantom). Snapshot isolation permits it.
	G2 Kind = "G2"
	// WrongMatch is a search whose result for a row agrees with no version that it can have seen.
	WrongMatch Kind = "wrong-match"
	// Internal is a read that contradicts earlier reads or writes of the same transaction.
	Internal Kind = "internal"
	// LostUpdate is a pair of transactions that read the same version and both replaced it.
	LostUpdate Kind = "lost-update"
	// DuplicateElements is a value that occurs twice in a list.
	DuplicateElements Kind = "duplicate-elements"
	// IncompatibleOrder is a pair of reads of a list, neither of which is a prefix of the other.
	IncompatibleOrder Kind = "incompatible-order"
	// CyclicVersions is a register whose versions have no consistent order.
	CyclicVersions Kind = "cyclic-versions"
	// FutureRead is a read of a value that the same transaction wrote only later.
	FutureRead Kind = "future-read"
	// LostAppend is an acknowledged append that is in no read, although a read began after the acknowledgement.
	LostAppend Kind = "lost-append"
	// UnwrittenRead is a read of a value that no transaction wrote.
	UnwrittenRead Kind = "unwritten-read"
)

// Suffixes of cycles that depend on sessions or real time.
const (
	inSession  Kind = "-process"
	inRealTime Kind = "-realtime"
)

// Violation is one violation. Its transactions are indexes into the history.
type Violation = history.Violation

// Report is the result of a check.
type Report struct {
	history.Findings
	// Committed is the number of transactions that are known to have committed. Seen is the number of those whose outcome was
	// unknown to the client.
	Committed, Seen int
	// Edges is the number of inferred dependencies.
	Edges int
	// Skews and Phantoms are the numbers of groups of transactions that are not serializable, but permitted by snapshot isolation. A group
	// counts as a phantom only if it has no write skew. If a long history under snapshot isolation has neither, the workload does not test
	// enough.
	Skews, Phantoms int
}

// String formats the report.
func (r *Report) String() string {
	return fmt.Sprintf("%d committed (%d with an unknown outcome), %d edges, %d write skews, %d phantoms: %s",
		r.Committed, r.Seen, r.Edges, r.Skews, r.Phantoms, &r.Findings)
}
