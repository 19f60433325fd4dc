package client

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/golang-jwt/jwt/v5"
	"github.com/spf13/cobra"
	"google.golang.org/grpc"
	"google.golang.org/grpc/metadata"
	"google.golang.org/protobuf/proto"

	"dragg/alpha/server"
	"dragg/cmd/internal/cli"
	"dragg/internal/fault"
)

// userCredentials is the flag with the name and password for a login to an Alpha. The zero value means that the command does
// not log in. It implements pflag.Value.
type userCredentials struct {
	user, password string
	namespace      uint64
}

// String implements pflag.Value. It omits the password, because help texts contain the result.
func (c *userCredentials) String() string { return c.user }

// CredentialsType is the type of userCredentials in help texts.
const CredentialsType = "login"

// Type implements pflag.Value.
func (c *userCredentials) Type() string { return CredentialsType }

// Set implements pflag.Value. Its errors contain no part of text, because that may be the password.
func (c *userCredentials) Set(text string) error {
	for _, part := range strings.Split(text, ";") {
		name, value, ok := strings.Cut(part, "=")
		switch strings.TrimSpace(name) {
		case "user":
			c.user = value
		case "password":
			c.password = value
		case "namespace":
			ns, err := strconv.ParseUint(value, 0, 64)
			if err != nil {
				return errors.New("the namespace is not a number")
			}
			c.namespace = ns
		case "":
			ok = true
		default:
			ok = false
		}
		if !ok {
			return errors.New("the login must have the form user=NAME;password=PASSWORD;namespace=NUMBER")
		}
	}
	if c.user == "" {
		return fmt.Errorf("user=NAME is missing")
	}
	return nil
}

// login logs in as a user, and adds the access token to each call of a connection.
type login struct {
	userCredentials

	mu    sync.Mutex
	token string    // guarded by mu
	renew time.Time // time of the next login; guarded by mu
}

// authenticate implements grpc.UnaryClientInterceptor. It adds the access token to a call.
func (c *login) authenticate(
	ctx context.Context, method string, req, reply any, conn *grpc.ClientConn, invoker grpc.UnaryInvoker, opts ...grpc.CallOption,
) error {
	if c.user == "" || method == api.Dgraph_Login_FullMethodName {
		return invoker(ctx, method, req, reply, conn, opts...)
	}
	token, err := c.accessToken(ctx, conn)
	if err != nil {
		return err
	}
	return invoker(metadata.AppendToOutgoingContext(ctx, "accessJwt", token), method, req, reply, conn, opts...)
}

// authenticateStream is like authenticate, for streams.
func (c *login) authenticateStream(
	ctx context.Context, desc *grpc.StreamDesc, conn *grpc.ClientConn, method string, open grpc.Streamer, opts ...grpc.CallOption,
) (grpc.ClientStream, error) {
	if c.user == "" {
		return open(ctx, desc, conn, method, opts...)
	}
	token, err := c.accessToken(ctx, conn)
	if err != nil {
		return nil, err
	}
	return open(metadata.AppendToOutgoingContext(ctx, "accessJwt", token), desc, conn, method, opts...)
}

// accessToken returns an access token. It logs in again when half of the token's lifetime is over.
func (c *login) accessToken(ctx context.Context, conn *grpc.ClientConn) (string, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := time.Now()
	if c.token != "" && now.Before(c.renew) {
		return c.token, nil
	}
	tokens, err := c.login(ctx, api.NewDgraphClient(conn))
	if err != nil {
		return "", err
	}
	var claims jwt.RegisteredClaims
	if _, _, err := jwt.NewParser().ParseUnverified(tokens.AccessJwt, &claims); err != nil {
		return "", fmt.Errorf("access token of the server: %w", err)
	}
	if claims.ExpiresAt == nil {
		return "", errors.New("the access token of the server has no expiry time")
	}
	c.token, c.renew = tokens.AccessJwt, now.Add(claims.ExpiresAt.Sub(now)/2)
	return c.token, nil
}

// Login returns the command that prints a token for the administration of the cluster.
func Login() *cobra.Command {
	dst := &Target{}
	cmd := &cobra.Command{
		Use: "login", Short: "Print a token with which a superadmin can run dragg cluster, access, audit and debug for ten minutes",
		Example: "  export DRAGG_TOKEN=$(dragg login --creds \"user=groot;password=SECRET\")\n  dragg cluster status",
		Args:    cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			in := dst.Creds
			if in.user == "" {
				return errors.New(`--creds "user=NAME;password=PASSWORD": specify the login of a guardian of namespace 0`)
			}
			dst.Creds = userCredentials{} // the request is itself a login
			return WithClient(cmd.Context(), dst, false, func(c *Client) error {
				tokens, err := in.login(metadata.AppendToOutgoingContext(cmd.Context(), server.OperatorKey, "true"), c.Dgraph)
				if err != nil {
					return fault.FromGRPC(err)
				}
				_, err = fmt.Fprintln(cmd.OutOrStdout(), tokens.AccessJwt)
				return err
			})
		},
	}
	dst.AddAlpha(cmd.Flags())
	dst.AddOffset(cmd.Flags())
	return cli.Configurable(cmd)
}

// login logs in, and returns the tokens from the response.
func (c *userCredentials) login(ctx context.Context, to api.DgraphClient) (*api.Jwt, error) {
	r, err := to.Login(ctx, &api.LoginRequest{Userid: c.user, Password: c.password, Namespace: c.namespace})
	if err != nil {
		return nil, err
	}
	tokens := &api.Jwt{}
	return tokens, proto.Unmarshal(r.Json, tokens)
}

// explain adds the flag for a login to an error, if the command did not log in and the server requires it.
func (c *userCredentials) explain(err error) error {
	if c.user == "" && fault.ClassOf(err) == fault.Unauthenticated {
		return fmt.Errorf(`%w: log in with --creds "user=NAME;password=PASSWORD"`, err)
	}
	return err
}
