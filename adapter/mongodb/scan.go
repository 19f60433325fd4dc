package mongodb

import (
	"context"

	"go.mongodb.org/mongo-driver/v2/bson"
	"go.mongodb.org/mongo-driver/v2/mongo"
	"go.mongodb.org/mongo-driver/v2/mongo/options"

	"dragg/adapter"
	"dragg/adapter/document"
)

// Scan sends at most maxKeys documents together, and ends a part after partBytes.
const (
	maxKeys   = 500
	partBytes = 2 << 20
)

// Scan implements adapter.Scanner.
func (d *Database) Scan(ctx context.Context, name string, keys [][]string, send func([]adapter.Row) error) error {
	t, err := d.table(name)
	if err != nil || keys != nil && len(keys) == 0 {
		return err
	}
	var rows []adapter.Row
	bytes := 0
	if err := each(ctx, d.db.Collection(name), filter(keys), func(doc bson.D, size int) error {
		rows = append(rows, adapter.Row{Table: name, Key: []string{keyOf(doc)}, Values: document.Row(&t.Table, document.Flatten(doc))})
		if bytes += size; len(rows) < maxKeys && bytes < partBytes {
			return nil
		}
		part := rows
		rows, bytes = nil, 0
		return send(part)
	}); err != nil || len(rows) == 0 {
		return err
	}
	return send(rows)
}

// filter returns the filter for the documents with some keys, or for all if keys is nil.
func filter(keys [][]string) bson.D {
	if keys == nil {
		return bson.D{}
	}
	ids := bson.A{}
	for _, key := range keys {
		ids = append(ids, idsOf(key[0])...)
	}
	return byID(bson.D{{Key: "$in", Value: ids}})
}

// each calls visit for the documents that match a filter, with their size in bytes.
func each(ctx context.Context, in *mongo.Collection, filter bson.D, visit func(bson.D, int) error,
	opts ...options.Lister[options.FindOptions],
) error {
	found, err := in.Find(ctx, filter, opts...)
	if err != nil {
		return err
	}
	defer func() { _ = found.Close(ctx) }() // after an error, the server closes the cursor later
	for found.Next(ctx) {
		var doc bson.D
		if err := found.Decode(&doc); err != nil {
			return err
		}
		if err := visit(doc, len(found.Current)); err != nil {
			return err
		}
	}
	return found.Err()
}
