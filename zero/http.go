package zero

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/url"
	"strconv"

	"dragg/alpha/lookup"
	"dragg/cluster/admin"
	"dragg/cluster/inspect"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// Handler returns the HTTP handler for operators and tools.
func (s *Server) Handler() http.Handler {
	mux := http.NewServeMux()
	for _, r := range s.Routes() {
		mux.Handle(r.Pattern, r.Handler)
	}
	return mux
}

// Routes returns the HTTP API: /health, /ready, /state, /assign, /removeNode, /moveTablet, /v1, /metrics, profiles and stored data.
func (s *Server) Routes() []admin.Route {
	profiles, stored := http.NewServeMux(), http.NewServeMux()
	admin.RegisterProfiles(profiles)
	inspect.Register(stored, map[string]inspect.Source{
		"log": func(ctx context.Context, out io.Writer, params url.Values) error {
			return inspect.Log(ctx, out, params, s.members.joiner.walDir(), s.keys)
		},
		"state": func(_ context.Context, out io.Writer, _ url.Values) error {
			return inspect.Zero(out, s.machine.Inspect(inspect.MaxEvents))
		},
	})
	a := s.authorizer
	api := &httpAPI{server: s, authorizer: a, auditor: admin.Auditor{Log: s.cfg.Audit, Logger: s.lg}, lg: s.lg}
	zeros := admin.LeadingZero{Zero: s.leader, Pool: s.cfg.Pool, Monitor: s, Tasks: lookup.Checker{}, AlphaPool: s.cfg.AlphaPool}
	v1 := admin.NewV1(zeros, a, api.auditor, nil)
	v1.EncryptsData = s.keys != nil
	return append([]admin.Route{
		{Pattern: "GET /health", Handler: http.HandlerFunc(api.health)},
		{Pattern: "GET /ready", Handler: admin.ReadyHandler(s.Readiness)},
		{Pattern: "GET /metrics", Handler: s.cfg.Metrics.Handler()},
		{Pattern: "GET /state", Handler: a.Restrict(admin.Viewer, http.HandlerFunc(api.state))},
		{Pattern: "GET /debug/pprof/", Handler: a.Restrict(admin.Worker, profiles)},
		{Pattern: "GET /debug/log", Handler: a.Restrict(admin.Manager, stored)},
		{Pattern: "GET /debug/state", Handler: a.Restrict(admin.Manager, stored)},
		// These handlers check the caller's role themselves, because the audit log must also contain rejected attempts.
		{Pattern: "/assign", Handler: http.HandlerFunc(api.assign)},
		{Pattern: "/removeNode", Handler: api.changing(api.removeNode)},
		{Pattern: "/moveTablet", Handler: api.changing(api.moveTablet)},
	}, v1.Routes()...)
}

// httpAPI serves the administrative requests of Dgraph's HTTP API.
type httpAPI struct {
	server     *Server
	authorizer *admin.Authorizer
	auditor    admin.Auditor
	lg         *slog.Logger
}

// state returns the leader's state, or the state of this Zero if no leader responds.
func (s *httpAPI) state(w http.ResponseWriter, r *http.Request) {
	st, err := s.server.leader().State(r.Context())
	if err != nil {
		st = s.server.overview.describe()
	}
	b, err := admin.MembershipJSON(st)
	s.replyJSON(w, b, err)
}

// assigned is the response of /assign. The caller owns the ids from startId to endId, both inclusive.
type assigned struct {
	StartID  string `json:"startId"`
	EndID    string `json:"endId"`
	ReadOnly string `json:"readOnly,omitempty"`
}

// assign leases uids or allocates timestamps for clients that choose uids themselves.
func (s *httpAPI) assign(w http.ResponseWriter, r *http.Request) {
	params := r.URL.Query()
	var a assigned
	err := s.auditor.Do(s.authorizer.Event(r, "assign", params.Get("what")), func() (details []any, err error) {
		if err := s.authorizer.Authorize(r, admin.Loader); err != nil {
			return nil, err
		}
		a, err = s.assignTo(r.Context(), params.Get("what"), params.Get("num"))
		return []any{"num", params.Get("num")}, err
	})
	if err != nil {
		s.replyText(w, "", err)
		return
	}
	b, err := json.Marshal(a)
	s.replyJSON(w, b, err)
}

func (s *httpAPI) assignTo(ctx context.Context, kind, num string) (assigned, error) {
	n, err := strconv.ParseUint(num, 10, 64)
	if err != nil || n == 0 {
		return assigned{}, fault.New(fault.Invalid, "num=%q must be a number above 0", num)
	}
	var first uint64
	switch kind {
	case "uids":
		uid, e := s.server.leader().LeaseUIDs(ctx, n)
		first, err = uint64(uid), e
	case "timestamps":
		if n > maxTimestamps {
			return assigned{}, fault.New(fault.Invalid, "cannot allocate %d timestamps; request 1 to %d", n, maxTimestamps)
		}
		ts, _, e := s.server.leader().Timestamps(ctx, uint32(n))
		first, err = uint64(ts), e
	case "nsids":
		err = fault.New(fault.Disabled, "ids of namespaces cannot be allocated; create a namespace with addNamespace at /admin of an Alpha")
	default:
		err = fault.New(fault.Invalid, "what=%q must be uids or timestamps", kind)
	}
	return assigned{StartID: fmt.Sprint(first), EndID: fmt.Sprint(first + n - 1)}, err
}

