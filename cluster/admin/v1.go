package admin

import (
	"bytes"
	"cmp"
	"context"
	_ "embed" // embeds the text of openAPI
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"mime"
	"net/http"
	"strconv"
	"strings"
	"sync"

	"dragg/internal/fault"
	"dragg/protos/pb"
)

// Operator contains the requests that the REST API sends to the leading Zero. LeadingZero finds this Zero, so that any node can serve the
// API.
type Operator interface {
	State(ctx context.Context) (*pb.ZeroState, error)
	Members
	Placement
	// SetFollower changes or removes a named follower of the change stream.
	SetFollower(ctx context.Context, c *pb.FollowerChange) (*pb.Follower, error)
	// ChangeAccess changes the state of access control.
	ChangeAccess(ctx context.Context, c *pb.AccessChange) error
	// ChangeSite changes what the cluster knows about itself as a site, and about the other sites.
	ChangeSite(ctx context.Context, s *pb.OwnSite) error
}

// Members changes the members and leaders of groups.
type Members interface {
	RemoveMember(ctx context.Context, r *pb.RemoveNodeRequest) (*pb.RemoveReply, error)
	TransferLeader(ctx context.Context, r *pb.TransferLeaderRequest) error
	SetDrain(ctx context.Context, d *pb.DrainRequest) (*pb.RemoveReply, error)
}

// Placement changes the placement of tablets.
type Placement interface {
	Move(ctx context.Context, m *pb.MoveStep) (*pb.MoveReply, error)
	SetPolicy(ctx context.Context, p *pb.RebalancePolicy) error
}

// openAPI describes the API. A test compares it with the routes, and make openapi generates its schemas.
//
//go:embed openapi.json
var openAPI []byte

// maxBodyBytes is the maximum size of a request body.
const maxBodyBytes = 64 << 10

// V1 is the REST API for operators. Its paths begin with /v1.
type V1 struct {
	// EncryptsData reports whether the node that serves the API encrypts its files. Set it before the first request.
	EncryptsData bool

	zeros      Operator
	authorizer *Authorizer
	auditor    Auditor
	alpha      Alpha // nil at a Zero

	oldPolicyWarning sync.Once
}

// NewV1 returns the API. The auditor records requests that change the cluster. alpha is nil at a Zero.
func NewV1(zeros Operator, a *Authorizer, b Auditor, alpha Alpha) *V1 {
	return &V1{zeros: zeros, authorizer: a, auditor: b, alpha: alpha}
}

// route is one operation of the API. Operations that change the cluster are logged.
type route struct {
	pattern string // method and path
	role    Role   // role that the operation requires
	change  string // name of the change in the log; "" for a read-only operation
	handle  func(r *http.Request) (any, error)
}

