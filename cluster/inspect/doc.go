// Package inspect prints the stored data of one node for debugging: posting lists with all their versions, entries of the Raft
// log, and the state of a replica or of Zero. `dragg debug` uses it for a stopped node, and the HTTP endpoints under /debug for
// a running one. Both print the same text for the same data.
//
// Every function only reads. The output is limited, so that a request does not disturb a running node. It never contains
// secrets that sign tokens, and contains passwords only as hashes.
//
// If data is damaged, the output describes the damage and continues.
package inspect
