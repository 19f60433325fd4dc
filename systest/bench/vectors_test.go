//go:build systest

package bench

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"encoding/json"
	"flag"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"golang.org/x/sync/errgroup"

	"dragg/graph/types"
	"dragg/internal/embeddings"
	"dragg/systest"
)

var (
	vectorCount  = flag.Int("vectors", 100_000, "number of vectors of BenchmarkVectors")
	vectorTopics = flag.Int("vector-topics", 2000, "number of topics of these vectors; with more topics, they overlap more")
	faissPython  = flag.String("faiss", "", "Python with the package faiss-cpu, to compare BenchmarkVectors with its HNSW index")
)

// Each search has a new query, so that it reads other vectors. The searches that warm up the server are not measured. The first measured
// ones are compared with an exact search.
const (
	warmingSearches = 1000
	vectorSearches  = 500
	checkedSearches = 200
)

// BenchmarkVectors measures searches for the ten nearest of -vectors vectors like those of texts, by one client of a server with 2 GiB.
// The server is restarted after the load.
func BenchmarkVectors(b *testing.B) {
	bin, err := systest.Binary(2)
	must(b, err)
	d := &systest.Dragg{Bin: bin, Data: filepath.Join(b.TempDir(), "data"), Args: []string{"--memory-limit", "2GiB"}}
	must(b, d.Start(b.Context()))
	b.Cleanup(func() { _ = d.Kill() }) // a failed restart leaves no process
	for b.Loop() {
		set := newVectorSet(b)
		began := time.Now()
		set.load(b, d)
		_, err := d.Stop()
		must(b, err)
		b.ReportMetric(time.Since(began).Seconds(), "load-s")
		logged := len(d.Log())
		began = time.Now()
		must(b, d.Start(b.Context()))
		reportMemory := reportAnonymous(b, "server", d.PID())
		c := clients(b, d, 1)[0]
		for _, err := searchVector(b, c, set.queries[0]); err != nil; _, err = searchVector(b, c, set.queries[0]) {
			if time.Since(began) > 10*time.Minute { // until then, a search may time out while the codes are loaded
				b.Fatal(err)
			}
		}
		b.ReportMetric(time.Since(began).Seconds(), "first-search-s")
		for !strings.Contains(d.Log()[logged:], "vectors clustered") {
			if time.Since(began) > 20*time.Minute {
				b.Fatalf("the vectors were not clustered:\n%s", d.Log()[logged:])
			}
			time.Sleep(100 * time.Millisecond)
		}
		b.ReportMetric(time.Since(began).Seconds(), "clustered-s")
		ms, found := set.measure(b, d, c)
		reportMemory()
		b.ReportMetric(0, "ns/op")
		_, err = d.Stop()
		must(b, err)
		if *faissPython != "" {
			set.compareWithFAISS(b, ms, found)
		}
	}
}

// vectorSet makes vectors, and finds the neighbors of its queries among them. The vector at position i belongs to the uid i+1.
type vectorSet struct {
	maker   *embeddings.Maker
	rng     *rand.Rand
	queries [][]float32
	nearest [checkedSearches][]vectorNeighbor // the nearest first
	file    *os.File                          // all vectors, for FAISS
}

type vectorNeighbor struct {
	position int
	product  float32
}

func newVectorSet(b *testing.B) *vectorSet {
	b.Helper()
	s := &vectorSet{maker: embeddings.NewMaker(*vectorTopics, 1), rng: rand.New(rand.NewPCG(1, 2))}
	for range vectorSearches {
		s.queries = append(s.queries, s.maker.Vector(s.rng))
	}
	var err error
	s.file, err = os.Create(filepath.Join(b.TempDir(), "vectors"))
	must(b, err)
	b.Cleanup(func() { s.file.Close() })
	return s
}

func (s *vectorSet) load(b *testing.B, d *systest.Dragg) {
	b.Helper()
	c := clients(b, d, 1)[0]
	must(b, c.Alter(b.Context(), &api.Operation{Schema: `embedding: float32vector @index(hnsw(metric: "cosine")) .`}))
	must(b, d.AssignUIDs(b.Context(), *vectorCount))
	commits, ctx := errgroup.WithContext(b.Context())
	commits.SetLimit(2)
	for first := 0; first < *vectorCount && ctx.Err() == nil; first += 1000 {
		m := &api.Mutation{CommitNow: true}
		var all []byte
		for i := first; i < min(first+1000, *vectorCount); i++ {
			v := s.maker.Vector(s.rng)
			s.compare(i, v)
			all = appendFloats(all, v)
			value := &api.Value{Val: &api.Value_Vfloat32Val{Vfloat32Val: all[len(all)-4*len(v):]}}
			m.Set = append(m.Set, &api.NQuad{Subject: fmt.Sprintf("%#x", i+1), Predicate: "embedding", ObjectValue: value})
		}
		commits.Go(func() error {
			_, err := c.NewTxn().Mutate(ctx, m)
			return err
		})
		if *faissPython != "" {
			_, err := s.file.Write(all)
			must(b, err)
		}
	}
	must(b, commits.Wait())
}

