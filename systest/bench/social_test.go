//go:build systest

package bench

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"dragg/systest"
)

var people = flag.Int("people", 50_000, "number of people in the social graph, with about 22 N-Quads each")

const (
	warmWindow  = time.Second             // time to run a shape before the measurement, so that its lists are in memory
	shapeWindow = 1500 * time.Millisecond // duration of the measurement
)

// BenchmarkSocial loads the social graph with dragg live, and then measures each query shape with 8 clients over gRPC.
func BenchmarkSocial(b *testing.B) {
	_, data := writeSocial(b, *people)
	onLayouts(b, SocialSchema, []layout{oneProcess, threeGroups}, func(b *testing.B, d deployment) {
		rate := runLive(b, d.alphas[0], "-f", data)
		b.Run("live", func(b *testing.B) {
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(rate, "quads/s")
		})
		cs := d.clients(b, 8)
		world := survey(b, cs[0])
		for _, s := range Shapes() {
			b.Run(strings.ReplaceAll(s.Name, " ", "_"), func(b *testing.B) {
				runTimed(b, cs, warmWindow, askShape(s, world))
				for b.Loop() {
					times := runTimed(b, cs, shapeWindow, askShape(s, world))
					b.ReportMetric(0, "ns/op")
					b.ReportMetric(float64(len(times))/shapeWindow.Seconds(), "queries/s")
					b.ReportMetric(percentileMs(times, 99), "p99-ms")
				}
			})
		}
	})
}

// writeSocial writes the files of a social graph with n people, and returns their paths.
func writeSocial(b *testing.B, n int) (schema, data string) {
	b.Helper()
	dir := b.TempDir()
	schema = write(b, dir, "social.schema", func(w *bufio.Writer) { fmt.Fprint(w, SocialSchema) })
	return schema, write(b, dir, "social.rdf", func(w *bufio.Writer) { must(b, Social{People: n}.Write(w)) })
}

// askShape returns a call that sends the queries of a shape.
func askShape(s Shape, world World) call {
	return func(c *systest.Client, worker, i int) error {
		_, err := c.NewReadOnlyTxn().Query(context.Background(), s.Text(world, worker*1009+i))
		return err
	}
}

// percentileMs returns a percentile of sorted durations in milliseconds.
func percentileMs(sorted []time.Duration, percent int) float64 {
	return float64(sorted[len(sorted)*percent/100].Microseconds()) / 1000
}

// cpuTime returns the CPU time of the server and this process.
func cpuTime(b *testing.B, d *systest.Dragg) time.Duration {
	b.Helper()
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", d.PID()))
	must(b, err)
	f := strings.Fields(string(text)[strings.LastIndexByte(string(text), ')')+1:]) // the name can contain spaces
	user, err1 := strconv.ParseInt(f[11], 10, 64)
	system, err2 := strconv.ParseInt(f[12], 10, 64)
	must(b, errors.Join(err1, err2))
	const tick = 10 * time.Millisecond
	return processorTime(b) + time.Duration(user+system)*tick
}

// runTimed runs fn on all clients in parallel for the duration of window. It returns the sorted durations of all calls.
func runTimed(b *testing.B, cs []*systest.Client, window time.Duration, fn func(c *systest.Client, worker, i int) error) []time.Duration {
	b.Helper()
	var mu sync.Mutex
	var all []time.Duration // guarded by mu
	var wg sync.WaitGroup
	start := time.Now()
	for worker, c := range cs {
		wg.Go(func() {
			var own []time.Duration
			for i := 0; time.Since(start) < window; i++ {
				from := time.Now()
				if err := fn(c, worker, i); err != nil {
					b.Error(err)
					return
				}
				own = append(own, time.Since(from))
			}
			mu.Lock()
			defer mu.Unlock()
			all = append(all, own...)
		})
	}
	wg.Wait()
	slices.Sort(all)
	if len(all) == 0 {
		b.Fatal("no call succeeded")
	}
	return all
}

// survey queries the data that the shapes refer to.
func survey(b *testing.B, c *systest.Client) World {
	b.Helper()
	return surveyOf(b, c, *people)
}

// surveyOf is like survey, for a graph with n people.
func surveyOf(b *testing.B, c *systest.Client, n int) World {
	b.Helper()
	return Survey(n, func(text string) []string { return uids(b, c, text) }, rand.New(rand.NewPCG(1, 0)))
}

func uids(b *testing.B, c *systest.Client, text string) []string {
	b.Helper()
	r, err := c.NewReadOnlyTxn().Query(context.Background(), text)
	must(b, err)
	var response struct {
		Q []struct {
			UID string `json:"uid"`
		} `json:"q"`
	}
	must(b, json.Unmarshal(r.Json, &response))
	var list []string
	for _, n := range response.Q {
		list = append(list, n.UID)
	}
	return list
}
