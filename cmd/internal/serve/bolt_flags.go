package serve

import (
	"context"
	"errors"
	"fmt"
	"math"
	"net"

	"github.com/spf13/pflag"

	"dragg/alpha"
	"dragg/cmd/internal/cli"
)

// BoltFlags are the flags of the port for Bolt.
type BoltFlags struct {
	port             int
	agent, advertise string

	portFlag *pflag.Flag
	openPort int // set by listen: port, or 0 if it is not open
}

func (b *BoltFlags) add(flags *pflag.FlagSet) {
	flags.IntVar(&b.port, "bolt-port", cli.AlphaBoltPort,
		"port for Neo4j's drivers, plus --port-offset; 0 for none; without this flag, a taken port is only a warning")
	b.portFlag = flags.Lookup("bolt-port")
	flags.StringVar(&b.advertise, "bolt-advertise", "",
		"host:port at which drivers reach this Alpha, so that neo4j:// uses all Alphas; default only the address that a driver dials")
	flags.StringVar(&b.agent, "bolt-agent", "", "name and version of the server for drivers; default Neo4j/5.26.0 (compatible; Dragg/VERSION)")
}

func (b *BoltFlags) check() error {
	switch {
	case b.port < 0 || b.port > math.MaxUint16:
		return fmt.Errorf("--bolt-port %d: must be from 1 to %d, or 0 for none", b.port, math.MaxUint16)
	case b.advertise == "":
		return nil
	case b.port == 0:
		return errors.New("--bolt-advertise needs a port: omit --bolt-port 0")
	}
	return checkAddresses("bolt-advertise", b.advertise)
}

// checkPortFree returns an error if the user has named a port that cannot be opened. shift is added to the port. The default port may be
// taken, because Neo4j may run on the same machine, and an upgrade must not prevent the start.
func (b *BoltFlags) checkPortFree(f *Flags, shift int) error {
	if b.port == 0 || !b.portFlag.Changed {
		return nil
	}
	if err := CheckPortsFree(f.Port(b.port + shift)); err != nil {
		return fmt.Errorf("--bolt-port: %w", err)
	}
	return nil
}

// LocalAddress returns the address for Bolt that Alpha i of a local cluster or site will have, or "" if it will have none.
func (b *BoltFlags) LocalAddress(f *Flags, i int) (string, error) {
	if isFree := b.port != 0 && CheckPortsFree(f.Port(b.port+i)) == nil; !isFree {
		return "", b.checkPortFree(f, i)
	}
	return f.LocalAddress(b.port + i), nil
}

// listen opens the port.
func (b *BoltFlags) listen(l *listeners, f *Flags, n *alpha.Node) error {
	if b.port == 0 {
		return nil
	}
	opts := alpha.BoltOptions{Agent: b.agent, Advertise: b.advertise, TLS: f.Security.clientTLS(), Protect: f.Security.webGuard().Protect}
	err := l.listen("alpha Bolt", f.Port(b.port), func(ctx context.Context, on net.Listener) error { return n.ServeBolt(ctx, on, opts) })
	switch {
	case err == nil:
		b.openPort = b.port
	case b.portFlag.Changed:
		return err
	default:
		l.lg.Warn("not serving Bolt; choose another port with --bolt-port, or none with --bolt-port 0", "err", err)
	}
	return nil
}
