package systest

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

// networkConverter converts the CSV files of the LDBC Social Network Benchmark to N-Quads for networkSchema. A graph node gets
// the next uid when it first occurs.
type networkConverter struct {
	t     *testing.T
	dir   string
	uids  map[string]int // by kind and id, such as "person6"
	quads bytes.Buffer
}

// convertNetwork returns the N-Quads of the data set in dir, and their highest uid.
func convertNetwork(t *testing.T, dir string) (quads []byte, maxUID int) {
	c := &networkConverter{t: t, dir: dir, uids: map[string]int{}}
	c.convertPersons()
	c.convertJobs()
	c.convertTags()
	c.convertMessages()
	return c.quads.Bytes(), len(c.uids)
}

func (c *networkConverter) convertPersons() {
	persons := c.read("dynamic/person")
	slices.SortFunc(persons, func(a, b []string) int { return compareIDs(a[0], b[0]) })
	places := c.readByID("static/place")
	for _, p := range persons {
		city := places[p[8]]
		c.setValues("person"+p[0], "personId", p[0], "firstName", p[1], "lastName", p[2], "gender", p[3], "birthday", p[4],
			"anniversary", p[4][len("1987-"):], "creationDate", utc(p[5]), "locationIP", p[6], "browserUsed", p[7],
			"cityId", city[0], "cityName", city[1])
		c.link("person"+p[0], "country", "place"+city[4], "")
	}
	for _, p := range c.read("static/place") {
		if p[3] == "country" {
			c.setValues("place"+p[0], "countryName", p[1])
		}
	}
	for _, k := range c.read("dynamic/person_knows_person") {
		since := "(since=" + utc(k[2]) + ")"
		c.link("person"+k[0], "knows", "person"+k[1], since)
		c.link("person"+k[1], "knows", "person"+k[0], since)
	}
}

func (c *networkConverter) convertJobs() {
	companies := c.readByID("static/organisation")
	jobs := c.read("dynamic/person_workAt_organisation")
	slices.SortFunc(jobs, func(a, b []string) int {
		return cmp.Or(compareIDs(a[0], b[0]), cmp.Compare(companies[b[1]][2], companies[a[1]][2]))
	})
	for _, j := range jobs {
		job, company := "job"+j[0]+"-"+j[1], companies[j[1]]
		c.setValues(job, "employer", company[2], "workFrom", j[2])
		c.link(job, "employee", "person"+j[0], "")
		c.link(job, "country", "place"+company[4], "")
	}
}

// convertTags converts the tags that are in use, and the edges to them.
func (c *networkConverter) convertTags() {
	interests := c.read("dynamic/person_hasInterest_tag")
	tagged := append(c.read("dynamic/post_hasTag_tag"), c.read("dynamic/comment_hasTag_tag")...)
	used := map[string]bool{}
	for _, edge := range slices.Concat(interests, tagged) {
		used[edge[1]] = true
	}
	tags := slices.DeleteFunc(c.read("static/tag"), func(tag []string) bool { return !used[tag[0]] })
	slices.SortFunc(tags, func(a, b []string) int { return cmp.Compare(a[1], b[1]) })
	for _, tag := range tags {
		c.setValues("tag"+tag[0], "tagName", tag[1])
	}
	for _, edge := range interests {
		c.link("person"+edge[0], "interest", "tag"+edge[1], "")
	}
	for _, edge := range tagged {
		c.link("message"+edge[0], "hasTag", "tag"+edge[1], "")
	}
}

func (c *networkConverter) convertMessages() {
	for _, f := range c.read("dynamic/forum") {
		c.setValues("forum"+f[0], "forumId", f[0], "forumTitle", f[1])
		c.link("forum"+f[0], "moderator", "person"+f[3], "")
	}
	for _, p := range c.read("dynamic/post") {
		post := "message" + p[0]
		c.setValues(post, "messageId", p[0], "content", cmp.Or(p[1], p[6]), "creationDate", utc(p[2]))
		c.link(post, "creator", "person"+p[8], "")
		c.link(post, "forum", "forum"+p[9], "")
		c.link(post, "country", "place"+p[10], "")
	}
	for _, r := range c.read("dynamic/comment") {
		reply := "message" + r[0]
		c.setValues(reply, "messageId", r[0], "content", r[4], "creationDate", utc(r[1]))
		c.link(reply, "creator", "person"+r[6], "")
		c.link(reply, "country", "place"+r[7], "")
		c.link(reply, "replyOf", "message"+cmp.Or(r[8], r[9]), "")
	}
}

