package mongodb

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"go.mongodb.org/mongo-driver/v2/bson"
	"go.mongodb.org/mongo-driver/v2/mongo"
	"go.mongodb.org/mongo-driver/v2/mongo/options"

	"dragg/adapter/document"
)

// Plan implements adapter.Planner.
func (d *Database) Plan(ctx context.Context, tables []string, after string) (changes []string, err error) {
	existing, err := d.collections(ctx)
	if err != nil {
		return nil, err
	}
	errs := []error{d.checkServer(ctx)}
	if errs[0] == nil {
		errs[0] = d.checkState(ctx)
	}
	needed := map[string][]string{"": {"changeStream", "find"}, stateCollection: {"insert", "update", "remove"}}
	if _, ok := existing[stateCollection]; !ok {
		changes = append(changes, "create the collection "+stateCollection)
	}
	for _, name := range tables {
		needed[name] = []string{"insert", "update", "remove"}
		if c, ok := existing[name]; ok && !c.Options.Images.Enabled {
			changes = append(changes, "enable changeStreamPreAndPostImages for collection "+name)
			needed[name] = append(needed[name], "collMod")
		}
		if after == "" {
			errs = append(errs, d.checkKeys(ctx, name))
		}
	}
	return changes, errors.Join(append(errs, d.checkRights(ctx, needed))...)
}

func (d *Database) checkServer(ctx context.Context) error {
	const version6 = 17 // of the protocol
	var hello struct {
		SetName     string `bson:"setName"`
		Msg         string
		Secondary   bool
		WireVersion int `bson:"maxWireVersion"`
	}
	switch err := d.db.RunCommand(ctx, bson.D{{Key: "hello", Value: 1}}).Decode(&hello); {
	case err != nil:
		return err
	case hello.WireVersion < version6:
		return errors.New("the server is too old: use MongoDB 6 or later")
	case hello.Secondary:
		return errors.New("the server is a secondary: use the address of the primary, or remove directConnection from the address")
	case hello.SetName == "" && hello.Msg != "isdbgrid":
		return errors.New("the server has no change stream: start it with --replSet and run rs.initiate(); one member is enough")
	}
	return nil
}

// checkState returns an error if the state collection has a document that no adapter has written.
func (d *Database) checkState(ctx context.Context) error {
	const unauthorized = 13
	err := d.db.Collection(stateCollection).FindOne(ctx, bson.M{"$nor": bson.A{
		bson.M{"position": bson.M{"$type": "string"}, "$expr": bson.M{"$eq": bson.A{bson.M{"$size": bson.M{"$objectToArray": "$$ROOT"}}, 2}}},
		bson.M{"_id.images": bson.M{"$type": "string"}},
	}}).Err()
	if errors.Is(err, mongo.ErrNoDocuments) || hasCode(err, unauthorized) { // checkRights names the right
		return nil
	}
	return cmp.Or(err, errors.New("the collection "+stateCollection+" is not that of an adapter: rename it"))
}

// checkRights returns an error if the user lacks one of the actions on a collection, or on the whole database for "".
func (d *Database) checkRights(ctx context.Context, needed map[string][]string) error {
	var status struct {
		Info struct {
			Users      []bson.Raw `bson:"authenticatedUsers"`
			Privileges []struct {
				Resource struct {
					DB, Collection *string
					Any            bool `bson:"anyResource"`
				}
				Actions []string
			} `bson:"authenticatedUserPrivileges"`
		} `bson:"authInfo"`
	}
	err := d.db.RunCommand(ctx, bson.D{{Key: "connectionStatus", Value: 1}, {Key: "showPrivileges", Value: true}}).Decode(&status)
	if err != nil || len(status.Info.Users) == 0 { // without a login, the server has no access control, or has already refused
		return err
	}
	covers := func(pattern *string, name string) bool { return pattern != nil && (*pattern == "" || *pattern == name) }
	var lacking []string
	for name, actions := range needed {
		for _, p := range status.Info.Privileges {
			if p.Resource.Any || covers(p.Resource.DB, d.db.Name()) && covers(p.Resource.Collection, name) {
				hasAll := slices.Contains(p.Actions, "anyAction")
				actions = slices.DeleteFunc(actions, func(a string) bool { return hasAll || slices.Contains(p.Actions, a) })
			}
		}
		if len(actions) > 0 {
			lacking = append(lacking, strings.Join(actions, ", ")+" on "+strings.TrimSuffix(d.db.Name()+"."+name, "."))
		}
	}
	if slices.Sort(lacking); len(lacking) > 0 {
		return fmt.Errorf("the user lacks %s: grant the roles readWrite and dbAdmin", strings.Join(lacking, "; "))
	}
	return nil
}

// checkKeys returns an error if two documents would be one node, such as those with the keys 1 and "1". It reads all keys only if the first
// and the last one have different types.
func (d *Database) checkKeys(ctx context.Context, name string) error {
	in, kinds := d.db.Collection(name), map[bson.Type]bool{}
	for _, order := range []int{1, -1} {
		if err := each(ctx, in, bson.D{}, func(doc bson.D, _ int) error {
			kinds[document.FieldOf(lookUp(doc, "_id")).Kind] = true
			return nil
		}, options.Find().SetProjection(byID(1)).SetSort(byID(order)).SetLimit(1)); err != nil {
			return err
		}
	}
	if len(kinds) < 2 {
		return nil
	}
	seen := map[string]bson.Type{}
	return each(ctx, in, bson.D{}, func(doc bson.D, _ int) error {
		id := document.FieldOf(lookUp(doc, "_id"))
		if other, ok := seen[id.Text]; ok && other != id.Kind {
			return fmt.Errorf("collection %s has the _id %q as %s and as %s, which would be one node: give one of the documents another _id",
				name, id.Text, other, id.Kind)
		}
		seen[id.Text] = id.Kind
		return nil
	}, options.Find().SetProjection(byID(1)))
}
