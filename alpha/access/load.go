package access

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/storedname"
	"dragg/protos/pb"
	"dragg/query/task"
	"dragg/schema"
)

// account is a user with its stored password hash.
type account struct {
	user     *User
	password types.Value
}

// loader reads a user with its groups and permissions from a snapshot.
type loader struct {
	ctx    context.Context // a loader lives no longer than the call that made it
	runner task.Runner
	readTs graph.Timestamp
	ns     graph.Namespace
	state  *pb.Access
}

// load returns the user called name, or nil if it does not exist or has no password.
func (l *loader) load(name string) (*account, error) {
	uids, err := l.find(name)
	if err != nil || len(uids) != 1 {
		return nil, err
	}
	res, err := l.runner.Run(l.ctx, l.readTs, []task.Task{
		{Kind: task.Values, Predicate: l.name(schema.UserPassword), Frontier: uids, Func: task.Func{Name: task.PasswordHash}},
		{Kind: task.Edges, Predicate: l.name(schema.UserGroup), Frontier: uids},
	})
	if err != nil || len(res[0].Values) == 0 {
		return nil, err
	}
	a := &account{password: res[0].Values[0]}
	u := User{Name: name, Namespace: l.ns, uid: uids[0], passwordDigest: digestOf(a.password)}
	permissions, err := l.assignGroups(&u, slices.Clone(res[1].Targets))
	if err != nil {
		return nil, err
	}
	a.user, err = l.newUser(u, permissions)
	return a, err
}

// newUser returns u with the given permissions on predicates, and the rules and limits of its groups.
func (l *loader) newUser(u User, permissions map[string]Permission) (_ *User, err error) {
	u.Limits = limitsFor(l.state, l.ns, u.Groups)
	if !slices.Contains(u.Groups, Guardians) {
		if u.nodes, err = nodeRulesFor(l.state, l.ns, u.Name, u.Groups); err != nil {
			return nil, err
		}
	}
	return newUser(u, permissions), nil
}

// loadProgram returns a user for a program, with the permissions of the named groups. It ignores groups that do not exist.
func (l *loader) loadProgram(name string, groups []string) (*account, error) {
	var uids []graph.UID
	for _, group := range groups {
		found, err := l.find(group)
		if err != nil {
			return nil, err
		}
		uids = append(uids, found...)
	}
	slices.Sort(uids)
	u := User{Name: name, Namespace: l.ns}
	permissions, err := l.assignGroups(&u, slices.Compact(uids))
	if err != nil {
		return nil, err
	}
	user, err := l.newUser(u, permissions)
	return &account{user: user}, err
}

// find returns the graph node of the user or group called name, or none.
func (l *loader) find(name string) ([]graph.UID, error) {
	found, err := l.runner.Run(l.ctx, l.readTs, []task.Task{{
		Kind: task.Match, Root: true, Predicate: l.name(schema.UserName), Func: task.Func{Name: task.Eq, Args: []string{name}},
	}})
	if err != nil {
		return nil, err
	}
	return found[0].Set.AppendTo(nil), nil
}

// digestOf returns a short digest of a stored password.
func digestOf(v types.Value) string {
	sum := sha256.Sum256([]byte(v.Str()))
	return hex.EncodeToString(sum[:8])
}

func (l *loader) name(predicate string) graph.Predicate {
	return graph.Predicate{Namespace: l.ns, Name: predicate}
}

// assignGroups sets the groups of u to the groups with the given uids. It returns all permissions of these groups.
func (l *loader) assignGroups(u *User, uids []graph.UID) (map[string]Permission, error) {
	if len(uids) == 0 {
		return nil, nil
	}
	res, err := l.runner.Run(l.ctx, l.readTs, []task.Task{
		{Kind: task.Values, Predicate: l.name(schema.UserName), Frontier: uids},
		{Kind: task.Edges, Predicate: l.name(schema.GroupRule), Frontier: uids},
	})
	if err != nil {
		return nil, err
	}
	type group struct {
		name string
		uid  graph.UID
	}
	var groups []group
	var nodes []graph.UID
	for i, uid := range uids {
		names := res[0].Values[res[0].Offsets[i]:res[0].Offsets[i+1]]
		if len(names) == 0 { // the group was deleted
			continue
		}
		groups = append(groups, group{names[0].Str(), uid})
		nodes = append(nodes, res[1].Targets[res[1].Offsets[i]:res[1].Offsets[i+1]]...)
	}
	slices.SortFunc(groups, func(a, b group) int {
		if a.name < b.name {
			return -1
		}
		return 1
	})
	for _, g := range groups {
		u.Groups, u.groupUIDs = append(u.Groups, g.name), append(u.groupUIDs, g.uid)
	}
	slices.Sort(nodes)
	return l.permissions(slices.Compact(nodes))
}

// permissions returns the permissions in the given permission nodes, by predicate. It ignores invalid ones.
func (l *loader) permissions(uids []graph.UID) (map[string]Permission, error) {
	if len(uids) == 0 {
		return nil, nil
	}
	res, err := l.runner.Run(l.ctx, l.readTs, []task.Task{
		{Kind: task.Values, Predicate: l.name(schema.RulePredicate), Frontier: uids},
		{Kind: task.Values, Predicate: l.name(schema.RulePermission), Frontier: uids},
	})
	if err != nil {
		return nil, err
	}
	out := map[string]Permission{}
	for i := range uids {
		names := res[0].Values[res[0].Offsets[i]:res[0].Offsets[i+1]]
		given := res[1].Values[res[1].Offsets[i]:res[1].Offsets[i+1]]
		if len(names) == 0 || len(given) == 0 {
			continue
		}
		if p := given[0].Int(); p >= 0 && p <= int64(every) {
			out[permittedName(names[0].Str())] |= Permission(p)
		}
	}
	return out, nil
}

// permittedName returns the stored name for the predicate of a permission. A tilde in front stands for its reverse edges.
func permittedName(name string) string {
	if forward, ok := strings.CutPrefix(name, "~"); ok {
		return "~" + storedname.Resolve(forward)
	}
	return storedname.Resolve(name)
}
