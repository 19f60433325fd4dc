//go:build systest

package bench

import (
	"bytes"
	"context"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"dragg/systest"
)

// bulkLoad is a data directory that dragg bulk has filled with a social graph.
type bulkLoad struct {
	bin, dir string
	quads    float64
	elapsed  time.Duration
	peakMiB  float64 // highest resident memory of the loader
}

func loadBulk(b *testing.B, people int) bulkLoad {
	b.Helper()
	bin, err := systest.Binary(2)
	must(b, err)
	schema, data := writeSocial(b, people)
	l := bulkLoad{bin: bin, dir: filepath.Join(b.TempDir(), "data")}
	elapsed, state := runCommand(b, bin, "bulk", "--data", l.dir, "-s", schema, "-f", data, "--memory-limit", "1GiB")
	usage, ok := state.SysUsage().(*syscall.Rusage)
	if !ok {
		b.Fatal("no resource usage of the loader")
	}
	text, err := os.ReadFile(data)
	must(b, err)
	l.quads, l.elapsed, l.peakMiB = float64(bytes.Count(text, []byte("\n"))), elapsed, float64(usage.Maxrss)/1024
	return l
}

// serve starts a server on the loaded data.
func (l bulkLoad) serve(b *testing.B, args ...string) *systest.Dragg {
	b.Helper()
	d := &systest.Dragg{Bin: l.bin, Data: l.dir, Args: append(args, "--log-level", "warn")}
	must(b, d.Start(b.Context()))
	b.Cleanup(func() { _ = d.Kill() }) // the benchmark may have killed it already
	return d
}

// runCommand runs a program to its end.
func runCommand(b *testing.B, bin string, args ...string) (time.Duration, *os.ProcessState) {
	b.Helper()
	cmd, began := exec.CommandContext(b.Context(), bin, args...), time.Now()
	if out, err := cmd.CombinedOutput(); err != nil {
		b.Fatalf("%v: %v\n%s", args, err, out)
	}
	return time.Since(began), cmd.ProcessState
}

// BenchmarkBulk loads a social graph of four times -people with dragg bulk. A server with a memory limit of 512 MiB then serves it to
// 16 clients, which send all query shapes and commits. At last, the server is killed and started again.
func BenchmarkBulk(b *testing.B) {
	for b.Loop() {
		l := loadBulk(b, 4**people)
		b.ReportMetric(0, "ns/op")
		b.ReportMetric(l.quads/l.elapsed.Seconds(), "quads/s")
		b.ReportMetric(l.peakMiB, "loader-peak-MiB")
		b.ReportMetric(diskMiB(b, l.dir), "disk-MiB")

		d := l.serve(b, "--memory-limit", "512MiB")
		b.ReportMetric(rss(b, d.PID()), "server-idle-MiB")
		cs := clients(b, d, 16)
		world, calls := survey(b, cs[0]), []call{commitThree}
		for _, s := range Shapes() {
			calls = append(calls, askShape(s, world))
		}
		runTimed(b, cs, 10*time.Second, func(c *systest.Client, w, i int) error { return calls[(w+i)%len(calls)](c, w, i) })
		b.ReportMetric(peakRSS(b, d.PID()), "server-peak-MiB")

		must(b, d.Kill())
		began := time.Now()
		must(b, d.Start(context.Background()))
		b.ReportMetric(float64(time.Since(began).Milliseconds()), "restart-ms")
		must(b, d.Kill())
	}
}

// diskMiB returns the disk space that the files of a directory take, in MiB.
func diskMiB(b *testing.B, dir string) float64 {
	b.Helper()
	blocks := int64(0)
	must(b, filepath.WalkDir(dir, func(path string, _ fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		var stat syscall.Stat_t
		err = syscall.Stat(path, &stat)
		blocks += stat.Blocks
		return err
	}))
	return float64(blocks) * 512 / (1 << 20)
}

// BenchmarkBackup measures a full backup, an export and a restore of a social graph of half of -people, without other clients.
func BenchmarkBackup(b *testing.B) {
	l := loadBulk(b, *people/2)
	source := l.serve(b).GRPC()
	for b.Loop() {
		backup := filepath.Join(b.TempDir(), "backup")
		b.ReportMetric(0, "ns/op")
		for _, args := range [][]string{
			{"backup", "--alpha", source, "--to", backup, "--fast"},
			{"export", "--alpha", source, "--to", filepath.Join(b.TempDir(), "export")},
			{"restore", "--alpha", start(b).GRPC(), "--from", backup},
		} {
			elapsed, _ := runCommand(b, l.bin, args...)
			b.ReportMetric(l.quads/elapsed.Seconds(), args[0]+"-quads/s")
		}
	}
}