func appendFloats(dst []byte, v []float32) []byte {
	for _, x := range v {
		dst = binary.LittleEndian.AppendUint32(dst, math.Float32bits(x))
	}
	return dst
}

// compare adds a vector to the neighbors of the checked queries. All vectors have the length 1, so the dot product orders them.
func (s *vectorSet) compare(position int, vector []float32) {
	v := (*[embeddings.Dims]float32)(vector)
	for i, best := range s.nearest {
		q := (*[embeddings.Dims]float32)(s.queries[i])
		var s0, s1, s2, s3 float32
		for j := 0; j < len(v)-3; j += 4 {
			s0, s1, s2, s3 = s0+v[j]*q[j], s1+v[j+1]*q[j+1], s2+v[j+2]*q[j+2], s3+v[j+3]*q[j+3]
		}
		if product := s0 + s1 + s2 + s3; len(best) < 10 || product > best[9].product {
			best = append(best, vectorNeighbor{position, product})
			slices.SortFunc(best, func(a, b vectorNeighbor) int { return cmp.Compare(b.product, a.product) })
			s.nearest[i] = best[:min(10, len(best))]
		}
	}
}

// shareFound returns the share of the neighbors that are among the positions that were found for each query.
func (s *vectorSet) shareFound(found [][]int) float64 {
	n := 0
	for i, best := range s.nearest {
		for _, neighbor := range best {
			if slices.Contains(found[i], neighbor.position) {
				n++
			}
		}
	}
	return float64(n) / (10 * checkedSearches)
}

// measure reports the figures of the searches, and returns their median time and the share of the neighbors that they have found.
func (s *vectorSet) measure(b *testing.B, d *systest.Dragg, c *systest.Client) (ms, share float64) {
	b.Helper()
	for range warmingSearches {
		_, err := searchVector(b, c, s.maker.Vector(s.rng))
		must(b, err)
	}
	var found [][]int
	var times []time.Duration
	before := cpuTime(b, d) - processorTime(b)
	for _, q := range s.queries {
		began := time.Now()
		positions, err := searchVector(b, c, q)
		must(b, err)
		found, times = append(found, positions), append(times, time.Since(began))
	}
	b.ReportMetric((cpuTime(b, d)-processorTime(b)-before).Seconds()*1000/vectorSearches, "server-cpu-ms")
	slices.Sort(times)
	median := times[len(times)/2].Seconds() * 1000
	b.ReportMetric(median, "p50-ms")
	b.ReportMetric(times[len(times)*99/100].Seconds()*1000, "p99-ms")
	b.ReportMetric(s.shareFound(found), "found")
	return median, s.shareFound(found)
}

func searchVector(b *testing.B, c *systest.Client, query []float32) (positions []int, err error) {
	b.Helper()
	const text = `query q($v: float32vector) { q(func: nearest(embedding, 10, $v)) { uid } }`
	r, err := c.NewReadOnlyTxn().QueryWithVars(b.Context(), text, map[string]string{"$v": types.OfVector(query).Text()})
	if err != nil {
		return nil, err
	}
	var response struct{ Q []struct{ UID string } }
	must(b, json.Unmarshal(r.Json, &response))
	for _, n := range response.Q {
		uid, err := strconv.ParseInt(n.UID, 0, 64)
		must(b, err)
		positions = append(positions, int(uid)-1)
	}
	return positions, nil
}

// vectorJob is the input of testdata/faiss_hnsw.py.
type vectorJob struct {
	File    string
	Queries [][]float32
	Nearest [checkedSearches][]int
	Wanted  float64 // share of the neighbors
}

// faissRun is the result of FAISS with one number of candidates.
type faissRun struct {
	Candidates int
	MS, Found  float64
}

// compareWithFAISS reports the time of Dragg relative to that of FAISS: with enough candidates to find as many neighbors as Dragg, and
// with enough to find 97 of 100.
func (s *vectorSet) compareWithFAISS(b *testing.B, ms, found float64) {
	b.Helper()
	const enough = 0.97
	job := vectorJob{File: s.file.Name(), Queries: s.queries, Wanted: max(found, enough)}
	for i, best := range s.nearest {
		for _, neighbor := range best {
			job.Nearest[i] = append(job.Nearest[i], neighbor.position)
		}
	}
	input, err := json.Marshal(job)
	must(b, err)
	began := time.Now()
	cmd := exec.CommandContext(b.Context(), *faissPython, "testdata/faiss_hnsw.py")
	cmd.Stdin, cmd.Stderr = bytes.NewReader(input), os.Stderr
	out, err := cmd.Output()
	must(b, err)
	b.ReportMetric(time.Since(began).Seconds(), "faiss-s")
	var runs []faissRun
	must(b, json.Unmarshal(out, &runs))
	b.Logf("FAISS: %+v", runs)
	for name, wanted := range map[string]float64{"faiss": found, "faiss97": enough} {
		run := runs[len(runs)-1]
		if i := slices.IndexFunc(runs, func(r faissRun) bool { return r.Found >= wanted }); i >= 0 {
			run = runs[i]
		}
		b.ReportMetric(run.MS, name+"-p50-ms")
		b.ReportMetric(run.Found, name+"-found")
		b.ReportMetric(ms/run.MS, "relative-to-"+name)
	}
}
