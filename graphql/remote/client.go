package remote

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"dragg/graphql/model"
)

// UserAgent marks the requests of custom fields. Servers of Dragg refuse them: a user could otherwise send requests in the name of the
// server's machine, and a field could call itself without end.
const UserAgent = "dragg-custom-field"

// Limits of calls.
const (
	callTimeout = 10 * time.Second
	maxBytes    = 4 << 20 // of a response
	maxCalls    = 1_000   // for one field of an operation
	maxParallel = 8
)

// Client calls remote endpoints.
type Client struct {
	// Permits reports whether a host, with its port, may be called.
	Permits func(host string) bool
	// HTTP sends the requests.
	HTTP *http.Client
}

// NewClient returns a Client that calls only hosts for which permits returns true.
func NewClient(permits func(host string) bool) *Client {
	return &Client{Permits: permits, HTTP: &http.Client{
		Timeout:       callTimeout,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}}
}

// Call is the value of a field for one object.
type Call struct {
	// Values contains the arguments of a root field, or the fields of the parent.
	Values map[string]any
	// Selection is the text of the selection set for a GraphQL endpoint; "" for a scalar.
	Selection string

	// Result is the decoded JSON value, with numbers as json.Number. A GraphQL endpoint can return it together with an error.
	Result any
	Err    error
}

// Fetch calls the endpoint of a field and sets the results of all calls. header returns a header of the client's request.
func (c *Client) Fetch(ctx context.Context, custom *model.Custom, secrets map[string]string, header func(string) string, calls []*Call) {
	if len(calls) == 0 {
		return
	}
	if custom.HTTP.Batch {
		list := make([]any, len(calls))
		for i, call := range calls {
			list[i] = body(custom.HTTP, call)
		}
		var content any = list
		if operation := custom.HTTP.GraphQL; operation != "" {
			variable := placeholder.FindString(operation)[1:]
			content = query(operation, &Call{Selection: calls[0].Selection, Values: map[string]any{variable: list}})
		}
		result, err := c.send(ctx, custom, secrets, header, calls[0], content)
		distribute(custom.Name, calls, result, err)
		return
	}
	if len(calls) > maxCalls {
		for _, call := range calls {
			call.Err = fmt.Errorf("%s needs %d calls, the maximum is %d: use the mode BATCH, or fewer nodes", custom.Name, len(calls), maxCalls)
		}
		return
	}
	var eg errgroup.Group
	eg.SetLimit(maxParallel)
	for _, call := range calls {
		eg.Go(func() error {
			call.Result, call.Err = c.send(ctx, custom, secrets, header, call, body(custom.HTTP, call))
			return nil
		})
	}
	_ = eg.Wait() // each call has its own error
}

// distribute gives each call its element of the result of a batch for the field called name. The calls without a value get the error of the
// batch, or the first one if all have a value.
func distribute(name string, calls []*Call, result any, err error) {
	results, isList := result.([]any)
	if !isList || len(results) != len(calls) {
		results = make([]any, len(calls))
		if err == nil {
			err = fmt.Errorf("the endpoint of %s must return a list with %d elements", name, len(calls))
		}
	}
	for i, call := range calls {
		if call.Result = results[i]; call.Result == nil || i == 0 && !slices.Contains(results, nil) {
			call.Err = err
		}
	}
}

// send sends one request and returns the value in the response.
func (c *Client) send(
	ctx context.Context, custom *model.Custom, secrets map[string]string, header func(string) string, call *Call, content any,
) (any, error) {
	h := custom.HTTP
	target, err := address(h.URL, call.Values)
	if err != nil {
		return nil, err
	}
	if !c.Permits(target.Host) {
		return nil, fmt.Errorf("%s may not call the host %s: add it with --graphql-host", custom.Name, target.Host)
	}
	var text []byte
	if content != nil {
		if text, err = json.Marshal(content); err != nil {
			return nil, err
		}
	}
	r, err := http.NewRequestWithContext(ctx, h.Method, target.String(), bytes.NewReader(text))
	if err != nil {
		return nil, err
	}
	r.Header.Set("Content-Type", "application/json")
	for _, name := range h.ForwardHeaders {
		to, from := model.SplitHeader(name)
		r.Header.Set(to, header(from))
	}
	for _, name := range h.SecretHeaders {
		to, from := model.SplitHeader(name)
		r.Header.Set(to, secrets[from])
	}
	status, answer, err := c.exchange(r, custom.Name)
	if err != nil {
		return nil, err
	}
	return result(custom, status, answer)
}

