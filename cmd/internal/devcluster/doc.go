// Package devcluster implements dragg up, which runs a database in one process, or supervises the processes of a cluster or of
// several sites on this machine.
package devcluster
