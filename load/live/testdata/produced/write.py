"""Writes the files of this directory with their usual producers, to the directory in the first argument.

pip install pyarrow==27.0.0 duckdb==2.0.1 openpyxl==3.1.5 XlsxWriter==3.3.7 rdflib==7.6.0 networkx==3.6.1
"""

import datetime as dt
import json
import os
import sys
import zipfile
from decimal import Decimal

import duckdb
import networkx as nx
import openpyxl
import pyarrow as pa
import pyarrow.parquet as pq
import rdflib
import xlsxwriter

os.chdir(sys.argv[1])

# Parquet: the first row has a value in each column, and the second one has none or an extreme one.
moment = dt.datetime(2024, 1, 31, 10, 0, 0, 123000)
table = pa.table({
    "id": [1, 2],
    "code": ["007", "NA"],
    "small": pa.array([0.1, float("nan")], pa.float32()),
    "big": pa.array([1, 2**64 - 1], pa.uint64()),
    "price": pa.array([Decimal("-0.05"), None], pa.decimal128(10, 2)),
    "exact": pa.array([Decimal("12345678901234567890.123"), None], pa.decimal128(30, 3)),
    "ok": [True, None],
    "day": [dt.date(1969, 12, 31), None],
    "at": pa.array([moment, None], pa.timestamp("ms", tz="UTC")),
    "clock": [dt.time(10, 30), None],
    "raw": [b"\xff\x00", None],
    "tags": [["b", "a", None, "b"], []],
    "vector": pa.array([[0.5, 0.25], None], pa.list_(pa.float32())),
    "home": [{"city": "Oslo", "zip": 150}, None],
    "grid": [[[1, 2], [], None, [3]], None],
    "pets": [[{"n": "Rex", "toys": ["a", "b"]}, {"n": None, "toys": []}], []],
    "extra": pa.array([[("k", 1)], None], pa.map_(pa.string(), pa.int32())),
})
pq.write_table(table, "pyarrow.parquet", store_schema=False, write_statistics=False)
pq.write_table(table, "pyarrow-v2.parquet", store_schema=False, write_statistics=False, compression="zstd", data_page_version="2.0",
               use_dictionary=False, row_group_size=1, use_deprecated_int96_timestamps=True)
duckdb.sql("COPY (FROM 'pyarrow.parquet') TO 'duckdb.parquet'")
duckdb.sql("""COPY (SELECT 1 AS source, 2 AS target, 'KNOWS' AS type, UUID '00000000-0000-4000-8000-00000000002a' AS ref)
              TO 'duckdb-edges.parquet' (COMPRESSION gzip)""")

# Workbooks: a title above the header, a first column without data, and a second sheet.
header = ["id", "name", "born", "start", "zip", "share", "ok", "code"]
rows = [[1, "Ann & Co", dt.datetime(1990, 5, 17, 8, 30), dt.time(9, 15), 1581, 0.1, True, "12"],
        [2, "#Bob\nJr.", dt.date(2001, 2, 3), None, 12209, 3, False, "13"]]
book = openpyxl.Workbook()
sheet = book.active
sheet.title, sheet["A1"] = "People", "Staff in 2024"
for r, row in enumerate([header] + rows, 3):
    for c, value in enumerate(row, 2):
        sheet.cell(r, c, value)
    sheet.cell(r, 6).number_format = "00000"
sheet["J3"], sheet["J4"], sheet["J5"] = "sum", "=1+1", "#DIV/0!"
book.create_sheet("Empty")
knows = book.create_sheet("knows")
for row in [["source", "target"], [1, 2]]:
    knows.append(row)
book.save("openpyxl.xlsx")

with xlsxwriter.Workbook("xlsxwriter.xlsx", {"date_1904": True}) as book:
    sheet = book.add_worksheet("People")
    formats = {2: book.add_format({"num_format": "d. mmm yyyy"}), 3: book.add_format({"num_format": 20}),
               4: book.add_format({"num_format": "00000"}), 5: book.add_format({"num_format": '0.0 "days";[Red]0.0'})}
    sheet.merge_range("A1:H1", "Staff in 2024")
    for r, row in enumerate([header] + rows, 1):
        for c, value in enumerate(row):
            sheet.write(r, c, value, formats.get(c))
    sheet.write_rich_string(2, 1, "Ann ", book.add_format({"bold": True}), "& Co")
    sheet.write_formula(3, 0, "=1+1", None, 2)
    knows = book.add_worksheet("knows")
    knows.write_row(0, 0, ["source", "target"])
    knows.write_row(1, 0, [1, 2])

# RDF: one graph in several syntaxes.
graph = rdflib.Graph().parse(format="turtle", data="""
@prefix : <http://example.org/> . @prefix xsd: <http://www.w3.org/2001/XMLSchema#> .
:ann a :Person ; :name "Ann <& Co>"@en, "Anne"@fr ; :age 41 ; :big 9007199254740993 ; :height 1.7 ; :ok true ;
  :born "1983-05-17"^^xsd:date ; :note "two\\nlines" ; :knows :bob, [ :note "nobody" ] ; :likes (:bob :ann) .
:bob :knows :ann .
""")
for name, syntax in [("rdflib.nt", "nt"), ("rdflib.rdf", "xml"), ("rdflib.jsonld", "json-ld")]:
    graph.serialize(name, format=syntax, encoding="utf-8")
graph.serialize("rdflib-compact.json", format="json-ld", context={"@vocab": "http://example.org/", "id": "@id", "likes": {"@container": "@list"}})

# NetworkX: one graph in several formats.
network = nx.DiGraph()
network.add_node("ann", age=41)
network.add_edge("ann", "bob", weight=1.5, note="it's, here")
nx.write_edgelist(network, "edge.edgelist")
nx.write_graphml(network, "networkx.graphml")
with open("networkx.json", "w") as out:
    json.dump(nx.node_link_data(network), out)

with zipfile.ZipFile("archive.zip", "w", zipfile.ZIP_DEFLATED) as archive:
    archive.writestr("data/people.csv", "id,name\n1,Ann\n2,Bob\n")
    archive.writestr("__MACOSX/data/._people.csv", "\0")
    archive.writestr("README.md", "# Data")
    archive.write("duckdb-edges.parquet", "data/year=2024/edges.parquet")
