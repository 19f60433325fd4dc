package sitesim

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc/metadata"

	"dragg/cluster/wire"
	"dragg/graph"
	"dragg/internal/await"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/schema"
)

// object is a graph node in a response.
type object = map[string]any

// ask returns the blocks of the response to a query, and the timestamp of its snapshot.
func (l *life) ask(ctx context.Context, s *site, query string) (map[string][]object, uint64, error) {
	var r *api.Response
	err := l.call(func() (err error) {
		r, err = api.NewDgraphClient(s.client()).Query(ctx, &api.Request{Query: query, ReadOnly: true})
		return err
	})
	if err != nil {
		return nil, 0, fmt.Errorf("%.200s: %w", query, err)
	}
	var out map[string][]object
	in := json.NewDecoder(bytes.NewReader(r.Json))
	in.UseNumber()
	return out, r.Txn.GetStartTs(), in.Decode(&out)
}

// textOf returns the text of a value in a response, which does not depend on whether it is a number or a text.
func textOf(v any) string {
	switch v := v.(type) {
	case nil:
		return ""
	case string:
		return v
	case json.Number:
		f, _ := v.Float64() // a number in JSON is valid
		return strconv.FormatFloat(f, 'f', -1, 64)
	case []any:
		var texts []string
		for _, e := range v {
			texts = append(texts, textOf(e))
		}
		return "[" + strings.Join(texts, ",") + "]"
	}
	text, _ := json.Marshal(v) // it was decoded from JSON
	return string(text)
}

// elementsOf returns the elements of a list in a response, or a single value as a list.
func elementsOf(v any, isList bool) []any {
	if list, ok := v.([]any); ok && isList {
		return list
	}
	if v == nil {
		return nil
	}
	return []any{v}
}

// read returns the facts of a predicate. It returns an error if one occurs twice.
func (l *life) read(ctx context.Context, s *site, predicate string, d definition) (facts, error) {
	root, field := predicate, predicate+" @facets"
	switch {
	case d.lang:
		root, field = predicate+"@.", predicate+"@*"
	case d.typ == "uid":
		field += " { uid }"
	}
	if d.lang { // only values without a language have facets here
		field += fmt.Sprintf(" plain: %s @facets(since: since)", predicate)
	}
	blocks, _, err := l.ask(ctx, s, fmt.Sprintf("{ q(func: has(%s)) { uid %s } }", root, field))
	out := facts{}
	for _, n := range blocks["q"] {
		for key, v := range n {
			name, lang, _ := strings.Cut(key, "@")
			if name != predicate {
				continue
			}
			for i, e := range elementsOf(v, d.list) {
				f, facet := fact{textOf(n["uid"]), predicate, lang, textOf(e)}, n[predicate+"|since"]
				if target, ok := e.(object); ok && d.typ == "uid" {
					f.value, facet = textOf(target["uid"]), target[predicate+"|since"]
				} else if byIndex, ok := facet.(object); ok {
					facet = byIndex[strconv.Itoa(i)]
				}
				if d.lang && lang == "" {
					facet = n["since"]
				}
				if _, twice := out[f]; twice {
					return nil, fmt.Errorf("twice: %v", f)
				}
				out[f] = textOf(facet)
			}
		}
	}
	return out, err
}

// indexesOf returns the tokenizers of the predicates of a site. A predicate with reverse edges has the tokenizer "reverse".
func (l *life) indexesOf(s *site) (map[string][]string, error) {
	blocks, _, err := l.ask(l.as(s, root), s, "schema { tokenizer reverse }")
	out := map[string][]string{}
	for _, p := range blocks["schema"] {
		name := textOf(p["predicate"])
		out[name] = nil
		for _, t := range elementsOf(p["tokenizer"], true) {
			out[name] = append(out[name], textOf(t))
		}
		if p["reverse"] == true {
			out[name] = append(out[name], "reverse")
		}
	}
	return out, err
}

