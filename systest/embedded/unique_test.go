package embedded

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha"
	"dragg/internal/seed"
	"dragg/protos/pb"
)

const (
	duplicate    = "could not insert duplicate value for type"
	plainBooking = "type Booking {\nroom\nday\n}"
	ruledBooking = "type Booking @unique(room, day) {\nroom\nday\n}"
)

// Random requests are refused exactly if a naive model of their result has two bookings with the same room and day. Each kind of index
// must give this result.
func TestUniqueLikeModel(t *testing.T) {
	rng := seed.Rand(t)
	withTester(t, alpha.Config{}, func(c tester) {
		var crowd []string // makes the lists of the indexes long
		for i := 100; i < 200; i++ {
			crowd = append(crowd, fmt.Sprintf("%d room %d; %[1]d day '%[2]d'", i, 1+i%2))
		}
		for _, indexes := range []string{"room: uid @reverse .\nday: int .", "room: uid .\nday: int @index(int) .", integritySchema} {
			c.alter(indexes)
			c.dropData()
			model, refused := map[string]string{}, 0 // objects by subject and predicate
			for round := range seed.Rounds(120, 1500) {
				if round == 60 {
					c.write(crowd...)
				}
				next := maps.Clone(model)
				var texts []string
				for range 1 + rng.IntN(4) {
					k := rng.IntN(3)
					field := fmt.Sprint(1+rng.IntN(5), " ", []string{"type", "room", "day"}[k])
					object := []string{"'Booking'", fmt.Sprint(1 + rng.IntN(2)), fmt.Sprintf("'%d'", 1+rng.IntN(2))}[k]
					switch rng.IntN(10) {
					case 0:
						texts = append(texts, "-"+field+" *")
						delete(next, field)
					case 1:
						if texts = append(texts, "-"+field+" "+object); next[field] == object {
							delete(next, field)
						}
					default:
						texts, next[field] = append(texts, field+" "+object), object
					}
				}
				if hasDuplicate(next) {
					c.refuse(duplicate, texts...)
					refused++
					continue
				}
				c.write(texts...)
				model = next
			}
			if refused < 3 {
				c.Errorf("only %d requests were refused", refused)
			}
		}
	})
}

func hasDuplicate(model map[string]string) bool {
	seen := map[[2]string]bool{}
	for i := 1; i <= 5; i++ {
		key := [2]string{model[fmt.Sprint(i, " room")], model[fmt.Sprint(i, " day")]}
		if model[fmt.Sprint(i, " type")] == "" || slices.Contains(key[:], "") {
			continue
		}
		if seen[key] {
			return true
		}
		seen[key] = true
	}
	return false
}

// Values are duplicates if eq treats them as equal. Translations do not count.
func TestUniqueValues(t *testing.T) {
	withTester(t, alpha.Config{}, func(c tester) {
		for i, one := range [][4]string{
			{"datetime @index(year)", "'2026-01-01T00:30:00+01:00'", "'2025-12-31T23:30:00Z'", "'2025-12-31T23:30:01Z'"},
			{"float @index(float)", "'0'", "'-0.0'", "'0.5'"},
			{"bigfloat @index(bigfloat)", "'1.50'", "'1.5'", "'1.51'"},
			{"bool @index(bool)", "'true'", "'true'", "'false'"},
			{"string @index(term)", "'a-b'", "'a-b'", "'b-a'"},
			{"string @index(hash)", "''", "''", "'x'"},
			{"string @index(exact) @lang", "'a'", "'a'", "'a'@de"},
		} {
			c.alter(fmt.Sprintf("v%d: %s .\ntype T%[1]d @unique(v%[1]d) { v%[1]d }", i, one[0]))
			with := func(value string) string { return fmt.Sprintf("_:n type 'T%d'; _:n v%[1]d %s", i, value) }
			c.write(with(one[1]))
			c.refuse(duplicate, with(one[2]))
			c.write(with(one[3]))
		}
		first := c.begin("1 type 'Booking'; 1 room 9; 1 day '1'")
		second := steps("_:b type 'Booking'; _:b room 9; _:b day '01'")
		second.StartTs, second.Hash = first.StartTs, first.Hash
		_, err := c.try(second)
		c.wantError(err, `a new node would have the same room [0x9] and day [1] as node 0x1`)
	})
}

