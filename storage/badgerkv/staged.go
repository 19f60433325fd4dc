package badgerkv

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"log/slog"
	"os"
	"path/filepath"
	"sync"

	"dragg/internal/file"
	"dragg/storage"
	"dragg/storage/keyring"
)

// stagedName is the file that marks the staged data of an incomplete Replace. It contains the note that the caller passed to
// Persist:
//
//	magic "DRAGGK" │ version (2) │ CRC-32C of the rest (4) │ number of the generation (8) │ sorted tables (4) │ note
//
// See docs/format/snapshots.md.
const stagedName = "kept"

const (
	stagedMagic       = "DRAGGK"
	stagedVersion     = 2
	stagedHeaderBytes = len(stagedMagic) + 2 + 4
)

// stagedData describes the data of an incomplete Replace. It is immutable.
type stagedData struct {
	generation uint64
	tables     uint32 // number of its sorted tables
	note       []byte // nil if there is no staged data
}

// stagedRecord is the content of the file stagedName.
type stagedRecord struct {
	keys *keyring.Keyring // encrypts the file
	mu   sync.Mutex
	data stagedData // guarded by mu
}

func (k *stagedRecord) get() stagedData {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.data
}

// open reads the file. Staged data is valid only if its generation directly follows the current one. Otherwise, or if the file
// is damaged, open deletes the file, which loses only a part of a transfer.
func (k *stagedRecord) open(dir string, current int, lg *slog.Logger) error {
	name := filepath.Join(dir, stagedName)
	b, err := os.ReadFile(name)
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	if b, err = k.keys.Unseal(b, []byte(stagedName)); err != nil {
		lg.Warn("discarded unusable staged data", "file", name, "error", err)
		return k.drop(dir)
	}
	data, err := decodeStaged(b)
	if err == nil && data.generation != uint64(current)+1 {
		return k.drop(dir) // the generation has become the current one
	}
	if err == nil {
		_, err = os.Stat(generationDir(dir, current+1))
	}
	if err != nil {
		lg.Warn("discarded unusable staged data", "file", name, "error", err)
		return k.drop(dir)
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	k.data = data
	return nil
}

// set durably records that the data is staged.
func (k *stagedRecord) set(dir string, data stagedData) error {
	if len(data.note) == 0 || len(data.note) > storage.MaxNoteBytes {
		return fmt.Errorf("invalid note size of %d bytes", len(data.note))
	}
	data.note = bytes.Clone(data.note)
	if err := file.Sync(dir); err != nil { // makes the directory of the generation durable
		return err
	}
	renamed, err := file.Replace(filepath.Join(dir, stagedName), k.keys.Seal(nil, encodeStaged(data), []byte(stagedName)))
	if renamed {
		k.mu.Lock()
		defer k.mu.Unlock()
		k.data = data
	}
	return err
}

// drop durably deletes the file. It must be called before the directory of the generation is deleted.
func (k *stagedRecord) drop(dir string) error {
	k.mu.Lock()
	k.data = stagedData{}
	k.mu.Unlock()
	err := os.Remove(filepath.Join(dir, stagedName))
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	return errors.Join(err, file.Sync(dir))
}

func encodeStaged(data stagedData) []byte {
	b := binary.BigEndian.AppendUint16([]byte(stagedMagic), stagedVersion)
	b = binary.BigEndian.AppendUint64(append(b, 0, 0, 0, 0), data.generation)
	b = append(binary.BigEndian.AppendUint32(b, data.tables), data.note...)
	binary.BigEndian.PutUint32(b[stagedHeaderBytes-4:], stagedChecksum(b))
	return b
}

func decodeStaged(b []byte) (stagedData, error) {
	if len(b) <= stagedHeaderBytes+8+4 || string(b[:len(stagedMagic)]) != stagedMagic {
		return stagedData{}, fmt.Errorf("unknown format (%d bytes)", len(b))
	}
	if v := binary.BigEndian.Uint16(b[len(stagedMagic):]); v != stagedVersion {
		return stagedData{}, fmt.Errorf("unsupported version %d; this program reads version %d", v, stagedVersion)
	}
	if stagedChecksum(b) != binary.BigEndian.Uint32(b[stagedHeaderBytes-4:]) {
		return stagedData{}, errors.New("wrong checksum")
	}
	b = b[stagedHeaderBytes:]
	return stagedData{binary.BigEndian.Uint64(b), binary.BigEndian.Uint32(b[8:]), b[8+4:]}, nil
}

func stagedChecksum(b []byte) uint32 {
	return crc32.Checksum(b[stagedHeaderBytes:], crc32.MakeTable(crc32.Castagnoli))
}
