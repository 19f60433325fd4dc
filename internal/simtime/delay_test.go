package simtime

import (
	"io"
	"net"
	"testing"
	"time"
)

// An echo takes the latency twice, and no goroutine remains after the connection is closed.
func TestDelay(t *testing.T) {
	Test(t, func(t *testing.T) {
		near, far := net.Pipe()
		go func() { _, _ = io.Copy(far, far) }() // this goroutine ends with the connection
		c, start := Delay(near, time.Hour), time.Now()
		if _, err := c.Write([]byte("ping")); err != nil {
			t.Fatal(err)
		}
		got := make([]byte, 4)
		if _, err := io.ReadFull(c, got); err != nil || string(got) != "ping" || time.Since(start) != 2*time.Hour {
			t.Errorf("received %q after %v, error %v", got, time.Since(start), err)
		}
		if err := c.Close(); err != nil {
			t.Error(err)
		}
	})
}
