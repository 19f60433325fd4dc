// Package topology reads and checks the list of sites. A site is a cluster that exchanges its changes with other clusters.
package topology

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"regexp"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"
	"gopkg.in/yaml.v3"

	"dragg/graph"
	"dragg/internal/kafkanet"
	"dragg/internal/storedname"
	"dragg/protos/pb"
	"dragg/schema"
)

// Document is the form in which people write a topology, as YAML or JSON.
type Document struct {
	Sites []Site `json:"sites" yaml:"sites"`
	// Links lists the pairs of sites that exchange changes directly. The default is every pair.
	Links []Link `json:"links,omitempty" yaml:"links,omitempty"`
	// Shape is a shorter form of Links: "mesh" for every pair, or "star" for the first site with each other one.
	Shape string `json:"topology,omitempty" yaml:"topology,omitempty"`
	// Home is the only site whose clients can write. Homes contains the only site whose clients can write a predicate, by
	// predicate.
	Home  string            `json:"home,omitempty" yaml:"home,omitempty"`
	Homes map[string]string `json:"homes,omitempty" yaml:"homes,omitempty"`
	// Stay lists predicates whose data never leaves its site.
	Stay []string `json:"stay,omitempty" yaml:"stay,omitempty"`
	// Resolvers contains, for each predicate, the host:port of the service that decides its conflicts.
	Resolvers map[string]string `json:"resolvers,omitempty" yaml:"resolvers,omitempty"`
	// Dropping lists the predicates that all sites are dropping.
	Dropping []string `json:"dropping,omitempty" yaml:"dropping,omitempty"`
}

// Site is a site in a Document.
type Site struct {
	ID      uint32   `json:"id" yaml:"id"`
	Name    string   `json:"name" yaml:"name"`
	Address []string `json:"address" yaml:"address,flow"` // addresses of some of its Alphas, for other sites
	// Leaving is set until the others have all changes of a site that is being removed.
	Leaving bool `json:"leaving,omitempty" yaml:"leaving,omitempty"`
	Removed bool `json:"removed,omitempty" yaml:"removed,omitempty"`
}

// Link is a pair of names of sites.
type Link [2]string

// MarshalYAML returns the link as a list on one line.
func (l Link) MarshalYAML() (any, error) {
	return &yaml.Node{Kind: yaml.SequenceNode, Style: yaml.FlowStyle, Content: []*yaml.Node{
		{Kind: yaml.ScalarNode, Value: l[0]}, {Kind: yaml.ScalarNode, Value: l[1]},
	}}, nil
}

var siteName = regexp.MustCompile(`^[a-z0-9][a-z0-9.-]{0,62}$`)

// Parse parses a Document in YAML or JSON, and checks it.
func Parse(text []byte) (*pb.Topology, error) {
	var d Document
	in := yaml.NewDecoder(bytes.NewReader(text))
	in.KnownFields(true)
	if err := in.Decode(&d); err != nil {
		if errors.Is(err, io.EOF) {
			err = errors.New("the file is empty")
		}
		return nil, err
	}
	return d.Convert()
}

