//go:build systest

package bench

import (
	"context"
	"flag"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/systest"
)

var old = flag.String("old", "", "program to compare with")

const (
	compareWindow  = 300 * time.Millisecond // duration of one measurement
	compareWindows = 8                      // number of measurements of each program
)

// BenchmarkCompare compares the program with an older version, given by -old. For each query shape, for commits, for transfers
// under snapshot isolation and for the memory, it reports this program's value relative to the older version's. It measures the two
// programs alternately, so that other load on the machine affects both equally.
func BenchmarkCompare(b *testing.B) {
	if *old == "" {
		b.Skip("no -old")
	}
	bin, err := systest.Binary(2)
	must(b, err)
	schema, data := writeSocial(b, *people)
	var servers [2]*systest.Dragg // the old program and this one
	var cs [2][]*systest.Client
	var worlds [2]World
	var loaded [2]float64
	for i, program := range []string{*old, bin} {
		servers[i] = startProgram(b, program)
		loaded[i] = runLive(b, servers[i], "-f", data, "-s", schema)
		cs[i] = clients(b, servers[i], 64)
		worlds[i] = survey(b, cs[i][0])
	}
	b.Logf("loading: %.2f of the old rate", loaded[1]/loaded[0])
	ask := func(s Shape) [2]call { return [2]call{askShape(s, worlds[0]), askShape(s, worlds[1])} }
	for _, s := range Shapes() {
		b.Run(strings.ReplaceAll(s.Name, " ", "_"), func(b *testing.B) { compare(b, servers, cs, 8, ask(s)) })
	}
	for i := range cs {
		must(b, cs[i][0].Alter(context.Background(), &api.Operation{Schema: "email: string ."}))
	}
	for _, n := range []int{1, 64} {
		b.Run(fmt.Sprintf("commits_of_%d_clients", n), func(b *testing.B) { compare(b, servers, cs, n, [2]call{commitThree, commitThree}) })
	}
	b.Run("transfers_of_64_clients", func(b *testing.B) {
		var calls [2]call
		for i := range cs {
			must(b, cs[i][0].Alter(context.Background(), &api.Operation{Schema: accountSchema}))
			calls[i] = (&transfers{accounts: openAccounts(b, cs[i][0])}).transfer
		}
		compare(b, servers, cs, 64, calls)
	})
	b.Run("memory", func(b *testing.B) {
		b.ReportMetric(0, "ns/op")
		b.ReportMetric(rss(b, servers[1].PID())/rss(b, servers[0].PID()), "memory-ratio")
	})
}

// figures is the result of one measurement.
type figures struct {
	rate float64 // calls per second
	cost float64 // CPU seconds of server and clients per call
}

// compare reports the throughput and the CPU time per call of servers[1] relative to servers[0], as medians.
func compare(b *testing.B, servers [2]*systest.Dragg, cs [2][]*systest.Client, n int, calls [2]call) {
	b.Helper()
	measure := func(i int) figures {
		start := cpuTime(b, servers[i])
		times := runTimed(b, cs[i][:n], compareWindow, calls[i])
		done := float64(len(times))
		return figures{rate: done / compareWindow.Seconds(), cost: (cpuTime(b, servers[i]) - start).Seconds() / done}
	}
	for i := range servers { // warm up
		measure(i)
		measure(i)
	}
	var rates, costs []float64
	var last figures
	for range compareWindows {
		before := measure(0)
		last = measure(1)
		after := measure(0)
		rates = append(rates, 2*last.rate/(before.rate+after.rate))
		costs = append(costs, 2*last.cost/(before.cost+after.cost))
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(last.rate, "calls/s")
	b.ReportMetric(median(rates), "rate-ratio")
	b.ReportMetric(median(costs), "cpu-ratio")
}
