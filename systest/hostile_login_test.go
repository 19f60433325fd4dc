package systest

import (
	"context"
	"encoding/base64"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/golang-jwt/jwt/v5"

	"dragg/alpha"
	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/systest/embedded"
)

// startWithMetrics starts a database with access control. failedRequests returns the number of failed requests that its metrics
// report with the given label.
func startWithMetrics(t *testing.T) (d *embedded.Database, failedRequests func(label string) int) {
	t.Helper()
	d = startDatabase(t, alpha.Config{})
	web := httptest.NewServer(d.Server().Handler())
	t.Cleanup(web.Close)
	return d, func(label string) (n int) {
		resp, err := http.Get(web.URL + "/metrics")
		if err != nil {
			t.Fatal(err)
		}
		defer resp.Body.Close()
		b, err := io.ReadAll(resp.Body)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range regexp.MustCompile(`(?m)^dragg_requests_failed_total\{.*`+label+`.*\} (\d+)$`).FindAllSubmatch(b, -1) {
			count, err := strconv.Atoi(string(m[1]))
			if err != nil {
				t.Fatal(err)
			}
			n += count
		}
		return n
	}
}

// The server refuses forged tokens, refresh tokens in place of access tokens, and tokens from before a revocation. It counts the
// refused tokens.
func TestForgedTokens(t *testing.T) {
	d, onError := startWithMetrics(t)
	signIn := func(c access.Credentials) (access.Tokens, error) { return d.Executor().Login(t.Context(), c) }
	query := func(token string) error {
		_, err := d.Executor().Execute(t.Context(), access.Client(token), &api.Request{Query: "{ q(func: uid(1)) { uid } }"}, txn.Options{})
		return err
	}
	good, err := signIn(access.Credentials{User: "groot", Password: "password"})
	if err != nil || query(good.Access) != nil {
		t.Fatal(err, query(good.Access))
	}
	claims := jwt.MapClaims{}
	parsed, _, err := jwt.NewParser().ParseUnverified(good.Access, claims)
	if err != nil {
		t.Fatal(err)
	}
	forge := func(method jwt.SigningMethod, key any) string {
		forged := jwt.NewWithClaims(method, claims)
		forged.Header["kid"] = parsed.Header["kid"]
		text, err := forged.SignedString(key)
		if err != nil {
			t.Fatal(err)
		}
		return text
	}
	parts := strings.Split(good.Access, ".")
	payload, err := base64.RawURLEncoding.DecodeString(parts[1])
	if err != nil {
		t.Fatal(err)
	}
	parts[1] = base64.RawURLEncoding.EncodeToString([]byte(strings.Replace(string(payload), `"namespace":0`, `"namespace":1`, 1)))
	if parts[1] == strings.Split(good.Access, ".")[1] {
		t.Fatalf("the token has no namespace: %s", payload)
	}
	forged := map[string]string{
		"without a signature":     forge(jwt.SigningMethodNone, jwt.UnsafeAllowNoneSignatureType),
		"with another key":        forge(jwt.SigningMethodHS256, []byte("password")),
		"with an empty key":       forge(jwt.SigningMethodHS256, []byte{}),
		"with another algorithm":  forge(jwt.SigningMethodHS512, []byte("password")),
		"for another namespace":   strings.Join(parts, "."),
		"refresh token":           good.Refresh,
		"no token at all":         "groot",
		"with a second signature": good.Access + "." + parts[2],
	}
	for name, token := range forged {
		if err := query(token); fault.ClassOf(err) != fault.Unauthenticated || !strings.Contains(err.Error(), "unable to parse jwt token") {
			t.Errorf("%s: %v", name, err)
		}
	}
	if n := onError(`class="unauthenticated"`); n != len(forged) {
		t.Errorf("the metric counts %d of %d forged tokens", n, len(forged))
	}
	if _, err := signIn(access.Credentials{RefreshToken: good.Refresh}); err != nil {
		t.Errorf("a refresh token before the revocation: %v", err)
	}
	if err := d.ChangeAccess(t.Context(), &pb.AccessChange{Revoke: &pb.Revocation{User: "groot"}}); err != nil {
		t.Fatal(err)
	}
	for name, token := range map[string]string{"revoked": good.Refresh, "access": good.Access} {
		if _, err := signIn(access.Credentials{RefreshToken: token}); err == nil || err.Error() != "invalid username or password" {
			t.Errorf("the %s token as refresh token: %v", name, err)
		}
	}
	if err := query(good.Access); err == nil || !strings.Contains(err.Error(), "revoked") {
		t.Errorf("a revoked token: %v", err)
	}
}

// Ten thousand wrong logins a second from one host, as an existing user and under random names, do not stop other clients: their queries
// continue, and a login from another host succeeds.
func TestLoginFlood(t *testing.T) {
	const seconds, rate = 2, 10_000
	d, onError := startWithMetrics(t)
	signIn := func(ctx context.Context, user, password, host string) (string, error) {
		tokens, err := d.Executor().Login(ctx, access.Credentials{User: user, Password: password, Host: host})
		return tokens.Access, err
	}
	token, err := signIn(t.Context(), "groot", "password", "10.0.0.1")
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	var attackers sync.WaitGroup
	var unexpected atomic.Value
	attackers.Go(func() {
		tick := time.NewTicker(10 * time.Millisecond)
		defer tick.Stop()
		for i := range 100 * seconds {
			for j := range rate / 100 {
				attackers.Go(func() {
					name := []string{"groot", fmt.Sprintf("user%d-%d", i, j)}[j%2]
					_, err := signIn(ctx, name, "guess", "10.0.0.66")
					if c := fault.ClassOf(err); c != fault.Unauthenticated && c != fault.Exhausted && ctx.Err() == nil {
						unexpected.Store(fmt.Sprint("a wrong login: ", err))
					}
				})
			}
			<-tick.C
		}
	})
	start, queries, slowest := time.Now(), 0, time.Duration(0)
	var late time.Duration
	var other sync.WaitGroup
	other.Go(func() {
		time.Sleep(time.Second)
		from := time.Now()
		if _, err := signIn(t.Context(), "groot", "password", "10.0.0.2"); err != nil {
			t.Errorf("a login from another host: %v", err)
		}
		late = time.Since(from)
	})
	for queries < 100 || time.Since(start) < seconds*time.Second {
		from := time.Now()
		if _, err := d.Executor().Execute(t.Context(), access.Client(token), &api.Request{Query: "{ q(func: uid(1)) { uid } }"}, txn.Options{}); err != nil {
			t.Fatal(err)
		}
		queries, slowest = queries+1, max(slowest, time.Since(from))
		time.Sleep(time.Millisecond)
	}
	other.Wait()
	stop()
	attackers.Wait()
	if message := unexpected.Load(); message != nil {
		t.Error(message)
	}
	if n := onError(`kind="login"`); n < seconds*rate {
		t.Errorf("the metric counts %d of %d wrong logins", n, seconds*rate)
	}
	t.Logf("%d queries, the slowest in %v; a login from another host took %v", queries, slowest, late)
}

// Many correct logins as one user from one host at the same time, such as those of a program with many workers, all succeed.
func TestConcurrentLogins(t *testing.T) {
	d := startDatabase(t, alpha.Config{})
	var workers sync.WaitGroup
	for range 30 {
		workers.Go(func() {
			if _, err := d.Executor().Login(t.Context(), access.Credentials{User: "groot", Password: "password", Host: "10.0.0.1"}); err != nil {
				t.Error(err)
			}
		})
	}
	workers.Wait()
}
