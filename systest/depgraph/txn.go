package depgraph

import (
	"fmt"
	"time"

	"dragg/systest/history"
)

// Txn is one transaction as seen by its client.
type Txn struct {
	// Process identifies the client, which runs one transaction at a time.
	Process int `json:"process"`
	// Invoke and Return are the real time since the start of the history. Invoke precedes the first request, and Return follows
	// the last response.
	Invoke time.Duration `json:"invoke"`
	Return time.Duration `json:"return"`
	// Outcome is the outcome as reported to the client.
	Outcome history.Outcome `json:"outcome"`
	// Ops are the steps in order.
	Ops []Op `json:"ops,omitempty"`
}

// Op is one step of a transaction.
type Op struct {
	Does Act    `json:"f"`
	Key  string `json:"k"`
	// Value is the value that was appended, written or read from a register. A read of 0 means that the register was empty;
	// written values must not be 0.
	Value int64 `json:"v,omitempty"`
	// List is the result of a read of a list.
	List []int64 `json:"l,omitempty"`
	// State is the state that a write gives to a row. A row in state 0 does not exist, like a row that was never written.
	State int `json:"s,omitempty"`
	// Min and Max are the inclusive range of states that a search matches. Min is at least 1.
	Min int `json:"min,omitempty"`
	Max int `json:"max,omitempty"`
	// Found contains the keys of the rows that a search returned.
	Found []string `json:"found,omitempty"`
}

// Act is the operation of a step.
type Act string

// The operations that a step of a transaction can have.
const (
	// Read reads a list or register.
	Read Act = "r"
	// Append appends a value to a list.
	Append Act = "a"
	// Write replaces the value of a register.
	Write Act = "w"
	// Search finds rows by their state. Its key names a table, whose rows are the registers with the keys "table/row". A transaction must
	// read a row before it writes it, so that the versions have a known order.
	Search Act = "s"
)

// matches reports whether a search returns a row in the given state.
func (o *Op) matches(state int) bool { return o.Min <= state && state <= o.Max }

// String formats the step.
func (o Op) String() string {
	switch {
	case o.Does == Search:
		return fmt.Sprintf("s %s %d-%d %v", o.Key, o.Min, o.Max, o.Found)
	case o.State != 0:
		return fmt.Sprintf("%s %s %d state %d", o.Does, o.Key, o.Value, o.State)
	case o.Does != Read:
		return fmt.Sprintf("%s %s %d", o.Does, o.Key, o.Value)
	case o.Value == 0: // a list or an empty register
		return fmt.Sprintf("r %s %v", o.Key, o.List)
	}
	return fmt.Sprintf("r %s %d", o.Key, o.Value)
}
