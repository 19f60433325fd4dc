package server

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc"
	"google.golang.org/grpc/metadata"
	"google.golang.org/protobuf/proto"

	"dragg/alpha/access"
	"dragg/alpha/internal/admission"
	"dragg/alpha/internal/cypher"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypherjson"
	"dragg/alpha/internal/transaction"
	"dragg/alpha/txn"
	"dragg/graph"
	"dragg/internal/fault"
)

// LanguageKey is the key of the gRPC metadata that selects the language of a query: dql, which is the default, or cypher.
const LanguageKey = "language"

// CountersKey is the key of the header in a response that counts the changes of a Cypher statement, as an object in JSON.
const CountersKey = "counters"

// statusKey is the key of the gRPC trailer with the code of a failed Cypher statement.
const statusKey = "status"

// httpCypher serves /cypher.
func (s *Server) httpCypher(w http.ResponseWriter, r *http.Request) {
	p := &urlParams{r: r}
	req := &api.Request{StartTs: p.number("startTs"), Hash: p.text("hash"), ReadOnly: p.flag("ro"), BestEffort: p.flag("be")}
	req.ReadOnly = req.ReadOnly || req.BestEffort
	req.CommitNow = p.flag("commitNow")
	statement := &cypher.Request{CommitsWrites: req.StartTs == 0 && p.text("commitNow") == ""}
	statement.AlterRefusal = s.checkAdminToken(r.Header.Get("X-Dgraph-AuthToken"))
	opts, timeout := p.options(s), p.duration("timeout")
	body, memory, err := s.readRequest(r)
	defer memory.Release()
	if err = errors.Join(p.err, err); err == nil {
		req.Query, req.Vars, err = readStatement(bytes.TrimPrefix(body, []byte("\uFEFF")), mediaType(r))
	}
	if err != nil {
		sendError(w, CodeInvalidRequest, withStatus(fault.Wrap(fault.Invalid, err)), fault.ClassOf(err) == fault.Unauthenticated)
		return
	}
	ctx, cancel := withTimeout(r.Context(), timeout)
	defer cancel()
	resp, err := s.runCypher(ctx, identityOf(r), req, statement, &opts, memory)
	if err != nil {
		sendError(w, CodeInvalidRequest, withStatus(err), true)
		return
	}
	s.envelope(w, resp.Json, resp)
}

// readStatement returns the statement in the body of a request, and the JSON of each parameter.
func readStatement(body []byte, mediaType string) (text string, parameters map[string]string, err error) {
	if mediaType != "application/json" && !isJSONObject(string(body[:min(len(body), 256)])) {
		return string(body), nil, nil
	}
	if !utf8.Valid(body) { // package json would replace the characters
		return "", nil, errors.New("the body is not valid UTF-8")
	}
	var in struct {
		Query      string                     `json:"query"`
		Parameters map[string]json.RawMessage `json:"parameters"`
	}
	d := json.NewDecoder(bytes.NewReader(body))
	d.DisallowUnknownFields()
	if err = d.Decode(&in); err == nil && len(bytes.TrimSpace(body[d.InputOffset():])) > 0 {
		err = errors.New("text follows the object")
	}
	if err != nil {
		return "", nil, fmt.Errorf(`the body must be {"query": "MATCH …", "parameters": {…}}, or a statement of the type text/plain: %w`, err)
	}
	parameters = make(map[string]string, len(in.Parameters))
	for name, raw := range in.Parameters {
		parameters["$"+name] = string(raw)
	}
	return in.Query, parameters, nil
}

// isCypher reports whether the metadata of a gRPC request selects Cypher.
func isCypher(ctx context.Context) (bool, error) {
	names := metadata.ValueFromIncomingContext(ctx, LanguageKey)
	switch {
	case len(names) == 0 || strings.EqualFold(names[0], "dql"):
		return false, nil
	case strings.EqualFold(names[0], "cypher"):
		return true, nil
	}
	return false, fault.New(fault.Invalid, "%s=%.40q must be dql or cypher", LanguageKey, names[0])
}

// grpcCypher executes a gRPC request with a Cypher statement.
func (s *Server) grpcCypher(ctx context.Context, req *api.Request, opts *txn.Options) (resp *api.Response, err error) {
	sender := senderOf(ctx)
	memory := s.txns.RequestMemory().NewReservation(sender.Host())
	defer memory.Release()
	statement := &cypher.Request{AlterRefusal: s.checkAdminMetadata(ctx)}
	if !req.CommitNow && len(req.Mutations) == 0 { // the clients skip the commit of a transaction without mutations
		statement.WriteRefusal = "the statement writes: set CommitNow, or add an empty mutation so that the client commits the transaction later"
	}
	if err = s.txns.CheckToken(ctx, sender); err == nil { // a client without a valid token causes no load
		resp, err = s.runCypher(ctx, sender, req, statement, opts, memory)
	}
	if err != nil {
		_ = grpc.SetTrailer(ctx, metadata.Pairs(statusKey, string(status.Of(err).Code))) // fails only for a call within the process
		return nil, withStatus(err)
	}
	return resp, nil
}

