//go:build systest

package beside

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"dragg/systest/servers"
)

// ladybug is a Node.js process with the library Ladybug. It measures the calls of the library itself, so the pipe to it does not count.
type ladybug struct {
	process
	requests  *json.Encoder
	responses *json.Decoder
	used      time.Duration // processor time of all calls
}

func openLadybug(b *testing.B, dir string, from *source) database {
	b.Helper()
	must(b, os.MkdirAll(dir, 0o700))
	cmd := exec.Command("node", "testdata/ladybug.mjs", filepath.Join(servers.Dir("ladybug"), "node_modules", "@ladybugdb", "core"),
		filepath.Join(dir, "social"), strconv.Itoa(memoryMiB<<20))
	cmd.Stderr = os.Stderr
	in, err := cmd.StdinPipe()
	must(b, err)
	out, err := cmd.StdoutPipe()
	must(b, errors.Join(err, cmd.Start()))
	b.Cleanup(func() { must(b, errors.Join(in.Close(), cmd.Wait())) })
	l := &ladybug{process: process(cmd.Process.Pid), requests: json.NewEncoder(in), responses: json.NewDecoder(out)}
	if from != nil {
		l.load(b, from)
	}
	return l
}

// load creates the tables, and fills them with COPY. The primary keys have indexes.
func (l *ladybug) load(b *testing.B, from *source) {
	b.Helper()
	execute := func(format string, args ...any) {
		_, _, err := l.execute(b.Context(), question{}, fmt.Sprintf(format, args...), nil)
		must(b, err)
	}
	kinds := map[string]string{"string": "STRING", "long": "INT64", "double": "DOUBLE", "date": "DATE"}
	for _, t := range tables() {
		var columns []string
		for _, c := range t.columns {
			columns = append(columns, c.name+" "+kinds[c.kind])
		}
		if t.from == "" {
			execute("CREATE NODE TABLE %s(%s, PRIMARY KEY(%s))", t.name, strings.Join(columns, ", "), t.columns[0].name)
		} else {
			execute("CREATE REL TABLE %s(%s)", t.name, strings.Join(append([]string{"FROM " + t.from + " TO " + t.to}, columns...), ", "))
		}
		execute("COPY %s FROM %q (header=false)", t.name, from.csv(b, t))
	}
	execute("ALTER TABLE Person ADD visits INT64")
	execute("CHECKPOINT")
}

// execute prepares each text once, unless p is nil.
func (l *ladybug) execute(_ context.Context, _ question, text string, p parameters) ([][]any, time.Duration, error) {
	var response struct {
		Rows    [][]any       `json:"rows"`
		Elapsed time.Duration `json:"elapsed"`
		Used    time.Duration `json:"used"`
		Error   string        `json:"error"`
	}
	if err := errors.Join(l.requests.Encode(map[string]any{"text": text, "parameters": p}), l.responses.Decode(&response)); err != nil {
		return nil, 0, err
	}
	if response.Error != "" {
		return nil, 0, errors.New(response.Error)
	}
	l.used += response.Used
	return response.Rows, response.Elapsed, nil
}

func (l *ladybug) processorTime(*testing.B) time.Duration { return l.used }
