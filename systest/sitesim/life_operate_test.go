package sitesim

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/cluster/placement"
	"dragg/cluster/topology"
	"dragg/internal/await"
	"dragg/protos/pb"
	"dragg/schema"
)

// This file has the steps of operators that change nodes, sites and permissions.

// beginMove begins to move a tablet of a predicate to the other group. The next steps run while it moves.
func (l *life) beginMove(s *site, predicate string, splitAt uint64) {
	for _, t := range slices.Backward(s.state().Tablets) {
		if t.Namespace == 0 && schema.PredicateOf(t.Predicate) == predicate {
			step := &pb.MoveStep{Predicate: t.Predicate, Kind: pb.MoveKind_MOVE_BEGIN, To: 3 - t.Group, SplitAt: splitAt}
			if _, err := s.control.Move(l.Context(), step); err == nil { // it may be moving already, or lack the uid
				return
			}
		}
	}
}

func (l *life) move(a arguments) error {
	l.beginMove(l.site(a), a[1], 0)
	return nil
}

func (l *life) split(a arguments) error {
	if uid, err := strconv.ParseUint(l.model.find(a[2]), 0, 64); err == nil {
		l.beginMove(l.site(a), a[1], uid)
	}
	return nil
}

// joinParts asks for the join of a predicate. The next steps run while its first move begins, in the middle, or after its end.
func (l *life) joinParts(a arguments) error {
	s := l.site(a)
	if _, err := s.control.Move(l.Context(), &pb.MoveStep{Predicate: a[1], Kind: pb.MoveKind_MOVE_WANT_JOIN}); err != nil {
		return nil //nolint:nilerr // the predicate is not split
	}
	isJoining := func(t *pb.Tablet) bool { return t.Namespace == 0 && t.Predicate == a[1] && t.WantsJoin }
	switch k := a.number(2); {
	case k < 3:
		return nil
	case k < 7 || l.cut != nil: // a site that is cut off can delay the join
		for range 50 { // until two parts are being copied into one
			if tablets := s.state().Tablets; slices.ContainsFunc(tablets, placement.IsAbsorbed) || !slices.ContainsFunc(tablets, isJoining) {
				break
			}
			time.Sleep(100 * time.Millisecond)
		}
		return nil
	}
	return await.Poll("the end of the join", func() bool { return !slices.ContainsFunc(s.state().Tablets, isJoining) })
}

// pin pins a predicate to a group, and waits until it is there, or unpins it.
func (l *life) pin(a arguments) error {
	s, group := l.site(a), uint32(a.number(2)%(1+groups))
	_, err := s.control.Move(l.Context(), &pb.MoveStep{Predicate: a[1], Kind: pb.MoveKind_MOVE_PIN, To: group})
	if err != nil || group == 0 || l.cut != nil {
		return nil //nolint:nilerr // the predicate does not exist
	}
	return await.Poll("the move of a pinned predicate", func() bool { return s.groupsOf(a[1])[0] == group })
}

func (l *life) replaceNode(a arguments) error {
	l.site(a).replace(a.number(1) % groups)
	return nil
}

func (l *life) crash(a arguments) error {
	s := l.site(a)
	s.crash(rand.New(rand.NewPCG(uint64(a.number(1)), 0)))
	s.awaitReady()
	return nil
}

func (l *life) restart(a arguments) error {
	l.site(a).restart()
	return nil
}

// wait lets moves end, and the nodes do their periodic work.
func (l *life) wait(a arguments) error {
	time.Sleep(time.Duration(1+a.number(0)) * 7 * time.Second)
	return nil
}

func (l *life) addSite(a arguments) error {
	if len(l.sites) == maxSites {
		return nil
	}
	if err := l.heal(); err != nil {
		return err
	}
	at := l.site(a)
	l.hasAccessControl = l.isSecure
	s := l.add()
	l.as(s, root) // the first login creates the users of the new cluster
	l.changeTopology(at, l.addMissing)
	l.awaitJoined(s)
	l.awaitTopology()
	l.lastJoin = time.Now()
	return nil
}

// growTo ends a cut, and adds sites until there are at least n.
func (l *life) growTo(n int) error {
	err := l.heal()
	for err == nil && len(l.sites) < n {
		err = l.addSite(nil)
	}
	return err
}

// awaitTopology waits until all sites have the same topology, in which no site is leaving.
func (l *life) awaitTopology() {
	await.Until(l.T, "the same topology at all sites", func() bool {
		first := l.sites[0].state().Site.Topology
		return !slices.ContainsFunc(first.Sites, (*pb.Site).GetLeaving) &&
			!slices.ContainsFunc(l.sites, func(s *site) bool { return s.state().Site.Topology.Version != first.Version })
	})
}

// removeSite removes a site, which either leaves or is destroyed after the others have received its changes.
func (l *life) removeSite(a arguments) error {
	if len(l.sites) == 1 {
		return nil
	}
	if err := l.heal(); err != nil {
		return err
	}
	s, isLost := l.site(a), a.number(1)%2 == 0
	l.sites = slices.DeleteFunc(l.sites, func(o *site) bool { return o == s })
	l.moments = slices.DeleteFunc(l.moments, func(m moment) bool { return m.site == s })
	if isLost {
		s.stop()
	} else {
		defer s.stop()
	}
	l.replaceHome(s, l.sites[0])
	l.changeTopology(l.sites[0], func(d *topology.Document) error { return d.Remove(s.name(), l.sites[0].name(), isLost) })
	l.awaitTopology()
	return nil
}

