package access

import (
	"time"

	"dragg/cluster/noderule"
	"dragg/internal/tokens"
	"dragg/protos/pb"
)

// Operator is the owner of a token with which the cluster can be administered.
type Operator = tokens.Operator

// OperatorOf returns the owner of a token, which comes from OperatorTokens or belongs to a program.
func OperatorOf(state *pb.Access, token string, now time.Time) (Operator, error) {
	return tokens.OperatorOf(state, token, now)
}

// CheckNodeRule returns an error if the text of a rule for graph nodes is invalid.
func CheckNodeRule(r *pb.NodeRule) error { return noderule.Check(r) }
