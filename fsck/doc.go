// Package fsck checks the data of a stopped server. It checks whether index entries, reverse edges and counts match the data
// from which they were derived, and whether every key on disk belongs to a tablet.
//
// Run opens a data directory as a server does. It applies the Raft log first, because the log contains the newest accepted
// changes. Then Check compares for each tablet, at the watermark:
//
//   - index keys with the tokens of the stored values, for all tokenizers and languages;
//   - reverse keys with the edges and their facets;
//   - count keys with the lengths of lists, forward and reverse;
//   - the two edges of each further relationship with each other, if the replica has both companions;
//   - every key with the layout (posting/keys), and its incarnation with the existing and retired tablets;
//   - pending transactions with the known decisions.
//
// # Method
//
// Each derived entry is assigned to a bucket by a hash of its key and uid. The checksum of a bucket is the sum of the hashes of
// the expected entries, minus those of the stored entries. If it is zero, the entries match. If some buckets differ, the data
// is read a second time to identify the differences, in as many of these buckets as fit into memory. So undamaged posting lists
// are read only once, in order, and the memory does not depend on the amount of data.
//
// The check computes the expected tokens itself, from the schema and schema/tok. It does not use the code of package posting that
// computes the stored ones, because it would then repeat the errors of that code.
//
// The package repairs nothing. It checks one replica and, if available, the state of Zero, without network requests.
//
// A check runs in one goroutine, which also calls Progress.
package fsck
