package systest

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"sync"
	"syscall"
	"time"

	"github.com/dgraph-io/dgo/v250"
	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"dragg/internal/await"
	"dragg/internal/ports"
)

// Dragg is a database in a separate process, started with dragg up and a data directory.
type Dragg struct {
	// TLS is the configuration of connections to a server with certificates.
	TLS    *tls.Config
	Bin    string   // path of the executable
	Data   string   // data directory
	Args   []string // additional flags
	Env    []string // additional environment variables
	offset int

	mu   sync.Mutex
	cmd  *exec.Cmd
	done chan error
	log  bytes.Buffer // guarded by mu
}

// Binary returns the path of bin/dragg. depth is the number of levels between the test's directory and the root of the
// repository.
func Binary(depth int) (string, error) {
	path := "bin/dragg"
	for range depth {
		path = filepath.Join("..", path)
	}
	path, err := filepath.Abs(path)
	if err != nil {
		return "", err
	}
	if _, err := os.Stat(path); err != nil {
		return "", fmt.Errorf("%w; run make build first", err)
	}
	return path, nil
}

// Write stores the output of the process.
func (d *Dragg) Write(p []byte) (int, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.log.Write(p)
}

// Log returns the output of the process since its first start.
func (d *Dragg) Log() string {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.log.String()
}

// Start starts the process and waits until it is ready.
func (d *Dragg) Start(ctx context.Context) error {
	if d.offset == 0 {
		offset, err := ports.Offsets(1)
		if err != nil {
			return err
		}
		d.offset = offset
	}
	args := append([]string{"up", "--data", d.Data, "--bind", "127.0.0.1", "--port-offset", strconv.Itoa(d.offset)}, d.Args...)
	d.cmd = exec.Command(d.Bin, args...)
	d.cmd.Env = append(os.Environ(), d.Env...)
	d.cmd.Stdout, d.cmd.Stderr = d, d
	if err := d.cmd.Start(); err != nil {
		return err
	}
	done := make(chan error, 1)
	go func() { done <- d.cmd.Wait() }() // ends with the process
	d.done = done
	for {
		if d.Healthy(ctx) {
			return nil
		}
		select {
		case err := <-done:
			return fmt.Errorf("dragg ended before it was ready: %w\n%s", err, d.Log())
		case <-ctx.Done():
			return fmt.Errorf("dragg is not ready: %w\n%s", ctx.Err(), d.Log())
		case <-time.After(10 * time.Millisecond):
		}
	}
}

// Healthy reports whether the Alpha of the process is ready.
func (d *Dragg) Healthy(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, d.HTTP()+"/health", nil)
	if err != nil {
		return false
	}
	client := http.DefaultClient
	if d.TLS != nil {
		client = &http.Client{Transport: &http.Transport{TLSClientConfig: d.TLS}}
		defer client.CloseIdleConnections()
	}
	resp, err := client.Do(req)
	if err != nil {
		return false
	}
	_, err = io.Copy(io.Discard, resp.Body)
	return errors.Join(err, resp.Body.Close()) == nil && resp.StatusCode == http.StatusOK
}

// Kill kills the process. If it had already ended, the error contains the reason.
func (d *Dragg) Kill() error {
	if err := d.cmd.Process.Kill(); err != nil {
		return fmt.Errorf("%w: %v", err, d.cmd.ProcessState)
	}
	<-d.done
	return nil
}

// Stop stops the process like Ctrl-C and returns the duration.
func (d *Dragg) Stop() (time.Duration, error) {
	start := time.Now()
	if err := d.cmd.Process.Signal(syscall.SIGINT); err != nil {
		return 0, err
	}
	select {
	case err := <-d.done:
		return time.Since(start), err
	case <-time.After(await.Limit):
		return 0, errors.Join(errors.New("dragg does not stop"), d.Kill())
	}
}

// PID returns the process id.
func (d *Dragg) PID() int { return d.cmd.Process.Pid }

// GRPC returns the address of the gRPC API.
func (d *Dragg) GRPC() string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(9080+d.offset)) }

// Bolt returns the address of the port for Neo4j's drivers.
func (d *Dragg) Bolt() string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(7687+d.offset)) }

// NodeAddress returns the address for other nodes.
func (d *Dragg) NodeAddress() string {
	return net.JoinHostPort("127.0.0.1", strconv.Itoa(7080+d.offset))
}

// HTTP returns the URL of the HTTP API.
func (d *Dragg) HTTP() string {
	if d.TLS != nil {
		return "https://" + net.JoinHostPort("127.0.0.1", strconv.Itoa(8080+d.offset))
	}
	return "http://" + net.JoinHostPort("127.0.0.1", strconv.Itoa(8080+d.offset))
}

// ZeroHTTP returns the URL of Zero's HTTP API.
func (d *Dragg) ZeroHTTP() string {
	return "http://" + net.JoinHostPort("127.0.0.1", strconv.Itoa(6080+d.offset))
}

// Client connects the standard client. Call Close to disconnect it.
func (d *Dragg) Client() (*Client, error) {
	dg, err := dgo.NewClient(d.GRPC(),
		dgo.WithGrpcOption(grpc.WithTransportCredentials(insecure.NewCredentials())),
		dgo.WithGrpcOption(grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(1<<30), grpc.MaxCallSendMsgSize(2<<30-1))))
	if err != nil {
		return nil, err
	}
	return &Client{Dgraph: dg, API: dg.GetAPIClients()[0]}, nil
}

// Client is a connection to a Dragg. Call Close to disconnect it.
type Client struct {
	*dgo.Dgraph
	API api.DgraphClient
}

// AssignUIDs leases n uids with Zero's HTTP API, like clients that choose their own uids.
func (d *Dragg) AssignUIDs(ctx context.Context, n int) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, fmt.Sprintf("%s/assign?what=uids&num=%d", d.ZeroHTTP(), n), nil)
	if err != nil {
		return err
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return err
	}
	body, err := io.ReadAll(resp.Body)
	if err := errors.Join(err, resp.Body.Close()); err != nil {
		return err
	}
	if resp.StatusCode != http.StatusOK {
		return fmt.Errorf("assign: %s: %s", resp.Status, body)
	}
	return nil
}
