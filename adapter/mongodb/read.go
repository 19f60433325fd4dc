package mongodb

import (
	"bytes"
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"go.mongodb.org/mongo-driver/v2/bson"
	"go.mongodb.org/mongo-driver/v2/mongo"
	"go.mongodb.org/mongo-driver/v2/mongo/options"

	"dragg/adapter"
	"dragg/adapter/document"
)

const (
	awaitTime = 100 * time.Millisecond // time without events after which there are no more transactions at the moment
	// maxImageBytes is the size of the documents in an event, which may have 16 MiB.
	maxImageBytes = 15 << 20
)

// errInvalidated is the error of follow if the database was dropped. A new stream can continue after that event.
var errInvalidated = errors.New("the server has ended the change stream")

// Read implements adapter.Database. The first copy is not a snapshot of one moment: the changes since it began follow, and make
// it consistent.
func (d *Database) Read(ctx context.Context, tables []string, after string, send func(*adapter.Transaction) error) error {
	err := errInvalidated
	for errors.Is(err, errInvalidated) {
		err = d.read(ctx, tables, after, func(t *adapter.Transaction) error {
			after = cmp.Or(t.Position, after)
			return send(t)
		})
	}
	if hasCode(err, tokenNotFound) { // the log has events before and after the position, but not that event
		return fmt.Errorf("%w (%w)", adapter.ErrRewound, err)
	}
	if hasCode(err, historyLost) {
		return fmt.Errorf("%w (%w)", adapter.ErrHistoryDeleted, err)
	}
	return err
}

func (d *Database) read(ctx context.Context, tables []string, after string, send func(*adapter.Transaction) error) error {
	if err := d.keepImages(ctx, tables); err != nil && !errors.Is(err, errBusy) {
		return err
	}
	stream, err := d.watch(ctx, tables, after)
	if err != nil {
		return err
	}
	defer func() {
		closing, stop := context.WithTimeout(context.WithoutCancel(ctx), abortTimeout)
		defer stop()
		_ = stream.Close(closing) // nothing was written
	}()
	if after == "" {
		var position resumeToken
		if err := bson.Unmarshal(stream.ResumeToken(), &position); err != nil {
			return fmt.Errorf("the change stream has no position: %w", err)
		}
		// This write changes nothing, but waits until a majority has all changes before the stream, so that the copy contains them.
		if _, err := d.db.Collection(stateCollection).DeleteOne(ctx, byID(bson.D{{Key: "none", Value: true}})); err != nil {
			return err
		}
		for _, name := range tables {
			if err := d.Scan(ctx, name, nil, func(rows []adapter.Row) error { return send(&adapter.Transaction{Rows: rows}) }); err != nil {
				return fmt.Errorf("copying collection %s: %w", name, err)
			}
		}
		if err := send(&adapter.Transaction{Position: position.String(), Time: time.Now()}); err != nil {
			return err
		}
	}
	var tried time.Time
	return d.follow(ctx, stream, tables, func(t *adapter.Transaction) error {
		if time.Since(tried) > imagesInterval && slices.ContainsFunc(t.Rows, func(r adapter.Row) bool { return r.Op == adapter.Reload }) {
			tried = time.Now()
			_ = d.keepImages(ctx, tables) // a new collection lacks them; until it has them, its documents are read again
		}
		return send(t)
	})
}

// watch opens the change stream after a position, or at its end.
func (d *Database) watch(ctx context.Context, tables []string, after string) (*mongo.ChangeStream, error) {
	const is, was = "fullDocument", "fullDocumentBeforeChange"
	names := bson.M{"$in": append(slices.Clone(tables), stateCollection)}
	size := func(image string) bson.M { return bson.M{"$ifNull": bson.A{bson.M{"$bsonSize": "$" + image}, 0}} }
	ifFits := func(image string, sizes ...any) bson.M {
		return bson.M{"$cond": bson.A{bson.M{"$gt": bson.A{bson.M{"$add": sizes}, maxImageBytes}}, nil, "$" + image}}
	}
	o := options.ChangeStream().SetMaxAwaitTime(awaitTime).
		SetFullDocument(options.WhenAvailable).SetFullDocumentBeforeChange(options.WhenAvailable)
	if after != "" {
		data, text, _ := strings.Cut(after, ":")
		bits, err := hex.DecodeString(text)
		if err != nil {
			return nil, fmt.Errorf("position %q: %w", after, err)
		}
		o.SetStartAfter(resumeToken{data, bits})
	}
	return d.db.Watch(ctx, bson.A{
		bson.M{"$match": bson.M{"$or": bson.A{bson.M{"ns.coll": names}, bson.M{"to.coll": names}, bson.M{"operationType": "invalidate"}}}},
		bson.M{"$unset": "updateDescription"},
		bson.M{"$set": bson.M{is: ifFits(is, size(is)), was: ifFits(was, size(is), size(was))}},
	}, o)
}

// resumeToken is a position in a change stream.
type resumeToken struct {
	Data string `bson:"_data"`
	// TypeBits has the types of the numbers in Data. Without them, the server does not find an event with a large key.
	TypeBits []byte `bson:"_typeBits,omitempty"`
}

func (t resumeToken) String() string {
	return strings.TrimSuffix(t.Data+":"+hex.EncodeToString(t.TypeBits), ":")
}

