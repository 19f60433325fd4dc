package adaptertest

import (
	"context"
	"fmt"
	"strings"

	"google.golang.org/grpc"

	"dragg/adapter"
	"dragg/internal/await"
)

// AwaitError waits until the status of the adapter has an error with a text.
func (p *Pair) AwaitError(text string) {
	p.t.Helper()
	await.Until(p.t, "an error in the status", func() error {
		if got := p.Status().Error; !strings.Contains(got, text) {
			return fmt.Errorf("got %q, want %q", got, text)
		}
		return nil
	})
}

// CheckNamesake tests that an adapter with the same name in another graph neither starts nor removes anything. The adapter of p must have
// made its first copy, and must be stopped.
func (p *Pair) CheckNamesake(graph grpc.ClientConnInterface) {
	p.t.Helper()
	const want = "uses this name in the database"
	other := NewPair(p.t, graph, p.Mapping.Name, p.open)
	other.Mapping = p.Mapping
	c, done := other.Config()
	defer done()
	ctx, stop := context.WithTimeout(p.t.Context(), await.Limit)
	defer stop()
	_, planned := adapter.Plan(ctx, c)
	if !strings.Contains(fmt.Sprint(planned), want) {
		p.t.Fatalf("Plan has returned %v", planned)
	}
	if err := adapter.Run(ctx, c); !strings.Contains(fmt.Sprint(err), want) {
		p.t.Errorf("Run has returned %v", err)
	}
	if changes, err := adapter.Remove(ctx, c); err != nil || len(changes) != 1 || !strings.Contains(changes[0], want) {
		p.t.Errorf("Remove has returned %q, %v", changes, err)
	}
}
