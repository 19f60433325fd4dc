package badgerkv

import "dragg/storage/diskspace"

// Stats contains the sizes of the engine's files.
type Stats struct {
	TableBytes, ValueLogBytes int64
	Levels                    []Level // levels of tables, from the newest to the oldest data
	FreeBytes                 int64   // free disk space
}

// Level describes one level of tables.
type Level struct {
	Tables int
	Bytes  int64
	// Score is greater than 1 if a compaction is due.
	Score float64
}

// Stats returns the current sizes.
func (e *Engine) Stats() (Stats, error) {
	c := e.enter()
	defer c.leave()
	var s Stats
	for _, l := range c.db.Levels() {
		s.Levels = append(s.Levels, Level{Tables: l.NumTables, Bytes: l.Size, Score: l.Score})
		s.TableBytes += l.Size
	}
	var err error
	if s.ValueLogBytes, err = filesBytes(c.dir, "*.vlog"); err != nil {
		return s, err
	}
	s.FreeBytes, err = diskspace.FreeBytes(c.dir)
	return s, err
}
