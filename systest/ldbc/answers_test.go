package ldbc

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/neo4j/neo4j-go-driver/v5/neo4j"

	"dragg/alpha"
	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/internal/dataset"
	"dragg/systest/embedded"
)

// LDBC's reference queries return the rows that PostgreSQL has computed, over Bolt, in one group and in three.
func TestQuestions(t *testing.T) {
	t.Parallel()
	data, queries := dataset.Require(t, "snb"), dataset.Require(t, "cypher/snb")
	network, err := Read(filepath.Join(data, "data"))
	must(t, err)
	questions := readQuestions(t, filepath.Join(data, "cases.jsonl"))
	g := embedded.GroupsForTest(t, alpha.Config{}, 3, nil)
	must(t, g.Executor().Alter(t.Context(), access.System(0), &api.Operation{Schema: Schema}))
	g.Place(t, func(string) uint32 { return 1 })
	load(t, g.Database, network)
	session := connect(t, g.Database)
	for _, groups := range []uint32{1, 3} {
		g.Place(t, func(predicate string) uint32 {
			if strings.HasPrefix(predicate, "dgraph.") {
				return 0
			}
			return 1 + crc32.ChecksumIEEE([]byte(predicate))%groups
		})
		wrong := map[string]int{}
		for _, q := range questions {
			text, err := ReadQuery(queries, q.Query)
			must(t, err)
			if got, want := q.ask(t, session, corrections.Replace(text)), q.expected(); !slices.Equal(got, want) {
				wrong[q.Query]++
				if wrong[q.Query] == 1 {
					t.Errorf("%s %v in %d groups:\n%s\nwant\n%s", q.Query, q.Params, groups, strings.Join(got, "\n"), strings.Join(want, "\n"))
				}
			}
		}
		t.Logf("%d groups: %d questions; wrong answers: %v", groups, len(questions), wrong)
	}
}

// corrections changes the three queries whose meaning differs from that of the expected rows. IC1 and IS7 expect that WHEN null matches
// null, which it does not in Neo4j 5.26. The expected rows of IC12 count a reply once for each of its matching tags.
var corrections = strings.NewReplacer("WHEN null", "WHEN IS NULL", "count(DISTINCT comment)", "count(comment)")

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func load(t *testing.T, d *embedded.Database, n *Network) {
	var quads bytes.Buffer
	must(t, n.WriteNQuads(&quads))
	_, err := d.Lease(t.Context(), uint64(n.Nodes))
	must(t, err)
	for data := quads.Bytes(); len(data) > 0; {
		end := bytes.LastIndexByte(data[:min(1<<20, len(data))], '\n') + 1
		req := &api.Request{CommitNow: true, Mutations: []*api.Mutation{{SetNquads: data[:end]}}}
		_, err := d.Executor().Execute(t.Context(), access.System(0), req, txn.Options{})
		must(t, err)
		data = data[end:]
	}
}

func connect(t *testing.T, d *embedded.Database) neo4j.SessionWithContext {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	ended := make(chan error, 1)
	go func() { ended <- d.ServeBolt(t.Context(), listener, alpha.BoltOptions{}) }()
	t.Cleanup(func() { <-ended })
	driver, err := neo4j.NewDriverWithContext("bolt://"+listener.Addr().String(), neo4j.NoAuth())
	must(t, err)
	t.Cleanup(func() { _ = driver.Close(context.WithoutCancel(t.Context())) })
	return driver.NewSession(t.Context(), neo4j.SessionConfig{})
}

// question is a line of cases.jsonl.
type question struct {
	Query  string
	Params map[string]any
	Rows   []map[string]any
}

func readQuestions(t *testing.T, path string) (questions []question) {
	text, err := os.ReadFile(path)
	must(t, err)
	d := json.NewDecoder(bytes.NewReader(text))
	d.UseNumber()
	for d.More() {
		var q question
		must(t, d.Decode(&q))
		for name, v := range q.Params {
			if n, ok := v.(json.Number); ok {
				q.Params[name], err = n.Int64()
				must(t, err)
			}
		}
		if days, ok := q.Params["durationDays"].(int64); ok {
			q.Params["endDate"] = q.Params["startDate"].(int64) + days*day
		}
		questions = append(questions, q)
	}
	return questions
}