// compare compares the values and edges of a predicate with the model and, if isIndexed is set, what its index finds.
func (l *life) compare(ctx context.Context, s *site, m *model, predicate string, isIndexed bool) error {
	d, want := m.definitions[predicate], m.facts.of(predicate)
	switch predicate {
	case anyPredicate:
		return l.compareProperties(ctx, s, want, isIndexed)
	case parallelPredicate:
		return l.compareRelationships(ctx, s, want)
	}
	got, err := l.read(ctx, s, predicate, d)
	if err != nil {
		return err
	}
	if err := got.differ(want); err != nil {
		return err
	}
	if err := l.compareCypher(ctx, s, predicate, d, want); err != nil || !isIndexed || !d.isPlain() && d.typ != "uid" {
		return err
	}
	maps.DeleteFunc(want, func(f fact, _ string) bool { return f.lang != "" || f.value == longText })
	var query strings.Builder
	var values []string
	if d.typ == "uid" {
		fmt.Fprintf(&query, "q(func: has(~%s)) { uid from: ~%[1]s { uid } }", predicate)
	}
	for k := 0; k < 9 && d.typ != "uid"; k++ {
		values = append(values, d.value(k))
	}
	for f := range want {
		if d.typ != "uid" {
			values = append(values, f.value)
		}
	}
	slices.Sort(values)
	values = slices.Compact(values)
	for i, v := range values {
		fmt.Fprintf(&query, "q%d(func: eq(%s, %s)) { uid }\n", i, predicate, quote(v))
	}
	blocks, _, err := l.ask(ctx, s, "{"+query.String()+"}")
	if err != nil {
		return err
	}
	found := facts{}
	for _, n := range blocks["q"] {
		for _, from := range elementsOf(n["from"], true) {
			f := fact{textOf(from.(object)["uid"]), predicate, "", textOf(n["uid"])}
			found[f] = want[f]
		}
	}
	for i, v := range values {
		for _, n := range blocks[fmt.Sprint("q", i)] {
			f := fact{textOf(n["uid"]), predicate, "", v}
			found[f] = want[f]
		}
	}
	if err := found.differ(want); err != nil {
		return fmt.Errorf("the index: %w", err)
	}
	return nil
}

// compareSite compares all data of a site with its model.
func (l *life) compareSite(s *site) error {
	m := l.modelOf(s)
	indexes, err := l.indexesOf(s)
	if err != nil {
		return err
	}
	for _, p := range slices.Sorted(maps.Keys(m.definitions)) {
		if err := l.compare(l.as(s, root), s, m, p, len(indexes[p]) > 0); err != nil {
			return err
		}
	}
	for _, p := range slices.AppendSeq([]string{anyPredicate, parallelPredicate}, maps.Keys(firstDefinitions)) {
		_, exists := indexes[p]
		if _, want := m.definitions[p]; exists != want {
			return fmt.Errorf("predicate %s exists: %v, want %v", p, exists, want)
		}
	}
	return errors.Join(l.compareHomes(s), l.comparePermissions(s, m))
}

// comparePermissions checks the users, rules and namespaces of a site.
func (l *life) comparePermissions(s *site, m *model) error {
	if !s.hasAccessControl {
		return nil
	}
	p := l.permissions[s]
	blocks, _, err := l.ask(l.as(s, root), s, "{ q(func: has(dgraph.xid)) { uid label dgraph.xid } }")
	if err != nil {
		return err
	}
	for _, n := range blocks["q"] {
		if n["label"] != nil {
			return fmt.Errorf("the user or group %v is also a graph node of the data", n)
		}
	}
	if p.hasUser {
		want := m.facts.of(labelPredicate)
		maps.DeleteFunc(want, func(f fact, _ string) bool { return p.visible != "" && f.value != p.visible })
		got, err := l.read(l.as(s, user{name: "rita"}), s, labelPredicate, m.definitions[labelPredicate])
		if err := errors.Join(err, got.differ(want)); err != nil {
			return fmt.Errorf("as a user with the rule %q: %w", p.visible, err)
		}
	}
	for namespace, value := range p.tenants {
		blocks, _, err := l.ask(l.as(s, user{root.name, namespace}), s, "{ q(func: has(a)) { a } }")
		if err != nil || len(blocks["q"]) != 1 || blocks["q"][0]["a"] != value {
			return fmt.Errorf("namespace %d has %v, want %s: %w", namespace, blocks, value, err)
		}
	}
	return nil
}

