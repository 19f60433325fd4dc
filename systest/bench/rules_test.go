package bench

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250"
	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha"
	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/protos/pb"
	"dragg/systest/embedded"
)

// BenchmarkRules compares a user's queries under a rule for graph nodes with an administrator's queries, to which no rule applies.
// All people are of the department that the rule shows, so that both receive the same responses. The runs of the user and the
// administrator alternate, and the result is the median.
func BenchmarkRules(b *testing.B) {
	password := filepath.Join(b.TempDir(), "password")
	if err := os.WriteFile(password, []byte("password"), 0o600); err != nil {
		b.Fatal(err)
	}
	s := newSocialIn(b, embedded.ForTestWith(b, alpha.Config{Access: true, RootPasswordFile: password}), *embeddedPeople)
	if err := s.d.Executor().Alter(b.Context(), access.System(0), &api.Operation{Schema: "department: string @index(exact) ."}); err != nil {
		b.Fatal(err)
	}
	if err := s.d.ChangeAccess(b.Context(), &pb.AccessChange{SetNodeRule: &pb.NodeRule{Group: "readers", Type: "Person", Filter: `eq(department, "sales")`}}); err != nil {
		b.Fatal(err)
	}
	if _, err := s.d.Executor().Execute(b.Context(), access.System(0), &api.Request{
		CommitNow: true, Query: "{ p as var(func: has(handle)) }", Mutations: []*api.Mutation{{SetNquads: []byte(`uid(p) <dgraph.type> "Person" .
			uid(p) <department> "sales" .
			_:u <dgraph.xid> "reader" .
			_:u <dgraph.password> "password" .
			_:u <dgraph.user.group> _:g .
			_:g <dgraph.xid> "readers" .
			_:g <dgraph.acl.rule> _:r .
			_:r <dgraph.rule.predicate> "dgraph.all" .
			_:r <dgraph.rule.permission> "4" .`)}},
	}, txn.Options{}); err != nil {
		b.Fatal(err)
	}
	var clients [2]*dgo.Dgraph
	for i, user := range []string{access.Root, "reader"} {
		c, _, stop, err := s.d.Serve()
		if err != nil {
			b.Fatal(err)
		}
		defer stop()
		if err := c.Login(b.Context(), user, "password"); err != nil {
			b.Fatal(err)
		}
		clients[i] = c
	}
	for _, shape := range points()[:5] {
		b.Run(shape.Name, func(b *testing.B) {
			const size, runs = 200, 20 // queries of a run, and runs of an iteration
			var rates, ratios, processor []float64
			for b.Loop() {
				for run := range runs {
					var took, cost [2]time.Duration
					for _, i := range []int{run % 2, 1 - run%2} {
						start, before := time.Now(), processorTime(b)
						for j := range size {
							if _, err := clients[i].NewReadOnlyTxn().BestEffort().Query(b.Context(), shape.Text(s.world, run*size+j)); err != nil {
								b.Fatal(err)
							}
						}
						took[i], cost[i] = time.Since(start), processorTime(b)-before
					}
					rates, ratios = append(rates, size/took[1].Seconds()), append(ratios, float64(took[0])/float64(took[1]))
					processor = append(processor, float64(cost[1])/float64(cost[0]))
				}
			}
			b.ReportMetric(median(rates), "calls/s")
			b.ReportMetric(median(ratios), "rate-ratio")
			b.ReportMetric(median(processor), "cpu-ratio")
		})
	}
}

func median(list []float64) float64 {
	slices.Sort(list)
	return list[len(list)/2]
}
