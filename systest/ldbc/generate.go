package ldbc

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"time"
)

// The sizes that do not depend on the number of people, as in LDBC's data.
const (
	countries, cities, companies, universities = 111, 1343, 1575, 6380
	tagClasses, tags                           = 71, 16_080
	firstNames                                 = 400
)

// The mean numbers for each person or forum, as in LDBC's data with about a million nodes.
const (
	friendships, interests, forumsPerPerson = 13, 23, 9
	membersPerForum, postsPerForum          = 13, 10
)

const day = int64(24 * time.Hour / time.Millisecond)

var firstDay = time.Date(2010, 1, 1, 0, 0, 0, 0, time.UTC).UnixMilli()

// generator generates a network. Its lists contain the numbers of nodes.
type generator struct {
	*Network
	*rand.Rand
	countries, cities, tags, people []int
	country                         map[int]int   // of each city and person
	friends                         map[int][]int // of each person
}

// Generate returns a network with about 250 nodes for each person, and always the same one. Few people have many friends, and these write
// and receive most messages. Few tags are frequent. Unlike in LDBC's data, friends have nothing else in common.
func Generate(people int) *Network {
	g := &generator{Network: &Network{}, Rand: rand.New(rand.NewPCG(1, 2)), country: map[int]int{}, friends: map[int][]int{}}
	employers, schools := g.addStatic()
	for range people {
		g.addPerson(employers, schools)
	}
	for range people * friendships {
		a, b := g.skewed(g.people, 2), g.skewed(g.people, 2)
		if a != b && !slices.Contains(g.friends[a], b) {
			g.friends[a], g.friends[b] = append(g.friends[a], b), append(g.friends[b], a)
			g.connect(a, "KNOWS", b, g.time())
		}
	}
	for range people * forumsPerPerson {
		g.addForum(g.skewed(g.people, 1.5))
	}
	return g.Network
}

// skewed returns an element. The higher the exponent above 1, the more often it is one of the first.
func (g *generator) skewed(list []int, exponent float64) int {
	return list[int(math.Pow(g.Float64(), exponent)*float64(len(list)))]
}

// some returns distinct elements, whose number has the given mean.
func (g *generator) some(list []int, mean, exponent float64) (chosen []int) {
	for n := int(g.ExpFloat64()*mean + 0.5); n > 0 && len(list) > 0; n-- {
		if element := g.skewed(list, exponent); !slices.Contains(chosen, element) {
			chosen = append(chosen, element)
		}
	}
	return chosen
}

func (g *generator) time() int64 { return firstDay + g.Int64N(3*365*day) }

// add adds a node whose id is its number.
func (g *generator) add(label string, values ...any) int {
	return g.addNode(label, append([]any{int64(g.Nodes)}, values...)...)
}

// addNamed adds nodes with names such as Tag0, and gives each a relationship to one of some parents.
func (g *generator) addNamed(label string, n int, typ string, parents []int) (list []int) {
	for i := range n {
		node := g.add(label, fmt.Sprint(label, i))
		if len(parents) > 0 {
			parent := g.skewed(parents, 2)
			g.connect(node, typ, parent)
			g.country[node] = parent
		}
		list = append(list, node)
	}
	return list
}

func (g *generator) addStatic() (employers, schools []int) {
	g.countries = g.addNamed("Country", countries, "IS_PART_OF", g.addNamed("Continent", 6, "", nil))
	g.cities = g.addNamed("City", cities, "IS_PART_OF", g.countries)
	classes := g.addNamed("TagClass", tagClasses, "", nil)
	for i := 1; i < len(classes); i++ {
		g.connect(classes[i], "IS_SUBCLASS_OF", classes[(i-1)/4])
	}
	g.tags = g.addNamed("Tag", tags, "HAS_TYPE", classes)
	return g.addNamed("Company", companies, "IS_LOCATED_IN", g.countries), g.addNamed("University", universities, "IS_LOCATED_IN", g.cities)
}

func (g *generator) address() string {
	return fmt.Sprintf("10.%d.%d.%d", g.IntN(256), g.IntN(256), g.IntN(256))
}

func (g *generator) browser() string {
	return []string{"Firefox", "Chrome", "Safari", "Opera"}[g.IntN(4)]
}

