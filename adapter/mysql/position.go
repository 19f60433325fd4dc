package mysql

import (
	"cmp"
	"errors"
	"fmt"
	"strconv"
	"strings"

	protocol "github.com/go-mysql-org/go-mysql/mysql"
)

// position is a place in the binary log. Its text is "file:offset@size-sum/server/gtids". Earlier releases have stored no fingerprint,
// or only "file:offset".
type position struct {
	file   string
	offset uint32
	last   fingerprint      // of the event that ends there
	server string           // identifies the server that has the file
	gtids  protocol.GTIDSet // the transactions before the place, which have the same ids on all replicas; nil if they are unknown
}

func (p position) String() string {
	text := p.file + ":" + strconv.FormatUint(uint64(p.offset), 10)
	if p.last.size > 0 {
		text += fmt.Sprintf("@%d-%d", p.last.size, p.last.sum)
	}
	text += "/" + p.server
	if p.gtids != nil {
		text += "/" + p.gtids.String()
	}
	return text
}

func parsePosition(text string, isMariaDB bool) (p position, err error) {
	place, rest, _ := strings.Cut(text, "/")
	server, gtids, hasGTIDs := strings.Cut(rest, "/")
	colon := strings.LastIndexByte(place, ':')
	digits, event, hasEvent := strings.Cut(place[colon+1:], "@")
	offset, err := strconv.ParseUint(digits, 10, 32)
	var last fingerprint
	if err == nil && hasEvent {
		_, err = fmt.Sscanf(event, "%d-%d", &last.size, &last.sum)
	}
	if err != nil || colon < 0 {
		return p, fmt.Errorf("%q is no position in a binary log: use another name in the mapping file for this database", text)
	}
	p = position{file: place[:colon], offset: uint32(offset), last: last, server: server}
	if hasGTIDs {
		if p.gtids, err = parseGTIDs(gtids, isMariaDB); err != nil {
			return p, fmt.Errorf("position %q is from another kind of server: %w", text, err)
		}
	}
	return p, nil
}

func parseGTIDs(text string, isMariaDB bool) (protocol.GTIDSet, error) {
	if isMariaDB {
		return protocol.ParseMariadbGTIDSet(text)
	}
	return protocol.ParseMysqlGTIDSet(strings.ReplaceAll(text, "\n", ""))
}

func (p position) clone() position {
	if p.gtids != nil {
		p.gtids = p.gtids.Clone()
	}
	return p
}

// isBefore reports whether p is before another place in the files of the same server.
func (p position) isBefore(other position) bool {
	sequence := func(file string) int { return number(file[strings.LastIndexByte(file, '.')+1:]) }
	return cmp.Or(cmp.Compare(sequence(p.file), sequence(other.file)), cmp.Compare(p.offset, other.offset)) < 0
}

// hasReached reports whether no transaction before end is after p.
func (p position) hasReached(end position) bool {
	return !p.isBefore(end) || p.gtids != nil && end.gtids != nil && p.gtids.Equal(end.gtids)
}

var errNoLog = errors.New("the server has no binary log: set log_bin and binlog_format=ROW in its configuration, and restart it")

// endOfLog returns the position after the last transaction. In a snapshot of MariaDB, the file and offset are those of the snapshot.
func (s *session) endOfLog() (p position, err error) {
	settings, err := s.variables(
		"SHOW GLOBAL VARIABLES WHERE variable_name IN ('log_bin', 'server_id', 'server_uuid', 'gtid_mode', 'gtid_binlog_pos')")
	if err != nil {
		return p, err
	}
	if settings["log_bin"] != "ON" {
		return p, errNoLog
	}
	if s.isMariaDB { // unlike SHOW MASTER STATUS, this needs no right
		status, err := s.variables("SHOW STATUS LIKE 'binlog_snapshot_%'")
		if err != nil {
			return p, err
		}
		p = position{file: status["binlog_snapshot_file"], offset: uint32(number(status["binlog_snapshot_position"]))}
		p.server = settings["server_id"]
		p.gtids, err = parseGTIDs(settings["gtid_binlog_pos"], true)
		return p, err
	}
	status, err := s.logStatus()
	if err != nil {
		return p, err
	}
	p = position{file: status[0], offset: uint32(number(status[1]))}
	if p.server, _, _ = strings.Cut(settings["server_uuid"], "-"); settings["gtid_mode"] == "ON" {
		p.gtids, err = parseGTIDs(status[4], false)
	}
	return p, err
}

// logStatus returns the file, the offset, the values of binlog_do_db and binlog_ignore_db, and for MySQL the GTIDs.
func (s *session) logStatus() ([]string, error) {
	v, err := s.row("SHOW BINARY LOG STATUS")
	if codeOf(err) == protocol.ER_PARSE_ERROR { // MariaDB, or MySQL before 8.2
		return s.row("SHOW MASTER STATUS")
	}
	return v, err
}

// gtidsAt returns the GTIDs of a place in the log of MariaDB, or nil if the server does not report them.
func (s *session) gtidsAt(p position) protocol.GTIDSet {
	v, err := s.row(fmt.Sprintf("SELECT BINLOG_GTID_POS(%s, %d)", quoteText(p.file), p.offset))
	if err != nil || v[0] == "" {
		return nil
	}
	gtids, _ := parseGTIDs(v[0], true)
	return gtids
}
