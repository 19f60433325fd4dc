package server

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/txn"
	"dragg/internal/fault"
)

type httpExtensions struct {
	Latency *httpLatency `json:"server_latency,omitempty"`
	Txn     *httpTxn     `json:"txn,omitempty"`
	Metrics *httpMetrics `json:"metrics,omitempty"`
	// Explain and Profile contain the plan of the query if the client requested it.
	Explain json.RawMessage `json:"explain,omitempty"`
	Profile json.RawMessage `json:"profile,omitempty"`
	// Unknown are the predicates in the query that do not exist.
	Unknown  []string `json:"unknown_predicates,omitempty"`
	Warnings []string `json:"warnings,omitempty"`
	// Counters counts the changes of a Cypher statement.
	Counters json.RawMessage `json:"counters,omitempty"`
}

// httpLatency is server_latency in the extensions (docs/dql-facts.md, fact 29).
type httpLatency struct {
	Parsing    uint64 `json:"parsing_ns,omitempty"`
	Processing uint64 `json:"processing_ns,omitempty"`
	Encoding   uint64 `json:"encoding_ns,omitempty"`
	Timestamp  uint64 `json:"assign_timestamp_ns,omitempty"`
	Total      uint64 `json:"total_ns,omitempty"`
}

type httpTxn struct {
	StartTs  uint64   `json:"start_ts,omitempty"`
	CommitTs uint64   `json:"commit_ts,omitempty"`
	Aborted  bool     `json:"aborted,omitempty"`
	Hash     string   `json:"hash,omitempty"` // the transaction token; only with access control
	Keys     []string `json:"keys,omitempty"`
	Preds    []string `json:"preds,omitempty"`
}

type httpMetrics struct {
	NumUids map[string]uint64 `json:"num_uids,omitempty"`
}

func extensionsOf(r *api.Response) httpExtensions {
	e := httpExtensions{
		Explain: txn.PlanHeader(r, txn.ExplainWord), Profile: txn.PlanHeader(r, txn.ProfileWord),
		Unknown: r.Hdrs[txn.UnknownPredicatesKey].GetValue(), Warnings: r.Hdrs[txn.WarningsKey].GetValue(),
		Counters: txn.PlanHeader(r, CountersKey),
	}
	if l := r.Latency; l != nil {
		e.Latency = &httpLatency{l.ParsingNs, l.ProcessingNs, l.EncodingNs, l.AssignTimestampNs, l.TotalNs}
	}
	if t := r.Txn; t != nil {
		e.Txn = txnToHTTP(t)
	}
	if m := r.Metrics; m != nil {
		e.Metrics = &httpMetrics{m.NumUids}
	}
	return e
}

// txnToHTTP converts a transaction for the response, without the transaction token.
func txnToHTTP(t *api.TxnContext) *httpTxn {
	return &httpTxn{StartTs: t.StartTs, CommitTs: t.CommitTs, Aborted: t.Aborted, Keys: t.Keys, Preds: t.Preds}
}

// envelope sends a successful response with JSON data.
func (s *Server) envelope(w http.ResponseWriter, data []byte, r *api.Response) {
	all := extensionsOf(r)
	if all.Txn != nil && s.shard.State().Access().GetEnabled() {
		all.Txn.Hash = r.Txn.Hash
	}
	ext, err := json.Marshal(all)
	if err != nil {
		sendError(w, codeError, err, false)
		return
	}
	body := make([]byte, 0, len(data)+len(ext)+32)
	body = append(append(body, `{"data":`...), data...)
	body = append(append(body, `,"extensions":`...), ext...)
	s.send(w, append(body, '}'))
}

var (
	errQueryType = errors.New("Unsupported Content-Type. Supported content types are " +
		"application/json, application/graphql+-,application/dql")
	errMutationType = errors.New("Unsupported Content-Type. Supported content types are application/json, application/rdf")
)

