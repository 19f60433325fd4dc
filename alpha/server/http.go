package server

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"mime"
	"net/http"
	"slices"
	"strings"

	"github.com/klauspost/compress/gzhttp"

	"dragg/alpha/internal/cypher/status"
	"dragg/cluster/admin"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// Codes of HTTP errors (docs/dql-facts.md, fact 134). /query and /mutate return CodeInvalidRequest for every failure, even for
// timeouts and failures of the cluster.
const (
	CodeInvalidRequest = "ErrorInvalidRequest"
	codeError          = "Error"
	codeInvalidMethod  = "ErrorInvalidMethod"
)

// touchedHeader is the response header with the cost of a request: the number of uids that a query has read, or of edges that a
// mutation has changed.
const touchedHeader = "Dgraph-TouchedUids"

// Handler returns the HTTP API for clients: /query, /cypher, /mutate, /commit, /alter, /health, /ready, /state, /metrics, profiles,
// stored data, the endpoints that a web console needs, and /v1 for operators.
func (s *Server) Handler() http.Handler {
	clients, operators := http.NewServeMux(), http.NewServeMux()
	for _, r := range s.routes() {
		clients.Handle(r.pattern, s.restrict(r))
	}
	for _, r := range s.v1.Routes() {
		operators.Handle(r.Pattern, r.Handler)
	}
	all := http.NewServeMux()
	all.Handle("/", allowAllOrigins(gzhttp.GzipHandler(http.MaxBytesHandler(clients, int64(s.cfg.RequestBytes)))))
	// The GraphQL schema determines which web pages may use its API.
	api := gzhttp.GzipHandler(http.MaxBytesHandler(s.graphQLHandler(), int64(s.cfg.RequestBytes)))
	all.Handle("/graphql", api)
	all.Handle("/graphql/{$}", api)                   // the form in the documentation of persisted queries
	all.Handle("/v1/", gzhttp.GzipHandler(operators)) // web pages of other origins must not administer the cluster
	return all
}

// route is a pattern of the HTTP API, with the level that users need for it.
type route struct {
	pattern string
	access  level
	handler http.Handler
}

// Routes returns the HTTP API with its permissions.
func (s *Server) Routes() []admin.Route {
	var all []admin.Route
	for _, r := range s.routes() {
		all = append(all, admin.Route{Pattern: r.pattern, Handler: s.restrict(r)})
	}
	return append(all, s.v1.Routes()...)
}

// routes returns the HTTP API. Every route is in this list, so that each has a level.
func (s *Server) routes() []route {
	const invalidToken = "Invalid X-Dgraph-AuthToken"
	profiles := http.NewServeMux()
	admin.RegisterProfiles(profiles)
	stored := http.NewServeMux()
	s.registerDebug(stored)
	metrics, invalid := s.cfg.Metrics.Handler(), http.HandlerFunc(invalidMethod)
	return []route{
		{"/query", checked, postOnly(s.httpQuery)},
		{"/query/", everybody, invalid},
		{"/cypher", checked, postOnly(s.httpCypher)},
		{"/mutate", checked, postOnly(s.httpMutate)},
		{"/mutate/", everybody, invalid},
		{"POST /import", checked, http.HandlerFunc(s.httpImport)},
		{"/commit", checked, postOnly(s.httpCommit)},
		{"/commit/", everybody, invalid},
		{"/alter", checked, postOnly(s.withAdminToken("", s.httpAlter))},
		{"/alter/", everybody, invalid},
		{"/login", everybody, postOnly(s.withAdminToken("", s.httpLogin))},
		{"GET /admin", checked, s.withAdminToken(invalidToken, s.httpAdmin)},
		{"/admin", checked, postOnly(s.withAdminToken(invalidToken, s.httpAdmin))},
		{"/admin/schema", checked, withOKForGet(postOnly(s.withAdminToken(invalidToken, s.httpGraphQLSchema)))},
		{"GET /admin/schema/proposal", checked, http.HandlerFunc(s.httpProposeGraphQLSchema)},
		{"/admin/schema/validate", checked, postOnly(s.httpCheckGraphQLSchema)},
		// These handlers check the sender's permissions themselves, because the audit log must also contain refused requests.
		{"/admin/shutdown", everybody, postOnly(s.withAdminToken(invalidToken, s.operationHandler("shutdown")))},
		{"/admin/draining", everybody, postOnly(s.withAdminToken(invalidToken, s.operationHandler("draining")))},
		{"/admin/config/cache_mb", everybody, postOnly(s.withAdminToken(invalidToken, s.operationHandler("config")))},
		{"/health", everybody, http.HandlerFunc(s.health.serve)},
		{"GET /ready", everybody, admin.ReadyHandler(s.cfg.Readiness)},
		{"GET /outages", everybody, s.health.outages},
		{"GET /changes", checked, http.HandlerFunc(s.httpChanges)},
		{"/state", guardians, http.HandlerFunc(s.httpState)},
		{"GET /metrics", everybody, metrics}, // contains only numbers; collectors cannot log in
		{"GET /debug/prometheus_metrics", everybody, metrics},
		{"GET /debug/pprof/", superadmins, profiles},
		{"GET /debug/list", secrets, stored},
		{"GET /debug/log", secrets, stored},
		{"GET /debug/shard", secrets, stored},
		{"/probe/graphql", everybody, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			s.send(w, fmt.Appendf(nil, `{"status":"up","schemaUpdateCounter":%d}`, s.graphql.SchemaChanges()))
		})},
		{"/graphql", checked, s.graphQLHandler()},
		{"GET /ui/keywords", everybody, http.HandlerFunc(s.httpKeywords)},
		{"GET /{$}", everybody, http.HandlerFunc(func(http.ResponseWriter, *http.Request) {})}, // load balancers use it as a health check
	}
}

