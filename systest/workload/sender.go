package workload

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
)

// Web contains the HTTP APIs of the Alphas, and the login for both APIs. The zero Web makes clients use only gRPC, without a login.
type Web struct {
	URLs []string
	// AccessToken is the JWT of a login; empty without access control.
	AccessToken string
}

func (w Web) hasLogin() bool { return w.AccessToken != "" }

// withLogin returns the context for calls over gRPC.
func (w Web) withLogin(ctx context.Context) context.Context {
	if !w.hasLogin() {
		return ctx
	}
	return metadata.AppendToOutgoingContext(ctx, "accessJwt", w.AccessToken)
}

// sender sends requests to one Alpha exactly as they are given. Its errors have the codes of gRPC.
type sender interface {
	do(ctx context.Context, r *api.Request) (*api.TxnContext, error)
	commit(ctx context.Context, t *api.TxnContext) (*api.TxnContext, error)
}

// anySender returns a random API of a random Alpha.
func (c *Client) anySender() sender {
	if len(c.Web.URLs) > 0 && c.RNG.IntN(2) == 0 {
		return httpSender{c.Web.URLs[c.RNG.IntN(len(c.Web.URLs))], c.Web.AccessToken}
	}
	return grpcSender{c.alpha().GetAPIClients()[0], c.Web}
}

type grpcSender struct {
	client api.DgraphClient
	web    Web
}

func (s grpcSender) do(ctx context.Context, r *api.Request) (*api.TxnContext, error) {
	resp, err := s.client.Query(s.web.withLogin(ctx), r)
	return resp.GetTxn(), err
}

func (s grpcSender) commit(ctx context.Context, t *api.TxnContext) (*api.TxnContext, error) {
	return s.client.CommitOrAbort(s.web.withLogin(ctx), t)
}

type httpSender struct{ url, accessToken string }

func (s httpSender) do(ctx context.Context, r *api.Request) (*api.TxnContext, error) {
	if len(r.Mutations) == 0 {
		return s.post(ctx, "/query", "application/dql", []byte(r.Query))
	}
	body := fmt.Appendf(nil, "upsert { query %s\n", r.Query)
	for _, m := range r.Mutations {
		body = fmt.Appendf(body, "mutation %s { set {\n%s\n} }\n", m.Cond, m.SetNquads)
	}
	path := fmt.Sprintf("/mutate?startTs=%d&hash=%s&commitNow=%t", r.StartTs, r.Hash, r.CommitNow)
	return s.post(ctx, path, "application/rdf", append(body, '}'))
}

func (s httpSender) commit(ctx context.Context, t *api.TxnContext) (*api.TxnContext, error) {
	body, err := json.Marshal(&api.TxnContext{Keys: t.Keys, Preds: t.Preds})
	if err != nil {
		return nil, err
	}
	return s.post(ctx, fmt.Sprintf("/commit?startTs=%d&hash=%s", t.StartTs, t.Hash), "application/json", body)
}

// codesOfClasses has the code of gRPC for each class of errors over HTTP that a client can meet.
var codesOfClasses = map[string]codes.Code{
	"aborted": codes.Aborted, "conflict": codes.FailedPrecondition, "exhausted": codes.ResourceExhausted, "invalid": codes.InvalidArgument,
	"unavailable": codes.Unavailable, "unknown": codes.Unavailable,
}

func (s httpSender) post(ctx context.Context, path, contentType string, body []byte) (*api.TxnContext, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, s.url+path, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	req.Header.Set("Content-Type", contentType)
	if s.accessToken != "" {
		req.Header.Set("X-Dgraph-AccessToken", s.accessToken)
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return nil, status.Error(codes.Unavailable, err.Error())
	}
	defer func() { _ = resp.Body.Close() }() // the body is only read
	var decoded struct {
		Errors []struct {
			Message    string
			Extensions struct{ Class string }
		}
		Extensions struct{ Txn *api.TxnContext }
	}
	if err := json.NewDecoder(resp.Body).Decode(&decoded); err != nil {
		return nil, status.Errorf(codes.Unavailable, "%s: %v", resp.Status, err) // the Alpha may have ended during the response
	}
	if len(decoded.Errors) == 0 {
		return decoded.Extensions.Txn, nil
	}
	first := decoded.Errors[0]
	code, ok := codesOfClasses[first.Extensions.Class]
	if !ok {
		code = codes.Unknown
	}
	return nil, status.Error(code, first.Message)
}
