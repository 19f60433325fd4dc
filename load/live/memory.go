package live

import "sync"

// memory passes the approximate memory of a load to Hooks.ReserveMemory. It is safe for concurrent use.
type memory struct {
	reserve func(bytes int64) error // may be nil

	mu                     sync.Mutex
	kept, record, reserved int64 // guarded by mu
}

// Approximate memory for each row of a table, and for each statement with its graph nodes.
const (
	rowBytes       = 80
	statementBytes = 64
)

// add adds bytes that the load keeps.
func (m *memory) add(bytes int) error { return m.grow(bytes, 0) }

// fitRecord reserves the memory for one record, which the next one reuses.
func (m *memory) fitRecord(bytes int) error { return m.grow(0, bytes) }

func (m *memory) grow(kept, record int) error {
	const step = 1 << 20
	if m.reserve == nil {
		return nil
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.kept, m.record = m.kept+int64(kept), max(m.record, int64(record)); m.kept+m.record < m.reserved+step {
		return nil
	}
	m.reserved = m.kept + m.record
	return m.reserve(m.reserved)
}
