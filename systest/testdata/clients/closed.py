"""Uses a database with TLS and access control, whose tokens are valid for a minute. Argument: host:port."""

import json
import sys
import time

import pydgraph


def connect(password):
    return pydgraph.open(f"dgraph://groot:{password}@{sys.argv[1]}?sslmode=verify-ca")


def increment(txn):
    (counter,) = json.loads(txn.query("{ q(func: has(python)) { uid python } }").json)["q"]
    txn.mutate(set_obj={"uid": counter["uid"], "python": counter["python"] + 1})
    return counter["python"] + 1


try:
    connect("guess")
except Exception as err:
    assert "invalid username or password" in str(err), err
else:
    sys.exit("a wrong password was accepted")

client = connect("password")
client.alter(pydgraph.Operation(schema="python: int ."))
client.txn().mutate(set_obj={"python": 0}, commit_now=True)

first, second = client.txn(), client.txn()
increment(first)
increment(second)
first.commit()
try:
    second.commit()
except pydgraph.AbortedError:
    print("aborted")

time.sleep(61)  # the client must get a new token
again = client.txn()
print(increment(again))
again.commit()