// postOnly returns a handler that refuses requests other than POST and PUT, and bodies with another charset than UTF-8.
func postOnly(next http.HandlerFunc) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, params, err := mime.ParseMediaType(r.Header.Get("Content-Type"))
		switch charset := params["charset"]; {
		case r.Method != http.MethodPost && r.Method != http.MethodPut:
			invalidMethod(w, r)
		case err == nil && charset != "" && !strings.EqualFold(charset, "utf-8"):
			refuse(w, errors.New("Unsupported charset. Supported charset is UTF-8"))
		default:
			next.ServeHTTP(w, r)
		}
	})
}

// errInvalidMethod is the error for a method that a path does not accept.
var errInvalidMethod = fault.New(fault.Invalid, "Invalid method")

func invalidMethod(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(http.StatusBadRequest)
	sendError(w, codeInvalidMethod, errInvalidMethod, false)
}

// withOKForGet returns a handler that refuses GET with the status 200, which scripts for earlier versions expect.
func withOKForGet(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodGet {
			sendError(w, codeInvalidMethod, errInvalidMethod, false)
			return
		}
		next.ServeHTTP(w, r)
	})
}

// allowAllOrigins allows web pages of any origin to use the API. Browsers first send an OPTIONS request.
func allowAllOrigins(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		h := w.Header()
		h.Set("Access-Control-Allow-Origin", "*")
		h.Set("Access-Control-Allow-Methods", "POST, PUT, GET, OPTIONS")
		h.Set("Access-Control-Allow-Headers",
			"Accept, Content-Type, Content-Length, Content-Encoding, Accept-Encoding, Cache-Control, Authorization, X-Requested-With, "+
				"X-CSRF-Token, X-Auth-Token, X-Dgraph-AccessToken, X-Dgraph-AuthToken")
		h.Set("Access-Control-Expose-Headers", touchedHeader)
		if r.Method != http.MethodOptions {
			next.ServeHTTP(w, r)
		}
	})
}

// httpError is one error in a response.
type httpError struct {
	Message    string           `json:"message"`
	Extensions *errorExtensions `json:"extensions,omitempty"`
}

// errorExtensions describe an error for programs.
type errorExtensions struct {
	Code  string `json:"code"`  // one of the codes that clients of this API know
	Class string `json:"class"` // tells how a client can react; see fault.CodeOf
	// Status is the code that Neo4j has for the failure of a Cypher statement; otherwise "".
	Status status.Code `json:"status,omitempty"`
	// Line and Column are the position in the query, mutation or schema, starting at 1. They are 0 if there is none.
	Line   int `json:"line,omitempty"`
	Column int `json:"column,omitempty"`
}

// refuse writes the response for an invalid request that was not executed.
func refuse(w http.ResponseWriter, err error) {
	sendError(w, CodeInvalidRequest, fault.Wrap(fault.Invalid, err), false)
}

// sendError writes an error response. withData adds "data":null, which clients expect with some errors.
func sendError(w http.ResponseWriter, code string, failure error, withData bool) {
	ext := &errorExtensions{Code: code, Class: fault.CodeOf(failure)}
	if at, ok := errors.AsType[interface {
		error
		Position() (line, column int)
	}](failure); ok {
		ext.Line, ext.Column = at.Position()
	}
	if e, ok := errors.AsType[*status.Error](failure); ok {
		ext.Status = e.Code
	}
	message := fault.Truncate(failure.Error())
	e := map[string]any{"errors": []httpError{{message, ext}}}
	if withData {
		e["data"] = nil
	}
	b, err := json.Marshal(e)
	if err != nil {
		http.Error(w, message, http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	if _, err := w.Write(b); err != nil {
		return // the client has disconnected
	}
}

func (s *Server) send(w http.ResponseWriter, body []byte) {
	w.Header().Set("Content-Type", "application/json")
	if _, err := w.Write(body); err != nil {
		s.cfg.Logger.Debug("the client disconnected before the response", "err", err)
	}
}

// detachedContext returns a context that does not end when the client disconnects, but only when the node stops. Changes over
// HTTP must be completed after a disconnect (docs/dql-facts.md, fact 135).
func (s *Server) detachedContext(r *http.Request) (context.Context, context.CancelFunc) {
	if !s.cfg.Peers.Ready() {
		return r.Context(), func() {} // the node is stopping, so the request will be refused
	}
	ctx, cancel := context.WithCancel(context.WithoutCancel(r.Context()))
	release := context.AfterFunc(s.cfg.Context, cancel)
	return ctx, func() { release(); cancel() }
}

func (s *Server) httpState(w http.ResponseWriter, r *http.Request) {
	if r.Method != http.MethodGet {
		invalidMethod(w, r)
		return
	}
	st, err := s.cfg.Zero.State(r.Context())
	if err != nil {
		sendError(w, codeError, err, false)
		return
	}
	if s.permit(r, superadmins) != nil { // a guardian of another namespace sees only its predicates
		user, err := s.txns.Authenticate(r.Context(), identityOf(r))
		if err != nil {
			sendError(w, codeError, err, false)
			return
		}
		own := uint64(namespaceOf(user))
		st.Tablets = slices.DeleteFunc(st.Tablets, func(t *pb.Tablet) bool { return t.Namespace != own })
	}
	b, err := admin.MembershipJSON(st)
	if err != nil {
		sendError(w, codeError, err, false)
		return
	}
	s.send(w, b)
}
