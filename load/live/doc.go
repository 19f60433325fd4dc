// Package live loads files into a running cluster through the client API. All loads of files use it: commands, the console and tests.
//
// A load reads its files twice. The first pass changes nothing: it checks all records, and chooses the definitions of new predicates from
// all of their values (see Plan). Then the load applies the schema, writes the keys of graph nodes, and reads the files again.
//
// In the second pass, one goroutine maps external ids to leased uids, and assigns each statement to a worker by its
// subject. Each worker sends its batches one after the other, each in its own transaction. All statements of a subject go to
// the same worker, so concurrent batches never write the same value or edge, and do not conflict without @upsert. Batches that
// fail with a transient error are retried until they succeed.
//
// With a directory for ids, the mapping is written to disk before a statement that uses it is sent. The position up to which
// each file is loaded is saved as batches commit. An interrupted load therefore resumes at that position and never creates a
// graph node twice.
//
// A record that is unreadable or rejected by the server is reported with its file and line. A rejected batch is halved until
// the statement is found. The load then stops or, with Config.SkipErrors, saves the record and continues.
package live
