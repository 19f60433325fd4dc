package bolt

import (
	"encoding/binary"
	"math"
	"slices"

	"dragg/alpha/internal/bolt/packstream"
)

// A message is sent in chunks, each of which begins with its size in two bytes. An empty chunk ends the message.
const (
	chunkHeaderBytes = 2
	maxChunkBytes    = math.MaxUint16
)

// Tags of requests.
const (
	tagHello     = 0x01
	tagGoodbye   = 0x02
	tagReset     = 0x0F
	tagRun       = 0x10
	tagBegin     = 0x11
	tagCommit    = 0x12
	tagRollback  = 0x13
	tagDiscard   = 0x2F
	tagPull      = 0x3F
	tagTelemetry = 0x54
	tagRoute     = 0x66
	tagLogon     = 0x6A
	tagLogoff    = 0x6B
)

// Tags of responses.
const (
	tagSuccess = 0x70
	tagRecord  = 0x71
	tagIgnored = 0x7E
	tagFailure = 0x7F
)

// beginMessage appends the beginning of a message. The caller appends its fields, and calls endMessage.
func beginMessage(b []byte, tag byte, fields int) []byte {
	return packstream.AppendStructHeader(append(b, 0, 0), tag, fields)
}

// endMessage divides the message that begins at b[start] into chunks.
func endMessage(b []byte, start int) []byte {
	size := len(b) - start - chunkHeaderBytes
	last := (size - 1) / maxChunkBytes
	b = slices.Grow(b, (last+1)*chunkHeaderBytes)[:len(b)+last*chunkHeaderBytes]
	for i := last; i >= 0; i-- {
		n := min(size-i*maxChunkBytes, maxChunkBytes)
		from, to := start+chunkHeaderBytes+i*maxChunkBytes, start+i*(chunkHeaderBytes+maxChunkBytes)
		if i > 0 {
			copy(b[to+chunkHeaderBytes:], b[from:from+n])
		}
		binary.BigEndian.PutUint16(b[to:], uint16(n))
	}
	return append(b, 0, 0)
}

// messageBytes returns the size of the first message in b, with its chunk headers.
func messageBytes(b []byte) (size int) {
	for {
		n := int(binary.BigEndian.Uint16(b[size:]))
		size += chunkHeaderBytes + n
		if n == 0 {
			return size
		}
	}
}
