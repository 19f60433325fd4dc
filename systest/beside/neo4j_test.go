//go:build systest

package beside

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	bolt "github.com/neo4j/neo4j-go-driver/v5/neo4j"
	"github.com/neo4j/neo4j-go-driver/v5/neo4j/config"

	"dragg/internal/ports"
	"dragg/systest/servers"
)

// neo4j is a server of the Community Edition, called with its Go driver over Bolt. Each query is a transaction that commits by itself,
// which needs the fewest round trips.
type neo4j struct {
	process
	driver  bolt.DriverWithContext
	session bolt.SessionWithContext
}

func openNeo4j(b *testing.B, dir string, from *source) database {
	b.Helper()
	address := ports.Address(b)
	writeFile(b, filepath.Join(dir, "conf", "neo4j.conf"),
		"server.default_listen_address=127.0.0.1", "server.bolt.enabled=true", "server.bolt.listen_address="+address,
		"server.http.enabled=false", "server.https.enabled=false", "dbms.security.auth_enabled=false",
		"dbms.usage_report.enabled=false", "client.allow_telemetry=false", "server.bolt.telemetry.enabled=false",
		fmt.Sprintf("server.memory.pagecache.size=%dm", memoryMiB/2), "db.tx_log.rotation.retention_policy=keep_none")
	if from != nil {
		importNeo4j(b, dir, from)
	}
	n := &neo4j{process: startServer(b, dir,
		java(dir, "org.neo4j.server.CommunityEntryPoint", "--home-dir="+dir, "--config-dir="+filepath.Join(dir, "conf")))}
	n.connect(b, address)
	execute := func(text string) error {
		_, _, err := n.execute(b.Context(), question{}, text, nil)
		return err
	}
	n.awaitServer(b, "Neo4j is ready", func() error { return execute("RETURN 1") })
	if from != nil && from.network != nil {
		for _, index := range ldbcIndexes() {
			if index[1] == "id" {
				must(b, execute("CREATE CONSTRAINT FOR (n:"+index[0]+") REQUIRE n.id IS UNIQUE"))
			} else {
				must(b, execute("CREATE INDEX FOR (n:"+index[0]+") ON (n."+index[1]+")"))
			}
		}
	} else if from != nil {
		must(b, execute("CREATE CONSTRAINT FOR (p:Person) REQUIRE p.handle IS UNIQUE"))
		must(b, execute("CREATE INDEX FOR (p:Person) ON (p.last)"))
		must(b, execute("CREATE INDEX FOR (m:Message) ON (m.score)"))
	}
	must(b, execute("CALL db.awaitIndexes(3600)"))
	return n
}

func (n *neo4j) connect(b *testing.B, address string) {
	b.Helper()
	driver, err := bolt.NewDriverWithContext("bolt://"+address, bolt.NoAuth(), func(c *config.Config) { c.TelemetryDisabled = true })
	must(b, err)
	b.Cleanup(func() { must(b, driver.Close(context.Background())) })
	n.driver, n.session = driver, driver.NewSession(b.Context(), bolt.SessionConfig{DatabaseName: "neo4j"})
}

// java returns a command that runs a class with those options of Neo4j's distribution that concern speed.
func java(home string, args ...string) *exec.Cmd {
	heap := fmt.Sprintf("%dm", memoryMiB/2)
	cmd := exec.Command("java", append([]string{
		"-Xms" + heap, "-Xmx" + heap, "-XX:+UseG1GC", "-XX:+UnlockExperimentalVMOptions", "-XX:+TrustFinalNonStaticFields",
		"-XX:+DisableExplicitGC", "-Dio.netty.tryReflectionSetAccessible=true", "--add-opens=java.base/java.nio=ALL-UNNAMED",
		"--add-opens=java.base/java.io=ALL-UNNAMED", "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
		"-cp", filepath.Join(servers.Dir("neo4j"), "lib", "*"),
	}, args...)...)
	cmd.Dir, cmd.Env = home, append(os.Environ(), "NEO4J_HOME="+home, "NEO4J_CONF="+filepath.Join(home, "conf"))
	return cmd
}

// importNeo4j runs neo4j-admin database import.
func importNeo4j(b *testing.B, dir string, from *source) {
	b.Helper()
	args := []string{"org.neo4j.cli.AdminTool", "database", "import", "full", "neo4j"}
	if from.network != nil {
		run(b, java(dir, append(args, from.networkFiles(b)...)...))
		return
	}
	for _, t := range tables() {
		var header []string
		for _, c := range t.columns {
			header = append(header, c.name+":"+c.kind)
		}
		flag := "--nodes="
		if t.from == "" {
			header[0] = t.columns[0].name + ":ID(" + t.name + ")"
		} else {
			flag, header = "--relationships=", append([]string{":START_ID(" + t.from + ")", ":END_ID(" + t.to + ")"}, header...)
		}
		headerFile := writeFile(b, filepath.Join(from.dir, t.name+".header"), strings.Join(header, ","))
		args = append(args, flag+t.name+"="+headerFile+","+from.csv(b, t))
	}
	run(b, java(dir, args...))
}

func (n *neo4j) execute(ctx context.Context, _ question, text string, p parameters) (rows [][]any, elapsed time.Duration, err error) {
	began := time.Now()
	result, err := n.session.Run(ctx, text, p)
	if err != nil {
		return nil, 0, err
	}
	for result.Next(ctx) {
		rows = append(rows, result.Record().Values)
	}
	return rows, time.Since(began), result.Err()
}
