"""Tests LangChain's Neo4jGraph, Neo4jVector and Neo4jChatMessageHistory."""

import numpy as np
from embedding import embed
from fixture import DatabaseTest
from langchain_core.documents import Document
from langchain_core.embeddings import Embeddings
from langchain_neo4j import Neo4jChatMessageHistory, Neo4jGraph, Neo4jVector
from langchain_neo4j.graphs.graph_document import GraphDocument, Node, Relationship
from langchain_neo4j.vectorstores.utils import DistanceStrategy


class Model(Embeddings):
    def embed_query(self, text):
        return embed(text)

    def embed_documents(self, texts):
        return [embed(text) for text in texts]


def by_name(properties):
    return {owner: {p.pop("property"): p for p in map(dict, entries)} for owner, entries in properties.items()}


class Graph(DatabaseTest):
    def test_empty_schema(self):
        with Neo4jGraph(enhanced_schema=True) as graph:
            self.assertEqual(graph.schema, "Node properties:\n\nRelationship properties:\n\nThe relationships:\n")

    def test_schema(self):
        self.rows("CREATE CONSTRAINT title FOR (f:Film) REQUIRE f.title IS UNIQUE")
        self.rows("""CREATE (a:Person {name: 'Ann', born: date('1970-01-02'), height: 1.7, active: true}),
            (b:Person {name: 'Bob', born: date('1980-03-04')}), (f:Film {title: 'Ran', year: 1985, tags: ['war', 'family']}),
            (a)-[:ACTED_IN {role: 'Kaede', fee: 10}]->(f), (a)-[:ACTED_IN {role: 'Sue', fee: 30}]->(f), (a)-[:KNOWS]->(b)""")
        with Neo4jGraph() as graph:
            schema = graph.structured_schema
            self.assertEqual({label: {k: p["type"] for k, p in keys.items()} for label, keys in by_name(schema["node_props"]).items()}, {
                "Person": {"name": "STRING", "born": "DATE", "height": "FLOAT", "active": "BOOLEAN"},
                "Film": {"title": "STRING", "year": "INTEGER", "tags": "LIST"}})
            self.assertCountEqual(schema["relationships"], [
                {"start": "Person", "type": "ACTED_IN", "end": "Film"}, {"start": "Person", "type": "KNOWS", "end": "Person"}])
            self.assertEqual([(c["name"], c["type"]) for c in schema["metadata"]["constraint"]], [("title", "UNIQUENESS")])
            self.assertEqual([(x["label"], x["properties"]) for x in schema["metadata"]["index"]], [("Film", ["title"])])
            graph.query("CREATE (:Studio {name: $name})", {"name": "Toho"})
            graph.refresh_schema()
            self.assertIn("Studio {name: STRING}", graph.schema)
        with Neo4jGraph(enhanced_schema=True, sanitize=True, timeout=60) as graph:
            for text in ("`born`: DATE Min: 1970-01-02, Max: 1980-03-04", "`tags`: LIST Min Size: 2, Max Size: 2",
                         "`title`: STRING Available options: ['Ran']", "`fee`: INTEGER Min: 10, Max: 30", "(:Person)-[:KNOWS]->(:Person)"):
                self.assertIn(text, graph.schema)

    def test_schema_of_large_label(self):
        """From 10,000 nodes on, the library takes the values from an index."""
        self.rows("CREATE INDEX FOR (t:Ticket) ON (t.state)")
        self.rows("UNWIND range(1, 10001) AS i CREATE (:Ticket {number: i, state: ['open', 'closed', 'closed'][i % 3]})")
        with Neo4jGraph(enhanced_schema=True) as graph:
            ticket = by_name(graph.structured_schema["node_props"])["Ticket"]
            self.assertCountEqual(ticket["state"]["values"], ["open", "closed"])
            self.assertEqual(len(ticket["number"]["values"]), 5)

    def test_documents(self):
        marie, pierre = Node(id="Marie", type="Person", properties={"born": 1867}), Node(id="Pierre", type="Person")
        prize = Node(id="Nobel Prize", type="Science award")
        document = GraphDocument(nodes=[marie, pierre, prize], relationships=[
            Relationship(source=marie, target=pierre, type="married to", properties={"year": 1895}),
            Relationship(source=marie, target=prize, type="WON"),
        ], source=Document(page_content="Marie married Pierre, and won the Nobel Prize.", metadata={"page": 7}))
        for has_base in (False, True):
            for has_source in (False, True):
                with self.subTest(baseEntityLabel=has_base, include_source=has_source), Neo4jGraph() as graph:
                    graph.query("MATCH (n) DETACH DELETE n")
                    for _ in range(2):  # the second time adds nothing
                        graph.add_graph_documents([document], baseEntityLabel=has_base, include_source=has_source)
                    self.assertRows("MATCH (n:!Document) RETURN n.id, n.born, [l IN labels(n) WHERE l <> '__Entity__'], n:__Entity__",
                                    ("Marie", 1867, ["Person"], has_base), ("Pierre", None, ["Person"], has_base),
                                    ("Nobel Prize", None, ["Science award"], has_base))
                    self.assertRows("MATCH (a:Person)-[r]->(b) RETURN a.id, type(r), properties(r), b.id",
                                    ("Marie", "MARRIED_TO", {"year": 1895}, "Pierre"), ("Marie", "WON", {}, "Nobel Prize"))
                    self.assertRows("MATCH (d:Document)-[:MENTIONS]->() RETURN d.page, count(*)", *[(7, 3)] * has_source)
                    graph.refresh_schema()
                    self.assertIn("(:Person)-[:WON]->(:Science award)", graph.schema)

    def test_chat_history(self):
        history = Neo4jChatMessageHistory("chat", window=1)
        for i in range(2):
            history.add_user_message(f"question {i}")
            history.add_ai_message(f"answer {i}")
        self.assertEqual([m.content for m in history.messages][-2:], ["question 1", "answer 1"])
        history.clear()
        self.assertRows("MATCH (m:Message) RETURN m")


