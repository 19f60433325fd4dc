package mongodb_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"go.mongodb.org/mongo-driver/v2/bson"
	"go.mongodb.org/mongo-driver/v2/mongo"
	"go.mongodb.org/mongo-driver/v2/mongo/options"

	"dragg/adapter"
	"dragg/adapter/adaptertest"
	"dragg/adapter/document"
	"dragg/adapter/mongodb"
	"dragg/internal/await"
	"dragg/internal/certs"
	"dragg/internal/seed"
	"dragg/systest/embedded"
	"dragg/systest/servers"
)

// An address can have several hosts, and no unknown option.
func TestAddress(t *testing.T) {
	for address, want := range map[string]string{
		"mongodb://127.0.0.1:1,127.0.0.1:2/shop?tls=true": "",
		"mongodb://127.0.0.1:1/shop?tsl=true":             "unknown option tsl",
		"mongodb://127.0.0.1:1":                           "name of the database",
	} {
		db, err := mongodb.New(address, "test", nil)
		if err == nil {
			err = db.Close(t.Context())
		}
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", address, err, want)
		}
	}
}

func start(t *testing.T, flags ...string) *servers.MongoDB {
	t.Helper()
	if !seed.Long() {
		t.Skip("needs a MongoDB server: runs in make test-long, or with TEST_LONG=1")
	}
	return servers.StartMongoDB(t, flags...)
}

// shop is a database with an adapter.
type shop struct {
	*adaptertest.Pair
	t  *testing.T
	db *mongo.Database
}

// newShop returns an adapter that is not yet running, for a new database with the collection c.
func newShop(t *testing.T, server *servers.MongoDB, documents ...string) *shop {
	t.Helper()
	name := strings.NewReplacer("/", "_", "$", "").Replace(t.Name())
	s := &shop{t: t, db: server.DB.Client().Database(name)}
	s.insert("c", documents...)
	s.Pair = adaptertest.NewPair(t, embedded.ForTest(t).Connect(t), "shop", func(adapterName string, described []adapter.Table) (adapter.Database, error) {
		return mongodb.New(strings.TrimSuffix(server.URL, "shop")+name, adapterName, described)
	})
	return s
}

func (s *shop) run(command string) {
	s.t.Helper()
	v, err := document.ParseJSON(command)
	var result struct {
		Errors []bson.M `bson:"writeErrors"`
	}
	if err == nil {
		err = s.db.RunCommand(s.t.Context(), v).Decode(&result)
	}
	if err != nil || result.Errors != nil {
		s.t.Fatalf("%v %v: %.200s", err, result.Errors, command)
	}
}

func (s *shop) insert(collection string, documents ...string) {
	s.t.Helper()
	s.run(fmt.Sprintf(`{"insert":%q,"documents":[%s]}`, collection, strings.Join(documents, ",")))
}

func (s *shop) set(id, fields string) {
	s.t.Helper()
	s.run(fmt.Sprintf(`{"update":"c","updates":[{"q":{"_id":%s},"u":{"$set":%s}}]}`, id, fields))
}

func (s *shop) awaitValues(want string) {
	s.t.Helper()
	s.Await(`{ q(func: type(c), orderasc: c._id) { v: c.v } }`, `{"q":[`+want+`]}`)
}

// awaitDocument waits until a document matches a filter.
func (s *shop) awaitDocument(filter string) {
	s.t.Helper()
	v, err := document.ParseJSON(filter)
	if err != nil {
		s.t.Fatal(err)
	}
	await.Until(s.t, filter, func() error { return s.db.Collection("c").FindOne(s.t.Context(), v).Err() })
}

func (s *shop) hasImages() bool {
	s.t.Helper()
	found, err := s.db.ListCollectionSpecifications(s.t.Context(), bson.M{"name": "c", "options.changeStreamPreAndPostImages.enabled": true})
	if err != nil {
		s.t.Fatal(err)
	}
	return len(found) == 1
}

