package debezium

import (
	"cmp"
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"

	"dragg/adapter"
)

const (
	// rowsTogether is the maximum number of rows without transaction metadata that are sent together.
	rowsTogether = 50
	// maxQueued is the number of queued messages of a partition above which the reader fetches no more, until it has sent some of them.
	maxQueued = 5000
	// settleTime is the time to wait for missing messages of a transaction. After that, Kafka must have deleted them.
	settleTime = time.Minute
	pollTime   = time.Second
	topicsTime = 2 * time.Second // interval at which new topics are found
)

// partition is a partition of a topic with its messages that were received and not sent.
type partition struct {
	id         kadm.Partition
	table      *adapter.Table // nil for the topic with transaction metadata
	collection string         // name of the table in transaction metadata
	decoder    decoder

	events []*event
	ends   []*end
	next   int64 // offset after the received messages
	sent   int64 // offset after the sent messages
	last   int64 // offset after the last message in Kafka
	paused bool
	// topicID is a part of the id of the topic, which differs if it was deleted and created again. It is 0 unless the reader is key-only.
	topicID int64
	// resumed is the offset after the messages that an earlier reader has sent. They are only read for the values that expire.
	resumed int64
}

// reader merges the messages of all tables in the order of the database.
type reader struct {
	client       *kgo.Client
	prefix       string                    // of the topics, with the dot
	wanted       map[string]*adapter.Table // by name
	isKeyOnly    bool
	tables       []*partition
	transactions []*partition // none if the connector writes no transaction metadata
	byID         map[kadm.Partition]*partition
	discovered   time.Time // when the reader has last looked for new partitions
	missedEnds   time.Time // when it has first lacked the topic with transaction metadata, or zero
	latest       *latestWrites
	expiring     expiring
	findKeys     adapter.KeyFinder // may be nil
}

// Read implements adapter.Database. The first copy consists of the snapshot with which each topic begins, as far as it is in Kafka.
func (d *Database) Read(ctx context.Context, tables []string, after string, send func(*adapter.Transaction) error) error {
	r, err := d.open(ctx, tables, after, false)
	if err != nil {
		return err
	}
	defer r.client.Close()
	if after == "" || after != d.position || strings.Contains(after, expirySuffix) { // the reader needs messages that were sent before
		d.latest = latestWrites{}
	}
	deliver := send
	send = func(t *adapter.Transaction) error {
		d.position = cmp.Or(t.Position, d.position)
		return deliver(t)
	}
	if after == "" {
		if err := r.copy(ctx, send); err != nil {
			return err
		}
		if err := send(&adapter.Transaction{Position: r.position(), Time: time.Now()}); err != nil {
			return err
		}
	}
	for idle := false; ; {
		t, err := r.nextTransaction(ctx, time.Now())
		if err != nil {
			d.position = ""
			return err
		}
		if t != nil || !idle && r.isAtEnd() {
			if idle = t == nil; idle {
				t = &adapter.Transaction{}
			}
			err = send(t)
		} else {
			err = r.receive(ctx)
		}
		if err != nil {
			return err
		}
	}
}

// copy sends the rows of the first snapshot. In each partition, it stops at a row that was sent before: this row belongs to a later
// snapshot, whose messages must be sent in the order of the changes.
func (r *reader) copy(ctx context.Context, send func(*adapter.Transaction) error) error {
	type rowID struct{ table, key string }
	sent := map[rowID]bool{}
	for {
		t, isComplete := &adapter.Transaction{}, true
		for _, p := range r.tables {
			for len(p.events) > 0 && p.events[0].isSnapshot && p.events[0].row.Problem == "" {
				row := p.events[0].row
				id := rowID{row.Table, strings.Join(row.Key, "\x00")}
				if sent[id] {
					break
				}
				sent[id] = true
				t.Rows = append(t.Rows, r.valid(p.pop(), *row)...)
			}
			isComplete = isComplete && (len(p.events) > 0 || p.next >= p.last)
		}
		if err := send(t); err != nil || isComplete {
			return err
		}
		if err := r.receive(ctx); err != nil {
			return err
		}
	}
}

