# Arguments: the addresses of a database with certificates and access control, and of an Alpha of a cluster.
import datetime
import sys

import neo4j
import pytz
from neo4j.spatial import CartesianPoint, WGS84Point
from neo4j.time import Date, DateTime, Duration, Time

closed, cluster = sys.argv[1:]
tls = dict(encrypted=True, trusted_certificates=neo4j.TrustCustomCAs("certs/ca.crt"))
moment = DateTime(1969, 7, 20, 20, 17, 40, 5)
values = [
    None, True, -2**63, 1.5, "größer", b"\x00\xff", {"a": [1]}, Date(1969, 7, 20), Time(20, 17, 40, 5),
    Time(20, 17, 40, 5, tzinfo=pytz.FixedOffset(60)), moment, pytz.FixedOffset(-300).localize(moment),
    pytz.timezone("Europe/Berlin").localize(moment), Duration(months=14, days=-3, nanoseconds=-5),
    CartesianPoint((1.0, 2.0, 3.0)), WGS84Point((13.4, 52.5)),
]


def fails(code, call):
    try:
        call()
    except neo4j.exceptions.Neo4jError as e:
        assert e.code.endswith(code), e
    else:
        raise AssertionError("no " + code)


for scheme in "bolt", "neo4j":
    with neo4j.GraphDatabase.driver(f"{scheme}://{closed}", auth=("groot", "wrong"), **tls) as driver:
        fails("Unauthorized", driver.verify_connectivity)
    with neo4j.GraphDatabase.driver(f"{scheme}://{closed}", auth=("groot", "password"), **tls) as driver:
        echo = driver.execute_query("RETURN $x", x=values).records[0][0]
        assert echo == values, echo
        path = driver.execute_query("MATCH p = (:Person {name: $name})-[:knows]->() RETURN p", name="Ann").records[0]["p"]
        assert (path.start_node.labels, path.relationships[0]["since"], path.end_node["name"]) == ({"Person"}, 2020, "Bob"), path
        with driver.session() as session:
            fails("SyntaxError", lambda: session.run("RETURN 1 +"))
            assert sum(r[0] for r in session.run("UNWIND range(1, 20000) AS i RETURN i")) == 200010000
            assert session.run("PROFILE RETURN 1").consume().profile["rows"] == 1
            past = neo4j.Query("RETURN 1", metadata={"as-of": datetime.datetime.now(datetime.timezone.utc) - datetime.timedelta(seconds=0.1)})
            assert session.run(past).single()[0] == 1

servers = []


def work(tx):
    servers.append(str(tx.run("RETURN 1").consume().server.address))
    if len(servers) == 1:
        print(servers[0], flush=True)
        sys.stdin.readline()
    return tx.run("MATCH (p:Person) RETURN count(p)").single()[0]


with neo4j.GraphDatabase.driver("neo4j://" + cluster) as driver, driver.session() as session:
    assert session.execute_read(work) == 0 and servers[-1] != servers[0], servers
