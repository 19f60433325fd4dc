//go:build systest

package beside

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/gomodule/redigo/redis"

	"dragg/internal/ports"
	"dragg/systest/servers"
)

// falkorDB is a Redis server with the module of FalkorDB, called over TCP. It keeps the whole graph in memory, and syncs its log of
// commands before it responds to a write.
type falkorDB struct {
	process
	conn redis.Conn
}

func openFalkorDB(b *testing.B, dir string, from *source) database {
	b.Helper()
	must(b, os.MkdirAll(dir, 0o700))
	home, port := servers.Dir("falkordb"), strconv.Itoa(ports.One(b))
	f := &falkorDB{process: startServer(b, dir, exec.Command(filepath.Join(home, "redis", "bin", "redis-server"),
		"--bind", "127.0.0.1", "--port", port, "--save", "",
		"--appendonly", "yes", "--appendfsync", "always", "--auto-aof-rewrite-percentage", "0",
		"--loadmodule", filepath.Join(home, "node_modules", "@falkordblite", "linux-x64", "bin", "falkordb.so"),
		"CMD_INFO", "no", // no stream of telemetry
		"TIMEOUT", strconv.FormatInt(slowCall.Milliseconds(), 10)))}
	f.awaitServer(b, "FalkorDB accepts connections", func() (err error) {
		f.conn, err = redis.Dial("tcp", "127.0.0.1:"+port)
		return err
	})
	b.Cleanup(func() { must(b, f.conn.Close()) })
	f.awaitStatus(b, "\nloading:0")
	if from != nil && from.network != nil {
		f.loadNetwork(b, from.network)
		for _, index := range ldbcIndexes() {
			_, _, err := f.execute(b.Context(), smallWrite(), "CREATE INDEX FOR (n:"+index[0]+") ON (n."+index[1]+")", nil)
			must(b, err)
		}
	} else if from != nil {
		f.load(b, from)
		_, _, err := f.execute(b.Context(), smallWrite(), "CREATE INDEX FOR (p:Person) ON (p.handle)", nil)
		must(b, err)
	}
	f.awaitServer(b, "FalkorDB has its index", func() error {
		rows, _, err := f.execute(b.Context(), question{}, "CALL db.indexes() YIELD status", nil)
		if status := canonical(rows, true); err == nil && strings.Count(status, "OPERATIONAL") != len(rows) {
			return errors.New(status)
		}
		return err
	})
	if from != nil { // a snapshot replaces the commands of the load
		_, err := f.conn.Do("BGREWRITEAOF")
		must(b, err)
		f.awaitStatus(b, "aof_rewrite_in_progress:0\r\naof_rewrite_scheduled:0")
	}
	return f
}

func (f *falkorDB) awaitStatus(b *testing.B, want string) {
	b.Helper()
	f.awaitServer(b, "FalkorDB reports "+want, func() error {
		status, err := redis.String(f.conn.Do("INFO", "persistence"))
		if err == nil && !strings.Contains(status, want) {
			return errors.New(status)
		}
		return err
	})
}

// load sends the tables with GRAPH.BULK, like FalkorDB's bulk loader. The server numbers the nodes in the order of their arrival.
func (f *falkorDB) load(b *testing.B, from *source) {
	b.Helper()
	const batchBytes = 32 << 20
	ids, command := map[string]uint64{}, []any{"social", "BEGIN"}
	for _, t := range tables() {
		blob := binary.LittleEndian.AppendUint32([]byte(t.name+"\x00"), uint32(len(t.columns)))
		for _, c := range t.columns {
			blob = append(blob, c.name+"\x00"...)
		}
		headerBytes, count := len(blob), 0
		send := func() {
			counts := []any{count, 0, 1, 0} // nodes, edges, blobs of nodes, blobs of edges
			if t.from != "" {
				counts = []any{0, count, 0, 1}
			}
			_, err := f.conn.Do("GRAPH.BULK", append(append(command, counts...), blob)...)
			must(b, err)
			command, blob, count = []any{"social"}, blob[:headerBytes], 0
		}
		eachLine(b, from.csv(b, t), func(line string) {
			if len(blob) > batchBytes {
				send()
			}
			cells := strings.Split(line, ",")
			if count++; t.from == "" {
				ids[cells[0]] = uint64(len(ids))
			} else {
				blob = binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint64(blob, ids[cells[0]]), ids[cells[1]])
				cells = cells[2:]
			}
			for i, c := range t.columns {
				blob = appendProperty(b, blob, c.kind, cells[i])
			}
		})
		send()
	}
}

// appendProperty appends a value in the format of GRAPH.BULK. It has no dates, but their texts have the same order.
func appendProperty(b *testing.B, blob []byte, kind, text string) []byte {
	const doubleTag, stringTag, longTag = 2, 3, 4
	if kind == "string" || kind == "date" {
		return append(append(append(blob, stringTag), text...), 0)
	}
	x, err := strconv.ParseFloat(text, 64)
	if err != nil {
		b.Fatal(err)
	}
	if kind == "long" {
		return binary.LittleEndian.AppendUint64(append(blob, longTag), uint64(x))
	}
	return binary.LittleEndian.AppendUint64(append(blob, doubleTag), math.Float64bits(x))
}

func (f *falkorDB) execute(_ context.Context, q question, text string, p parameters) (rows [][]any, elapsed time.Duration, err error) {
	command, prefix := "GRAPH.RO_QUERY", ""
	if q.mutation != "" {
		command = "GRAPH.QUERY"
	}
	for name, value := range p {
		prefix += fmt.Sprintf("%s=%#v ", name, value)
	}
	if prefix != "" {
		text = "CYPHER " + prefix + text
	}
	began := time.Now()
	response, err := redis.Values(f.conn.Do(command, "social", text))
	elapsed = time.Since(began)
	if len(response) == 3 { // header, rows and statistics
		list, _ := response[1].([]any)
		for _, row := range list {
			cells, _ := row.([]any)
			rows = append(rows, cells)
		}
	}
	return rows, elapsed, err
}
