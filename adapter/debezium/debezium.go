// Package debezium copies the changes that connectors of Debezium write to Kafka. It reads the JSON messages of the connectors
// for PostgreSQL, MySQL, MongoDB and Cassandra, with and without schemas.
//
// The position consists of the offsets in all topics. If the connector writes transaction metadata, the rows of a transaction are
// sent together. Otherwise, the changes of all tables are merged by their place in the log of the database.
package debezium

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"

	"dragg/adapter"
	"dragg/adapter/document"
	"dragg/internal/kafkaclient"
)

// transactionTopic is the end of the name of the topic with transaction metadata.
const transactionTopic = "transaction"

// Database is the database behind the topics of a connector.
type Database struct {
	address   *kafkaclient.Address
	described []adapter.Table
	latest    latestWrites // up to position
	position  string       // of the last transaction that Read has sent
	findKeys  adapter.KeyFinder
}

var (
	_ adapter.Database = (*Database)(nil)
	_ adapter.KeyUser  = (*Database)(nil)
)

// New returns the database at an address such as kafka://broker:9092/shop, where shop is the topic.prefix of the connector.
// described are the tables that the mapping file describes.
func New(address string, described []adapter.Table) (*Database, error) {
	a, err := kafkaclient.Parse(strings.TrimPrefix(address, "kafka://"))
	return &Database{address: a, described: described}, err
}

// UseKeys implements adapter.KeyUser.
func (d *Database) UseKeys(find adapter.KeyFinder) { d.findKeys = find }

// Apply implements adapter.Database.
func (*Database) Apply(context.Context, *adapter.Transaction) (string, error) {
	return "", adapter.ErrReadOnly
}

// NewKey implements adapter.Database.
func (*Database) NewKey(context.Context, string) ([]string, error) { return nil, adapter.ErrReadOnly }

// tableName returns the name of a table. collection is the name of its topic without the prefix of the connector.
func tableName(collection string) string { return strings.TrimPrefix(collection, "public.") }

// sampleSize is the number of messages of a partition from which its table is inferred.
const sampleSize = 500

// Tables implements adapter.Database. Without a description in a mapping file, it infers the tables from the latest messages.
func (d *Database) Tables(ctx context.Context) ([]adapter.Table, error) {
	if len(d.described) > 0 {
		return d.described, nil
	}
	opts, err := d.address.Options()
	if err != nil {
		return nil, err
	}
	client, err := kgo.NewClient(append(opts, kgo.FetchIsolationLevel(kgo.ReadCommitted()), kgo.KeepControlRecords())...)
	if err != nil {
		return nil, err
	}
	defer client.Close()
	admin := kadm.NewClient(client)
	topics, err := admin.ListTopics(ctx)
	if err != nil {
		return nil, fmt.Errorf("connecting to Kafka: %w", err)
	}
	samples := map[string]*sample{}
	for _, name := range topics.Names() {
		collection, ok := strings.CutPrefix(name, d.address.Topic+".")
		if ok && collection != transactionTopic {
			samples[name] = &sample{table: adapter.Table{Name: tableName(collection), Inferred: true}}
		}
	}
	if len(samples) == 0 {
		return nil, fmt.Errorf("there are no topics %s.*: write the topic.prefix of the connector at the end of the address", d.address.Topic)
	}
	if err := readSamples(ctx, client, admin, samples); err != nil {
		return nil, err
	}
	var out []adapter.Table
	var problem error
	for _, s := range samples {
		if s.latest != nil { // the messages have schemas
			s.columns = document.Columns{}
			s.columns.Add(s.latest)
		}
		if s.table.Columns = s.columns.List(); len(s.table.Columns) == 0 && s.problem != nil {
			s.table.Unsupported, problem = s.problem.Error(), s.problem
		}
		out = append(out, s.table)
	}
	if problem != nil && !slices.ContainsFunc(out, func(t adapter.Table) bool { return len(t.Columns) > 0 }) {
		return nil, problem
	}
	slices.SortFunc(out, func(a, b adapter.Table) int { return strings.Compare(a.Name, b.Name) })
	return out, nil
}

// sample collects the columns of a table.
type sample struct {
	table   adapter.Table
	decoder decoder
	columns document.Columns
	latest  map[string]document.Field // columns in the latest schema, or nil
	problem error                     // of the last message that cannot be decoded
}

// readSamples reads the latest messages of each topic.
func readSamples(ctx context.Context, client *kgo.Client, admin *kadm.Client, samples map[string]*sample) error {
	var names []string
	for name := range samples {
		names = append(names, name)
	}
	starts, err := admin.ListStartOffsets(ctx, names...)
	if err != nil {
		return err
	}
	ends, err := admin.ListCommittedOffsets(ctx, names...)
	if err != nil {
		return err
	}
	from, waiting := map[string]map[int32]kgo.Offset{}, map[kadm.Partition]int64{}
	ends.Each(func(o kadm.ListedOffset) {
		first, _ := starts.Lookup(o.Topic, o.Partition)
		if err = errors.Join(err, o.Err, first.Err); o.Offset <= first.Offset {
			return
		}
		if from[o.Topic] == nil {
			from[o.Topic] = map[int32]kgo.Offset{}
		}
		from[o.Topic][o.Partition] = kgo.NewOffset().At(max(first.Offset, o.Offset-sampleSize))
		waiting[kadm.Partition{Topic: o.Topic, Partition: o.Partition}] = o.Offset
	})
	if err != nil {
		return err
	}
	client.AddConsumePartitions(from)
	for len(waiting) > 0 {
		fetched := client.PollFetches(ctx)
		if err := fetched.Err(); err != nil {
			return err
		}
		for records := fetched.RecordIter(); !records.Done(); {
			m := records.Next()
			if err := samples[m.Topic].add(m); err != nil {
				samples[m.Topic].problem = fmt.Errorf("topic %s, offset %d: %w", m.Topic, m.Offset, err)
			}
			if id := (kadm.Partition{Topic: m.Topic, Partition: m.Partition}); m.Offset+1 >= waiting[id] {
				delete(waiting, id)
			}
		}
	}
	return nil
}
