package bolt

import (
	"errors"
	"fmt"
	"math"
	"reflect"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/neo4j/neo4j-go-driver/v5/neo4j"
	"github.com/neo4j/neo4j-go-driver/v5/neo4j/notifications"

	"dragg/alpha/internal/cypher"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
	"dragg/alpha/internal/transaction"
	"dragg/graph"
	"dragg/internal/fault"
)

// once runs a statement outside of a transaction, so that the driver does not repeat it, and returns the value of its row.
func once(t *testing.T, d neo4j.DriverWithContext, text string, x any, options ...func(*neo4j.TransactionConfig)) (any, error) {
	s := d.NewSession(t.Context(), neo4j.SessionConfig{})
	defer s.Close(t.Context())
	result, err := s.Run(t.Context(), text, map[string]any{"x": x}, options...)
	if err != nil {
		return nil, err
	}
	record, err := result.Single(t.Context())
	if err != nil {
		return nil, err
	}
	return record.Values[0], nil
}

func codeOf(err error) status.Code {
	if e, ok := errors.AsType[*neo4j.Neo4jError](err); ok {
		return status.Code(e.Code)
	}
	if e, ok := errors.AsType[*neo4j.TokenExpiredError](err); ok {
		return status.Code(e.Code)
	}
	return status.Code(fmt.Sprint(err))
}

// Each kind of parameter reaches the statement with its meaning, which its text in Cypher shows, and returns to the driver unchanged.
func TestValuesInBothDirections(t *testing.T) {
	f := newFixture(t)
	d := f.driver("bolt", neo4j.NoAuth())
	berlin, err := time.LoadLocation("Europe/Berlin")
	if err != nil {
		t.Fatal(err)
	}
	moment := time.Date(1969, 7, 20, 20, 17, 40, 5, time.FixedZone("Offset", -5*3600))
	for _, c := range []struct {
		sent any
		text string
	}{
		{sent: nil},
		{sent: true},
		{sent: []any{int64(-16), int64(-17), int64(127), int64(128), int64(-129), int64(1 << 15), int64(1 << 31), int64(math.MinInt64)}},
		{sent: []any{1.5, math.Inf(-1), "", "größer", []any{}, map[string]any{}}},
		{sent: []any{strings.Repeat("a", 16), strings.Repeat("b", 256), strings.Repeat("c", 3*maxChunkBytes)}},
		{sent: []any{[]byte{0, 255}, make([]byte, 70_000)}},
		{sent: map[string]any{"b": int64(1), "a": map[string]any{"c": nil}, "": "x"}},
		{neo4j.DateOf(moment), "1969-07-20"},
		{neo4j.LocalTimeOf(moment), "20:17:40.000000005"},
		{neo4j.OffsetTimeOf(moment), "20:17:40.000000005-05:00"},
		{neo4j.LocalDateTimeOf(moment), "1969-07-20T20:17:40.000000005"},
		{moment, "1969-07-20T20:17:40.000000005-05:00"},
		{time.Date(2024, 10, 27, 1, 30, 1, 0, time.UTC).In(berlin), "2024-10-27T02:30:01+01:00[Europe/Berlin]"},
		{neo4j.DurationOf(14, -3, 61, 5e8), "P1Y2M-3DT1M1.5S"},
		{sent: neo4j.Point2D{X: 13.4, Y: 52.5, SpatialRefId: value.WGS84}},
		{sent: neo4j.Point3D{X: 1, Y: 200, Z: 3, SpatialRefId: value.Cartesian3D}},
	} {
		got, err := once(t, d, "echo", c.sent)
		if err != nil || reflect.TypeOf(got) != reflect.TypeOf(c.sent) || fmt.Sprint(got) != fmt.Sprint(c.sent) {
			t.Errorf("%.100v has returned as %.100v, %v", c.sent, got, err)
		}
		f.locked(func() {
			if text := entry(f.last.Parameters, "x").String(); !strings.Contains(text, c.text) {
				t.Errorf("%v has arrived as %s, want %s", c.sent, text, c.text)
			}
		})
	}
}

// A path may visit a node twice, and follow a relationship backwards.
func TestPath(t *testing.T) {
	f := newFixture(t)
	ann, bob := value.OfResolvedNode(1, []string{"Person"}, mapOf("name", "Ann")), value.OfResolvedNode(2, nil, mapOf("name", "B\xffb"))
	knows, likes := value.OfRelationship("KNOWS", 1, 2, mapOf("since", 2020)), value.OfRelationship("LIKES", 1, 2, mapOf())
	f.locked(func() {
		f.result = value.OfList([]value.Value{value.OfPath([]value.Value{ann, knows, bob, likes, ann}), knows})
	})
	got, err := once(t, f.driver("bolt", neo4j.NoAuth()), "echo", nil)
	if err != nil {
		t.Fatal(err)
	}
	path, single := got.([]any)[0].(neo4j.Path), got.([]any)[1].(neo4j.Relationship)
	if text := fmt.Sprint(path.Nodes); text != "[{1 0x1 [Person] map[name:Ann]} {2 0x2 [] map[name:B\uFFFDb]}]" {
		t.Errorf("the nodes are %s", text)
	}
	back := path.Relationships[1]
	if !reflect.DeepEqual(path.Relationships[0], single) || single.Props["since"] != int64(2020) || single.ElementId != "0x1:0x2:KNOWS" ||
		back.StartElementId != "0x1" || back.EndElementId != "0x2" || back.Type != "LIKES" {
		t.Errorf("the relationships are %v and %v", path.Relationships, single)
	}
}

