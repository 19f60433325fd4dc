"""Tests LlamaIndex's Neo4jPropertyGraphStore."""

from embedding import embed
from fixture import PASSWORD, URL, USER, DatabaseTest
from llama_index.core.graph_stores.types import ChunkNode, EntityNode, Relation
from llama_index.core.vector_stores.types import MetadataFilter, MetadataFilters, VectorStoreQuery
from llama_index.graph_stores.neo4j import Neo4jPropertyGraphStore

MARRIED, FOUND, LIVED = ("Pierre", "MARRIED", "Marie"), ("Marie", "DISCOVERED", "Radium"), ("Pierre", "LIVED_IN", "Paris")
TEXT = "Marie Curie discovered the element radium together with her husband Pierre."


def entity(name, label, meaning, **properties):
    return EntityNode(name=name, label=label, properties=properties, embedding=embed(meaning))


def names_of(triplets):
    return [(source.name, relation.label, target.name) for source, relation, target in triplets]


class Store(DatabaseTest):
    def setUp(self):
        super().setUp()
        self.store = self.enterContext(Neo4jPropertyGraphStore(USER, PASSWORD, URL, enhanced_schema=True))
        for _ in range(2):  # the second time adds nothing
            self.store.upsert_nodes([
                ChunkNode(id_="chunk", text=TEXT, embedding=embed(TEXT), properties={"page": 7}),
                entity("Marie", "PERSON", "a woman who is a chemist", born=1867, triplet_source_id="chunk", prizes=["physics", "chemistry"]),
                entity("Pierre", "PERSON", "a man who is a physicist", born=1859, nickname=None),
                entity("Radium", "ELEMENT", "a radioactive metal"), entity("Paris", "place", "the capital of France"),
            ])
            self.store.upsert_relations([
                Relation(source_id=s, label=label, target_id=t, properties={"year": year})
                for (s, label, t), year in ((MARRIED, 1895), (FOUND, 1898), (LIVED, 1859))])
        self.rows("CALL db.awaitIndexes()")

    def test_get(self):
        self.assertRows("MATCH (n) RETURN count(n), COUNT { ()-->() }", (5, 4))
        (marie,) = self.store.get(ids=["Marie"])
        self.assertEqual((marie.properties["born"], marie.properties["prizes"]), (1867, ["physics", "chemistry"]))
        self.assertEqual([n.name for n in self.store.get(properties={"born": 1859})], ["Pierre"])
        self.assertEqual([n.text for n in self.store.get(ids=["chunk"])], [TEXT])
        self.store.upsert_nodes([EntityNode(name="Marie", label="PERSON", properties={"died": 1934})])
        self.assertRows("MATCH (p:PERSON {name: 'Marie'}) RETURN p.born, p.died, size(p.embedding)", (1867, 1934, 384))

    def test_triplets(self):
        self.assertCountEqual(names_of(self.store.get_triplets(entity_names=["Marie"])), [MARRIED, FOUND])
        self.assertCountEqual(names_of(self.store.get_triplets(properties={"born": 1859})), [MARRIED, LIVED])
        ((source, relation, target),) = self.store.get_triplets(ids=["Pierre"], relation_names=["LIVED_IN", "DIED_IN"])
        self.assertEqual((source.label, relation.properties, target.label), ("PERSON", {"year": 1859}, "place"))

    def test_rel_map(self):
        radium = self.store.get(ids=["Radium"])
        for depth, want in ((1, [FOUND]), (2, [FOUND, MARRIED]), (3, [FOUND, MARRIED, LIVED])):
            self.assertCountEqual(names_of(self.store.get_rel_map(radium, depth=depth)), want)
        self.assertEqual(len(self.store.get_rel_map(radium, depth=3, limit=2)), 2)
        self.assertEqual(names_of(self.store.get_rel_map(radium, ignore_rels=["DISCOVERED"])), [MARRIED])

    def test_vector_query(self):
        def search(text, count, **options):
            nodes, scores = self.store.vector_query(VectorStoreQuery(query_embedding=embed(text), similarity_top_k=count, **options))
            self.assertEqual(scores, sorted(scores, reverse=True))
            return [(n.name, n.label) for n in nodes]

        self.assertEqual(search("a French city", 1), [("Paris", "place")])
        self.assertEqual(len(search(TEXT, 4)), 4)  # the nearest vector belongs to the chunk, which is no entity
        older = MetadataFilters(filters=[MetadataFilter(key="born", operator="<", value=1860)])
        self.assertEqual(search("a female scientist", 2, filters=older), [("Pierre", "PERSON")])

    def test_schema(self):
        text = self.store.get_schema_str(refresh=True)
        for line in ("`born`: INTEGER Min: 1859, Max: 1867", "`year: INTEGER` Min: 1898", "`embedding`: EMBEDDING", "`text`: TEXT",
                     "(:PERSON)-[:DISCOVERED]->(:ELEMENT)", "(:Chunk)-[:MENTIONS]->(:PERSON)"):
            self.assertIn(line, text)
        self.assertEqual(len(self.store.get_schema()["metadata"]["constraint"]), 2)

    def test_delete(self):
        self.store.delete(relation_names=["LIVED_IN"])
        self.store.delete(entity_names=["Radium"])
        self.assertEqual(set(names_of(self.store.get_triplets())), {MARRIED})
        self.store.delete(ids=["chunk"], properties={"born": 1859})
        self.assertCountEqual([n.name for n in self.store.get()], ["Marie", "Paris"])
        self.assertRows("MATCH ()-[r]->() RETURN r")
        nodes, _ = self.store.vector_query(VectorStoreQuery(query_embedding=embed("metal"), similarity_top_k=5))
        self.assertCountEqual([n.name for n in nodes], ["Marie", "Paris"])
