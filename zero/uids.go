package zero

import (
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
)

// completeUIDs checks a change that reserves uids, or that makes the cluster a site. In the second case, it adds the uids that the cluster
// has leased, so that they stay known after it has left their range.
func (s *Server) completeUIDs(a *pb.AlterRequest) error {
	isSupported := s.group.LogFormat() >= fsm.UIDRangeFormat
	if !isSupported {
		a.UidBounds = nil // as with an older leader; the caller reads the state to see the effect
	}
	if a.Site == nil {
		return nil
	}
	st := s.machine.State()
	if st.Site != nil {
		return nil
	}
	if current := graph.UID(st.UidBound).Site(); uint32(current) > a.Site.Id {
		return fault.New(fault.Invalid, "this cluster allocates the uids of site %d, so it cannot become site %d: give it the id %[1]d or a "+
			"higher one", current, a.Site.Id)
	}
	if isSupported {
		a.UidBounds = append(a.UidBounds, st.UidBound)
	}
	return nil
}
