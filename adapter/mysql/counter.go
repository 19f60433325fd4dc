package mysql

import (
	"errors"
	"fmt"
	"strconv"
	"time"
)

// counter takes values of AUTO_INCREMENT without inserting a row, for the tables in which a rollback would leave traces. It raises the
// counter of the table under a lock. If requests follow each other, it takes more values each time, so that it rarely needs the lock.
type counter struct {
	table      string
	next, step uint64
	left, size uint64 // numbers of the unused values, and of all values that it has last taken
	takenAt    time.Time
}

const (
	// spareTime is the time after which unused values are given up, because a client may have reset the counter.
	spareTime = time.Second
	maxSpare  = 1024
	// maxRebuiltBytes is the size of a table up to which its clients may wait for a copy. Without transactions, ALTER TABLE makes one.
	maxRebuiltBytes = 8 << 20
)

// take returns a value that no other client receives. After an error, the caller must close the session, which releases the lock.
func (c *counter) take(s *session, t *table) (string, error) {
	if c.table != t.Name || time.Since(c.takenAt) > spareTime {
		*c = counter{table: t.Name}
	}
	if c.left == 0 {
		if err := c.raise(s, t, min(max(2*c.size, 1), maxSpare)); err != nil {
			return "", advise(err, "GRANT ALTER, CREATE, LOCK TABLES ON "+quote(s.database)+".*")
		}
	}
	value := c.next
	c.next, c.left = c.next+c.step, c.left-1
	return strconv.FormatUint(value, 10), nil
}

// raise takes the next n values.
func (c *counter) raise(s *session, t *table, n uint64) error {
	if !t.isTransactional && !t.key[0].isSequence {
		return errors.New("AUTO_INCREMENT counts separately for each value of the earlier columns of the key")
	}
	lock := []string{"SET information_schema_stats_expiry = 0", "LOCK TABLES " + quote(t.Name) + " WRITE"}
	if s.isMariaDB {
		lock = []string{lock[1] + " NOWAIT"}
	}
	if err := s.exec(lock...); err != nil {
		return err
	}
	v, err := s.row("SELECT auto_increment, @@auto_increment_increment, @@auto_increment_offset, data_length + index_length " +
		"FROM information_schema.tables WHERE table_schema = DATABASE() AND table_name = " + quoteText(t.Name))
	if err != nil {
		return err
	}
	if !t.isTransactional && number(v[3]) > maxRebuiltBytes {
		return fmt.Errorf("its clients would wait for a copy of more than %d MiB; or use ALTER TABLE … ENGINE=InnoDB", maxRebuiltBytes>>20)
	}
	next, err := strconv.ParseUint(v[0], 10, 64)
	if err != nil {
		return fmt.Errorf("the counter of the table: %w", err)
	}
	step := uint64(number(v[1]))
	next += (uint64(number(v[2]))%step + step - next%step) % step // servers that write the same table use different offsets
	if err := s.exec(fmt.Sprintf("ALTER TABLE %s AUTO_INCREMENT = %d", quote(t.Name), next+(n-1)*step+1), "UNLOCK TABLES"); err != nil {
		return err
	}
	*c = counter{table: t.Name, next: next, step: step, left: n, size: n, takenAt: time.Now()}
	return nil
}