// The graph follows the commands that replace a whole collection, and large documents.
func TestFollows(t *testing.T) {
	server := start(t)
	t.Run("replaced", func(t *testing.T) {
		s := newShop(t, server, `{"_id":1,"v":"a"}`)
		s.Start()
		s.Stop()
		s.run(`{"drop":"c"}`)
		s.insert("c", `{"_id":2}`)
		s.set("2", `{"v":"b"}`)
		s.Start()
		s.awaitValues(`{"v":"b"}`)
		s.insert("other", `{"_id":3,"v":"c"}`)
		s.run(`{"aggregate":"other","pipeline":[{"$out":"c"}],"cursor":{}}`)
		s.awaitValues(`{"v":"c"}`)
		s.run(`{"dropDatabase":1}`)
		s.insert("c", `{"_id":4,"v":"d"}`)
		s.awaitValues(`{"v":"d"}`)
		n := 0
		await.Until(t, "the images are enabled again", func() bool {
			n++
			s.set("4", fmt.Sprintf(`{"v":"%d"}`, n))
			return s.hasImages()
		})
		s.awaitValues(fmt.Sprintf(`{"v":"%d"}`, n))
	})
	t.Run("large", func(t *testing.T) {
		s := newShop(t, server, `{"_id":1,"v":"a"}`)
		s.Start()
		for i, size := range []int{9 << 20, 9<<20 + 1, 16<<20 - 200} {
			s.set("1", fmt.Sprintf(`{"v":"%d","other":"%s"}`, i, strings.Repeat("x", size)))
			s.awaitValues(fmt.Sprintf(`{"v":"%d"}`, i))
		}
	})
	t.Run("unfit", func(t *testing.T) {
		s := newShop(t, server, `{"_id":1,"v":1.5}`)
		s.Start()
		s.insert("c", `{"_id":2,"v":{"$numberDouble":"NaN"}}`, `{"_id":3,"v":"x"}`, `{"_id":"k"}`, `{"_id":4,"v":2.5}`)
		s.awaitValues(`{"v":1.5},{"v":2.5}`)
		s.AwaitSetAside("c 2 graph", "c 3 graph", "c k graph")
		s.set("2", `{"v":7}`)
		s.AwaitSetAside("c 3 graph", "c k graph")
	})
}

// A change of the graph reaches its own document, and changes nothing else.
func TestWrites(t *testing.T) {
	server := start(t)
	t.Run("mixed keys", func(t *testing.T) {
		const a, b = "596e275826f08b2730779e1f", "596e275826f08b2730779e20"
		ids := map[string]string{"k": `"k"`, a: `{"$oid":"` + a + `"}`, b: `"` + b + `"`, "7": "7", "1.5": "1.5", `{"a":1}`: `{"a":1}`, "true": "true"}
		var documents []string
		for _, id := range ids {
			documents = append(documents, `{"_id":`+id+`,"v":"old"}`)
		}
		s := newShop(t, server, documents...)
		s.Start()
		for key, id := range ids {
			s.Mutate(fmt.Sprintf("n as var(func: eq(c._id, %q))", key), `uid(n) <c.v> "new" .`, "")
			s.awaitDocument(`{"_id":` + id + `,"v":"new"}`)
		}
		s.AwaitEqual()
		s.insert("c", `{"_id":"7","v":"twin"}`)
		s.AwaitSetAside("c 7 graph")
		s.run(`{"delete":"c","deletes":[{"q":{"_id":"7"},"limit":1}]}`)
		s.AwaitSetAside()
		s.Await(`{ q(func: eq(c._id, "7")) { c.v } }`, `{"q":[{"c.v":"new"}]}`)
	})
	t.Run("lists and types", func(t *testing.T) {
		s := newShop(t, server, `{"_id":1,"l":[3,1,1,2],"n":{"$numberLong":"1"},"a":{"b":1}}`, `{"_id":2,"l":[1],"n":1}`)
		s.Start()
		s.set("2", `{"a":[{"x":1}]}`)
		s.Mutate("n as var(func: eq(c._id, 1))", `uid(n) <c.l> "9" .`+"\n"+`uid(n) <c.n> "2" .`, "")
		s.awaitDocument(`{"l":[3,1,1,2,9],"n":{"$eq":2,"$type":"long"}}`)
		s.Mutate("n as var(func: eq(c._id, 1))", "", `uid(n) <c.l> * .`)
		s.awaitDocument(`{"l":[]}`)
		s.Mutate("n as var(func: eq(c._id, 2))", `uid(n) <c.a.b> "5" .`, "")
		s.AwaitSetAside("c 2 database")
		s.awaitDocument(`{"a":[{"x":1}]}`)
	})
	t.Run("dictionary", func(t *testing.T) {
		var documents []string
		for i := range 60 {
			documents = append(documents, fmt.Sprintf(`{"_id":%d,"v":{"id%[1]d":{"n":1}}}`, i))
		}
		s := newShop(t, server, documents...)
		s.Start()
		s.set("1", `{"v.new":2}`)
		s.Await(`{ q(func: eq(c._id, 1)) { c.v } }`, `{"q":[{"c.v":"{\"id1\":{\"n\":1},\"new\":2}"}]}`)
		s.Mutate("n as var(func: eq(c._id, 2))", `uid(n) <c.v> "{\"b\": 3}" .`, "")
		s.awaitDocument(`{"_id":2,"v":{"b":3}}`)
		s.Mutate("n as var(func: eq(c._id, 2))", "", `uid(n) <c.v> * .`)
		s.awaitDocument(`{"_id":2,"v":{"$exists":false}}`)
		s.Mutate("n as var(func: eq(c._id, 2))", `uid(n) <c.v> "{\"c\":4}" .`, "")
		s.awaitDocument(`{"_id":2,"v":{"c":4}}`)
		s.AwaitEqual()
	})
	t.Run("refusals", func(t *testing.T) {
		s := newShop(t, server, `{"_id":"a","v":"a"}`)
		s.run(`{"drop":"c"}`)
		s.run(`{"create":"c","collation":{"locale":"en","strength":2},"validator":{"v":{"$ne":"bad"}}}`)
		s.insert("c", `{"_id":"a","v":"a"}`)
		s.Start()
		var nodes string
		for i, node := range [][2]string{{"A", "other"}, {"b", "bad"}, {"c", "good"}} {
			nodes += fmt.Sprintf("_:n%d <dgraph.type> \"c\" .\n_:n%[1]d <c._id> %q .\n_:n%[1]d <c.v> %[3]q .\n", i, node[0], node[1])
		}
		s.Mutate("", nodes, "")
		s.AwaitSetAside("c A database", "c b database")
		s.awaitDocument(`{"v":"good"}`)
		s.awaitDocument(`{"_id":"a","v":"a"}`)
	})
}

