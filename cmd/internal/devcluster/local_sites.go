package devcluster

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"dragg/cluster/admin"
	"dragg/cluster/topology"
	"dragg/cmd/internal/cli"
	"dragg/cmd/internal/operator"
	"dragg/cmd/internal/serve"
	"dragg/internal/netfault"
)

// siteNames are the names of the sites that dragg up --sites starts.
var siteNames = [...]string{"us-east", "eu-west", "ap-south", "sa-east", "af-south"}

const maxLocalSites = len(siteNames)

// localSite is a database in a process of its own that exchanges changes with others.
type localSite struct {
	*localNode
	admin operator.Operation // sends requests to the site's Zero
	isCut bool
}

// runSites runs several databases that replicate to one another, until ctx ends. The connections between them pass through a simulated
// network. The user can cut a site off by entering its number.
func runSites(ctx context.Context, f *serve.Flags, l *localFlags, stdin io.Reader, stdout, stderr io.Writer) error {
	lg, err := f.Log.Logger(stderr)
	if err != nil {
		return err
	}
	network := netfault.New(context.WithoutCancel(ctx)) // the sites need the network until they have stopped
	sites, err := l.startSites(ctx, f, network, &lineMux{to: stderr})
	if err == nil {
		err = connectSites(ctx, sites)
	}
	if err == nil {
		for i, a := range sites {
			for _, b := range sites[:i] {
				setLink(network, a, b, l.latency)
			}
		}
		introduceSites(f, sites, l.latency, stdout)
		go readCuts(stdin, network, sites, l.latency, stdout) // this goroutine ends with the process, because the terminal cannot be closed
		watchNodes(ctx, nodesOf(sites), lg, stdout)
	}
	if ctx.Err() != nil {
		err = nil
	}
	return errors.Join(err, stopNodes(nodesOf(sites)), network.Close())
}

func nodesOf(sites []*localSite) (out []*localNode) {
	for _, s := range sites {
		out = append(out, s.localNode)
	}
	return out
}

// siteAddress returns the address under which the other sites reach a site in the simulated network.
func siteAddress(name string) string { return fmt.Sprintf("%s:%d", name, cli.AlphaNodePort) }

// proxySettings returns the environment of a site. Only its proxy knows the names of the other sites, so NO_PROXY=* must not apply.
func proxySettings(proxy string) []string {
	env := []string{"HTTPS_PROXY=" + proxy}
	for _, name := range []string{"NO_PROXY", "no_proxy"} {
		hosts := slices.DeleteFunc(strings.Split(os.Getenv(name), ","), func(host string) bool { return strings.TrimSpace(host) == "*" })
		env = append(env, name+"="+strings.Join(hosts, ","))
	}
	return env
}

// startSites starts the databases and waits until they are ready.
func (l *localFlags) startSites(
	ctx context.Context, f *serve.Flags, network *netfault.Network, out *lineMux,
) (sites []*localSite, err error) {
	memory := serve.MemoryLimit(f.Memory) / int64(l.sites)
	for i, name := range siteNames[:l.sites] {
		proxy, err := network.Join(name)
		if err != nil {
			return sites, err
		}
		network.Publish(name, siteAddress(name), f.LocalAddress(cli.AlphaNodePort+i))
		args := append([]string{"up"}, f.NodeArgs(name, i, memory)...)
		n := &localNode{name: name, args: append(args, l.alphaFlags...), env: proxySettings(proxy)}
		for _, port := range []int{cli.AlphaGRPCPort, cli.AlphaHTTPPort, cli.AlphaNodePort, cli.ZeroHTTPPort, cli.ZeroNodePort} {
			n.addresses = append(n.addresses, f.Port(port+i))
		}
		if err := serve.CheckPortsFree(n.addresses...); err != nil {
			return sites, fmt.Errorf("%s: %w", name, err)
		}
		if n.bolt, err = l.bolt.LocalAddress(f, i); err != nil {
			return sites, fmt.Errorf("%s: %w", name, err)
		}
		s := &localSite{localNode: n}
		s.admin.At.Zeros, s.admin.At.Offset = []string{f.Host()}, f.Offset+i
		sites = append(sites, s)
		if err := n.start(out); err != nil {
			return sites, err
		}
	}
	for _, s := range sites {
		if err := s.await(ctx, s.ready); err != nil {
			return sites, err
		}
	}
	return sites, nil
}

// connectSites connects new sites, and waits until all exchange changes.
func connectSites(ctx context.Context, sites []*localSite) error {
	d := topology.Document{}
	for i, s := range sites {
		d.Sites = append(d.Sites, topology.Site{ID: uint32(i + 1), Name: s.name, Address: []string{siteAddress(s.name)}})
	}
	if _, err := sites[0].admin.Send(ctx, http.MethodPut, "/v1/topology?site="+sites[0].name, d); err != nil {
		return fmt.Errorf("connecting the sites: %w", err)
	}
	for _, s := range sites {
		err := serve.PollUntil(ctx, func() bool {
			var state admin.Sites
			raw, err := s.admin.Send(ctx, http.MethodGet, "/v1/topology", nil)
			return err == nil && s.admin.Read(raw, &state) == nil && state.Joined
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// setLink sets the condition of the connections between two sites.
func setLink(network *netfault.Network, a, b *localSite, latency time.Duration) {
	c := netfault.Condition{Delay: latency / 2, Cut: a.isCut || b.isCut}
	network.Set(a.name, b.name, c)
	network.Set(b.name, a.name, c)
}

func introduceSites(f *serve.Flags, sites []*localSite, latency time.Duration, out io.Writer) {
	fmt.Fprintf(out, "%d sites are running, %v apart:\n", len(sites), latency)
	for i, s := range sites {
		fmt.Fprintf(out, "  %d  %-9s gRPC %s  HTTP %s%s\n",
			i+1, s.name, f.LocalAddress(cli.AlphaGRPCPort+i), f.LocalAddress(cli.AlphaHTTPPort+i), s.boltColumn())
	}
	fmt.Fprintf(out, `Write at one site and read at another, in a second terminal:
  dragg mutate -o %d '{ "set": { "uid": "_:ann", "name": "Ann" } }'
  dragg query -o %d '{ q(func: has(name)) { uid name } }'
Enter 2 here to cut %s off. Write at both sides, enter 2 again, and they agree:
  dragg site status
  dragg site conflicts
Ctrl-C stops all of them.
`, f.Offset, f.Offset+1, sites[1].name)
}

// readCuts cuts a site off when the user enters its number, and connects it when the number is entered again.
func readCuts(in io.Reader, network *netfault.Network, sites []*localSite, latency time.Duration, out io.Writer) {
	for lines := bufio.NewScanner(in); lines.Scan(); {
		n, err := strconv.Atoi(lines.Text())
		if err != nil || n < 1 || n > len(sites) {
			fmt.Fprintf(out, "Enter the number of a site, 1 to %d.\n", len(sites))
			continue
		}
		s := sites[n-1]
		s.isCut = !s.isCut
		for _, other := range sites {
			if other != s {
				setLink(network, s, other, latency)
			}
		}
		if s.isCut {
			fmt.Fprintf(out, "%s is cut off from the other sites.\n", s.name)
		} else {
			fmt.Fprintf(out, "%s is connected again.\n", s.name)
		}
	}
}
