package admin

import "encoding/json"

// The responses in this file contain renamed fields a second time, under their earlier names. Each method converts its value to
// a type without methods, so that encoding does not recurse.

// MarshalJSON implements json.Marshaler.
func (n Node) MarshalJSON() ([]byte, error) {
	type current Node
	return json.Marshal(struct {
		current
		Silent bool `json:"silent"`
	}{current(n), n.Unresponsive})
}

// MarshalJSON implements json.Marshaler.
func (m MoveInfo) MarshalJSON() ([]byte, error) {
	type current MoveInfo
	return json.Marshal(struct {
		current
		OldTries uint32 `json:"tries"`
		OldSince string `json:"since"`
	}{current(m), m.Tries, m.Since})
}

// MarshalJSON implements json.Marshaler.
func (o Operation) MarshalJSON() ([]byte, error) {
	type current Operation
	return json.Marshal(struct {
		current
		Why   string `json:"why"`
		Began string `json:"began"`
		Ended string `json:"ended"`
	}{current(o), o.Reason, o.StartedAt, o.EndedAt})
}

// MarshalJSON implements json.Marshaler.
func (m PlannedMove) MarshalJSON() ([]byte, error) {
	type current PlannedMove
	return json.Marshal(struct {
		current
		Why string `json:"why"`
	}{current(m), m.Reason})
}

// MarshalJSON implements json.Marshaler.
func (p Policy) MarshalJSON() ([]byte, error) { return json.Marshal(withOldFields(p)) }

type plainPolicy Policy

// policyBody is a Policy in a request or response.
type policyBody struct {
	plainPolicy
	LeastGain  uint32 `json:"least_gain"`
	LeastBytes int64  `json:"least_bytes"`
}

func withOldFields(p Policy) policyBody { return policyBody{plainPolicy(p), p.MinGain, p.MinBytes} }

// policy returns the policy that a request specifies, and whether an earlier name has changed it. b was withOldFields(before) when
// the request was decoded into it.
//
// A program may edit a response and send it back with both names of a field. So the name whose value has changed counts, and the
// current one if both have changed.
func (b policyBody) policy(before Policy) (p Policy, usesOldName bool) {
	p = Policy(b.plainPolicy)
	if p.MinGain == before.MinGain {
		p.MinGain = b.LeastGain
	}
	if p.MinBytes == before.MinBytes {
		p.MinBytes = b.LeastBytes
	}
	return p, p != Policy(b.plainPolicy)
}