// open connects to Kafka at a position.
func (d *Database) open(ctx context.Context, tables []string, after string, isKeyOnly bool) (*reader, error) {
	opts, err := d.address.Options()
	if err != nil {
		return nil, err
	}
	var position map[string]int64
	if after != "" {
		if err := json.Unmarshal([]byte(after), &position); err != nil {
			return nil, fmt.Errorf("position %q: %w", after, err)
		}
	}
	r := &reader{
		prefix: d.address.Topic + ".", wanted: map[string]*adapter.Table{}, isKeyOnly: isKeyOnly, byID: map[kadm.Partition]*partition{},
		latest: &d.latest, findKeys: d.findKeys,
	}
	for i, t := range d.described {
		if slices.Contains(tables, t.Name) {
			r.wanted[t.Name] = &d.described[i]
		}
	}
	// NoResetOffset returns an error if Kafka has deleted the next message, instead of skipping it. KeepControlRecords is needed because
	// the last record of a partition may be a control record, and the reader must notice that it has reached the end.
	r.client, err = kgo.NewClient(append(opts, kgo.FetchIsolationLevel(kgo.ReadCommitted()), kgo.KeepControlRecords(),
		kgo.ConsumeResetOffset(kgo.NoResetOffset()), kgo.FetchMaxWait(pollTime/4), kgo.MetadataMinAge(topicsTime/2))...)
	if err != nil {
		return nil, err
	}
	if err = r.discover(ctx, position); err == nil {
		err = r.readEnds(ctx)
	}
	if err != nil {
		r.client.Close()
		return nil, err
	}
	return r, nil
}

// discover begins to read the partitions that the reader does not yet know: at their offsets in position, or else at their start.
func (r *reader) discover(ctx context.Context, position map[string]int64) error {
	admin := kadm.NewClient(r.client)
	topics, err := admin.ListTopics(ctx)
	if err != nil {
		return fmt.Errorf("connecting to Kafka: %w", err)
	}
	r.discovered = time.Now()
	for _, topic := range topics.Sorted() {
		collection, ok := strings.CutPrefix(topic.Topic, r.prefix)
		table, numbers := r.wanted[tableName(collection)], topic.Partitions.Numbers()
		numbers = slices.DeleteFunc(numbers, func(n int32) bool { return r.byID[kadm.Partition{Topic: topic.Topic, Partition: n}] != nil })
		if collection == transactionTopic {
			table = nil
		}
		if !ok || len(numbers) == 0 || table == nil && collection != transactionTopic {
			continue
		}
		starts, err := admin.ListStartOffsets(ctx, topic.Topic)
		if err = cmp.Or(err, starts.Error()); err != nil {
			return fmt.Errorf("topic %s: %w", topic.Topic, err)
		}
		for _, n := range slices.Sorted(slices.Values(numbers)) {
			p := &partition{id: kadm.Partition{Topic: topic.Topic, Partition: n}, table: table, collection: collection}
			if r.isKeyOnly {
				p.topicID = int64(binary.BigEndian.Uint32(topic.ID[:]))
			}
			first, _ := starts.Lookup(topic.Topic, n)
			if err := r.consume(p, position, first.Offset); err != nil {
				return err
			}
		}
	}
	return nil
}

// consume begins to read a partition, whose oldest message has the offset first.
func (r *reader) consume(p *partition, position map[string]int64, first int64) error {
	at, known := position[p.name()]
	if id, ok := position[p.name()+topicSuffix]; ok && id != p.topicID { // the offset is one of another topic
		at = -1
	}
	if known && at < first && p.table != nil {
		if r.isKeyOnly { // the rows can be read again
			p.events = []*event{{row: &adapter.Row{Table: p.table.Name, Op: adapter.Reload}, offset: first - 1, from: p}}
		} else {
			return fmt.Errorf("topic %s: Kafka has deleted messages after offset %d that the graph has not received: take a new snapshot with "+
				"the connector, and change the name in the mapping file", p.id.Topic, at)
		}
	}
	p.sent, p.decoder.isKeyOnly = max(at, first), r.isKeyOnly
	p.next, p.resumed = p.sent, p.sent
	if oldest, ok := position[p.name()+expirySuffix]; ok {
		p.next, p.sent = max(oldest, first), max(oldest, first)
	}
	if r.byID[p.id] = p; p.table == nil {
		r.transactions = append(r.transactions, p)
	} else {
		r.tables = append(r.tables, p)
	}
	r.client.AddConsumePartitions(map[string]map[int32]kgo.Offset{p.id.Topic: {p.id.Partition: kgo.NewOffset().At(p.next)}})
	return nil
}

// expirySuffix follows the name of a partition in positions, for the offset of its oldest value that has yet to expire.
const expirySuffix = " expiring"

