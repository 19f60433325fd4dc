package postgres_test

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"dragg/adapter"
	"dragg/adapter/adaptertest"
	"dragg/adapter/plugin"
	"dragg/adapter/postgres"
	"dragg/internal/seed"
	"dragg/systest/embedded"
	"dragg/systest/servers"
)

// eachVersion runs a test against the newest server, and in a long run against each supported one.
func eachVersion(t *testing.T, test func(t *testing.T, start func(testing.TB) *servers.Postgres)) {
	t.Parallel() // the tests mostly wait
	if !seed.Long() {
		test(t, servers.StartPostgres)
		return
	}
	for _, version := range []string{"15", "18"} {
		t.Run(version, func(t *testing.T) {
			t.Parallel()
			test(t, func(t testing.TB) *servers.Postgres { return servers.StartPostgresVersion(t, version) })
		})
	}
}

func opener(server *servers.Postgres) adaptertest.Open {
	return func(name string, _ []adapter.Table) (adapter.Database, error) {
		return postgres.New(server.Address(), name), nil
	}
}

// asPlugin is like opener, but reaches the database over gRPC.
func asPlugin(t *testing.T, server *servers.Postgres) adaptertest.Open {
	return func(name string, _ []adapter.Table) (adapter.Database, error) {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return nil, err
		}
		service, db := grpc.NewServer(grpc.WaitForHandlers(true)), postgres.New(server.Address(), name)
		plugin.Register(service, db)
		go func() { _ = service.Serve(listener) }() // ends with Stop
		conn, err := grpc.NewClient(listener.Addr().String(), grpc.WithTransportCredentials(insecure.NewCredentials()))
		return remote{plugin.New(conn), func() error {
			service.Stop()
			return errors.Join(conn.Close(), db.Close(context.WithoutCancel(t.Context())))
		}}, err
	}
}

type remote struct {
	*plugin.Database
	close func() error
}

func (r remote) Close() error { return r.close() }

const (
	selectTime = `CASE WHEN isfinite(%s) THEN btrim(to_json(%s::timestamp)::text, '"') || 'Z' ELSE %s::text END`
	selectList = "to_json(%s::text[])"
)

