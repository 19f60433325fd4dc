// Package kafkaclient parses the addresses of Kafka topics, and connects to them.
package kafkaclient

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/url"
	"os"
	"strconv"
	"strings"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
)

// Address is a parsed address of the form kafka://broker,broker/topic?options.
type Address struct {
	Topic string

	brokers                       []string
	mechanism, user, passwordFile string // passwordFile is the name of the file with the password
	useTLS                        bool
	ca, cert, key                 string // names of files
}

// Parse parses an address without its scheme.
func Parse(s string) (*Address, error) {
	brokers, rest, _ := strings.Cut(s, "/")
	topic, options, _ := strings.Cut(rest, "?")
	k := &Address{Topic: topic, brokers: strings.Split(brokers, ",")}
	if brokers == "" || topic == "" {
		return nil, errors.New("write the brokers and the topic, as in kafka://host:9092,host2:9092/topic")
	}
	values, err := url.ParseQuery(options)
	if err != nil {
		return nil, err
	}
	fields := map[string]*string{
		"sasl": &k.mechanism, "user": &k.user, "password-file": &k.passwordFile, "ca": &k.ca, "cert": &k.cert, "key": &k.key,
	}
	for name := range values {
		switch {
		case fields[name] != nil:
			*fields[name] = values.Get(name)
		case name == "tls":
			if k.useTLS, err = strconv.ParseBool(values.Get(name)); err != nil {
				return nil, fmt.Errorf("tls=%s: must be true or false", values.Get(name))
			}
		default:
			return nil, fmt.Errorf("unknown option %s; there are sasl, user, password-file, tls, ca, cert and key", name)
		}
	}
	k.useTLS = k.useTLS || k.ca != "" || k.cert != ""
	if k.mechanism == "" && k.user != "" {
		k.mechanism = "plain"
	}
	switch k.mechanism {
	case "", "plain", "scram-sha-256", "scram-sha-512", "oauthbearer":
		return k, nil
	case "aws-msk-iam":
		k.useTLS = true
		return k, nil
	}
	return nil, fmt.Errorf("sasl=%s: must be plain, scram-sha-256, scram-sha-512, oauthbearer or aws-msk-iam", k.mechanism)
}

// Options returns the options of every Kafka client. The files for authentication are read again each time, so that they can be
// replaced while the node runs.
func (k *Address) Options() ([]kgo.Opt, error) {
	// Fetch sessions only shorten the requests of consumers with many partitions. In franz-go 1.22, Close ends a session while a late
	// update of the metadata can begin a fetch that uses it, which is a data race.
	opts := []kgo.Opt{kgo.SeedBrokers(k.brokers...), kgo.ClientID("dragg"), kgo.DisableFetchSessions()}
	if k.useTLS {
		cfg := &tls.Config{MinVersion: tls.VersionTLS12}
		if k.ca != "" {
			pem, err := os.ReadFile(k.ca)
			if err != nil {
				return nil, err
			}
			if cfg.RootCAs = x509.NewCertPool(); !cfg.RootCAs.AppendCertsFromPEM(pem) {
				return nil, fmt.Errorf("%s contains no certificate", k.ca)
			}
		}
		if k.cert != "" {
			pair, err := tls.LoadX509KeyPair(k.cert, k.key)
			if err != nil {
				return nil, err
			}
			cfg.Certificates = []tls.Certificate{pair}
		}
		opts = append(opts, kgo.DialTLSConfig(cfg))
	}
	if k.mechanism == "" {
		return opts, nil
	}
	login, err := k.login()
	return append(opts, kgo.SASL(login)), err
}

// CreateTopic creates a topic unless it exists. If partitions is -1, the broker's default applies. With a client that has
// the option AllowAutoTopicCreation, the broker may create the topic with its own settings.
func CreateTopic(ctx context.Context, client *kgo.Client, topic string, partitions int32, settings map[string]*string) error {
	admin := kadm.NewClient(client)
	found, err := admin.ListTopics(ctx, topic)
	if err != nil {
		return fmt.Errorf("connecting to Kafka: %w", err)
	}
	if found.Has(topic) {
		return nil
	}
	_, err = admin.CreateTopic(ctx, partitions, -1, settings, topic)
	if err != nil && !errors.Is(err, kerr.TopicAlreadyExists) {
		return fmt.Errorf("creating the topic %s: %w", topic, err)
	}
	return nil
}
