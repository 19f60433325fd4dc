package mongodb

import (
	"encoding/base64"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/google/uuid"
	"go.mongodb.org/mongo-driver/v2/bson"

	"dragg/adapter"
	"dragg/adapter/document"
)

// keyOf returns the text of a document's key.
func keyOf(doc bson.D) string { return document.FieldOf(lookUp(doc, "_id")).Text }

// lookUp returns the value of a column in a document, or nil.
func lookUp(doc bson.D, column string) any {
	for _, e := range doc {
		if e.Key == column {
			return e.Value
		}
		nested, _ := e.Value.(bson.D)
		if rest, ok := strings.CutPrefix(column, e.Key+"."); ok && nested != nil {
			return lookUp(nested, rest)
		}
	}
	return nil
}

// nest adds the value of a column to a new document.
func nest(doc bson.D, column string, v any) (_ bson.D, err error) {
	name, rest, isNested := strings.Cut(column, ".")
	i := slices.IndexFunc(doc, func(e bson.E) bool { return e.Key == name })
	if i < 0 && !isNested {
		return append(doc, bson.E{Key: name, Value: v}), nil
	}
	if i < 0 {
		i, doc = len(doc), append(doc, bson.E{Key: name, Value: bson.D{}})
	}
	nested, ok := doc[i].Value.(bson.D)
	if !ok || !isNested {
		return nil, fmt.Errorf("%w: %s cannot be both a value and a nested document", errUnfit, name)
	}
	doc[i].Value, err = nest(nested, rest, v)
	return doc, err
}

func (t *table) typeOf(column string) string {
	for _, c := range t.Columns {
		if c.Name == column {
			return c.Type
		}
	}
	return "string"
}

// value returns the new value of a column. was is its present value, or nil.
func (t *table) value(c *adapter.Column, v adapter.Value, was any) (any, error) {
	if !c.List {
		return t.scalar(c, v.Text, was)
	}
	old, isList := was.(bson.A)
	if isList && !document.FieldOf(old).IsList {
		return nil, fmt.Errorf("%w: the list contains null, documents or lists; add the column to as_text in the mapping file", errUnfit)
	}
	if len(old) > 0 {
		was = old[0]
	} else if isList {
		was = nil
	}
	kept, added := document.Merge(c, old, func(one any) string { return document.FieldOf(one).Text }, v.List)
	list := append(bson.A{}, kept...)
	for _, text := range added {
		one, err := t.scalar(c, text, was)
		if err != nil {
			return nil, err
		}
		list = append(list, one)
	}
	return list, nil
}

// scalar returns the value that a text stands for. It prefers the type of the value that it replaces, and then those of other documents.
func (t *table) scalar(c *adapter.Column, text string, was any) (any, error) {
	old := document.FieldOf(was)
	if old.IsList {
		old.Kind = bson.TypeArray
	}
	kinds := append([]bson.Type{old.Kind}, t.kinds[c.Name]...)
	if c.Type == "string" {
		_, wasHex := parse(bson.TypeObjectID, old.Text)
		mayBeID := len(t.kinds[c.Name]) == 0 || slices.Contains(kinds, bson.TypeObjectID)
		if id, ok := parse(bson.TypeObjectID, text); ok && mayBeID && (!wasHex || old.Kind != bson.TypeString) {
			return id, nil
		}
		if strings.HasPrefix(text, "[") && len(t.kinds[c.Name]) > 0 && !slices.Contains(kinds, bson.TypeString) {
			kinds = append(kinds, bson.TypeArray) // the sample has the types of the elements
		}
		kinds = append(kinds, bson.TypeString)
	} else {
		allowed := map[string][]bson.Type{
			"int": {bson.TypeInt32, bson.TypeInt64}, "float": {bson.TypeDouble}, "bigfloat": {bson.TypeDecimal128}, "bool": {bson.TypeBoolean},
			"datetime": {bson.TypeDateTime},
		}[c.Type]
		kinds = append(slices.DeleteFunc(kinds, func(k bson.Type) bool { return !slices.Contains(allowed, k) }), allowed...)
	}
	for _, kind := range kinds {
		v, ok := parse(kind, text)
		if b, isBinary := v.(bson.Binary); isBinary && b.Subtype == 0 {
			if other, ok := was.(bson.Binary); ok && other.Subtype != bson.TypeBinaryUUID {
				v = bson.Binary{Subtype: other.Subtype, Data: b.Data}
			}
		}
		isJSON := kind == bson.TypeArray || kind == bson.TypeEmbeddedDocument
		if ok && (c.Type != "string" || isJSON || kind == bson.TypeBinary || document.FieldOf(v).Text == text) {
			return v, nil
		}
	}
	return nil, fmt.Errorf("%w: MongoDB has no %s %.40q", errUnfit, c.Type, text)
}

// parse returns a text as a value of a type. It returns false if that type has no such value.
func parse(kind bson.Type, text string) (v any, ok bool) {
	var err error
	switch kind {
	case bson.TypeString:
		v = text
	case bson.TypeInt32:
		var n int64
		n, err = strconv.ParseInt(text, 10, 32)
		v = int32(n)
	case bson.TypeInt64:
		v, err = strconv.ParseInt(text, 10, 64)
	case bson.TypeDouble:
		v, err = strconv.ParseFloat(text, 64)
	case bson.TypeDecimal128:
		v, err = bson.ParseDecimal128(text)
	case bson.TypeBoolean:
		v, err = strconv.ParseBool(text)
	case bson.TypeDateTime:
		var at time.Time
		at, err = time.Parse(time.RFC3339Nano, text)
		v = bson.NewDateTimeFromTime(at)
	case bson.TypeObjectID:
		v, err = bson.ObjectIDFromHex(text)
	case bson.TypeBinary:
		if id, err := uuid.Parse(text); err == nil && len(text) == 36 {
			return bson.Binary{Subtype: bson.TypeBinaryUUID, Data: id[:]}, true
		}
		var data []byte
		data, err = base64.StdEncoding.DecodeString(text)
		v = bson.Binary{Data: data}
	case bson.TypeArray, bson.TypeEmbeddedDocument:
		if !strings.HasPrefix(text, "[") && !strings.HasPrefix(text, "{") {
			return nil, false
		}
		v, err = document.ParseJSON(text)
	default:
		return nil, false
	}
	return v, err == nil
}

// idsOf returns all values of _id that have a text.
func idsOf(text string) (ids bson.A) {
	for _, kind := range []bson.Type{
		bson.TypeString, bson.TypeObjectID, bson.TypeInt64, bson.TypeDouble, bson.TypeDecimal128, bson.TypeBoolean, bson.TypeDateTime,
		bson.TypeBinary, bson.TypeEmbeddedDocument,
	} {
		v, ok := parse(kind, text)
		if _, isPattern := v.(bson.Regex); !ok || isPattern || document.FieldOf(v).Text != text {
			continue
		}
		if nested, ok := v.(bson.D); ok && len(nested) > 0 && strings.HasPrefix(nested[0].Key, "$") && nested[0].Key != "$ref" {
			continue // it would be an operator
		}
		ids = append(ids, v)
		if b, ok := v.(bson.Binary); ok && b.Subtype == 0 {
			for _, subtype := range []byte{bson.TypeBinaryUUIDOld, bson.TypeBinaryMD5, bson.TypeBinaryUserDefined} {
				ids = append(ids, bson.Binary{Subtype: subtype, Data: b.Data})
			}
		}
	}
	if text == "" {
		ids = append(ids, nil)
	}
	return ids
}
