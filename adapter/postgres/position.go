package postgres

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/jackc/pglogrepl"
)

// position is a place in the log. Its text is "lsn@time", or only "lsn" after the first copy and in releases before 0.2.0.
type position struct {
	lsn pglogrepl.LSN
	// committed is the time of the transaction that ends there, in microseconds, or 0. It differs in another history of the server.
	committed int64
}

func parsePosition(text string) (p position, err error) {
	lsn, committed, hasTime := strings.Cut(text, "@")
	if p.lsn, err = pglogrepl.ParseLSN(lsn); err == nil && hasTime {
		p.committed, err = strconv.ParseInt(committed, 10, 64)
	}
	if err != nil {
		return p, fmt.Errorf("position %q: %w", text, err)
	}
	return p, nil
}

func (p position) String() string { return fmt.Sprintf("%s@%d", p.lsn, p.committed) }

// matches reports whether the end of a transaction is a stored position.
func (p position) matches(stored position) bool {
	return p.lsn == stored.lsn && (stored.committed == 0 || p.committed == stored.committed)
}
