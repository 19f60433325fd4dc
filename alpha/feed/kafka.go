package feed

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"

	"dragg/graph"
	"dragg/internal/kafkaclient"
	"dragg/protos/pb"
)

// kafka is a sink that sends each batch of transactions in one Kafka transaction. The Kafka transaction also writes the end of
// each database transaction to a second topic, from which the next start reads the position. When a new sink of a feed starts,
// Kafka aborts open transactions of the previous one. So the position is correct even if two nodes run the feed for a short
// time.
type kafka struct {
	d      *destination
	cfg    *kafkaclient.Address
	client *kgo.Client
}

const (
	transactionSuffix = ".transaction" // is added to the name of the topic, for the second topic with the position
	writeTimeout      = 30 * time.Second
	// maxMessageBytes is the maximum size of a message. By default, Kafka accepts no larger requests (socket.request.max.bytes).
	maxMessageBytes = 100 << 20
	// mergedBytes is the maximum size of several messages that Kafka may receive as one. It is well below the default limit of a
	// topic, 1 MB, because Kafka adds some bytes to each message.
	mergedBytes = 512 << 10
)

// openKafka connects to Kafka and creates missing topics. Kafka then aborts open transactions of an older sink of the same feed.
func openKafka(ctx context.Context, k *kafkaclient.Address, d *destination) (_ sink, err error) {
	opts, err := k.Options()
	if err != nil {
		return nil, err
	}
	err = createTopics(ctx, k.Topic, opts)
	if _, isRefused := errors.AsType[*kerr.Error](err); isRefused { // the broker may only create topics with its own settings
		err = createTopics(ctx, k.Topic, append(slices.Clone(opts), kgo.AllowAutoTopicCreation()))
	}
	if err != nil {
		return nil, err
	}
	client, err := kgo.NewClient(append(opts, kgo.TransactionalID("dragg-"+d.name), kgo.RecordDeliveryTimeout(writeTimeout),
		kgo.ProducerBatchMaxBytes(maxMessageBytes))...)
	if err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			client.Close()
		}
	}()
	if _, _, err := client.ProducerID(ctx); err != nil {
		return nil, fmt.Errorf("beginning transactions in Kafka: %w", err)
	}
	return &kafka{d, k, client}, nil
}

// createTopics creates the two topics of a feed, unless they exist.
func createTopics(ctx context.Context, topic string, opts []kgo.Opt) error {
	client, err := kgo.NewClient(opts...)
	if err != nil {
		return err
	}
	defer client.Close()
	err = kafkaclient.CreateTopic(ctx, client, topic, -1, map[string]*string{"max.message.bytes": new(strconv.Itoa(maxMessageBytes))})
	if errors.Is(err, kerr.InvalidConfig) || errors.Is(err, kerr.PolicyViolation) { // some providers have a lower limit
		err = kafkaclient.CreateTopic(ctx, client, topic, -1, nil)
	}
	if err != nil {
		return err
	}
	return kafkaclient.CreateTopic(ctx, client, topic+transactionSuffix, 1, nil)
}

// transactionEnd is the message in the second topic for the end of a transaction, in the format of Debezium.
type transactionEnd struct {
	Status     string `json:"status"`
	ID         string `json:"id"` // the commit timestamp
	EventCount int    `json:"event_count"`
	TsMs       int64  `json:"ts_ms"`
}

// Position implements sink. It reads the second topic from its end backwards, until it finds the end of a transaction. If another
// feed is writing to the topic, Position waits for it, because Kafka returns nothing behind an open transaction.
func (k *kafka) Position(ctx context.Context) (last graph.Timestamp, err error) {
	topic := k.cfg.Topic + transactionSuffix
	ctx, cancel := context.WithTimeout(ctx, 2*writeTimeout) // Kafka aborts the transaction of a failed feed before
	defer cancel()
	admin := kadm.NewClient(k.client)
	starts, err := admin.ListStartOffsets(ctx, topic)
	if err != nil {
		return 0, err
	}
	ends, err := admin.ListEndOffsets(ctx, topic)
	if err != nil {
		return 0, err
	}
	ends.Each(func(end kadm.ListedOffset) {
		first, _ := starts.Lookup(topic, end.Partition)
		for back := int64(100); last == 0 && err == nil && end.Offset > first.Offset; back *= 10 {
			from := max(end.Offset-back, first.Offset)
			if last, err = k.lastEnd(ctx, end.Partition, from, end.Offset); from == first.Offset {
				break
			}
		}
		err = errors.Join(err, end.Err)
	})
	return last, err
}

