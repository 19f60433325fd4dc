package mysql

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"dragg/adapter"
	"dragg/internal/seed"
)

// sample is a value of a type, as a constant of SQL and as the adapter's text.
type sample struct{ typ, constant, text string }

var keySamples = []sample{
	{"tinyint", "-128", "-128"},
	{"tinyint(1)", "1", "true"},
	{"tinyint(1)", "5", "5"},
	{"smallint unsigned", "65535", "65535"},
	{"mediumint", "-8000000", "-8000000"},
	{"mediumint unsigned", "16000000", "16000000"},
	{"int(6) zerofill", "42", "42"},
	{"bigint unsigned", "18446744073709551615", "18446744073709551615"},
	{"bit(1)", "0", "false"},
	{"bit(9)", "300", "300"},
	{"bit(64)", "18446744073709551614", "18446744073709551614"},
	{"year", "2155", "2155"},
	{"year", "0", "0"},
	{"float", "1.2345678", "1.2345678"},
	{"float", "3.4028234e38", "3.4028235e+38"},
	{"float(7,2)", "1.23", "1.23"},
	{"double", "0.1e0 + 0.2e0", "0.30000000000000004"},
	{"double", "5e-324", "5e-324"},
	{"decimal(8,2) zerofill", "0.5", "0.50"},
	{"decimal(8,0)", "-100", "-100"},
	{
		"decimal(65,30)", "12345678901234567890123456789012345.000000000000000000000000000001",
		"12345678901234567890123456789012345.000000000000000000000000000001",
	},
	{"date", "'0001-02-03'", "0001-02-03"},
	{"date", "'0000-00-00'", "0000-00-00"},
	{"datetime", "'2020-00-00 01:02:00'", "2020-00-00T01:02:00Z"},
	{"datetime(6)", "'9999-12-31 23:59:59.9'", "9999-12-31T23:59:59.9Z"},
	{"timestamp(3)", "'2026-01-02 03:04:10'", "2026-01-02T03:04:10Z"},
	{"timestamp", "0", "0000-00-00T00:00:00Z"},
	{"time", "'838:59:59'", "838:59:59"},
	{"time(2)", "'-01:02:03.4'", "-01:02:03.40"},
	{"time(6)", "'00:00:00'", "00:00:00.000000"},
	{"char(5)", "'ab  '", "ab"},
	{"varchar(9) CHARACTER SET utf8mb4", `'😀 ''\\\0 '`, "😀 '\\\x00 "},
	{"varchar(9) CHARACTER SET latin1", "'é €'", "é €"},
	{"char(9) CHARACTER SET utf16", "'ü→'", "ü→"},
	{"varchar(9)", "''", ""},
	{"binary(4)", "x'ff00'", `\xff000000`},
	{"varbinary(9)", "'café'", "café"},
	{"varbinary(9)", `'\\x'`, `\x5c78`},
	{"enum('x', 'é') CHARACTER SET latin1", "'é'", "é"},
	{`enum('a''b', 'c\\d'',''e\nf')`, "2", "c\\d','e\nf"},
	{"set('x', 'é', 'y') CHARACTER SET latin1", "'y,é'", "é,y"},
	{"set('x')", "''", ""},
}

var otherSamples = []sample{
	{"text CHARACTER SET koi8r", "'да'", "да"},
	{"blob", "x'ffd8ffe0275c00'", `\xffd8ffe0275c00`},
	{"longblob", "''", ""},
	{"point", "ST_GeomFromText('POINT(1 2)')", `\x000000000101000000000000000000f03f0000000000000040`},
}

// Each value has the same text in the first copy, in the log and in Scan. Apply stores this text as the same value, and finds it as a key.
func testValues(f *fixture) {
	keys, others := slices.Clone(keySamples), slices.Clone(otherSamples)
	if f.IsMariaDB() {
		keys = append(keys, sample{"uuid", "'123e4567-e89b-12d3-a456-426655440000'", "123e4567-e89b-12d3-a456-426655440000"},
			sample{"inet4", "'10.0.0.0'", "10.0.0.0"}, sample{"inet6", "'::1.2.3.4'", "::102:304"})
		others = append(others, sample{"text COMPRESSED", "REPEAT('ab', 200)", strings.Repeat("ab", 200)},
			sample{"varchar(300) COMPRESSED", "'a'", "a"}, sample{"text UNIQUE", "'x'", "x"}, sample{"json", `'{"a":1}'`, `{"a":1}`})
	} else {
		const text = `{"a": [1.0, 1e100, -5, null, {}], "<b>": "x, \"y\": \\u0041 &\n\u0001 ` + "\u2028" + `é😀"}`
		others = append(others, sample{"json", quoteText(text), text}, sample{"json", "'null'", "null"},
			sample{"json", "JSON_ARRAY(1.25, DATE'2020-01-02')", `[1.25, "2020-01-02"]`})
	}
	if strings.HasPrefix(f.app.GetServerVersion(), "9.") {
		others = append(others, sample{"vector(3)", "STRING_TO_VECTOR('[1,0.1,-2]')", "[1,0.1,-2]"})
	}
	f.exec("SET @mode = @@global.sql_mode, GLOBAL sql_mode = 'STRICT_ALL_TABLES'; SET sql_mode = 'STRICT_ALL_TABLES', time_zone = '+00:00'")
	defer f.exec("SET GLOBAL sql_mode = @mode")
	f.wantSamples("kinds", slices.Concat(keys, others), 0)
	const together = 8 // columns of a key
	for i := 0; i < len(keys); i += together {
		part := keys[i:min(i+together, len(keys))]
		f.wantSamples(fmt.Sprint("key", i), part, len(part))
	}
}

