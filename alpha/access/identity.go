package access

import (
	"crypto/tls"
	"strings"
	"time"

	"dragg/graph"
	"dragg/internal/audit"
	"dragg/internal/certs"
	"dragg/internal/fault"
	"dragg/internal/tokens"
	"dragg/protos/pb"
)

// Identity is the sender of a request. The sender with the zero value may do nothing.
type Identity struct {
	kind      kind
	token     string
	namespace graph.Namespace // namespace of a system request, or the namespace that a superadmin selects
	selects   bool
	host      string    // address of the client
	owner     string    // name in the client's certificate
	loginErr  error     // error for requests while access control is disabled; nil if the connection permits them
	client    *Identity // the client for whom the node itself makes a request; may be nil
}

type kind uint8

const (
	client kind = iota + 1
	program
	system
)

// Client returns the identity of a client with the given access token, which may be "".
func Client(token string) Identity { return Identity{kind: client, token: token} }

// Program returns the identity of a program that logs in with a token of its own, and not as a user. See pb.ProgramToken.
func Program(token string) Identity { return Identity{kind: program, token: token} }

// Token returns the token of a client or program, which may be "".
func (i Identity) Token() string { return i.token }

// InNamespace returns the identity with a request for another namespace. Only superadmins may select one.
func (i Identity) InNamespace(ns graph.Namespace) Identity {
	i.namespace, i.selects = ns, true
	return i
}

// WithHost returns the identity with the host from which the request came.
func (i Identity) WithHost(host string) Identity {
	i.host = host
	return i
}

var (
	errNoCertificate = fault.New(fault.Unauthenticated,
		"access control is disabled, so this server accepts only clients with a certificate: see dragg cert user and dragg access enable")
	errOperator = fault.New(fault.Denied, "the certificate of an operator gives no access to data; use one that dragg cert user has created")
)

// On returns the identity with the certificate of its connection. c is nil if the connection is not encrypted. On an encrypted
// connection, a client needs the certificate of a user, or must log in.
func (i Identity) On(c *tls.ConnectionState) Identity {
	if c != nil && len(c.PeerCertificates) > 0 {
		i.owner = c.PeerCertificates[0].Subject.CommonName
	}
	switch {
	case c == nil:
	case len(c.PeerCertificates) == 0:
		i.loginErr = errNoCertificate
	case strings.HasPrefix(certs.RoleOf(c.PeerCertificates[0]), certs.OperatorRole("")):
		i.loginErr = errOperator
	}
	return i
}

// Host returns the host of the client, or "" if the node itself makes the request.
func (i Identity) Host() string {
	if i.client != nil {
		return i.client.host
	}
	return i.host
}

// Event returns an audit event that names the sender of a request. If the token is invalid, the event has no name.
func (c *Control) Event(identity Identity) audit.Event {
	if identity.client != nil {
		identity = *identity.client
	}
	e := audit.Event{From: identity.host}
	s, err := c.begin(identity)
	switch {
	case err != nil:
	case identity.owner != "" && !c.cfg.State().GetEnabled():
		e.User, e.By = identity.owner, "certificate"
	case identity.kind == system:
		e.Namespace, e.By = uint64(identity.namespace), "node"
	case s.claims != nil:
		e.Namespace, e.User, e.By = s.claims.Namespace, s.claims.User, "token"
	case identity.kind == program && c.cfg.State().GetEnabled():
		p, _ := tokens.ProgramOf(c.cfg.State(), identity.token, time.Now()) // begin has already verified the token
		e.Namespace, e.User, e.By = p.Namespace, p.Name, "program token"
	}
	return e
}

// System returns the identity of the node itself, which may do everything in a namespace.
func System(ns graph.Namespace) Identity { return Identity{kind: system, namespace: ns} }

// IsSystem reports whether the node itself makes the request.
func (i Identity) IsSystem() bool { return i.kind == system }

// SystemFor is like System, for a part of a client's request. The audit log names the client.
func SystemFor(client Identity, ns graph.Namespace) Identity {
	return Identity{kind: system, namespace: ns, client: &client}
}

// Encode returns the identity of a client or program for another node. It lacks the certificate, which Begin must have checked.
func (i Identity) Encode() *pb.Sender {
	return &pb.Sender{IsProgram: i.kind == program, Token: []byte(i.token), Namespace: uint64(i.namespace), Selects: i.selects, Host: i.host}
}

// DecodeIdentity is the inverse of Encode.
func DecodeIdentity(m *pb.Sender) Identity {
	i := Identity{
		kind: client, token: string(m.GetToken()), namespace: graph.Namespace(m.GetNamespace()), selects: m.GetSelects(), host: m.GetHost(),
	}
	if m.GetIsProgram() {
		i.kind = program
	}
	return i
}
