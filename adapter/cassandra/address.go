package cassandra

import (
	"errors"
	"fmt"
	"net/url"
	"os"
	"strconv"
	"strings"
	"time"

	gocql "github.com/apache/cassandra-gocql-driver/v2"
)

const example = "cassandra://node1,node2/shop?kafka=broker:9092/cdc"

// parseAddress returns the settings of the driver, and the address of the connector's topics.
func parseAddress(address string) (cluster *gocql.ClusterConfig, kafka string, err error) {
	_, rest, _ := strings.Cut(address, "://")
	rest, query, _ := strings.Cut(rest, "?")
	hosts, keyspace, _ := strings.Cut(rest, "/")
	login := gocql.PasswordAuthenticator{}
	if at := strings.LastIndex(hosts, "@"); at >= 0 {
		u, err := url.Parse("//" + hosts[:at] + "@host")
		if err != nil {
			return nil, "", errors.New("the user or the password has a character that must be escaped with %")
		}
		login.Username, hosts = u.User.Username(), hosts[at+1:]
		login.Password, _ = u.User.Password()
	}
	options, err := url.ParseQuery(query)
	switch {
	case err != nil:
		return nil, "", err
	case hosts == "" || keyspace == "" || !options.Has("kafka"):
		return nil, "", errors.New("write the nodes, the keyspace, and the brokers with the topic.prefix of Debezium, as in " + example)
	}
	cluster = gocql.NewCluster(strings.Split(hosts, ",")...)
	cluster.Keyspace, cluster.PageSize, cluster.ReconnectInterval = keyspace, partRows, time.Second
	cluster.Logger, cluster.WriteCoalesceWaitTime = gocql.NewLogger(gocql.LogLevelNone), 0
	secure := &gocql.SslOptions{
		CaPath: options.Get("ca"), CertPath: options.Get("cert"), KeyPath: options.Get("key"), EnableHostVerification: true,
	}
	useTLS, forKafka := false, url.Values{}
	for name := range options {
		switch value := options.Get(name); name {
		case "kafka", "ca", "cert", "key":
		case "tls":
			useTLS, err = strconv.ParseBool(value)
		case "password-file":
			var text []byte
			text, err = os.ReadFile(value)
			login.Password = strings.TrimSpace(string(text))
		case "datacenter":
			cluster.Consistency, cluster.HostFilter = gocql.LocalQuorum, gocql.DataCenterHostFilter(value)
		default:
			other, ok := strings.CutPrefix(name, "kafka-")
			if forKafka.Set(other, value); !ok {
				err = errors.New("it is unknown; there are kafka, tls, ca, cert, key, password-file, datacenter, and those of Kafka after kafka-")
			}
		}
		if err != nil {
			return nil, "", fmt.Errorf("option %s: %w", name, err)
		}
	}
	if useTLS || secure.CaPath+secure.CertPath+secure.KeyPath != "" {
		cluster.SslOpts = secure
	}
	if login.Username != "" {
		cluster.Authenticator = login
	}
	return cluster, "kafka://" + strings.TrimPrefix(options.Get("kafka"), "kafka://") + "?" + forKafka.Encode(), nil
}