// The adapter announces its changes, refuses what it cannot follow, retreats from open transactions, and undoes its changes.
func TestPlanAndRemove(t *testing.T) {
	s := newShop(t, start(t), `{"_id":1,"v":"a"}`, `{"_id":"1","v":"b"}`)
	c, done := s.Config()
	defer done()
	if _, err := adapter.Plan(t.Context(), c); err == nil || !strings.Contains(err.Error(), "one node") {
		t.Errorf("two keys with the same text: %v", err)
	}
	s.run(`{"delete":"c","deletes":[{"q":{"_id":"1"},"limit":1}]}`)
	if changes, err := adapter.Plan(t.Context(), c); err != nil || len(changes) != 2 || s.hasImages() {
		t.Errorf("%q: %v", changes, err)
	}
	session, err := s.db.Client().StartSession()
	if err != nil {
		t.Fatal(err)
	}
	defer session.EndSession(t.Context())
	if _, err := session.WithTransaction(t.Context(), func(ctx context.Context) (any, error) {
		_, err := s.db.Collection("c").InsertOne(ctx, bson.M{"_id": 2, "v": "b"})
		s.Start()
		return nil, err
	}); err != nil {
		t.Fatal(err)
	}
	s.set("1", `{"v":"c"}`)
	s.awaitValues(`{"v":"c"},{"v":"b"}`)
	await.Until(t, "the images", s.hasImages)
	s.Stop()
	await.Until(t, "the removal", func() error {
		_, err := adapter.Remove(t.Context(), c)
		return err
	})
	if names, err := s.db.ListCollectionNames(t.Context(), bson.D{}); err != nil || !slices.Equal(names, []string{"c"}) || s.hasImages() {
		t.Errorf("the collections are %q, images %t: %v", names, s.hasImages(), err)
	}
}

