package access

import (
	"context"
	"fmt"
	"log/slog"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/internal/tokens"
	"dragg/protos/pb"
	"dragg/query/task"
	"dragg/schema"
)

func testKeys() []*pb.SigningKey {
	return []*pb.SigningKey{{Id: 1, Secret: []byte(strings.Repeat("a", 32))}, {Id: 2, Secret: []byte(strings.Repeat("b", 32))}}
}

// A token is valid until its end, for its purpose, and with the key that signed it.
func TestTokens(t *testing.T) {
	now, keys := time.Now(), testKeys()
	pair, err := issueTokens(keys, &User{Name: "zoe", Groups: []string{"ops"}}, 7, now, time.Hour)
	if err != nil {
		t.Fatal(err)
	}
	c, err := tokens.Parse(keys, pair.Access, tokens.UseAccess, now)
	if err != nil || c.User != "zoe" || c.IssuedTs != 7 || len(*c.Groups) != 1 {
		t.Errorf("claims %+v, %v", c, err)
	}
	unsigned, err := jwt.NewWithClaims(jwt.SigningMethodNone, c).SignedString(jwt.UnsafeAllowNoneSignatureType)
	if err != nil {
		t.Fatal(err)
	}
	for name, x := range map[string]struct {
		keys           []*pb.SigningKey
		token, purpose string
		at             time.Time
		want           string
	}{
		"expired":         {keys, pair.Access, tokens.UseAccess, now.Add(2 * time.Hour), "unable to parse jwt token: token has invalid claims: Token is expired"},
		"refresh token":   {keys, pair.Refresh, tokens.UseAccess, now, "another purpose than access"},
		"access token":    {keys, pair.Access, tokens.UseRefresh, now, "another purpose than refresh"},
		"unknown key":     {keys[:1], pair.Access, tokens.UseAccess, now, "signing key is unknown"},
		"other secret":    {[]*pb.SigningKey{{Id: 2, Secret: keys[0].Secret}}, pair.Access, tokens.UseAccess, now, "signature is invalid"},
		"changed":         {keys, pair.Access[:len(pair.Access)-3] + "AAA", tokens.UseAccess, now, "unable to parse jwt token"},
		"without signing": {keys, unsigned, tokens.UseAccess, now, "unable to parse jwt token"},
		"too long":        {keys, strings.Repeat("x", (64<<10)+1), tokens.UseAccess, now, "too long"},
	} {
		if _, err := tokens.Parse(x.keys, x.token, x.purpose, x.at); fault.ClassOf(err) != fault.Unauthenticated || !strings.Contains(err.Error(), x.want) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// FuzzToken checks that no text except an issued token is accepted.
func FuzzToken(f *testing.F) {
	keys := testKeys()
	pair, err := issueTokens(keys, &User{Name: "zoe"}, 7, time.Now(), time.Hour)
	if err != nil {
		f.Fatal(err)
	}
	f.Add(pair.Access)
	f.Add("a.b.c")
	f.Add("eyJhbGciOiJub25lIn0.eyJ1c2VyaWQiOiJncm9vdCJ9.")
	f.Fuzz(func(t *testing.T, token string) {
		if _, err := tokens.Parse(keys, token, tokens.UseAccess, time.Now()); err == nil && token != pair.Access {
			c, _ := tokens.Parse(keys, token, tokens.UseAccess, time.Now())
			if c.User != "zoe" { // a token may have several valid encodings of its signature
				t.Errorf("accepted %q", token)
			}
		}
	})
}

// Logins are delayed after five failures, at most by a minute, and only for the same user and host.
func TestDelays(t *testing.T) {
	d, now := delays{failures: map[attempt]failures{}}, time.Now()
	begin := func(a attempt, now time.Time) time.Duration {
		wait, err := d.begin(a, now)
		if err != nil {
			t.Fatal(err)
		}
		if wait > 0 {
			if _, err := d.begin(a, now); fault.ClassOf(err) != fault.Exhausted {
				t.Errorf("a second login waits: %v", err)
			}
			d.endWait(a)
		}
		return wait
	}
	a := attempt{0, "zoe", "10.0.0.1"}
	var got []time.Duration
	for range 14 {
		got = append(got, begin(a, now))
	}
	if got[4] != 0 || got[5] != time.Second || got[6] != 2*time.Second || got[13] != maxDelay {
		t.Errorf("delays %v", got)
	}
	if other := begin(attempt{0, "zoe", "10.0.0.2"}, now); other != 0 {
		t.Errorf("another host waits for %v", other)
	}
	if later := begin(a, now.Add(time.Hour)); later != 0 {
		t.Errorf("after an hour, a login waits for %v", later)
	}
	if d.succeeded(a); begin(a, now) != 0 {
		t.Error("a login after a successful one waits")
	}
}

// Logins are also delayed if many others have failed before, and if an IPv6 client uses another address of its network each time.
func TestDelaysCannotBeAvoided(t *testing.T) {
	d, now := delays{failures: map[attempt]failures{}}, time.Now()
	for i := range maxAttempts {
		d.failures[attempt{user: strconv.Itoa(i)}] = failures{count: freeFailures, last: now}
	}
	wait := time.Duration(0)
	for i := range freeFailures + 1 {
		c := Credentials{User: "zoe", Host: fmt.Sprintf("2001:db8:0:1::%d", i+1)}
		var err error
		if wait, err = d.begin(c.attempt(), now.Add(time.Second)); err != nil {
			t.Fatal(err)
		}
	}
	if wait == 0 || len(d.failures) > maxAttempts {
		t.Errorf("after %d failures, a login waits for %v; %d users have failures", freeFailures, wait, len(d.failures))
	}
	for host, want := range map[string]string{
		"2001:db8:0:1:2::3": "2001:db8:0:1::/64", "fe80::1%eth0": "fe80::/64", "10.0.0.1": "10.0.0.1", "::ffff:10.0.0.1": "::ffff:10.0.0.1", "": "",
	} {
		if got := (&Credentials{Host: host}).network(); got != want {
			t.Errorf("%s is in the network %s, want %s", host, got, want)
		}
	}
}

// Failed logins with long names do not fill the memory.
func TestLongLoginName(t *testing.T) {
	c := New(Config{})
	if _, err := c.Admit(t.Context(), Credentials{User: strings.Repeat("x", 1<<20)}); err == nil || len(c.delays.failures) > 0 {
		t.Errorf("got %v; %d names are stored", err, len(c.delays.failures))
	}
}

// runnerFunc is a function that implements task.Runner.
type runnerFunc func(batch []task.Task) []task.Result

func (f runnerFunc) Run(_ context.Context, _ graph.Timestamp, batch []task.Task) ([]task.Result, error) {
	return f(batch), nil
}

// The guard refuses tasks on predicates that the user may not read, and on predicates of other namespaces. It hides the types
// of users, groups and permissions.
func TestGuard(t *testing.T) {
	all := schema.Snapshot{}.With(schema.Reserved())
	for _, name := range []string{"name", "salary", "friend"} {
		all = all.With(schema.Update{Predicates: []*schema.Predicate{{Name: graph.Pred(name)}}})
	}
	u := newUser(User{Name: "zoe", Groups: []string{"ops"}}, map[string]Permission{"name": Read, "salary": Write, "~friend": Read})
	var seen []task.Task
	g := &Guard{User: u, Schema: u.View(all, Read), Logger: slog.New(slog.DiscardHandler), Runner: runnerFunc(func(batch []task.Task) []task.Result {
		seen = batch
		return []task.Result{{
			Offsets: []uint32{0, 2, 3}, Values: []types.Value{types.OfString("Person"), types.OfString(schema.UserType), types.OfString("Film")},
		}}
	})}
	for name, c := range map[string]struct {
		task    task.Task
		allowed bool
	}{
		"readable":          {task.Task{Kind: task.Values, Predicate: graph.Pred("name")}, true},
		"writable":          {task.Task{Kind: task.Values, Predicate: graph.Pred("salary")}, false},
		"unknown":           {task.Task{Kind: task.Values, Predicate: graph.Pred("none")}, false},
		"reverse only":      {task.Task{Kind: task.Edges, Predicate: graph.Pred("friend"), Reverse: true}, true},
		"forward":           {task.Task{Kind: task.Edges, Predicate: graph.Pred("friend")}, false},
		"another namespace": {task.Task{Kind: task.Values, Predicate: graph.Predicate{Namespace: 1, Name: "name"}}, false},
	} {
		if _, err := g.Run(t.Context(), 1, []task.Task{c.task}); (err == nil) != c.allowed {
			t.Errorf("%s: %v", name, err)
		}
	}
	typeTask := task.Task{Kind: task.Values, Predicate: graph.Pred(schema.TypePredicate)}
	res, err := g.Run(t.Context(), 1, []task.Task{typeTask})
	if err != nil || len(res[0].Values) != 2 || res[0].Offsets[1] != 1 || res[0].Offsets[2] != 2 {
		t.Errorf("types %v, %v", res, err)
	}
	typeTask.Kind, typeTask.Func = task.Match, task.Func{Name: task.Eq, Args: []string{"Person", schema.UserType}}
	if _, err := g.Run(t.Context(), 1, []task.Task{typeTask}); err != nil || seen[0].Func.Args[1] == schema.UserType || typeTask.Func.Args[1] != schema.UserType {
		t.Errorf("the runner received %v, %v", seen, err)
	}
}

// The zero identity may do nothing, even without access control.
func TestZeroIdentity(t *testing.T) {
	c := New(Config{State: func() *pb.Access { return nil }})
	if _, err := c.Begin(t.Context(), Identity{}); fault.ClassOf(err) != fault.Unauthenticated {
		t.Errorf("error %v", err)
	}
	if _, err := c.Begin(t.Context(), Client("")); err != nil {
		t.Error(err)
	}
}

// A login as an unknown user takes as long as one with a wrong password, because noPassword has the format of current hashes.
func TestUnknownUserTakesAsLong(t *testing.T) {
	if v := types.OfPassword(noPassword); types.IsOutdatedHash(v) || types.CheckPassword(v, "password") {
		t.Error("the hash for unknown users is invalid or outdated")
	}
}