// keys contains the keys of the expected rows in the order of the columns of each query.
var keys = map[string]string{
	"IC1": "friendId lastName distance birthday creationDate gender browserUsed locationIP emails languages cityName universities companies",
	"IC2": "personId firstName lastName messageId content creationDate",
	"IC3": "personId firstName lastName xCount yCount count",
	"IC4": "tagName postCount", "IC5": "forumTitle postCount", "IC6": "tagName postCount",
	"IC7":  "personId firstName lastName likeCreationDate messageId content minutesLatency isNew",
	"IC8":  "personId firstName lastName commentCreationDate commentId content",
	"IC9":  "personId firstName lastName messageId content creationDate",
	"IC10": "personId firstName lastName commonInterestScore gender cityName",
	"IC11": "personId firstName lastName organizationName workFromYear",
	"IC12": "personId firstName lastName tagNames replyCount",
	"IC13": "shortestPathLength", "IC14": "personIdsInPath pathWeight",
	"IS1": "firstName lastName birthday locationIP browserUsed cityId gender creationDate",
	"IS2": "messageId content creationDate postId authorId authorFirstName authorLastName",
	"IS3": "personId firstName lastName friendshipCreationDate",
	"IS4": "creationDate content", "IS5": "personId firstName lastName",
	"IS6": "forumId forumTitle moderatorId moderatorFirstName moderatorLastName",
	"IS7": "commentId content creationDate authorId authorFirstName authorLastName authorKnowsOriginal",
}

func (q *question) ask(t *testing.T, session neo4j.SessionWithContext, text string) []string {
	result, err := session.Run(t.Context(), text, q.Params)
	must(t, err)
	var rows [][]any
	for result.Next(t.Context()) {
		rows = append(rows, result.Record().Values)
	}
	must(t, result.Err())
	return q.lines(rows)
}

func (q *question) expected() []string {
	if q.Query == "IC13" && fmt.Sprint(q.Rows[0]["shortestPathLength"]) == "-1" { // the query has no OPTIONAL MATCH, so it returns no row
		return nil
	}
	var rows [][]any
	for _, byKey := range q.Rows {
		var row []any
		for _, key := range strings.Fields(keys[q.Query]) {
			row = append(row, byKey[key])
		}
		if pairs, ok := byKey["personIdsInPath"].([]any); ok {
			ids := []any{q.Params["person1Id"]}
			for _, pair := range pairs {
				ids = append(ids, pair.([]any)[1])
			}
			row[0] = ids
		}
		rows = append(rows, row)
	}
	return q.lines(rows)
}

// lines returns rows as texts that do not depend on the types of the two sources.
func (q *question) lines(rows [][]any) (lines []string) {
	for _, row := range rows {
		cells := make([]string, len(row))
		for i, v := range row {
			cells[i] = canonical(v)
			if list, ok := v.([]any); ok && q.Query != "IC14" { // the order of these lists is not specified
				texts := make([]string, len(list))
				for n, element := range list {
					texts[n] = canonical(element)
				}
				slices.Sort(texts)
				cells[i] = strings.Join(texts, ",")
			}
		}
		lines = append(lines, strings.Join(cells, "|"))
	}
	for start, end := 0, 0; q.Query == "IC14" && start < len(rows); start = end { // nor is that of the paths with the same weight
		for end < len(rows) && canonical(rows[end][1]) == canonical(rows[start][1]) {
			end++
		}
		slices.Sort(lines[start:end])
	}
	return lines
}

func canonical(v any) string {
	switch v := v.(type) {
	case nil:
		return ""
	case json.Number:
		return strings.TrimSuffix(v.String(), ".0")
	case bool:
		return map[bool]string{false: "0", true: "1"}[v]
	case string:
		for _, layout := range []string{time.DateOnly, time.RFC3339} {
			if t, err := time.Parse(layout, v); err == nil {
				return strconv.FormatInt(t.UnixMilli(), 10)
			}
		}
	}
	return fmt.Sprint(v)
}
