package badgerkv

import (
	"bytes"
	"context"
	"fmt"
	"math"

	"github.com/dgraph-io/badger/v4"
	"golang.org/x/time/rate"
)

// deleteStep is the number of versions that DeletePrefix deletes in one write.
const deleteStep = 1000

// DeletePrefix implements [storage.Engine]. It writes a deletion for every version, so that no reader sees the versions.
// Compactions later remove the versions and the deletions.
func (e *generation) DeletePrefix(ctx context.Context, prefix []byte) error {
	limit := rate.NewLimiter(rate.Limit(e.cfg.DeletesPerSecond), max(e.cfg.DeletesPerSecond, deleteStep))
	from := bytes.Clone(prefix)
	for {
		if err := ctx.Err(); err != nil {
			return err
		}
		found, next := e.versionsFrom(prefix, from)
		if len(found) > 0 {
			if err := limit.WaitN(ctx, len(found)); err != nil {
				return err
			}
			if err := e.deleteVersions(found); err != nil {
				return fmt.Errorf("delete prefix: %w", err)
			}
		}
		if next == nil {
			return nil
		}
		from = next
	}
}

// versionRef identifies a version of a key in Badger.
type versionRef struct {
	key     []byte
	version uint64
}

func (e *generation) deleteVersions(found []versionRef) error {
	size := 0
	for _, s := range found {
		size += len(s.key) + 16
	}
	// Deletions may use the reserved disk space, because they free space in the end.
	if err := e.checkWriteSpace(size, true); err != nil {
		return err
	}
	wb := e.db.NewManagedWriteBatch()
	defer wb.Cancel()
	for _, s := range found {
		if err := wb.DeleteAt(s.key, s.version); err != nil {
			return err
		}
	}
	return wb.Flush()
}

// versionsFrom returns some versions of the keys under prefix. from is the key to begin with, and next the key to continue
// with; next is nil at the end. All versions of a key are returned by the same call.
func (e *generation) versionsFrom(prefix, from []byte) (found []versionRef, next []byte) {
	txn := e.db.NewTransactionAt(math.MaxUint64, false)
	defer txn.Discard()
	it := txn.NewIterator(badger.IteratorOptions{AllVersions: true, Prefix: prefix})
	defer it.Close()
	seen := 0
	for it.Seek(from); it.Valid(); it.Next() {
		item := it.Item()
		last := len(found) - 1
		if seen++; seen > deleteStep && (last < 0 || !bytes.Equal(found[last].key, item.Key())) {
			return found, item.KeyCopy(nil)
		}
		if !item.IsDeletedOrExpired() {
			found = append(found, versionRef{item.KeyCopy(nil), item.Version()})
		}
	}
	return found, nil
}
