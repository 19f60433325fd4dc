package inspect

import (
	"bytes"
	"context"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strconv"

	"github.com/RoaringBitmap/roaring/v2/roaring64"
	"google.golang.org/protobuf/reflect/protoreflect"

	"dragg/graph/types"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/posting/record"
	"dragg/protos/pb"
	"dragg/schema"
)

// Limits of the output.
const (
	maxNumbers    = 100     // number of printed elements of a repeated number field
	maxElements   = 1000    // number of printed elements of posting lists
	maxTextBytes  = 1 << 10 // number of printed bytes of a value
	maxBytesShown = 64      // number of printed bytes of a field whose format is unknown
	maxPending    = 1 << 20 // number of bytes of pending changes that are printed
)

// MaxEvents is the maximum number of events for each group that Zero includes in its printed state.
const MaxEvents = 100

// Replica returns its state, with pending changes of at most the given size.
type Replica interface {
	Record(ctx context.Context, maxPendingBytes int) (*pb.ShardMeta, error)
}

// Shard prints the state of a replica, without its posting lists, as JSON.
func Shard(ctx context.Context, out io.Writer, s Replica) error {
	meta, err := s.Record(ctx, maxPending)
	if err != nil {
		return err
	}
	return printMessage(out, meta)
}

// Zero prints the state of Zero as JSON.
func Zero(out io.Writer, state *pb.ZeroState) error { return printMessage(out, state) }

func printMessage(out io.Writer, m protoreflect.ProtoMessage) error {
	p := messagePrinter{elements: maxElements}
	return printJSON(out, p.message(nil, m.ProtoReflect()))
}

func printJSON(out io.Writer, compact []byte) error {
	var b bytes.Buffer
	if err := json.Indent(&b, compact, "", "  "); err != nil {
		return err
	}
	b.WriteByte('\n')
	_, err := out.Write(b.Bytes())
	return err
}

// messagePrinter converts protobuf messages to JSON. In contrast to protojson, it decodes the bytes fields that contain other
// formats, and prints 64-bit numbers as numbers. Fields of type fixed64 are hashes and random numbers, which it prints in
// hexadecimal.
type messagePrinter struct {
	elements int // number of elements of posting lists that may still be printed
}

// message appends the fields that are set, in the order of their declaration.
func (p *messagePrinter) message(dst []byte, m protoreflect.Message) []byte {
	dst = append(dst, '{')
	first := true
	fields := m.Descriptor().Fields()
	for i := range fields.Len() {
		f := fields.Get(i)
		if !m.Has(f) || isSecret(f.Name()) {
			continue
		}
		if !first {
			dst = append(dst, ',')
		}
		first = false
		dst = append(types.AppendQuoted(dst, f.JSONName()), ':')
		dst = p.field(dst, f, m.Get(f))
	}
	return append(dst, '}')
}

// isSecret reports whether a field may contain a key that signs tokens, or a password hash.
func isSecret(name protoreflect.Name) bool {
	return slices.Contains([]protoreflect.Name{"txn_secret", "secret", "new_key", "root_password", "default_password"}, name)
}

func (p *messagePrinter) field(dst []byte, f protoreflect.FieldDescriptor, v protoreflect.Value) []byte {
	switch {
	case f.IsMap():
		return p.mapping(dst, f, v.Map())
	case f.IsList():
		return p.list(dst, f, v.List())
	}
	return p.single(dst, f, v)
}

// list appends a repeated field. It appends all messages and texts, but at most maxNumbers numbers.
func (p *messagePrinter) list(dst []byte, f protoreflect.FieldDescriptor, l protoreflect.List) []byte {
	n := l.Len()
	if f.Kind() != protoreflect.MessageKind && f.Kind() != protoreflect.StringKind {
		n = min(n, maxNumbers)
	}
	dst = append(dst, '[')
	for i := range n {
		if i > 0 {
			dst = append(dst, ',')
		}
		dst = p.single(dst, f, l.Get(i))
	}
	if rest := l.Len() - n; rest > 0 {
		dst = types.AppendQuoted(append(dst, ','), fmt.Sprintf("… %d more", rest))
	}
	return append(dst, ']')
}

// mapping appends a map field in the order of its keys, which are numbers.
func (p *messagePrinter) mapping(dst []byte, f protoreflect.FieldDescriptor, m protoreflect.Map) []byte {
	var numbers []uint64
	m.Range(func(k protoreflect.MapKey, _ protoreflect.Value) bool {
		numbers = append(numbers, k.Uint())
		return true
	})
	slices.Sort(numbers)
	dst = append(dst, '{')
	for i, k := range numbers {
		if i > 0 {
			dst = append(dst, ',')
		}
		dst = append(types.AppendQuoted(dst, strconv.FormatUint(k, 10)), ':')
		key := protoreflect.ValueOfUint32(uint32(k)).MapKey() // all maps in the messages have keys of type uint32
		dst = p.single(dst, f.MapValue(), m.Get(key))
	}
	return append(dst, '}')
}

