package schemachange

import (
	"context"
	"slices"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/internal/fault"
	"dragg/schema"
)

// maxDefineAttempts is the number of times that Define tries while other requests create the same predicates.
const maxDefineAttempts = 10

// Define adds the definitions of schema text whose names are free, and changes none. Like a mutation, it creates the predicates that
// the user may write. Indexes, directives other than @lang, and types also need mayAlter and the permission to change the schema;
// otherwise they are omitted.
func (s *Changer) Define(ctx context.Context, identity access.Identity, text string, mayAlter bool) error {
	if err := s.Gate.CheckDraining(identity); err != nil {
		return err
	}
	return s.Gate.WithSlot(func() error { return fault.Wrap(fault.Invalid, s.define(ctx, identity, text, mayAlter)) })
}

func (s *Changer) define(ctx context.Context, identity access.Identity, text string, mayAlter bool) error {
	user, err := s.Gate.User(ctx, identity)
	if err != nil {
		return err
	}
	update, err := schema.Parse(text)
	if err != nil {
		return err
	}
	view := &schema.View{}
	if user != nil {
		view.Namespace = user.Namespace
	}
	update.SetNamespace(view.Namespace)
	for attempt := 0; ; attempt++ {
		if err := s.Staleness.CatchUp(ctx); err != nil {
			return err
		}
		now := s.Replica.Shard.State().Schema()
		for i, p := range update.Predicates {
			if mayAlter && user.CheckAlter([]string{p.Name.Name}) == nil {
				continue
			}
			if user.View(now, access.Write).Forbids(p.Name.Name) {
				return fault.New(fault.Denied, "unauthorized to mutate following predicates: %s", p.Name.Name)
			}
			update.Predicates[i] = &schema.Predicate{Name: p.Name, Type: p.Type, List: p.List, Lang: p.Lang}
		}
		update.Predicates = slices.DeleteFunc(update.Predicates, func(p *schema.Predicate) bool { return now.Has(p.Name) })
		if len(update.Predicates) == 0 {
			break
		}
		if attempt == maxDefineAttempts {
			return fault.New(fault.Unavailable, "the schema keeps changing: retry")
		}
		if err := now.Check(schema.Update{Predicates: update.Predicates}, nil); err != nil {
			return err
		}
		if err := s.Replica.Alterer.CreateForClient(ctx, update.Predicates); err != nil {
			return err
		}
	}
	var types []byte
	for _, t := range update.Types {
		if _, exists := s.Replica.Shard.State().Schema().In(view).Type(t.Name); !exists && mayAlter && user.CheckAlter(t.Fields) == nil {
			types = append(t.AppendText(types), '\n')
		}
	}
	if len(types) == 0 {
		return nil
	}
	return s.alter(ctx, identity, &api.Operation{Schema: string(types)})
}
