package server

import (
	"context"
	"crypto/subtle"
	"net/http"
	"strconv"
	"strings"

	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/peer"

	"dragg/alpha/access"
	"dragg/alpha/shard"
	"dragg/alpha/txn"
	"dragg/cluster/admin"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/rpc"
)

// level specifies which users may use a method or route. 0 is no valid level, so that a missing one is noticed.
type level uint8

const (
	everybody   level = iota + 1
	checked           // every user; the executor checks the permission for each predicate
	guardians         // guardians of any namespace
	superadmins       // guardians of namespace 0
	secrets           // superadmins, but no client after access control was disabled
)

// senderOf returns the sender of a gRPC request. A superadmin can load data into another namespace. The request then names the
// namespace in its metadata.
func senderOf(ctx context.Context) access.Identity {
	md, _ := metadata.FromIncomingContext(ctx)
	first := func(name string) string {
		if v := md[name]; len(v) > 0 {
			return v[0]
		}
		return ""
	}
	identity := clientOf(first("accessjwt"), first("authorization")).WithHost(rpc.HostOf(addressOf(ctx)))
	if p, ok := peer.FromContext(ctx); ok {
		if secure, ok := p.AuthInfo.(credentials.TLSInfo); ok {
			identity = identity.On(&secure.State)
		}
	}
	if ns, isSelected, err := selectedNamespace(md); isSelected && err == nil { // see checkNamespace
		identity = identity.InNamespace(ns)
	}
	return identity
}

// selectedNamespace returns the namespace that the metadata of a gRPC request selects. isSelected is false if the metadata selects none.
func selectedNamespace(md metadata.MD) (ns graph.Namespace, isSelected bool, err error) {
	operation, namespace := md["galaxy-operation"], md["force-namespace"]
	if len(operation) == 0 || operation[0] != "true" || len(namespace) == 0 {
		return 0, false, nil
	}
	n, err := strconv.ParseUint(namespace[0], 0, 64)
	if err != nil {
		return 0, true, fault.New(fault.Invalid, "force-namespace: %q is not the number of a namespace", namespace[0])
	}
	return graph.Namespace(n), true, nil
}

// checkNamespace returns an error if a gRPC request selects a namespace that is not a number. Otherwise, it would use the namespace of the
// sender, for example to load data there.
func checkNamespace(ctx context.Context) error {
	md, _ := metadata.FromIncomingContext(ctx)
	_, _, err := selectedNamespace(md)
	return fault.ToGRPC(err)
}

// addressOf returns the address of the sender of a gRPC request, or "" for a call within the process.
func addressOf(ctx context.Context) string {
	if p, ok := peer.FromContext(ctx); ok {
		return p.Addr.String()
	}
	return ""
}

// identityOf returns the sender of an HTTP request.
func identityOf(r *http.Request) access.Identity {
	return clientOf(r.Header.Get("X-Dgraph-AccessToken"), r.Header.Get("Authorization")).WithHost(rpc.HostOf(r.RemoteAddr)).On(r.TLS)
}

// clientOf returns the identity of a user if there is an access token, and otherwise the identity of a program with a bearer
// token.
func clientOf(token, authorization string) access.Identity {
	if scheme, secret, ok := strings.Cut(authorization, " "); ok && token == "" && strings.EqualFold(scheme, "Bearer") {
		return access.Program(secret)
	}
	return access.Client(token)
}

// permissions checks whether the sender of a request may use a method or route.
type permissions struct {
	adminToken string // "" if the node has none
	authorizer *admin.Authorizer
	shard      *shard.Shard
	txns       *txn.Executor
}

// checkAdminToken returns an error if this node has an administrative token that differs from token.
func (p *permissions) checkAdminToken(token string) error {
	switch {
	case p.adminToken == "":
		return nil
	case token == "":
		return fault.New(fault.Denied, "No Auth Token found. Token needed for Admin operations.")
	case subtle.ConstantTimeCompare([]byte(token), []byte(p.adminToken)) == 0:
		return fault.New(fault.Denied, "Provided auth token does not match. Permission denied.")
	}
	return nil
}

// CheckAdminToken returns an error if logins need another administrative token. It is for the other ports of clients.
func (s *Server) CheckAdminToken(token string) error { return s.checkAdminToken(token) }

// checkAdminMetadata calls checkAdminToken with the token in the metadata of a gRPC request.
func (p *permissions) checkAdminMetadata(ctx context.Context) error {
	return p.checkAdminToken(strings.Join(metadata.ValueFromIncomingContext(ctx, "auth-token"), ""))
}

// withAdminToken returns a handler that refuses requests without the administrative token of this node. text is the message of
// the refusal; if it is "", the message is the reason.
func (p *permissions) withAdminToken(text string, next http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if err := p.checkAdminToken(r.Header.Get("X-Dgraph-AuthToken")); err != nil {
			if text != "" {
				err = fault.New(fault.Denied, "%s", text)
			}
			sendError(w, codeError, err, false)
			return
		}
		next(w, r)
	}
}

// require returns the user of a request, or an error if the user does not have the level l.
func (p *permissions) require(ctx context.Context, identity access.Identity, l level) (*access.User, error) {
	user, err := p.txns.Authenticate(ctx, identity)
	switch {
	case err != nil:
		return nil, err
	case l == superadmins:
		return user, user.RequireSuperadmin()
	case l == secrets:
		return user, user.RequireSecrets()
	case l == guardians:
		return user, user.RequireGuardian()
	}
	return user, nil
}

// restrict returns the handler of a route, which refuses users without the route's level. Without access control, it only
// checks the client's certificate.
func (p *permissions) restrict(r route) http.Handler {
	if r.access == everybody || r.access == checked {
		return r.handler
	}
	return http.HandlerFunc(func(w http.ResponseWriter, in *http.Request) {
		if err := p.permit(in, r.access); err != nil {
			sendError(w, codeError, err, false)
			return
		}
		r.handler.ServeHTTP(w, in)
	})
}

// permit returns an error unless the sender of a request has the level l, or is a superadmin with a token from dragg login.
func (p *permissions) permit(r *http.Request, l level) error {
	switch {
	case p.authorizer.IsSuperadmin(r):
		return nil
	case p.shard.State().Access() != nil:
		_, err := p.require(r.Context(), identityOf(r), l)
		return err
	}
	return p.txns.CheckToken(r.Context(), identityOf(r))
}
