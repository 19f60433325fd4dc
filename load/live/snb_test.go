package live_test

import (
	"testing"

	"dragg/internal/dataset"
	"dragg/load/live"
	"dragg/systest/embedded"
)

// One load with a mapping stores all rows of the tables of LDBC.
func TestTablesOfLDBC(t *testing.T) {
	cfg := live.Config{Paths: []string{dataset.Require(t, "snb/data")}, Reading: live.Reading{Mapping: "testdata/snb.yaml"}}
	client := embedded.ForTest(t).Server().Loader()
	if s, err := live.Run(t.Context(), cfg, client); err != nil || s.Loaded != 55_566 || s.Records != s.Loaded {
		t.Fatalf("%s, %v", s, err)
	}
	got := ask(t.Context(), t, client, `{ var(func: type(Person)) { k as count(knows) e as count(email) }
		sums() { knows: sum(val(k)) emails: sum(val(e)) }
		times(func: type(Person)) @filter(ge(creationDate, "2010-01-01")) { count(uid) } }`)
	if want := `{"sums":[{"knows":825},{"emails":496}],"times":[{"count":222}]}`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