// wantSamples checks a table with a column for each sample. The first of them are a part of its key.
func (f *fixture) wantSamples(table string, samples []sample, inKey int) {
	f.Helper()
	columns, key, constants := "id int", "id", ""
	for i, s := range samples {
		name := fmt.Sprint("c", i)
		columns, constants = columns+", "+name+" "+s.typ, constants+", "+s.constant
		if i < inKey {
			key += ", " + name
		}
	}
	compare := func(source string, rows []adapter.Row) {
		f.Helper()
		if len(rows) != 1 {
			f.Fatalf("%s of %s has %d rows: %v", source, columns, len(rows), rows)
		}
		for i, s := range samples {
			if got := rows[0].Values[fmt.Sprint("c", i)]; got.Null || got.Text != s.text {
				f.Errorf("%s has %.200q for the %s %.200s, want %.200q", source, got.Text, s.typ, s.constant, s.text)
			}
		}
	}
	f.exec(fmt.Sprintf("CREATE TABLE %s (%s, PRIMARY KEY (%s)); INSERT INTO %[1]s VALUES (1%[4]s)", table, columns, key, constants))
	rows := f.copy(table)
	compare("the first copy", rows)
	compare("Scan", f.scan(table, rows[0].Key))
	f.check(f.apply(adapter.Row{Table: table, Op: adapter.Delete, Key: rows[0].Key}, rows[0]))
	changes := slices.Concat(f.read()...)
	if len(changes) != 2 || changes[0].Op != adapter.Delete || !reflect.DeepEqual(changes[0].Key, rows[0].Key) {
		f.Fatalf("the log has %+v", changes)
	}
	compare("the log after Apply", changes[1:])
	f.exec(fmt.Sprintf("DELETE FROM %s; INSERT INTO %[1]s VALUES (1%s)", table, constants))
	compare("the log", slices.Concat(f.read()...)[1:])
}

// Texts in all character sets are converted as the server converts them.
func testCharacterSets(f *fixture) {
	s := &session{conn: f.app}
	sets, err := s.rows("SELECT character_set_name FROM information_schema.character_sets WHERE character_set_name <> 'binary'")
	f.check(err)
	var text []rune
	for _, span := range [][2]rune{{0x21, 0x5ff}, {0x2010, 0x2270}, {0x3041, 0x30ff}, {0x4e00, 0x4f00}, {0xac00, 0xac40}, {0x1f600, 0x1f604}} {
		for r := span[0]; r < span[1]; r++ {
			text = append(text, r)
		}
	}
	f.exec("SET sql_mode = '', @text = " + quoteText(string(text)))
	var samples []sample
	for _, v := range sets {
		if seed.Long() || slices.Contains([]string{"sjis", "utf32", "cp1250"}, v[0]) {
			constant := "CONVERT(@text USING " + v[0] + ")"
			want, err := s.row("SELECT CONVERT(" + constant + " USING utf8mb4)")
			f.check(err)
			samples = append(samples, sample{"text CHARACTER SET " + v[0], constant, want[0]})
		}
	}
	for part := range slices.Chunk(samples, 15) {
		f.wantSamples("texts_"+strings.Fields(part[0].typ)[3], part, 0)
	}
}

// The first copy has each row once, with all kinds of keys and with large rows.
func testPages(f *fixture) {
	const rows = 1100 // more than the first page
	keys := [][2]string{
		{"a int, b varchar(9), PRIMARY KEY (a DESC, b)", "n % 3, CONCAT(ELT(n % 3 + 1, 'é', 'Z', 'a'), n)"},
		{"a binary(16) PRIMARY KEY", "UNHEX(MD5(n))"},
		{"a enum('z', 'a'), b float, PRIMARY KEY (a, b)", "n % 2 + 1, n / 7"},
		{"a enum('z', '1', 'a'), b year, c int, PRIMARY KEY (a DESC, b, c)", "n % 3 + 1, n % 7, n"},
		{"a text, PRIMARY KEY (a(20))", "n"},
		{"a timestamp(1), b decimal(30), PRIMARY KEY (a, b)", "FROM_UNIXTIME(1000 + n % 2 / 10), 10000000000000000000000000 + n"},
		{"a int PRIMARY KEY, b longtext", "n, IF(n < 4, REPEAT('x', 5000000), '')"},
	}
	if f.IsMariaDB() {
		keys = append(keys, [2]string{"a uuid PRIMARY KEY", "INSERT(INSERT(MD5(n), 13, 1, n % 7 + 1), 17, 1, '9')"})
	} else {
		keys[1][1] = "UNHEX(LEFT(SHA2(n, 256), 32))"
	}
	for i, key := range keys {
		table := fmt.Sprint("t", i)
		f.exec(fmt.Sprintf(`CREATE TABLE %s (%s); INSERT INTO %[1]s WITH RECURSIVE half (m) AS (SELECT 1 UNION ALL SELECT m + 1 FROM half
			WHERE m < %[4]d) SELECT %[3]s FROM (SELECT m n FROM half UNION ALL SELECT m + %[4]d FROM half) numbers`, table, key[0], key[1], rows/2))
		copied, distinct := f.copy(table), map[string]bool{}
		for _, r := range copied {
			distinct[strings.Join(r.Key, ",")] = true
		}
		if len(copied) != rows || len(distinct) != rows {
			f.Errorf("%s: %d rows with %d keys, want %d", key[0], len(copied), len(distinct), rows)
		}
	}
}
