package server

import (
	"encoding/json"
	"errors"
	"net/http"

	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/rpc"
)

// loginRequest is the body of /login.
type loginRequest struct {
	User         string `json:"userid"`
	Password     string `json:"password"`
	Namespace    uint64 `json:"namespace"`
	RefreshToken string `json:"refresh_token"`
}

// loginResponse is the response of /login.
type loginResponse struct {
	Access  string `json:"accessJWT"`
	Refresh string `json:"refreshJWT"`
}

// httpLogin serves /login. With ?operator=true, the token is for the administration of the cluster.
func (s *Server) httpLogin(w http.ResponseWriter, r *http.Request) {
	p := &urlParams{r: r}
	forOperator := p.flag(OperatorKey)
	body, memory, err := s.readBody(r)
	defer memory.Release()
	if err := errors.Join(p.err, err); err != nil {
		refuse(w, err)
		return
	}
	var in loginRequest
	if s.shard.State().Access() != nil {
		if in, err = readLogin(body); err != nil {
			sendError(w, codeError, fault.Wrap(fault.Invalid, err), true)
			return
		}
	}
	t, err := s.txns.Login(r.Context(), access.Credentials{
		User: in.User, Password: in.Password, Namespace: graph.Namespace(in.Namespace), RefreshToken: in.RefreshToken,
		Host: rpc.HostOf(r.RemoteAddr),
	})
	if err == nil && forOperator {
		t, err = s.cfg.Access.OperatorTokens(t)
	}
	if err != nil {
		sendError(w, CodeInvalidRequest, err, true)
		return
	}
	s.sendJSON(w, map[string]loginResponse{"data": {t.Access, t.Refresh}})
}

// readLogin parses the body of /login.
func readLogin(body []byte) (req loginRequest, err error) {
	if err := json.Unmarshal(body, &req); err != nil {
		return req, txn.JSONError(body, err)
	}
	return req, nil
}

func (s *Server) sendJSON(w http.ResponseWriter, v any) {
	b, err := json.Marshal(v)
	if err != nil {
		sendError(w, codeError, err, false)
		return
	}
	s.send(w, b)
}