// A schema change is refused if the data or the predicates do not fit a rule afterwards.
func TestUniqueSchemaChanges(t *testing.T) {
	withTester(t, alpha.Config{}, func(c tester) {
		c.alter(plainBooking + "\nday: string .")
		c.write("1 type 'Booking'; 1 room 9; 1 day '7'; 2 type 'Booking'; 2 room 9; 2 day '7'; 3 room 9; 3 day '7'; 4 type 'Booking'; 5 type 'Booking'")
		c.wantError(c.tryAlter(ruledBooking), "nodes 0x1 and 0x2 have the same values")
		_, err := c.alpha.PreviewAlter(c.Context(), c.sender, ruledBooking)
		c.wantError(err, "nodes 0x1 and 0x2 have the same values")
		c.write("2 day '07'")
		c.alter(ruledBooking)
		c.refuse(duplicate, "3 type 'Booking'")
		for text, want := range map[string]string{
			"day: int .":                           "nodes 0x1 and 0x2 have the same values",
			"day: [string] .":                      "needs a single text",
			"room: uid .":                          "needs an index",
			"type T @unique(age) { age }":          "needs an index",
			"type T @unique(likes) { likes }":      "needs a single text",
			"p: geo .\ntype T @unique(p) { p }":    "needs a single text",
			"type T @unique(room, age) { room }":   "age, which is not a field",
			"type T @unique(missing) { missing } ": "missing",
		} {
			c.wantError(c.tryAlter(text), want)
		}
		c.wantError(c.alpha.Alter(c.Context(), c.sender, &api.Operation{DropAttr: "day"}), "@unique(room, day) of type Booking needs it")
		c.alter("room: uid .\nday: string @index(hash) .")
		c.refuse(duplicate, "2 day '7'")
		c.alter(plainBooking)
		c.write("2 day '7'")
	})
}

// A site or a restore can define a rule that does not fit the predicates. The rule then holds, or the writes of its type are refused.
func TestUnfitRuleFailsClosed(t *testing.T) {
	withTester(t, alpha.Config{}, func(c tester) {
		for _, text := range []string{"type Seat @unique(row, day) {\nrow\nday\n}", "type Pair @unique(knows, day) {\nknows\nday\n}"} {
			if err := c.alpha.Alterer().RestoreDefinition(c.Context(), &pb.SchemaChange{Definition: text}); err != nil {
				c.Fatal(err)
			}
		}
		c.write("1 type 'Seat'; 1 day '1'; 2 type 'Seat'; 2 day '1'")
		c.refuse("has no definition yet", "1 row 8; 1 row 9")
		c.wantError(c.tryAlter("row: [uid] ."), "needs a single text")
		c.write("1 row 9")
		c.refuse(duplicate, "2 row 9")

		c.write("3 knows 9; 3 day '1'")
		c.refuse("@unique(knows, day) of type Pair needs a single text", "3 type 'Pair'")
		c.alter("type Pair {\nknows\nday\n}")
		c.write("3 type 'Pair'")
	})
}

// A transaction that began before @unique was added cannot commit a duplicate, whether it has written already or not.
func TestUniqueAbortsEarlierTransactions(t *testing.T) {
	withTester(t, alpha.Config{}, func(c tester) {
		c.alter(plainBooking + "\nmail: string @index(exact) .")
		c.write("2 room 9; 2 day '1'; 3 room 9; 3 type 'Booking'")
		written := c.begin("2 type 'Booking'")
		late := []*api.Request{steps("3 day '1'"), steps("3 mail 'a'")}
		for _, r := range late {
			started := c.do(&api.Request{Query: `{ q(func: uid(1)) { uid } }`}).Txn
			r.StartTs, r.Hash = started.StartTs, started.Hash
		}
		c.write("1 type 'Booking'; 1 room 9; 1 day '1'; 1 mail 'a'")
		c.alter(ruledBooking + "\nmail: string @index(exact) @unique .")
		c.wantError(c.commit(written), "retry")
		for _, r := range late {
			_, err := c.try(r)
			c.wantError(err, "has changed since the transaction began")
		}
	})
}

// Another Alpha writes a duplicate while the rule is added: during the scan, during the check of the changes, or behind the fence. Exactly
// one of the two is refused. Each earlier phase gets a harmless change, so that the next one has something to read.
func TestUniqueIsAddedDuringWrites(t *testing.T) {
	withTester(t, alpha.Config{}, func(c tester) {
		writer := c
		writer.alpha = c.groups.Others[0].Executor()
		c.write("1 type 'Booking'; 1 room 9; 1 day '1'; 2 type 'Booking'; 2 room 9")
		const fenced = 2
		for phase := range fenced + 1 {
			c.alter(plainBooking)
			c.write("2 day '2'")
			reads, written := 0, make(chan error, 1)
			c.groups.setDisturb(func(request any, send func() error) error {
				if _, ok := request.(*pb.TaskRequest); !ok {
					return send()
				}
				if reads++; reads <= phase {
					writer.write(fmt.Sprintf("2 day '%d'", 2+reads))
				} else if reads == phase+1 {
					go func() {
						_, err := writer.try(steps("2 day '1'"))
						written <- err
					}()
					time.Sleep(100 * time.Millisecond) // in simulated time: until the writer has ended or waits
				}
				return send()
			})
			err := c.tryAlter(ruledBooking)
			if reads <= phase {
				c.Fatalf("the schema change has ended with %v after %d reads", err, reads)
			}
			refusal := <-written
			if c.groups.setDisturb(nil); phase == fenced {
				err, refusal = refusal, err
			}
			if c.wantError(err, "have the same"); refusal != nil {
				c.Errorf("phase %d: both were refused, also with %v", phase, refusal)
			}
		}
	})
}