// Convert checks the document and converts it.
func (d *Document) Convert() (*pb.Topology, error) {
	if len(d.Sites) < 2 {
		return nil, fmt.Errorf("%d sites: a topology has at least two", len(d.Sites))
	}
	t := &pb.Topology{Stay: storedNames(d.Stay), Dropping: storedNames(d.Dropping)}
	for _, s := range d.Sites {
		switch {
		case s.ID == 0 || s.ID > uint32(graph.MaxSite):
			return nil, fmt.Errorf("site %q: the id must be a number from 1 to %d", s.Name, graph.MaxSite)
		case !siteName.MatchString(s.Name):
			return nil, fmt.Errorf("site %d: the name %q must have 1 to 63 lower-case letters, digits, dots and hyphens", s.ID, s.Name)
		case !s.Removed && !findName(t, s.Name).GetRemoved() && findName(t, s.Name) != nil:
			return nil, fmt.Errorf("two sites are called %s", s.Name)
		case Find(t, graph.SiteID(s.ID)) != nil:
			return nil, fmt.Errorf("two sites have the id %d", s.ID)
		case len(s.Address) == 0 && !s.Removed:
			return nil, fmt.Errorf("site %s has no address: specify host:port of its Alphas for other nodes, such as 10.0.0.5:7080", s.Name)
		}
		for _, a := range s.Address {
			if err := checkAddress(a); err != nil {
				return nil, fmt.Errorf("site %s: %w", s.Name, err)
			}
			for _, other := range t.Sites {
				if !s.Removed && !other.Removed && slices.Contains(other.Addresses, a) {
					return nil, fmt.Errorf("sites %s and %s have the same address %s", other.Name, s.Name, a)
				}
			}
		}
		t.Sites = append(t.Sites, &pb.Site{Id: s.ID, Name: s.Name, Addresses: s.Address, Removed: s.Removed, Leaving: s.Leaving})
	}
	find := func(name string) (uint32, error) {
		if s := findName(t, name); s != nil {
			return s.Id, nil
		}
		var names []string
		for _, s := range t.Sites {
			names = append(names, s.Name)
		}
		return 0, fmt.Errorf("there is no site %q; the sites are %s", name, strings.Join(names, ", "))
	}
	var err error
	if d.Home != "" {
		if t.Home, err = find(d.Home); err != nil {
			return nil, fmt.Errorf("home: %w", err)
		}
	}
	for _, p := range slices.Sorted(maps.Keys(d.Homes)) {
		id, err := find(d.Homes[p])
		if err != nil {
			return nil, fmt.Errorf("home of %s: %w", p, err)
		}
		if t.Homes == nil {
			t.Homes = map[string]uint32{}
		}
		t.Homes[p] = id
	}
	if t.Homes, err = withStoredKeys(t.Homes); err != nil {
		return nil, fmt.Errorf("homes: %w", err)
	}
	if t.Resolvers, err = withStoredKeys(d.Resolvers); err != nil {
		return nil, fmt.Errorf("resolvers: %w", err)
	}
	for _, p := range slices.Concat(d.Stay, d.Dropping) {
		if schema.IsReserved(p) {
			return nil, fmt.Errorf("%s is a predicate of the system%s", p, storedname.Hint(p))
		}
	}
	for p, address := range d.Resolvers {
		if _, _, err := net.SplitHostPort(address); err != nil {
			return nil, fmt.Errorf("resolver of %s: the address %q must be host:port", p, address)
		}
	}
	if err := d.addLinks(t, find); err != nil {
		return nil, err
	}
	slices.SortFunc(t.Sites, func(a, b *pb.Site) int { return int(a.Id) - int(b.Id) })
	return t, check(t)
}

// storedNames returns the stored form of each name.
func storedNames(names []string) (stored []string) {
	for _, name := range names {
		stored = append(stored, storedname.Resolve(name))
	}
	return stored
}

// withStoredKeys returns a copy of a map by predicate, with the stored form of each name.
func withStoredKeys[V any](byName map[string]V) (map[string]V, error) {
	out := maps.Clone(byName)
	for name, v := range byName {
		if stored := storedname.Resolve(name); stored != name {
			if _, exists := byName[stored]; exists {
				return nil, fmt.Errorf("the topology lists %s twice, also as %q: remove one entry", stored, name)
			}
			delete(out, name)
			out[stored] = v
		}
	}
	return out, nil
}

// checkAddress returns an error unless an address is host:port, or a topic of Kafka.
func checkAddress(a string) error {
	if strings.HasPrefix(a, kafkanet.Scheme) {
		return kafkanet.CheckAddress(a)
	}
	if _, _, err := net.SplitHostPort(a); err != nil {
		return fmt.Errorf("the address %q must be host:port", a)
	}
	return nil
}

// findName returns the site with the given name, or nil. A removed site is only found if no other one has the name.
func findName(t *pb.Topology, name string) (found *pb.Site) {
	for _, s := range t.Sites {
		if s.Name == name && (found == nil || found.Removed) {
			found = s
		}
	}
	return found
}

// stays reports whether a site is neither removed nor being removed.
func stays(s *pb.Site) bool { return s != nil && !s.Removed && !s.Leaving }

