"""Contains what the tests of the libraries share. They also pass with Neo4j 5.26 and APOC, and delete everything at NEO4J_URI."""

import os
import unittest

import neo4j

URL, USER, PASSWORD = os.environ["NEO4J_URI"], os.environ["NEO4J_USERNAME"], os.environ["NEO4J_PASSWORD"]


class DatabaseTest(unittest.TestCase):
    """Begins each test without nodes, constraints and indexes."""

    maxDiff = None

    def setUp(self):
        self.driver = self.enterContext(neo4j.GraphDatabase.driver(URL, auth=(USER, PASSWORD), notifications_min_severity="OFF"))
        self.rows("MATCH (n) DETACH DELETE n")
        for (name,) in self.rows("SHOW CONSTRAINTS YIELD name"):
            self.rows(f"DROP CONSTRAINT `{name}`")
        for (name,) in self.rows("SHOW INDEXES YIELD name, type WHERE type <> 'LOOKUP' RETURN name"):
            self.rows(f"DROP INDEX `{name}`")

    def rows(self, statement):
        return [tuple(record) for record in self.driver.execute_query(statement).records]

    def assertRows(self, statement, *want):
        self.assertCountEqual(self.rows(statement), want)
