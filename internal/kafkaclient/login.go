package kafkaclient

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/minio/minio-go/v7/pkg/credentials"
	"github.com/twmb/franz-go/pkg/sasl"
	"github.com/twmb/franz-go/pkg/sasl/aws"
	"github.com/twmb/franz-go/pkg/sasl/oauth"
	"github.com/twmb/franz-go/pkg/sasl/plain"
	"github.com/twmb/franz-go/pkg/sasl/scram"
)

// login returns the mechanism with which clients log in.
func (k *Address) login() (sasl.Mechanism, error) {
	if k.mechanism == "aws-msk-iam" {
		return awsLogin(credentials.NewChainCredentials([]credentials.Provider{
			&credentials.EnvAWS{}, &credentials.FileAWSCredentials{}, &credentials.IAM{},
		})), nil
	}
	password, err := k.password()
	if err != nil {
		return nil, err
	}
	switch k.mechanism {
	case "scram-sha-256":
		return scram.Auth{User: k.user, Pass: password}.AsSha256Mechanism(), nil
	case "scram-sha-512":
		return scram.Auth{User: k.user, Pass: password}.AsSha512Mechanism(), nil
	case "oauthbearer":
		return oauth.Oauth(func(context.Context) (oauth.Auth, error) { // tokens expire, so each login reads the file
			token, err := k.password()
			return oauth.Auth{Zid: k.user, Token: token}, err
		}), nil
	}
	return plain.Auth{User: k.user, Pass: password}.AsMechanism(), nil
}

func (k *Address) password() (string, error) {
	text, err := os.ReadFile(k.passwordFile)
	if err != nil {
		return "", fmt.Errorf("password-file: %w", err)
	}
	return strings.TrimSpace(string(text)), nil
}

func awsLogin(from *credentials.Credentials) sasl.Mechanism {
	return aws.ManagedStreamingIAM(func(context.Context) (aws.Auth, error) {
		c, err := from.GetWithContext(nil)
		if err == nil && c.AccessKeyID == "" {
			err = errors.New("there are no credentials of AWS: set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or give the machine a role")
		}
		return aws.Auth{AccessKey: c.AccessKeyID, SecretKey: c.SecretAccessKey, SessionToken: c.SessionToken}, err
	})
}