// check returns an error if a predicate has a home that takes no writes, or if some sites could not receive all changes.
func check(t *pb.Topology) error {
	const format = "home%s: site %s is removed or is leaving, so it takes no writes: choose another home"
	if t.Home != 0 && !stays(Find(t, graph.SiteID(t.Home))) {
		return fmt.Errorf(format, "", Find(t, graph.SiteID(t.Home)).GetName())
	}
	for _, p := range slices.Sorted(maps.Keys(t.Homes)) {
		if s := Find(t, graph.SiteID(t.Homes[p])); !stays(s) {
			return fmt.Errorf(format, " of "+p, s.GetName())
		}
	}
	return checkConnected(t)
}

func (d *Document) addLinks(t *pb.Topology, find func(string) (uint32, error)) error {
	switch {
	case d.Shape != "" && len(d.Links) > 0:
		return errors.New("specify either topology or links")
	case d.Shape == "star":
		for _, s := range t.Sites[1:] {
			t.Links = append(t.Links, &pb.SiteLink{A: t.Sites[0].Id, B: s.Id})
		}
	case d.Shape != "" && d.Shape != "mesh":
		return fmt.Errorf("topology %q: use mesh or star, or list the links", d.Shape)
	}
	for _, l := range d.Links {
		a, err := find(l[0])
		if err != nil {
			return fmt.Errorf("links: %w", err)
		}
		b, err := find(l[1])
		if err != nil {
			return fmt.Errorf("links: %w", err)
		}
		if a == b {
			return fmt.Errorf("links: %s is linked to itself", l[0])
		}
		if Find(t, graph.SiteID(a)).Removed || Find(t, graph.SiteID(b)).Removed {
			continue
		}
		t.Links = append(t.Links, &pb.SiteLink{A: a, B: b})
	}
	return nil
}

// checkConnected returns an error unless every site can receive the changes of all others. The sites that stay must be connected without
// those that are leaving.
func checkConnected(t *pb.Topology) error {
	first := slices.IndexFunc(t.Sites, stays)
	if first < 0 {
		return errors.New("every site is removed")
	}
	if s := findUnconnected(t, t.Sites[first]); s != nil {
		return fmt.Errorf("site %s is not connected to %s, directly or through others that stay: add a link", s.Name, t.Sites[first].Name)
	}
	return nil
}

// findUnconnected returns a site that cannot receive the changes of the site from, or nil if there is none.
func findUnconnected(t *pb.Topology, from *pb.Site) *pb.Site {
	reached := []*pb.Site{from}
	for i := 0; i < len(reached); i++ {
		if reached[i].Leaving {
			continue
		}
		for _, s := range Neighbors(t, graph.SiteID(reached[i].Id)) {
			if !slices.Contains(reached, s) {
				reached = append(reached, s)
			}
		}
	}
	for _, s := range t.Sites {
		if !s.Removed && !slices.Contains(reached, s) {
			return s
		}
	}
	return nil
}

// Reconnect links the sites that are not connected to the first site that stays, and reports whether there were any. They arise
// if KeepSites combines two topologies: the newer one has no links for a site that it lacks, or links only to a removed site.
func Reconnect(t *pb.Topology) (changed bool) {
	first := slices.IndexFunc(t.Sites, stays)
	if first < 0 {
		return false
	}
	for s := findUnconnected(t, t.Sites[first]); s != nil; s = findUnconnected(t, t.Sites[first]) {
		t.Links, changed = append(t.Links, &pb.SiteLink{A: t.Sites[first].Id, B: s.Id}), true
	}
	return changed
}

// NewDocument returns the document of a topology.
func NewDocument(t *pb.Topology) *Document {
	name := func(id uint32) string { return Find(t, graph.SiteID(id)).GetName() }
	d := &Document{Stay: t.Stay, Resolvers: t.Resolvers, Dropping: t.Dropping, Home: name(t.Home)}
	for _, s := range t.Sites {
		d.Sites = append(d.Sites, Site{ID: s.Id, Name: s.Name, Address: s.Addresses, Removed: s.Removed, Leaving: s.Leaving})
	}
	for _, l := range t.Links {
		if Find(t, graph.SiteID(l.A)).GetRemoved() || Find(t, graph.SiteID(l.B)).GetRemoved() {
			continue
		}
		d.Links = append(d.Links, Link{name(l.A), name(l.B)})
	}
	for p, id := range t.Homes {
		if d.Homes == nil {
			d.Homes = map[string]string{}
		}
		d.Homes[p] = name(id)
	}
	return d
}

