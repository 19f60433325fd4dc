package systest

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"

	"dragg/cluster"
	"dragg/internal/netfault"
	"dragg/internal/ports"
	"dragg/internal/rpc"
)

// Node is one process of a cluster.
type Node struct {
	*Dragg
	Name  string // such as "zero1" or "alpha3"
	args  []string
	start func(*exec.Cmd) error // starts the process; nil means cmd.Start
}

// Run starts the process. It does not wait until the process is ready.
func (n *Node) Run() error {
	n.cmd = exec.Command(n.Bin, n.args...)
	n.cmd.Env = append(os.Environ(), n.Env...)
	n.cmd.Stdout, n.cmd.Stderr = n.Dragg, n.Dragg
	start := n.cmd.Start
	if n.start != nil {
		start = func() error { return n.start(n.cmd) }
	}
	if err := start(); err != nil {
		return err
	}
	done := make(chan error, 1)
	go func(cmd *exec.Cmd) { done <- cmd.Wait() }(n.cmd) // ends with the process
	n.done = done
	return nil
}

// AddFlags adds flags for the next Run. They replace earlier flags with the same names.
func (n *Node) AddFlags(flags ...string) { n.args = append(n.args, flags...) }

// Pause suspends the process until Resume.
func (n *Node) Pause() error { return n.cmd.Process.Signal(syscall.SIGSTOP) }

// Resume continues a paused process.
func (n *Node) Resume() error { return n.cmd.Process.Signal(syscall.SIGCONT) }

// address returns the address of a port from outside the cluster.
func (n *Node) address(port int) string {
	return net.JoinHostPort("127.0.0.1", strconv.Itoa(port+n.offset))
}

// advertised returns the address under which other nodes reach a port of the node. With a simulated network, it is a name that only
// the proxies of this network resolve. A loopback address would not work, because gRPC connects to it without the proxy.
func (c *Cluster) advertised(n *Node, port int) string {
	if c.Mesh == nil {
		return n.address(port)
	}
	return net.JoinHostPort(n.Name+".dragg.test", strconv.Itoa(port+n.offset))
}

// Cluster consists of Zeros and one or more groups of Alphas, each in its own process.
type Cluster struct {
	Zeros, Alphas []*Node
	// Mesh is the simulated network between the nodes; nil means direct connections.
	Mesh *netfault.Network
	pool *rpc.Pool
}

// Size is the number of Zeros, of Alphas, and of Alphas per group.
type Size struct{ Zeros, Alphas, Replicas int }

// NewCluster prepares a cluster with its data in dir. bin is the path of the dragg executable. Call Run to start it.
func NewCluster(bin, dir string, zeros, alphas, replicas int) (*Cluster, error) {
	c := &Cluster{pool: rpc.NewPool(rpc.Config{})}
	return c, c.prepare(bin, dir, Size{zeros, alphas, replicas})
}

// NewMeshCluster prepares a cluster with a simulated network, which works until ctx ends or Kill is called.
func NewMeshCluster(ctx context.Context, bin, dir string, size Size) (*Cluster, error) {
	m := netfault.New(ctx)
	c := &Cluster{Mesh: m, pool: rpc.NewPool(rpc.Config{Dial: func(ctx context.Context, name string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, "tcp", m.Resolve(name)) // faults do not affect the test itself
	}})}
	return c, c.prepare(bin, dir, size)
}

