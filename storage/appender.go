package storage

import (
	"context"
	"errors"
)

// Appender is a Staging that stores sorted changes faster than Write does.
type Appender interface {
	// Append stores a change. The keys must ascend, also from the data that an earlier Replace has persisted. The versions of a key must
	// follow one another from the newest to the oldest, and Persist must not be called between them. Write must not be used for the same
	// keys. The Staging need not return these changes to its own readers.
	//
	// Append does not keep the key and the value. It must not be called concurrently with itself or with Persist.
	Append(ctx context.Context, op Op) error
}

// ErrNotSorted is returned by Appender.Append for a change that does not follow the previous one.
var ErrNotSorted = errors.New("storage: the changes are not sorted")
