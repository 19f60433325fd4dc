"""Answers questions about Markdown files with their passages. README.md has the commands."""

import argparse
import os
import re
import textwrap
from pathlib import Path

from embedding import DIMENSIONS, embed
from neo4j import GraphDatabase, RoutingControl

HERE = Path(__file__).resolve().parent
LINK = re.compile(r"\[([^\]]*)\]\(([^)\s]*)\)")

SCHEMA = [
    "CREATE CONSTRAINT section IF NOT EXISTS FOR (s:Section) REQUIRE s.id IS UNIQUE",
    "CREATE FULLTEXT INDEX words IF NOT EXISTS FOR (p:Passage) ON EACH [p.text] OPTIONS {indexConfig: {`fulltext.analyzer`: 'english'}}",
    f"""CREATE VECTOR INDEX meaning IF NOT EXISTS FOR (p:Passage) ON p.vector
        OPTIONS {{indexConfig: {{`vector.dimensions`: {DIMENSIONS}}}}}""",
]

# One statement is one transaction, so a question sees either the old or the new passages of a file.
REPLACE_FILE = """
CALL () { MATCH (old:Passage {file: $file}) DETACH DELETE old }
UNWIND $passages AS row
CREATE (p:Passage {file: $file, text: row.text, vector: row.vector})
FOREACH (id IN row.sections | MERGE (s:Section {id: id}) CREATE (p)-[:PART_OF]->(s))
FOREACH (id IN row.links | MERGE (s:Section {id: id}) CREATE (p)-[:LINKS_TO]->(s))
"""


def passages_of(path):
    """Yields the paragraphs of a file, without code and tables. A section is FILE#ANCHOR, and the first one is also FILE."""
    markdown = re.sub(r"(?ms)^ *```.*?^ *```$|^\|[^\n]*$", "", path.read_text())
    for number, (title, body) in enumerate(re.findall(r"(?ms)^#+ ([^\n]*)\n(.*?)(?=^#+ |\Z)", markdown)):
        anchor = re.sub(r"[^\w -]", "", title.lower()).replace(" ", "-")
        sections = [f"{path.name}#{anchor}"] + [path.name] * (number == 0)
        for paragraph in body.split("\n\n"):
            text = " ".join(LINK.sub(r"\1", paragraph).split())
            links = {path.name + to if to.startswith("#") else Path(to).name for _, to in LINK.findall(paragraph) if "://" not in to}
            if len(text) >= 60 and len(links) <= 5:  # the others introduce code, or list contents
                yield {"text": text, "vector": embed(f"{title}. {text}"), "sections": sections, "links": sorted(links)}


def load(driver, paths):
    for statement in SCHEMA:
        driver.execute_query(statement)
    for path in paths:
        passages = list(passages_of(path))
        driver.execute_query(REPLACE_FILE, file=path.name, passages=passages)
        print(f"{path}: {len(passages)} passages")


def ask(driver, question, count):
    words = " ".join(re.findall(r"\w+", question.lower())) or '""'  # punctuation and AND would be operators
    result = driver.execute_query((HERE / "question.cypher").read_text(), vector=embed(question), words=words, count=count,
                                  routing_=RoutingControl.READ)
    for record in result.records:
        print(f"{record['section']} (by {' and '.join(sorted(record['ways']))})")
        print(textwrap.fill(record["text"], 120, initial_indent="  ", subsequent_indent="  "))
        for linked in record["linked"]:
            print(f"  -> {linked['section']}: {textwrap.shorten(linked['text'], 160)}")
        print()


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--load", nargs="+", type=Path, metavar="FILE", help="load Markdown files, or replace their passages")
    parser.add_argument("--count", type=int, default=3, help="number of passages in the answer (default: 3)")
    parser.add_argument("question", nargs="?")
    args = parser.parse_args()
    if not args.load and not args.question:
        parser.error("give a question, or --load with files")
    login = os.getenv("NEO4J_USERNAME", "neo4j"), os.getenv("NEO4J_PASSWORD", "")
    with GraphDatabase.driver(os.getenv("NEO4J_URI", "neo4j://localhost:7687"), auth=login, notifications_min_severity="OFF") as driver:
        if args.load:
            load(driver, args.load)
        if args.question:
            ask(driver, args.question, args.count)


if __name__ == "__main__":
    main()
