package servers

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	gocql "github.com/apache/cassandra-gocql-driver/v2"

	"dragg/internal/await"
	"dragg/internal/ports"
)

// Cassandra is a running node of Apache Cassandra.
type Cassandra struct {
	*java
	// Address is the host and port for clients.
	Address string
	// Session uses the keyspace shop.
	Session *gocql.Session

	settings string // name of the file
}

// cassandraModules returns the options that open the parts of Java 17 which Cassandra uses.
func cassandraModules() (out []string) {
	for _, name := range strings.Fields(`java.base/jdk.internal.misc java.base/jdk.internal.ref java.base/jdk.internal.loader
		java.base/jdk.internal.reflect java.base/jdk.internal.math java.base/jdk.internal.module java.base/sun.nio.ch java.base/java.io
		java.base/java.nio java.base/java.lang java.base/java.lang.ref java.base/java.lang.reflect java.base/java.lang.module java.base/java.net
		java.base/java.util java.base/java.util.concurrent java.base/java.util.concurrent.atomic java.sql/java.sql java.rmi/sun.rmi.registry
		java.rmi/sun.rmi.server java.management.rmi/com.sun.jmx.remote.internal.rmi jdk.management/com.sun.management.internal`) {
		out = append(out, "--add-opens="+name+"=ALL-UNNAMED")
	}
	return out
}

// StartCassandra starts a node with the empty keyspace shop, and with the settings that docs/adapters.md names and the given ones. It skips
// the test unless TEST_LONG is set. See Program for a missing server.
func StartCassandra(t testing.TB, settings ...string) *Cassandra {
	t.Helper()
	port, storagePort := ports.One(t), ports.One(t)
	c := &Cassandra{java: newJava(t, "cassandra", 768), Address: fmt.Sprint("127.0.0.1:", port)}
	c.settings = c.file("cassandra.yaml", "cluster_name: test", "num_tokens: 1", "partitioner: org.apache.cassandra.dht.Murmur3Partitioner",
		"endpoint_snitch: SimpleSnitch", "listen_address: 127.0.0.1", "rpc_address: 127.0.0.1", fmt.Sprint("native_transport_port: ", port),
		fmt.Sprint("storage_port: ", storagePort), "commitlog_sync: periodic",
		fmt.Sprintf(`seed_provider: [{class_name: org.apache.cassandra.locator.SimpleSeedProvider, parameters: [{seeds: "127.0.0.1:%d"}]}]`,
			storagePort),
		"cdc_enabled: true", "commitlog_sync_period: 1000ms", strings.Join(settings, "\n"))
	jamm, _ := filepath.Glob(filepath.Join(Dir("cassandra"), "lib", "jamm-*.jar")) // the pattern is valid
	c.args = append(append(c.args, cassandraModules()...), "-javaagent:"+strings.Join(jamm, ""), "-Dcassandra-foreground=yes",
		"-Dcassandra.config=file://"+c.settings, "-Dcassandra.storagedir="+c.dir, "-Dcassandra.skip_wait_for_gossip_to_settle=0")
	c.start("Startup complete", "org.apache.cassandra.service.CassandraDaemon")
	cluster := gocql.NewCluster(c.Address)
	cluster.Timeout, cluster.ReconnectInterval, cluster.Logger = await.Limit, time.Second, gocql.NewLogger(gocql.LogLevelNone)
	cluster.Authenticator = gocql.PasswordAuthenticator{Username: "cassandra", Password: "cassandra"} // if the settings demand one
	connect := func() {
		await.Until(t, "Cassandra accepts connections", func() (err error) {
			c.Session, err = cluster.CreateSession()
			return err
		})
		t.Cleanup(c.Session.Close)
	}
	connect()
	c.Exec(t, "CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}")
	cluster.Keyspace = "shop"
	connect()
	return c
}

// Exec executes statements, one after the other.
func (c *Cassandra) Exec(t testing.TB, statements ...string) {
	t.Helper()
	for _, s := range statements {
		if err := c.Session.Query(s).ExecContext(t.Context()); err != nil {
			t.Fatalf("%v: %.500s", err, s)
		}
	}
}

// StartDebezium starts Debezium's connector next to the node. It writes to the topics with the prefix cdc.
func (c *Cassandra) StartDebezium(t testing.TB, k *Kafka) {
	t.Helper()
	const converter = "org.apache.kafka.connect.json.JsonConverter"
	j := newJava(t, "debezium-cassandra", 512)
	driver := j.file("driver.conf", fmt.Sprintf(`datastax-java-driver.basic { contact-points = ["%s"]`, c.Address),
		"load-balancing-policy.local-datacenter = datacenter1", "request.timeout = 1 minute }")
	j.args = append(append(j.args, cassandraModules()...), "-Dcassandra.storagedir="+c.dir)
	j.start("Initialized SchemaHolder", "io.debezium.connector.cassandra.CassandraConnectorTask", j.file("connector.properties",
		"connector.name=test", "topic.prefix=cdc", "cassandra.config="+c.settings, "cassandra.driver.config.file="+driver,
		"commit.log.relocation.dir="+filepath.Join(j.dir, "read"), "offset.backing.store.dir="+filepath.Join(j.dir, "offsets"),
		fmt.Sprint("http.port=", ports.One(t)), "kafka.producer.bootstrap.servers="+k.Address, "key.converter="+converter,
		"value.converter="+converter, "snapshot.mode=never", "commit.log.real.time.processing.enabled=true",
		"commit.log.marked.complete.poll.interval.ms=1000"))
}
