package devcluster

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"net"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/dustin/go-humanize/english"
	"github.com/spf13/pflag"

	"dragg/cmd/internal/cli"
	"dragg/cmd/internal/serve"
)

// localFlags are the flags for a local cluster, in which each node is a separate process on this machine.
type localFlags struct {
	zeros, groups, replicas int
	alphaFlags              []string // flags passed to every Alpha
	sites                   int      // number of sites, each of which is a database in one process; 0 for a single cluster
	latency                 time.Duration
	bolt                    *serve.BoltFlags
}

func (l *localFlags) add(flags *pflag.FlagSet) {
	flags.IntVar(&l.zeros, "zeros", 1, "number of Zeros of a local cluster: 1, 3 or 5; environment variable DRAGG_LOCAL_ZEROS")
	flags.Lookup("zeros").Annotations = map[string][]string{cli.EnvKey: {"local-zeros"}} // DRAGG_ZEROS is a list of addresses
	flags.IntVar(&l.groups, "groups", 1, "number of groups of a local cluster")
	flags.IntVar(&l.replicas, "replicas", 1, "number of Alphas per group of a local cluster")
	flags.IntVar(&l.sites, "sites", 0, "number of databases that replicate to one another, to try dragg site")
	flags.DurationVar(&l.latency, "latency", 0, "with --sites: simulated round-trip time between the sites, such as 80ms")
}

// isCluster reports whether the flags request more than one Zero or more than one Alpha.
func (l *localFlags) isCluster() bool { return l.zeros > 1 || l.groups > 1 || l.replicas > 1 }

// maxLocalNodes is the maximum number of Zeros, and also of Alphas, in a local cluster.
const maxLocalNodes = 100

func (l *localFlags) check() error {
	if l.zeros < 1 || l.groups < 1 || l.replicas < 1 || l.zeros > maxLocalNodes || l.groups*l.replicas > maxLocalNodes {
		return fmt.Errorf("--zeros %d --groups %d --replicas %d: each must be at least 1, with at most %d Zeros and %d Alphas",
			l.zeros, l.groups, l.replicas, maxLocalNodes, maxLocalNodes)
	}
	switch {
	case l.sites == 1 || l.sites < 0 || l.sites > maxLocalSites:
		return fmt.Errorf("--sites %d: use 2 to %d", l.sites, maxLocalSites)
	case l.sites > 0 && l.isCluster():
		return errors.New("--sites runs each site in one process: omit --zeros, --groups and --replicas")
	case l.latency != 0 && l.sites == 0:
		return errors.New("--latency needs --sites")
	}
	if l.zeros%2 == 0 {
		return fmt.Errorf("--zeros %d: use 1, 3 or 5; an even number tolerates no more failures than one Zero less", l.zeros)
	}
	return nil
}

// nodes returns the nodes that must be started.
func (l *localFlags) nodes(f *serve.Flags) (zeros, alphas []*localNode) {
	reach := func(port, i int) string { return net.JoinHostPort(f.Host(), strconv.Itoa(port+f.Offset+i)) }
	on := func(i int, ports ...int) (addresses []string) {
		for _, p := range ports {
			addresses = append(addresses, f.Port(p+i))
		}
		return addresses
	}
	memory := serve.MemoryLimit(f.Memory) / int64(l.zeros+l.groups*l.replicas)
	var addresses []string
	for i := range l.zeros {
		addresses = append(addresses, reach(cli.ZeroNodePort, i))
	}
	all := strings.Join(addresses, ",")
	for i, address := range addresses {
		name := fmt.Sprintf("zero%d", i+1)
		ports := on(i, cli.ZeroNodePort, cli.ZeroHTTPPort)
		zeros = append(zeros, &localNode{name: name, dir: filepath.Join(f.Data, name), addresses: ports, args: append([]string{
			"zero", "--idx", strconv.Itoa(i + 1), "--zeros", all, "--my", address, "--replicas", strconv.Itoa(l.replicas),
		}, f.NodeArgs(name, i, memory)...)})
	}
	for i := range l.groups * l.replicas {
		name := fmt.Sprintf("alpha%d", i+1)
		ports := on(i, cli.AlphaGRPCPort, cli.AlphaHTTPPort, cli.AlphaNodePort)
		alphas = append(alphas, &localNode{name: name, dir: filepath.Join(f.Data, name), addresses: ports, args: append([]string{
			"alpha", "--zero", all, "--my", reach(cli.AlphaNodePort, i),
		}, append(f.NodeArgs(name, i, memory), l.alphaFlags...)...)})
	}
	return zeros, alphas
}

