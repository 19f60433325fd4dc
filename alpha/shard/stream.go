package shard

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"

	"dragg/storage"
)

// A snapshot stream consists of frames, which are numbered from 0. Each has a checksum of the whole frame:
//
//	kind (1) │ number (4) │ count (4) │ length (4) │ CRC-32C (4) │ payload
//
// See docs/format/snapshots.md.
const frameHeader = 1 + 4 + 4 + 4 + 4

// The kinds of frames, in the order of their first occurrence.
const (
	frameHead        = 'H' // descriptor
	frameResumePoint = 'P' // resume point: before the record, the start of this stream; between changes, a possible start of the next one
	frameRecord      = 'M' // part of the encoded pb.ShardMeta
	frameData        = 'D' // changes of posting lists
	frameEnd         = 'E' // end of the stream, with the totals
)

const (
	// frameBytes is the size at which a frame of changes ends and the next one begins.
	frameBytes = 256 << 10
	// maxFrame limits the size of a frame. A frame of changes holds at most frameBytes and one change, which may be large.
	maxFrame = 1 << 30
)

// frameWriter writes the frames of a snapshot stream and counts their content.
type frameWriter struct {
	w      io.Writer
	number uint32
	buf    []byte // current frame, which begins with space for its header
	count  uint32
	last   []byte // key of the last change in the frame

	changes, bytes  uint64 // totals of the snapshot so far, including earlier transfers that were interrupted
	lastResumePoint uint64 // value of bytes at the last resume point
}

func newFrameWriter(w io.Writer) *frameWriter {
	return &frameWriter{w: w, buf: make([]byte, frameHeader, frameHeader+frameBytes*5/4)}
}

// writeFrame writes a frame of the given kind.
func (f *frameWriter) writeFrame(kind byte, count uint32, payload []byte) error {
	f.buf = append(f.buf[:frameHeader], payload...)
	return f.finish(kind, count)
}

func (f *frameWriter) finish(kind byte, count uint32) error {
	if len(f.buf)-frameHeader > maxFrame {
		return fmt.Errorf("a change of %d bytes is too large for a snapshot stream", len(f.buf))
	}
	f.buf[0] = kind
	binary.BigEndian.PutUint32(f.buf[1:], f.number)
	binary.BigEndian.PutUint32(f.buf[5:], count)
	binary.BigEndian.PutUint32(f.buf[9:], uint32(len(f.buf)-frameHeader))
	binary.BigEndian.PutUint32(f.buf[13:], 0)
	binary.BigEndian.PutUint32(f.buf[13:], checksum(f.buf))
	f.number++
	_, err := f.w.Write(f.buf)
	f.buf, f.count, f.last = f.buf[:frameHeader], 0, f.last[:0]
	return err
}

// addChange adds a change to the current frame, and writes the frame if it is complete.
func (f *frameWriter) addChange(op storage.Op) error {
	before := len(f.buf)
	f.buf = appendChange(f.buf, op, f.last)
	f.last = append(f.last[:0], op.Key...)
	f.count++
	f.changes++
	f.bytes += uint64(len(f.buf) - before)
	if len(f.buf) < frameBytes {
		return nil
	}
	return f.finish(frameData, f.count)
}

// flush writes the current frame, unless it is empty.
func (f *frameWriter) flush() error {
	if f.count == 0 {
		return nil
	}
	return f.finish(frameData, f.count)
}

// resumeAt writes the resume point p, at which this stream begins, and continues with its totals.
func (f *frameWriter) resumeAt(p resumePoint) error {
	f.changes, f.bytes, f.lastResumePoint = p.changes, p.bytes, p.bytes
	return f.writeFrame(frameResumePoint, 0, p.appendBinary(nil))
}

// writeResumePoint writes a resume point after the list at key.
func (f *frameWriter) writeResumePoint(id captureID, key []byte) error {
	if err := f.flush(); err != nil {
		return err
	}
	f.lastResumePoint = f.bytes
	return f.writeFrame(frameResumePoint, 0, resumePoint{id, f.changes, f.bytes, key}.appendBinary(nil))
}

// writeEnd writes the current frame and the totals: the number of frames in this stream, and the changes and their bytes in all
// transfers.
func (f *frameWriter) writeEnd() error {
	if err := f.flush(); err != nil {
		return err
	}
	b := binary.BigEndian.AppendUint32(nil, f.number)
	b = binary.BigEndian.AppendUint64(b, f.changes)
	return f.writeFrame(frameEnd, 0, binary.BigEndian.AppendUint64(b, f.bytes))
}

