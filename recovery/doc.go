// Package recovery reads the data of a cluster that can no longer run, from the directories that are left of its nodes.
//
// For each group, it takes the replica with the newest Raft log, and applies the whole log to a copy of its directory. Entries that
// were never committed do no harm: their changes stay pending unless Zero has decided them. If the directories of a majority of the
// group are left, that log has every committed entry. Only then are Zero's undelivered decisions applied, because a decision without
// all changes of its transaction would commit a part of it.
//
// The result is a source for package backup. The directories are never changed.
package recovery
