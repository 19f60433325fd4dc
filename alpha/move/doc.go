// Package move moves a tablet to another group. The leader of the destination group runs it.
//
// The package keeps no durable state. The destination's log records how much is copied; Zero's log records the fence and the
// owner of the tablet. So a move can stop at any time, and the next leader continues it.
//
// A move has these steps:
//
// 1. Copy: transfer the tablet as of the move's base timestamp, and every later version, in chunks. Each chunk is one log entry.
// 2. Catch up: transfer the changes that were committed in the meantime, in rounds, until a round is short.
// 3. Compare: after each round, both groups read the transferred range from disk and compute a digest. The digests are added up.
// 4. Fence: Zero blocks commits to the tablet, and writers wait.
// 5. Transfer the remaining changes and compare again.
// 6. Cutover: if the digests are equal, Zero makes the new copy the served one.
//
// A move that joins two parts of a predicate has the same steps. Its source is the union of both parts in the destination group.
//
// Receive runs one move on one goroutine, unless Config.IsConcurrent is set.
package move