// The adapter logs in with TLS and a password, and names the missing rights.
func TestLogin(t *testing.T) {
	dir := t.TempDir()
	err := errors.Join(certs.CreateCA(dir), certs.CreateNode(dir, []string{"127.0.0.1"}, time.Hour))
	key, err1 := os.ReadFile(dir + "/node.key")
	cert, err2 := os.ReadFile(dir + "/node.crt")
	if err := errors.Join(err, err1, err2, os.WriteFile(dir+"/both.pem", append(key, cert...), 0o600)); err != nil {
		t.Fatal(err)
	}
	server := start(t, "--tlsMode=allowTLS", "--tlsCertificateKeyFile="+dir+"/both.pem", "--tlsCAFile="+dir+"/ca.crt",
		"--tlsAllowConnectionsWithoutCertificates")
	s := &shop{t: t, db: server.DB}
	s.insert("c", `{"_id":1}`)
	for i, one := range []struct{ roles, want string }{{`"readWrite","dbAdmin"`, ""}, {`"readWrite"`, "lacks collMod on shop.c:"}, {`"read"`, "insert"}} {
		s.run(fmt.Sprintf(`{"createUser":"u%d","pwd":"secret","roles":[%s]}`, i, one.roles))
		db, err := mongodb.New(strings.Replace(server.URL, "//", fmt.Sprintf("//u%d:secret@", i), 1)+"?tls=true&tlsCAFile="+dir+"/ca.crt", "test", nil)
		if err != nil {
			t.Fatal(err)
		}
		_, err = db.Plan(t.Context(), []string{"c"}, "")
		if _ = db.Close(t.Context()); (err == nil) != (one.want == "") || err != nil && !strings.Contains(err.Error(), one.want) {
			t.Errorf("%+v: %v", one, err)
		}
	}
}

var dialect = adaptertest.Dialect{
	Int: adaptertest.Type{Name: "int", Graph: "int"}, Text: adaptertest.Type{Name: "text", Graph: "string"},
	Types: []adaptertest.Type{
		{Name: "long", Graph: "int", IsKey: true, Values: []string{"-9223372036854775808", "0", "9007199254740993", "9223372036854775807"}},
		{Name: "double", Graph: "float", Values: []string{"0.30000000000000004", "1e+300", "5"}, Unstorable: []string{"NaN", "+Inf"}},
		{Name: "decimal", Graph: "bigfloat", Values: []string{"0.1", "1.50", "123456789012345678901234.5678"}, Odd: []string{"0." + strings.Repeat("7", 40)}, Unstorable: []string{"NaN"}},
		{Name: "bool", Graph: "bool", Values: []string{"true", "false"}},
		{Name: "date", Graph: "datetime", IsKey: true, Values: []string{"2020-06-01T12:00:00Z", "1969-12-31T23:59:59.999Z", "0001-01-01T00:00:00Z"}, Odd: []string{"2020-06-01T12:00:00.1234+02:00"}},
		{Name: "id", Graph: "string", IsKey: true, Values: []string{strings.Repeat("a", 24), strings.Repeat("1", 24), strings.Repeat("2", 24), strings.Repeat("b", 24)}},
		{Name: "text", Graph: "string", Values: []string{"", "$n", "<&>\u2028\t\x00"}},
		{Name: "json", Graph: "string", Values: []string{`[{"a":1},null]`, `[[1],[2]]`}, Odd: []string{`[ {"a": 2} ]`, "{"}},
		{Name: "int", Graph: "int", IsList: true, Values: []string{"3", "1", "2"}, Odd: []string{"5000000000"}},
		{Name: "text", Graph: "string", IsList: true, Values: []string{"", `a "b"`, "{}"}},
		{Name: "double", Graph: "float", IsList: true, Values: []string{"1.5", "2"}, Unstorable: []string{"NaN"}},
	},
	KeyName: "_id", HasUnique: true, HasRequired: true,
}

// store is an adaptertest.Store.
type store struct{ db *mongo.Database }

func (s store) Create(ctx context.Context, tables []adaptertest.Table) error {
	var errs []error
	for _, t := range tables {
		required := bson.M{}
		for _, c := range t.Columns {
			if c.IsRequired {
				required[c.Name] = bson.M{"$ne": nil}
			}
		}
		errs = append(errs, s.db.CreateCollection(ctx, t.Name, options.CreateCollection().SetValidator(required)))
		for _, c := range t.Columns {
			if c.IsUnique {
				_, err := s.db.Collection(t.Name).Indexes().CreateOne(ctx, mongo.IndexModel{
					Keys: bson.M{c.Name: 1}, Options: options.Index().SetUnique(true).SetSparse(true),
				})
				errs = append(errs, err)
			}
		}
	}
	return errors.Join(errs...)
}