func (v *V1) routes() []route {
	return []route{
		{"GET /v1/cluster", Viewer, "", stateHandler(v, clusterOf)},
		{"GET /v1/nodes", Viewer, "", v.nodes},
		{"GET /v1/measurements", Viewer, "", v.measurements},
		{"GET /v1/events", Viewer, "", v.events},
		{"GET /v1/groups", Viewer, "", stateHandler(v, groupsOf)},
		{"GET /v1/tablets", Viewer, "", stateHandler(v, tabletsOf)},
		{"GET /v1/moves", Viewer, "", stateHandler(v, movesOf)},
		{"GET /v1/operations", Viewer, "", stateHandler(v, operationsOf)},
		{"GET /v1/operations/{id}", Viewer, "", v.operation},
		{"GET /v1/rebalance/policy", Viewer, "", stateHandler(v, policyOf)},
		{"GET /v1/rebalance/plan", Viewer, "", stateHandler(v, planOf)},
		{"GET /v1/followers", Viewer, "", stateHandler(v, followersOf)},
		{"DELETE /v1/followers/{name}", Worker, "remove follower", v.removeFollower},
		{"GET /v1/feeds", Viewer, "", stateHandler(v, feedsOf)},
		{"PUT /v1/feeds", Exporter, "set feed", v.setFeed},
		{"DELETE /v1/feeds/{name}", Manager, "remove feed", v.removeFeed},
		{"GET /v1/backups", Viewer, "", stateHandler(v, backupsOf)},
		{"PUT /v1/backups", Exporter, "set backup schedule", v.setBackup},
		{"DELETE /v1/backups/{name}", Manager, "remove backup schedule", v.removeBackup},
		{"GET /v1/topology", Viewer, "", stateHandler(v, sitesOf)},
		{"PUT /v1/topology", Manager, "change the topology of sites", v.setTopology},
		{"GET /v1/access", Viewer, "", stateHandler(v, accessOf)},
		{"PUT /v1/access", Security, "change access control", v.setAccess},
		{"POST /v1/access/revocations", Security, "revoke tokens", v.revoke},
		{"POST /v1/access/root-password", Security, "reset the password of groot", v.resetRoot},
		{"GET /v1/access/programs", Viewer, "", stateHandler(v, programsOf)},
		{"POST /v1/access/programs", Security, "add program token", v.addProgram},
		{"DELETE /v1/access/programs/{name}", Security, "remove program token", v.removeProgram},
		{"GET /v1/access/rules", Viewer, "", v.nodeRules},
		{"PUT /v1/access/rules", Security, "set rule for graph nodes", v.setNodeRule},
		{"DELETE /v1/access/rules/{namespace}/{group}/{type}", Security, "remove rule for graph nodes", v.removeNodeRule},
		{"GET /v1/access/limits", Viewer, "", stateHandler(v, groupLimitsOf)},
		{"PUT /v1/access/limits", Security, "set limits of a group", v.setGroupLimits},
		{"POST /v1/nodes", Viewer, "", v.addNode},
		{"DELETE /v1/nodes/{id}", Manager, "remove node", v.removeNode},
		{"POST /v1/nodes/{id}/drain", Worker, "drain node", v.drain},
		{"POST /v1/nodes/{id}/undrain", Worker, "undrain node", v.undrain},
		{"POST /v1/groups/{id}/leader", Worker, "promote", v.transferLeader},
		{"POST /v1/tablets/{name}/move", Worker, "move tablet", v.move},
		{"POST /v1/tablets/{name}/split", Worker, "split tablet", v.split},
		{"POST /v1/tablets/{name}/join", Worker, "join the parts of a predicate", v.join},
		{"DELETE /v1/tablets/{name}/join", Worker, "cancel join", v.cancelJoin},
		{"PUT /v1/tablets/{name}/pin", Worker, "pin tablet", v.pin},
		{"DELETE /v1/tablets/{name}/pin", Worker, "unpin tablet", v.unpin},
		{"DELETE /v1/moves/{id}", Worker, "cancel move", v.cancel},
		{"PUT /v1/rebalance/policy", Worker, "set rebalancing policy", v.setPolicy},
		{"POST /v1/rebalance/run", Worker, "run rebalancing", v.runPlan},
		{"POST /v1/example", Worker, "load the film example", v.alphaHandler(v.addExample)},
		{"GET /v1/queries", Worker, "", v.alphaHandler(v.queries)}, // not for every Viewer, because the texts contain data
		{"GET /v1/queries/shapes", Worker, "", v.alphaHandler(v.queryShapes)},
		{"DELETE /v1/queries/{id}", Worker, "cancel query", v.alphaHandler(v.cancelQuery)},
	}
}

// Routes returns the operations of the API, its OpenAPI document, the audit log, and an error response for other paths.
func (v *V1) Routes() []Route {
	all := []Route{
		{Pattern: "GET /v1/openapi.json", Handler: http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", "application/json")
			if _, err := w.Write(openAPI); err != nil {
				return // the client disconnected
			}
		})},
		{Pattern: "/v1/", Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			writeError(w, fault.New(fault.NotFound, "there is no %s %s; /v1/openapi.json lists the operations", r.Method, r.URL.Path))
		})},
		{Pattern: "GET /v1/audit", Handler: v.authorizer.Restrict(Reader, AuditHandler(v.auditor.Log))},
	}
	for _, one := range v.routes() {
		all = append(all, Route{one.pattern, v.serve(one)})
	}
	return all
}