// removeNode permanently removes a node from the cluster. It has the parameters that existing tools send: id and group.
func (s *httpAPI) removeNode(w http.ResponseWriter, r *http.Request) {
	params := r.URL.Query()
	message := ""
	err := s.auditor.Do(s.authorizer.Event(r, "remove node", params.Get("id")), func() (details []any, err error) {
		message, err = s.removeNodeByParams(r, params.Get("id"), params.Get("group"))
		return []any{"removed_from", params.Get("group")}, err
	})
	s.replyText(w, message, err)
}

// replyJSON responds with b or, if err is not nil, with the error of its encoding.
func (s *httpAPI) replyJSON(w http.ResponseWriter, b []byte, err error) {
	if err != nil {
		writeError(w, http.StatusInternalServerError, err.Error())
		return
	}
	w.Header().Set("Content-Type", "application/json")
	if _, err := w.Write(b); err != nil {
		s.lg.Debug("writing a response failed", "err", err)
	}
}

// replyText responds with the message or, if err is not nil, with the error.
func (s *httpAPI) replyText(w http.ResponseWriter, message string, err error) {
	if err == nil {
		if _, err := fmt.Fprintln(w, message); err != nil {
			s.lg.Debug("writing a response failed", "err", err)
		}
		return
	}
	status := http.StatusBadRequest
	switch fault.ClassOf(err) {
	case fault.Denied:
		status = http.StatusForbidden
	case fault.Unavailable: // the request is valid and can be repeated
		status = http.StatusServiceUnavailable
	case fault.Unknown:
		status = http.StatusGatewayTimeout
	default:
	}
	writeError(w, status, err.Error())
}

func (s *httpAPI) removeNodeByParams(r *http.Request, idText, groupText string) (string, error) {
	if err := s.authorizer.Authorize(r, admin.Manager); err != nil {
		return "", err
	}
	id, err1 := strconv.ParseUint(idText, 10, 64)
	group, err2 := strconv.ParseUint(groupText, 10, 32)
	if err1 != nil || err2 != nil || id == 0 {
		return "", fault.New(fault.Invalid, "id=%q and group=%q must be numbers; see /state for the nodes", idText, groupText)
	}
	if _, err := s.server.leader().RemoveMember(r.Context(), &pb.RemoveNodeRequest{Id: id, Group: uint32(group)}); err != nil {
		return "", err
	}
	return fmt.Sprintf("Removed node with group: %d, idx: %d", group, id), nil
}

// moveTablet moves a predicate to another group and responds when the move has ended. It has the parameters that existing tools
// send: tablet, group and namespace.
func (s *httpAPI) moveTablet(w http.ResponseWriter, r *http.Request) {
	params := r.URL.Query()
	message := ""
	err := s.auditor.Do(s.authorizer.Event(r, "move tablet", params.Get("tablet")), func() (details []any, err error) {
		message, err = s.moveTabletByParams(r, params.Get("tablet"), params.Get("group"), params.Get("namespace"))
		return []any{"to", params.Get("group")}, err
	})
	s.replyText(w, message, err)
}

func (s *httpAPI) moveTabletByParams(r *http.Request, tablet, groupText, namespaceText string) (string, error) {
	if err := s.authorizer.Authorize(r, admin.Worker); err != nil {
		return "", err
	}
	group, err := strconv.ParseUint(groupText, 10, 32)
	if err != nil || tablet == "" {
		return "", fault.New(fault.Invalid,
			"tablet=%q must name a predicate and group=%q must be a number; see /state", tablet, groupText)
	}
	var namespace uint64
	if namespaceText != "" {
		if namespace, err = strconv.ParseUint(namespaceText, 0, 64); err != nil {
			return "", fault.New(fault.Invalid, "namespace=%q must be a number", namespaceText)
		}
	}
	p := graph.Predicate{Namespace: graph.Namespace(namespace), Name: tablet}
	leader := admin.LeadingZero{Zero: s.server.leader, Pool: s.server.cfg.Pool}
	oldGroup, err := admin.MoveTablet(r.Context(), leader, p, uint32(group))
	if err != nil {
		return "", err
	}
	return fmt.Sprintf("Predicate: [%s] moved from group: [%d] to [%d]", p.Name, oldGroup, group), nil
}

// writeError writes an error in the format that existing HTTP clients expect.
func writeError(w http.ResponseWriter, status int, message string) {
	b, err := json.Marshal(map[string]any{
		"errors": []any{map[string]any{"message": message, "extensions": map[string]string{"code": "ErrorInvalidRequest"}}},
	})
	if err != nil {
		http.Error(w, message, http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	if _, err := w.Write(b); err != nil {
		return // writing fails only if the client has disconnected
	}
}
