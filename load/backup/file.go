package backup

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"github.com/klauspost/compress/zstd"

	"dragg/storage/keyring"
)

// A file has the magic "DRAGGB", a version (2 bytes) and a pb.BackupFile, which is compressed and then optionally encrypted. See
// docs/format/backup.md.
const (
	fileMagic     = "DRAGGB"
	fileVersion   = 1 // of manifests, and of files without blocks
	blocksVersion = 2 // of files with blocks, which earlier programs must refuse, because they would skip the blocks
	headerBytes   = len(fileMagic) + 2
	maxFile       = 4 << 30 // maximum size of a file after decompression
)

// codec encodes and decodes the files of a destination.
type codec struct {
	keys     *keyring.Keyring // nil for plain files
	compress *zstd.Encoder
	expand   *zstd.Decoder
}

// openCodec returns the codec of a destination. keyFile is the operator's key, or "" for plain files. The first backup determines whether a
// destination is encrypted.
func openCodec(ctx context.Context, s Store, keyFile string, create bool) (*codec, error) {
	keys, err := openKeys(ctx, s, keyFile, create)
	if err != nil {
		return nil, err
	}
	c := &codec{keys: keys}
	if c.compress, err = zstd.NewWriter(nil, zstd.WithEncoderConcurrency(1)); err != nil {
		return nil, err
	}
	c.expand, err = zstd.NewReader(nil, zstd.WithDecoderMaxMemory(maxFile), zstd.WithDecoderConcurrency(1))
	return c, err
}

// openKeys opens the file with the keys of a destination. With create, it creates the file in an empty destination.
func openKeys(ctx context.Context, s Store, keyFile string, create bool) (*keyring.Keyring, error) {
	stored, err := s.Get(ctx, keyring.FileName)
	switch {
	case err == nil && keyFile == "":
		return nil, errors.New("the backup is encrypted: specify the file with its key with --encryption-key")
	case err == nil:
		return keyring.Decode(keyring.FileName, stored, keyFile)
	case !errors.Is(err, fs.ErrNotExist):
		return nil, err
	case keyFile == "":
		return nil, nil // a nil keyring leaves data plain
	}
	names, err := s.List(ctx)
	if err != nil {
		return nil, err
	}
	if slices.Contains(names, keyring.FileName) { // another process has just created it
		return openKeys(ctx, s, keyFile, create)
	}
	if len(names) > 0 || !create {
		return nil, errors.New("the backup is not encrypted: omit --encryption-key, or choose another directory for an encrypted one")
	}
	keys, stored, err := keyring.Create(keyFile)
	if err != nil {
		return nil, err
	}
	err = s.Create(ctx, keyring.FileName, stored)
	if errors.Is(err, fs.ErrExist) { // another process was faster
		return openKeys(ctx, s, keyFile, create)
	}
	return keys, err
}

// encode returns the content of the file called name.
func (c *codec) encode(name string, plain content, hasBlocks bool) []byte {
	version := uint16(fileVersion)
	if hasBlocks {
		version = blocksVersion
	}
	head := binary.BigEndian.AppendUint16([]byte(fileMagic), version)
	return c.keys.Seal(head, c.compress.EncodeAll(plain, nil), []byte(name))
}

// decode is the inverse of encode.
func (c *codec) decode(name string, b []byte) (content, error) {
	if len(b) < headerBytes || !bytes.HasPrefix(b, []byte(fileMagic)) {
		return nil, errors.New("this is not a backup file")
	}
	if v := binary.BigEndian.Uint16(b[len(fileMagic):]); v != fileVersion && v != blocksVersion {
		return nil, fmt.Errorf("format version %d is unknown, as this program knows only versions up to %d: use a newer one", v, blocksVersion)
	}
	compressed, err := c.keys.Unseal(b[headerBytes:], []byte(name))
	if err != nil {
		return nil, err
	}
	return c.expand.DecodeAll(compressed, nil)
}
