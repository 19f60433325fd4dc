package admin

import (
	"fmt"
	"net"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"dragg/internal/fault"
	"dragg/protos/pb"
)

// node returns Zero's state and the node with the id in the URL's path. An Alpha and a Zero can have the same id, so the parameter
// zero selects the kind of node.
func (v *V1) node(r *http.Request, zero bool) (*pb.ZeroState, *pb.Member, error) {
	id, err := pathNumber(r, "id", 64)
	if err != nil {
		return nil, nil, err
	}
	st, err := v.zeros.State(r.Context())
	if err != nil {
		return nil, nil, err
	}
	i := slices.IndexFunc(st.Members, func(m *pb.Member) bool { return m.Id == id && (m.Group == 0) == zero })
	switch {
	case i >= 0:
		return st, st.Members[i], nil
	case zero:
		return nil, nil, fault.New(fault.NotFound, "id: there is no Zero %d; GET /v1/nodes lists the nodes", id)
	}
	return nil, nil, fault.New(fault.NotFound, "id: there is no Alpha %d; GET /v1/nodes lists the nodes", id)
}

// NewNode is the body of POST /v1/nodes. It describes the Alpha that will be started.
type NewNode struct {
	Group   uint32 `json:"group"` // 0 lets Zero choose
	Learner bool   `json:"learner"`
}

// AddNodeReply is the response of POST /v1/nodes.
type AddNodeReply struct {
	Command string `json:"command"` // shell command for the machine of the new node
	Note    string `json:"note"`
}

// addNode returns the command that starts a new node. The request itself does not change the cluster.
func (v *V1) addNode(r *http.Request) (any, error) {
	var want NewNode
	if err := readBody(r, &want); err != nil {
		return nil, err
	}
	st, err := v.zeros.State(r.Context())
	if err != nil {
		return nil, err
	}
	flags, note := joinFlags(st, r.TLS != nil)
	command := "dragg alpha --zero " + strings.Join(zerosOf(st), ",") + " " + flags
	if want.Learner {
		command += " --learner"
	}
	if want.Group != 0 {
		if err := checkGroupCapacity(st, want); err != nil {
			return nil, err
		}
		command += fmt.Sprintf(" --group %d", want.Group)
	}
	return AddNodeReply{command, note}, nil
}

// alphaNodePort is the default port of an Alpha for other nodes, and zeroNodePort that of a Zero.
const alphaNodePort, zeroNodePort = 7080, 5080

// joinFlags returns the flags with which the other nodes can reach a new Alpha, and a note about their placeholders.
func joinFlags(st *pb.ZeroState, hasCerts bool) (flags, note string) {
	offset, isLocal := nextLocalOffset(st)
	if isLocal {
		flags = fmt.Sprintf("--my localhost:%d --port-offset %d --data DIR", alphaNodePort+offset, offset)
		note = "Run this on the machine of the cluster, because its Zeros have local addresses. Replace DIR with an empty directory."
	} else {
		flags = "--my HOST:7080 --data DIR --bind 0.0.0.0"
		note = "Replace HOST with the name of the new machine that other nodes can resolve, and DIR with an empty directory."
	}
	switch {
	case hasCerts:
		return flags + " --certs CERTS", note + " CERTS is a directory with ca.crt, node.crt and node.key; see dragg cert node."
	case !isLocal:
		return flags + " --insecure", note + " The cluster has no certificates, so everyone who reaches the ports can read and change all data."
	}
	return flags, note
}

// nextLocalOffset reports whether the Zeros can be reached only from their own machine. It also returns a --port-offset above those
// of all Alphas.
func nextLocalOffset(st *pb.ZeroState) (offset int, isLocal bool) {
	for _, m := range st.Members {
		host, text, err1 := net.SplitHostPort(m.Address)
		port, err2 := strconv.Atoi(text)
		switch {
		case err1 != nil || err2 != nil:
		case m.Group != 0:
			offset = max(offset, port-alphaNodePort+1)
		case host == "localhost" || net.ParseIP(host).IsLoopback():
			offset, isLocal = max(offset, port-zeroNodePort), true
		default:
			return 0, false
		}
	}
	return offset, isLocal
}

