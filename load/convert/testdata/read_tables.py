"""Reads the exports in the directories csv, parquet and graphml."""

import duckdb
import networkx
import pandas

for form, read, name in [("csv", pandas.read_csv, "'=1+1"), ("parquet", pandas.read_parquet, "=1+1")]:
    ann = read(f"{form}/nodes.{form}").set_index("uid").loc["0x1"]
    assert (ann["name"], ann["name@de"], ann["age"]) == (name, 'Änne, "A"', -41), ann
    rows = duckdb.sql(f"""SELECT a.age, year(a.born), e.since, b.name FROM '{form}/edges-knows.{form}' e
        JOIN '{form}/nodes.{form}' a ON a.uid = e.source JOIN '{form}/nodes.{form}' b ON b.uid = e.target""").fetchall()
    assert rows == [(-41, 1983, 2001, None)], rows

rows = duckdb.sql("""SELECT tags, v, "dgraph.type" FROM 'parquet/nodes.parquet' ORDER BY uid""").fetchall()
assert rows == [(["a"], [0.5, 2], ["Person"]), (None, None, None)], rows

graph = networkx.read_graphml("graphml/export.graphml")
ann = graph.nodes["0x1"]
assert (ann["labelV"], ann["name@de"], ann["age"]) == ("Person", 'Änne, "A"', -41), ann
assert graph.edges["0x1", "0x2"] == {"labelE": "knows", "since": 2001}
