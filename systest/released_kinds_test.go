//go:build systest

package systest

import (
	"fmt"
	"net/http"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/dgraph-io/dgo/v250/protos/api"
)

// The releases that introduced kinds of stored things.
const (
	firstRelease  = "e77279f"
	secondRelease = "a988e687"
	thirdRelease  = "08dd9995"
)

// storedKind is a kind of thing that a cluster stores.
type storedKind struct {
	name     string
	since    string // the first release that has it
	inBackup bool
	write    func(c *releasedCluster)
	// read returns a text that must be the same before and after an upgrade. It contains each of want.
	read func(c *releasedCluster) string
	want []string
}

// storedKinds lists all kinds in the order in which they are written. After a release, add the kinds that it introduced.
var storedKinds = []storedKind{
	{
		name: "values", since: firstRelease, inBackup: true,
		write: func(c *releasedCluster) {
			c.alter("groot", releasedSchema)
			c.mutate("groot", "set {"+releasedValues+"}")
		},
		read: queryAs("groot", `{
			q(func: uid(1)) { uid dgraph.type name@* plain age height wealth alive born home area tags @facets rank checkpwd(secret, "sesame") }
			edges(func: uid(1, 2)) { friend @facets { uid } ~friend @facets { uid } best { uid } count(friend) }
			types(func: type(Person)) { expand(_all_) }
		}`),
		want: []string{`"name@de":"Änne"`, `"checkpwd(secret)":true`, `"friend|since"`, `"~friend"`, `"Polygon"`, `1.23456789012345678905e+19`},
	},
	{
		name: "schema", since: firstRelease, inBackup: true,
		read: queryAs("groot", `schema(pred: [name, email, plain, age, height, wealth, alive, born, home, tags, secret, friend, best, rank, v]) {}`),
		want: []string{`"unique":true`, `"no_conflict":true`, `"trigram"`, `"reverse":true`},
	},
	{
		name: "indexes", since: firstRelease, inBackup: true,
		read: findEach(
			`eq(name, "Ann Lee")`, `eq(name@de, "Änne")`, `anyofterms(name, "lee")`, `alloftext(story, "running dog")`,
			`anyoftext(story@de, "Hund")`, `regexp(name, /nn Le/)`, `ngram(story, "dogs run")`, `eq(email, "ann@example.com")`,
			`eq(digest, "abc")`, `eq(tags, "a")`, `gt(age, 40)`, `gt(height, 1.7)`, `gt(wealth, 1000)`, `eq(alive, true)`,
			`lt(born, "1990")`, `eq(month, "1980-02-03")`, `eq(day, "1980-02-03")`, `eq(hour, "1980-02-03T04:00:00Z")`,
			`near(home, [13.4, 52.5], 1000)`, `contains(area, [1, 1])`, `eq(count(friend), 2)`, `eq(count(tags), 2)`,
		),
	},
	{
		name: "a list in several parts", since: firstRelease, inBackup: true,
		write: func(c *releasedCluster) {
			var edges []byte
			for i := range 5000 {
				edges = fmt.Appendf(edges, "<0x1> <many> <%#x> (note=\"%0200d\") .\n", 1000+i, i)
			}
			client, ctx := c.connectAsRoot()
			if _, err := client.Query(ctx, &api.Request{Mutations: []*api.Mutation{{SetNquads: edges}}, CommitNow: true}); err != nil {
				c.t.Fatal(err)
			}
			c.operate("cluster", "move", "many", c.otherGroup("many")) // a move divides the list, without waiting for a rollup
		},
		read: queryAs("groot", `{ q(func: uid(1)) { count(many) many(offset: 4998) @facets { uid } } }`),
		want: []string{`"count(many)":5000`, `04999"`},
	},
	{
		name: "ranked text and CRDTs", since: secondRelease, inBackup: true,
		write: func(c *releasedCluster) {
			c.alter("groot", "text: string @index(search) .\n"+crdtSchema)
			c.mutate("groot", `set {
				<0x1> <text> "pumps and filters" .
				<0x2> <text> "a filter for a filter" .
				<0x1> <likes> "3" .
				<0x1> <views> "4" .
				<0x1> <labels> "x" .
			}`)
		},
		read: func(c *releasedCluster) string {
			return c.query("groot", `{ q(func: search(text, 2, "filter")) { uid score() likes views labels } }`) +
				c.query("groot", `schema(pred: [likes, views, labels]) {}`)
		},
		want: []string{`"score"`, `"likes":3`, `"labels":["x"]`, "gcounter"},
	},
	{
		name: "GraphQL schema", since: secondRelease, inBackup: true,
		write: func(c *releasedCluster) {
			c.post("groot", "/admin/schema", "text/plain", `type Book { id: ID! title: String! @search(by: [term]) }`)
			c.graphQL("/graphql", `mutation { addBook(input: [{title: "Tides"}]) { numUids } }`)
		},
		read: func(c *releasedCluster) string {
			return c.graphQL("/graphql", `{ queryBook(filter: {title: {anyofterms: "tides"}}) { id title } }`)
		},
		want: []string{"Tides"},
	},
	{
		name: "users, groups and permissions", since: secondRelease, inBackup: true,
		write: func(c *releasedCluster) {
			c.graphQL("/admin", `mutation {
				addGroup(input: [{name: "staff", rules: [{predicate: "age", permission: 4}]}]) { group { name } }
				addUser(input: [{name: "rita", password: "`+rootPassword+`", groups: [{name: "staff"}]}]) { user { name } }
			}`)
		},
		read: queryAs("rita", `{ q(func: uid(1)) { age height } }`),
		want: []string{`{"q":[{"age":44}]}`},
	},
	{
		name: "rules for graph nodes, and limits", since: secondRelease, inBackup: true,
		write: func(c *releasedCluster) {
			c.operate("access", "rule", "set", "staff", "Person", "gt(age, 40)")
			c.operate("access", "limit", "set", "staff", "--query-edges", "123456")
		},
		read: func(c *releasedCluster) string {
			return c.query("rita", `{ q(func: has(age)) { age } }`) + fields(c.operate("access", "limit", "list", "--json"), "group|query_edges")
		},
		want: []string{`{"q":[{"age":44}]}`, "123456"},
	},
	{
		name: "token of a program", since: secondRelease,
		write: func(c *releasedCluster) {
			c.tokens["program"] = strings.TrimSpace(c.operate("access", "add-program", "reports", "--groups", "staff"))
		},
		read: queryAs("program", `{ q(func: has(age)) { age } }`),
		want: []string{`{"q":[{"age":44}]}`},
	},
	{
		name: "namespace", since: secondRelease, inBackup: true,
		write: func(c *releasedCluster) {
			c.graphQL("/admin", `mutation { addNamespace(input: {password: "`+rootPassword+`"}) { namespaceId } }`)
			c.alter("groot@1", "name: string @index(hash) .")
			c.mutate("groot@1", `set { _:t <name> "tenant" . }`)
		},
		read: queryAs("groot@1", `{ q(func: eq(name, "tenant")) { uid name } all(func: has(name)) { count(uid) } }`),
		want: []string{`"name":"tenant"`, `"count":1`},
	},
	{
		name: "moved tablet", since: firstRelease,
		write: func(c *releasedCluster) { c.operate("cluster", "move", "friend", c.otherGroup("friend")) },
		read:  func(c *releasedCluster) string { return c.groupsOf("friend") },
		want:  []string{"friend in"},
	},
	{
		name: "split tablet", since: secondRelease,
		write: func(c *releasedCluster) { c.operate("cluster", "split", "age", "0x2", c.otherGroup("age")) },
		read:  func(c *releasedCluster) string { return c.groupsOf("age") },
		want:  []string{"in 1", "in 2"},
	},
	{
		name: "joined and pinned tablets", since: thirdRelease,
		write: func(c *releasedCluster) {
			c.alter("groot", "joined: int @index(int) .")
			c.mutate("groot", "set {\n<0x1> <joined> \"1\" .\n<0x2> <joined> \"2\" .\n}")
			c.operate("cluster", "split", "joined", "0x2", c.otherGroup("joined"))
			c.operate("cluster", "join", "joined")
			c.operate("cluster", "pin", "joined", strings.Fields(c.groupsOf("joined"))[2])
		},
		read: func(c *releasedCluster) string {
			return c.groupsOf("joined") + fields(c.operate("cluster", "tablets", "--json"), "pinned_to") +
				c.query("groot", `{ q(func: ge(joined, 1)) { joined } }`)
		},
		want: []string{"pinned_to", `{"q":[{"joined":1},{"joined":2}]}`},
	},
	{
		name: "precise indexes of floats, and values from before a change of their type", since: thirdRelease, inBackup: true,
		write: func(c *releasedCluster) {
			c.alter("groot", "ratio: float @index(float) @upsert .\ndebt: bigfloat @index(bigfloat) .\nsizes: int .")
			c.mutate("groot", `set {
				<0x1> <ratio> "-0.25" .
				<0x2> <ratio> "-0.75" .
				<0x1> <debt> "-0.25" .
				<0x2> <debt> "-0.75" .
				<0x1> <sizes> "4" .
			}`)
			c.alter("groot", "sizes: [float] .")
			c.mutate("groot", "set {\n<0x1> <sizes> \"4\" .\n<0x1> <sizes> \"4.5\" .\n}")
		},
		read: func(c *releasedCluster) string {
			return findEach(`eq(ratio, -0.25)`, `gt(ratio, -0.5)`, `gt(debt, -0.5)`)(c) + c.query("groot", `{ q(func: uid(1)) { count(sizes) } }`)
		},
		want: []string{`"count(sizes)":2`},
	},
	{
		name: "owned nodes and unique fields", since: thirdRelease, inBackup: true,
		write: func(c *releasedCluster) {
			c.alter("groot", "room: int @index(int) .\nnight: int .\nnotes: [uid] @owns .\ntype Booking @unique(room, night) {\nroom\nnight\nnotes\n}")
			c.mutate("groot", `set {
				<0x10> <dgraph.type> "Booking" .
				<0x10> <room> "1" .
				<0x10> <night> "2" .
				<0x11> <dgraph.type> "Booking" .
				<0x11> <notes> <0x12> .
				<0x12> <room> "9" .
			}`)
		},
		read: func(c *releasedCluster) string {
			duplicate := c.request(http.MethodPost, c.Alphas[0].HTTP()+"/mutate?commitNow=true", "application/json", c.token("groot"),
				`{"set": {"dgraph.type": "Booking", "room": 1, "night": 2}}`)
			return fmt.Sprint("refused: ", strings.Contains(duplicate, "duplicate"),
				c.query("groot", `{ q(func: has(room)) { uid } }`), c.query("groot", `schema(pred: [notes]) {}`))
		},
		want: []string{"refused: true", `{"q":[{"uid":"0x10"},{"uid":"0x12"}]}`, `"owns":true`},
	},
	{
		name: "uids in the range of a site", since: thirdRelease, inBackup: true,
		write: func(c *releasedCluster) {
			c.runAsRoot("live", "--files", c.writeFile("site.rdf", `<0x70000000000005> <origin> "site 7" .`))
		},
		read: func(c *releasedCluster) string {
			c.mutate("groot", `set { <0x70000000000004> <origin> "reserved" . }`)
			return c.query("groot", `{ q(func: has(origin)) { uid origin } }`)
		},
		want: []string{`{"uid":"0x70000000000005","origin":"site 7"}`},
	},
	{
		name: "policy of rebalancing", since: firstRelease,
		write: func(c *releasedCluster) { c.operate("cluster", "rebalance", "policy", "--off", "--interval", "77m") },
		read: func(c *releasedCluster) string {
			return fields(c.operate("cluster", "rebalance", "policy", "--json"), "off|interval_ms")
		},
		want: []string{"true", "4620000"},
	},
	{
		name: "followers, feeds and schedules", since: secondRelease,
		write: func(c *releasedCluster) {
			c.runAsRoot("changes", "--follower", "shop")
			c.operate("feed", "add", "ages", "--to", "file://"+filepath.Join(c.dir, "feed"), "--predicates", "age")
			c.operate("backup", "schedule", "add", "daily", "--to", filepath.Join(c.dir, "daily"), "--every", "24h")
		},
		read: func(c *releasedCluster) string {
			return fields(c.operate("changes", "followers", "--json")+c.operate("feed", "list", "--json")+
				c.operate("backup", "schedule", "list", "--json"), "name|to|every")
		},
		want: []string{`"shop"`, `"ages"`, `"daily"`},
	},
	{
		name: "deletions and a later index", since: firstRelease, inBackup: true,
		write: func(c *releasedCluster) {
			c.mutate("groot", "set {\n<0x4> <later> \"kept\" .\n<0x5> <later> \"deleted\" .\n<0x4> <dropped> \"x\" .\n}")
			c.mutate("groot", "delete { <0x5> <later> * . }")
			c.alter("groot", `{"drop_attr": "dropped"}`)
			c.alter("groot", "later: string @index(exact) .")
		},
		read: queryAs("groot", `{ q(func: ge(later, "a")) { later dropped } }`),
		want: []string{`{"q":[{"later":"kept"}]}`},
	},
}

