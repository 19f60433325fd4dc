package mongodb

import (
	"context"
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

// state is the document with the position of an adapter.
type state struct {
	ID       string `bson:"_id"`
	Position string
}

const abortTimeout = time.Second

// Error codes of the server.
const (
	lockTimeout       = 24
	namespaceNotFound = 26
	timeExpired       = 50
	writeConflict     = 112
	tokenNotFound     = 280
	historyLost       = 286
)

func hasCode(err error, codes ...int) bool {
	server, ok := errors.AsType[mongo.ServerError](err)
	return ok && slices.ContainsFunc(codes, server.HasErrorCode)
}

// Apply implements adapter.Database.
func (d *Database) Apply(ctx context.Context, t *adapter.Transaction) (string, error) {
	if t == nil {
		var s state
		err := d.db.Collection(stateCollection).FindOne(ctx, byID(d.name)).Decode(&s)
		if errors.Is(err, mongo.ErrNoDocuments) {
			err = nil
		}
		return s.Position, err
	}
	session, err := d.db.Client().StartSession()
	if err != nil {
		return "", err
	}
	// An interrupted request could reach the server after the abort, and lock documents for a minute. So requests get a moment to end.
	writing, stop := context.WithCancel(context.WithoutCancel(ctx))
	defer stop()
	defer context.AfterFunc(ctx, func() { time.AfterFunc(2*abortTimeout, stop) })()
	defer session.EndSession(writing) // aborts an open transaction

	// WithTransaction would retry for two minutes, even after ctx has ended.
	if err := session.StartTransaction(); err != nil {
		return "", err
	}
	if err := d.write(mongo.NewSessionContext(writing, session), t, ctx.Err); err != nil {
		return "", err
	}
	return t.Position, session.CommitTransaction(writing)
}

// write changes documents and stores the position. It ends early if isCanceled returns an error.
func (d *Database) write(ctx context.Context, t *adapter.Transaction, isCanceled func() error) error {
	own := d.db.Collection(stateCollection)
	if _, err := own.ReplaceOne(ctx, byID(d.name), state{d.name, t.Position}, options.Replace().SetUpsert(true)); err != nil {
		return err
	}
	writers := map[string]*writer{}
	for i := range t.Rows {
		r := &t.Rows[i]
		err := isCanceled()
		if err != nil {
			return err
		}
		if writers[r.Table] == nil {
			writers[r.Table], err = d.newWriter(ctx, r.Table, t.Rows[i:])
		}
		if err == nil {
			err = writers[r.Table].write(ctx, r)
		}
		if err != nil {
			return refusal(i, fmt.Errorf("collection %s, _id %s: %w", r.Table, r.Key, err))
		}
	}
	return nil
}

// refusal returns a RefusedError if a row is the cause of an error.
func refusal(row int, err error) error {
	server, isServer := errors.AsType[mongo.ServerError](err)
	isBusy := hasCode(err, writeConflict, lockTimeout)
	if isBusy || errors.Is(err, errUnfit) || isServer && !server.HasErrorLabel("TransientTransactionError") && !mongo.IsNetworkError(err) {
		return &adapter.RefusedError{Row: row, Busy: isBusy, Err: err}
	}
	return err
}

// errUnfit is the error for a change that the document cannot take.
var errUnfit = errors.New("the change does not fit")

var errTwins = errors.New("several documents have an _id with this text, in different types; give one of them another _id")

func byID(id any) bson.D { return bson.D{{Key: "_id", Value: id}} }

// writer changes the documents of a collection in a transaction.
type writer struct {
	*table
	in *mongo.Collection
	// stored has the documents by the text of their key, which does not show its type. If a key is missing, the writer must read it.
	stored map[string][]bson.D
}

// newWriter returns a writer that has read the documents of some rows.
func (d *Database) newWriter(ctx context.Context, name string, rows []adapter.Row) (*writer, error) {
	t, err := d.table(name)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", errUnfit, err)
	}
	w := &writer{table: t, in: d.db.Collection(name), stored: map[string][]bson.D{}}
	return w, w.load(ctx, w.nextKeys(rows))
}

// nextKeys returns the keys of the first rows of the collection.
func (w *writer) nextKeys(rows []adapter.Row) (keys [][]string) {
	for i := 0; i < len(rows) && len(keys) < maxKeys; i++ {
		if rows[i].Table == w.Name {
			keys = append(keys, rows[i].Key)
		}
	}
	return keys
}

func (w *writer) load(ctx context.Context, keys [][]string) error {
	for _, key := range keys {
		w.stored[key[0]] = nil
	}
	return each(ctx, w.in, filter(keys), func(doc bson.D, _ int) error {
		w.stored[keyOf(doc)] = append(w.stored[keyOf(doc)], doc)
		return nil
	})
}

// take returns the document with a key, or nil. The caller may change it.
func (w *writer) take(ctx context.Context, key []string) (doc bson.D, err error) {
	if _, ok := w.stored[key[0]]; !ok {
		err = w.load(ctx, [][]string{key})
	}
	found := w.stored[key[0]]
	if delete(w.stored, key[0]); len(found) > 1 {
		return nil, fmt.Errorf("%w: %w", errUnfit, errTwins)
	}
	if len(found) == 1 {
		doc = found[0]
	}
	return doc, err
}