// prepare creates the nodes.
func (c *Cluster) prepare(bin, dir string, size Size) error {
	offset, err := ports.Offsets(size.Zeros + size.Alphas)
	if err != nil {
		return err
	}
	node := func(kind string, i int) *Node {
		name := kind + strconv.Itoa(i+1)
		offset++
		return &Node{Dragg: &Dragg{Bin: bin, Data: filepath.Join(dir, name), offset: offset - 1}, Name: name}
	}
	var addresses []string
	for i := range size.Zeros {
		n := node("zero", i)
		addresses = append(addresses, c.advertised(n, 5080))
		c.Zeros = append(c.Zeros, n)
	}
	zeros := strings.Join(addresses, ",")
	for i, n := range c.Zeros {
		n.args = []string{
			"zero", "--idx", strconv.Itoa(i + 1), "--zeros", zeros, "--my", c.advertised(n, 5080), "--replicas", strconv.Itoa(size.Replicas),
			"--data", n.Data, "--bind", "127.0.0.1", "--port-offset", strconv.Itoa(n.offset),
			"--rebalance-interval", "0", // predicates are spread and stay apart, so that the requests of a test cross groups
		}
	}
	for i := range size.Alphas {
		n := node("alpha", i)
		n.args = []string{
			"alpha", "--zero", zeros, "--my", c.advertised(n, 7080), "--memory-limit", "512MiB",
			"--data", n.Data, "--bind", "127.0.0.1", "--port-offset", strconv.Itoa(n.offset),
		}
		c.Alphas = append(c.Alphas, n)
	}
	return c.join()
}

// AddZero prepares an additional Zero with the given id. Call Run to start it. It does not support clusters with a simulated
// network.
func (c *Cluster) AddZero(bin, dir string, id int) (*Node, error) {
	offset, err := ports.Offsets(1)
	if err != nil {
		return nil, err
	}
	n := &Node{Dragg: &Dragg{Bin: bin, Data: filepath.Join(dir, fmt.Sprint("zero-", id)), offset: offset}, Name: fmt.Sprint("zero", id)}
	var peers []string
	for _, z := range c.Zeros {
		peers = append(peers, z.address(5080))
	}
	n.args = []string{
		"zero", "--idx", strconv.Itoa(id), "--peer", strings.Join(peers, ","), "--my", n.address(5080),
		"--data", n.Data, "--bind", "127.0.0.1", "--port-offset", strconv.Itoa(n.offset),
	}
	return n, nil
}

// join connects every node to the simulated network.
func (c *Cluster) join() error {
	if c.Mesh == nil {
		return nil
	}
	for _, n := range c.Nodes() {
		url, err := c.Mesh.Join(n.Name)
		if err != nil {
			return err
		}
		n.Env = append(n.Env, "HTTPS_PROXY="+url, "NO_PROXY=", "no_proxy=")
		for _, port := range []int{5080, 7080} {
			c.Mesh.Publish(n.Name, c.advertised(n, port), n.address(port))
		}
	}
	return nil
}

// Nodes returns all nodes.
func (c *Cluster) Nodes() []*Node { return append(append([]*Node{}, c.Zeros...), c.Alphas...) }

// Run starts every node and waits until every Alpha is ready.
func (c *Cluster) Run(ctx context.Context) error {
	for _, n := range c.Nodes() {
		if err := n.Run(); err != nil {
			return fmt.Errorf("%s: %w", n.Name, err)
		}
	}
	return c.Await(ctx)
}

// Await waits until every Alpha is ready.
func (c *Cluster) Await(ctx context.Context) error {
	for _, n := range c.Alphas {
		for !n.Healthy(ctx) {
			select {
			case <-ctx.Done():
				return fmt.Errorf("%s is not ready: %w\n%s", n.Name, ctx.Err(), n.Log())
			case <-time.After(20 * time.Millisecond):
			}
		}
	}
	return nil
}

// Zero returns a client for the leader of the Zeros.
func (c *Cluster) Zero() *cluster.Client {
	var addresses []string
	for _, z := range c.Zeros {
		addresses = append(addresses, z.address(5080))
	}
	return cluster.NewClient(cluster.ClientConfig{Addresses: addresses, Pool: c.pool, LeaderTimeout: 20 * time.Second})
}

// Kill kills all running nodes.
func (c *Cluster) Kill() error {
	var errs []error
	for _, n := range c.Nodes() {
		if n.cmd == nil || n.cmd.ProcessState != nil {
			continue
		}
		if err := n.cmd.Process.Kill(); err != nil && !errors.Is(err, os.ErrProcessDone) {
			errs = append(errs, err)
		}
		<-n.done
	}
	if c.Mesh != nil {
		errs = append(errs, c.Mesh.Close())
	}
	return errors.Join(append(errs, c.pool.Close())...)
}
