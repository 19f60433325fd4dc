package client

import (
	"context"
	"net"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/golang-jwt/jwt/v5"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/protobuf/proto"
)

// loginServer issues access tokens with a given lifetime.
type loginServer struct {
	api.UnimplementedDgraphServer
	lifetime time.Duration
	logins   int
}

func (s *loginServer) Login(context.Context, *api.LoginRequest) (*api.Response, error) {
	s.logins++
	claims := jwt.RegisteredClaims{ExpiresAt: jwt.NewNumericDate(time.Now().Add(s.lifetime))}
	token, err := jwt.NewWithClaims(jwt.SigningMethodHS256, claims).SignedString([]byte("key"))
	if err != nil {
		return nil, err
	}
	text, err := proto.Marshal(&api.Jwt{AccessJwt: token})
	return &api.Response{Json: text}, err
}

// A long-running command logs in again before its access token expires.
func TestLoginIsRenewed(t *testing.T) {
	in, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	s, users := grpc.NewServer(), &loginServer{lifetime: time.Hour}
	api.RegisterDgraphServer(s, users)
	go func() { _ = s.Serve(in) }() // ends with Stop
	defer s.Stop()
	conn, err := grpc.NewClient(in.Addr().String(), grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = conn.Close() }() // nothing was written
	c := &login{userCredentials: userCredentials{user: "zoe"}}
	for i, want := range []int{1, 1, 2, 3} {
		if i == 2 { // the first token is used up to half of its lifetime
			c.renew, users.lifetime = time.Now(), -time.Second
		}
		if _, err := c.accessToken(t.Context(), conn); err != nil {
			t.Fatal(err)
		}
		if users.logins != want {
			t.Errorf("call %d: %d logins, want %d", i+1, users.logins, want)
		}
	}
}

// FuzzCredentials checks that parsing any text as credentials returns an error or a user, and that String returns only the name
// of the user.
func FuzzCredentials(f *testing.F) {
	f.Add("user=groot;password=secret;namespace=0x1")
	f.Add("user=;password==;")
	f.Add("namespace=-1")
	f.Add(";;=")
	f.Fuzz(func(t *testing.T, text string) {
		var c userCredentials
		if err := c.Set(text); err == nil && (c.user == "" || c.String() != c.user) {
			t.Errorf("%q has the user %q", text, c.user)
		}
	})
}
