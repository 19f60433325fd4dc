package serve

import (
	"testing"

	"google.golang.org/grpc/encoding"
)

// The servers accept requests that are compressed with gzip. gRPC supports this only if its gzip package is imported.
func TestServersAcceptGzip(t *testing.T) {
	if encoding.GetCompressor("gzip") == nil {
		t.Error("gzip-compressed requests are rejected")
	}
}
