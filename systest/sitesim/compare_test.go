package sitesim

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"dragg/cluster/topology"
	"dragg/internal/await"
	"dragg/protos/pb"
)

// While clients write at both sites, comparisons find equal data. They name the predicates with planted differences, and only those, also
// after a restart. The report ends with the repair.
func TestComparison(t *testing.T) {
	withSites(t, 2, nil, func(w *simulation) {
		a, b := w.sites[0], w.sites[1]
		w.define(a, "value: int .\nfacet: [uid] .\ntext: string @lang .\nhot: int .\nsame: [string] .")
		const right = "<0x1> <value> \"1\" .\n<0x1> <facet> <0x2> (k=1) .\n<0x1> <text> \"a\"@en .\n"
		w.commit(a, right+"<0x1> <same> \"a\" .\n<0x9> <same> \"b\" .")
		w.settle()
		w.define(b, "same: [string] @index(exact) .")
		retry(w.T, "a split", func() (any, error) {
			tablets := a.state().Tablets
			same := tablets[slices.IndexFunc(tablets, func(t *pb.Tablet) bool { return t.Predicate == "same" })]
			return a.zero.Move(w.Context(), &pb.MoveStep{Predicate: "same", Kind: pb.MoveKind_MOVE_BEGIN, To: 3 - same.Group, SplitAt: 5})
		})
		writing, stop := context.WithCancel(w.Context())
		defer w.workers.Wait()
		defer stop()
		for _, s := range w.sites {
			w.workers.Go(func() {
				for i := 0; writing.Err() == nil; i++ {
					_ = s.set(writing, fmt.Sprintf("<0x1> <hot> \"%d\" .\n_:n <hot> \"1\" .", i)) // it may conflict with a merge
					time.Sleep(siteDelay)
				}
			})
		}
		w.awaitEqual()

		planted := []string{"facet", "only", "text", "value"}
		a.mayDiffer.Store(true)
		b.mayDiffer.Store(true)
		w.changeTopology(b, func(d *topology.Document) error { d.Stay = planted; return nil })
		w.commit(b, "<0x1> <value> \"2\" .\n<0x1> <facet> <0x2> (k=2) .\n<0x1> <text> \"b\"@en .\n<0x1> <only> \"b\" .")
		written := b.state().Decided
		await.Until(w.T, "a window after the write", func() bool { return a.follower(b).Site.GetReceived() >= written })
		w.changeTopology(b, func(d *topology.Document) error { d.Stay = nil; return nil })
		reports := func() error {
			for s, other := range map[*site]*site{a: b, b: a} {
				if f := s.follower(other); !slices.Equal(f.Site.GetDiffering(), planted) {
					return fmt.Errorf("%s reports %v", s.name(), f)
				}
			}
			return nil
		}
		await.Until(w.T, "the reports", reports)
		stop()
		w.workers.Wait()
		w.net.setCut(a.id, b.id, true)
		a.restart()
		await.Until(w.T, "a report after the restart", func() bool { return a.follower(b).Error != "" })
		if err := reports(); err != nil {
			w.Error(err)
		}
		w.net.heal()
		w.commit(a, right)
		w.commit(b, `<0x1> <only> "b" .`)
		w.awaitEqual()
	})
}
