package access

import (
	"context"
	"time"

	"dragg/cluster"
	"dragg/graph"
	"dragg/internal/tokens"
	"dragg/protos/pb"
)

// program returns a user for a program. It has the permissions of the groups in the program's token.
func (c *Control) program(ctx context.Context, state *pb.Access, token string, start cluster.StartTimestamp) (*User, error) {
	p, err := tokens.ProgramOf(state, token, time.Now())
	if err != nil {
		return nil, err
	}
	if !hasNamespace(state, p.Namespace) {
		return nil, tokens.Error("the namespace of the token does not exist")
	}
	name := "program " + p.Name
	key := accountKey{graph.Namespace(p.Namespace), p.Name, true}
	a, err := c.cached(ctx, state, key, start, func(l *loader) (*account, error) { return l.loadProgram(name, p.Groups) })
	if err != nil {
		return nil, err
	}
	return a.user, nil
}
