package mysql

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"time"

	protocol "github.com/go-mysql-org/go-mysql/mysql"
	"github.com/go-mysql-org/go-mysql/replication"

	"dragg/adapter"
)

// dump is a connection on which the server sends its binary log.
//
// It replaces replication.BinlogSyncer, which ends with a KILL of its connection's id. After a restart or a failover, that id belongs to
// another client.
type dump struct {
	*session
	stop       func() bool
	parser     *replication.BinlogParser
	at         position // after the last event
	hasStarted bool     // the server has found the position
}

const (
	heartbeatInterval = time.Second
	dumpTimeout       = time.Minute // without an event or a heartbeat
)

// openDump requests the log after a position, by its GTIDs if it has them. With waits, the dump continues at the end of the log.
func (a *address) openDump(ctx context.Context, from position, waits bool) (*dump, error) {
	s, err := a.connect(ctx)
	if err != nil {
		return nil, err
	}
	d := &dump{session: s, stop: s.closeWith(ctx), parser: replication.NewBinlogParser(), at: from.clone()}
	if s.isMariaDB {
		d.parser.SetFlavor(protocol.MariaDBFlavor)
	}
	d.parser.SetTimestampStringLocation(time.UTC)
	d.parser.SetRenderJSONAsMySQLText(true)
	d.parser.SetPayloadDecoderConcurrency(1)
	d.parser.SetTableMapOptionalMetaDecodeFunc(func([]byte) error { return nil }) // most servers do not log these details
	if err := d.request(waits); err != nil {
		d.close()
		return nil, err
	}
	return d, nil
}

func (d *dump) request(waits bool) error {
	settings := fmt.Sprintf("SET @master_binlog_checksum = 'NONE', @source_binlog_checksum = 'NONE', @mariadb_slave_capability = 4, "+
		"@master_heartbeat_period = %d, @source_heartbeat_period = %[1]d", heartbeatInterval.Nanoseconds())
	if d.at.gtids != nil {
		d.at.file, d.at.offset = "", 4
		if d.isMariaDB {
			settings += ", @slave_connect_state = " + quoteText(d.at.gtids.String())
		}
	}
	if err := d.exec(settings); err != nil {
		return err
	}
	flags, replica := uint16(0), 1<<30+rand.Uint32N(1<<30) // the server ends another dump with the same id
	if !waits {
		flags = replication.BINLOG_DUMP_NON_BLOCK
	}
	le, packet := binary.LittleEndian, make([]byte, 4) // starts with space for the header
	if d.at.gtids != nil && !d.isMariaDB {
		gtids := d.at.gtids.Encode()
		packet = le.AppendUint32(le.AppendUint16(append(packet, protocol.COM_BINLOG_DUMP_GTID), flags), replica)
		packet = le.AppendUint64(le.AppendUint32(packet, 0), 4) // no file, and its start
		packet = append(le.AppendUint32(packet, uint32(len(gtids))), gtids...)
	} else {
		packet = le.AppendUint16(le.AppendUint32(append(packet, protocol.COM_BINLOG_DUMP), d.at.offset), flags)
		packet = append(le.AppendUint32(packet, replica), d.at.file...)
	}
	d.conn.ResetSequence()
	return d.conn.WritePacket(packet)
}

func (d *dump) close() {
	d.stop()
	_ = d.socket.Close() // nothing was written
}

// next returns the next event, or io.EOF at the end of a dump that does not wait. It parses the event only if wanted accepts its type.
func (d *dump) next(wanted func(replication.EventType) bool) (*replication.BinlogEvent, error) {
	data, err := d.read()
	if err != nil {
		return nil, err
	}
	e := &replication.BinlogEvent{Header: &replication.EventHeader{}}
	if err := e.Header.Decode(data); err != nil {
		return nil, err
	}
	typ := e.Header.EventType
	if typ == replication.ROTATE_EVENT || typ == replication.FORMAT_DESCRIPTION_EVENT || wanted(typ) {
		if e, err = d.parse(data); err != nil {
			return nil, fmt.Errorf("the event after %s: %w", d.at, err)
		}
	}
	if rotation, ok := e.Event.(*replication.RotateEvent); ok {
		d.at.file, d.at.offset, d.at.last = string(rotation.NextLogName), uint32(rotation.Position), fingerprint{}
	} else if e.Header.LogPos > 0 && (typ != replication.FORMAT_DESCRIPTION_EVENT || d.at.offset <= 4) {
		d.at.offset, d.at.last = e.Header.LogPos, fingerprintOf(e.Header, data)
		d.hasStarted = d.hasStarted || typ != replication.FORMAT_DESCRIPTION_EVENT
	}
	return e, nil
}

func (d *dump) read() ([]byte, error) {
	if err := d.socket.SetReadDeadline(time.Now().Add(dumpTimeout)); err != nil {
		return nil, err
	}
	data, err := d.conn.ReadPacket()
	switch {
	case err != nil:
		return nil, fmt.Errorf("reading the binary log: %w", err)
	case len(data) == 0 || data[0] == protocol.EOF_HEADER:
		return nil, io.EOF
	case data[0] != protocol.ERR_HEADER:
		return data[1:], nil
	}
	if err = d.conn.HandleErrorPacket(data); codeOf(err) == protocol.ER_MASTER_FATAL_ERROR_READING_BINLOG && !d.hasStarted {
		return nil, fmt.Errorf("%w (%w)", adapter.ErrHistoryDeleted, err)
	}
	return nil, err
}

// plainTypes has the types of the compressed columns of MariaDB, which the parser does not know, and the types with the same layout.
var plainTypes = map[byte]byte{140: protocol.MYSQL_TYPE_BLOB, 141: protocol.MYSQL_TYPE_VARCHAR}

func (d *dump) parse(data []byte) (*replication.BinlogEvent, error) {
	e, err := d.parser.Parse(data)
	if failure, ok := errors.AsType[*replication.EventError](err); ok {
		return nil, errors.New(failure.Err) // without the data
	} else if err != nil {
		return nil, err
	}
	isReplaced := false
	if m, ok := e.Event.(*replication.TableMapEvent); ok {
		for i, typ := range m.ColumnType {
			if plain, ok := plainTypes[typ]; ok {
				m.ColumnType[i], isReplaced = plain, true // a part of data
			}
		}
	}
	if isReplaced {
		return d.parser.Parse(data)
	}
	return e, nil
}