// lastEnd returns the commit timestamp of the last transaction of this feed whose end is in a range of offsets, or 0 if there is none.
// Other feeds may use the same topic.
func (k *kafka) lastEnd(ctx context.Context, partition int32, from, end int64) (last graph.Timestamp, err error) {
	opts, err := k.cfg.Options()
	if err != nil {
		return 0, err
	}
	topic := k.cfg.Topic + transactionSuffix
	reader, err := kgo.NewClient(append(opts, kgo.FetchIsolationLevel(kgo.ReadCommitted()), kgo.KeepControlRecords(),
		kgo.ConsumePartitions(map[string]map[int32]kgo.Offset{topic: {partition: kgo.NewOffset().At(from)}}))...)
	if err != nil {
		return 0, err
	}
	defer reader.Close()
	for next := from; next < end; { // reaches end, because Kafka always returns the last record of a transaction, which marks its end
		fetched := reader.PollFetches(ctx)
		if err := fetched.Err0(); err != nil {
			return 0, fmt.Errorf("reading the topic %s, which may have an open transaction of another program: %w", topic, err)
		}
		fetched.EachError(func(_ string, _ int32, e error) { err = errors.Join(err, e) })
		if err != nil {
			return 0, err
		}
		fetched.EachRecord(func(r *kgo.Record) {
			next = r.Offset + 1
			var t transactionEnd
			if r.Attrs.IsControl() || string(r.Key) != k.d.name || json.Unmarshal(r.Value, &t) != nil || t.Status != "END" {
				return
			}
			if ts, err := strconv.ParseUint(t.ID, 10, 64); err == nil {
				last = max(last, graph.Timestamp(ts))
			}
		})
	}
	return last, nil
}

// Write implements sink.
func (k *kafka) Write(ctx context.Context, all []*pb.Transaction) error {
	ctx, cancel := context.WithTimeout(ctx, 2*writeTimeout)
	defer cancel()
	if err := k.client.BeginTransaction(); err != nil {
		return err
	}
	if err := k.produce(ctx, all); err != nil {
		if errors.Is(err, kerr.MessageTooLarge) || errors.Is(err, kerr.RecordListTooLarge) {
			err = fmt.Errorf("a message is too large for the topic %s: increase its setting max.message.bytes, or choose the format "+
				"debezium, which has one message for each changed graph node: %w", k.cfg.Topic, err)
		}
		return errors.Join(err, k.client.AbortBufferedRecords(ctx), k.client.EndTransaction(ctx, kgo.TryAbort))
	}
	return k.client.EndTransaction(ctx, kgo.TryCommit)
}

// produce sends the messages of the transactions to Kafka and waits until Kafka has received them.
func (k *kafka) produce(ctx context.Context, all []*pb.Transaction) error {
	var sent kgo.FirstErrPromise
	unsentBytes := 0
	for _, t := range all {
		messages, err := k.d.messagesWithin(t, maxMessageBytes-mergedBytes)
		if err != nil {
			return errors.Join(err, sent.Err())
		}
		for _, m := range messages {
			size := len(m.key) + len(m.value)
			if unsentBytes += size; unsentBytes > mergedBytes { // the client would merge the message with the previous ones
				if err := sent.Err(); err != nil { // waits until Kafka has received them
					return err
				}
				unsentBytes = size
			}
			k.client.Produce(ctx, &kgo.Record{Topic: k.cfg.Topic, Key: m.key, Value: m.value}, sent.Promise())
		}
		id := strconv.FormatUint(t.CommitTs, 10)
		end, err := json.Marshal(transactionEnd{"END", id, len(messages), graph.Timestamp(t.CommitTs).Time().UnixMilli()})
		if err != nil {
			return errors.Join(err, sent.Err())
		}
		k.client.Produce(ctx, &kgo.Record{Topic: k.cfg.Topic + transactionSuffix, Key: []byte(k.d.name), Value: end}, sent.Promise())
	}
	return sent.Err()
}

// Close implements sink.
func (k *kafka) Close() error {
	k.client.Close()
	return nil
}