// exchange sends a request for the field called name, and returns the status and body of the response.
func (c *Client) exchange(r *http.Request, name string) (status int, answer []byte, err error) {
	r.Header.Set("User-Agent", UserAgent)
	resp, err := c.HTTP.Do(r)
	if err != nil {
		if e, ok := errors.AsType[*url.Error](err); ok {
			err = e.Err // the address may contain secrets
		}
		return 0, nil, fmt.Errorf("calling the endpoint of %s failed: %w", name, err)
	}
	answer, err = io.ReadAll(io.LimitReader(resp.Body, maxBytes+1))
	if err := errors.Join(err, resp.Body.Close()); err != nil {
		return 0, nil, fmt.Errorf("reading the response for %s failed: %w", name, err)
	}
	if len(answer) > maxBytes {
		return 0, nil, fmt.Errorf("the response for %s is larger than the limit of %d bytes", name, maxBytes)
	}
	return resp.StatusCode, answer, nil
}

// Get returns the content of an address.
func (c *Client) Get(ctx context.Context, address string) ([]byte, error) {
	u, err := url.Parse(address)
	if err != nil || !c.Permits(u.Host) {
		return nil, fmt.Errorf("the host of %s may not be called: add it with --graphql-host", address)
	}
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, address, http.NoBody)
	if err != nil {
		return nil, err
	}
	r.Header.Set("User-Agent", UserAgent) // a user chooses the address, and a GET request can remove a node
	resp, err := c.HTTP.Do(r)
	if err != nil {
		return nil, err
	}
	text, err := io.ReadAll(io.LimitReader(resp.Body, maxBytes))
	if err == nil && resp.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s responded with status %d", u.Host, resp.StatusCode)
	}
	return text, errors.Join(err, resp.Body.Close())
}

// result returns the value and the error in a response.
func result(custom *model.Custom, status int, answer []byte) (any, error) {
	var value any
	d := json.NewDecoder(bytes.NewReader(answer))
	d.UseNumber()
	decodeErr := d.Decode(&value)
	isGraphQL := custom.HTTP != nil && custom.HTTP.GraphQL != ""
	top, _ := value.(map[string]any)
	var reported error
	if message := errorsIn(top["errors"]); message != "" && (isGraphQL || status >= http.StatusBadRequest) {
		reported = errors.New(message)
	}
	switch {
	case status < http.StatusOK || status >= http.StatusMultipleChoices:
		return nil, cmp.Or(reported, fmt.Errorf("the endpoint of %s responded with status %d", custom.Name, status))
	case decodeErr != nil:
		return nil, fmt.Errorf("the response for %s is not valid JSON", custom.Name)
	case !isGraphQL:
		return value, nil
	}
	data, _ := top["data"].(map[string]any)
	return data[fieldName(custom.HTTP.GraphQL)], reported
}

// errorsIn returns the messages in the member errors of a response.
func errorsIn(v any) string {
	list, _ := v.([]any)
	var messages []string
	for _, e := range list {
		if m, ok := e.(map[string]any); ok {
			messages = append(messages, fmt.Sprint(m["message"]))
		}
	}
	return strings.Join(messages, "; ")
}

// address replaces $name in a URL with escaped values. Parameters whose variable is not given are omitted.
func address(template string, values map[string]any) (*url.URL, error) {
	path, query, _ := strings.Cut(template, "?")
	path = placeholder.ReplaceAllStringFunc(path, func(p string) string {
		return strings.ReplaceAll(url.PathEscape(urlText(values[p[1:]])), "..", "%2E%2E")
	})
	u, err := url.Parse(path)
	if err != nil {
		return nil, errors.New("the address of the endpoint is invalid")
	}
	if u.Scheme != "http" && u.Scheme != "https" || u.Host == "" {
		return nil, errors.New("the address of the endpoint must begin with http:// or https://, and a host")
	}
	var parts []string
	for _, part := range strings.Split(query, "&") {
		name, value, _ := strings.Cut(part, "=")
		if used := placeholder.FindString(value); used != "" {
			if _, ok := values[used[1:]]; !ok {
				continue
			}
			value = placeholder.ReplaceAllStringFunc(value, func(p string) string { return url.QueryEscape(urlText(values[p[1:]])) })
		}
		if name != "" {
			parts = append(parts, name+"="+value)
		}
	}
	slices.Sort(parts)
	u.RawQuery = strings.Join(parts, "&")
	return u, nil
}
