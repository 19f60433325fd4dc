package systest

import (
	"bufio"
	"context"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"dragg/internal/await"
	"dragg/systest/golden"
)

// subscribeGraphQL begins a subscription. header has the lines "header NAME: VALUE". next returns the next response, or "" after the
// last one.
func subscribeGraphQL(t *testing.T, to target, header, document string) (next func() string) {
	t.Helper()
	ctx, stop := context.WithTimeout(t.Context(), await.Limit)
	t.Cleanup(stop)
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, to.http+"/graphql?query="+url.QueryEscape(document), nil)
	if err != nil {
		t.Fatal(err)
	}
	r.Header.Set("Accept", "text/event-stream")
	for line := range strings.Lines(header) {
		name, value, _ := strings.Cut(strings.TrimPrefix(strings.TrimSpace(line), "header "), ": ")
		r.Header.Set(name, value)
	}
	resp, err := http.DefaultClient.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { resp.Body.Close() })
	lines := bufio.NewScanner(resp.Body)
	return func() string {
		for lines.Scan() {
			if data, ok := strings.CutPrefix(lines.Text(), "data: "); ok {
				return data
			}
		}
		return ""
	}
}

// A subscription ends with its own token. Equal subscriptions with other tokens of the same user continue.
func TestSubscriptionEndsWithItsToken(t *testing.T) {
	t.Parallel() // the test mostly waits
	to := startWithAccess(t)
	c, groot := &golden.GraphQL{URL: to.http}, graphQLLogin(t, to.http, "groot", "password", 0)
	schema := `type Boat @withSubscription { name: String! }
# Dgraph.Authorization {"VerificationKey":"key","Header":"X-Harbour","Namespace":"claims","Algo":"HS256"}`
	if got := runGraphQL(t, c, "admin", fmt.Sprintf("%smutation { updateGQLSchema(input: {set: {schema: %q}}) { gqlSchema { schema } } }",
		groot, schema)); strings.Contains(got, "errors") {
		t.Fatal(got)
	}
	until := func(end time.Time) string {
		token, err := jwt.NewWithClaims(jwt.SigningMethodHS256, jwt.MapClaims{"exp": end.Unix()}).SignedString([]byte("key"))
		if err != nil {
			t.Fatal(err)
		}
		return "header X-Harbour: " + token + "\n"
	}
	count := func(header string) func() string {
		next := subscribeGraphQL(t, to, header, `subscription { aggregateBoat { count } }`)
		if got := next(); !strings.Contains(got, "count") {
			t.Fatal(got)
		}
		return next
	}
	expect := func(name, got, want string) {
		t.Helper()
		if !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %s", name, got, want)
		}
	}
	long := count(groot + until(time.Now().Add(time.Hour)))
	short := count(groot + until(time.Now().Add(2*time.Second)))
	expect("short token", short(), "the token has expired")

	expect("new password", runGraphQL(t, c, "admin", groot+`mutation { updateUser(input: {filter: {name: {eq: "groot"}}, set: {password: "password"}}) {
		user { name } } }`), "groot")
	groot = graphQLLogin(t, to.http, "groot", "password", 0)
	renewed := count(groot + until(time.Now().Add(time.Hour)))
	expect("mutation", runGraphQL(t, c, "graphql", groot+`mutation { addBoat(input: [{name: "Ada"}]) { numUids } }`), `"numUids":1`)
	expect("token from before the new password", long(), "the password has changed")
	expect("token of the new password", renewed(), `"count":1`)
}
