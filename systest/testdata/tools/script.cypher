CREATE CONSTRAINT owner FOR (a:Account) REQUIRE a.owner IS UNIQUE;
:param {owners: ['Ann', 'Bob'], day: date('2026-01-31')}
UNWIND $owners AS owner CREATE (:Account {owner: owner, balance: 100});

:begin
MATCH (a:Account {owner: 'Ann'}), (b:Account {owner: 'Bob'})
CREATE (a)-[:PAID {amount: 10, day: $day}]->(b) SET a.balance = a.balance - 10, b.balance = b.balance + 10;
:commit

:begin
MATCH (a:Account) DETACH DELETE a;
MATCH (a:Account) RETURN count(a) AS inside;
:rollback

UNWIND range(1, 25) AS i CALL (i) { CREATE (:Ticket {number: i}) } IN TRANSACTIONS OF 10 ROWS;
:use neo4j
MATCH (t:Ticket) RETURN count(t) AS tickets;
MATCH (a)-[r:PAID]->(b) RETURN a.owner, a.balance, r.day, b.owner, b.balance;
SHOW CONSTRAINTS YIELD name, type, labelsOrTypes, properties;
CREATE (:Account {owner: 'Ann'});
RETURN 'not reached';
