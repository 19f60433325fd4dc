package simtime

import (
	"bytes"
	"net"
	"time"
)

// Delay returns a connection that delays the data of c by latency, in both directions. Requests then take simulated time, so a
// failure can meet them in flight.
func Delay(c net.Conn, latency time.Duration) net.Conn {
	own, far := net.Pipe()
	go forward(c, far, latency)
	go forward(far, c, latency)
	return own
}

// forward copies bytes with a delay until one side closes.
func forward(to, from net.Conn, latency time.Duration) {
	type chunk struct {
		due  time.Time
		data []byte
	}
	queue := make(chan chunk, 1000)
	go func() {
		defer close(queue)
		buffer := make([]byte, 32<<10)
		for {
			n, err := from.Read(buffer)
			if err != nil {
				return
			}
			queue <- chunk{time.Now().Add(latency), bytes.Clone(buffer[:n])}
		}
	}()
	for c := range queue {
		time.Sleep(time.Until(c.due))
		if _, err := to.Write(c.data); err != nil {
			break
		}
	}
	_, _ = to.Close(), from.Close()
	for range queue { // until the reader has noticed
	}
}
