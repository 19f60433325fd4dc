// Arguments: the addresses of a database with certificates and access control, and of an Alpha of a cluster.
import assert from "node:assert/strict";
import { once } from "node:events";
import neo4j from "neo4j-driver";

const [closed, cluster] = process.argv.slice(2);
const tls = { encrypted: true, trust: "TRUST_CUSTOM_CA_SIGNED_CERTIFICATES", trustedCertificates: ["certs/ca.crt"] };
const { Date, LocalTime, Time, LocalDateTime, DateTime, Duration, Point } = neo4j.types;
const values = [
  null, true, neo4j.int("-9223372036854775808"), 1.5, "größer", new Int8Array([0, -1]), { a: [1.5] }, new Date(1969, 7, 20),
  new LocalTime(20, 17, 40, 5), new Time(20, 17, 40, 5, 3600), new LocalDateTime(1969, 7, 20, 20, 17, 40, 5),
  new DateTime(1969, 7, 20, 20, 17, 40, 5, -18000), new DateTime(2024, 10, 27, 2, 30, 0, 0, 3600, "Europe/Berlin"),
  new Duration(14, -3, 61, 5), new Point(neo4j.int(9157), 1, 2, 3), new Point(neo4j.int(4326), 13.4, 52.5),
];

for (const scheme of ["bolt", "neo4j"]) {
  const refused = neo4j.driver(`${scheme}://${closed}`, neo4j.auth.basic("groot", "wrong"), tls);
  await assert.rejects(refused.getServerInfo(), { code: "Neo.ClientError.Security.Unauthorized" });
  await refused.close();

  const driver = neo4j.driver(`${scheme}://${closed}`, neo4j.auth.basic("groot", "password"), tls);
  const first = async (text, parameters) => (await driver.executeQuery(text, parameters)).records[0].get(0);
  assert.deepEqual((await first("RETURN $x", { x: values })).map(String), values.map(String));
  const path = await first("MATCH p = (:Person {name: $name})-[:knows]->() RETURN p", { name: "Ann" });
  assert.deepEqual([path.start.labels, path.segments[0].relationship.properties.since.toNumber(), path.end.properties.name], [["Person"], 2020, "Bob"]);
  const session = driver.session();
  await assert.rejects(async () => await session.run("RETURN 1 +"), { code: "Neo.ClientError.Statement.SyntaxError" });
  let sum = 0;
  for await (const record of session.run("UNWIND range(1, 20000) AS i RETURN i")) sum += record.get(0).toNumber();
  assert.equal(sum, 200010000);
  assert.equal((await session.run("PROFILE RETURN 1", {}, { metadata: { "query-edges": 1000 } })).summary.profile.rows, 1);
  await session.close();
  await driver.close();
}

const driver = neo4j.driver(`neo4j://${cluster}`);
const session = driver.session();
const servers = [];
const count = await session.executeRead(async (tx) => {
  servers.push((await tx.run("RETURN 1")).summary.server.address);
  if (servers.length === 1) {
    console.log(servers[0]);
    await once(process.stdin, "data");
  }
  return (await tx.run("MATCH (p:Person) RETURN count(p)")).records[0].get(0).toNumber();
});
assert.equal(count, 0);
assert.notEqual(servers.at(-1), servers[0]);
await session.close();
await driver.close();
