package systest

import (
	"bytes"
	"context"
	"encoding/json"
	"reflect"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/internal/dataset"
	"dragg/systest/embedded"
)

const networkSchema = `
personId: int @index(int) .
firstName: string .
lastName: string .
gender: string .
birthday: string .
locationIP: string .
browserUsed: string .
cityId: int .
cityName: string .
anniversary: string @index(exact) .
interest: [uid] .
knows: [uid] .
messageId: int @index(int) .
content: string .
creationDate: datetime @index(hour) .
creator: uid @reverse .
replyOf: uid @reverse .
hasTag: [uid] @reverse .
tagName: string @index(exact) .
forum: uid .
forumId: int .
forumTitle: string .
moderator: uid .
country: uid .
countryName: string @index(exact) .
employee: uid @reverse .
employer: string .
workFrom: int @index(int) .
`

// networkQueries contains the queries of the LDBC Social Network Benchmark that a single request can answer. Each returns its rows
// in block q. The benchmark also specifies the order of rows with equal sort values. A query returns such rows in the order of
// their uids. In the test data, uids therefore follow the ids of persons, the names of tags, and the persons and companies of jobs.
//
// The other queries need additional work in the client:
//   - IS2 returns the first post of the thread for each of ten messages. @recurse finds these posts, but not the message of each.
//   - IC1 orders rows by distance, which is a variable, and then by name. An order by a variable has no second key.
//   - IC5 counts the posts of recent members in each forum. Variables contain graph nodes, not pairs of forum and member.
//   - IC7 returns the newest like of each person with its message. max() returns only the time.
//   - IC12 returns each tag of a person once. In a nested block, a tag occurs once for each message.
//   - IC14 returns all shortest paths, ordered by the messages between their persons. numpaths needs their number in advance.
var networkQueries = map[string]string{
	// The profile of a person.
	"IS1": `query q($person: int) {
		q(func: eq(personId, $person)) { firstName lastName birthday locationIP browserUsed cityId gender creationDate }
	}`,
	// The friends of a person, newest first.
	"IS3": `query q($person: int) {
		var(func: eq(personId, $person)) { friend as knows @facets(since as since) }
		q(func: uid(friend), orderdesc: val(since)) { personId firstName lastName friendshipCreationDate: val(since) }
	}`,
	// The content of a message.
	"IS4": `query q($message: int) { q(func: eq(messageId, $message)) { content creationDate } }`,
	// The author of a message.
	"IS5": `query q($message: int) {
		var(func: eq(messageId, $message)) { author as creator }
		q(func: uid(author)) { personId firstName lastName }
	}`,
	// The forum of a message, which is the forum of the first post in the thread.
	"IS6": `query q($message: int) {
		message as var(func: eq(messageId, $message)) @recurse { above as replyOf }
		q(func: uid(message, above)) @filter(has(forum)) @normalize {
			forum {
				forumId: forumId forumTitle: forumTitle
				moderator { moderatorId: personId moderatorFirstName: firstName moderatorLastName: lastName }
			}
		}
	}`,
	// The replies to a message, and whether their authors know its author.
	"IS7": `query q($message: int) {
		var(func: eq(messageId, $message)) { original as creator reply as ~replyOf { author as creator } }
		var(func: uid(author)) { friends as count(knows @filter(uid(original))) known as math(friends > 0) }
		q(func: uid(reply), orderdesc: creationDate) @normalize {
			commentId: messageId content: content creationDate: creationDate
			creator { authorId: personId authorFirstName: firstName authorLastName: lastName authorKnowsOriginal: val(known) }
		}
	}`,
	// The newest messages of friends.
	"IC2": `query q($person: int, $until: string) {
		var(func: eq(personId, $person)) { knows { message as ~creator @filter(le(creationDate, $until)) } }
		q(func: uid(message), orderdesc: creationDate, orderasc: messageId, first: 20) @normalize {
			messageId: messageId content: content creationDate: creationDate
			creator { personId: personId firstName: firstName lastName: lastName }
		}
	}`,
	// Friends, and friends of friends, who posted messages from two countries in which they do not live.
	"IC3": `query q($person: int, $x: string, $y: string, $from: string, $to: string) {
		person as var(func: eq(personId, $person)) { friend as knows { other as knows } }
		x as var(func: eq(countryName, $x))
		y as var(func: eq(countryName, $y))
		var(func: uid(friend, other)) @filter(not uid(person) and not uid_in(country, uid(x, y))) {
			message as ~creator @filter(ge(creationDate, $from) and lt(creationDate, $to))
		}
		var(func: uid(friend, other)) {
			xs as count(~creator @filter(uid(message) and uid_in(country, uid(x))))
			ys as count(~creator @filter(uid(message) and uid_in(country, uid(y))))
			both as math(xs + ys)
		}
		q(func: uid(both), orderdesc: val(xs), first: 20) @filter(gt(val(xs), 0) and gt(val(ys), 0)) {
			personId firstName lastName xCount: val(xs) yCount: val(ys) count: val(both)
		}
	}`,
	// The tags that are new in the posts of friends.
	"IC4": `query q($person: int, $from: string, $to: string) {
		var(func: eq(personId, $person)) { friend as knows }
		var(func: uid(friend)) { post as ~creator @filter(has(forum) and ge(creationDate, $from) and lt(creationDate, $to)) { tag as hasTag } }
		var(func: uid(friend)) { ~creator @filter(has(forum) and lt(creationDate, $from)) { old as hasTag } }
		var(func: uid(tag)) @filter(not uid(old)) { posts as count(~hasTag @filter(uid(post))) }
		q(func: uid(posts), orderdesc: val(posts), first: 10) { tagName postCount: val(posts) }
	}`,
	// The tags that occur together with a given tag in the posts of friends and their friends.
	"IC6": `query q($person: int, $tag: string) {
		person as var(func: eq(personId, $person)) { friend as knows { other as knows } }
		tag as var(func: eq(tagName, $tag))
		var(func: uid(friend, other)) @filter(not uid(person)) {
			post as ~creator @filter(has(forum) and uid_in(hasTag, uid(tag))) { beside as hasTag }
		}
		var(func: uid(beside)) @filter(not uid(tag)) { posts as count(~hasTag @filter(uid(post))) }
		q(func: uid(posts), orderdesc: val(posts), first: 10) { tagName postCount: val(posts) }
	}`,
	// The newest replies to the messages of a person.
	"IC8": `query q($person: int) {
		var(func: eq(personId, $person)) { ~creator { reply as ~replyOf } }
		q(func: uid(reply), orderdesc: creationDate, orderasc: messageId, first: 20) @normalize {
			commentId: messageId content: content commentCreationDate: creationDate
			creator { personId: personId firstName: firstName lastName: lastName }
		}
	}`,
	// The newest messages of friends and their friends.
	"IC9": `query q($person: int, $until: string) {
		person as var(func: eq(personId, $person)) { friend as knows { other as knows } }
		var(func: uid(friend, other)) @filter(not uid(person)) { message as ~creator @filter(lt(creationDate, $until)) }
		q(func: uid(message), orderdesc: creationDate, orderasc: messageId, first: 20) @normalize {
			messageId: messageId content: content creationDate: creationDate
			creator { personId: personId firstName: firstName lastName: lastName }
		}
	}`,
	// Friends of friends with a birthday between the 21st of a month and the 22nd of the next. They are ordered by the number of
	// their posts about the interests of the person, minus the number of other posts.
	"IC10": `query q($person: int, $from: string, $end: string, $begin: string, $to: string) {
		person as var(func: eq(personId, $person)) { tag as interest friend as knows { other as knows } }
		var(func: uid(other)) @filter(not uid(person, friend) and
			(ge(anniversary, $from) and le(anniversary, $end) or ge(anniversary, $begin) and lt(anniversary, $to))) {
			posts as count(~creator @filter(has(forum)))
			common as count(~creator @filter(has(forum) and uid_in(hasTag, uid(tag))))
			score as math(2 * common - posts)
		}
		q(func: uid(score), orderdesc: val(score), first: 10) {
			personId firstName lastName commonInterestScore: val(score) gender cityName
		}
	}`,
	// The earliest jobs of friends and their friends in a country.
	"IC11": `query q($person: int, $country: string, $year: int) {
		person as var(func: eq(personId, $person)) { friend as knows { other as knows } }
		country as var(func: eq(countryName, $country))
		var(func: uid(friend, other)) @filter(not uid(person)) {
			job as ~employee @filter(lt(workFrom, $year) and uid_in(country, uid(country)))
		}
		q(func: uid(job), orderasc: workFrom, first: 10) @normalize {
			organizationName: employer workFromYear: workFrom
			employee { personId: personId firstName: firstName lastName: lastName }
		}
	}`,
	// The number of friendships on the shortest path between two persons, or -1 if no path exists.
	"IC13": `query q($a: int, $b: int) {
		a as var(func: eq(personId, $a))
		b as var(func: eq(personId, $b))
		way as shortest(from: uid(a), to: uid(b)) { knows }
		var(func: uid(way)) { persons as count(uid) }
		q() { shortestPathLength: math(persons - 1) }
	}`,
}