// runLocal runs a local cluster until ctx ends. If a node ends before it is ready, runLocal stops the others and returns an
// error with the last output line of that node. If a node ends later, the others continue.
func runLocal(ctx context.Context, f *serve.Flags, l *localFlags, stdout, stderr io.Writer) error {
	lg, err := f.Log.Logger(stderr)
	if err != nil {
		return err
	}
	if f.Data, err = filepath.Abs(f.Data); err != nil { // the printed restart command must work in any directory
		return fmt.Errorf("--data: %w", err)
	}
	if f.KeyFile != "" {
		if f.KeyFile, err = filepath.Abs(f.KeyFile); err != nil {
			return fmt.Errorf("--encryption-key: %w", err)
		}
	}
	zeros, alphas := l.nodes(f)
	for i, n := range alphas {
		if n.bolt, err = l.bolt.LocalAddress(f, i); err != nil {
			return fmt.Errorf("%s: %w", n.name, err)
		}
		if n.bolt != "" && !f.BindsAll() { // otherwise, the name under which clients reach this machine is unknown
			n.args = append(n.args, "--bolt-advertise", n.bolt)
		}
	}
	// The members are checked first, because checkClusterDir mistakes the directory of a replacement for that of a larger cluster.
	if err := checkMembers(storedState(zeros, f.KeyFile, lg), zeros, alphas); err != nil {
		return err
	}
	if err := l.checkClusterDir(f.Data); err != nil {
		return err
	}
	nodes := append(slices.Clone(zeros), alphas...)
	for _, n := range nodes {
		if err := serve.CheckPortsFree(n.addresses...); err != nil {
			return fmt.Errorf("%s: %w", n.name, err)
		}
	}
	out := &lineMux{to: stderr}
	err = startLocal(ctx, zeros, alphas, out)
	if err == nil {
		fmt.Fprintf(stdout, "%s and %s are running:\n", english.Plural(l.zeros, "Zero", "Zeros"), describeGroups(alphas))
		for i, n := range alphas {
			fmt.Fprintf(stdout, "  %-8s pid %-7d gRPC %s  HTTP %s%s\n",
				n.name, n.cmd.Process.Pid, f.LocalAddress(cli.AlphaGRPCPort+i), f.LocalAddress(cli.AlphaHTTPPort+i), n.boltColumn())
		}
		for i, n := range zeros {
			fmt.Fprintf(stdout, "  %-8s pid %-7d HTTP %s\n", n.name, n.cmd.Process.Pid, f.LocalAddress(cli.ZeroHTTPPort+i))
		}
		fmt.Fprintln(stdout, "Ctrl-C stops all of them.")
		watchNodes(ctx, nodes, lg, stdout)
	}
	if ctx.Err() != nil {
		err = nil
	}
	return errors.Join(err, stopNodes(alphas), stopNodes(zeros)) // the Zeros last, because stopping Alphas need them
}

// describeGroups describes the groups that Alphas have joined. These can differ from the flags, because an Alpha keeps its group.
func describeGroups(alphas []*localNode) string {
	sizes := map[string]int{}
	for _, n := range alphas {
		sizes[n.group]++
	}
	groups, largest := english.Plural(len(sizes), "group", ""), slices.Max(slices.Collect(maps.Values(sizes)))
	if largest*len(sizes) != len(alphas) {
		return fmt.Sprintf("%d Alphas in %s of different sizes", len(alphas), groups)
	}
	return groups + " of " + english.Plural(largest, "Alpha", "")
}

// startLocal starts the nodes and returns when all are ready. It starts each Alpha after the previous one has joined, so that
// alpha2 has the id 2.
func startLocal(ctx context.Context, zeros, alphas []*localNode, out *lineMux) error {
	for _, n := range zeros {
		if err := n.start(out); err != nil {
			return err
		}
	}
	for _, n := range zeros {
		if err := n.await(ctx, n.ready); err != nil {
			return err
		}
	}
	for _, n := range alphas {
		if err := n.start(out); err != nil {
			return err
		}
		if err := n.await(ctx, n.joined); err != nil {
			return err
		}
	}
	for _, n := range alphas {
		if err := n.await(ctx, n.ready); err != nil {
			return err
		}
	}
	return nil
}

// watchNodes waits until ctx ends. If a node ends before, it prints the command that starts the node again.
func watchNodes(ctx context.Context, nodes []*localNode, lg *slog.Logger, stdout io.Writer) {
	ended := make(chan *localNode)
	for _, n := range nodes {
		go func() { // this goroutine ends with the node or with ctx
			select {
			case <-n.done:
			case <-ctx.Done():
				return
			}
			select {
			case ended <- n:
			case <-ctx.Done():
			}
		}()
	}
	for {
		select {
		case n := <-ended:
			lg.Error("node ended", "node", n.name, "err", n.err)
			fmt.Fprintf(stdout, "%s has ended; the others continue. Start it again in another terminal:\n  %s\n", n.name, n.command())
		case <-ctx.Done():
			return
		}
	}
}

// checkClusterDir returns an error if dir contains only data other than that of a local cluster, or that of a cluster with more nodes than
// l specifies. A cluster must be started with all its nodes.
func (l *localFlags) checkClusterDir(dir string) error {
	if !serve.Contains(dir, "zero1") {
		return serve.CheckAbsent(dir, map[string]string{
			"wal":  "a single node: start it with dragg zero or dragg alpha",
			"zero": "a database in one process: omit --zeros, --groups and --replicas",
		})
	}
	zeros, alphas := l.zeros+1, l.groups*l.replicas+1
	return serve.CheckAbsent(dir, map[string]string{
		fmt.Sprintf("zero%d", zeros):   fmt.Sprintf("a cluster with more Zeros: --zeros must be at least %d", zeros),
		fmt.Sprintf("alpha%d", alphas): fmt.Sprintf("a cluster with more Alphas: --groups times --replicas must be at least %d", alphas),
	})
}

// checkSingleNodeDir returns an error if dir contains only data of a local cluster or of a node that was started alone. Otherwise dragg up
// without cluster flags would create an empty database in the same directory, and the existing data would seem to be lost.
func checkSingleNodeDir(dir string) error {
	if serve.Contains(dir, "zero") {
		return nil // each kind of database has its own subdirectories, so the others do not matter
	}
	return serve.CheckAbsent(dir, map[string]string{
		"wal":   "a single node: start it with dragg zero or dragg alpha",
		"zero1": "a local cluster: start it with the same --zeros, --groups and --replicas",
	})
}
