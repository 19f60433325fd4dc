// Package mongodb exchanges changes with a MongoDB database, by its change stream. The server must be a member of a replica set,
// and have version 6 or later.
package mongodb

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"go.mongodb.org/mongo-driver/v2/bson"
	"go.mongodb.org/mongo-driver/v2/mongo"
	"go.mongodb.org/mongo-driver/v2/mongo/options"
	"go.mongodb.org/mongo-driver/v2/mongo/readconcern"
	"go.mongodb.org/mongo-driver/v2/mongo/readpref"
	"go.mongodb.org/mongo-driver/v2/mongo/writeconcern"
	"go.mongodb.org/mongo-driver/v2/x/mongo/driver/connstring"

	"dragg/adapter"
	"dragg/adapter/document"
)

// stateCollection is the collection in which each adapter stores the position up to which the database has the changes of the graph.
const stateCollection = "dragg_adapter"

// Database is a MongoDB database.
type Database struct {
	name      string
	db        *mongo.Database
	described []adapter.Table
	tables    []table
}

var (
	_ adapter.Database = (*Database)(nil)
	_ adapter.Planner  = (*Database)(nil)
	_ adapter.Scanner  = (*Database)(nil)
	_ adapter.Remover  = (*Database)(nil)
)

// table is a collection.
type table struct {
	adapter.Table
	// kinds has the types of the stored values, of which the graph knows only the text. The most frequent one of a column is first.
	kinds map[string][]bson.Type
}

// New returns the database at a URL such as mongodb://db-server/shop. name identifies the adapter. described are the tables that
// the mapping file describes.
func New(address, name string, described []adapter.Table) (*Database, error) {
	parsed, err := connstring.ParseAndValidate(address)
	switch {
	case err != nil:
		return nil, fmt.Errorf("the address of the database: %w", err)
	case parsed.Database == "":
		return nil, errors.New("add the name of the database to the address, as in mongodb://db-server/shop")
	case len(parsed.UnknownOptions) > 0:
		return nil, fmt.Errorf("the address has the unknown option %s; see the connection string options of MongoDB",
			strings.Join(slices.Sorted(maps.Keys(parsed.UnknownOptions)), ", "))
	}
	client, err := mongo.Connect(options.Client().SetServerSelectionTimeout(10 * time.Second).ApplyURI(address). // connects later
															SetReadPreference(readpref.Primary()).SetReadConcern(readconcern.Majority()).SetWriteConcern(writeconcern.Majority()))
	if err != nil {
		return nil, err
	}
	return &Database{name: name, db: client.Database(parsed.Database), described: described}, nil
}

// Close closes the connections.
func (d *Database) Close(ctx context.Context) error {
	ctx, stop := context.WithTimeout(ctx, abortTimeout)
	defer stop()
	return d.db.Client().Disconnect(ctx)
}

// collection is the description of a collection.
type collection struct {
	Name, Type string
	Info       struct{ UUID bson.Binary }
	Options    struct {
		Capped bool
		Images struct{ Enabled bool } `bson:"changeStreamPreAndPostImages"`
	}
}

// collections returns the collections and views by their names.
func (d *Database) collections(ctx context.Context) (map[string]collection, error) {
	found, err := d.db.ListCollections(ctx, bson.D{})
	if err != nil {
		return nil, err
	}
	var list []collection
	err = found.All(ctx, &list)
	out := map[string]collection{}
	for _, c := range list {
		out[c.Name] = c
	}
	return out, err
}

const sampleSize = 1000 // documents

// Tables implements adapter.Database. The columns are those in the mapping file or, if it describes no tables, those in a sample of each
// collection.
func (d *Database) Tables(ctx context.Context) ([]adapter.Table, error) {
	existing, err := d.collections(ctx)
	if err != nil {
		return nil, err
	}
	names := slices.Collect(maps.Keys(existing))
	for _, t := range d.described {
		names = append(names, t.Name)
	}
	slices.Sort(names)
	d.tables = nil
	var out []adapter.Table
	for _, name := range slices.Compact(names) {
		i := slices.IndexFunc(d.described, func(t adapter.Table) bool { return t.Name == name })
		if name == stateCollection || strings.HasPrefix(name, "system.") || i < 0 && len(d.described) > 0 {
			continue
		}
		if kind := existing[name].Type; kind != "" && kind != "collection" {
			out = append(out, adapter.Table{Name: name, Unsupported: "MongoDB reports no changes of a " + kind + "; use a plain collection"})
			continue
		}
		t, err := d.sample(ctx, name)
		if err != nil {
			return nil, fmt.Errorf("collection %s: %w", name, err)
		}
		if i >= 0 {
			t.Table = d.described[i]
		}
		t.addWholeKinds()
		if existing[name].Options.Capped {
			t.Notes = append(t.Notes, "it is capped, so MongoDB refuses the changes of the graph.")
		}
		d.tables = append(d.tables, t)
		out = append(out, t.Table)
	}
	return out, nil
}

// sample infers the columns of a collection.
func (d *Database) sample(ctx context.Context, name string) (table, error) {
	t := table{Table: adapter.Table{Name: name, Key: []string{"_id"}, Inferred: true}, kinds: map[string][]bson.Type{}}
	found, err := d.db.Collection(name).Aggregate(ctx, bson.A{bson.D{{Key: "$sample", Value: bson.D{{Key: "size", Value: sampleSize}}}}})
	if err != nil {
		return t, err
	}
	var columns document.Columns
	counts := map[string]map[bson.Type]int{}
	columns.Add(map[string]document.Field{"_id": {}})
	for found.Next(ctx) {
		var doc bson.D
		if err := found.Decode(&doc); err != nil {
			return t, err
		}
		fields := document.Flatten(doc)
		columns.Add(fields)
		for column, f := range fields {
			if counts[column] == nil {
				counts[column] = map[bson.Type]int{}
			}
			if f.Kind != 0 && f.Kind != bson.TypeNull {
				counts[column][f.Kind]++
			}
		}
	}
	for column, n := range counts {
		t.kinds[column] = slices.SortedFunc(maps.Keys(n), func(a, b bson.Type) int { return cmp.Or(n[b]-n[a], cmp.Compare(a, b)) })
	}
	t.Columns = columns.List()
	return t, errors.Join(found.Err(), found.Close(ctx))
}

// addWholeKinds completes the kinds of the columns that contain nested documents, of which the sample has only the fields.
func (t *table) addWholeKinds() {
	isNested := map[string]bool{}
	for name := range t.kinds {
		for i, c := range name {
			if c == '.' {
				isNested[name[:i]] = true
			}
		}
	}
	for i := range t.Columns {
		if c := &t.Columns[i]; isNested[c.Name] && document.IsWhole(&t.Table, c) {
			t.kinds[c.Name] = append(t.kinds[c.Name], bson.TypeEmbeddedDocument)
		}
	}
}

func (d *Database) table(name string) (*table, error) {
	i := slices.IndexFunc(d.tables, func(t table) bool { return t.Name == name })
	if i < 0 {
		return nil, fmt.Errorf("there is no collection %s", name)
	}
	return &d.tables[i], nil
}

// NewKey implements adapter.Database.
func (d *Database) NewKey(_ context.Context, name string) ([]string, error) {
	t, err := d.table(name)
	if err != nil {
		return nil, err
	}
	if kinds := t.kinds["_id"]; len(kinds) > 0 && !slices.Contains(kinds, bson.TypeObjectID) || t.typeOf("_id") != "string" {
		return nil, errors.New("set _id, because the collection does not use object ids")
	}
	return []string{bson.NewObjectID().Hex()}, nil
}
