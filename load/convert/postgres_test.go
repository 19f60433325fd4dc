package convert

import (
	"bytes"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"dragg/systest/servers"
)

func TestPostgres(t *testing.T) {
	server := servers.StartPostgres(t)
	server.Exec(`
		CREATE SCHEMA crew;
		CREATE TABLE language (id int PRIMARY KEY, code text UNIQUE NOT NULL);
		CREATE TABLE film (id bigserial PRIMARY KEY, title text, price numeric(5,2), big numeric, released date, shown timestamptz,
			tags text[], language_id int REFERENCES language, original text REFERENCES language (code), sequel_of bigint REFERENCES film);
		CREATE TABLE crew.actor (first text, last text, PRIMARY KEY (first, last));
		CREATE TABLE plays (film_id bigint REFERENCES film, first text, last text, role text, since date,
			PRIMARY KEY (film_id, first, last), FOREIGN KEY (first, last) REFERENCES crew.actor);
		CREATE TABLE part (id int PRIMARY KEY) PARTITION BY LIST (id);
		CREATE TABLE part1 PARTITION OF part FOR VALUES IN (1);
		CREATE TABLE visit (days date[], part_id int REFERENCES part1);
		CREATE TABLE log (day int, twice int GENERATED ALWAYS AS (2 * day) STORED) PARTITION BY LIST (day);
		CREATE TABLE log1 PARTITION OF log FOR VALUES IN (1);
		CREATE TABLE log2 PARTITION OF log FOR VALUES IN (2);
		INSERT INTO log VALUES (1), (2);
		INSERT INTO part VALUES (1);
		INSERT INTO visit VALUES ('{infinity,2001-02-03}', 1);
		INSERT INTO language VALUES (1, 'en'), (2, 'de');
		INSERT INTO film VALUES (1, 'One', 4.99, 12345678901234567890, '2001-02-03', '2001-02-03 04:05:06.5+00', '{"a","b c"}', 1, 'de', NULL),
			(2, 'Two "2"', NULL, NULL, 'infinity', NULL, NULL, NULL, NULL, 1);
		INSERT INTO crew.actor VALUES ('Ann', 'Lee');
		INSERT INTO plays VALUES (1, 'Ann', 'Lee', 'Eve', '2000-01-01')`)
	var quads bytes.Buffer
	o := NewOutput(&quads)
	if err := Postgres(t.Context(), server.Address(), o); err != nil {
		t.Fatal(err)
	}
	if err := o.Finish(); err != nil {
		t.Fatal(err)
	}
	numbers := map[string]string{} // the key of a row in a table without a primary key is its address
	quads = *bytes.NewBufferString(regexp.MustCompile(`(log|visit)/[^>]+`).ReplaceAllStringFunc(quads.String(), func(id string) string {
		if numbers[id] == "" {
			numbers[id] = fmt.Sprint("row", len(numbers)+1)
		}
		return numbers[id]
	}))
	check(t, o, &quads, `<crew.actor/Ann%2CLee> <dgraph.type> "crew.actor" .
<crew.actor/Ann%2CLee> <crew.actor.first> "Ann" .
<crew.actor/Ann%2CLee> <crew.actor.last> "Lee" .
<film/1> <dgraph.type> "film" .
<film/1> <film.language> <language/1> .
<film/1> <film.original> <language/2> .
<film/1> <film.id> "1" .
<film/1> <film.title> "One" .
<film/1> <film.price> "4.99" .
<film/1> <film.big> "1.234567890123456789e+19" .
<film/1> <film.released> "2001-02-03T00:00:00Z" .
<film/1> <film.shown> "2001-02-03T04:05:06.5Z" .
<film/1> <film.tags> "a" (index=0) .
<film/1> <film.tags> "b c" (index=1) .
<film/2> <dgraph.type> "film" .
<film/2> <film.sequel_of> <film/1> .
<film/2> <film.id> "2" .
<film/2> <film.title> "Two \"2\"" .
<language/1> <dgraph.type> "language" .
<language/1> <language.id> "1" .
<language/1> <language.code> "en" .
<language/2> <dgraph.type> "language" .
<language/2> <language.id> "2" .
<language/2> <language.code> "de" .
<row1> <dgraph.type> "log" .
<row1> <log.day> "1" .
<row1> <log.twice> "2" .
<row2> <dgraph.type> "log" .
<row2> <log.day> "2" .
<row2> <log.twice> "4" .
<part/1> <dgraph.type> "part" .
<part/1> <part.id> "1" .
<film/1> <plays> <crew.actor/Ann%2CLee> (role="Eve", since=2000-01-01T00:00:00Z) .
<row3> <dgraph.type> "visit" .
<row3> <visit.days> "2001-02-03T00:00:00Z" (index=0) .
<row3> <visit.part_id> "1" .
`, `<crew.actor.first>: string .
<crew.actor.last>: string .
<film.big>: bigfloat .
<film.id>: int .
<film.language>: uid @reverse .
<film.original>: uid @reverse .
<film.price>: float .
<film.released>: datetime .
<film.sequel_of>: uid @reverse .
<film.shown>: datetime .
<film.tags>: [string] .
<film.title>: string .
<language.code>: string .
<language.id>: int .
<log.day>: int .
<log.twice>: int .
<part.id>: int .
<plays>: [uid] @reverse .
<visit.days>: [datetime] .
<visit.part_id>: int .
type <crew.actor> {
  <crew.actor.first>
  <crew.actor.last>
}
type <film> {
  <film.big>
  <film.id>
  <film.language>
  <film.original>
  <film.price>
  <film.released>
  <film.sequel_of>
  <film.shown>
  <film.tags>
  <film.title>
}
type <language> {
  <language.code>
  <language.id>
}
type <log> {
  <log.day>
  <log.twice>
}
type <part> {
  <part.id>
}
type <visit> {
  <visit.days>
  <visit.part_id>
}
`)
	if o.Omitted["film.released"] != 1 || o.Omitted["visit.days"] != 1 {
		t.Errorf("omitted %v", o.Omitted)
	}
}

// A row of a table that inherits appears once, keys with commas stay apart, and texts of another encoding become UTF-8.
func TestPostgresKeepsRowsApart(t *testing.T) {
	db := servers.StartPostgres(t).Database(t, "latin", "ENCODING LATIN1 TEMPLATE template0")
	db.Exec(`CREATE TABLE parent (a text, b text, PRIMARY KEY (a, b)); CREATE TABLE child (PRIMARY KEY (a, b)) INHERITS (parent);
		INSERT INTO parent VALUES ('x,y', 'z'), ('x', 'y,z'); INSERT INTO child VALUES (E'M\xfcller', '')`)
	var quads bytes.Buffer
	o := NewOutput(&quads)
	if err := errors.Join(Postgres(t.Context(), db.Address(), o), o.Finish()); err != nil {
		t.Fatal(err)
	}
	nodes := regexp.MustCompile(`(?m)^\S+ <dgraph.type>`).FindAllString(quads.String(), -1)
	if len(slices.Compact(nodes)) != 3 || strings.Count(quads.String(), `"Müller"`) != 1 {
		t.Errorf("got\n%s", &quads)
	}
}