// topicSuffix follows the name of a partition in positions, for its topicID.
const topicSuffix = " topic"

// name returns the name of a partition in positions.
func (p *partition) name() string { return fmt.Sprintf("%s/%d", p.collection, p.id.Partition) }

// position returns the offsets after the sent messages.
func (r *reader) position() string {
	out := make(map[string]int64, len(r.byID))
	for _, p := range r.byID {
		out[p.name()] = max(p.sent, p.resumed)
		if p.topicID != 0 {
			out[p.name()+topicSuffix] = p.topicID
		}
		if oldest, ok := r.expiring.oldest(p); ok {
			out[p.name()+expirySuffix] = oldest
		} else if p.sent < p.resumed {
			out[p.name()+expirySuffix] = p.sent
		}
	}
	text, _ := json.Marshal(out) // has only texts and numbers
	return string(text)
}

// readEnds reads the offset after the last message of each partition.
func (r *reader) readEnds(ctx context.Context) error {
	var topics []string
	for id := range r.byID {
		topics = append(topics, id.Topic)
	}
	if len(topics) == 0 {
		return nil
	}
	ends, err := kadm.NewClient(r.client).ListCommittedOffsets(ctx, topics...)
	if err != nil {
		return err
	}
	ends.Each(func(o kadm.ListedOffset) {
		if p := r.byID[kadm.Partition{Topic: o.Topic, Partition: o.Partition}]; p != nil && o.Err == nil {
			p.last = o.Offset
		}
		err = errors.Join(err, o.Err)
	})
	return err
}

// receive waits for messages.
func (r *reader) receive(ctx context.Context) error {
	waiting, stop := context.WithTimeout(ctx, pollTime)
	defer stop()
	fetched := r.client.PollFetches(waiting)
	if ctx.Err() != nil {
		return ctx.Err()
	}
	for _, e := range fetched.Errors() {
		if !errors.Is(e.Err, context.DeadlineExceeded) {
			return fmt.Errorf("topic %s: %w", e.Topic, e.Err)
		}
	}
	for records := fetched.RecordIter(); !records.Done(); {
		m := records.Next()
		r.byID[kadm.Partition{Topic: m.Topic, Partition: m.Partition}].add(m)
	}
	for id, p := range r.byID {
		// A partition is not paused while all its queued messages belong to one transaction, because the transaction can be sent only when
		// all its messages have arrived.
		n := len(p.events)
		full := len(p.ends) > maxQueued ||
			n > maxQueued && (p.events[0].transaction == "" || p.events[0].transaction != p.events[n-1].transaction)
		if full != p.paused {
			of := map[string][]int32{id.Topic: {id.Partition}}
			if p.paused = full; full {
				r.client.PauseFetchPartitions(of)
			} else {
				r.client.ResumeFetchPartitions(of)
			}
		}
	}
	if time.Since(r.discovered) > topicsTime {
		if err := r.discover(ctx, nil); err != nil {
			return err
		}
	}
	return r.readEnds(ctx)
}

// add decodes a message. If that fails, it queues a row that reports the problem, because the message will never change.
func (p *partition) add(m *kgo.Record) {
	p.next = m.Offset + 1
	if p.table == nil {
		if e, _ := p.decoder.decodeEnd(m); e != nil { // without its end, a transaction is sent after settleTime
			p.ends = append(p.ends, e)
		}
		return
	}
	e, err := p.decoder.decode(p.table, m)
	if err != nil {
		if e == nil {
			e = &event{written: m.Timestamp, offset: m.Offset}
		}
		e.row = &adapter.Row{Table: p.table.Name, Op: adapter.Reload}
		if !p.decoder.isKeyOnly {
			e.row.Op, e.row.Key = adapter.Update, []string{fmt.Sprint("(partition ", m.Partition, ")")}
			e.row.Problem = fmt.Sprintf("the graph lacks the message at offset %d, and maybe earlier ones: %v", m.Offset, err)
		}
	}
	if e != nil {
		e.from, p.events = p, append(p.events, e)
	}
}

func (p *partition) pop() *event {
	e := p.events[0]
	p.events, p.sent = p.events[1:], e.offset+1
	return e
}

// isAtEnd reports whether all messages were sent.
func (r *reader) isAtEnd() bool {
	return !slices.ContainsFunc(r.tables, func(p *partition) bool { return len(p.events) > 0 || p.next < p.last })
}
