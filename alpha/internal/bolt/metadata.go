package bolt

import (
	"dragg/alpha/internal/bolt/packstream"
	"dragg/alpha/internal/cypher/value"
)

// metadata is a map for a response. The zero value is empty.
type metadata struct {
	entries int
	encoded []byte // the keys and values
}

// key begins an entry. The caller appends its value to the result, and assigns this to m.encoded.
func (m *metadata) key(name string) []byte {
	m.entries++
	return packstream.AppendString(m.encoded, name)
}

func (m *metadata) setString(key, s string) { m.encoded = packstream.AppendString(m.key(key), s) }

func (m *metadata) setInt(key string, i int64) { m.encoded = packstream.AppendInt(m.key(key), i) }

func (m *metadata) setFloat(key string, f float64) { m.encoded = packstream.AppendFloat(m.key(key), f) }

func (m *metadata) setTrue(key string) { m.encoded = packstream.AppendBool(m.key(key), true) }

func (m *metadata) setStrings(key string, list []string) {
	m.encoded = packstream.AppendStrings(m.key(key), list)
}

func (m *metadata) setMap(key string, inner metadata) { m.encoded = inner.appendTo(m.key(key)) }

func (m *metadata) setMaps(key string, list []metadata) {
	m.encoded = packstream.AppendListHeader(m.key(key), len(list))
	for _, inner := range list {
		m.encoded = inner.appendTo(m.encoded)
	}
}

func (m *metadata) appendTo(b []byte) []byte {
	return append(packstream.AppendMapHeader(b, m.entries), m.encoded...)
}

// appendMessage appends a message with m as its field, and empties m.
func (m *metadata) appendMessage(b []byte, tag byte) []byte {
	b = endMessage(m.appendTo(beginMessage(b, tag, 1)), len(b))
	m.reset()
	return b
}

// maxKeptBytes is the maximum size of a buffer that a connection keeps for reuse.
const maxKeptBytes = 32 << 10

func (m *metadata) reset() { m.entries, m.encoded = 0, emptied(m.encoded) }

// emptied returns an empty buffer, with the memory of b unless that is large.
func emptied(b []byte) []byte {
	if cap(b) > maxKeptBytes {
		return nil
	}
	return b[:0]
}

// entry returns the value of a key in the map of a request, or null.
func entry(m value.Value, key string) value.Value {
	v, _ := m.Get(key)
	return v
}
