package admin

import (
	"context"
	"net/http"
	"slices"
	"time"

	"dragg/cluster/noderule"
	"dragg/internal/fault"
	"dragg/internal/storedname"
	"dragg/protos/pb"
	"dragg/schema"
)

// NodeRule lets the members of a user group see graph nodes of a type. It is also the request of PUT /v1/access/rules.
type NodeRule struct {
	Namespace uint64 `json:"namespace"`
	Group     string `json:"group"`
	Type      string `json:"type"`
	Filter    string `json:"filter"`              // DQL condition, with $user and $groups
	Variables string `json:"variables,omitempty"` // DQL blocks that define variables for the filter
	// Problem is the reason why a stored rule cannot be evaluated; the queries of the group's members then fail. Only responses have it.
	Problem string `json:"problem,omitempty"`
	// Note names the group, type and predicates of the rule that do not exist. Only responses have it.
	Note string `json:"note,omitempty"`
}

// NodeRules is the response of GET /v1/access/rules.
type NodeRules struct {
	Rules []NodeRule `json:"rules"`
}

func nodeRulesOf(s *pb.ZeroState) NodeRules {
	out := NodeRules{Rules: []NodeRule{}}
	for _, r := range s.Access.GetNodeRules() {
		out.Rules = append(out.Rules, NodeRule{Namespace: r.Namespace, Group: r.Group, Type: r.Type, Filter: r.Filter, Variables: r.Variables})
	}
	return out
}

// find returns the rule of a group for a type, whose name can be the stored one or the one in Cypher.
func (all NodeRules) find(ns uint64, group, typ string) (NodeRule, bool) {
	for _, r := range all.Rules {
		if r.Namespace == ns && r.Group == group && storedname.Resolve(r.Type) == storedname.Resolve(typ) {
			return r, true
		}
	}
	return NodeRule{}, false
}

// nodeRules returns all rules with their problems and notes.
func (v *V1) nodeRules(r *http.Request) (any, error) {
	st, err := v.zeros.State(r.Context())
	if err != nil {
		return nil, err
	}
	out := nodeRulesOf(st)
	ctx, cancel := context.WithTimeout(r.Context(), reviewTimeout)
	defer cancel()
	all, err := schemaOf(st)
	if err != nil {
		return nil, err
	}
	for i, rule := range st.Access.GetNodeRules() {
		out.Rules[i].Note, out.Rules[i].Problem = v.reviewRule(ctx, st, all, rule)
	}
	return out, nil
}

// reviewTimeout limits the searches for the names in all rules of a request.
const reviewTimeout = 5 * time.Second

// reviewRule returns NodeRule.Note and NodeRule.Problem. If ctx ends, only the notes that need data are missing.
func (v *V1) reviewRule(ctx context.Context, st *pb.ZeroState, all schema.Snapshot, rule *pb.NodeRule) (note, problem string) {
	reviewer, ok := v.zeros.(ruleReviewer)
	if !ok {
		return "", ""
	}
	note, err := reviewer.reviewRule(ctx, st, all, rule)
	if err != nil {
		return "", err.Error()
	}
	return note, ""
}

// setNodeRule adds a rule, or replaces the rule for the same user group and type.
func (v *V1) setNodeRule(r *http.Request) (any, error) {
	var in NodeRule
	if err := readBody(r, &in); err != nil {
		return nil, err
	}
	if in.Group == "" || in.Type == "" {
		return nil, fault.New(fault.Invalid, "group and type: are required")
	}
	if in.Group == schema.Guardians {
		return nil, fault.New(fault.Invalid, "group: rules do not apply to guardians, who see all graph nodes")
	}
	rule := &pb.NodeRule{Namespace: in.Namespace, Group: in.Group, Type: in.Type, Filter: in.Filter, Variables: in.Variables}
	if err := noderule.Check(rule); err != nil {
		return nil, err
	}
	if err := v.checkNamespace(r, in.Namespace); err != nil {
		return nil, err
	}
	st, err := v.zeros.State(r.Context())
	if err != nil {
		return nil, err
	}
	all, err := schemaOf(st)
	if err != nil {
		return nil, err
	}
	if old, exists := nodeRulesOf(st).find(in.Namespace, in.Group, in.Type); exists {
		rule.Type = old.Type // Zero replaces only a rule with the same spelling
	}
	if in.Note, in.Problem = v.reviewRule(r.Context(), st, all, rule); in.Problem != "" {
		return nil, fault.New(fault.Invalid, "the rule of group %s for type %s cannot be evaluated: %s; change the schema first, or the rule",
			in.Group, in.Type, in.Problem)
	}
	return in, v.zeros.ChangeAccess(r.Context(), &pb.AccessChange{SetNodeRule: rule})
}

