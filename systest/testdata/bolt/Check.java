import java.io.File;
import java.time.*;
import java.util.*;
import org.neo4j.driver.*;
import org.neo4j.driver.exceptions.Neo4jException;

// Arguments: the addresses of a database with certificates and access control, and of an Alpha of a cluster.
public class Check {
  static void equal(Object got, Object want) {
    if (!got.equals(want)) throw new AssertionError(got + ", want " + want);
  }

  static void fails(String code, Runnable call) {
    try {
      call.run();
    } catch (Neo4jException e) {
      equal(e.code(), code);
      return;
    }
    throw new AssertionError("no " + code);
  }

  public static void main(String[] args) {
    var trust = Config.TrustStrategy.trustCustomCertificateSignedBy(new File("certs/ca.crt"));
    var tls = Config.builder().withEncryption().withTrustStrategy(trust).build();
    var moment = LocalDateTime.of(1969, 7, 20, 20, 17, 40, 5);
    var values = Values.value(Arrays.asList(
        null, true, Long.MIN_VALUE, 1.5, "gr\u00f6\u00dfer", new byte[] {0, -1}, Map.of("a", List.of(1)), LocalDate.MIN, LocalDate.MAX,
        moment.toLocalTime(), moment.toLocalTime().atOffset(ZoneOffset.ofHours(1)), moment, moment.atZone(ZoneOffset.ofHours(-5)),
        moment.atZone(ZoneId.of("Europe/Berlin")), moment.atZone(ZoneId.of("UTC")), Values.isoDuration(14, -3, 61, 5),
        Values.point(9157, 1, 2, 3), Values.point(4326, 13.4, 52.5)));

    for (var scheme : List.of("bolt://", "neo4j://")) {
      try (var driver = GraphDatabase.driver(scheme + args[0], AuthTokens.basic("groot", "wrong"), tls)) {
        fails("Neo.ClientError.Security.Unauthorized", driver::verifyConnectivity);
      }
      try (var driver = GraphDatabase.driver(scheme + args[0], AuthTokens.basic("groot", "password"), tls); var session = driver.session()) {
        equal(driver.executableQuery("RETURN $x").withParameters(Map.of("x", values)).execute().records().get(0).get(0), values);
        var path = session.run("MATCH p = (:Person {name: $name})-[:knows]->() RETURN p", Map.of("name", "Ann")).single().get(0).asPath();
        equal(List.of(path.start().hasLabel("Person"), path.relationships().iterator().next().get("since").asInt(), path.end().get("name").asString()),
            List.of(true, 2020, "Bob"));
        fails("Neo.ClientError.Statement.SyntaxError", () -> session.run("RETURN 1 +").consume());
        equal(session.run("UNWIND range(1, 20000) AS i RETURN i").stream().mapToLong(r -> r.get(0).asLong()).sum(), 200010000L);
        equal(session.run("PROFILE RETURN 1").consume().profile().records(), 1L);
      }
    }

    var servers = new ArrayList<String>();
    try (var driver = GraphDatabase.driver("neo4j://" + args[1]); var session = driver.session()) {
      equal(session.executeRead(tx -> {
        servers.add(tx.run("RETURN 1").consume().server().address());
        if (servers.size() == 1) {
          System.out.println(servers.get(0));
          new Scanner(System.in).nextLine();
        }
        return tx.run("MATCH (p:Person) RETURN count(p)").single().get(0).asLong();
      }), 0L);
      equal(servers.get(servers.size() - 1).equals(servers.get(0)), false);
    }
  }
}