func zerosOf(st *pb.ZeroState) (addresses []string) {
	for _, m := range members(st) {
		if m.Group == 0 {
			addresses = append(addresses, m.Address)
		}
	}
	return addresses
}

// checkGroupCapacity returns an error if the group cannot accept the described node. Zero checks this again when the node
// joins.
func checkGroupCapacity(st *pb.ZeroState, desired NewNode) error {
	voters, last, gone := 0, uint32(0), false
	for _, m := range st.Members {
		last = max(last, m.Group)
		if m.Group == desired.Group && !m.Learner {
			voters++
		}
	}
	for _, m := range st.Removed {
		last, gone = max(last, m.Group), gone || m.Group == desired.Group
	}
	switch {
	case voters == 0 && gone:
		return fault.New(fault.Invalid, "group: group %d was removed, and its number is not reused; the next new group is %d",
			desired.Group, last+1)
	case voters == 0 && desired.Learner:
		return fault.New(fault.Invalid, "group: group %d has no voter that a learner could replicate", desired.Group)
	case desired.Group > last+1:
		return fault.New(fault.Invalid, "group: there is no group %d; the next new group is %d", desired.Group, last+1)
	case !desired.Learner && voters >= int(st.Replicas):
		return fault.New(fault.Conflict, "group: group %d is full: it has %d of %d voters; "+
			"remove a voter, add a learner, or choose another group", desired.Group, voters, st.Replicas)
	}
	return nil
}

// removeNode permanently removes a node from the cluster.
func (v *V1) removeNode(r *http.Request) (any, error) {
	kind := r.URL.Query().Get("kind")
	if kind != "" && kind != "alpha" && kind != "zero" {
		return nil, fault.New(fault.Invalid, "kind: must be alpha or zero, not %q", kind)
	}
	st, m, err := v.node(r, kind == "zero")
	if err != nil {
		return nil, err
	}
	if _, err := v.zeros.RemoveMember(r.Context(), &pb.RemoveNodeRequest{Id: m.Id, Group: m.Group}); err != nil {
		return nil, err
	}
	return nodeOf(st, m), nil
}

// drain starts to move leaderships and tablets off an Alpha.
func (v *V1) drain(r *http.Request) (any, error) {
	st, m, err := v.setDrain(r, true)
	if err != nil {
		return nil, err
	}
	return accepted{drainOf(st, m)}, nil
}

// undrain ends the draining of an Alpha.
func (v *V1) undrain(r *http.Request) (any, error) {
	st, m, err := v.setDrain(r, false)
	if err != nil {
		return nil, err
	}
	return nodeOf(st, m), nil
}

func (v *V1) setDrain(r *http.Request, draining bool) (*pb.ZeroState, *pb.Member, error) {
	_, m, err := v.node(r, false)
	if err != nil {
		return nil, nil, err
	}
	if _, err := v.zeros.SetDrain(r.Context(), &pb.DrainRequest{Id: m.Id, Group: m.Group, Draining: draining}); err != nil {
		return nil, nil, err
	}
	return v.node(r, false) // the response is the changed node
}

// LeaderRequest is the body of POST /v1/groups/{id}/leader, and also its response.
type LeaderRequest struct {
	Node uint64 `json:"node"`
}

// transferLeader makes a voter the leader of its group.
func (v *V1) transferLeader(r *http.Request) (any, error) {
	group, err := pathNumber(r, "id", 32)
	if err != nil {
		return nil, err
	}
	var want LeaderRequest
	if err := readBody(r, &want); err != nil {
		return nil, err
	}
	if want.Node == 0 {
		return nil, fault.New(fault.Invalid, "node: specify the new leader of group %d; GET /v1/groups lists the voters", group)
	}
	if err := v.zeros.TransferLeader(r.Context(), &pb.TransferLeaderRequest{Group: uint32(group), Id: want.Node}); err != nil {
		return nil, err
	}
	return want, nil
}
