//go:build systest

package systest

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/await"
)

// stopRequest stands for the mutation shutdown at /admin instead of a signal.
const stopRequest = syscall.Signal(0)

// end sends a signal and returns the time until the process ended, with its result.
func end(t testing.TB, d *Dragg, s syscall.Signal) (time.Duration, error) {
	t.Helper()
	start := time.Now()
	if s == stopRequest {
		got := adminClient{t, d.HTTP()}.send(`mutation { shutdown { response { code } } }`)
		if !strings.Contains(got, `"code":"Success"`) {
			t.Fatal(got)
		}
	} else if err := syscall.Kill(d.PID(), s); err != nil {
		t.Fatal(err)
	}
	select {
	case err := <-d.done:
		return time.Since(start), err
	case <-time.After(await.Limit):
		return time.Since(start), errors.Join(errors.New("the process does not end"), d.Kill())
	}
}

// A busy server stops after SIGINT, SIGTERM or the request of an operator with status 0, and has all data after the next start. When the signal or request arrives,
// there are writers, readers of large responses, an index build and idle connections.
func TestStop(t *testing.T) {
	t.Parallel()
	d := start(t)
	logOnFailure(t, d)
	ctx := context.Background()
	b, err := newBatches(ctx, connect(t, d))
	if err != nil {
		t.Fatal(err)
	}
	var slowestStop, slowestStart time.Duration
	for round, signal := range []syscall.Signal{syscall.SIGINT, syscall.SIGTERM, stopRequest, stopRequest} {
		stop, err := b.run(d, 4, nil)
		if err != nil {
			t.Fatal(err)
		}
		stopReading := readAlways(t, d)
		b.awaitMore(t, 100)
		building := startBuild(t, d, round)
		time.Sleep(50 * time.Millisecond)
		elapsed, err := end(t, d, signal)
		stop()
		stopReading()
		<-building
		slowestStop = max(slowestStop, elapsed)
		if err != nil {
			t.Errorf("%v: the server ended with %v", signal, err)
		}
		slowestStart = max(slowestStart, restart(t, d))
		if err := b.verify(ctx, connect(t, d)); err != nil {
			t.Fatalf("after %v: %v", signal, err)
		}
	}
	for line := range strings.Lines(d.Log()) {
		if strings.Contains(line, "level=ERROR") || strings.Contains(line, "DB Closed") {
			t.Errorf("unexpected log line: %s", line)
		}
	}
	if _, err := d.Stop(); err != nil {
		t.Fatal(err)
	}
	if err := fsckData(d); err != nil {
		t.Fatal(err)
	}
	n := b.counts()
	t.Logf("%d batches exist; stops took at most %v, starts %v", n[present], slowestStop.Round(time.Millisecond),
		slowestStart.Round(time.Millisecond))
}

// readAlways starts readers that request all data repeatedly until stop is called.
func readAlways(t testing.TB, d *Dragg) (stop func()) {
	t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	var wg sync.WaitGroup
	for range 3 {
		c, err := d.Client()
		if err != nil {
			cancel()
			t.Fatal(err)
		}
		wg.Go(func() {
			defer c.Close()
			for ctx.Err() == nil {
				_, err := c.NewReadOnlyTxn().Query(ctx, `{ q(func: has(batch.id)) { uid batch.id batch.n batch.member { uid batch.tag } batch.root { uid } } }`)
				if err != nil { // the server is shutting down
					time.Sleep(10 * time.Millisecond)
				}
			}
		})
	}
	return func() { cancel(); wg.Wait() }
}

// startBuild starts a schema change that builds an index. The channel is closed when the request ends.
func startBuild(t testing.TB, d *Dragg, round int) <-chan struct{} {
	t.Helper()
	c, err := d.Client()
	if err != nil {
		t.Fatal(err)
	}
	done := make(chan struct{})
	go func() { // ends with the server at the latest
		defer close(done)
		defer c.Close()
		index := []string{"term, trigram", "term", "term, fulltext", "term"}[round]
		_ = c.Alter(context.Background(), &api.Operation{Schema: "batch.tag: string @index(" + index + ") ."}) // the server may stop during the request
	}()
	return done
}

// maxLog is the maximum size of a Raft log in bytes.
const maxLog = 256 << 20

// logQuads is the number of N-Quads that TestLogsStayShort loads.
const logQuads = 1_000_000

// The Raft logs stay small during a long load, and the server restarts quickly after a kill. No data is lost.
func TestLogsStayShort(t *testing.T) {
	t.Parallel()
	d := start(t)
	logOnFailure(t, d)
	file := filepath.Join(t.TempDir(), "million.rdf")
	writeQuads(t, file, logQuads)
	stopWatching := watchLogs(t, d)
	t.Log(lastLine(load(t, d, "--files", file)))
	most := stopWatching()
	for log, bytes := range most {
		if bytes > maxLog {
			t.Errorf("%s grew to %d MiB", log, bytes>>20)
		}
	}
	if err := d.Kill(); err != nil {
		t.Fatal(err)
	}
	elapsed := restart(t, d)
	t.Logf("logs at most: %v MiB; the restart after the kill took %v", inMiB(most), elapsed.Round(time.Millisecond))
	resp, err := connect(t, d).NewReadOnlyTxn().Query(context.Background(), `{ q(func: has(million.value)) { count(uid) } }`)
	if want := fmt.Sprintf(`{"q":[{"count":%d}]}`, logQuads); err != nil || string(resp.Json) != want {
		t.Errorf("%s %v, want %s", resp.GetJson(), err, want)
	}
}

func writeQuads(t testing.TB, path string, n int) {
	t.Helper()
	f, err := os.Create(path)
	if err != nil {
		t.Fatal(err)
	}
	w := bufio.NewWriter(f)
	for i := range n {
		fmt.Fprintf(w, "_:n%d <million.value> \"%d is the number of this node\" .\n", i, i)
	}
	if err := errors.Join(w.Flush(), f.Close()); err != nil {
		t.Fatal(err)
	}
}

// watchLogs monitors the sizes of the Raft logs until stop is called. stop returns the maximum sizes in bytes.
func watchLogs(t testing.TB, d *Dragg) (stop func() map[string]int64) {
	t.Helper()
	most := map[string]int64{}
	quit, done := make(chan struct{}), make(chan struct{})
	look := func() {
		for _, log := range []string{"alpha/wal", "zero/wal"} {
			most[log] = max(most[log], directoryBytes(filepath.Join(d.Data, log)))
		}
	}
	go func() {
		defer close(done)
		for {
			select {
			case <-quit:
				return
			case <-time.After(200 * time.Millisecond):
				look()
			}
		}
	}()
	return func() map[string]int64 {
		close(quit)
		<-done
		look()
		return most
	}
}

// directoryBytes returns the total size of the files in a directory. It ignores files that are deleted in the meantime.
func directoryBytes(dir string) (bytes int64) {
	_ = filepath.WalkDir(dir, func(_ string, e fs.DirEntry, err error) error { // errors are ignored, because files may be deleted at any time
		if err != nil || e.IsDir() {
			return nil
		}
		if info, err := e.Info(); err == nil {
			bytes += info.Size()
		}
		return nil
	})
	return bytes
}

func inMiB(sizes map[string]int64) map[string]int64 {
	out := map[string]int64{}
	for name, n := range sizes {
		out[name] = n >> 20
	}
	return out
}
