// Package posting stores the data of tablets as posting lists, and derives index, reverse and count keys.
//
// A posting list is the content of one key: the edges of a graph node, its values, or the subjects of an index token. Its
// elements are 64-bit numbers in ascending order, which are uids or value ids. An element may have a payload: a value or
// the facets of an edge. Without payloads, a list is a plain [uidset.Set].
//
// On disk, a version of a key is either complete, so that readers ignore older versions, or contains the changes of one commit.
// A reader merges the changes with the last complete version. Rollups in the background replace them by a new complete version,
// and split large lists into parts.
//
// The keys of former values stay until the horizon passes them. Readers record long runs of them as gaps in memory, which later readers
// skip; see gaps.go.
//
// Main types:
//
//   - [Store] holds the lists of a replica in an engine and a cache.
//   - [View] is a snapshot of the store at a read timestamp, including a transaction's own [Pending] changes.
//   - [List] is one list in a view.
//   - [Rows] and [View.EachRow] read the lists of many graph nodes from stripes: dense copies of 1,024 consecutive lists.
//     [View.RowBatch] reads those of a few from the stripes that are in memory, and [Store.Warm] loads those that it has missed.
//   - [Deriver] converts edges into pending changes of data, reverse and index keys, and computes the conflict keys.
//   - [Committer] stores pending changes at their commit timestamp, and derives the keys of @count, in log order.
//   - [Store.BuildIndex] derives keys from existing data.
//
// The packages below it do not depend on the store:
//
//   - posting/keys defines the format of the keys.
//   - posting/record encodes and decodes the stored versions of a list.
//   - posting/uidset implements sets of uids.
//   - posting/mvcc holds the recent versions of a list in memory.
//   - posting/cache keeps lists in memory and updates them at commit.
//   - posting/vectorcode estimates distances between vectors from short codes. View.Vectors returns an index of these codes.
//
// The package does not decide which transactions commit or when a reader may start. Its callers must guarantee:
//
//   - A reader at timestamp R starts after every commit at or below R was flushed.
//   - Commits of one key arrive in ascending order of timestamps, except for replays.
//   - No reader is below the timestamp of [Store.SetDiscardTs].
//
// In return, the package guarantees that rollups stay at or below [Config].OldestReader and never change the result of a read.
// An index or reverse key contains a uid exactly if the data of this uid at the same timestamp requires it.
//
// Store, Pending and List may be used concurrently; List and Pending are immutable. A View, an Iterator or a Committer must not
// be.
//
// The combination of complete versions and changes follows Dgraph (Jain, "Dgraph: Synchronously Replicated, Transactional and
// Distributed Graph Database", section 2).
package posting
