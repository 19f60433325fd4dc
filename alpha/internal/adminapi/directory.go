package adminapi

import (
	"slices"
	"strings"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/alpha/users"
	"dragg/internal/fault"
	"dragg/schema"
)

// directory contains the users and groups that the sender of a request may see. Resolvers change it.
type directory struct {
	*call
	*users.Directory
	user *access.User // the sender of the request
}

// maxAttempts is the maximum number of attempts of an operation whose transaction conflicts with others.
const maxAttempts = 10

// execute runs a resolver in a transaction. If the transaction conflicts with another one, it runs the resolver again in a new
// transaction.
func (d *directory) execute(resolver func(arguments) (any, error), args arguments) (value any, err error) {
	for range maxAttempts {
		if err = d.load(); err != nil {
			return nil, err
		}
		if value, err = resolver(args); err != nil || d.Commit() == nil {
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
	identity := d.identity
	if !d.user.IsGuardian() {
		identity = access.SystemFor(identity, d.user.Namespace)
	}
	resp, err := d.Txns.Execute(d.ctx, identity, &api.Request{Query: users.Query}, txn.Options{})
	if err != nil {
		return err
	}
	if d.Directory, err = users.Read(resp); err != nil {
		return err
	}
	if !d.user.IsGuardian() {
		d.hideOthers()
	}
	return nil
}

// hideOthers removes everything except the sender and its groups.
func (d *directory) hideOthers() {
	isOther := func(u users.Ref) bool { return u.Name != d.user.Name }
	d.Users = slices.DeleteFunc(d.Users, func(u *users.User) bool { return u.Name != d.user.Name })
	d.Groups = slices.DeleteFunc(d.Groups, func(g *users.Group) bool { return !slices.Contains(d.user.Groups, g.Name) })
	for _, g := range d.Groups {
		g.Users = slices.DeleteFunc(g.Users, isOther)
	}
}

// commit writes the collected changes.
func (d *directory) commit() error {
	identity := d.identity
	if !d.user.IsGuardian() {
		identity = access.SystemFor(identity, d.user.Namespace) // the resolver has checked that the user may make the change
	}
	_, err := d.Txns.Execute(d.ctx, identity, d.Commit(), txn.Options{})
	return err
}

// userObject returns a user with its groups.
func (d *directory) userObject(u *users.User) object {
	if u == nil {
		return nil
	}
	return object{"name": u.Name, "groups": func(args arguments) any {
		out := []object{}
		for _, g := range u.Groups {
			if found := d.Group(g.Name); found != nil {
				out = append(out, d.groupObject(found))
			}
		}
		return d.selectNested(out, args)
	}}
}

// groupObject returns a group with its users and permissions. The API calls permissions rules.
func (d *directory) groupObject(g *users.Group) object {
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
			if found := d.User(u.Name); found != nil {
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
