package systest

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"
)

// A rule of @auth starts from the nodes in question, and a first page reads only the first nodes, however many match.
func TestGraphQLCostFollowsResult(t *testing.T) {
	const hotels = 1500
	c := graphQLClient(t, `
		type Hotel @auth(query: {rule: "query { queryHotel { rooms(filter: {open: true}) { id } } }"}) {
			name: String! @id  stars: Int @search  owner: Owner  rooms: [Room]
		}
		interface Place { id: ID!  size: Int }
		type Room implements Place { open: Boolean @search }
		type Owner { name: String! @id  hotels: [Hotel] @hasInverse(field: owner) }`)
	var inputs []string
	for i := range hotels {
		owner := ""
		if i%3 == 0 {
			owner = fmt.Sprintf(`owner: {name: "o%d"}`, i)
		}
		inputs = append(inputs, fmt.Sprintf(`{name: "h%d" stars: %d %s rooms: [{open: %v size: %[1]d}]}`, i, i, owner, i%2 == 0))
	}
	if got := runGraphQL(t, c, "graphql", "mutation { addHotel(input: ["+strings.Join(inputs, ",")+"]) { numUids } }"); strings.Contains(got, "errors") {
		t.Fatal(got)
	}
	for _, step := range []struct {
		query, want string
		most        int
	}{
		{`getHotel(name: "h8") { stars }`, `{"stars":8}`, 10},
		{`getHotel(name: "h9") { stars }`, `null`, 10},
		{`queryHotel(filter: {stars: {gt: 2}}, order: {asc: stars}, first: 2) { stars }`, `[{"stars":4},{"stars":6}]`, 800},
		{`queryHotel(filter: {has: owner}, order: {desc: stars}, first: 1) { stars }`, `[{"stars":1494}]`, 800},
		{`queryHotel(first: 1) @cascade { __typename owner { __typename } }`, `[{"__typename":"Hotel","owner":{"__typename":"Owner"}}]`, 800},
		{`queryPlace(first: 1) { __typename }`, `[{"__typename":"Room"}]`, 200},
		{`queryHotel(filter: {owner: {name: {in: ["o3", "o6"]}}}) { stars }`, `[{"stars":6}]`, 40},
		{`aggregateHotel(filter: {and: {owner: {hotels: {name: {eq: "h12"}}}}}) { count }`, `{"count":1}`, 40},
		{`aggregateHotel { count }`, `{"count":750}`, 4 * hotels},
	} {
		resp, err := http.Post(c.URL+"/graphql", "application/graphql", strings.NewReader("{ x: "+step.query+" }"))
		if err != nil {
			t.Fatal(err)
		}
		var got struct {
			Data       struct{ X json.RawMessage }
			Extensions struct {
				Touched int `json:"touched_uids"`
			}
		}
		err = json.NewDecoder(resp.Body).Decode(&got)
		resp.Body.Close()
		if n := got.Extensions.Touched; err != nil || string(got.Data.X) != step.want || n == 0 || n > step.most {
			t.Errorf("%s: got %s from %d uids, want %s from at most %d; error %v", step.query, got.Data.X, n, step.want, step.most, err)
		}
	}
}