// checkNamespace returns an error unless the namespace exists. Without access control, there are no namespaces.
func (v *V1) checkNamespace(r *http.Request, ns uint64) error {
	st, err := v.zeros.State(r.Context())
	if err == nil && !slices.Contains(accessOf(st).Namespaces, ns) {
		err = fault.New(fault.NotFound, "namespace: %d does not exist, or access control was never enabled", ns)
	}
	return err
}

func (v *V1) removeNodeRule(r *http.Request) (any, error) {
	ns, err := pathNumber(r, "namespace", 64)
	if err != nil {
		return nil, err
	}
	st, err := v.zeros.State(r.Context())
	if err != nil {
		return nil, err
	}
	group, typ := r.PathValue("group"), r.PathValue("type")
	old, exists := nodeRulesOf(st).find(ns, group, typ)
	if !exists {
		return nil, fault.New(fault.NotFound, "group %s has no rule for type %s in namespace %d", group, typ, ns)
	}
	rule := &pb.NodeRule{Namespace: ns, Group: group, Type: old.Type}
	return old, v.zeros.ChangeAccess(r.Context(), &pb.AccessChange{RemoveNodeRule: rule})
}

// GroupLimits are the limits for each member of a user group. 0 means no limit. It is also the request of PUT
// /v1/access/limits, which removes the limits of the group if all are 0.
type GroupLimits struct {
	Namespace    uint64 `json:"namespace"`
	Group        string `json:"group"`
	Requests     uint32 `json:"requests"`      // concurrent requests
	PendingBytes uint64 `json:"pending_bytes"` // size of the changes that are not committed
	QueryEdges   uint64 `json:"query_edges"`
	QueryTimeout int64  `json:"query_timeout_ms"`
}

// AllGroupLimits is the response of GET /v1/access/limits.
type AllGroupLimits struct {
	Limits []GroupLimits `json:"limits"`
}

func groupLimitsOf(s *pb.ZeroState) AllGroupLimits {
	out := AllGroupLimits{Limits: []GroupLimits{}}
	for _, l := range s.Access.GetGroupLimits() {
		out.Limits = append(out.Limits, GroupLimits{l.Namespace, l.Group, l.Requests, l.PendingBytes, l.QueryEdges, l.QueryTimeoutMs})
	}
	return out
}

func (v *V1) setGroupLimits(r *http.Request) (any, error) {
	var in GroupLimits
	if err := readBody(r, &in); err != nil {
		return nil, err
	}
	if in.Group == "" || in.QueryTimeout < 0 || in.QueryTimeout > time.Hour.Milliseconds() {
		return nil, fault.New(fault.Invalid, "group: is required, and query_timeout_ms must be between 0 and an hour")
	}
	if err := v.checkNamespace(r, in.Namespace); err != nil {
		return nil, err
	}
	return in, v.zeros.ChangeAccess(r.Context(), &pb.AccessChange{SetGroupLimits: &pb.GroupLimits{
		Namespace: in.Namespace, Group: in.Group, Requests: in.Requests, PendingBytes: in.PendingBytes, QueryEdges: in.QueryEdges,
		QueryTimeoutMs: in.QueryTimeout,
	}})
}
