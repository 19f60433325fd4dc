// Package cache keeps posting lists in memory. Commits update the cached lists in place, so that no reader has to reload a list
// after a commit.
//
// Most lists are small and do not change for a long time. The cache packs such a list into one piece of memory without pointers, in an
// arena of a few large segments. A packed list takes a third of the memory of an [mvcc.State] and no time of the garbage collector. A
// commit unpacks the list that it changes.
//
// The cache is divided into shards with one lock each. [Cache.GetBatch] finds the lists of many keys and locks each shard at most once.
//
// A [Stripe] is a denser form for the lists of consecutive graph nodes, which package posting keeps.
//
// All methods of a [Cache] may be called concurrently. Lock order: shard, then entry. No lock is held while the [Source] reads.
package cache
