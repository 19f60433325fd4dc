package feed

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"dragg/cluster/wire"
	"dragg/graph"
	"dragg/internal/kafkaclient"
	"dragg/protos/pb"
)

// A sink is the destination of a feed. It stores transactions together with the feed's position.
type sink interface {
	// Position returns the timestamp of the last stored transaction, or 0 if there is none.
	Position(ctx context.Context) (graph.Timestamp, error)
	// Write stores all of the transactions or none. After an error, the caller does not know which. It must open a new sink and
	// call Position.
	Write(ctx context.Context, all []*pb.Transaction) error
	Close() error
}

// destination is the parsed description of a feed's destination and format. Its function open creates the sink.
type destination struct {
	name   string // name of the feed, unique among all clusters
	format format
	encoder
	open func(ctx context.Context, d *destination) (sink, error)
}

// Destinations describes the destinations for users.
const Destinations = "" +
	"  kafka://BROKER,BROKER/TOPIC  options after ?: tls=true, ca, cert, key, sasl, user and password-file, as in\n" +
	"                               kafka://broker:9093/shop?tls=true&sasl=scram-sha-512&user=ann&password-file=/etc/dragg/kafka\n" +
	"  file:///DIRECTORY            on the Alphas, which also read the files of the options"

// parse parses the destination and format of a feed. It does not connect to the destination.
func parse(f *pb.Feed) (d *destination, err error) {
	d = &destination{}
	if d.format, err = formatOf(f.Format); err != nil {
		return nil, err
	}
	scheme, rest, _ := strings.Cut(f.To, "://")
	switch scheme {
	case "kafka":
		k, err := kafkaclient.Parse(rest)
		if err != nil {
			return nil, fmt.Errorf("destination %s: %w", f.To, err)
		}
		d.open = func(ctx context.Context, d *destination) (sink, error) { return openKafka(ctx, k, d) }
	case "file":
		if !strings.HasPrefix(rest, "/") {
			return nil, fmt.Errorf("destination %s: write the absolute path of a directory, as in file:///var/lib/changes", f.To)
		}
		d.open = func(_ context.Context, d *destination) (sink, error) { return openFiles(rest, d) }
	default:
		return nil, fmt.Errorf("destination %s: must begin with kafka:// or file://", f.To)
	}
	return d, nil
}

// messagesWithin converts a transaction to messages. If one of them would exceed maxBytes, it converts the transaction in pieces.
func (d *destination) messagesWithin(t *pb.Transaction, maxBytes int) ([]message, error) {
	all, err := d.format(&d.encoder, t)
	if err != nil || !slices.ContainsFunc(all, func(m message) bool { return len(m.key)+len(m.value) > maxBytes }) {
		return all, err
	}
	all = nil
	err = wire.SendTransaction(t, func(piece *pb.Transaction) error {
		some, err := d.format(&d.encoder, piece)
		all = append(all, some...)
		return err
	})
	return all, err
}

// Check returns an error if the description of a feed's destination or format is invalid.
func Check(f *pb.Feed) error {
	_, err := parse(f)
	return err
}
