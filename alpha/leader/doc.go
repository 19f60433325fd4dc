// Package leader performs the duties of a group's leader.
//
// While this member leads, a Leader replicates Zero's event stream to the group and acknowledges it, aborts idle transactions,
// adjusts the members of the Raft group to those in Zero, receives tablets that move to the group, reports the state of the group
// to Zero, and compares the replicas. The leader of the first group also runs the feeds, the scheduled backups and the exchange of
// changes with other sites.
//
// Each duty runs on its own goroutine. The duties start when every entry of earlier terms is applied, and stop when the term ends.
// Only ReportSamples runs on every member.
package leader
