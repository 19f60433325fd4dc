// Vectors and words: each index ranks 20 passages.
CALL () {
  CALL db.index.vector.queryNodes('meaning', 20, $vector) YIELD node
  RETURN 'meaning' AS way, collect(node) AS ranking
  UNION ALL
  CALL db.index.fulltext.queryNodes('words', $words, {limit: 20}) YIELD node
  RETURN 'words' AS way, collect(node) AS ranking
}

// The scores of the two indexes are not comparable, so the ranks count.
UNWIND range(0, size(ranking) - 1) AS rank
WITH ranking[rank] AS passage, sum(1.0 / (10 + rank)) AS score, collect(way) AS ways
ORDER BY score DESC LIMIT $count

// Edges: from each section that the passage links to, add the passage that is nearest to the question.
RETURN passage.text AS text, ways,
  [(passage)-[:PART_OF]->(s) WHERE s.id CONTAINS '#' | s.id][0] AS section,
  COLLECT {
    MATCH (passage)-[:LINKS_TO]->(target)<-[:PART_OF]-(other)
    WITH target, other ORDER BY vector.similarity.cosine(other.vector, $vector) DESC
    WITH target, collect(other.text)[0] AS nearest
    RETURN {section: target.id, text: nearest} ORDER BY target.id
  } AS linked
ORDER BY score DESC