// runCypher executes the statement in req.Query. req.Vars has the JSON of its parameters. They and the response count in memory. It
// completes statement.
func (s *Server) runCypher(
	ctx context.Context, sender access.Identity, req *api.Request, statement *cypher.Request, opts *txn.Options, memory *admission.Reservation,
) (*api.Response, error) {
	startTime := time.Now()
	if err := checkCypher(req, opts); err != nil {
		return nil, fault.Wrap(fault.Invalid, err)
	}
	if err := s.reserveParameters(req.Vars, memory); err != nil {
		return nil, err
	}
	parameters, err := cypherjson.Parameters(req.Vars)
	if err != nil {
		return nil, fault.Wrap(fault.Invalid, err)
	}
	reserved := memory.Bytes()
	out := &cypherjson.Encoder{
		MaxBytes: s.txns.Runner().ResponseBytes(opts.Limits),
		Reserve:  func(bytes int) error { return memory.GrowTo(reserved + int64(bytes)) },
	}
	statement.Text, statement.Parameters, statement.Explain, statement.Profile = req.Query, parameters, opts.Explain, opts.Profile
	statement.Options = transaction.Options{
		StartTs: graph.Timestamp(req.StartTs), Token: req.Hash, AsOf: opts.AsOf, Isolation: opts.Isolation, Commits: req.CommitNow,
		ReadOnly: req.ReadOnly, BestEffort: req.BestEffort, Strict: opts.Strict, Limits: opts.Limits,
	}
	summary, err := s.cfg.Cypher.Run(ctx, sender, statement, out)
	if err != nil {
		return nil, err
	}
	resp := &api.Response{
		Txn:     &api.TxnContext{StartTs: uint64(summary.StartTs), CommitTs: uint64(summary.CommitTs), Hash: summary.Token},
		Latency: &api.Latency{AssignTimestampNs: uint64(summary.StartLatency), TotalNs: uint64(time.Since(startTime))},
	}
	if resp.Json, err = out.Finish(); err != nil {
		return nil, err
	}
	resp.Hdrs, err = headersOf(&summary, req.Query)
	return resp, err
}

// checkCypher returns an error if the fields of a request contradict each other, or do not apply to Cypher.
func checkCypher(req *api.Request, opts *txn.Options) error {
	switch {
	case slices.ContainsFunc(req.Mutations, func(m *api.Mutation) bool { return proto.Size(m) > 0 }):
		return errors.New("a request in Cypher cannot contain mutations: send them without the metadata language")
	case req.RespFormat == api.Request_RDF:
		return errors.New("the result of Cypher cannot be RDF")
	case opts.AsOf != 0 && (req.StartTs != 0 || req.BestEffort):
		return fmt.Errorf("%s is for queries that are not part of a transaction", txn.AsOfWord)
	case req.BestEffort && !req.ReadOnly:
		return errors.New("a best effort query must be read-only")
	}
	return nil
}

// reserveParameters reserves the memory to decode parameters. It can be much larger than their text.
func (s *Server) reserveParameters(texts map[string]string, memory *admission.Reservation) error {
	switch size, limit := int64(cypherjson.DecodedBytes(texts)), s.txns.RequestMemory().Limit(); {
	case size > limit:
		return fault.Limit(int(limit), "the parameters need more memory than the limit of %d bytes: divide them among several requests")
	case size > admission.SmallRequest:
		return memory.Grow(size)
	}
	return nil
}

// headersOf returns the warnings and the plan of a statement, with the keys that they have for DQL.
func headersOf(summary *cypher.Summary, text string) (map[string]*api.ListOfString, error) {
	headers := map[string]*api.ListOfString{}
	var warnings []string
	for _, n := range summary.Notifications {
		if n.Offset >= 0 && n.Offset <= len(text) {
			line, column, _ := status.Position(text, n.Offset)
			n.Message += fmt.Sprintf(" (line %d, column %d)", line, column)
		}
		warnings = append(warnings, n.Message)
	}
	if len(warnings) > 0 {
		headers[txn.WarningsKey] = &api.ListOfString{Value: warnings}
	}
	if summary.Writes || summary.Counters != (store.Counters{}) {
		counters, err := json.Marshal(maps.Collect(summary.Counters.All()))
		if err != nil {
			return nil, err
		}
		headers[CountersKey] = &api.ListOfString{Value: []string{string(counters)}}
	}
	if summary.Plan == nil {
		return headers, nil
	}
	key := txn.ExplainWord
	if summary.IsProfile {
		key = txn.ProfileWord
	}
	plan, err := cypherjson.Plan(summary)
	headers[key] = &api.ListOfString{Value: []string{string(plan)}}
	return headers, err
}

// withStatus returns the failure of a Cypher request as an error that has both a class and a status.Error.
func withStatus(err error) error {
	e, ok := errors.AsType[*status.Error](err)
	switch {
	case !ok:
		return status.Of(err)
	case e.Code == status.Forbidden && e.Unwrap() == nil:
		return fault.Wrap(fault.Denied, err)
	case e.Code == status.StartFailed:
	case e.Unwrap() != nil || !strings.HasPrefix(string(e.Code), "Neo.ClientError."):
		return err
	case e.Code == status.LimitExceeded:
		return fault.New(fault.Exhausted, "%w", err)
	}
	return fault.Wrap(fault.Invalid, err)
}