var dialect = adaptertest.Dialect{
	Int:    adaptertest.Type{Name: "int", Graph: "int"},
	Text:   adaptertest.Type{Name: "text", Graph: "string"},
	Serial: adaptertest.Type{Name: "int GENERATED ALWAYS AS IDENTITY", Graph: "int"},
	Types: []adaptertest.Type{
		{Name: "smallint", Graph: "int", IsKey: true, Values: []string{"-32768", "0", "1", "7", "32767"}, Odd: []string{"40000"}},
		{Name: "bigint", Graph: "int", IsKey: true, Values: []string{"-9223372036854775808", "0", "9007199254740993", "9223372036854775807"}},
		{Name: "year", Graph: "int", IsKey: true, Values: []string{"1901", "1950", "2006", "2155"}, Odd: []string{"1"}},
		{Name: "real", Graph: "float", Values: []string{"0.1", "-1.5", "3.4e+38"}, Odd: []string{"0.123456789012", "1e300"}, Unstorable: []string{"NaN"}},
		{Name: "float8", Graph: "float", Values: []string{"0.30000000000000004", "1e+300", "5"}, Unstorable: []string{"NaN", "Infinity", "-Infinity"}},
		{Name: "numeric(8,2)", Graph: "bigfloat", IsKey: true, Values: []string{"0.00", "1.50", "-2.25", "999999.99"}, Odd: []string{"1.005", "3", "1e9"}},
		{Name: "numeric", Graph: "bigfloat", Values: []string{"0.1", "123456789012345678901234567890.123456789"}, Unstorable: []string{"NaN", "1" + strings.Repeat("0", 70) + "1"}},
		{Name: "boolean", Graph: "bool", Values: []string{"true", "false"}, Select: "%s::text"},
		{Name: "date", Graph: "datetime", IsKey: true, Values: []string{"0001-01-01", "1999-12-31", "2024-02-29", "9999-12-31"}, Odd: []string{"2020-06-01T00:30:00+02:00"}, Unstorable: []string{"infinity", "0044-03-15 BC"}},
		{Name: "timestamp", Graph: "datetime", IsKey: true, Values: []string{"2020-06-01T12:00:00Z", "1969-12-31T23:59:59.999999Z", "2038-01-19T03:14:08.5Z"}, Odd: []string{"2020-06-01T12:00:00+02:00", "2020-06-01T12:00:00.123456789Z"}, Unstorable: []string{"-infinity"}, Select: selectTime},
		{Name: "timestamptz", Graph: "datetime", Values: []string{"2020-06-01T12:00:00Z", "1800-01-01T00:00:00.25Z"}, Odd: []string{"2020-06-01T12:00:00-09:30"}, Unstorable: []string{"infinity"}, Select: selectTime},
		{Name: "time", Graph: "string", Values: []string{"00:00:00", "23:59:59.5"}, Odd: []string{"7:05", "late"}},
		{Name: "timetz", Graph: "string", Values: []string{"12:00:00+02"}},
		{Name: "interval", Graph: "string", Values: []string{"1 day", "1 year 2 mons -03:00:00"}, Odd: []string{"90 minutes"}},
		{Name: "char(5)", Graph: "string", IsKey: true, Values: []string{"ab", "abcde", "ü", "x y"}, Odd: []string{"cd ", "too long"}, Select: "%s::text"},
		{Name: "varchar(4)", Graph: "string", IsKey: true, Values: []string{"a", "a ", "äöüß", "A"}, Odd: []string{"too long", "nul\x00"}},
		{Name: "text", Graph: "string", Values: []string{"", "<&>\u2028\t", incompressible(6000)}},
		{Name: "bytea", Graph: "string", IsKey: true, Values: []string{`\x`, `\x00ff`, `\xffd8ffe0`, `\x01`}, Odd: []string{"abc"}},
		{Name: "uuid", Graph: "string", IsKey: true, Values: []string{uuid("a"), uuid("b"), uuid("c"), uuid("1"), uuid("2")}, Odd: []string{uuid("A"), uuid("D"), "none"}},
		{Name: "inet", Graph: "string", IsKey: true, Values: []string{"10.0.0.1", "10.0.0.0/8", "::1", "192.168.0.1"}, Odd: []string{"10.0.0.2/32"}},
		{Name: "cidr", Graph: "string", Values: []string{"10.0.0.0/8"}},
		{Name: "macaddr", Graph: "string", Values: []string{"08:00:2b:01:02:03"}, Odd: []string{"08002B010204"}},
		{Name: "json", Graph: "string", Values: []string{`{"b": 1,  "a": [null]}`, `"x"`}, Odd: []string{"{"}},
		{Name: "jsonb", Graph: "string", Values: []string{`{"a": 1}`, "null"}, Odd: []string{`{"b":1,"a":2}`}},
		{Name: "mood", Graph: "string", IsKey: true, Values: []string{"sad", "ok", "happy"}, Odd: []string{"angry"}},
		{Name: "bit(3)", Graph: "string", Values: []string{"101", "000"}, Odd: []string{"1"}},
		{Name: "money", Graph: "string", Values: []string{"$1.50", "-$1,000.00"}, Odd: []string{"2"}},
		{Name: "point", Graph: "string", Values: []string{"(1,2.5)"}},
		{Name: "box[]", Graph: "string", Values: []string{"{(1,1),(0,0);(3,3),(2,2)}"}},
		{Name: "int4range", Graph: "string", Values: []string{"[1,5)", "empty"}, Odd: []string{"[1,5]"}},
		{Name: "tsvector", Graph: "string", Values: []string{"'a' 'b':2"}, Odd: []string{"b a"}},
		{Name: "pair", Graph: "string", Values: []string{`(1,"a b")`, "(,)"}},
		{Name: "int[]", Graph: "int", IsList: true, Values: []string{"3", "1", "2"}, Odd: []string{"5000000000"}, Select: selectList},
		{Name: "text[]", Graph: "string", IsList: true, Values: []string{"NULL", "", `a "b", \c`, "{}"}, Select: selectList},
		{Name: "float8[]", Graph: "float", IsList: true, Values: []string{"1.5", "2"}, Unstorable: []string{"NaN"}, Select: selectList},
	},
	OnDelete:        []adapter.Action{adapter.NoAction, adapter.Cascade, adapter.SetNull},
	OnUpdate:        []adapter.Action{adapter.NoAction, adapter.Cascade, adapter.SetNull},
	HasCombinedKeys: true, HasKeyChanges: true, HasUnique: true, HasRequired: true, HasTriggers: true, HasGenerated: true, HasTruncate: true,
}

