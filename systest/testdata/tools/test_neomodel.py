"""Tests the object mapper neomodel."""

import datetime
import io
import subprocess
import sys
from pathlib import Path

import neomodel as m
from embedding import DIMENSIONS, embed
from fixture import PASSWORD, URL, USER, DatabaseTest
from neomodel import db
from neomodel.semantic_filters import FulltextFilter, VectorFilter
from neomodel.sync_.match import Collect, NodeNameResolver, Path as Traversal

ADDRESS = URL.replace("://", f"://{USER}:{PASSWORD}@")


class Friendship(m.StructuredRel):
    since = m.IntegerProperty(index=True)
    place = m.StringProperty()


class Residence(m.StructuredRel):
    pass


class Country(m.StructuredNode):
    code = m.StringProperty(unique_index=True, required=True)
    description = m.StringProperty(fulltext_index=m.FulltextIndex(analyzer="english"))
    vector = m.ArrayProperty(m.FloatProperty(), vector_index=m.VectorIndex(dimensions=DIMENSIONS))
    people = m.RelationshipFrom("Person", "LIVES_IN", model=Residence)


class Person(m.StructuredNode):
    name = m.StringProperty(unique_index=True, required=True)
    age = m.IntegerProperty(index=True)
    born = m.DateProperty()
    seen = m.DateTimeNeo4jFormatProperty()
    tags = m.ArrayProperty(m.StringProperty())
    settings = m.JSONProperty()
    country = m.RelationshipTo(Country, "LIVES_IN", model=Residence, cardinality=m.ZeroOrOne)
    friends = m.Relationship("Person", "FRIEND", model=Friendship)


class Student(Person):
    uid = m.UniqueIdProperty()
    school = m.StringProperty()


def names_of(people):
    return [p.name for p in people]


