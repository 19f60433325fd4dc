package admin

import (
	"crypto/subtle"
	"net/http"
	"strings"
	"sync/atomic"
	"time"

	"dragg/internal/audit"
	"dragg/internal/certs"
	"dragg/internal/fault"
	"dragg/internal/metrics"
	"dragg/internal/rpc"
	"dragg/internal/tokens"
	"dragg/protos/pb"
)

// Role is a role of an operator.
type Role string

// The roles of operators, and below them further roles that requests can require. A Manager may do what a Worker may. All roles
// except Reader may do what a Viewer may.
const (
	Viewer   Role = "viewer"   // reads the state of the cluster
	Worker   Role = "operator" // drains nodes, moves tablets and transfers leadership
	Manager  Role = "admin"    // adds and removes nodes
	Security Role = "security" // changes access control, and has no access to data
	Reader   Role = "auditor"  // reads the audit log, and may do nothing else

	// Loader is the role that a request for uids or timestamps requires. Workers and Managers have it. If the cluster has no
	// credentials, every client may send such requests, because clients can choose their own uids.
	Loader Role = "loader"
	// Exporter is the role that a request requires if it makes the cluster send data to another system. With access control,
	// only superadmins have it.
	Exporter Role = "superadmin"
	// owner permits everything. Superadmins, who are the guardians of namespace 0, have this role. So do programs that can read the
	// files of the node.
	owner Role = "owner"
)

// Roles returns the roles that an operator can have.
func Roles() []string {
	return []string{string(Viewer), string(Worker), string(Manager), string(Security), string(Reader)}
}

// permits reports whether an operator with role r may send a request that requires the given role.
func (r Role) permits(required Role) bool {
	switch {
	case r == owner:
		return true
	case required == Viewer:
		return r == Viewer || r == Worker || r == Manager || r == Security
	case required == Worker || required == Loader:
		return r == Worker || r == Manager
	}
	return r == required
}

// Authorizer decides whether the sender of an administrative request may make it. It is safe for concurrent use.
type Authorizer struct {
	// Access returns the state of access control with its secrets, or nil if access control was never enabled.
	Access func() *pb.Access
	// Secret is a token that is stored in a file of this node, for programs that can read the file. It is "" if there is none.
	Secret string

	refusals atomic.Int64
}

// sender is the sender of a request, as proven by a token or certificate. Without a proof, it has no role.
type sender struct {
	name, by string
	role     Role
}

// identify returns the sender of a request, or an error if its token is invalid.
func (a *Authorizer) identify(r *http.Request) (sender, error) {
	if scheme, token, ok := strings.Cut(r.Header.Get("Authorization"), " "); ok && strings.EqualFold(scheme, "Bearer") {
		if a.Secret != "" && subtle.ConstantTimeCompare([]byte(token), []byte(a.Secret)) == 1 {
			return sender{by: "token of the node", role: owner}, nil
		}
		o, err := tokens.OperatorOf(a.Access(), token, time.Now())
		switch {
		case err != nil:
			return sender{}, err
		case o.IsSuperadmin:
			return sender{o.Name, "token", owner}, nil
		}
		return sender{o.Name, "program token", Role(o.Role)}, nil
	}
	if r.TLS == nil || len(r.TLS.PeerCertificates) == 0 {
		return sender{}, nil
	}
	c := r.TLS.PeerCertificates[0]
	role, _ := strings.CutPrefix(certs.RoleOf(c), certs.OperatorRole(""))
	return sender{c.Subject.CommonName, "certificate " + certs.RoleOf(c), Role(role)}, nil
}

// Authorize returns an error unless the sender of a request has the role that the request requires. A token or client
// certificate proves the role.
//
// If connections are not encrypted and access control is disabled, there are no credentials. Then programs on this machine may
// send every request, and others may read the state and lease uids.
func (a *Authorizer) Authorize(r *http.Request, required Role) error {
	err := a.authorize(r, required)
	if err != nil {
		a.refusals.Add(1)
	}
	return err
}

func (a *Authorizer) authorize(r *http.Request, required Role) error {
	if required == Exporter && !a.Access().GetEnabled() {
		required = Manager
	}
	s, err := a.identify(r)
	switch {
	case err != nil:
		return err
	case s.role.permits(required):
		return nil
	case r.TLS == nil && !a.Access().GetEnabled():
		if required == Viewer || required == Loader || isLocalAddr(r.RemoteAddr) {
			return nil
		}
		return fault.New(fault.Denied, "changes to the cluster are accepted only from the machine of the node; use localhost there, or start "+
			"the cluster with certificates and use one of an operator")
	case required == Loader:
		required = Worker
	}
	if a.Access().GetEnabled() {
		return fault.New(fault.Denied, "this needs an operator with the role %s: get a token with dragg login and pass it with --token, or use "+
			"the certificate of an operator", required)
	}
	return fault.New(fault.Denied,
		"this needs the certificate of an operator with the role %s: dragg cert operator NAME --role %s", required, required)
}

// IsSuperadmin reports whether the request has a superadmin's token from dragg login, or the token of this node.
func (a *Authorizer) IsSuperadmin(r *http.Request) bool {
	s, err := a.identify(r)
	return err == nil && s.role == owner
}

// Event returns an audit event with the sender of an HTTP request.
func (a *Authorizer) Event(r *http.Request, action, target string) audit.Event {
	s, _ := a.identify(r) // if the token is invalid, the event has no user
	return audit.Event{User: s.name, By: s.by, From: rpc.HostOf(r.RemoteAddr), What: action, On: target}
}

// Route is a pattern of an HTTP API. Its handler refuses senders who may not use it.
type Route struct {
	Pattern string
	Handler http.Handler
}

// Restrict returns a handler that refuses senders without the required role, and otherwise calls next.
func (a *Authorizer) Restrict(required Role, next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if err := a.Authorize(r, required); err != nil {
			writeError(w, err)
			return
		}
		next.ServeHTTP(w, r)
	})
}

// AddMetrics adds the metric for the number of refused requests.
func (a *Authorizer) AddMetrics(s *metrics.Set) {
	s.Counter("dragg_admin_refusals_total", "Administrative requests that were refused because of missing or invalid credentials.",
		func() float64 { return float64(a.refusals.Load()) })
}
