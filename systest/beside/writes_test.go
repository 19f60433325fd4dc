//go:build systest

package beside

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	bolt "github.com/neo4j/neo4j-go-driver/v5/neo4j"
	"golang.org/x/sync/errgroup"

	"dragg/internal/dataset"
	"dragg/systest/ldbc"
)

var merges = flag.Int("merges", 1_000_000, "number of nodes, and of relationships, that BenchmarkMerge writes")

func writingSystems(b *testing.B) []*system {
	b.Helper()
	return selectSystems(b, []*system{{name: "Dragg", open: openDraggWithCypher}, {name: "Neo4j", open: openNeo4j}})
}

// ask runs a statement, and returns its rows as text.
func (s *system) ask(b *testing.B, text string, p parameters) (string, time.Duration) {
	b.Helper()
	rows, elapsed, err := s.execute(b.Context(), question{}, text, p)
	must(b, err)
	return fmt.Sprint(rows), elapsed
}

// printRates prints a row of a table: the rate of each system, and the ratio of the first to the last.
func printRates(name string, count []int, times []time.Duration) {
	cells, rates := []string{name}, make([]float64, len(times))
	for i := range times {
		rates[i] = float64(count[i]) / times[i].Seconds()
		cells = append(cells, fmt.Sprintf("%.0f", rates[i]))
	}
	fmt.Print(tableLine(append(cells, fmt.Sprintf("%.2f", rates[0]/rates[len(rates)-1]))))
}

// BenchmarkMerge fills empty databases with UNWIND … MERGE, in batches from one client. The systems take turns.
func BenchmarkMerge(b *testing.B) {
	const batchRows, turnRows = 10_000, 100_000
	systems := writingSystems(b)
	for _, s := range systems {
		s.database = s.open(b, b.TempDir(), nil)
		s.ask(b, "CREATE CONSTRAINT FOR (p:Person) REQUIRE p.id IS UNIQUE", nil)
	}
	steps := []struct {
		name, text string
		row        func(i int) map[string]any
	}{
		{"nodes", "UNWIND $rows AS row MERGE (p:Person {id: row.id}) SET p.name = row.name", func(i int) map[string]any {
			return map[string]any{"id": i, "name": fmt.Sprint("Person ", i)}
		}},
		{
			"relationships",
			"UNWIND $rows AS row MATCH (a:Person {id: row.a}), (b:Person {id: row.b}) MERGE (a)-[k:KNOWS]->(b) SET k.since = row.since",
			func(i int) map[string]any {
				return map[string]any{"a": i, "b": rand.New(rand.NewPCG(1, uint64(i))).IntN(*merges), "since": 2000 + i%25}
			},
		},
	}
	for b.Loop() {
		fmt.Print("\n| rows in a second | Dragg | Neo4j | ratio |\n|---|---|---|---|\n")
		for _, step := range steps {
			times := make([]time.Duration, len(systems))
			for turn := 0; turn < *merges; turn += turnRows {
				for i, s := range systems {
					for first := turn; first < min(turn+turnRows, *merges); first += batchRows {
						var rows []any
						for n := first; n < min(first+batchRows, *merges); n++ {
							rows = append(rows, step.row(n))
						}
						_, elapsed := s.ask(b, step.text, parameters{"rows": rows})
						times[i] += elapsed
					}
				}
			}
			printRates(step.name, []int{*merges, *merges}, times)
		}
	}
	b.ReportMetric(0, "ns/op")
	for _, s := range systems {
		if got, _ := s.ask(b, "RETURN COUNT { (:Person) }, COUNT { ()-[:KNOWS]->() }", nil); got != fmt.Sprintf("[[%d %[1]d]]", *merges) {
			b.Errorf("%s has %s nodes and relationships", s.name, got)
		}
	}
}

// updateMix has the numbers of LDBC's updates, in about the proportions of its update streams.
var updateMix = []int{2, 2, 2, 2, 3, 3, 3, 3, 3, 5, 5, 5, 5, 5, 5, 5, 5, 6, 6, 7, 7, 7, 7, 8, 4, 1}

