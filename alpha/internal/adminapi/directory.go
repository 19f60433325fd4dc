package adminapi

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/internal/fault"
	"dragg/schema"
)

// directory contains the users and groups that the sender of a request may see. Resolvers add their changes to set and del.
type directory struct {
	*call
	user    *access.User // the sender of the request
	startTs uint64
	hash    string
	users   []*userNode
	groups  []*groupNode

	set, del []*api.NQuad
}

type userNode struct {
	UID, Name string
	Groups    []struct{ Name string }
}

type groupNode struct {
	UID, Name string
	Rules     []ruleNode
	Users     []struct{ Name string }
}

type ruleNode struct {
	UID, Predicate string
	Permission     int64
}

const directoryQuery = `{
	users(func: type(dgraph.type.User)) { uid name: dgraph.xid groups: dgraph.user.group { name: dgraph.xid } }
	groups(func: type(dgraph.type.Group)) {
		uid name: dgraph.xid users: ~dgraph.user.group { name: dgraph.xid }
		rules: dgraph.acl.rule { uid predicate: dgraph.rule.predicate permission: dgraph.rule.permission }
	}
}`

// maxAttempts is the maximum number of attempts of an operation whose transaction conflicts with others.
const maxAttempts = 10

// execute runs a resolver in a transaction. If the transaction conflicts with another one, it runs the resolver again in a new
// transaction.
func (d *directory) execute(resolver func(arguments) (any, error), args arguments) (value any, err error) {
	for range maxAttempts {
		if err = d.load(); err != nil {
			return nil, err
		}
		if value, err = resolver(args); err != nil || len(d.set)+len(d.del) == 0 {
			return value, err
		}
		if err = d.commit(); err == nil {
			return value, nil
		}
		if c := fault.ClassOf(err); c != fault.Aborted && c != fault.Conflict {
			return nil, err
		}
	}
	return nil, err
}

// load reads the directory in a new transaction.
func (d *directory) load() error {
	*d = directory{call: d.call, user: d.user}
	identity := d.identity
	if !d.user.IsGuardian() {
		identity = access.SystemFor(identity, d.user.Namespace)
	}
	resp, err := d.Txns.Execute(d.ctx, identity, &api.Request{Query: directoryQuery}, txn.Options{})
	if err != nil {
		return err
	}
	var found struct {
		Users  []*userNode
		Groups []*groupNode
	}
	if err := json.Unmarshal(resp.Json, &found); err != nil {
		return err
	}
	found.Users = slices.DeleteFunc(found.Users, func(u *userNode) bool { return u.Name == "" }) // without a name, it is not a user
	d.startTs, d.hash, d.users, d.groups = resp.Txn.StartTs, resp.Txn.Hash, found.Users, found.Groups
	if !d.user.IsGuardian() {
		d.hideOthers()
	}
	return nil
}

// hideOthers removes everything except the sender and its groups.
func (d *directory) hideOthers() {
	isOther := func(u struct{ Name string }) bool { return u.Name != d.user.Name }
	d.users = slices.DeleteFunc(d.users, func(u *userNode) bool { return u.Name != d.user.Name })
	d.groups = slices.DeleteFunc(d.groups, func(g *groupNode) bool { return !slices.Contains(d.user.Groups, g.Name) })
	for _, g := range d.groups {
		g.Users = slices.DeleteFunc(g.Users, isOther)
	}
}

// commit writes the collected changes.
func (d *directory) commit() error {
	identity := d.identity
	if !d.user.IsGuardian() {
		identity = access.SystemFor(identity, d.user.Namespace) // the resolver has checked that the user may make the change
	}
	_, err := d.Txns.Execute(d.ctx, identity, &api.Request{
		StartTs: d.startTs, Hash: d.hash, CommitNow: true, Mutations: []*api.Mutation{{Set: d.set, Del: d.del}},
	}, txn.Options{})
	return err
}

func (d *directory) userCalled(name string) *userNode {
	if i := slices.IndexFunc(d.users, func(u *userNode) bool { return u.Name == name }); i >= 0 {
		return d.users[i]
	}
	return nil
}

func (d *directory) groupCalled(name string) *groupNode {
	if i := slices.IndexFunc(d.groups, func(g *groupNode) bool { return g.Name == name }); i >= 0 {
		return d.groups[i]
	}
	return nil
}

// userObject returns a user with its groups.
func (d *directory) userObject(u *userNode) object {
	if u == nil {
		return nil
	}
	return object{"name": u.Name, "groups": func(args arguments) any {
		out := []object{}
		for _, g := range u.Groups {
			if found := d.groupCalled(g.Name); found != nil {
				out = append(out, d.groupObject(found))
			}
		}
		return d.selectNested(out, args)
	}}
}

// groupObject returns a group with its users and permissions. The API calls permissions rules.
func (d *directory) groupObject(g *groupNode) object {
	if g == nil {
		return nil
	}
	rules := []object{}
	for _, r := range g.Rules {
		rules = append(rules, object{"predicate": r.Predicate, "permission": r.Permission})
	}
	return object{"name": g.Name, "rules": rules, "users": func(args arguments) any {
		out := []object{}
		for _, u := range g.Users {
			if found := d.userCalled(u.Name); found != nil {
				out = append(out, d.userObject(found))
			}
		}
		return d.selectNested(out, args)
	}}
}

// selectNested is like selectObjects for a field of an object. It adds errors to the response.
func (d *directory) selectNested(list []object, args arguments) any {
	list, err := selectObjects(list, args)
	if err != nil {
		d.writer.Fail(nil, err)
		return nil
	}
	return list
}

// selectObjects applies the GraphQL arguments filter, order, offset and first to a list.
func selectObjects(list []object, args arguments) ([]object, error) {
	name := func(o object) string { return o["name"].(string) }
	matches, err := compileFilter(args.nested("filter"))
	if err != nil {
		return nil, err
	}
	list = slices.DeleteFunc(list, func(o object) bool { return !matches(name(o)) })
	if o := args.nested("order"); o != nil {
		slices.SortStableFunc(list, func(a, b object) int {
			if o["desc"] != nil {
				a, b = b, a
			}
			return strings.Compare(name(a), name(b))
		})
	}
	list = list[min(max(int(args.number("offset")), 0), len(list)):]
	if args["first"] != nil {
		list = list[:min(max(int(args.number("first")), 0), len(list))]
	}
	return list, nil
}

// requireGuardian returns an error unless the sender may change users and groups.
func (d *directory) requireGuardian() error {
	if d.user.IsGuardian() {
		return nil
	}
	return fault.New(fault.Denied, "unauthorized to mutate following predicates: %s", schema.UserName)
}
