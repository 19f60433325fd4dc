package site

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"time"

	"dragg/cluster/topology"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// cause is the reason for which a link fails.
type cause int

const (
	otherCause  cause = iota // the link works, or the neighbor sends no window
	failedMerge              // this site cannot merge the window
	lostHistory              // the neighbor no longer has the changes that this site lacks
)

// linkError is the error of a link with its cause.
type linkError struct {
	cause cause
	err   error
}

func (e *linkError) Error() string { return e.err.Error() }
func (e *linkError) Unwrap() error { return e.err }

func causeOf(err error) cause {
	if e, ok := errors.AsType[*linkError](err); ok {
		return e.cause
	}
	return otherCause
}

// rejoinAdvice is the way back for a site that was away for too long.
const rejoinAdvice = "--lost at a site that stays, and add it again with an empty directory and a new id"

// errApart returns the error for two sites that cannot continue their exchange. Neither of them alone knows which one was away.
func errApart(t *pb.Topology, a, b graph.SiteID) error {
	return fault.New(fault.Aborted, "one of the sites %s and %s was away for longer than the history is kept: decide whose later changes "+
		"to keep, remove the other one with dragg site remove %s", topology.Find(t, min(a, b)).GetName(), topology.Find(t, max(a, b)).GetName(),
		rejoinAdvice)
}

// silentAfter is the time after which a site that is no neighbor counts as unreachable. Without writes, its state arrives every 10 seconds.
const silentAfter = time.Minute

// problems contains the errors of the exchange with all sites at one moment.
type problems struct {
	x        *Exchange
	id       graph.SiteID // of this site
	states   map[graph.SiteID]*State
	errors   map[graph.SiteID]string // reasons why this site receives no changes of a site
	refusals map[graph.SiteID]string // see State.Refusals
}

func newProblems(x *Exchange, own *pb.OwnSite, states map[graph.SiteID]*State) *problems {
	p := &problems{x: x, id: graph.SiteID(own.Id), states: states, errors: map[graph.SiteID]string{}, refusals: map[graph.SiteID]string{}}
	var apart []*pb.Site
	connected := 1
	for _, s := range own.Topology.Sites {
		id := graph.SiteID(s.Id)
		if s.Removed || id == p.id {
			continue
		}
		text, cause, works := p.check(id)
		p.errors[id] = text
		if cause != otherCause {
			p.refusals[id] = text
		}
		if cause == lostHistory {
			apart = append(apart, s)
		}
		if works && !s.Leaving {
			connected++
		}
	}
	for _, s := range apart {
		away := s
		if len(apart) >= topology.Majority(own.Topology) {
			away = topology.Find(own.Topology, p.id)
		} else if connected < topology.Majority(own.Topology) {
			break
		}
		p.errors[graph.SiteID(s.Id)] = fmt.Sprintf("site %s was away for longer than a majority of the sites keeps the history: remove it with "+
			"dragg site remove %[1]s %s", away.Name, rejoinAdvice)
	}
	return p
}

// check returns the reason why this site receives no changes of another one, and reports whether it is known to receive them.
func (p *problems) check(id graph.SiteID) (text string, c cause, works bool) {
	if l := p.x.linkTo(id); l != nil {
		l.mu.Lock()
		defer l.mu.Unlock()
		return l.err, l.cause, l.works
	}
	own := p.states[p.id]
	if own == nil || own.Has[id] == 0 {
		return "", otherCause, false
	}
	if time.Since(own.Has[id].Time()) > silentAfter {
		return "its changes no longer arrive: check the sites between", otherCause, false
	}
	return "", otherCause, true
}

// of returns the reason why the exchange with a site fails in either direction, or "" if it works.
func (p *problems) of(id graph.SiteID) string {
	if other := p.states[id]; p.errors[id] == "" && other != nil && other.Refusals[p.id] != "" {
		return "it does not take the changes of this site, and reports: " + other.Refusals[p.id]
	}
	return p.errors[id]
}

// publish stores the refusals in the state of this site, so that the senders of the changes show them, too.
func (p *problems) publish(ctx context.Context) error {
	if own := p.states[p.id]; own == nil || maps.Equal(own.Refusals, p.refusals) {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, 2*mergeTimeout) // the next report must not wait for a merge that hangs
	defer cancel()
	return p.x.changeState(ctx, p.id, func(s *State) { s.Refusals = p.refusals })
}
