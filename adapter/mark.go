package adapter

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"dragg/graph"
)

// A mark is the position that an adapter stores in the database with each transaction. Its text is "timestamp.sequence node@cluster": the
// timestamp up to which the database has the transactions of the graph, a number that grows with each mark, and the owner. The marks of
// releases before 0.2.0 have no owner.

// unclaimedMark is the mark in a database that no adapter uses.
const unclaimedMark = "0.0"

// timestampOf returns the timestamp in a mark, or 0 if there is none.
func timestampOf(mark string) graph.Timestamp {
	text, _, _ := strings.Cut(mark, ".")
	ts, _ := strconv.ParseUint(text, 10, 64)
	return graph.Timestamp(ts)
}

// sequenceOf returns the sequence in a mark, or 0 if there is none.
func sequenceOf(mark string) int {
	place, _, _ := strings.Cut(mark, " ")
	_, text, _ := strings.Cut(place, ".")
	n, _ := strconv.Atoi(text)
	return n
}

// isOlder reports whether an adapter has written a mark before another one.
func isOlder(mark, other string) bool {
	return cmp.Or(cmp.Compare(timestampOf(mark), timestampOf(other)), cmp.Compare(sequenceOf(mark), sequenceOf(other))) < 0
}

// owner distinguishes adapters with the same name. The node alone does not suffice, because a restored graph has the same uids.
type owner struct {
	node    string // uid of the adapter's node in the graph; "" if it has none yet
	cluster string // "" if the Client does not report it
}

func ownerOf(mark string) (o owner) {
	_, text, _ := strings.Cut(mark, " ")
	o.node, o.cluster, _ = strings.Cut(text, "@")
	return o
}

// mark returns a mark of the owner.
func (o owner) mark(upto graph.Timestamp, sequence int) string {
	return fmt.Sprintf("%d.%d %s@%s", uint64(upto), sequence, o.node, o.cluster)
}

// isClaimed reports whether an adapter has stored a mark. Check stores other texts.
func isClaimed(mark string) bool { return ownerOf(mark).node != "" || timestampOf(mark) != 0 }

// check returns an error if another adapter has stored a mark. A mark without an owner is foreign if the graph does not know the adapter.
func (o owner) check(mark string) error {
	other := ownerOf(mark)
	isSameCluster := o.cluster == other.cluster || o.cluster == "" || other.cluster == ""
	if !isClaimed(mark) || o.node != "" && (other.node == "" || other.node == o.node && isSameCluster) {
		return nil
	}
	of := "another graph"
	if !isSameCluster {
		of = "cluster " + other.cluster
	}
	return fmt.Errorf("an adapter of %s uses this name in the database: change the name in the mapping file, or, if that adapter "+
		"will never run again, run dragg adapter remove --database-only", of)
}

// clusterOf returns the id of the cluster of a client, or "" if the client does not report it.
func clusterOf(ctx context.Context, client Client) (string, error) {
	if c, ok := client.(ClusterClient); ok {
		return c.ClusterID(ctx)
	}
	return "", nil
}

func (s *state) owner() owner { return owner{s.uid, s.cluster} }

// errOtherMark ends the exchange, because the adapter must find out again which transactions the database has.
var errOtherMark = errors.New("the database no longer has the position that the adapter has stored")

// readMark returns the mark in the database. It returns an error if the mark belongs to another adapter, or if the graph has already
// received a later one.
func (dw *databaseWriter) readMark(ctx context.Context) (string, error) {
	mark, err := dw.cfg.Database.Apply(ctx, nil)
	if err != nil {
		return "", err
	}
	s := dw.state
	switch err := s.owner().check(mark); {
	case err != nil, s.received == "":
		return mark, err
	case timestampOf(mark) == 0:
		return mark, fmt.Errorf("the database has the position %q for adapter %s: %w", mark, dw.mapping.Name, ErrHistoryDeleted)
	case isOlder(mark, s.echoed):
		return mark, fmt.Errorf("the database has an earlier position of adapter %s than before: %w", dw.mapping.Name, ErrRewound)
	}
	return mark, nil
}

// checkMark is like readMark, but accepts a database that takes no writes, and so has no mark.
func (dw *databaseWriter) checkMark(ctx context.Context) error {
	if _, err := dw.readMark(ctx); !errors.Is(err, ErrReadOnly) {
		return err
	}
	return nil
}

// claim stores a mark before the first copy, so that adapters of other graphs leave the objects in the database alone during it.
func (dw *databaseWriter) claim(ctx context.Context) {
	_, err := dw.cfg.Database.Apply(ctx, &Transaction{Position: dw.state.owner().mark(0, 0), Time: time.Now()})
	if err != nil && !errors.Is(err, ErrReadOnly) && ctx.Err() == nil { // a plugin may accept transactions only after its first Read
		dw.cfg.Logger.Warn("storing a position before the first copy failed", "err", err)
	}
}