// frame is one unit of a snapshot stream, after its checksum was verified.
type frame struct {
	kind    byte
	count   uint32
	payload []byte
}

// frameReader reads and verifies the frames of a snapshot stream.
type frameReader struct {
	r              io.Reader
	number         uint32 // number of the next frame
	offset         int64  // bytes read
	changes, bytes uint64 // totals of the snapshot so far, including earlier transfers that were interrupted
}

// errStreamBroken means that the stream was interrupted or damaged in transit. Everything before the error is correct.
var errStreamBroken = errors.New("snapshot stream interrupted")

// formatError returns an error with the position in the stream.
func (f *frameReader) formatError(format string, args ...any) error {
	return fmt.Errorf("frame %d, after %d bytes: %w", f.number, f.offset, fmt.Errorf(format, args...))
}

// brokenError is like formatError, for a stream that was interrupted or damaged in transit.
func (f *frameReader) brokenError(format string, args ...any) error {
	return fmt.Errorf("%w: %w", errStreamBroken, f.formatError(format, args...))
}

func (f *frameReader) next() (frame, error) {
	var head [frameHeader]byte
	if n, err := io.ReadFull(f.r, head[:]); err != nil {
		return frame{}, f.brokenError("stream ended after %d bytes of the frame header: %w", n, noEOF(err))
	}
	got := frame{kind: head[0], count: binary.BigEndian.Uint32(head[5:])}
	length, sum := binary.BigEndian.Uint32(head[9:]), binary.BigEndian.Uint32(head[13:])
	if length > maxFrame {
		return frame{}, f.brokenError("frame is damaged: invalid length of %d bytes", length)
	}
	binary.BigEndian.PutUint32(head[13:], 0)
	buf := bytes.NewBuffer(make([]byte, 0, frameHeader+min(length, 4*frameBytes)+bytes.MinRead))
	buf.Write(head[:])
	// The length may be damaged, so the buffer grows with the received bytes.
	if n, err := io.CopyN(buf, f.r, int64(length)); err != nil {
		return frame{}, f.brokenError("stream ended after %d of %d bytes of the frame: %w", n, length, noEOF(err))
	}
	if checksum(buf.Bytes()) != sum {
		return frame{}, f.brokenError("frame is damaged: checksum mismatch")
	}
	if n := binary.BigEndian.Uint32(head[1:]); n != f.number {
		return frame{}, f.brokenError("unexpected frame number %d", n)
	}
	f.number++
	f.offset += int64(buf.Len())
	got.payload = buf.Bytes()[frameHeader:]
	return got, nil
}

// checkEnd checks that nothing follows the last frame.
func (f *frameReader) checkEnd() error {
	var b [1]byte
	n, err := io.ReadFull(f.r, b[:])
	if n > 0 {
		return f.formatError("unexpected data after the last frame")
	}
	if !errors.Is(err, io.EOF) {
		return f.formatError("after the last frame: %w", err)
	}
	return nil
}

// checkTotals compares the totals in the last frame with the received data.
func (f *frameReader) checkTotals(end frame) error {
	if len(end.payload) != 4+8+8 {
		return f.formatError("the totals have %d bytes", len(end.payload))
	}
	frames, changes := binary.BigEndian.Uint32(end.payload), binary.BigEndian.Uint64(end.payload[4:])
	if size := binary.BigEndian.Uint64(end.payload[12:]); frames != f.number-1 || changes != f.changes || size != f.bytes {
		return f.formatError("%d frames with %d changes in %d bytes were sent, but %d frames with %d changes in %d bytes were received",
			frames, changes, size, f.number-1, f.changes, f.bytes)
	}
	return nil
}

// eachChange calls fn for each change of a frame. The values share the frame's memory. A key is only valid during the call.
func (f *frameReader) eachChange(d frame, fn func(storage.Op) error) error {
	if err := eachChange(d.payload, d.count, fn); err != nil {
		return f.formatError("%w", err)
	}
	f.changes += uint64(d.count)
	f.bytes += uint64(len(d.payload))
	return nil
}

func noEOF(err error) error {
	if errors.Is(err, io.EOF) {
		return io.ErrUnexpectedEOF
	}
	return err
}
