// Package badgerkv implements the storage engine on disk. It uses Badger in managed mode (see Lu et al., "WiscKey", 2016).
//
// Badger stores versions at the timestamps that it is given. It keeps a version until a complete one below the discard
// timestamp replaces it, and verifies checksums on reads. This package adds the following:
//
//   - A batch is atomic even if the process crashes and the batch has several timestamps or exceeds a Badger transaction.
//     Such a batch is first written to a journal file. The next Open completes it, unless the machine was rebooted: then
//     only synced data is guaranteed, and the caller replays its log.
//   - [Engine.Sync] makes all previous writes durable. Badger's own Sync covers only the active memtable, but not the
//     directory and the memtables that wait to be flushed (tested with v4.9.6). This package syncs all memtables, all value
//     log files and the directory. A file that disappears in the meantime was flushed to a table, which Badger syncs.
//   - Writes fail with storage.ErrFull if the free disk space falls below a reserve. Badger maps sparse files into memory,
//     and writing to a page without disk space would end the process with SIGBUS.
//   - [Engine.DeletePrefix] works in small steps next to other requests. Badger's DropPrefix blocks all writes.
//   - [Engine.Replace] writes the new content to a second store in a subdirectory, called a generation, and activates it by
//     renaming a file. If it used Badger's DropAll and loaded the data in place, a crash could destroy both contents.
//     Deleting the old versions first would also hide new versions with lower timestamps, because a deletion in Badger hides
//     all earlier versions. Sorted changes for the new generation are written as finished tables; see sortedTables.
//
// All methods are safe for concurrent use, but Close must be the last call. A goroutine collects garbage in the value log until
// Close is called.
package badgerkv
