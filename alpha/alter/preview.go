package alter

import (
	"context"
	"fmt"
	"slices"
	"time"

	"dragg/alpha/peers"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/protos/pb"
	"dragg/schema"
	"dragg/schema/tok"
)

// Preview describes the effect of a schema change that has not been made.
type Preview struct {
	Predicates []PredicatePreview `json:"predicates"`
	// Types contains the names of the types that the change adds or replaces.
	Types []string `json:"types"`
	// Seconds is the estimated duration of the change and its index builds.
	Seconds float64 `json:"seconds"`
}

// PredicatePreview describes the change of one predicate.
type PredicatePreview struct {
	Predicate string `json:"predicate"`
	// Old and New are the definitions as schema text. Old is empty for a new predicate.
	Old string `json:"old,omitempty"`
	New string `json:"new"`
	// Builds contains the names of the indexes that are built from the data, or "reverse" or "count".
	Builds []string `json:"builds,omitempty"`
	// Values is the number of values and edges that must be read.
	Values uint64 `json:"values"`
	// Refusal is the reason why the data does not permit the change. Node is the uid of the first graph node with an unsuitable
	// value.
	Refusal string `json:"refusal,omitempty"`
	Node    string `json:"node,omitempty"`
}

// add adds the result of reading the values of a part.
func (p *PredicatePreview) add(found *pb.Survey) {
	p.Values += found.Values
	if p.Refusal != "" {
		return
	}
	p.Refusal = found.Refusal
	if found.UnsuitableNode != 0 {
		p.Node = graph.UID(found.UnsuitableNode).String()
	}
}

// surveyor is an inspector that accepts unsuitable values. It collects the results of the surveys, by predicate.
type surveyor struct {
	peers.Inspector
	found map[graph.Predicate]*pb.Survey
}

// CheckValues implements inspector.
func (s surveyor) CheckValues(ctx context.Context, def *schema.Predicate) (err error) {
	if s.found[def.Name] == nil {
		s.found[def.Name], err = s.Survey(ctx, def)
	}
	return err
}

// Preview returns the effect of schema text on a namespace, without changing anything.
func (a *Alterer) Preview(ctx context.Context, ns graph.Namespace, text string) (*Preview, error) {
	update, err := schema.Parse(text)
	if err != nil {
		return nil, err
	}
	update.SetNamespace(ns)
	if err := a.checkNodeRules(ctx, update); err != nil {
		return nil, err
	}
	start, err := a.timestamps.Next(ctx)
	if err != nil {
		return nil, fmt.Errorf("allocating a timestamp: %w", err)
	}
	current, data := a.shard.State().Schema(), surveyor{a.peers.NewInspector(start.MaxCommitTs, 0), map[graph.Predicate]*pb.Survey{}}
	if update.Predicates, err = a.chooseTokenizers(ctx, update.Predicates); err != nil {
		return nil, err
	}
	update = current.KeepingNamed(update)
	all := a.withParts(update)
	if _, err := a.planAlter(ctx, all, data); err != nil {
		return nil, err
	}
	rules, err := a.planRules(all)
	if err != nil {
		return nil, err
	}
	if err := rules.checkAll(ctx); err != nil {
		return nil, err
	}
	out := &Preview{Predicates: []PredicatePreview{}, Types: []string{}}
	for _, def := range update.Predicates {
		old, _ := current.Predicate(def.Name)
		if old != nil && old.SameDefinition(def) {
			continue
		}
		p := PredicatePreview{Predicate: def.Name.Name, New: string(def.AppendText(nil))}
		p.Builds = tok.NamesOfBuilds(a.missingIndexes(old, schema.Diff(old, def)))
		if old != nil {
			p.Old = string(old.AppendText(nil))
		}
		var read time.Duration // of the part that takes longest; the groups read their parts at the same time
		for _, part := range all.Predicates {
			if schema.PredicateOf(part.Name.Name) != def.Name.Name {
				continue
			}
			if len(p.Builds) > 0 {
				if err := data.CheckValues(ctx, part); err != nil {
					return nil, err
				}
			}
			if found := data.found[part.Name]; found != nil {
				p.add(found)
				read = max(read, time.Duration(found.ReadNs))
			}
		}
		if p.Refusal == "" {
			out.Seconds += estimate(def, p.Builds, read).Seconds()
		}
		out.Predicates = append(out.Predicates, p)
	}
	own := current.In(&schema.View{Namespace: ns})
	for _, t := range update.Types {
		if old, _ := own.Type(t.Name); old == nil || !slices.Equal(old.AppendText(nil), t.AppendText(nil)) {
			out.Types = append(out.Types, t.Name)
		}
	}
	return out, nil
}

// estimate returns the approximate duration of a change. read is the time to read the data once. The result is twice this time, plus
// once this time for each index, or six times for an index of texts, because it has many keys to write. With 75,000 names and 50,000
// edges, the actual duration was between 0.4 and 1.5 times the result.
func estimate(def *schema.Predicate, builds []string, read time.Duration) time.Duration {
	reads := 2
	for _, name := range builds {
		if def.Type == types.String && name != schema.BuildingCount {
			reads += 6
			continue
		}
		reads++
	}
	return time.Duration(reads) * read
}
