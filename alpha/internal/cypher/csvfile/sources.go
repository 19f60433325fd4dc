package csvfile

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"

	"dragg/alpha/internal/cypher/status"
)

// Sources are the places from which LOAD CSV may read. The zero value permits none.
type Sources struct {
	// Dir is the directory of the URLs file:///, or "".
	Dir string
	// Hosts are the hosts of the URLs https://. One with a port permits only that port, and one without it only 443.
	Hosts []string
	// Transport sends the requests; nil for the default.
	Transport http.RoundTripper
}

// Shown returns a URL for a message, without the parts that may contain secrets.
func Shown(address string) string {
	u, err := url.Parse(address)
	if err != nil {
		return "the URL"
	}
	u.User, u.RawQuery = nil, ""
	return fmt.Sprintf("%.200s", u)
}

// Open opens a file.
func (s *Sources) Open(ctx context.Context, address string) (file io.ReadCloser, err error) {
	u, err := url.Parse(address)
	switch {
	case err == nil && u.Scheme == "file":
		file, err = s.openFile(u)
	case err == nil && u.Scheme == "https":
		file, err = s.download(ctx, u)
	default:
		err = errors.New("it must begin with file:/// or https://, and have %25 for a percent sign")
	}
	if err != nil && ctx.Err() == nil {
		return nil, status.New(status.ExternalResource, "LOAD CSV cannot read %s: %v", Shown(address), err)
	}
	return file, err
}

func (s *Sources) openFile(u *url.URL) (io.ReadCloser, error) {
	if s.Dir == "" {
		return nil, errors.New("start the server with --import-dir, and put the file into that directory")
	}
	if u.Host != "" && u.Host != "localhost" {
		return nil, errors.New("write three slashes, as in file:///people.csv")
	}
	root, err := os.OpenRoot(s.Dir)
	if err != nil {
		return nil, errors.New("the server cannot open the directory of --import-dir")
	}
	defer func() { _ = root.Close() }() // it was only read
	name := strings.TrimLeft(u.Path+u.Opaque, "/")
	switch info, err := root.Stat(name); {
	case errors.Is(err, fs.ErrNotExist):
		return nil, errors.New("the directory of --import-dir has no such file on the Alpha that runs the statement")
	case err != nil:
		return nil, err
	case !info.Mode().IsRegular(): // a pipe would block
		return nil, errors.New("it is not a regular file")
	}
	return root.Open(name)
}

func (s *Sources) checkHost(u *url.URL) error {
	host := strings.TrimSuffix(u.Host, ":443")
	isSame := func(permitted string) bool {
		return strings.EqualFold(strings.TrimSuffix(strings.TrimSpace(permitted), ":443"), host)
	}
	if u.Scheme != "https" {
		return fmt.Errorf("the server redirects to %s, which is not https", Shown(u.String()))
	}
	if host == "" || !slices.ContainsFunc(s.Hosts, isSame) {
		return fmt.Errorf("start the server with --import-hosts %.200s", host)
	}
	return nil
}

const maxRedirects = 10

func (s *Sources) download(ctx context.Context, u *url.URL) (io.ReadCloser, error) {
	if err := s.checkHost(u); err != nil {
		return nil, err
	}
	client := http.Client{Transport: s.Transport, CheckRedirect: func(next *http.Request, earlier []*http.Request) error {
		if len(earlier) >= maxRedirects {
			return fmt.Errorf("the server has redirected %d times", maxRedirects)
		}
		return s.checkHost(next.URL)
	}}
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, u.String(), nil)
	if err != nil {
		return nil, err
	}
	resp, err := client.Do(req)
	if e, ok := errors.AsType[*url.Error](err); ok {
		return nil, e.Err // without the URL
	}
	if resp.StatusCode != http.StatusOK {
		return nil, errors.Join(fmt.Errorf("the server responds with %s", resp.Status), resp.Body.Close())
	}
	return resp.Body, nil
}
