package badgerkv

import (
	"encoding/binary"
	"errors"
	"hash/crc32"
	"io"
	"os"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/y"

	"dragg/internal/file"
)

// A memtable file or value log of Badger begins with | id of the data key (8) | base IV (12) |. An entry is
// | meta (2) | key length uvarint | value length uvarint | expiry uvarint | key | value | CRC-32C (4) |, with an encrypted key and value.
const (
	logHeaderBytes   = 8 + 12
	maxEntryHeader   = 2 + 3*binary.MaxVarintLen64
	versionBytes     = 8  // size of the version at the end of each key
	versionUnusedLen = 12 // number of the highest bits of a version that are all equal
)

// verifyLogHeaders verifies the headers of the encrypted memtable files and value logs in dir. Badger's checksums do not cover them,
// so with a damaged header it would silently read wrong keys and values.
func verifyLogHeaders(dir string, keys *badger.KeyRegistry) error {
	for _, pattern := range []string{"*.mem", "*.vlog"} {
		names, err := file.Glob(dir, pattern)
		if err != nil {
			return err
		}
		for _, name := range names {
			if err := verifyLogHeader(name, keys); err != nil {
				return damaged(name, err)
			}
		}
	}
	return nil
}

// verifyLogHeader decrypts the key of the first entry, which ends with a version. In a valid version, the highest bits are all
// zero, or all one for the largest timestamp. With a damaged header, the decrypted version is a random number.
func verifyLogHeader(name string, keys *badger.KeyRegistry) (err error) {
	f, err := os.Open(name)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	var head [logHeaderBytes + maxEntryHeader]byte
	if _, err := f.ReadAt(head[:], 0); err != nil && !errors.Is(err, io.EOF) {
		return err
	}
	key, err := firstKey(f, head[logHeaderBytes:])
	if err != nil || key == nil {
		return err
	}
	dataKey, err := keys.DataKey(binary.BigEndian.Uint64(head[:]))
	if err != nil {
		return err
	}
	if dataKey != nil {
		iv := binary.BigEndian.AppendUint32(append([]byte(nil), head[8:logHeaderBytes]...), logHeaderBytes) // base IV and offset of the entry
		if key, err = y.XORBlockAllocate(key, dataKey.Data, iv); err != nil {
			return err
		}
	}
	if unused := y.ParseTs(key) >> (64 - versionUnusedLen); unused != 0 && unused != 1<<versionUnusedLen-1 {
		return errors.New("the header is damaged")
	}
	return nil
}

// firstKey returns the encrypted key of the first entry of a log. It returns nil if there is no complete entry, for example after a
// crash; Badger then truncates the log. head is the beginning of the entry.
func firstKey(f *os.File, head []byte) ([]byte, error) {
	info, err := f.Stat()
	if err != nil {
		return nil, err
	}
	at, lengths := 2, [3]uint64{}
	for i := range lengths {
		n, size := binary.Uvarint(head[at:])
		if size <= 0 {
			return nil, nil
		}
		lengths[i] = n
		at += size
	}
	left := uint64(info.Size())
	if lengths[0] <= versionBytes || lengths[0] > left || lengths[1] > left {
		return nil, nil
	}
	entry := make([]byte, uint64(at)+lengths[0]+lengths[1]+crc32.Size)
	if _, err := f.ReadAt(entry, logHeaderBytes); err != nil {
		if errors.Is(err, io.EOF) {
			err = nil
		}
		return nil, err
	}
	end := len(entry) - crc32.Size
	if crc32.Checksum(entry[:end], crc32.MakeTable(crc32.Castagnoli)) != binary.BigEndian.Uint32(entry[end:]) {
		return nil, nil
	}
	return entry[at : at+int(lengths[0])], nil
}
