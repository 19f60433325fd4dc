package transaction

import (
	"fmt"
	"strings"
)

// Isolation is the isolation level of a transaction. The first request of the transaction chooses it.
type Isolation uint8

// The isolation levels.
const (
	DefaultIsolation  Isolation = iota // for a request, the level of the server; for a server, SnapshotIsolation
	SnapshotIsolation                  // only writes conflict
	Serializable                       // a transaction that writes commits only if nothing that it has read was changed
)

// ParseIsolation returns the level with the given name, or DefaultIsolation for "".
func ParseIsolation(name string) (Isolation, error) {
	switch strings.ToLower(name) {
	case "":
		return DefaultIsolation, nil
	case "snapshot":
		return SnapshotIsolation, nil
	case "serializable":
		return Serializable, nil
	}
	return 0, fmt.Errorf("isolation=%q must be snapshot or serializable", name)
}

// String returns the name of the level, or "" for DefaultIsolation.
func (i Isolation) String() string { return [...]string{"", "snapshot", "serializable"}[i] }

// Set sets the level by its name, as the value of a flag.
func (i *Isolation) Set(name string) (err error) {
	*i, err = ParseIsolation(name)
	return err
}

// Type names the value of a flag.
func (*Isolation) Type() string { return "level" }
