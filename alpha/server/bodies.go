package server

import (
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"

	"dragg/alpha/internal/admission"
	"dragg/internal/fault"
	"dragg/internal/rpc"
)

// errRequestSize is returned for a request that exceeds the size limit.
var errRequestSize = fault.New(fault.Exhausted, "the request is larger than the limit")

// readWithin returns all bytes of src. It reserves the memory for a large request before it allocates it. If src has more than limit
// bytes, readWithin stops soon after the limit, and returns the bytes so far with an error.
func readWithin(src io.Reader, limit int, r *admission.Reservation) ([]byte, error) {
	buf := make([]byte, 0, 4<<10)
	var tooLarge *http.MaxBytesError // the body of an HTTP request exceeds the limit, compressed or not
	for {
		n, err := src.Read(buf[len(buf):cap(buf)])
		buf = buf[:len(buf)+n]
		switch {
		case len(buf) > limit || errors.As(err, &tooLarge):
			return buf, fmt.Errorf("%w of %d bytes, which --limit-request-size sets", errRequestSize, limit)
		case errors.Is(err, io.EOF):
			return buf, nil
		case err != nil:
			return nil, fmt.Errorf("reading the request: %w", err)
		case len(buf) < cap(buf):
			continue
		}
		size := min(2*cap(buf), limit+1) // one byte more than the limit, so that the largest body needs no further copy
		if size > admission.SmallRequest {
			if err := r.GrowTo(int64(size + cap(buf))); err != nil { // the old and the new buffer exist during the copy
				return nil, err
			}
		}
		buf = append(make([]byte, 0, size), buf...)
	}
}

// readRequest checks the access token of a request, and then calls readBody. So a client without a valid token causes no load.
func (s *Server) readRequest(r *http.Request) (body []byte, memory *admission.Reservation, err error) {
	if err := s.txns.CheckToken(r.Context(), identityOf(r)); err != nil {
		return nil, s.txns.RequestMemory().NewReservation(""), err
	}
	return s.readBody(r)
}

// readBody reads and decompresses the body of a request. The caller must release its memory.
func (s *Server) readBody(r *http.Request) (body []byte, memory *admission.Reservation, err error) {
	memory = s.txns.RequestMemory().NewReservation(rpc.HostOf(r.RemoteAddr))
	in := io.Reader(r.Body)
	if strings.EqualFold(r.Header.Get("Content-Encoding"), "gzip") {
		z, err := gzip.NewReader(r.Body)
		if err != nil {
			return nil, memory, fmt.Errorf("decompressing the body: %w", err)
		}
		in = z
	}
	body, err = readWithin(in, s.cfg.RequestBytes, memory)
	return body, memory, err
}

// gzipRequests decompresses gRPC requests within the memory budget of the node. It implements the deprecated interface
// grpc.Decompressor, because a compressor that is registered for the whole process could not use the budget.
type gzipRequests struct {
	memory   *admission.RequestMemory
	maxBytes int
}

// Type implements grpc.Decompressor.
func (gzipRequests) Type() string { return "gzip" }

// Do implements grpc.Decompressor. It releases the reserved memory when it returns, because the decoded request is counted
// again.
func (g gzipRequests) Do(r io.Reader) ([]byte, error) {
	z, err := gzip.NewReader(r)
	if err != nil {
		return nil, err
	}
	l := g.memory.NewReservation("")
	defer l.Release()
	b, err := readWithin(z, g.maxBytes, l)
	if errors.Is(err, errRequestSize) {
		return b, nil // gRPC refuses the size with the code RESOURCE_EXHAUSTED; for an error, the code would be INTERNAL
	}
	return b, err
}