const releasedSchema = `
	name: string @index(exact, term, trigram) @lang .
	story: string @index(fulltext, ngram) @lang .
	email: string @index(hash) @unique @upsert .
	digest: string @index(sha256) .
	plain: default .
	age: int @index(int) .
	height: float @index(float) .
	wealth: bigfloat @index(bigfloat) .
	alive: bool @index(bool) .
	born: datetime @index(year) .
	month: datetime @index(month) .
	day: datetime @index(day) .
	hour: datetime @index(hour) .
	home: geo @index(geo) .
	area: geo @index(geo) .
	tags: [string] @index(exact) @count .
	rank: [int] @noconflict .
	secret: password .
	v: float32vector @index(hnsw(metric: "cosine")) .
	friend: [uid] @reverse @count .
	best: uid .
	type Person {
		name
		age
		v
	}
`

const crdtSchema = `
	likes: int @crdt(counter) .
	views: int @crdt(gcounter) .
	labels: [string] @crdt(orset) .
`

const releasedValues = `
	<0x1> <dgraph.type> "Person" .
	<0x1> <name> "Ann Lee" .
	<0x1> <name> "Änne"@de .
	<0x1> <story> "The dogs run home" .
	<0x1> <story> "Die Hunde laufen"@de .
	<0x1> <email> "ann@example.com" .
	<0x1> <digest> "abc" .
	<0x1> <plain> "anything" .
	<0x1> <age> "44" .
	<0x1> <height> "1.75" .
	<0x1> <wealth> "12345678901234567890.5" .
	<0x1> <alive> "true" .
	<0x1> <born> "1980-02-03T04:05:06.789+02:00" .
	<0x1> <month> "1980-02-03" .
	<0x1> <day> "1980-02-03" .
	<0x1> <hour> "1980-02-03T04:00:00Z" .
	<0x1> <home> "{\"type\":\"Point\",\"coordinates\":[13.4,52.5]}"^^<geo:geojson> .
	<0x1> <area> "{\"type\":\"Polygon\",\"coordinates\":[[[0,0],[2,0],[2,2],[0,2],[0,0]]]}"^^<geo:geojson> .
	<0x1> <tags> "a" (by="bob") .
	<0x1> <tags> "b" .
	<0x1> <rank> "-7" .
	<0x1> <secret> "sesame" .
	<0x1> <v> "[1, 0]" .
	<0x1> <friend> <0x2> (since=2020-01-02T03:04:05Z, close=true, weight=0.5, times=3, how="school") .
	<0x1> <friend> <0x3> .
	<0x1> <best> <0x2> .
	<0x2> <dgraph.type> "Person" .
	<0x2> <name> "Bob" .
	<0x2> <age> "20" .
	<0x2> <v> "[0, 1]" .
`