// BenchmarkUpdates runs LDBC's eight updates with 16 clients on the network of BenchmarkLDBC. The systems take turns.
func BenchmarkUpdates(b *testing.B) {
	const warmUps, measured, turnTime = 4, 4, 5 * time.Second
	dir, systems := dataset.Require(b, "cypher/snb"), writingSystems(b)
	u := &updates{network: ldbc.Generate(ldbcPeople), texts: map[int]string{}}
	u.lastID.Store(time.Now().UnixMicro()) // also new in a database that is kept from an earlier run
	for _, n := range updateMix {
		text, err := os.ReadFile(filepath.Join(dir, fmt.Sprintf("interactive-update-%d.cypher", n)))
		must(b, err)
		u.texts[n] = string(text)
	}
	openAll(b, systems, "updates", &source{dir: b.TempDir(), network: u.network})
	for _, s := range systems {
		s.ask(b, "MATCH (n:Company|University) SET n:Organisation", nil)
		for _, index := range append(ldbcIndexes(), [2]string{"Organisation", "id"}) {
			if index[1] == "id" {
				s.ask(b, "CREATE CONSTRAINT IF NOT EXISTS FOR (n:"+index[0]+") REQUIRE n.id IS UNIQUE", nil)
			}
		}
	}
	for b.Loop() {
		counts, times := make([]int, len(systems)), make([]time.Duration, len(systems))
		for turn := range warmUps + measured {
			for i, s := range systems {
				began := time.Now()
				if n := u.run(b, s.database.(*neo4j).driver, turnTime); turn >= warmUps {
					counts[i], times[i] = counts[i]+n, times[i]+time.Since(began)
				}
			}
		}
		fmt.Print("\n| updates in a second | Dragg | Neo4j | ratio |\n|---|---|---|---|\n")
		printRates("16 clients", counts, times)
	}
	b.ReportMetric(0, "ns/op")
}

type updates struct {
	network *ldbc.Network
	texts   map[int]string
	lastID  atomic.Int64
}

// run sends updates for some time, and returns their number.
func (u *updates) run(b *testing.B, driver bolt.DriverWithContext, duration time.Duration) int {
	b.Helper()
	const clients = 16
	var count atomic.Int64
	group, ctx := errgroup.WithContext(b.Context())
	for range clients {
		group.Go(func() error {
			session := driver.NewSession(ctx, bolt.SessionConfig{DatabaseName: "neo4j"})
			for began := time.Now(); time.Since(began) < duration; {
				text := u.texts[updateMix[rand.IntN(len(updateMix))]]
				result, err := session.Run(ctx, text, u.parameters(text))
				if err != nil {
					return err
				}
				switch summary, err := result.Consume(ctx); {
				case bolt.IsRetryable(err): // a deadlock in Neo4j
				case err != nil:
					return err
				case summary.Counters().RelationshipsCreated() == 0:
					return fmt.Errorf("an update has changed nothing: %s", text)
				default:
					count.Add(1)
				}
			}
			return session.Close(ctx)
		})
	}
	must(b, group.Wait())
	return int(count.Load())
}

func (u *updates) parameters(text string) parameters {
	one := func(label string) any {
		rows := u.network.Table(label).Rows
		return rows[rand.IntN(len(rows))].Values[0]
	}
	now := time.Now().UnixMilli()
	p := parameters{
		"personId": one("Person"), "person1Id": one("Person"), "person2Id": one("Person"), "authorPersonId": one("Person"),
		"moderatorPersonId": one("Person"), "postId": one("Post"), "commentId": one("Comment"), "forumId": one("Forum"),
		"replyToPostId": one("Post"), "replyToCommentId": -1, "cityId": one("City"), "countryId": one("Country"),
		"tagIds": []any{one("Tag"), one("Tag")}, "studyAt": []any{[]any{one("University"), 2010}}, "workAt": []any{[]any{one("Company"), 2015}},
		"creationDate": now, "joinDate": now, "birthday": 0, "personFirstName": "First1", "personLastName": "Last1", "gender": "female",
		"locationIP": "10.0.0.1", "browserUsed": "Firefox", "languages": []any{"en"}, "emails": []any{"a@example.com"}, "language": "en",
		"forumTitle": "A new forum", "content": strings.Repeat("words ", 15), "imageFile": "", "length": 90,
	}
	for name := range p {
		switch {
		case !strings.Contains(text, "$"+name):
			delete(p, name)
		case strings.Contains(text, "    id: $"+name) || strings.Contains(text, "CREATE (f:Forum {id: $"+name):
			p[name] = u.lastID.Add(1)
		}
	}
	return p
}