// Find returns the site with the given id, or nil.
func Find(t *pb.Topology, id graph.SiteID) *pb.Site {
	for _, s := range t.GetSites() {
		if s.Id == uint32(id) {
			return s
		}
	}
	return nil
}

// Neighbors returns the sites with which a site exchanges changes directly. A site that was removed has none.
func Neighbors(t *pb.Topology, id graph.SiteID) (out []*pb.Site) {
	if own := Find(t, id); own == nil || own.Removed {
		return nil
	}
	for _, s := range t.Sites {
		if s.Id == uint32(id) || s.Removed {
			continue
		}
		if len(t.Links) == 0 || slices.ContainsFunc(t.Links, func(l *pb.SiteLink) bool {
			return l.A == uint32(id) && l.B == s.Id || l.B == uint32(id) && l.A == s.Id
		}) {
			out = append(out, s)
		}
	}
	return out
}

// HomeOf returns the only site whose clients can write a predicate, or nil if all can. The home of a name applies to its use as a
// key and as a type of relationships.
func HomeOf(t *pb.Topology, predicate string) *pb.Site {
	id := cmp.Or(t.GetHomes()[predicate], t.GetHomes()[storedname.Base(predicate)], t.GetHome())
	return Find(t, graph.SiteID(id))
}

// Majority returns the smallest number that is more than half of the sites that take writes.
func Majority(t *pb.Topology) int {
	sites := 0
	for _, s := range t.Sites {
		if stays(s) {
			sites++
		}
	}
	return sites/2 + 1
}

// NeedsLease reports whether a site is a home that the others can replace. This takes the votes of a majority of the sites, and only
// neighbors vote. So one of two sites needs no lease.
func NeedsLease(t *pb.Topology, id graph.SiteID) bool {
	isHome := t.Home == uint32(id)
	for _, home := range t.Homes {
		isHome = isHome || home == uint32(id)
	}
	return isHome && len(slices.DeleteFunc(Neighbors(t, id), func(s *pb.Site) bool { return !stays(s) })) >= Majority(t)
}

// Prepare prepares the topology next to replace old. It adds the removed sites, which people need not list. It returns an error if
// another site is missing, or if a removed one is to return.
func Prepare(old, next *pb.Topology) error {
	for _, s := range old.GetSites() {
		n := Find(next, graph.SiteID(s.Id))
		switch {
		case n == nil && !s.Removed:
			return fmt.Errorf("site %s (id %d) is missing: keep it, and remove it with dragg site remove %s if you no longer need it",
				s.Name, s.Id, s.Name)
		case s.Removed && n != nil && !n.Removed:
			return fmt.Errorf("site %d was removed: a cluster that joins again needs an empty directory and a new id", s.Id)
		}
	}
	KeepSites(old, next)
	return check(next)
}

// NextVersion returns the version of a topology that replaces old, which may be nil.
func NextVersion(old *pb.Topology) uint64 {
	return max(uint64(time.Now().UnixMicro()), old.GetVersion()+1)
}

// KeepSites adds to next the sites that only old has, and keeps the removals of old. It reports whether it has changed next. Two
// topologies that were applied at the same time at different sites may each have a site that the other one lacks.
func KeepSites(old, next *pb.Topology) (changed bool) {
	for _, s := range old.GetSites() {
		n := Find(next, graph.SiteID(s.Id))
		if n == nil {
			n = proto.CloneOf(s)
			next.Sites = append(next.Sites, n)
			changed = true
		}
		leaving, removed := (n.Leaving || s.Leaving) && !n.Removed && !s.Removed, n.Removed || s.Removed
		changed = changed || leaving != n.Leaving || removed != n.Removed
		n.Leaving, n.Removed = leaving, removed
	}
	slices.SortFunc(next.Sites, func(a, b *pb.Site) int { return int(a.Id) - int(b.Id) })
	return changed
}

