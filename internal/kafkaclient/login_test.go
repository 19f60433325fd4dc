package kafkaclient

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/minio/minio-go/v7/pkg/credentials"
)

// Each login sends the token that the file has at that time.
func TestTokenIsReadAgain(t *testing.T) {
	file := filepath.Join(t.TempDir(), "token")
	write := func(token string) {
		if err := os.WriteFile(file, []byte(token+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write("first")
	a, err := Parse("broker/topic?sasl=oauthbearer&password-file=" + file)
	if err != nil {
		t.Fatal(err)
	}
	login, err := a.login()
	if err != nil {
		t.Fatal(err)
	}
	write("second")
	if _, message, err := login.Authenticate(t.Context(), "broker"); err != nil || !strings.Contains(string(message), "Bearer second\x01") {
		t.Errorf("%q: %v", message, err)
	}
}

// The first message of a login to Amazon MSK is signed with the credentials, for the region of the broker. Nothing is sent here.
func TestLoginToAWS(t *testing.T) {
	const broker = "b-1.shop.abc.c2.kafka.eu-west-1.amazonaws.com:9098"
	if a, err := Parse(broker + "/topic?sasl=aws-msk-iam"); err != nil || !a.useTLS {
		t.Errorf("%+v: %v", a, err)
	}
	_, message, err := awsLogin(credentials.NewStaticV4("key", "secret", "session")).Authenticate(t.Context(), broker)
	for _, want := range []string{`"key/`, "/eu-west-1/kafka-cluster/", `"session"`, "x-amz-signature"} {
		if err != nil || !strings.Contains(string(message), want) {
			t.Errorf("%s lacks %s: %v", message, want, err)
		}
	}
	if _, _, err := awsLogin(credentials.NewStaticV4("", "", "")).Authenticate(t.Context(), broker); err == nil {
		t.Error("a login without credentials")
	}
}