func (g *generator) addPerson(employers, schools []int) {
	name, birthday := fmt.Sprint("First", g.IntN(firstNames)), (3650+g.Int64N(3650))*day
	gender := []string{"female", "male"}[g.IntN(2)]
	p := g.add("Person", name, fmt.Sprint("Last", g.IntN(1000)), gender, birthday, g.time(), g.address(), g.browser(), nil, nil)
	city := g.skewed(g.cities, 1)
	g.people, g.country[p] = append(g.people, p), g.country[city]
	g.connect(p, "IS_LOCATED_IN", city)
	g.connect(p, "STUDY_AT", g.skewed(schools, 1), 2000+g.Int64N(12))
	for _, company := range g.some(employers, 2, 1) {
		g.connect(p, "WORK_AT", company, 2000+g.Int64N(12))
	}
	for _, tag := range g.some(g.tags, interests, 3) {
		g.connect(p, "HAS_INTEREST", tag)
	}
}

func (g *generator) addForum(moderator int) {
	forum := g.add("Forum", fmt.Sprint("Forum", g.Nodes), g.time())
	g.connect(forum, "HAS_MODERATOR", moderator)
	g.addTags(forum, 3)
	members := g.some(g.friends[moderator], 1.5*membersPerForum, 1)
	for _, member := range members {
		g.connect(forum, "HAS_MEMBER", member, g.time())
	}
	members = append([]int{moderator}, members...)
	for range int(g.ExpFloat64()*postsPerForum + 0.5) {
		created := g.time()
		thread := []int{g.addMessage("Post", g.skewed(members, 4), created, members)}
		g.connect(forum, "CONTAINER_OF", thread[0])
		for range int(g.ExpFloat64()*1.7 + 0.5) {
			created += 1 + g.Int64N(day)
			comment := g.addMessage("Comment", g.skewed(members, 1), created, members)
			g.connect(comment, "REPLY_OF", g.skewed(thread, 1.5))
			thread = append(thread, comment)
		}
	}
}

func (g *generator) addTags(node int, mean float64) {
	for _, tag := range g.some(g.tags, mean, 3) {
		g.connect(node, "HAS_TAG", tag)
	}
}

func (g *generator) addMessage(label string, creator int, created int64, readers []int) int {
	content := fmt.Sprint(strings.Repeat("about this and that ", g.IntN(4)), "message ", g.Nodes)
	values := []any{created, g.address(), g.browser(), content, int64(len(content))}
	if label == "Post" {
		values = append(values, nil)
	}
	message, country := g.add(label, values...), g.country[creator]
	if g.IntN(20) == 0 {
		country = g.skewed(g.countries, 1)
	}
	g.connect(message, "HAS_CREATOR", creator)
	g.connect(message, "IS_LOCATED_IN", country)
	g.addTags(message, 1)
	for _, reader := range g.some(readers, 0.7, 1) {
		g.connect(reader, "LIKES", message, created+1+g.Int64N(7*day))
	}
	return message
}

// Parameters returns the i-th set of parameters for a generated network. It contains those of all queries. Like LDBC's, they name
// typical people: those from the middle of the order by the number of friends.
func (n *Network) Parameters(i int) map[string]any {
	r := rand.New(rand.NewPCG(3, uint64(i)))
	people, messages := n.Table("Person").Rows, n.Table([]string{"Post", "Comment"}[i%2]).Rows
	person := func() any { return people[len(people)*2/5+r.IntN(len(people)/5)].Values[0] }
	date, country := firstDay+(365+r.Int64N(500))*day, r.IntN(10)
	p := map[string]any{
		"personId": person(), "person1Id": person(), "person2Id": person(), "messageId": messages[r.IntN(len(messages))].Values[0],
		"firstName": fmt.Sprint("First", r.IntN(firstNames)), "month": 1 + r.IntN(12), "workFromYear": 2004 + r.IntN(8),
		"startDate": date, "endDate": date + 40*day, "maxDate": date, "minDate": firstDay + (1000+r.Int64N(50))*day,
		"countryName": fmt.Sprint("Country", country), "countryXName": fmt.Sprint("Country", 10+country),
		"countryYName": fmt.Sprint("Country", 20+country),
		"tagName":      fmt.Sprint("Tag", 10+r.IntN(100)), "tagClassName": fmt.Sprint("TagClass", 5+r.IntN(20)),
	}
	for p["person1Id"] == p["person2Id"] {
		p["person2Id"] = person()
	}
	return p
}
