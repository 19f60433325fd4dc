package server

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"

	"dragg/alpha/txn"
	"dragg/internal/fault"
)

// httpCommit serves /commit.
func (s *Server) httpCommit(w http.ResponseWriter, r *http.Request) {
	p := &urlParams{r: r}
	t := &api.TxnContext{StartTs: p.number("startTs"), Aborted: p.flag("abort"), Hash: p.text("hash")}
	if p.err == nil && t.StartTs == 0 {
		p.err = errors.New("startTs parameter is mandatory while trying to commit")
	}
	body, memory, err := s.readRequest(r)
	defer memory.Release()
	if err := errors.Join(p.err, err); err != nil {
		refuse(w, err)
		return
	}
	if err := readCommit(body, t); err != nil {
		refuse(w, err)
		return
	}
	out, err := s.txns.CommitOrAbort(r.Context(), identityOf(r), t)
	if err != nil {
		code := codeError
		if c := fault.ClassOf(err); c == fault.Invalid {
			code = CodeInvalidRequest
		}
		sendError(w, code, err, fault.ClassOf(err) != fault.Unauthenticated)
		return
	}
	s.envelope(w, []byte(`{"code":"Success","message":"Done"}`), &api.Response{Txn: out})
}

// readCommit parses the body of /commit. It is a list of conflict keys, or {"keys":…, "preds":…}.
func readCommit(body []byte, t *api.TxnContext) error {
	text := strings.TrimSpace(string(body))
	switch {
	case text == "":
		return nil
	case text[0] == '[':
		return json.Unmarshal(body, &t.Keys)
	}
	var in struct{ Keys, Preds []string }
	if err := json.Unmarshal(body, &in); err != nil {
		return txn.JSONError(body, err)
	}
	t.Keys, t.Preds = in.Keys, in.Preds
	return nil
}

// httpAlter serves /alter. The body is schema text, or an api.Operation as JSON. With ?dryRun=true, it returns the effect of schema
// text without changing anything.
func (s *Server) httpAlter(w http.ResponseWriter, r *http.Request) {
	p := &urlParams{r: r}
	background, dryRun := p.flag("runInBackground"), p.flag("dryRun")
	body, memory, err := s.readRequest(r)
	defer memory.Release()
	if err := errors.Join(p.err, err); err != nil {
		refuse(w, err)
		return
	}
	op, err := operationOf(body)
	if err != nil {
		sendError(w, codeError, fault.Wrap(fault.Invalid, err), false)
		return
	}
	if dryRun {
		s.previewAlter(w, r, op)
		return
	}
	op.RunInBackground = op.RunInBackground || background
	ctx, stop := s.detachedContext(r)
	defer stop()
	if err := s.alter(ctx, identityOf(r), op); err != nil {
		sendError(w, codeError, err, false)
		return
	}
	s.send(w, []byte(`{"data":{"code":"Success","message":"Done"}}`))
}

func (s *Server) previewAlter(w http.ResponseWriter, r *http.Request, op *api.Operation) {
	if !proto.Equal(op, &api.Operation{Schema: op.Schema, RunInBackground: op.RunInBackground}) {
		refuse(w, errors.New("dryRun: only changes of the schema have a preview, and nothing was dropped"))
		return
	}
	preview, err := s.txns.PreviewAlter(r.Context(), identityOf(r), op.Schema)
	if err != nil {
		sendError(w, codeError, err, false)
		return
	}
	s.sendJSON(w, map[string]any{"data": preview})
}

// operationOf parses the body of /alter. A body that is not a JSON object is schema text.
func operationOf(body []byte) (*api.Operation, error) {
	op := &api.Operation{}
	if !strings.HasPrefix(strings.TrimSpace(string(body)), "{") {
		op.Schema = string(body)
		return op, nil
	}
	if err := protojson.Unmarshal(body, op); err != nil {
		return nil, fmt.Errorf("invalid operation: %w", err)
	}
	return op, nil
}
