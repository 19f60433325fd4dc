package mysql

import (
	"context"
	"errors"
	"fmt"
	"hash/fnv"
	"io"

	protocol "github.com/go-mysql-org/go-mysql/mysql"
	"github.com/go-mysql-org/go-mysql/replication"

	"dragg/adapter"
)

// fingerprint identifies an event. A server that was restored uses the same files, offsets and GTIDs again, but for other events.
type fingerprint struct {
	size uint32 // of the event in bytes; 0 if the event is unknown
	sum  uint32 // of its start, which has its time and the id of its transaction
}

func fingerprintOf(header *replication.EventHeader, data []byte) fingerprint {
	const summedBytes = 64
	h := fnv.New32a()                                  // an event ends with its CRC-32, so all events have the same CRC-32
	_, _ = h.Write(data[:min(len(data), summedBytes)]) // never fails
	return fingerprint{header.EventSize, h.Sum32()}
}

// checkHistory returns adapter.ErrRewound if the log of a server no longer leads to one of its positions. end is the end of that log.
func (a *address) checkHistory(ctx context.Context, p, end position) error {
	rewound := fmt.Errorf("the binary log no longer has the transaction that the graph has received at %s:%d: %w",
		p.file, p.offset, adapter.ErrRewound)
	if p.last.size > 0 {
		found, err := a.firstEvent(ctx, position{file: p.file, offset: p.offset - p.last.size})
		if err != nil || found == p.last {
			return err
		}
		if first, err := a.firstEvent(ctx, position{file: p.file, offset: 4}); err != nil {
			return err
		} else if first.size > 0 { // otherwise the server has purged the file, and GTIDs may still find the next transaction
			return rewound
		}
	}
	if end.isBefore(p) {
		return rewound
	}
	return nil
}

// firstEvent returns the fingerprint of the event at a place in a file. It is zero if there is no such event.
func (a *address) firstEvent(ctx context.Context, at position) (fingerprint, error) {
	log, err := a.openDump(ctx, at, false)
	if err != nil {
		return fingerprint{}, err
	}
	defer log.close()
	for log.at.offset <= at.offset && log.at.file == at.file {
		_, err := log.next(func(replication.EventType) bool { return false })
		if errors.Is(err, io.EOF) || codeOf(err) == protocol.ER_MASTER_FATAL_ERROR_READING_BINLOG {
			return fingerprint{}, nil
		}
		if err != nil {
			return fingerprint{}, err
		}
	}
	return log.at.last, nil
}
