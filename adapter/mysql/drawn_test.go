package mysql

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	protocol "github.com/go-mysql-org/go-mysql/mysql"

	"dragg/adapter"
	"dragg/adapter/adaptertest"
	"dragg/internal/seed"
	"dragg/systest/embedded"
	"dragg/systest/servers"
)

const (
	selectTime   = `CONCAT(REPLACE(REGEXP_REPLACE(%s, '(\\.[0-9]*[1-9])0*$|\\.0*$', '{1}'), ' ', 'T'), 'Z')`
	literalTime  = "REPLACE(REPLACE(%s, 'T', ' '), 'Z', '')"
	selectBytes  = `CONCAT('\\x', LOWER(HEX(%s)))`
	literalBytes = "UNHEX(SUBSTRING(%s, 3))"
)

func list(values ...string) []string { return values }

// dialectOf returns the types and features of a server. No two keys differ only in case, because Run compares references by their text;
// testShop and testRefusals have such keys.
func dialectOf(server *servers.MySQL) adaptertest.Dialect {
	actions := []adapter.Action{adapter.NoAction, adapter.Cascade, adapter.SetNull}
	time := strings.Replace(selectTime, "{1}", map[bool]string{true: `\\1`, false: "$1"}[server.IsMariaDB()], 1)
	d := adaptertest.Dialect{
		Int:    adaptertest.Type{Name: "int", Graph: "int"},
		Text:   adaptertest.Type{Name: "varchar(100) CHARACTER SET utf8mb4", Graph: "string"},
		Serial: adaptertest.Type{Name: "int AUTO_INCREMENT", Graph: "int"},
		Types: []adaptertest.Type{
			{Name: "tinyint unsigned", Graph: "int", IsKey: true, Values: list("0", "1", "7", "128", "255"), Odd: list("-1", "256")},
			{Name: "mediumint", Graph: "int", Values: list("-8388608", "8388607")},
			{Name: "bigint", Graph: "int", IsKey: true, Values: list("-9223372036854775808", "0", "9007199254740993", "9223372036854775807")},
			{
				Name: "bigint unsigned", Graph: "string", IsKey: true, Values: list("0", "1", "18446744073709551614", "18446744073709551615"),
				Odd: list("x", "007"), Literal: "CAST(%s AS UNSIGNED)",
			},
			{
				Name: "tinyint(1)", Graph: "bool", Values: list("true", "false"), Unstorable: list("5"),
				Select: "CASE %s WHEN 0 THEN 'false' WHEN 1 THEN 'true' ELSE %s END", Literal: "CASE %s WHEN 'false' THEN 0 WHEN 'true' THEN 1 ELSE 5 END",
			},
			{Name: "bit(9)", Graph: "int", Values: list("0", "300"), Odd: list("512"), Select: "%s + 0", Literal: "CAST(%s AS UNSIGNED)"},
			{Name: "year", Graph: "int", IsKey: true, Values: list("1901", "1950", "2006", "2155"), Odd: list("1", "3000")},
			{Name: "float", Graph: "float", Values: list("0.1", "-1.5", "3.4e+38"), Odd: list("0.250000000001", "1e300")},
			{Name: "double", Graph: "float", Values: list("0.30000000000000004", "1e+300", "5")},
			{Name: "decimal(8,2)", Graph: "bigfloat", IsKey: true, Values: list("0.00", "1.50", "-2.25", "999999.99"), Odd: list("1.005", "3", "1e9")},
			{
				Name: "date", Graph: "datetime", IsKey: true, Values: list("0001-01-01", "1999-12-31", "2024-02-29", "9999-12-31"),
				Odd: list("2020-06-01T00:30:00+02:00"), Unstorable: list("2020-00-00"),
			},
			{
				Name: "datetime(6)", Graph: "datetime", IsKey: true, Select: time, Literal: literalTime,
				Values: list("2020-06-01T12:00:00Z", "1969-12-31T23:59:59.999999Z", "2038-01-19T03:14:08.5Z"),
				Odd:    list("2020-06-01T12:00:00+02:00", "2020-06-01T12:00:00.123456789Z"),
			},
			{
				Name: "timestamp", Graph: "datetime", Values: list("2020-06-01T12:00:00Z", "1970-01-01T00:00:01Z"), Select: time, Literal: literalTime,
				Odd: list("2020-06-01T12:00:00.7-09:30", "1800-01-01T00:00:00Z"),
			},
			{Name: "time(1)", Graph: "string", Values: list("00:00:00.0", "-838:00:00.5"), Odd: list("7:05", "late")},
			{
				Name: "char(5) CHARACTER SET latin1", Graph: "string", IsKey: true, Values: list("ab", "CB", "abcde", "ü", "x y"),
				Odd: list("cd ", "too long", "中"),
			},
			{Name: "varchar(4) COLLATE utf8mb4_bin", Graph: "string", IsKey: true, Values: list("a", "😀", "äöüß", "A"), Odd: list("too long")},
			{Name: "text CHARACTER SET utf16", Graph: "string", Values: list("", "<&>\u2028\t", strings.Repeat("long", 2000))},
			{
				Name: "binary(2)", Graph: "string", IsKey: true, Values: list(`\x0000`, `\x00ff`, `\xffd8`, `\xfe00`), Odd: list(`\xFD`, `\xg`),
				Select: selectBytes, Literal: literalBytes,
			},
			{Name: "blob", Graph: "string", Values: list(`\x00`, `\xffd8ffe0`), Odd: list(`\xFF`), Select: selectBytes, Literal: literalBytes},
			{Name: "enum('sad', 'ok', 'happy')", Graph: "string", IsKey: true, Values: list("sad", "ok", "happy"), Odd: list("angry", "OK")},
			{Name: "set('a', 'b')", Graph: "string", Values: list("", "a", "a,b"), Odd: list("b,a", "c")},
			{Name: "json", Graph: "string", Values: list(`{"a": [1, "<"]}`, "null"), Odd: list(`{"b":1,"a":2}`, "{")},
		},
		OnDelete: actions, OnUpdate: actions,
		HasCombinedKeys: true, HasKeyChanges: true, HasUnique: true, HasRequired: true, HasTriggers: true, HasGenerated: true, HasTruncate: true,
	}
	if server.IsMariaDB() {
		id := func(digit string) string { return strings.Repeat(digit, 8) + "-0000-4000-8000-000000000000" }
		d.Types = append(d.Types,
			adaptertest.Type{Name: "uuid", Graph: "string", IsKey: true, Values: list(id("a"), id("b"), id("1")), Odd: list(id("D"), "none")},
			adaptertest.Type{Name: "inet6", Graph: "string", Values: list("::1", "fe80::"), Odd: list("0::2")})
	}
	return d
}

