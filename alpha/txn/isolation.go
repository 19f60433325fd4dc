package txn

import "dragg/alpha/internal/transaction"

// Isolation is the isolation level of a transaction. The first request of the transaction chooses it.
type Isolation = transaction.Isolation

// The isolation levels.
const (
	DefaultIsolation  = transaction.DefaultIsolation  // for a request, the level of the server; for a server, SnapshotIsolation
	SnapshotIsolation = transaction.SnapshotIsolation // only writes conflict
	Serializable      = transaction.Serializable      // a transaction that writes commits only if nothing that it has read was changed
)

// IsolationWord is the name of the request parameter for Options.Isolation.
const IsolationWord = "isolation"

// ParseIsolation returns the level with the given name, or DefaultIsolation for "".
func ParseIsolation(name string) (Isolation, error) { return transaction.ParseIsolation(name) }
