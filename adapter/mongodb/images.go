package mongodb

import (
	"context"
	"errors"
	"fmt"
	"time"

	"go.mongodb.org/mongo-driver/v2/bson"
	"go.mongodb.org/mongo-driver/v2/mongo/options"

	"dragg/internal/sleep"
)

const (
	// lockTime is the time for which the adapter waits for the lock of a collection. Other clients wait behind it.
	lockTime = 100 * time.Millisecond
	// imagesInterval is the time between the attempts to enable missing images.
	imagesInterval = 10 * time.Second
)

var errBusy = errors.New("other clients have open transactions in it; try again later")

// imageUsers is the document in the state collection for a collection whose images an adapter has enabled.
type imageUsers struct {
	ID       struct{ Images string } `bson:"_id"`
	Adapters []string
	UUID     *bson.Binary // of the collection, because a client may replace it; nil if a release before 0.2.0 has enabled the images
}

func imageUsersOf(name string) bson.D { return byID(bson.D{{Key: "images", Value: name}}) }

// keepImages makes the server keep each document as it was before and after a change. Without the images, the adapter reads changed
// documents again, so it creates no collection for them.
func (d *Database) keepImages(ctx context.Context, tables []string) (busy error) {
	existing, err := d.collections(ctx)
	if err != nil {
		return err
	}
	for _, name := range tables {
		c, ok := existing[name]
		if !ok {
			continue
		}
		change := bson.M{"$addToSet": bson.M{"adapters": d.name}}
		if !c.Options.Images.Enabled && len(c.Info.UUID.Data) > 0 {
			change["$set"] = bson.M{"uuid": c.Info.UUID}
		}
		_, err := d.db.Collection(stateCollection).UpdateOne(ctx, imageUsersOf(name), change,
			options.UpdateOne().SetUpsert(!c.Options.Images.Enabled))
		if err == nil && !c.Options.Images.Enabled {
			err = d.setImages(ctx, name, true)
		}
		if errors.Is(err, errBusy) {
			busy = err
		} else if err != nil {
			return err
		}
	}
	return busy
}

func (d *Database) setImages(ctx context.Context, name string, isEnabled bool) (err error) {
	for range 3 {
		limited, stop := context.WithCancel(context.WithoutCancel(ctx)) // the driver would turn a deadline into a second maxTimeMS
		release := context.AfterFunc(ctx, stop)
		err = d.db.RunCommand(limited, bson.D{
			{Key: "collMod", Value: name},
			{Key: "changeStreamPreAndPostImages", Value: bson.M{"enabled": isEnabled}},
			{Key: "maxTimeMS", Value: lockTime.Milliseconds()},
		}).Err()
		release()
		if stop(); !hasCode(err, timeExpired, lockTimeout) {
			break
		}
		if err = sleep.For(ctx, 2*lockTime); err == nil {
			err = errBusy
		}
	}
	if err != nil && !hasCode(err, namespaceNotFound) {
		return fmt.Errorf("setting changeStreamPreAndPostImages of collection %s: %w", name, err)
	}
	return nil
}

// Remove implements adapter.Remover. It disables the images that adapters have enabled, unless another adapter needs them.
func (d *Database) Remove(ctx context.Context) (changes []string, err error) {
	if err := d.checkState(ctx); err != nil {
		return nil, err
	}
	existing, err := d.collections(ctx)
	if err != nil {
		return nil, err
	}
	own := d.db.Collection(stateCollection)
	found, err := own.Find(ctx, bson.M{"adapters": d.name})
	if err != nil {
		return nil, err
	}
	var all []imageUsers
	if err := found.All(ctx, &all); err != nil {
		return nil, err
	}
	for _, users := range all {
		name := users.ID.Images
		if len(users.Adapters) > 1 {
			_, err = own.UpdateOne(ctx, imageUsersOf(name), bson.M{"$pull": bson.M{"adapters": d.name}})
		} else if users.UUID != nil && !users.UUID.Equal(existing[name].Info.UUID) { // the images are those of another collection
			_, err = own.DeleteOne(ctx, imageUsersOf(name))
		} else if err = d.setImages(ctx, name, false); err == nil {
			changes = append(changes, "disable changeStreamPreAndPostImages for collection "+name)
			_, err = own.DeleteOne(ctx, imageUsersOf(name))
		}
		if err != nil {
			return changes, err
		}
	}
	deleted, err := own.DeleteOne(ctx, byID(d.name))
	if err != nil || deleted.DeletedCount == 0 && len(all) == 0 {
		return changes, err
	}
	if n, err := own.CountDocuments(ctx, bson.D{}); err != nil || n > 0 {
		return append(changes, "delete the position in the collection "+stateCollection), err
	}
	if err := own.Drop(ctx); err != nil {
		return changes, err
	}
	return append(changes, "drop the collection "+stateCollection), nil
}