// storeOf returns the store for a server.
func storeOf(t *testing.T, server *servers.MySQL) *adaptertest.SQL {
	a, err := parseAddress(server.Address())
	if err != nil {
		t.Fatal(err)
	}
	sessions := newPool(func(ctx context.Context) (*session, error) {
		return a.open(ctx, func(s *session) error {
			return s.exec("SET NAMES utf8mb4, time_zone = '+00:00', sql_mode = 'STRICT_ALL_TABLES', lock_wait_timeout = 60")
		})
	})
	t.Cleanup(sessions.close)
	return &adaptertest.SQL{
		Quote: quoteText,
		Exec: func(ctx context.Context, statements []string) error {
			return sessions.use(ctx, func(s *session) error { return s.exec(slices.Concat(list("BEGIN"), statements, list("COMMIT"))...) })
		},
		Query: func(ctx context.Context, query string) (out [][]*string, err error) {
			err = sessions.use(ctx, func(s *session) error {
				return s.conn.ExecuteSelectStreaming(query, &protocol.Result{}, func(values []protocol.FieldValue) error {
					texts := make([]*string, len(values))
					for i := range values {
						if values[i].Type != protocol.FieldValueTypeNull {
							texts[i] = new(fieldText(&values[i]))
						}
					}
					out = append(out, texts)
					return nil
				}, nil)
			})
			return out, err
		},
		Generated: func(table, expression string) string {
			return "AS (" + expression + ") " + list("VIRTUAL", "STORED")[table[1]%2]
		},
		Triggers: func(t *adaptertest.Table) (out []string) {
			add := func(when, body string) {
				out = append(out, fmt.Sprintf("CREATE TRIGGER %s_%d %s ON %[1]s FOR EACH ROW %[4]s", t.Name, len(out), when, body))
			}
			for _, c := range t.Columns {
				if body := fmt.Sprintf("SET NEW.%s = LOWER(NEW.%[1]s)", c.Name); c.IsLowered {
					add("BEFORE INSERT", body)
					add("BEFORE UPDATE", body)
				}
			}
			if t.Audit != "" {
				add("AFTER UPDATE", "INSERT INTO "+t.Audit+" (note) VALUES ('changed')")
			}
			return out
		},
	}
}

// Both sides become equal, for random schemas and writes.
func TestDrawn(t *testing.T) {
	longOnly(t)
	eachServer(t, func(t *testing.T, server *servers.MySQL) {
		for n := range seed.Rounds(1, 3) {
			t.Run(fmt.Sprint("schema", n), func(t *testing.T) {
				newFixture(t, server)
				adaptertest.Run(t, adaptertest.Subject{
					Dialect: dialectOf(server), Store: storeOf(t, server), Open: opener(server), Graph: embedded.ForTest(t).Connect(t),
					Restart: func() {
						server.Kill()
						server.Start()
					},
				})
			})
		}
	})
}