func queryAs(user, query string) func(*releasedCluster) string {
	return func(c *releasedCluster) string { return c.query(user, query) }
}

// findEach returns a function that checks that each of the DQL functions finds the graph node 0x1, and no other.
func findEach(functions ...string) func(*releasedCluster) string {
	return func(c *releasedCluster) string {
		for _, f := range functions {
			if got := c.query("groot", "{ q(func: "+f+") { uid } }"); got != `{"q":[{"uid":"0x1"}]}` {
				c.t.Errorf("%s returns %s in %s", f, got, c.Alphas[0].Bin)
			}
		}
		return ""
	}
}

// fields returns the JSON fields whose names match a pattern. Other fields may change with time, or be new in a program.
func fields(text, names string) string {
	return strings.Join(regexp.MustCompile(`"(`+names+`)": *[^,\n}]*`).FindAllString(text, -1), "\n")
}

// groupsOf returns a line such as "age in 2" for each tablet of a predicate.
func (c *releasedCluster) groupsOf(predicate string) (lines string) {
	var list struct {
		Tablets []struct {
			Predicate string
			Group     int
		}
	}
	c.decode(c.operate("cluster", "tablets", "--json"), &list)
	for _, tablet := range list.Tablets {
		if name, _, _ := strings.Cut(tablet.Predicate, "@"); name == predicate {
			lines += fmt.Sprintf("%s in %d\n", tablet.Predicate, tablet.Group)
		}
	}
	return lines
}

// otherGroup returns the one of two groups that does not store a predicate.
func (c *releasedCluster) otherGroup(predicate string) string {
	if strings.HasSuffix(c.groupsOf(predicate), "in 1\n") {
		return "2"
	}
	return "1"
}