func (v *V1) serve(rt route) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if rt.change == "" {
			reply(w, r, func(r *http.Request) (any, error) {
				if err := v.authorizer.Authorize(r, rt.role); err != nil {
					return nil, err
				}
				return rt.handle(r)
			})
			return
		}
		reply(w, r, func(r *http.Request) (done any, err error) {
			body, unread := io.ReadAll(http.MaxBytesReader(w, r.Body, maxBodyBytes))
			r.Body = io.NopCloser(bytes.NewReader(body))
			err = v.auditor.Do(v.authorizer.Event(r, rt.change, subjectOf(r, body)), func() (details []any, err error) {
				if rt.role != Security { // the bodies of other requests contain no secrets
					details = []any{"body", fmt.Sprintf("%.200s", body)}
				}
				if unread != nil {
					return details, fault.New(fault.Invalid, "cannot read the request body: %w", unread)
				}
				done, err = v.execute(r, rt)
				return details, err
			})
			return done, err
		})
	})
}

// subjectOf returns the subject of a change for the log. It consists of the path, and the user, program or group that the body
// names.
func subjectOf(r *http.Request, body []byte) string {
	var named struct {
		User  string `json:"user"`
		Name  string `json:"name"`
		Group string `json:"group"`
	}
	if err := json.Unmarshal(body, &named); err != nil {
		return r.URL.Path
	}
	return strings.TrimSpace(r.URL.Path + " " + cmp.Or(named.User, named.Name, named.Group))
}

// execute executes a change if the sender of the request has the required role.
func (v *V1) execute(r *http.Request, rt route) (any, error) {
	if err := v.authorizer.Authorize(r, rt.role); err != nil {
		return nil, err
	}
	if r.Method != http.MethodDelete {
		if err := sentAsJSON(r); err != nil {
			return nil, err
		}
	}
	return rt.handle(r)
}

func reply(w http.ResponseWriter, r *http.Request, handle func(*http.Request) (any, error)) {
	done, err := handle(r)
	if err != nil {
		writeError(w, err)
		return
	}
	if job, ok := done.(accepted); ok {
		writeJSON(w, http.StatusAccepted, job.Operation)
		return
	}
	writeJSON(w, http.StatusOK, done)
}

// accepted is an Operation that a request has started. The response has the HTTP status 202.
type accepted struct{ Operation }

// stateHandler returns a handler that responds with a part of Zero's state, which the callback part selects.
func stateHandler[T any](v *V1, part func(*pb.ZeroState) T) func(*http.Request) (any, error) {
	return func(r *http.Request) (any, error) {
		st, err := v.zeros.State(r.Context())
		if err != nil {
			return nil, err
		}
		return part(st), nil
	}
}

// pathNumber parses a number in the URL's path.
func pathNumber(r *http.Request, name string, bits int) (uint64, error) {
	n, err := strconv.ParseUint(r.PathValue(name), 10, bits)
	if err != nil {
		return 0, fault.New(fault.Invalid, "%s: %q is not a number", name, r.PathValue(name))
	}
	return n, nil
}

// sentAsJSON returns an error unless the content type of a request is JSON, even if the body is empty. Browsers let any web page send
// requests with some other content types to any address. This check rejects such requests.
func sentAsJSON(r *http.Request) error {
	if t, _, err := mime.ParseMediaType(r.Header.Get("Content-Type")); err != nil || t != "application/json" {
		return fault.New(fault.Invalid, "Content-Type: must be application/json, also without a body; with curl, add --json '{}'")
	}
	return nil
}

// readBody decodes the JSON body of a request.
func readBody(r *http.Request, dst any) error {
	if err := sentAsJSON(r); err != nil {
		return err
	}
	d := json.NewDecoder(r.Body)
	d.DisallowUnknownFields()
	if err := d.Decode(dst); err != nil {
		return fault.New(fault.Invalid, "cannot read the request body: %w", err)
	}
	if _, err := d.Token(); !errors.Is(err, io.EOF) {
		return fault.New(fault.Invalid, "cannot read the request body: it contains more than one value")
	}
	return nil
}

// Error is the response to a failed request.
type Error struct {
	Code    string `json:"code"`    // class of the error, for programs
	Message string `json:"message"` // describes the failure and the next step, for operators
}

func writeError(w http.ResponseWriter, err error) {
	writeJSON(w, fault.HTTPStatus(err), Error{fault.CodeOf(err), fault.Truncate(err.Error())})
}