// event is an event of a change stream.
type event struct {
	ID            resumeToken `bson:"_id"`
	OperationType string      `bson:"operationType"`
	NS, To        struct{ Coll string }
	DocumentKey   bson.D    `bson:"documentKey"`
	After         bson.D    `bson:"fullDocument"`
	Before        bson.D    `bson:"fullDocumentBeforeChange"`
	WallTime      time.Time `bson:"wallTime"`
	// Session and Number identify a transaction with several events.
	Session bson.Raw `bson:"lsid"`
	Number  int64    `bson:"txnNumber"`
}

// follow sends the transactions of a change stream.
func (d *Database) follow(ctx context.Context, stream *mongo.ChangeStream, tables []string, send func(*adapter.Transaction) error) error {
	var t *adapter.Transaction
	var last event
	idle, kinds := false, map[string][]bson.Type{}
	flush := func() error {
		if t == nil {
			return nil
		}
		full := t
		t, idle = nil, false
		return send(full)
	}
	for {
		if !stream.TryNext(ctx) {
			if err := stream.Err(); err != nil {
				return err
			}
			if ctx.Err() != nil {
				return ctx.Err()
			}
			if stream.ID() == 0 {
				return errors.New("the server has ended the change stream")
			}
			if err := flush(); err != nil {
				return err
			}
			if !idle {
				idle = true
				if err := send(&adapter.Transaction{}); err != nil {
					return err
				}
			}
			continue
		}
		var e event
		if err := stream.Decode(&e); err != nil {
			return err
		}
		if e.Session == nil || e.Number != last.Number || !bytes.Equal(e.Session, last.Session) {
			if err := flush(); err != nil {
				return err
			}
		}
		if t == nil {
			t = &adapter.Transaction{}
		}
		t.Position, t.Time, last = e.ID.String(), e.WallTime, e
		if e.OperationType == "invalidate" {
			return cmp.Or(flush(), errInvalidated)
		}
		n := len(t.Rows)
		if d.add(t, &e, tables); len(t.Rows) > n && t.Rows[n].Key != nil {
			if err := d.checkTwin(ctx, &t.Rows[n], lookUp(e.DocumentKey, "_id"), kinds); err != nil {
				return err
			}
		}
		if e.Session == nil {
			if err := flush(); err != nil {
				return err
			}
		}
	}
}

// add adds the change of an event to a transaction.
func (d *Database) add(t *adapter.Transaction, e *event, tables []string) {
	if slices.Contains(tables, e.To.Coll) { // another collection has replaced it, as with $out
		t.Rows = append(t.Rows, adapter.Row{Table: e.To.Coll, Op: adapter.Reload})
	}
	if e.NS.Coll == stateCollection {
		if fields := document.Flatten(e.After); fields["_id"].Text == d.name {
			t.Applied = fields["position"].Text
		}
		return
	}
	of, err := d.table(e.NS.Coll)
	if err != nil || !slices.Contains(tables, of.Name) {
		return
	}
	r := adapter.Row{Table: of.Name, Key: []string{keyOf(e.DocumentKey)}}
	switch e.OperationType {
	case "insert", "update", "replace":
		if e.After == nil { // the server has not kept it, or it is too large
			r.Op = adapter.Reload
			break
		}
		if r.Values = document.Row(&of.Table, document.Flatten(e.After)); e.OperationType != "insert" {
			r.Op = adapter.Update
		}
		if e.Before != nil {
			r.Changed = changed(r.Values, document.Row(&of.Table, document.Flatten(e.Before)))
		}
	case "delete":
		r.Op = adapter.Delete
	case "drop", "rename":
		r.Op, r.Key = adapter.Truncate, nil
	default:
		return
	}
	t.Rows = append(t.Rows, r)
}

// checkTwin keeps a change from the node of another document, whose key has the same text in another type. It asks the server only if the
// collection has mixed keys. kinds has the types of the keys so far, by collection.
func (d *Database) checkTwin(ctx context.Context, r *adapter.Row, id any, kinds map[string][]bson.Type) error {
	t, err := d.table(r.Table)
	if err != nil {
		return err
	}
	if kinds[t.Name] == nil {
		kinds[t.Name] = slices.Clone(t.kinds["_id"])
	}
	if kind := document.FieldOf(id).Kind; !slices.Contains(kinds[t.Name], kind) {
		kinds[t.Name] = append(kinds[t.Name], kind)
	}
	if len(kinds[t.Name]) < 2 || len(idsOf(r.Key[0])) < 2 {
		return nil
	}
	others := byID(bson.D{{Key: "$in", Value: idsOf(r.Key[0])}, {Key: "$ne", Value: id}})
	return each(ctx, d.db.Collection(t.Name), others, func(bson.D, int) error {
		if r.Op == adapter.Delete || r.Op == adapter.Reload {
			r.Op = adapter.Reload
		} else {
			*r = adapter.Row{Table: r.Table, Key: r.Key, Op: adapter.Update, Problem: errTwins.Error()}
		}
		return nil
	}, options.Find().SetProjection(byID(1)))
}

// changed returns the names of the columns that differ.
func changed(is, was map[string]adapter.Value) []string {
	out := []string{}
	for name, v := range is {
		if old := was[name]; v.Text != old.Text || v.Null != old.Null || !slices.Equal(v.List, old.List) {
			out = append(out, name)
		}
	}
	slices.Sort(out)
	return out
}