// read returns the rows of a table without the header.
func (c *networkConverter) read(table string) (rows [][]string) {
	text, err := os.ReadFile(filepath.Join(c.dir, "data", table+"_0_0.csv"))
	if err != nil {
		c.t.Fatal(err)
	}
	for line := range strings.Lines(string(text)) {
		rows = append(rows, strings.Split(strings.TrimSuffix(line, "\n"), "|"))
	}
	return rows[1:]
}

func (c *networkConverter) readByID(table string) map[string][]string {
	rows := map[string][]string{}
	for _, row := range c.read(table) {
		rows[row[0]] = row
	}
	return rows
}

// setValues writes pairs of predicate and value.
func (c *networkConverter) setValues(node string, pairs ...string) {
	for pair := range slices.Chunk(pairs, 2) {
		fmt.Fprintf(&c.quads, "<%#x> <%s> %q .\n", c.uid(node), pair[0], pair[1])
	}
}

func (c *networkConverter) link(from, predicate, to, facets string) {
	fmt.Fprintf(&c.quads, "<%#x> <%s> <%#x> %s .\n", c.uid(from), predicate, c.uid(to), facets)
}

func (c *networkConverter) uid(node string) int {
	if c.uids[node] == 0 {
		c.uids[node] = len(c.uids) + 1
	}
	return c.uids[node]
}

// compareIDs compares two decimal numbers.
func compareIDs(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) }

// utc converts a time of the CSV files to RFC 3339.
func utc(text string) string { return strings.Replace(text, "+0000", "Z", 1) }

// networkCase is a query of the benchmark with its expected rows.
type networkCase struct {
	Query  string
	Params struct {
		PersonID, Person1ID, Person2ID, MessageID, WorkFromYear int64
		StartDate, MaxDate, DurationDays, Month                 int64
		CountryName, CountryXName, CountryYName, TagName        string
	}
	Rows []map[string]any
}

// readNetworkCases returns the cases of the data set in dir for which networkQueries has a query.
func readNetworkCases(t *testing.T, dir string) (cases []networkCase) {
	text, err := os.ReadFile(filepath.Join(dir, "cases.jsonl"))
	if err != nil {
		t.Fatal(err)
	}
	for line := range bytes.Lines(bytes.ReplaceAll(text, []byte(`+00:00"`), []byte(`Z"`))) {
		var c networkCase
		if err := json.Unmarshal(line, &c); err != nil {
			t.Fatal(err)
		}
		for _, row := range c.Rows {
			if knows, ok := row["authorKnowsOriginal"].(float64); ok {
				row["authorKnowsOriginal"] = knows == 1
			}
		}
		if networkQueries[c.Query] != "" {
			cases = append(cases, c)
		}
	}
	return cases
}

// variables returns the variables that the query of the case declares.
func (c *networkCase) variables() map[string]string {
	p := c.Params
	day := func(ms, plusDays int64) string {
		return time.UnixMilli(ms).UTC().AddDate(0, 0, int(plusDays)).Format(time.RFC3339Nano)
	}
	all := map[string]any{
		"$person": p.PersonID, "$a": p.Person1ID, "$b": p.Person2ID, "$message": p.MessageID, "$year": p.WorkFromYear,
		"$country": p.CountryName, "$x": p.CountryXName, "$y": p.CountryYName, "$tag": p.TagName,
		"$from": day(p.StartDate, 0), "$to": day(p.StartDate, p.DurationDays), "$until": day(p.MaxDate, 0),
	}
	if p.Month != 0 {
		all["$from"], all["$end"] = fmt.Sprintf("%02d-21", p.Month), fmt.Sprintf("%02d-31", p.Month)
		all["$begin"], all["$to"] = fmt.Sprintf("%02d-01", p.Month%12+1), fmt.Sprintf("%02d-22", p.Month%12+1)
	}
	vars := map[string]string{}
	for name, value := range all {
		if strings.Contains(networkQueries[c.Query], name+":") {
			vars[name] = fmt.Sprint(value)
		}
	}
	return vars
}