CAT, DOG, BANK, BREAD = TEXTS = [
    "The cat sleeps on the sofa.", "A puppy chases a ball in the garden.", "The central bank raised interest rates.",
    "Knead the dough and bake it in oven ZX81.",
]
METADATA = [{"topic": "pets", "year": 2020}, {"topic": "pets", "year": 2023}, {"topic": "money", "year": 2023}, {"topic": "food", "year": 2024}]


def texts_of(documents):
    return [d.page_content for d in documents]


class Vector(DatabaseTest):
    def store(self, make=Neo4jVector.from_texts, **options):
        if make == Neo4jVector.from_texts:
            options = {"texts": TEXTS, "metadatas": METADATA, **options}
        store = make(embedding=Model(), **options)
        self.addCleanup(store._driver.close)
        self.rows("CALL db.awaitIndexes()")
        return store

    def test_similarity(self):
        store = self.store()
        ((found, score),) = store.similarity_search_with_score("monetary policy", k=1)
        self.assertEqual((found.page_content, found.metadata["topic"]), (BANK, "money"))
        self.assertAlmostEqual(score, (1 + np.dot(embed("monetary policy"), embed(BANK))) / 2, delta=0.005)
        self.assertEqual(texts_of(store.max_marginal_relevance_search("a tired kitten", k=2))[0], CAT)
        store.add_texts(["The violinist played a sonata."])
        again = self.store(Neo4jVector.from_existing_index, index_name="vector")
        self.assertEqual(texts_of(again.similarity_search("classical music", k=1)), ["The violinist played a sonata."])

    def test_replace_collection(self):
        self.store(pre_delete_collection=True)  # drops an index that does not exist
        store = self.store(texts=[DOG, BANK], pre_delete_collection=True, distance_strategy=DistanceStrategy.EUCLIDEAN_DISTANCE)
        found = store.similarity_search_with_score("a dog plays", k=4)
        self.assertEqual([d.page_content for d, _ in found], [DOG, BANK])
        self.assertAlmostEqual(found[0][1], 1 / (1 + np.sum(np.subtract(embed("a dog plays"), embed(DOG)) ** 2)), delta=0.005)

    def test_filters(self):
        store = self.store()
        for condition, want in [
            ({"topic": "pets"}, [CAT, DOG]), ({"year": {"$gt": 2023}}, [BREAD]), ({"topic": {"$in": ["money", "food"]}}, [BANK, BREAD]),
            ({"topic": {"$nin": ["pets", "food"]}}, [BANK]), ({"year": {"$between": [2021, 2023]}}, [DOG, BANK]),
            ({"topic": {"$ilike": "ON"}}, [BANK]), ({"$or": [{"year": 2020}, {"topic": {"$like": "foo"}}]}, [CAT, BREAD]),
            ({"$and": [{"year": 2023}, {"topic": {"$ne": "pets"}}]}, [BANK]),
        ]:
            with self.subTest(condition):
                self.assertCountEqual(texts_of(store.similarity_search("animal", filter=condition)), want)
        self.assertEqual(texts_of(store.similarity_search("a tired kitten", k=1, filter={"year": 2023})), [DOG])

    def test_hybrid(self):
        store = self.store(search_type="hybrid")
        question = "sleepy kitten, feline, pet animal, couch (ZX81)?"  # only BREAD has one of the words
        self.assertNotIn(BREAD, texts_of(self.store(Neo4jVector.from_existing_index, index_name="vector").similarity_search(question, k=2)))
        self.assertCountEqual(texts_of(store.similarity_search(question, k=2)), [CAT, BREAD])
        self.assertEqual(texts_of(store.similarity_search("inflation", k=1)), [BANK])  # no text has the word

    def test_existing_graph(self):
        self.rows("""CREATE (:Author {name: 'Verne'})-[:WROTE]->(:Book {title: 'Nautilus', plot: 'A submarine explores the oceans.', year: 1870}),
            (:Author {name: 'Stoker'})-[:WROTE]->(:Book {title: 'Dracula', plot: 'A vampire moves to London.'}), (:Book {title: 'Cookbook'})""")
        options = {"node_label": "Book", "text_node_properties": ["title", "plot"], "embedding_node_property": "vector"}
        (found,) = self.store(Neo4jVector.from_existing_graph, search_type="hybrid", **options).similarity_search("deep sea", k=1)
        self.assertEqual((found.page_content, found.metadata), ("\ntitle: Nautilus\nplot: A submarine explores the oceans.", {"year": 1870}))
        self.assertRows("MATCH (b:Book) RETURN size(b.vector), count(*)", (384, 3))
        authors = self.store(Neo4jVector.from_existing_graph, **options,
                             retrieval_query="MATCH (a)-[:WROTE]->(node) RETURN a.name AS text, score, node {.title} AS metadata")
        self.assertEqual(texts_of(authors.similarity_search("he drinks blood", k=1)), ["Stoker"])