class Mapper(DatabaseTest):
    def setUp(self):
        super().setUp()
        db.set_connection(ADDRESS)
        self.addCleanup(db.close_connection)
        for _ in range(2):  # the library ignores the errors of the second time by their codes
            for model in (Country, Person, Student):
                db.install_labels(model, quiet=True, stdout=io.StringIO())
        self.ann, self.bob, self.cy = Person.create({"name": "Ann", "age": 30}, {"name": "Bob", "age": 40}, {"name": "Cy"})

    def test_labels(self):
        self.assertCountEqual([(c["labelsOrTypes"], c["properties"]) for c in db.list_constraints()], [
            (["Country"], ["code"]), (["Person"], ["name"]), (["Student"], ["uid"]), (["Student"], ["name"])])
        db.remove_all_labels(stdout=io.StringIO())
        self.assertEqual((db.list_constraints(), db.list_indexes(exclude_token_lookup=True)), ([], []))
        Person(name="Ann").save()
        self.assertEqual(len(Person.nodes.filter(name="Ann")), 2)

    def test_unique(self):
        self.assertRaises(m.UniqueProperty, Student(name="Ann").save)
        self.bob.name = "Ann"
        self.assertRaises(m.UniqueProperty, self.bob.save)
        with self.assertRaises(m.UniqueProperty), db.transaction:
            Person(name="Dee").save()
            Person(name="Dee").save()
        self.assertEqual(names_of(Person.nodes.order_by("name")), ["Ann", "Bob", "Cy"])

    def test_properties(self):
        values = {"born": datetime.date(2001, 2, 3), "seen": datetime.datetime(2024, 5, 6, 7, 8, 9, tzinfo=datetime.timezone.utc),
                  "tags": ["b", "a", "b"], "settings": {"dark": True}, "school": "MIT"}
        Student(name="Dee", **values).save()
        dee = Person.nodes.get(name="Dee")
        self.assertEqual((type(dee), {key: getattr(dee, key) for key in values}), (Student, values))
        dee.tags, dee.age = None, 20
        dee.save().refresh()
        self.assertEqual((dee.tags, dee.age), (None, 20))

    def test_get_or_create(self):
        ann, dee = Person.get_or_create({"name": "Ann"}, {"name": "Dee", "age": 5})
        self.assertEqual((ann.element_id, ann.age, dee.age), (self.ann.element_id, 30, 5))
        (bob,) = Person.create_or_update({"name": "Bob", "age": 41})
        self.assertEqual((bob.element_id, bob.age, len(Person.nodes)), (self.bob.element_id, 41, 4))
        for _ in range(2):
            Country.get_or_create({"code": "JP"}, relationship=self.ann.country)
        self.assertRows("MATCH (p)-[:LIVES_IN]->(c) RETURN p.name, c.code", ("Ann", "JP"))

    def test_filters(self):
        for nodes, want in [
            (Person.nodes.filter(age__gt=30), ["Bob"]), (Person.nodes.filter(age__isnull=True), ["Cy"]),
            (Person.nodes.filter(name__icontains="N"), ["Ann"]), (Person.nodes.filter(name__istartswith="b"), ["Bob"]),
            (Person.nodes.filter(m.Q(age=30) | m.Q(name__in=["Cy"])), ["Ann", "Cy"]), (Person.nodes.exclude(name__regex="A.*"), ["Bob", "Cy"]),
        ]:
            self.assertCountEqual(names_of(nodes), want)
        self.assertEqual(names_of(Person.nodes.order_by("-name")[1:3]), ["Bob", "Ann"])
        self.assertIn(self.ann, Person.nodes.filter(age=30))

    def test_relationships(self):
        friendship = self.ann.friends.connect(self.bob, {"since": 2010, "place": "Oslo"})
        self.ann.friends.connect(self.bob, {"since": 2015, "place": "Rome"})
        self.cy.friends.connect(self.ann, {"since": 2020})
        friendship.place = "Bergen"
        friendship.save()
        self.assertCountEqual([(r.since, r.place) for r in self.bob.friends.all_relationships(self.ann)], [(2010, "Bergen"), (2015, "Rome")])
        self.assertCountEqual(names_of([friendship.start_node(), friendship.end_node()]), ["Ann", "Bob"])
        self.assertEqual(names_of(self.ann.friends.match(since__gt=2016)), ["Cy"])
        dee = Person(name="Dee").save()
        self.ann.friends.reconnect(self.cy, dee)
        self.assertEqual(dee.friends.relationship(self.ann).since, 2020)
        self.ann.friends.disconnect(self.bob)
        self.assertEqual(names_of(self.ann.friends), ["Dee"])

    def test_traversal(self):
        japan, peru = Country.create({"code": "JP"}, {"code": "PE"})
        self.ann.country.connect(japan)
        self.bob.country.connect(peru)
        self.ann.friends.connect(self.bob, {"since": 2010})
        self.assertRaises(m.AttemptedCardinalityViolation, self.ann.country.connect, peru)
        self.assertEqual(names_of(japan.people), ["Ann"])
        self.assertEqual(names_of(Person.nodes.has(country=False)), ["Cy"])
        self.assertEqual([row[0].name for row in Person.nodes.filter(friends__country__code="PE").all()], ["Ann"])
        (ann,) = Person.nodes.filter(name="Ann").traverse("friends__country").resolve_subgraph()
        self.assertEqual(ann._relations["friends"]._relations["country"].code, "PE")
        self.assertEqual(len(Person.nodes.traverse(Traversal("country", optional=True)).all()), 3)
        rows = Country.nodes.traverse(Traversal("people", include_rels_in_return=False)).annotate(all=Collect(NodeNameResolver("people"))).all()
        self.assertEqual(len(rows), 2)
        ((path,),), _ = db.cypher_query("MATCH p = (:Country {code: 'JP'})-[*]-(:Country) RETURN p", resolve_objects=True)
        self.assertEqual([type(node) for node in path.nodes], [Country, Person, Person, Country])

    def test_transactions(self):
        with self.assertRaises(ZeroDivisionError), db.transaction:
            Person(name="Lost").save().friends.connect(self.ann)
            self.assertEqual(names_of(self.ann.friends), ["Lost"])
            raise ZeroDivisionError
        with db.write_transaction as transaction:
            Person(name="Dee").save().friends.connect(self.ann)
            self.assertRows("MATCH (p:Person {name: 'Dee'}) RETURN p")
        self.assertIsNotNone(transaction.last_bookmarks)
        with db.read_transaction:
            self.assertEqual((names_of(self.ann.friends), len(Person.nodes)), (["Dee"], 4))

    def test_delete(self):
        self.ann.friends.connect(self.bob)
        self.bob.delete()
        self.assertEqual((Person.nodes.get_or_none(name="Bob"), len(self.ann.friends)), (None, 0))
        Person(name="Bob").save()
        db.clear_neo4j_database(clear_constraints=True, clear_indexes=True)
        self.assertRows("MATCH (n) RETURN n")

    def test_search(self):
        for code, text in (("JP", "Islands with volcanoes and sushi"), ("EG", "Pyramids in the desert")):
            Country(code=code, description=text, vector=embed(text)).save()
        self.rows("CALL db.awaitIndexes()")
        for condition, want in (({"vector_filter": VectorFilter(1, "vector", embed("pharaoh"))}, "EG"),
                                ({"fulltext_filter": FulltextFilter("island", "description", 5)}, "JP")):
            self.assertEqual([country.code for country, _ in Country.nodes.filter(**condition).all()], [want])

    def test_inspect(self):
        self.ann.friends.connect(self.bob, {"since": 2010})
        self.rows("MATCH (p:Person) SET p.height = 1.5, p.days = [date()], p.home = point({latitude: 1, longitude: 2})")
        code = subprocess.check_output([Path(sys.executable).with_name("neomodel_inspect_database"), "--db", ADDRESS], text=True)
        for line in ("name = StringProperty(unique_index=True)", "age = IntegerProperty(index=True)", "height = FloatProperty()",
                     "days = ArrayProperty(", "home = PointProperty(", 'friend = RelationshipTo("Person", "FRIEND"', "since = IntegerProperty("):
            self.assertIn(line, code)