func TestSummary(t *testing.T) {
	f := newFixture(t)
	f.locked(func() {
		f.summary = cypher.Summary{
			Notifications: []status.Notification{{Code: status.UnknownProperty, Message: "no nam", Offset: 4}, {Code: status.NoIndex, Offset: -1}},
			Plan:          &cypher.Step{Operator: "Expand", Details: "(a)-->(b)", EstimatedRows: -1, Rows: 3, Lists: 2, Inputs: []*cypher.Step{{Operator: "Scan"}}},
			IsProfile:     true,
		}
	})
	d := f.driver("neo4j", neo4j.NoAuth())
	result, err := neo4j.ExecuteQuery(t.Context(), d, "ä\necho", nil, neo4j.EagerResultTransformer)
	if err != nil {
		t.Fatal(err)
	}
	s := result.Summary
	if agent := s.Server().Agent(); agent != "Neo4j/5.26.0 (compatible; Dragg/1.2.3)" || s.Database().Name() != "neo4j" {
		t.Errorf("the agent is %s, and the database %s", agent, s.Database().Name())
	}
	if p := s.Profile(); p.Operator() != "Expand" || p.Records() != 3 || p.DbHits() != 2 || p.Children()[0].Operator() != "Scan" ||
		p.Arguments()["Details"] != "(a)-->(b)" || p.Arguments()["EstimatedRows"] != nil {
		t.Errorf("the profile is %+v", p)
	}
	all := s.Notifications()
	if at := all[0].Position(); len(all) != 2 || all[0].Description() != "no nam" || at.Line() != 2 || at.Column() != 2 || at.Offset() != 3 {
		t.Errorf("the notifications are %v, the first one at %v", all, at)
	}

	session := d.NewSession(t.Context(), neo4j.SessionConfig{NotificationsMinSeverity: notifications.WarningLevel})
	defer session.Close(t.Context())
	rows, err := session.Run(t.Context(), "count", map[string]any{"x": maxDiscardedRows / 2})
	if err != nil {
		t.Fatal(err)
	}
	if s, err := rows.Consume(t.Context()); err != nil || len(s.Notifications()) != 1 || len(session.LastBookmarks()) != 1 {
		t.Errorf("a discarded result has the summary %+v, %v", s, err)
	}
}

func TestMetadata(t *testing.T) {
	f := newFixture(t)
	d := f.driver("bolt", neo4j.NoAuth())
	_, err := once(t, d, "echo", 1, neo4j.WithTxTimeout(time.Hour), neo4j.WithTxMetadata(map[string]any{
		"isolation": "serializable", "query-edges": 5, "query-memory": 1e6, "query-timeout": "2h", "as-of": 123, "app": []any{1},
	}))
	want := transaction.Options{
		Commits: true, ReadOnly: true, Isolation: transaction.Serializable, AsOf: 123,
		Limits: transaction.QueryLimits{Timeout: time.Hour, Edges: 5, MemoryBytes: 1e6},
	}
	if got := f.lastOptions(); err != nil || got != want {
		t.Errorf("the options are %+v, %v", got, err)
	}
	_, err = neo4j.ExecuteQuery(t.Context(), d, "echo", nil, neo4j.EagerResultTransformer,
		neo4j.ExecuteQueryWithTransactionConfig(neo4j.WithTxMetadata(map[string]any{"best-effort": true})))
	if got := f.lastOptions(); err != nil || !got.BestEffort || got.StartTs != graph.Timestamp(77) {
		t.Errorf("a best-effort transaction has the options %+v, %v", got, err)
	}
	for _, bad := range []map[string]any{{"isolation": "none"}, {"query-edges": []any{}}, {"be": "maybe"}, {"be": true, "as-of": 1}} {
		if _, err := once(t, d, "echo", 1, neo4j.WithTxMetadata(bad)); codeOf(err) != status.InvalidRequest {
			t.Errorf("%v: %v", bad, err)
		}
	}
	if _, err := once(t, d, "wait", 1, neo4j.WithTxTimeout(time.Millisecond)); codeOf(err) != status.TimedOut {
		t.Errorf("after the timeout: %v", err)
	}
	for _, c := range []struct {
		option neo4j.ExecuteQueryConfigurationOption
		want   status.Code
	}{{neo4j.ExecuteQueryWithDatabase("films"), status.DatabaseUnknown}, {neo4j.ExecuteQueryWithImpersonatedUser("ann"), status.Forbidden}} {
		if _, err := neo4j.ExecuteQuery(t.Context(), d, "echo", nil, neo4j.EagerResultTransformer, c.option); codeOf(err) != c.want {
			t.Errorf("the error is %v, want %s", err, c.want)
		}
	}
}

