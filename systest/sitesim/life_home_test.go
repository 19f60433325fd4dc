package sitesim

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/cluster/topology"
	"dragg/internal/await"
	"dragg/internal/fault"
)

// This file has the steps that give predicates a home, and the model of who may write.

// allPredicates is the key of life.homes for the predicates without a home of their own.
const allPredicates = ""

// homeOf returns the only site that may write a predicate, or nil if all may.
func (l *life) homeOf(predicate string) *site {
	if s := l.homes[predicate]; s != nil {
		return s
	}
	return l.homes[allPredicates]
}

// writerOf returns the home of a predicate or, if it has none, s.
func (l *life) writerOf(predicate string, s *site) *site {
	if home := l.homeOf(predicate); home != nil {
		return home
	}
	return s
}

// isFailing reports whether a home is cut off from a majority, which will replace it.
func (l *life) isFailing(home *site) bool {
	return l.cut != nil && l.cut.site == home && len(l.sites) > 2
}

// mustAccept reports whether a site has to accept the writes of a predicate.
func (l *life) mustAccept(s *site, predicate string) bool {
	home := l.homeOf(predicate)
	return home == nil || home == s && !l.isFailing(s)
}

// write sets and deletes N-Quads of a predicate, and reports whether the site has accepted them. Only the home may. During a failover,
// any site may refuse, but once another site has accepted a write, that site is the home.
func (l *life) write(s *site, predicate, set, del string) (uids map[string]string, ok bool, err error) {
	return l.attempt(l.as(s, root), s, predicate, &api.Request{Mutations: []*api.Mutation{{SetNquads: []byte(set), DelNquads: []byte(del)}}})
}

// attempt is like write, for any request.
func (l *life) attempt(ctx context.Context, s *site, predicate string, request *api.Request) (uids map[string]string, ok bool, err error) {
	if l.mustAccept(s, predicate) {
		uids, err = l.commit(ctx, s, request)
		return uids, err == nil, err
	}
	request.CommitNow = true
	r, err := api.NewDgraphClient(s.client()).Query(ctx, request)
	switch c, home := fault.ClassOf(fault.FromGRPC(err)), l.homeOf(predicate); {
	case err != nil && (c == fault.Invalid || c == fault.Unavailable || c == fault.Aborted):
		return nil, false, nil
	case err != nil:
		return nil, false, err
	case !l.isFailing(home):
		return nil, false, fmt.Errorf("%s has accepted a write of %s, whose home is %s", s.name(), predicate, home.name())
	default:
		l.replaceHome(home, s)
		return r.Uids, true, nil
	}
}

func (l *life) replaceHome(old, heir *site) {
	for p, home := range l.homes {
		if home == old {
			l.homes[p] = heir
		}
	}
}

// setHome makes a site the home of a predicate. The number 0 makes it the home of all others instead, and 1 removes all homes.
func (l *life) setHome(a arguments) error {
	if len(l.sites) == 1 {
		return nil
	}
	if err := l.heal(); err != nil {
		return err
	}
	switch a.number(2) {
	case 0:
		l.homes[allPredicates] = l.site(a)
	case 1:
		clear(l.homes)
	default:
		l.homes[a[1]] = l.site(a)
	}
	l.applyHomes()
	return nil
}

// applyHomes writes the homes of the model into the topology.
func (l *life) applyHomes() {
	l.changeTopology(l.sites[0], func(d *topology.Document) error {
		d.Home, d.Homes = "", map[string]string{}
		for p, home := range l.homes {
			if p == allPredicates {
				d.Home = home.name()
			} else {
				d.Homes[p] = home.name()
			}
		}
		return nil
	})
	l.awaitTopology()
}

// failOver cuts the home of a predicate off from two other sites. The next steps run while they replace it. For an odd number, the step
// itself writes at all sites until they have, and for one above 5, it then restarts the former home.
func (l *life) failOver(a arguments) error {
	if err := l.growTo(maxSites); err != nil {
		return err
	}
	if err := l.define(a[1]); err != nil {
		return err
	}
	if err := l.setHome(arguments{a[0], a[1], fmt.Sprint(a.number(2) / 2 * 2)}); err != nil {
		return err
	}
	if err := l.cutOff(a); err != nil || a.number(2)%2 == 0 {
		return err
	}
	for round := range 7 {
		time.Sleep(3 * time.Second)
		if round == 6 {
			if err := l.awaitHeir(); err != nil {
				return err
			}
			if a.number(2) > 5 {
				l.cut.site.restart()
			}
		}
		for i := range l.sites {
			if err := l.set(arguments{fmt.Sprint(i), "n0", a[1], fmt.Sprint(round + i), "0"}); err != nil {
				return err
			}
		}
	}
	return nil
}

// awaitHeir waits until the majority agrees on the site that replaces the one that is cut off, if that is a home.
func (l *life) awaitHeir() error {
	former := l.cut.site
	keys := slices.Collect(maps.Keys(l.homes))
	i := slices.IndexFunc(keys, func(p string) bool { return l.isFailing(l.homes[p]) })
	if i < 0 {
		return nil
	}
	others := slices.DeleteFunc(slices.Clone(l.sites), func(s *site) bool { return s == former })
	return await.Poll("a new home", func() bool {
		t := others[0].state().Site.Topology
		heir := slices.IndexFunc(others, func(s *site) bool { return uint32(s.id) == topology.HomeOf(t, keys[i]).GetId() })
		if heir < 0 || others[1].state().Site.Topology.Version != t.Version {
			return false
		}
		l.replaceHome(former, others[heir])
		return true
	})
}

// compareHomes checks that no home has moved without a reason.
func (l *life) compareHomes(s *site) error {
	for p, home := range l.homes {
		if got := topology.HomeOf(s.state().Site.Topology, p); l.cut == nil && got.GetId() != uint32(home.id) {
			return fmt.Errorf("the home of %q is %s, want %s", p, got.GetName(), home.name())
		}
	}
	return nil
}
