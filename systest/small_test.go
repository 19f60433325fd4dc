//go:build systest && linux

package systest

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"net/http"
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"
)

// A server with --small needs less than 100 MiB of memory while a device stores and reads its measurements.
func TestSmallDevice(t *testing.T) {
	t.Parallel()
	ctx := guarded(t)
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	d := &Dragg{Bin: bin, Data: t.TempDir(), Args: []string{"--small"}}
	if err := d.Start(ctx); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = d.Kill() }) // fails if the test has stopped it
	c := &testSite{client: connect(t, d)}
	alter(t, c.client.Dgraph, &api.Operation{Schema: "sensor: string @index(exact) .\nreading: float @index(float) ."})
	for i := range 200 {
		var quads strings.Builder
		for j := range 50 {
			fmt.Fprintf(&quads, "_:r%d <sensor> \"s%d\" .\n_:r%d <reading> \"%d.5\" .\n", j, j, j, i)
		}
		if err := c.set(ctx, quads.String()); err != nil {
			t.Fatal(err)
		}
		want := fmt.Sprintf(`{"q":[{"reading":%d.5}]}`, i)
		if got := c.query(ctx, `{ q(func: eq(sensor, "s7"), orderdesc: reading, first: 1) { reading } }`); got != want {
			t.Fatalf("got %s, want %s", got, want)
		}
	}
	if mib := residentMiB(t, d.PID()); mib >= 100 {
		t.Errorf("%d MiB of memory are resident", mib)
	} else {
		t.Logf("%d MiB of memory are resident", mib)
	}
}

// residentMiB returns the resident memory of a process.
func residentMiB(t *testing.T, pid int) int {
	t.Helper()
	b, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(b)) {
		if f := strings.Fields(line); len(f) == 3 && f[0] == "VmRSS:" {
			kib, err := strconv.Atoi(f[1])
			if err != nil {
				t.Fatal(err)
			}
			return kib >> 10
		}
	}
	t.Fatal("no VmRSS")
	return 0
}

// A small compressed file whose record would exceed the memory of the device is refused.
func TestSmallDeviceRefusesLargeImport(t *testing.T) {
	t.Parallel()
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	d := &Dragg{Bin: bin, Data: t.TempDir(), Args: []string{"--small"}}
	if err := d.Start(t.Context()); err != nil {
		t.Fatal(err)
	}
	defer func() { _ = d.Kill() }()
	var file bytes.Buffer
	z := gzip.NewWriter(&file)
	_, _ = z.Write([]byte(`{"a":[` + strings.Repeat("1,", 10<<20) + "1]}")) // a buffer does not fail
	_ = z.Close()
	resp, err := http.Post(d.HTTP()+"/import?name=a.json.gz", "", &file) // it ends with the server
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = resp.Body.Close() }()
	if text, err := io.ReadAll(resp.Body); err != nil || !strings.Contains(string(text), "48 MiB of --memory-limit") {
		t.Errorf("%.300s, %v", text, err)
	}
}