func withPassword(f *fixture, _ *Config, _ *Options) { f.password = "secret" }

// The connections of a pool share one check of the password. A wrong guess ends this, so that it is no way around the delays of logins.
func TestLoginsAreShared(t *testing.T) {
	f := newFixture(t, withPassword)
	connect := func(password string) error {
		return f.driver("bolt", neo4j.BasicAuth("ann", password, "7")).VerifyConnectivity(t.Context())
	}
	var pool sync.WaitGroup
	for range 8 {
		pool.Go(func() {
			if err := connect("secret"); err != nil {
				t.Error(err)
			}
		})
	}
	pool.Wait()
	if n := f.logins.Load(); n != 1 {
		t.Errorf("8 connections have caused %d logins", n)
	}
	if err := connect("guess"); codeOf(err) != status.Unauthorized {
		t.Errorf("a wrong password: %v", err)
	}
	if err := connect("secret"); err != nil || f.logins.Load() != 3 {
		t.Errorf("%d logins after a wrong guess, %v", f.logins.Load(), err)
	}
	f.locked(func() { f.password = "changed" })
	if err := connect("secret"); codeOf(err) != status.Unauthorized {
		t.Errorf("an old password: %v", err)
	}
}

func TestLoginIsRenewedAndExpires(t *testing.T) {
	f := newFixture(t, withPassword, func(_ *fixture, c *Config, _ *Options) { c.TokenLifetime = 0 })
	basic, bearer := f.driver("bolt", neo4j.BasicAuth("ann", "secret", "")), f.driver("bolt", neo4j.BearerAuth("secret.bob"))
	for _, d := range []neo4j.DriverWithContext{basic, bearer} {
		if _, err := once(t, d, "echo", 1); err != nil || f.renewals.Load() != 1 {
			t.Fatalf("%d renewals, %v", f.renewals.Load(), err)
		}
	}
	f.locked(func() { f.password = "changed" })
	for i, want := range []status.Code{authorizationExpired, status.Unauthorized} {
		if _, err := once(t, basic, "echo", 1); codeOf(err) != want {
			t.Errorf("attempt %d with the old password: %v", i+1, err)
		}
	}
	if _, err := once(t, bearer, "echo", 1); codeOf(err) != tokenExpired {
		t.Errorf("with the old token: %v", err)
	}
}

// A session with its own credentials takes a connection of the pool with LOGOFF and LOGON.
func TestSessionsSwitchUsers(t *testing.T) {
	f := newFixture(t, withPassword)
	d := f.driver("bolt", neo4j.NoAuth())
	for _, c := range [][3]string{{"ann", "", "secret.ann.0"}, {"bob", "0x10", "secret.bob.16"}} {
		_, err := neo4j.ExecuteQuery(t.Context(), d, "echo", nil, neo4j.EagerResultTransformer,
			neo4j.ExecuteQueryWithAuthToken(neo4j.BasicAuth(c[0], "secret", c[1])))
		f.locked(func() {
			if err != nil || f.sender.Token() != c[2] || f.sender.Host() != "127.0.0.1" {
				t.Errorf("the sender is %+v, %v", f.sender, err)
			}
		})
	}
	if _, err := once(t, d, "echo", 1); codeOf(err) != status.Unauthorized || f.server.opened.Load() != 1 {
		t.Errorf("without credentials, after %d connections: %v", f.server.opened.Load(), err)
	}
}

func TestRefusedLogins(t *testing.T) {
	f := newFixture(t, withPassword, func(_ *fixture, c *Config, _ *Options) {
		c.CheckAdminToken = func(token string) error {
			if token != "admin" {
				return fault.New(fault.Denied, "No Auth Token found.")
			}
			return nil
		}
	})
	withToken := func(realm string) neo4j.AuthToken {
		return neo4j.CustomAuth("basic", "ann", "secret", realm, map[string]any{"auth-token": "admin"})
	}
	if _, err := once(t, f.driver("bolt", withToken("")), "echo", 1); err != nil {
		t.Fatal(err)
	}
	for name, auth := range map[string]neo4j.AuthToken{
		"no administrative token": neo4j.BasicAuth("ann", "secret", ""), "no credentials": neo4j.NoAuth(), "wrong token": neo4j.BearerAuth("a.b"),
		"realm": withToken("native"), "scheme": neo4j.KerberosAuth("ticket"),
	} {
		if _, err := once(t, f.driver("bolt", auth), "echo", 1); codeOf(err) != status.Unauthorized {
			t.Errorf("%s: %v", name, err)
		}
	}
}