func (l *life) cutOff(a arguments) error {
	if len(l.sites) == 1 || l.cut != nil {
		return nil
	}
	l.cut = &cut{l.site(a), time.Now(), l.model.clone(), l.model.clone(), map[[2]string]bool{}, map[[2]string]bool{}}
	for _, other := range l.sites {
		l.net.setCut(l.cut.site.id, other.id, other != l.cut.site)
	}
	return nil
}

// heal ends a cut, and waits until the sites are equal.
func (l *life) heal() error {
	if l.cut == nil {
		return nil
	}
	if time.Since(l.cut.began) > 3*time.Second { // a failover may have begun
		if err := l.awaitHeir(); err != nil {
			return err
		}
	}
	l.cut = nil
	l.net.heal()
	l.awaitTopology()
	if err := l.awaitExchange(); err != nil {
		return err
	}
	return l.check()
}

// awaitExchange waits until each site has all writes of the others. A site can have the right values before that.
func (l *life) awaitExchange() error {
	if len(l.sites) == 1 {
		return nil
	}
	l.markers++
	written := 0
	for _, s := range l.sites {
		_, ok, err := l.write(s, "marker", fmt.Sprintf(`_:m <marker> "%d" .`, l.markers), "")
		if err != nil {
			return err
		}
		if ok {
			written++
		}
	}
	for _, s := range l.sites {
		err := await.Poll("the last writes at "+s.name(), func() bool {
			blocks, _, _ := l.ask(l.as(s, root), s, fmt.Sprintf(`{ q(func: eq(marker, "%d")) { uid } }`, l.markers)) // no blocks after an error
			return len(blocks["q"]) >= written
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func (l *life) addUser(a arguments) error {
	s := l.site(a)
	p := l.permissions[s]
	if !s.hasAccessControl || p.hasUser {
		return nil
	}
	p.hasUser = true
	l.permissions[s] = p
	_, err := l.mutate(s, `_:u <dgraph.xid> "rita" .
		_:u <dgraph.password> "`+password+`" .
		_:u <dgraph.user.group> _:g .
		_:g <dgraph.xid> "staff" .
		_:g <dgraph.acl.rule> _:r .
		_:r <dgraph.rule.predicate> "dgraph.all" .
		_:r <dgraph.rule.permission> "4" .`, "")
	return err
}

// toggleRule limits the user to one graph node, or removes this rule.
func (l *life) toggleRule(a arguments) error {
	s := l.site(a)
	if err := l.addUser(a); err != nil || !s.hasAccessControl {
		return err
	}
	p, rule := l.permissions[s], &pb.NodeRule{Group: "staff", Type: "Thing"}
	change := &pb.AccessChange{SetNodeRule: rule}
	if p.visible == "" {
		p.visible, rule.Filter = a[1], fmt.Sprintf("eq(label, %q)", a[1])
	} else {
		p.visible, change = "", &pb.AccessChange{RemoveNodeRule: rule}
	}
	l.permissions[s] = p
	_, err := s.zero.ChangeSchema(l.Context(), &pb.AlterRequest{Access: change})
	return err
}

// addTenant creates a namespace with one value.
func (l *life) addTenant(a arguments) error {
	s, value := l.site(a), "tenant "+a[1]
	namespace, err := l.createNamespace(s, value)
	if err != nil || namespace == 0 {
		return err
	}
	_, err = l.commit(l.as(s, user{root.name, namespace}), s, &api.Request{
		Mutations: []*api.Mutation{{SetNquads: fmt.Appendf(nil, "_:n <a> %q .", value)}},
	})
	return err
}

// createNamespace creates a namespace, to which the caller must write the value. It returns 0 if the site can have no further one.
func (l *life) createNamespace(s *site, value string) (uint64, error) {
	p := l.permissions[s].clone()
	if !s.hasAccessControl || len(p.tenants) == 2 {
		return 0, nil
	}
	r, err := api.NewDgraphClient(s.client()).CreateNamespace(l.as(s, root), &api.CreateNamespaceRequest{})
	if err != nil {
		return 0, err
	}
	if p.tenants == nil {
		p.tenants = map[uint64]string{}
	}
	p.tenants[r.Namespace], l.permissions[s] = value, p
	return r.Namespace, nil
}

// dropTenant removes the oldest further namespace.
func (l *life) dropTenant(a arguments) error {
	s := l.site(a)
	tenants := l.permissions[s].tenants
	if len(tenants) == 0 {
		return nil
	}
	namespace := slices.Min(slices.Collect(maps.Keys(tenants)))
	delete(tenants, namespace)
	return l.call(func() error {
		_, err := api.NewDgraphClient(s.client()).DropNamespace(l.as(s, root), &api.DropNamespaceRequest{Namespace: namespace})
		return err
	})
}
