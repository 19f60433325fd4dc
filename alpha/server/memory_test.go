package server

import (
	"bytes"
	"compress/gzip"
	"errors"
	"io"
	"strings"
	"testing"
	"testing/iotest"

	"dragg/alpha/internal/admission"
)

// readWithin returns the content unchanged, and keeps its memory reserved until Release.
func TestReadWithin(t *testing.T) {
	const limit = 1 << 20
	m := admission.NewRequestMemory(4 * limit)
	for _, n := range []int{0, 1, 4 << 10, 4<<10 + 1, admission.SmallRequest, admission.SmallRequest + 1, limit - 1, limit} {
		text := bytes.Repeat([]byte("x"), n)
		for _, in := range []io.Reader{bytes.NewReader(text), iotest.HalfReader(bytes.NewReader(text)), iotest.DataErrReader(bytes.NewReader(text))} {
			l := m.NewReservation("a")
			got, err := readWithin(in, limit, l)
			if err != nil || !bytes.Equal(got, text) {
				t.Errorf("%d bytes: %d, %v", n, len(got), err)
			}
			if n > admission.SmallRequest && l.Bytes() < int64(n) {
				t.Errorf("%d bytes are reserved as %d", n, l.Bytes())
			}
			l.Release()
		}
	}
	for _, in := range []io.Reader{strings.NewReader(strings.Repeat("x", limit+1)), iotest.ErrReader(io.ErrUnexpectedEOF)} {
		l := m.NewReservation("")
		if _, err := readWithin(in, limit, l); err == nil {
			t.Error("an invalid body was accepted")
		}
		l.Release()
	}
	if used := m.Used(); used != 0 {
		t.Errorf("%d bytes were not released", used)
	}
}

// If a small request decompresses to a large one, only slightly more than the limit is decompressed.
func TestDecompressedRequestsAreLimited(t *testing.T) {
	var packed bytes.Buffer
	z := gzip.NewWriter(&packed)
	if _, err := io.Copy(z, io.LimitReader(zeros{}, 8<<20)); err != nil {
		t.Fatal(err)
	}
	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
	d := gzipRequests{memory: admission.NewRequestMemory(8 << 20), maxBytes: 1 << 20}
	if got, err := d.Do(bytes.NewReader(packed.Bytes())); err != nil || len(got) <= 1<<20 || len(got) > 2<<20 {
		t.Errorf("got %d bytes and %v, want slightly more than 1 MiB", len(got), err)
	}
	d.maxBytes = 16 << 20
	if got, err := d.Do(bytes.NewReader(packed.Bytes())); err != nil || len(got) != 8<<20 {
		t.Errorf("a single request: %d bytes, %v", len(got), err)
	}
	held := d.memory.NewReservation("a")
	if err := held.Grow(4 << 20); err != nil {
		t.Fatal(err)
	}
	if _, err := d.Do(bytes.NewReader(packed.Bytes())); !errors.Is(err, admission.ErrRequestMemory) {
		t.Errorf("a second large request: %v", err)
	}
}

type zeros struct{}

func (zeros) Read(b []byte) (int, error) { clear(b); return len(b), nil }
