package servers

import (
	"net"
	"testing"

	"dragg/internal/await"
	"dragg/internal/ports"
)

// StartNeo4j starts an empty Neo4j without logins, and returns its host and port for Bolt. It skips the test unless TEST_LONG is set. See
// Program for a missing server.
func StartNeo4j(t testing.TB) (address string) {
	t.Helper()
	j, address := newJava(t, "neo4j", 768), ports.Address(t)
	j.file("neo4j.conf", "server.default_listen_address=127.0.0.1", "server.bolt.enabled=true", "server.bolt.listen_address="+address,
		"server.http.enabled=false", "server.https.enabled=false", "dbms.security.auth_enabled=false", "server.memory.pagecache.size=64m",
		"dbms.usage_report.enabled=false", "client.allow_telemetry=false", "server.bolt.telemetry.enabled=false")
	// It prints nothing, so the port shows that it is ready.
	j.start("", "--add-opens=java.base/java.nio=ALL-UNNAMED", "--add-opens=java.base/java.io=ALL-UNNAMED",
		"--add-opens=java.base/sun.nio.ch=ALL-UNNAMED", "org.neo4j.server.CommunityEntryPoint", "--home-dir="+j.dir, "--config-dir="+j.dir)
	await.Until(t, "Neo4j accepts connections", func() error {
		conn, err := net.Dial("tcp", address)
		if err != nil {
			return err
		}
		return conn.Close()
	})
	return address
}