// httpQuery serves /query.
func (s *Server) httpQuery(w http.ResponseWriter, r *http.Request) {
	p := &urlParams{r: r}
	req := &api.Request{StartTs: p.number("startTs"), Hash: p.text("hash"), ReadOnly: p.flag("ro"), BestEffort: p.flag("be")}
	req.ReadOnly = req.ReadOnly || req.BestEffort
	opts, timeout := p.options(s), p.duration("timeout")
	switch f := p.text("respFormat"); strings.ToLower(f) {
	case "", "json":
	case "rdf":
		req.RespFormat = api.Request_RDF
	default:
		p.err = errors.Join(p.err, fmt.Errorf("respFormat=%q must be json or rdf", f))
	}
	body, memory, err := s.readRequest(r)
	defer memory.Release()
	if err := errors.Join(p.err, err); err != nil {
		sendError(w, CodeInvalidRequest, fault.Wrap(fault.Invalid, err), fault.ClassOf(err) == fault.Unauthenticated)
		return
	}
	switch mediaType(r) {
	case "application/dql", "application/graphql+-":
		req.Query = string(body)
	case "application/json":
		var in struct {
			Query     string            `json:"query"`
			Variables map[string]string `json:"variables"`
		}
		if err := json.Unmarshal(body, &in); err != nil {
			refuse(w, txn.JSONError(body, err))
			return
		}
		req.Query, req.Vars = in.Query, in.Variables
	default:
		refuse(w, errQueryType)
		return
	}
	ctx, cancel := withTimeout(r.Context(), timeout)
	defer cancel()
	opts.Memory = memory
	resp, err := s.txns.Execute(ctx, identityOf(r), req, opts)
	if err != nil {
		sendError(w, CodeInvalidRequest, err, true)
		return
	}
	w.Header().Set(touchedHeader, strconv.FormatUint(resp.Metrics.GetNumUids()["_total"], 10))
	if req.RespFormat != api.Request_RDF {
		s.envelope(w, resp.Json, resp)
		return
	}
	text, err := json.Marshal(string(resp.Rdf))
	if err != nil {
		sendError(w, codeError, err, true)
		return
	}
	s.envelope(w, text, resp)
}

// httpMutate serves /mutate.
func (s *Server) httpMutate(w http.ResponseWriter, r *http.Request) {
	p := &urlParams{r: r}
	commitNow, startTs, timeout := p.flag("commitNow"), p.number("startTs"), p.duration("timeout")
	given := p.options(s)
	opts := txn.Options{Limits: given.Limits, Isolation: given.Isolation, Strict: given.Strict, ReturnPredicates: true}
	body, memory, err := s.readRequest(r)
	defer memory.Release()
	if err := errors.Join(p.err, err); err != nil {
		sendError(w, CodeInvalidRequest, fault.Wrap(fault.Invalid, err), fault.ClassOf(err) == fault.Unauthenticated)
		return
	}
	var doc txn.Document
	switch mediaType(r) {
	case "application/json":
		doc, err = txn.ReadJSONDocument(body)
	case "application/rdf":
		doc, err = txn.ReadRDFDocument(string(body))
	default:
		refuse(w, errMutationType)
		return
	}
	if err != nil && !errors.Is(err, txn.ErrEmpty) {
		refuse(w, err)
		return
	}
	if err != nil {
		sendError(w, CodeInvalidRequest, fault.Wrap(fault.Invalid, err), true)
		return
	}
	req := doc.Request()
	opts.Document, opts.Memory = doc, memory
	req.StartTs, req.Hash, req.CommitNow = startTs, p.text("hash"), commitNow
	ctx, stop := s.detachedContext(r)
	defer stop()
	ctx, cancel := withTimeout(ctx, timeout)
	defer cancel()
	resp, err := s.txns.Execute(ctx, identityOf(r), req, opts)
	if err != nil {
		sendError(w, CodeInvalidRequest, err, true)
		return
	}
	w.Header().Set(touchedHeader, strconv.FormatUint(resp.Metrics.GetNumUids()["mutation_cost"], 10))
	data, err := json.Marshal(struct {
		Code    string            `json:"code"`
		Message string            `json:"message"`
		Queries json.RawMessage   `json:"queries"`
		Uids    map[string]string `json:"uids"`
	}{"Success", "Done", resp.Json, resp.Uids})
	if err != nil {
		sendError(w, codeError, err, true)
		return
	}
	s.envelope(w, data, resp)
}
