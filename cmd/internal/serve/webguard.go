package serve

import (
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"dragg/graphql/remote"
	"dragg/internal/fault"
)

// WebGuard refuses requests from web pages of other sites. Such a page could send requests through the browser of a user in the
// server's network, without the user's knowledge. Requests from other programs are not affected.
type WebGuard struct {
	hosts   []string // names of the server, besides localhost and IP addresses
	origins []string // origins of web pages that may call the server
	off     bool
}

// Protect returns a handler that checks each request, and calls next if the request is allowed.
func (g *WebGuard) Protect(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.UserAgent() == remote.UserAgent {
			refuse(w, "%s", "custom GraphQL fields cannot call a server of Dragg")
			return
		}
		if g.off {
			next.ServeHTTP(w, r)
			return
		}
		origin := r.Header.Get("Origin")
		isForeign := origin != "" && !g.allowsOrigin(origin, r.Host)
		switch {
		case !g.allowsHost(r.Host):
			// Another site can make its own host name resolve to this server. For a browser, its pages then have the same
			// origin as the server.
			refuse(w, "host %q is not a name of this server; add it with --allow-host", r.Host)
		case isForeign && r.Method == http.MethodOptions:
			// The browser asks whether the page may send a request. Without permission, the page could not show the error of
			// the request, which names the flag. The response is the same for every path, and nothing is executed.
			h := w.Header()
			h.Set("Access-Control-Allow-Origin", "*")
			h.Set("Access-Control-Allow-Methods", "POST, PUT, GET, OPTIONS")
			h.Set("Access-Control-Allow-Headers", r.Header.Get("Access-Control-Request-Headers"))
		case isForeign:
			refuse(w, "web pages at %s may not call this server; add them with --allow-origin", origin)
		case origin == "" && r.Header.Get("Sec-Fetch-Site") == "cross-site" && r.Header.Get("Sec-Fetch-Mode") != "navigate":
			refuse(w, "%s", "a web page of another site may not call this server; add it with --allow-origin")
		default:
			next.ServeHTTP(w, r)
		}
	})
}

func refuse(w http.ResponseWriter, format string, args ...any) {
	message := fmt.Sprintf(format, args...)
	b, err := json.Marshal(map[string]any{"errors": []map[string]any{
		{"message": message, "extensions": map[string]string{"code": "ErrorForbidden", "class": fault.Denied.String()}},
	}})
	if err != nil {
		b = []byte(`{}`)
	}
	w.Header().Set("Access-Control-Allow-Origin", "*") // lets the page read the error
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(http.StatusForbidden)
	if _, err := w.Write(b); err != nil {
		return // the client disconnected
	}
}

func (g *WebGuard) allowsHost(hostPort string) bool {
	host := hostPort
	if h, _, err := net.SplitHostPort(hostPort); err == nil {
		host = h
	}
	host = strings.ToLower(strings.Trim(host, "[]"))
	return host == "" || host == "localhost" || strings.HasSuffix(host, ".localhost") || net.ParseIP(host) != nil ||
		slices.Contains(g.hosts, host)
}

// allowsOrigin reports whether web pages of an origin may call the server under the name host. These are the server's own pages,
// those of this machine, and those of the configured origins.
func (g *WebGuard) allowsOrigin(origin, host string) bool {
	return slices.Contains(g.origins, origin) || slices.Contains(g.origins, "*") || IsOwnOrigin(origin, host)
}

// IsOwnOrigin reports whether an origin is this machine, or the server with the name host.
func IsOwnOrigin(origin, host string) bool {
	u, err := url.Parse(origin)
	return err == nil && u.Host != "" && (strings.EqualFold(u.Host, host) || IsLoopback(u.Hostname()))
}