// The queries of the LDBC Social Network Benchmark return the expected rows. The rows for the small data set were computed by
// another database.
func TestSocialNetwork(t *testing.T) {
	t.Parallel()
	dir := dataset.Require(t, "snb")
	data, maxUID := convertNetwork(t, dir)
	d := embedded.ForTest(t)
	ctx := context.Background()
	if err := d.Executor().Alter(ctx, access.System(0), &api.Operation{Schema: networkSchema}); err != nil {
		t.Fatal(err)
	}
	if _, err := d.Lease(ctx, uint64(maxUID)); err != nil {
		t.Fatal(err)
	}
	for len(data) > 0 {
		n := bytes.LastIndexByte(data[:min(1<<20, len(data))], '\n') + 1
		if _, err := d.Executor().Execute(ctx, access.System(0), &api.Request{CommitNow: true, Mutations: []*api.Mutation{{SetNquads: data[:n]}}}, txn.Options{}); err != nil {
			t.Fatal(err)
		}
		data = data[n:]
	}
	asked := map[string]int{}
	for _, q := range readNetworkCases(t, dir) {
		vars := q.variables()
		resp, err := d.Executor().Execute(ctx, access.System(0), &api.Request{Query: networkQueries[q.Query], Vars: vars, ReadOnly: true}, txn.Options{})
		if err != nil {
			t.Fatalf("%s %v: %v", q.Query, vars, err)
		}
		var response struct{ Q []map[string]any }
		if err := json.Unmarshal(resp.Json, &response); err != nil {
			t.Fatal(err)
		}
		if asked[q.Query]++; len(response.Q)+len(q.Rows) > 0 && !reflect.DeepEqual(response.Q, q.Rows) {
			t.Errorf("%s %v:\n%v\nwant\n%v", q.Query, vars, response.Q, q.Rows)
		}
	}
	if len(asked) != len(networkQueries) {
		t.Errorf("only these queries were tested: %v", asked)
	}
}
