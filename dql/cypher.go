package dql

import "regexp"

// cypherStart matches the comments and the first word of a Cypher statement. No DQL begins with such a word.
var cypherStart = regexp.MustCompile(
	`(?i)^(?:\s|//.*\n|/\*(?s:.*?)\*/)*(match|optional|return|with|unwind|call|show|explain|profile|cypher|create|merge)\b`)

// withCypherHint replaces the syntax error for a text in Cypher by one that names the right place for it.
func withCypherHint(err error, text string) error {
	at := cypherStart.FindStringSubmatchIndex(text[:min(len(text), 4<<10)])
	if at == nil {
		return err
	}
	return &SyntaxError{
		Pos: positionOf(text, at[2]),
		Msg: text[at[2]:at[3]] + " begins a statement in Cypher, and this request expects DQL: use dragg cypher, POST /cypher, " +
			"or gRPC with the metadata language: cypher",
	}
}
