package serve

import (
	"errors"
	"net/url"
)

// httpURL is the value of a flag with the address of an HTTP server, or "".
type httpURL string

// Set implements pflag.Value.
func (h *httpURL) Set(text string) error {
	if u, err := url.Parse(text); text != "" && (err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Host == "") {
		return errors.New("the address must begin with http:// or https://, and a host")
	}
	*h = httpURL(text)
	return nil
}

// String implements pflag.Value.
func (h *httpURL) String() string { return string(*h) }

// Type implements pflag.Value.
func (*httpURL) Type() string { return "url" }
