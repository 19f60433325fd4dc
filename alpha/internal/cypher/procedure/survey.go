package procedure

import (
	"slices"
	"strings"

	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
)

// survey describes the labels and types of a graph, from a sample of the nodes with each label.
type survey struct {
	g      *store.Graph
	config value.Value
	labels []*labelSample
	// properties contains those of each type of relationships.
	properties map[string]propertyTypes
}

// propertyTypes contains the name that APOC has for the type of the first value of each key.
type propertyTypes map[string]string

type labelSample struct {
	name           string
	count, sampled int64
	properties     propertyTypes
	links          map[string]*linkSample // by type
}

// linkSample describes the relationships of one type that start at the sampled nodes of a label.
type linkSample struct {
	count, starts int64
	ends          map[string]bool // labels
}

const (
	defaultSample = 1000 // nodes of each label
	surveyNodes   = 100  // nodes that are read together
	surveyLinks   = 100  // relationships of each node and type whose properties and ends are read
)

// newSurvey reads the graph. config may have sample, which is -1 for all nodes, and lists such as includeLabels or excludeRels.
func newSurvey(g *store.Graph, config value.Value) (*survey, error) {
	s, limit := &survey{g: g, config: config, properties: map[string]propertyTypes{}}, defaultSample
	if v, _ := config.Get("sample"); v.Kind() == value.Int && v.Int() < 0 {
		limit = -1
	} else if v.Kind() == value.Int {
		limit = max(limit, int(v.Int()))
	}
	labels, err := g.Labels()
	for i := 0; i < len(labels) && err == nil; i++ {
		if s.includes("Labels", labels[i]) {
			err = s.addLabel(labels[i], limit)
		}
	}
	return s, err
}

// includes reports whether the configuration selects a name. noun is Labels or Rels.
func (s *survey) includes(noun, name string) bool {
	included, _ := s.config.Get("include" + noun)
	excluded, _ := s.config.Get("exclude" + noun)
	isName := func(v value.Value) bool { return v.Str() == name }
	return (len(included.List()) == 0 || slices.ContainsFunc(included.List(), isName)) && !slices.ContainsFunc(excluded.List(), isName)
}

// sampleOf returns at most limit nodes at even distances, or all if limit is negative.
func sampleOf(nodes []graph.UID, limit int) []graph.UID {
	if limit < 0 || len(nodes) <= limit {
		return nodes
	}
	sample := make([]graph.UID, limit)
	for i := range sample {
		sample[i] = nodes[i*len(nodes)/limit]
	}
	return sample
}

func (s *survey) addLabel(name string, limit int) error {
	defer s.g.Meter.ReturnTo(s.g.Meter.Mark())
	set, err := s.g.WithLabel([]string{name}, 0)
	if err == nil {
		err = s.g.Meter.Borrow(8 * set.Len())
	}
	if err != nil || set.IsEmpty() {
		return err
	}
	sample := sampleOf(set.Slice(), limit)
	l := &labelSample{
		name: name, count: int64(set.Len()), sampled: int64(len(sample)), properties: propertyTypes{}, links: map[string]*linkSample{},
	}
	s.labels = append(s.labels, l)
	for nodes := range slices.Chunk(sample, surveyNodes) {
		if err := s.addNodes(l, nodes); err != nil {
			return err
		}
	}
	return nil
}

func (s *survey) addNodes(l *labelSample, nodes []graph.UID) error {
	defer s.g.Meter.ReturnTo(s.g.Meter.Mark())
	lists, err := s.g.Edges(nodes, &store.Relationships{Direction: syntax.Outgoing}, &store.Hints{})
	if err != nil {
		return err
	}
	var starts, relationships, ends []value.Value
	for row, u := range nodes {
		starts = append(starts, value.OfNode(u))
		for i := range lists {
			a := &lists[i]
			from, to := int(a.Offsets[row]), int(a.Offsets[row+1])
			if from == to || !s.includes("Rels", a.Type) {
				continue
			}
			l.countLinks(a, to-from)
			for k := from; k < min(to, from+surveyLinks); k++ {
				relationships, ends = append(relationships, relationshipIn(a, u, k)), append(ends, value.OfNode(a.Targets[k]))
			}
		}
	}
	resolved, err := s.g.Present(store.Everything&^store.Nested, starts, relationships)
	if err != nil {
		return err
	}
	labeled, err := s.g.Present(store.NodeLabels, ends)
	if err != nil {
		return err
	}
	for _, node := range resolved[0] {
		l.properties.add(node)
	}
	for i, r := range resolved[1] {
		if s.properties[r.Type()] == nil {
			s.properties[r.Type()] = propertyTypes{}
		}
		s.properties[r.Type()].add(r)
		for _, end := range labeled[0][i].Labels() {
			if s.includes("Labels", end) {
				l.links[r.Type()].ends[end] = true
			}
		}
	}
	return nil
}

// countLinks counts the n relationships that one node has in an adjacency.
func (l *labelSample) countLinks(a *store.Adjacency, n int) {
	link := l.links[a.Type]
	if link == nil {
		link = &linkSample{ends: map[string]bool{}}
		l.links[a.Type] = link
	}
	if a.Further == nil || link.starts == 0 {
		link.starts++
	}
	link.count += int64(n)
}

func (p propertyTypes) add(element value.Value) {
	keys, values := element.Properties().Entries()
	for i, key := range keys {
		if p[key] == "" {
			p[strings.Clone(key)] = function.APOCType(values[i].Kind())
		}
	}
}