// write changes a document.
func (w *writer) write(ctx context.Context, r *adapter.Row) (err error) {
	if r.OldKey != nil {
		if err := w.move(ctx, r.OldKey, r.Key); err != nil {
			return err
		}
	}
	doc, err := w.take(ctx, r.Key)
	if err != nil || doc == nil && r.Op != adapter.Insert {
		return err
	}
	if r.Op == adapter.Delete {
		_, err := w.in.DeleteOne(ctx, byID(lookUp(doc, "_id")))
		return err
	}
	set, unset, err := w.changes(r, doc)
	if err != nil {
		return err
	}
	if doc == nil {
		return w.insert(ctx, r.Key, set)
	}
	// The update is a pipeline, because only a pipeline can replace null by a nested document. The values need $literal, because a
	// pipeline evaluates a text that begins with $ as an expression.
	var stages mongo.Pipeline
	for i := range set {
		set[i].Value = literal(set[i].Value)
	}
	if len(set) > 0 {
		stages = append(stages, bson.D{{Key: "$set", Value: set}})
	}
	if unset = withoutNested(set, unset); len(unset) > 0 {
		stages = append(stages, bson.D{{Key: "$unset", Value: unset}})
	}
	if len(stages) > 0 {
		_, err = w.in.UpdateOne(ctx, byID(lookUp(doc, "_id")), stages)
	}
	return err
}

// insert inserts a document. An upsert could change another one, whose key is equal in the collation.
func (w *writer) insert(ctx context.Context, key []string, fields bson.D) error {
	id, err := w.scalar(&adapter.Column{Name: "_id", Type: w.typeOf("_id")}, key[0], nil)
	if err != nil {
		return err
	}
	doc := byID(id)
	for _, e := range fields {
		if doc, err = nest(doc, e.Key, e.Value); err != nil {
			return err
		}
	}
	_, err = w.in.InsertOne(ctx, doc)
	return err
}

// move replaces a document by one with another key, because a key cannot change.
func (w *writer) move(ctx context.Context, from, to []string) error {
	doc, err := w.take(ctx, from)
	if err != nil || doc == nil {
		return err
	}
	delete(w.stored, to[0])
	i := slices.IndexFunc(doc, func(e bson.E) bool { return e.Key == "_id" })
	if _, err := w.in.DeleteOne(ctx, byID(doc[i].Value)); err != nil {
		return err
	}
	if doc[i].Value, err = w.scalar(&adapter.Column{Name: "_id", Type: w.typeOf("_id")}, to[0], doc[i].Value); err != nil {
		return err
	}
	_, err = w.in.InsertOne(ctx, doc)
	return err
}

// changes returns the fields that a row sets and removes in a document, which may be nil.
func (t *table) changes(r *adapter.Row, doc bson.D) (set bson.D, unset []string, err error) {
	for i := range t.Columns {
		c := &t.Columns[i]
		v, ok := r.Values[c.Name]
		if !ok || c.Name == "_id" || r.Changed != nil && !slices.Contains(r.Changed, c.Name) ||
			v.Null && r.Op == adapter.Insert && r.Changed == nil {
			continue
		}
		was := lookUp(doc, c.Name)
		if _, isList := was.(bson.A); v.Null && (!c.List || !isList) {
			if nested, _ := was.(bson.D); was != nil && (len(nested) == 0 || document.IsWhole(&t.Table, c)) {
				unset = append(unset, c.Name)
			}
			continue
		}
		value, err := t.value(c, v, was)
		if err == nil {
			err = checkParents(r, doc, c.Name)
		}
		if err != nil {
			return nil, nil, fmt.Errorf("%s: %w", c.Name, err)
		}
		set = append(set, bson.E{Key: c.Name, Value: value})
	}
	return set, unset, nil
}

// checkParents returns an error if setting a nested field would destroy a value that the row does not remove.
func checkParents(r *adapter.Row, doc bson.D, name string) error {
	for i, c := range name {
		if c != '.' {
			continue
		}
		parent := lookUp(doc, name[:i])
		_, isNested := parent.(bson.D)
		if _, isList := parent.(bson.A); isList || parent != nil && !isNested && !r.Values[name[:i]].Null {
			return fmt.Errorf("%w: %s is no nested document", errUnfit, name[:i])
		}
	}
	return nil
}

// withoutNested returns the fields to remove. It omits a field if its removal would delete a changed field, or if another change already
// removes it.
func withoutNested(set bson.D, unset []string) []string {
	isIn := func(name, other string) bool { return strings.HasPrefix(name, other+".") }
	return slices.DeleteFunc(slices.Clone(unset), func(name string) bool {
		return slices.ContainsFunc(unset, func(other string) bool { return isIn(name, other) }) ||
			slices.ContainsFunc(set, func(e bson.E) bool { return isIn(name, e.Key) || isIn(e.Key, name) })
	})
}

func literal(v any) bson.D { return bson.D{{Key: "$literal", Value: v}} }
