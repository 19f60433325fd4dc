package sitesim

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc/metadata"
	"google.golang.org/protobuf/proto"

	"dragg/alpha"
	"dragg/alpha/txn"
	"dragg/internal/await"
	"dragg/internal/fault"
)

// Sizes of a life.
const (
	maxSites = 3
	labels   = 5
)

// life is the state of TestLife: the sites, and the data that they must have.
type life struct {
	*simulation    // the present sites; a restore or a load replaces them
	step           int
	isSecure       bool
	isSerializable bool // the default of the Alphas
	worlds         int  // number of sets of sites so far
	markers        int  // number of calls of awaitExchange so far
	baseDir        string
	lacksCypher    bool // a release without Cypher may serve the requests

	model       *model           // the data after the sites have exchanged everything
	cut         *cut             // nil if all sites are connected
	drift       *drift           // nil if all sites have the same definitions
	homes       map[string]*site // by predicate
	permissions map[*site]permissions
	used        map[string]bool // uids that must not be given to a new graph node
	// redefined and reindexed contain the last step that has changed the definition of each predicate, and its indexes.
	redefined, reindexed map[string]int

	cypherHistory

	moments []moment
	backups *backups // nil before the first backup
	tokens  map[login]string
}

// cut is the isolation of one site. Both sides have their own data until it ends.
type cut struct {
	site        *site
	began       time.Time
	own, others *model
	// isolated and connected record, for each graph node and predicate that a side has written, whether it has deleted all values.
	isolated, connected map[[2]string]bool
}

// moment is a snapshot of a site.
type moment struct {
	site        *site
	step        int
	ts          uint64
	model       *model
	indexes     map[string][]string
	permissions permissions
}

func newLife(t *testing.T, dir string, isSecure bool) *life {
	l := &life{baseDir: dir, isSecure: isSecure}
	l.beginFirst(t, nil)
	return l
}

// beginFirst starts the first site. launch is that of all simulations of this life.
func (l *life) beginFirst(t *testing.T, launch func(*site)) {
	l.cypherHistory = cypherHistory{ids: map[string]string{}}
	l.simulation, l.model = &simulation{launch: launch}, &model{map[string]definition{}, facts{}}
	if err := os.WriteFile(filepath.Join(l.baseDir, "password"), []byte(password), 0o600); err != nil {
		t.Fatal(err)
	}
	l.begin(t, l.isSecure)
	t.Cleanup(func() { l.stop() })
	if err := l.defineLabels(); err != nil {
		t.Fatal(err)
	}
}

// begin starts one empty cluster as the only site. It does not stop the former sites.
func (l *life) begin(t *testing.T, hasAccessControl bool) {
	l.worlds++
	l.simulation = &simulation{
		T: t, dir: filepath.Join(l.baseDir, fmt.Sprint(l.worlds)), net: newNetwork(), hasAccessControl: hasAccessControl, hasExactClocks: true,
		launch: l.launch, configure: func(c *alpha.Config) {
			c.History, c.RootPasswordFile = 24*time.Hour, filepath.Join(l.baseDir, "password")
			if l.isSerializable {
				c.Limits.Isolation = txn.Serializable
			}
		},
	}
	l.rng = l.newRNG(0)
	l.add()
	l.permissions, l.tokens, l.used = map[*site]permissions{}, map[login]string{}, l.model.uids()
	l.homes = map[string]*site{}
	l.redefined, l.reindexed, l.moments, l.backups = map[string]int{}, map[string]int{}, nil, nil
}

// site returns the site that the first argument of a step selects.
func (l *life) site(a arguments) *site { return l.sites[a.number(0)%len(l.sites)] }

// modelOf returns the data that a site must have.
func (l *life) modelOf(s *site) *model {
	switch {
	case l.cut == nil:
		return l.model
	case l.cut.site == s:
		return l.cut.own
	}
	return l.cut.others
}

// call repeats a request while the cluster is unavailable or aborts it, as a client does. It returns all other errors.
func (l *life) call(request func() error) (result error) {
	err := await.Poll("a response", func() error {
		result = request()
		if c := fault.ClassOf(fault.FromGRPC(result)); result != nil && (c == fault.Unavailable || c == fault.Aborted) {
			return result
		}
		return nil
	})
	if err != nil {
		return err
	}
	return result
}

// user is a user of a namespace.
type user struct {
	name      string
	namespace uint64
}

// login is a user at a site.
type login struct {
	user
	site *site
}

var root = user{name: "groot"}

// password is the password of all users.
const password = "password"

// as returns the context for the requests of a user.
func (l *life) as(s *site, u user) context.Context {
	l.Helper()
	if !s.hasAccessControl {
		return l.Context()
	}
	if l.tokens[login{u, s}] == "" {
		var jwt api.Jwt
		err := l.call(func() error {
			r, err := api.NewDgraphClient(s.client()).Login(l.Context(), &api.LoginRequest{Userid: u.name, Password: password, Namespace: u.namespace})
			if err != nil {
				return err
			}
			return proto.Unmarshal(r.Json, &jwt)
		})
		if err != nil {
			l.Fatalf("step %d failed at login: %v at %s: %v", l.step, u, s.name(), err)
		}
		l.tokens[login{u, s}] = jwt.AccessJwt
	}
	return metadata.AppendToOutgoingContext(l.Context(), "accessJwt", l.tokens[login{u, s}])
}

// commit commits a request, and returns the uids of its new graph nodes.
func (l *life) commit(ctx context.Context, s *site, r *api.Request) (uids map[string]string, err error) {
	r.CommitNow = true
	err = l.call(func() error {
		resp, err := api.NewDgraphClient(s.client()).Query(ctx, r)
		uids = resp.GetUids()
		return err
	})
	return uids, err
}

// mutate sets and deletes N-Quads as the root user.
func (l *life) mutate(s *site, set, del string) (map[string]string, error) {
	return l.commit(l.as(s, root), s, &api.Request{Mutations: []*api.Mutation{{SetNquads: []byte(set), DelNquads: []byte(del)}}})
}

// alter changes the schema of a site.
func (l *life) alter(s *site, op *api.Operation) error {
	return l.call(func() error {
		_, err := api.NewDgraphClient(s.client()).Alter(l.as(s, root), op)
		return err
	})
}

// isRefusal reports whether the server has refused a request for its content.
func isRefusal(err error) bool {
	return err != nil && fault.ClassOf(fault.FromGRPC(err)) == fault.Invalid
}

// quote returns a text as a literal of RDF and DQL.
func quote(text string) string {
	b, _ := json.Marshal(text) // every text can be encoded
	return string(b)
}