func typed(kind, text string) (v any) {
	switch kind {
	case "int":
		v, _ = strconv.Atoi(text)
	case "long":
		v, _ = strconv.ParseInt(text, 10, 64)
	case "double":
		v, _ = strconv.ParseFloat(text, 64)
	case "decimal":
		v, _ = bson.ParseDecimal128(text)
	case "bool":
		v = text == "true"
	case "date":
		v, _ = time.Parse(time.RFC3339Nano, text)
	case "json":
		v, _ = document.ParseJSON(text)
	default:
		if id, err := bson.ObjectIDFromHex(text); err == nil {
			return id
		}
		v = text
	}
	return v
}

func (s store) Write(ctx context.Context, tables []adaptertest.Table, rows []adapter.Row) error {
	return s.db.Client().UseSession(ctx, func(ctx context.Context) error {
		_, err := mongo.SessionFromContext(ctx).WithTransaction(ctx, func(ctx context.Context) (_ any, err error) {
			for i := 0; i < len(rows) && err == nil; i++ {
				err = s.write(ctx, &tables[slices.IndexFunc(tables, func(t adaptertest.Table) bool { return t.Name == rows[i].Table })], &rows[i])
			}
			return nil, err
		})
		return err
	})
}

func (s store) write(ctx context.Context, t *adaptertest.Table, r *adapter.Row) (err error) {
	in, id, fields := s.db.Collection(t.Name), bson.M{"_id": typed(t.Columns[0].Type.Name, r.Key[0])}, bson.M{}
	for _, c := range t.Columns {
		v, ok := r.Values[c.Name]
		list := bson.A{}
		for _, text := range v.List {
			list = append(list, typed(c.Type.Name, text))
		}
		switch {
		case !ok:
		case v.Null:
			fields[c.Name] = nil
		case c.Type.IsList:
			fields[c.Name] = list
		default:
			fields[c.Name] = typed(c.Type.Name, v.Text)
		}
	}
	switch r.Op {
	case adapter.Insert:
		_, err = in.InsertOne(ctx, fields)
	case adapter.Update:
		_, err = in.UpdateOne(ctx, id, bson.M{"$set": fields})
	default:
		_, err = in.DeleteOne(ctx, id)
	}
	return err
}

func (s store) Rows(ctx context.Context, t *adaptertest.Table) (out []map[string]adapter.Value, err error) {
	found, err := s.db.Collection(t.Name).Find(ctx, bson.D{})
	if err != nil {
		return nil, err
	}
	var documents []bson.D
	err = found.All(ctx, &documents)
	for _, doc := range documents {
		row := map[string]adapter.Value{}
		for _, e := range doc {
			row[e.Key] = document.FieldOf(e.Value).Value
		}
		out = append(out, row)
	}
	return out, err
}

// describe maps all columns with their real types, which a sample may not show.
func describe(m *adapter.Mapping, tables []adaptertest.Table) {
	var all []adapter.Table
	for _, t := range tables {
		one := adapter.Table{Name: t.Name, Key: t.Key, Inferred: true}
		for _, c := range t.Columns {
			one.Columns = append(one.Columns, adapter.Column{Name: c.Name, Type: c.Type.Graph, List: c.Type.IsList})
		}
		all = append(all, one)
	}
	proposed, _ := adapter.Propose(m.Name, m.Source, all)
	m.Tables = proposed.Tables
}

// Both sides become equal, for random schemas and writes.
func TestDrawn(t *testing.T) {
	for n := range seed.Rounds(1, 4) {
		t.Run(fmt.Sprint("schema", n), func(t *testing.T) {
			server := start(t)
			adaptertest.Run(t, adaptertest.Subject{
				Dialect: dialect, Store: store{server.DB}, Graph: embedded.ForTest(t).Connect(t), Adapt: describe,
				Open: func(name string, described []adapter.Table) (adapter.Database, error) {
					return mongodb.New(server.URL, name, described)
				},
				Restart: func() {
					server.Kill()
					server.Start()
				},
			})
		})
	}
}
