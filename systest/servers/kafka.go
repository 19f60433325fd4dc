package servers

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"dragg/internal/ports"
)

// Kafka is a running broker of Apache Kafka, which is also its controller.
type Kafka struct {
	*java
	// Address is the host and port for clients without a login.
	Address string
	// LoginAddress is the host and port for the user ann. She logs in with PLAIN and the password secret, or with OAUTHBEARER and an
	// unsigned token.
	LoginAddress string

	settings string // name of the file
}

// StartKafka starts a broker. It has the default settings, apart from those that a single broker needs, and the given ones. It skips the
// test unless TEST_LONG is set. See Program for a missing server.
func StartKafka(t testing.TB, settings ...string) *Kafka {
	t.Helper()
	k := &Kafka{java: newJava(t, "kafka", 768), Address: ports.Address(t), LoginAddress: ports.Address(t)}
	controller, module := ports.Address(t), "org.apache.kafka.common.security."
	k.settings = k.file("server.properties", append([]string{
		"process.roles=broker,controller", "node.id=1", "controller.quorum.voters=1@" + controller, "controller.listener.names=CONTROLLER",
		fmt.Sprintf("listeners=PLAINTEXT://%s,SASL_PLAINTEXT://%s,CONTROLLER://%s", k.Address, k.LoginAddress, controller),
		"listener.security.protocol.map=PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
		"log.dirs=" + filepath.Join(k.dir, "data"), "offsets.topic.replication.factor=1", "transaction.state.log.replication.factor=1",
		"transaction.state.log.min.isr=1", "sasl.enabled.mechanisms=PLAIN,OAUTHBEARER",
		"listener.name.sasl_plaintext.plain.sasl.jaas.config=" + module + `plain.PlainLoginModule required user_ann="secret";`,
		"listener.name.sasl_plaintext.oauthbearer.sasl.jaas.config=" + module +
			`oauthbearer.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub="broker";`,
	}, settings...)...)
	k.start("Formatting", "kafka.tools.StorageTool", "format", "--cluster-id", "ZHJhZ2ctdGVzdC1rYWZrYQ", "--config", k.settings)
	<-k.ended
	k.Start()
	return k
}

// Start starts the broker and waits until it accepts connections.
func (k *Kafka) Start() {
	k.t.Helper()
	k.start("Kafka Server started", "kafka.Kafka", k.settings)
}

// StartDebezium starts Kafka Connect with Debezium's connector for postgres, mysql or mongodb, and waits until its snapshot is complete.
// settings are those of the connector, as in "topic.prefix=shop".
func (k *Kafka) StartDebezium(t testing.TB, database string, settings ...string) {
	t.Helper()
	needJava(t, "debezium")
	const converter = "org.apache.kafka.connect.json.JsonConverter"
	j := newJava(t, "kafka", 512)
	worker := j.file("worker.properties", "bootstrap.servers="+k.Address, "key.converter="+converter, "value.converter="+converter,
		"offset.storage.file.filename="+filepath.Join(j.dir, "offsets"), "listeners=http://"+ports.Address(t), "plugin.path="+Dir("debezium"),
		"plugin.discovery=service_load")
	class := map[string]string{"postgres": "postgresql.Postgres", "mysql": "mysql.MySql", "mongodb": "mongodb.MongoDb"}[database]
	j.start("Starting streaming", "org.apache.kafka.connect.cli.ConnectStandalone", worker, j.file("connector.properties",
		"name="+database, "connector.class=io.debezium.connector."+class+"Connector", strings.Join(settings, "\n")))
}
