package mongodb

import (
	"reflect"
	"slices"
	"testing"

	"go.mongodb.org/mongo-driver/v2/bson"

	"dragg/adapter/document"
)

// The text of a key leads back to its value, whatever its type is.
func TestKeysOfAllTypes(t *testing.T) {
	for _, id := range []any{
		"text", "7", "596e275826f08b2730779e1f", bson.NewObjectID(), int64(7), 1.5, true, bson.DateTime(1),
		bson.D{{Key: "a", Value: int32(1)}},
		bson.Binary{Subtype: bson.TypeBinaryUUID, Data: make([]byte, 16)},
		bson.Binary{Subtype: bson.TypeBinaryUUIDOld, Data: make([]byte, 16)},
		bson.Timestamp{T: 1, I: 2},
		nil,
	} {
		if ids := idsOf(keyOf(byID(id))); !slices.ContainsFunc(ids, func(v any) bool { return reflect.DeepEqual(v, id) }) {
			t.Errorf("%#v is not among %#v", id, ids)
		}
	}
}

// A text leads only to keys that have this text.
func FuzzKey(f *testing.F) {
	for _, text := range []string{"", "07", "1e3", `{"$gt":1}`, `{"a":1},"b":2`, "2020-06-01T12:00:00+02:00"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		for _, id := range idsOf(text) {
			if got := document.FieldOf(id).Text; got != text {
				t.Errorf("%q leads to the key %q", text, got)
			}
		}
	})
}