func uuid(digit string) string { return strings.Repeat(digit, 8) + "-0000-4000-8000-000000000000" }

// incompressible returns a text that the server stores outside its row, and omits in the log while it does not change.
func incompressible(n int) string {
	text := make([]byte, n)
	for i, x := 0, uint64(1); i < n; i++ {
		x = x*6364136223846793005 + 1442695040888963407
		text[i] = 'a' + byte(x>>33%26)
	}
	return string(text)
}

// store returns the store for a server. It keeps a few connections.
func store(t *testing.T, server *servers.Postgres) *adaptertest.SQL {
	idle := make(chan *pgx.Conn, 4)
	t.Cleanup(func() {
		for len(idle) > 0 {
			_ = (<-idle).Close(context.WithoutCancel(t.Context()))
		}
	})
	query := func(ctx context.Context, text string) (out [][]*string, err error) {
		var conn *pgx.Conn
		select {
		case conn = <-idle:
		default:
			if conn, err = pgx.Connect(ctx, server.Address()+"&timezone=UTC"); err != nil {
				return nil, err
			}
		}
		results, err := conn.PgConn().Exec(ctx, text).ReadAll()
		if !conn.IsClosed() {
			idle <- conn
		}
		for _, result := range results {
			for _, row := range result.Rows {
				texts := make([]*string, len(row))
				for i, v := range row {
					if v != nil {
						texts[i] = new(string(v))
					}
				}
				out = append(out, texts)
			}
		}
		return out, err
	}
	isNew := server.Query("current_setting('server_version_num')::int >= 180000") == "true"
	return &adaptertest.SQL{
		Query: query,
		Exec: func(ctx context.Context, statements []string) error {
			_, err := query(ctx, strings.Join(statements, "; "))
			return err
		},
		Quote: func(text string) string { return "'" + strings.ReplaceAll(text, "'", "''") + "'" },
		List: func(elements []string) string {
			var quoted []string
			for _, text := range elements {
				quoted = append(quoted, `"`+strings.NewReplacer(`\`, `\\`, `"`, `\"`).Replace(text)+`"`)
			}
			return "{" + strings.Join(quoted, ",") + "}"
		},
		Generated: func(table, expression string) string {
			if isNew && table[1]%2 == 0 {
				return "GENERATED ALWAYS AS (" + expression + ") VIRTUAL"
			}
			return "GENERATED ALWAYS AS (" + expression + ") STORED"
		},
		Triggers: func(t *adaptertest.Table) (out []string) {
			add := func(name, when, body string) {
				out = append(out, fmt.Sprintf("CREATE FUNCTION %s() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN %s; RETURN new; END$$", name, body),
					fmt.Sprintf("CREATE TRIGGER %s %s ON %s FOR EACH ROW EXECUTE FUNCTION %[1]s()", name, when, t.Name))
			}
			for _, c := range t.Columns {
				if c.IsLowered {
					add(t.Name+c.Name, "BEFORE INSERT OR UPDATE", fmt.Sprintf("new.%s = lower(new.%[1]s)", c.Name))
				}
			}
			if t.Audit != "" {
				add(t.Name+"_audit", "AFTER UPDATE", "INSERT INTO "+t.Audit+" (note) VALUES ('changed')")
			}
			return out
		},
	}
}

// Both sides become equal, for random schemas and writes.
func TestDrawn(t *testing.T) {
	eachVersion(t, func(t *testing.T, start func(testing.TB) *servers.Postgres) {
		for n := range seed.Rounds(1, 3) {
			t.Run(fmt.Sprint("schema", n), func(t *testing.T) {
				server := start(t)
				server.Exec(`CREATE DOMAIN year AS int CHECK (VALUE BETWEEN 1901 AND 2155); CREATE TYPE mood AS ENUM ('sad', 'ok', 'happy');
					CREATE TYPE pair AS (n int, s text)`)
				open := opener(server)
				if n == 5 {
					open = asPlugin(t, server)
				}
				adaptertest.Run(t, adaptertest.Subject{
					Dialect: dialect, Store: store(t, server), Open: open, Graph: embedded.ForTest(t).Connect(t),
					Restart: func() {
						server.Kill()
						server.Start()
					},
				})
			})
		}
	})
}
