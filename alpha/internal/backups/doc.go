// Package backups is the side of an Alpha in backups, restores and exports. It reads and writes the data of the cluster; the packages
// below load have the formats of the files.
//
// Backups begin with a request of a client, an operation of /admin, or a schedule. A Service has no state, and is safe for concurrent
// use. Package jobs queues the work that /admin starts.
package backups
