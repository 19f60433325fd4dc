package client

import (
	"context"
	"crypto/sha256"
	"crypto/subtle"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	sdk "github.com/modelcontextprotocol/go-sdk/mcp"
	"github.com/spf13/cobra"
	"google.golang.org/grpc/metadata"

	"dragg/alpha/txn"
	"dragg/cmd/internal/cli"
	"dragg/cmd/internal/serve"
	"dragg/cmd/mcp"
)

// MCP returns the command that serves a database to language models.
func MCP() *cobra.Command {
	dst, listen, tokenFile, certs := &Target{}, "", "", ""
	db := &readOnlyDatabase{}
	maxSize, limits := cli.Size(32<<10), mcp.Limits{}
	cmd := &cobra.Command{
		Use: "mcp", Short: "Let a language model search and read the database (Model Context Protocol)", Args: cobra.NoArgs,
		Long: "Let a language model search and read the database, over the Model Context Protocol (MCP). It cannot change anything.\n\n" +
			"An MCP client usually starts this command itself and uses its standard input and output. With --listen, clients connect to\n" +
			"http://HOST:PORT/ instead, or to https://HOST:PORT/ with --listen-certs.",
		Example: "  claude mcp add dragg -- dragg mcp --alpha localhost\n" +
			"  dragg mcp --creds \"user=reader;password=SECRET\"   # with the permissions of this user\n" +
			"  dragg mcp --listen localhost:8090",
		RunE: func(cmd *cobra.Command, _ []string) error {
			limits.Bytes = int(maxSize)
			if limits.Bytes < 1 || limits.Rows < 1 || db.timeout <= 0 {
				return errors.New("--max-size, --max-rows and --timeout must be above zero")
			}
			token, err := listenToken(listen, tokenFile)
			if err != nil {
				return err
			}
			secure, err := serve.ListenTLS(listen, certs, slog.New(slog.NewTextHandler(cmd.ErrOrStderr(), nil)))
			if err != nil {
				return err
			}
			return cli.UntilStopped(cmd.Context(), WithClient(cmd.Context(), dst, true, func(c *Client) error {
				db.client, db.creds = c, dst.Creds
				server := mcp.New(db, limits, cli.Version())
				if listen == "" {
					return server.Run(cmd.Context(), mcpTransport(cmd.InOrStdin(), cmd.OutOrStdout()))
				}
				on, err := net.Listen("tcp", listen)
				if err != nil {
					return fmt.Errorf("--listen: %w", err)
				}
				scheme := "http"
				if secure != nil {
					scheme = "https"
				}
				fmt.Fprintf(cmd.ErrOrStderr(), "Serving MCP at %s://%s/\n", scheme, on.Addr())
				return serve.HTTPOn(mcpHandler(server, token), secure)(cmd.Context(), on)
			}))
		},
	}
	dst.AddAlpha(cmd.Flags())
	dst.AddIsolation(cmd.Flags())
	dst.AddOffset(cmd.Flags())
	cmd.Flags().StringVar(&listen, "listen", "", "host:port to serve HTTP on, instead of standard input and output")
	cmd.Flags().StringVar(&tokenFile, "listen-token-file", "", "file with a secret that HTTP clients must send as a bearer token")
	cmd.Flags().StringVar(&certs, "listen-certs", "", serve.ListenCertsHelp)
	cmd.Flags().DurationVar(&db.timeout, "timeout", 10*time.Second, "maximum duration of a query")
	cmd.Flags().Var(&maxSize, "max-size", "maximum size of a result; the rest is cut")
	cmd.Flags().IntVar(&limits.Rows, "max-rows", 100, "maximum number of elements of each list in a result")
	return cli.Configurable(cmd)
}

// listenToken returns the secret of HTTP clients, or "" if they need none. Without a secret, only this machine can connect.
func listenToken(listen, file string) (string, error) {
	if file != "" {
		b, err := os.ReadFile(file)
		token := strings.TrimSpace(string(b))
		if err == nil && token == "" {
			err = fmt.Errorf("%s is empty", file)
		}
		if err != nil {
			return "", fmt.Errorf("--listen-token-file: %w", err)
		}
		return token, nil
	}
	if listen == "" {
		return "", nil
	}
	host, _, err := net.SplitHostPort(listen)
	if err != nil {
		return "", fmt.Errorf("--listen: %w: write it as localhost:8090", err)
	}
	if !serve.IsLoopback(host) {
		return "", fmt.Errorf("--listen %s: everyone on the network could read the data; require a secret with --listen-token-file", listen)
	}
	return "", nil
}

// mcpHandler serves MCP over HTTP to clients that send the token. It refuses web pages of other sites.
func mcpHandler(server *sdk.Server, token string) http.Handler {
	h := http.Handler(sdk.NewStreamableHTTPHandler(func(*http.Request) *sdk.Server { return server }, &sdk.StreamableHTTPOptions{
		Stateless: true, JSONResponse: true, DisableLocalhostProtection: true, // WebGuard or the token protects
	}))
	if token == "" {
		return (&serve.WebGuard{}).Protect(h)
	}
	want := sha256.Sum256([]byte(token))
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if origin := r.Header.Get("Origin"); origin != "" && !serve.IsOwnOrigin(origin, r.Host) {
			http.Error(w, "web pages of other sites may not call this server", http.StatusForbidden)
			return
		}
		scheme, secret, _ := strings.Cut(r.Header.Get("Authorization"), " ")
		got := sha256.Sum256([]byte(strings.TrimSpace(secret)))
		if subtle.ConstantTimeCompare(got[:], want[:]) != 1 || !strings.EqualFold(scheme, "Bearer") {
			w.Header().Set("WWW-Authenticate", "Bearer")
			http.Error(w, "send the secret of --listen-token-file as a bearer token", http.StatusUnauthorized)
			return
		}
		h.ServeHTTP(w, r)
	})
}

// readOnlyDatabase implements mcp.Database.
type readOnlyDatabase struct {
	client  *Client
	creds   userCredentials
	timeout time.Duration
}

// maxUncutBytes is the maximum size of a query result. Package mcp then cuts the result to the limits for models.
const maxUncutBytes = 16 << 20

// Query implements mcp.Database. The server refuses changes in a read-only request.
func (d *readOnlyDatabase) Query(ctx context.Context, text string, vars map[string]string) (mcp.Result, error) {
	resp, err := d.client.Query(d.withLimits(ctx), &api.Request{Query: text, Vars: vars, ReadOnly: true})
	if err != nil {
		return mcp.Result{}, withExcerpt(d.creds.explain(err), text)
	}
	return mcp.Result{JSON: resp.Json, UnknownPredicates: resp.Hdrs[txn.UnknownPredicatesKey].GetValue()}, nil
}

// Cypher implements mcp.CypherDatabase.
func (d *readOnlyDatabase) Cypher(ctx context.Context, text string, parameters map[string]string) ([]byte, []string, error) {
	resp, err := d.client.cypher(d.withLimits(ctx), text, parameters)
	if err != nil {
		return nil, nil, withCypherExcerpt(d.creds.explain(err), text, 0)
	}
	notes := resp.Hdrs[txn.WarningsKey].GetValue()
	plan, err := planText(resp)
	if plan != "" {
		notes = append(notes, "the plan:\n"+plan)
	}
	return resp.Json, notes, err
}

func (d *readOnlyDatabase) withLimits(ctx context.Context) context.Context {
	return metadata.AppendToOutgoingContext(ctx, "query-timeout", d.timeout.String(), "response-size", strconv.Itoa(maxUncutBytes))
}