// Remove removes the site with the given name from a document. If the site is not lost, it first passes on its changes. The site heir
// becomes the home of its predicates. If heir is the removed site itself, the first remaining site becomes their home.
func (d *Document) Remove(name, heir string, lost bool) error {
	i := slices.IndexFunc(d.Sites, func(s Site) bool { return s.Name == name && !s.Removed })
	if i < 0 {
		return fmt.Errorf("there is no site %s; dragg site status lists them", name)
	}
	d.Sites[i].Removed, d.Sites[i].Leaving = lost, !lost
	if heir == name {
		next := slices.IndexFunc(d.Sites, func(s Site) bool { return !s.Removed && !s.Leaving })
		if next < 0 {
			return fmt.Errorf("site %s is the last one", name)
		}
		heir = d.Sites[next].Name
	}
	if d.Home == name {
		d.Home = heir
	}
	for p, home := range d.Homes {
		if home == name {
			d.Homes[p] = heir
		}
	}
	return nil
}

// Follower returns the name of the follower for which a cluster keeps the history that a site may still need.
func Follower(s *pb.Site) string { return fmt.Sprintf("site-%d", s.Id) }

// Differences describes, in one line each, what changes if next replaces old, which may be nil.
func Differences(old, next *pb.Topology) (out []string) {
	add := func(format string, args ...any) { out = append(out, fmt.Sprintf(format, args...)) }
	name := func(t *pb.Topology, id uint32) string { return Find(t, graph.SiteID(id)).GetName() }
	for _, s := range next.Sites {
		o := Find(old, graph.SiteID(s.Id))
		switch {
		case o == nil:
			add("add site %s (id %d) at %s", s.Name, s.Id, strings.Join(s.Addresses, ", "))
			continue
		case s.Removed && !o.Removed:
			add("remove site %s for good", s.Name)
			continue
		case s.Leaving && !o.Leaving:
			add("site %s takes no more writes, and is removed when the others have its changes", s.Name)
		}
		if s.Name != o.Name {
			add("rename site %s to %s", o.Name, s.Name)
		}
		if !slices.Equal(s.Addresses, o.Addresses) {
			add("site %s is at %s instead of %s", s.Name, strings.Join(s.Addresses, ", "), strings.Join(o.Addresses, ", "))
		}
	}
	linked := func(t *pb.Topology, a, b *pb.Site) bool {
		return slices.ContainsFunc(Neighbors(t, graph.SiteID(a.Id)), func(n *pb.Site) bool { return n.Id == b.Id })
	}
	for i, a := range next.Sites {
		for _, b := range next.Sites[i+1:] {
			switch was, is := linked(old, a, b), linked(next, a, b); {
			case is && !was:
				add("link %s with %s", a.Name, b.Name)
			case was && !is && !a.Removed && !b.Removed:
				add("unlink %s from %s", a.Name, b.Name)
			}
		}
	}
	if old.GetHome() != next.Home {
		if next.Home == 0 {
			add("all sites take writes, not only %s", name(old, old.GetHome()))
		} else {
			add("only %s takes writes", name(next, next.Home))
		}
	}
	for _, p := range sortedKeys(old.GetHomes(), next.Homes) {
		switch was, is := old.GetHomes()[p], next.Homes[p]; {
		case was != is && is == 0:
			add("predicate %s no longer has a home of its own", p)
		case was != is:
			add("only %s takes writes of predicate %s", name(next, is), p)
		}
	}
	for _, p := range sortedKeys(old.GetResolvers(), next.Resolvers) {
		switch was, is := old.GetResolvers()[p], next.Resolvers[p]; {
		case was != is && is == "":
			add("the later write wins conflicts of predicate %s", p)
		case was != is:
			add("the service at %s decides conflicts of predicate %s", is, p)
		}
	}
	for _, p := range next.Dropping {
		if !slices.Contains(old.GetDropping(), p) {
			add("drop predicate %s with its data at all sites", p)
		}
	}
	for _, p := range next.Stay {
		if !slices.Contains(old.GetStay(), p) {
			add("the data of predicate %s stays at its site", p)
		}
	}
	for _, p := range old.GetStay() {
		if !slices.Contains(next.Stay, p) {
			add("new data of predicate %s goes to all sites", p)
		}
	}
	return out
}

// sortedKeys returns the keys of both maps.
func sortedKeys[V any](a, b map[string]V) []string {
	return slices.Compact(slices.Sorted(func(yield func(string) bool) {
		for _, m := range []map[string]V{a, b} {
			for k := range m {
				if !yield(k) {
					return
				}
			}
		}
	}))
}
