package mutation

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"dragg/graph/types"
	"dragg/schema"
)

// endingContext is a context that ends after a number of calls to Err.
type endingContext struct {
	context.Context
	asked, stays int
}

func (l *endingContext) Err() error {
	if l.asked++; l.asked > l.stays {
		return context.Canceled
	}
	return nil
}

func passwords(n int) string {
	var b strings.Builder
	for i := range n {
		fmt.Fprintf(&b, "<%d> <pwd> \"secret\" .\n", i+1)
	}
	return b.String()
}

// Hashing stops when the client disconnects. Requests with too many passwords or with unknown predicates hash none.
func TestHashingStops(t *testing.T) {
	b, _ := newBuilder(t)
	ctx := &endingContext{Context: t.Context(), stays: 1}
	if _, err := b.Build(ctx, []Step{{Set: quads(t, passwords(3))}}); !errors.Is(err, context.Canceled) || ctx.asked != 2 {
		t.Errorf("after the client disconnected: %v, %d calls", err, ctx.asked)
	}
	ctx, b.MaxEdges = &endingContext{Context: t.Context()}, 2*maxSecrets
	_, err := b.Build(ctx, []Step{{Set: quads(t, passwords(maxSecrets+1))}})
	if err == nil || !strings.Contains(err.Error(), "more than 1000 passwords") || ctx.asked > 0 {
		t.Errorf("too many passwords: %v, %d calls", err, ctx.asked)
	}
	built, err := b.Build(ctx, []Step{{Set: quads(t, passwords(1)+`<1> <new> "x" .`)}})
	if err != nil || len(built.NewPredicates) != 1 || ctx.asked > 0 {
		t.Errorf("unknown predicate: %v, %d calls", err, ctx.asked)
	}
	b.Schema = b.Schema.With(schema.Update{Predicates: built.NewPredicates})
	if _, err := b.Build(ctx, []Step{{Set: quads(t, passwords(1))}}); !errors.Is(err, context.Canceled) {
		t.Errorf("disconnected client: %v", err)
	}
}

// A password is hashed even if a later step has more edges than statements.
func TestPasswordBeforeLargerStep(t *testing.T) {
	b, _ := newBuilder(t)
	built, err := b.Build(t.Context(), []Step{{Set: quads(t, passwords(1))}, {Delete: quads(t, `<2> * * .`)}})
	if err != nil {
		t.Fatal(err)
	}
	if len(built.Steps[1]) < 2 {
		t.Fatalf("the wildcard has %d edges, want several", len(built.Steps[1]))
	}
	if stored := built.Steps[0][0].Value; !types.CheckPassword(stored, "secret") {
		t.Errorf("got the value %q, want the hash of the password", stored.Str())
	}
}