func (p *messagePrinter) single(dst []byte, f protoreflect.FieldDescriptor, v protoreflect.Value) []byte {
	switch f.Kind() {
	case protoreflect.MessageKind:
		return p.message(dst, v.Message())
	case protoreflect.BytesKind:
		return p.bytes(dst, f.FullName(), v.Bytes())
	case protoreflect.StringKind:
		return types.AppendQuoted(dst, v.String())
	case protoreflect.EnumKind:
		if e := f.Enum().Values().ByNumber(v.Enum()); e != nil {
			return types.AppendQuoted(dst, string(e.Name()))
		}
		return strconv.AppendInt(dst, int64(v.Enum()), 10)
	case protoreflect.Fixed64Kind:
		return types.AppendQuoted(dst, fmt.Sprintf("%#x", v.Uint()))
	default:
		return fmt.Append(dst, v.Interface()) // a number or a bool
	}
}

// bytes appends the content of a bytes field. field is its name, which determines the format of the content.
func (p *messagePrinter) bytes(dst []byte, field protoreflect.FullName, b []byte) []byte {
	text := ""
	switch field {
	case "dragg.Prewrite.pending":
		return p.pending(dst, b)
	case "dragg.Tablet.schema", "dragg.PredicateChange.schema", "dragg.PredicateChange.if_schema":
		text = predicateText(b)
	case "dragg.TypeChange.definition":
		text = typeText(b)
	case "dragg.ShardMeta.ended_starts":
		text = setText(b)
	case "dragg.TabletChunk.changes":
		text = fmt.Sprintf("%d bytes", len(b))
	default:
		text = hexText(b, maxBytesShown)
	}
	return types.AppendQuoted(dst, text)
}

// pending appends the pending changes of a transaction: a description of each key, its bytes, and the changed elements.
func (p *messagePrinter) pending(dst, b []byte) []byte {
	changes, err := posting.DecodePending(b)
	if err != nil {
		return types.AppendQuoted(dst, damageText(err, b))
	}
	dst = append(dst, '[')
	printed := 0
	for key, value := range changes.All() {
		if printed > 0 {
			dst = append(dst, ',')
		}
		if p.elements <= 0 {
			dst = types.AppendQuoted(dst, fmt.Sprintf("… %d more keys", changes.Len()-printed))
			break
		}
		printed++
		p.elements-- // each key reduces the limit, even if its record has no elements
		dst = types.AppendQuoted(append(dst, `{"list":`...), describeKey(key))
		dst = types.AppendQuoted(append(dst, `,"key":`...), hex.EncodeToString(key))
		dst = append(dst, `,"changes":[`...)
		for i, line := range recordLines(key, value, &p.elements) {
			if i > 0 {
				dst = append(dst, ',')
			}
			dst = types.AppendQuoted(dst, line)
		}
		dst = append(dst, "]}"...)
	}
	return append(dst, ']')
}

// recordLines describes a record: whether it is complete, and its elements.
func recordLines(key, value []byte, limit *int) []string {
	r, err := record.Decode(value)
	if err != nil {
		return []string{damageText(err, value)}
	}
	lines := elementLines(keys.KindOf(keys.ListKey(key)), r, limit)
	if r.Complete {
		lines = slices.Insert(lines, 0, "replace all elements")
	}
	return lines
}

func predicateText(b []byte) string {
	p, err := schema.DecodePredicate(b)
	if err != nil {
		return damageText(err, b)
	}
	text := string(p.AppendText(nil))
	if len(p.Building) > 0 {
		text += fmt.Sprintf(" # incomplete index builds: %v", p.Building)
	}
	return text
}

func typeText(b []byte) string {
	t, err := schema.DecodeType(b)
	if err != nil {
		return damageText(err, b)
	}
	return string(t.AppendText(nil))
}

// setText describes a set of start timestamps by its size, minimum and maximum, because the set can be large.
func setText(b []byte) string {
	set := roaring64.New()
	if err := set.UnmarshalBinary(b); err != nil {
		return damageText(err, b)
	}
	if set.IsEmpty() {
		return "no transactions"
	}
	return fmt.Sprintf("%d transactions that started from %d to %d", set.GetCardinality(), set.Minimum(), set.Maximum())
}

func damageText(err error, b []byte) string {
	return fmt.Sprintf("damaged: %v: %s", err, hexText(b, maxBytesShown))
}

// hexText returns at most limit bytes of b in hexadecimal.
func hexText(b []byte, limit int) string {
	if len(b) <= limit {
		return hex.EncodeToString(b)
	}
	return fmt.Sprintf("%x… (%d bytes)", b[:limit], len(b))
}
