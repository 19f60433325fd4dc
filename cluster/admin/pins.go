package admin

import (
	"net/http"
	"strconv"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
)

// Pin is the response of PUT and DELETE /v1/tablets/{name}/pin.
type Pin struct {
	Namespace uint64 `json:"namespace"`
	Predicate string `json:"predicate"`
	Group     uint32 `json:"group"`     // the group that has the tablet now
	PinnedTo  uint32 `json:"pinned_to"` // 0 if the tablet is not pinned
}

// pin pins a tablet to a group. Zero moves it there.
func (v *V1) pin(r *http.Request) (any, error) {
	var want MoveRequest
	if err := readBody(r, &want); err != nil {
		return nil, err
	}
	if _, _, err := v.destination(r, want.Namespace, want.Group); err != nil {
		return nil, err
	}
	return v.setPin(r, want.Namespace, want.Group)
}

func (v *V1) unpin(r *http.Request) (any, error) {
	namespace, err := queryNamespace(r)
	if err != nil {
		return nil, err
	}
	return v.setPin(r, namespace, 0)
}

func (v *V1) setPin(r *http.Request, namespace uint64, group uint32) (any, error) {
	t, err := v.changeTablet(r, &pb.MoveStep{Kind: pb.MoveKind_MOVE_PIN, Namespace: namespace, To: group})
	if err != nil {
		return nil, err
	}
	return Pin{Namespace: t.Namespace, Predicate: t.Predicate, Group: t.Group, PinnedTo: t.Pin}, nil
}

// changeTablet executes a step about pins or joins on the tablet that the path names, and returns the tablet of the reply.
func (v *V1) changeTablet(r *http.Request, step *pb.MoveStep) (*pb.Tablet, error) {
	step.Predicate = r.PathValue("name")
	st, err := v.zeros.State(r.Context())
	if err != nil {
		return nil, err
	}
	if _, err := findTablet(st, graph.Predicate{Namespace: graph.Namespace(step.Namespace), Name: step.Predicate}); err != nil {
		return nil, err
	}
	if err := CheckJoinSupport(st); err != nil { // an older Zero would not understand the step
		return nil, err
	}
	reply, err := v.zeros.Move(r.Context(), step)
	return reply.GetTablet(), err
}

// CheckJoinSupport returns an error if a node knows neither pins nor joins, because it runs an older version.
func CheckJoinSupport(st *pb.ZeroState) error {
	if st.LogFormat < fsm.JoinFormat {
		return fault.New(fault.Disabled, "a node runs an older version that supports neither pins nor joins, or it has not responded yet: "+
			"upgrade or start it first")
	}
	return nil
}

// queryNamespace returns the parameter namespace of a request, or 0 if it has none.
func queryNamespace(r *http.Request) (uint64, error) {
	text := r.URL.Query().Get("namespace")
	n, err := strconv.ParseUint(text, 0, 64)
	if err != nil && text != "" {
		return 0, fault.New(fault.Invalid, "namespace: %q is not a number", text)
	}
	return n, nil
}
