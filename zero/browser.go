package zero

import (
	"net"
	"net/http"
	"slices"
	"strings"
)

// changing returns a handler for a request that changes the cluster. It accepts POST, and GET from programs, as scripts for Dgraph
// send it. A link or an image in a web page can make a browser send a GET request, so that is refused.
func (s *httpAPI) changing(next http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPost || r.Method == http.MethodGet && !hasBrowserHeaders(r.Header) && s.isOwnHost(r) {
			w.Header().Set("Cache-Control", "no-store")
			next(w, r)
			return
		}
		w.Header().Set("Allow", http.MethodPost)
		writeError(w, http.StatusMethodNotAllowed, "this changes the cluster, and a web page could have caused the request: use POST")
	}
}

// hasBrowserHeaders reports whether a request has a header that browsers send and programs such as curl do not. No single header
// suffices: a page can suppress Origin and Referer, and browsers send Sec-Fetch headers only to HTTPS and localhost.
func hasBrowserHeaders(h http.Header) bool {
	// Sec-Fetch-Mode is missing here, because fetch of Node.js sends it. Browsers send it only with Sec-Fetch-Site.
	for _, name := range []string{
		"Origin", "Referer", "Sec-Fetch-Site", "Sec-Fetch-Dest", "Sec-Fetch-User", "Sec-Purpose", "Upgrade-Insecure-Requests",
	} {
		if len(h.Values(name)) > 0 {
			return true
		}
	}
	agent, accept, language := h.Get("User-Agent"), h.Get("Accept"), h.Get("Accept-Language")
	if strings.HasPrefix(agent, "Mozilla/") && !strings.Contains(agent, "PowerShell/") {
		return true
	}
	isForPage := strings.Contains(accept, "text/html") || strings.Contains(accept, "image/") || strings.Contains(accept, "text/css")
	return isForPage || language != "" && language != "*"
}

// isOwnHost reports whether the host of a request is certainly not the name of another web site. Such a site can make its name
// resolve to this Zero (DNS rebinding), and its scripts can then choose most headers. With TLS, the browser would refuse the
// certificate. A name without a dot is not in the public DNS.
func (s *httpAPI) isOwnHost(r *http.Request) bool {
	host := hostOf(r.Host)
	return r.TLS != nil || net.ParseIP(host) != nil || !strings.Contains(host, ".") || strings.HasSuffix(host, ".localhost") ||
		host == hostOf(s.server.cfg.My) || slices.Contains(s.server.cfg.Hosts, host)
}

// hostOf returns the host of an address, which may lack a port, in lower case.
func hostOf(address string) string {
	if host, _, err := net.SplitHostPort(address); err == nil {
		address = host
	}
	return strings.ToLower(strings.Trim(address, "[]"))
}