// check compares all sites with their models. A single site must agree at once; several may need time for their exchange.
func (l *life) check() error {
	if l.drift != nil {
		return nil
	}
	for _, s := range l.sites {
		var err error
		if len(l.sites) == 1 {
			err = l.compareSite(s)
		} else {
			err = await.Poll("equal data", func() error { return l.compareSite(s) })
		}
		if err != nil {
			return fmt.Errorf("site %s: %w", s.name(), err)
		}
	}
	return nil
}

// comparePast compares a site as of a moment with the model of that time, for the predicates that have not changed since.
func (l *life) comparePast(at moment) error {
	ctx := metadata.AppendToOutgoingContext(l.as(at.site, root), "as-of", fmt.Sprint(at.ts))
	for p := range at.model.definitions {
		if l.redefined[p] > at.step {
			continue
		}
		if err := l.compare(ctx, at.site, at.model, p, len(at.indexes[p]) > 0 && l.reindexed[p] < at.step); err != nil {
			return fmt.Errorf("as of step %d: %w", at.step, err)
		}
	}
	return l.comparePastOfUser(at)
}

// comparePastOfUser checks that the past shows a user with a rule no graph node that the rule hides now. The site may refuse the query.
func (l *life) comparePastOfUser(at moment) error {
	visible := l.permissions[at.site].visible
	if visible == "" {
		return nil
	}
	ctx := metadata.AppendToOutgoingContext(l.as(at.site, user{name: "rita"}), "as-of", fmt.Sprint(at.ts))
	got, err := l.read(ctx, at.site, labelPredicate, definition{typ: "string"})
	if c := fault.ClassOf(fault.FromGRPC(err)); err != nil && c != fault.Invalid && c != fault.Denied {
		return err
	}
	for f := range got {
		// A label changes only when its graph node is deleted, which is then judged by its values of then.
		if f.uid != l.modelOf(at.site).find(visible) && f.uid != at.model.find(visible) {
			return fmt.Errorf("as of step %d, a user with the rule %q sees %v", at.step, visible, f)
		}
	}
	return nil
}

// compareStream applies the whole change stream of a site to no data, and compares the result with the model.
func (l *life) compareStream(s *site) error {
	var got facts
	var forms streamedForms
	err := l.call(func() error {
		got, forms = facts{}, streamedForms{}
		in, err := pb.NewChangeStreamClient(s.client()).Follow(l.as(s, root), &pb.FollowRequest{After: 1, Once: true, Pieces: true})
		for err == nil {
			var t *pb.Transaction
			if t, err = wire.ReceiveTransaction(in.Recv); err == nil {
				forms.apply(t)
				err = got.apply(t)
			}
		}
		if errors.Is(err, io.EOF) {
			return nil
		}
		return err
	})
	if err != nil {
		return fmt.Errorf("the change stream: %w", err)
	}
	m := l.modelOf(s)
	for p, d := range m.definitions {
		streamed := got.of(p)
		if isOfCypher(p) {
			streamed = forms.facts().of(p)
		} else if !d.isPlain() && d.typ != "uid" { // the stream has other texts for these types
			continue
		}
		if err := streamed.differ(m.facts.of(p)); err != nil {
			return fmt.Errorf("the change stream: %w", err)
		}
	}
	return nil
}

// apply applies a transaction of the change stream.
func (fs facts) apply(t *pb.Transaction) error {
	for _, c := range t.Changes {
		if _, isMerge := schema.MergedPredicate(c.Predicate); isMerge || c.Predicate == schema.SiteState {
			return fmt.Errorf("it contains the internal predicate %s", c.Predicate)
		}
		if c.Before != nil {
			delete(fs, fact{graph.UID(c.Uid).String(), c.Predicate, c.Lang, c.Before.Text})
		}
	}
	for _, c := range t.Changes {
		if c.After != nil {
			facet := ""
			for _, f := range c.After.Facets {
				facet = f.Text
			}
			fs[fact{graph.UID(c.Uid).String(), c.Predicate, c.Lang, c.After.Text}] = facet
		}
	}
	for _, c := range t.Schema {
		if c.Predicate != "" && c.Definition == "" {
			fs.remove("", c.Predicate)
		}
	}
	return nil
}
