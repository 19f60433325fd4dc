package adminapi

import (
	"slices"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/fault"
	"dragg/schema"
)

func (d *directory) getCurrentUser(arguments) (any, error) {
	return d.userObject(d.userCalled(d.user.Name)), nil
}

func (d *directory) getUser(args arguments) (any, error) {
	return d.userObject(d.userCalled(args.text("name"))), nil
}

func (d *directory) getGroup(args arguments) (any, error) {
	return d.groupObject(d.groupCalled(args.text("name"))), nil
}

func (d *directory) queryUser(args arguments) (any, error) {
	out := []object{}
	for _, u := range d.users {
		out = append(out, d.userObject(u))
	}
	return selectObjects(out, args)
}

func (d *directory) queryGroup(args arguments) (any, error) {
	out := []object{}
	for _, g := range d.groups {
		out = append(out, d.groupObject(g))
	}
	return selectObjects(out, args)
}

// minPassword is the minimum length of a password.
const minPassword = 6

func (d *directory) setPassword(u *userNode, password string) error {
	if len(password) < minPassword {
		return fault.New(fault.Invalid, "Password too short, i.e. should have at least %d chars", minPassword)
	}
	d.setText(u.UID, schema.UserPassword, password)
	return nil
}

func (d *directory) setText(subject, predicate, text string) {
	d.set = append(d.set, &api.NQuad{Subject: subject, Predicate: predicate, ObjectValue: &api.Value{Val: &api.Value_StrVal{StrVal: text}}})
}

func (d *directory) setEdge(subject, predicate, object string) {
	d.set = append(d.set, &api.NQuad{Subject: subject, Predicate: predicate, ObjectId: object})
}

func (d *directory) deleteEdge(subject, predicate, object string) {
	d.del = append(d.del, &api.NQuad{Subject: subject, Predicate: predicate, ObjectId: object})
}

// deleteAll deletes the given predicates and the type of the graph node of a user, group or permission.
func (d *directory) deleteAll(subject string, predicates ...string) {
	for _, p := range append(predicates, schema.TypePredicate) {
		all := &api.Value{Val: &api.Value_DefaultVal{DefaultVal: "_STAR_ALL"}}
		d.del = append(d.del, &api.NQuad{Subject: subject, Predicate: p, ObjectValue: all})
	}
}

// join adds a user to groups. It creates missing groups.
func (d *directory) join(u *userNode, groups []any) error {
	for _, ref := range groups {
		name := arguments(ref.(map[string]any)).text("name")
		g := d.groupCalled(name)
		if g == nil {
			var err error
			if g, err = d.newGroup(name); err != nil {
				return err
			}
		}
		if slices.Contains(u.Groups, struct{ Name string }{name}) {
			continue
		}
		d.setEdge(u.UID, schema.UserGroup, g.UID)
		u.Groups, g.Users = append(u.Groups, struct{ Name string }{name}), append(g.Users, struct{ Name string }{u.Name})
	}
	return nil
}

func (d *directory) newGroup(name string) (*groupNode, error) {
	if err := checkName(name, "group"); err != nil {
		return nil, err
	}
	g := &groupNode{UID: "_:group-" + name, Name: name}
	d.setText(g.UID, schema.UserName, name)
	d.setText(g.UID, schema.TypePredicate, schema.GroupType)
	d.groups = append(d.groups, g)
	return g, nil
}

func checkName(name, kind string) error {
	if name == "" {
		return fault.New(fault.Invalid, "name: a %s needs a name that is not empty", kind)
	}
	return nil
}

func exists(name, typeName string) error {
	return fault.New(fault.Invalid, "id %s already exists for field name inside type %s", name, typeName)
}

func (d *directory) addUser(args arguments) (any, error) {
	if err := d.requireGuardian(); err != nil {
		return nil, err
	}
	out := []object{}
	for _, x := range args.list("input") {
		in := arguments(x.(map[string]any))
		u := &userNode{UID: "_:user-" + in.text("name"), Name: in.text("name")}
		if err := checkName(u.Name, "user"); err != nil {
			return nil, err
		}
		if d.userCalled(u.Name) != nil {
			return nil, exists(u.Name, "User")
		}
		if err := d.setPassword(u, in.text("password")); err != nil {
			return nil, err
		}
		d.setText(u.UID, schema.UserName, u.Name)
		d.setText(u.UID, schema.TypePredicate, schema.UserType)
		d.users = append(d.users, u)
		if err := d.join(u, in.list("groups")); err != nil {
			return nil, err
		}
		out = append(out, d.userObject(u))
	}
	return object{"user": out}, nil
}

// updateUser changes passwords and groups. Users who are not guardians may change their own password.
func (d *directory) updateUser(args arguments) (any, error) {
	in, out := args.input(), []object{}
	set, remove := in.nested("set"), in.nested("remove")
	if len(set.list("groups"))+len(remove) > 0 {
		if err := d.requireGuardian(); err != nil {
			return nil, err
		}
	}
	matches, err := compileFilter(in.nested("filter"))
	if err != nil {
		return nil, err
	}
	for _, u := range d.users {
		if !matches(u.Name) {
			continue
		}
		if set["password"] != nil {
			if err := d.setPassword(u, set.text("password")); err != nil {
				return nil, err
			}
		}
		for _, ref := range remove.list("groups") {
			g := d.groupCalled(arguments(ref.(map[string]any)).text("name"))
			if g == nil {
				continue
			}
			d.deleteEdge(u.UID, schema.UserGroup, g.UID)
			u.Groups = slices.DeleteFunc(u.Groups, func(o struct{ Name string }) bool { return o.Name == g.Name })
			g.Users = slices.DeleteFunc(g.Users, func(o struct{ Name string }) bool { return o.Name == u.Name })
		}
		if err := d.join(u, set.list("groups")); err != nil {
			return nil, err
		}
		out = append(out, d.userObject(u))
	}
	return object{"user": out}, nil
}

func (d *directory) deleteUser(args arguments) (any, error) {
	if err := d.requireGuardian(); err != nil {
		return nil, err
	}
	matches, err := compileFilter(args.nested("filter"))
	if err != nil {
		return nil, err
	}
	n := 0
	for _, u := range d.users {
		if matches(u.Name) {
			d.deleteAll(u.UID, schema.UserName, schema.UserPassword, schema.UserGroup)
			n++
		}
	}
	return deleted(n), nil
}

func deleted(n int) object {
	if n == 0 {
		return object{"msg": "No nodes were deleted", "numUids": 0}
	}
	return object{"msg": "Deleted", "numUids": n}
}

func (d *directory) addGroup(args arguments) (any, error) {
	if err := d.requireGuardian(); err != nil {
		return nil, err
	}
	out := []object{}
	for _, x := range args.list("input") {
		in := arguments(x.(map[string]any))
		if d.groupCalled(in.text("name")) != nil {
			return nil, exists(in.text("name"), "Group")
		}
		g, err := d.newGroup(in.text("name"))
		if err != nil {
			return nil, err
		}
		if err := d.setRules(g, in.list("rules")); err != nil {
			return nil, err
		}
		out = append(out, d.groupObject(g))
	}
	return object{"group": out}, nil
}

// setRules gives a group permissions, which the API calls rules. A new permission replaces an existing one for the same
// predicate.
func (d *directory) setRules(g *groupNode, rules []any) error {
	for _, x := range rules {
		in := arguments(x.(map[string]any))
		r := ruleNode{Predicate: in.text("predicate"), Permission: in.number("permission")}
		if r.Permission < 0 || r.Permission > 7 {
			return fault.New(fault.Invalid, "the permission on %s must be from 0 to 7, not %d", r.Predicate, r.Permission)
		}
		i := slices.IndexFunc(g.Rules, func(o ruleNode) bool { return o.Predicate == r.Predicate })
		if i < 0 {
			r.UID = "_:rule-" + g.Name + "-" + r.Predicate
			d.setText(r.UID, schema.RulePredicate, r.Predicate)
			d.setText(r.UID, schema.TypePredicate, schema.RuleType)
			d.setEdge(g.UID, schema.GroupRule, r.UID)
			g.Rules = append(g.Rules, r)
		} else {
			r.UID = g.Rules[i].UID
			g.Rules[i] = r
		}
		d.set = append(d.set, &api.NQuad{
			Subject: r.UID, Predicate: schema.RulePermission, ObjectValue: &api.Value{Val: &api.Value_IntVal{IntVal: r.Permission}},
		})
	}
	return nil
}

func (d *directory) updateGroup(args arguments) (any, error) {
	if err := d.requireGuardian(); err != nil {
		return nil, err
	}
	in, out := args.input(), []object{}
	matches, err := compileFilter(in.nested("filter"))
	if err != nil {
		return nil, err
	}
	for _, g := range d.groups {
		if !matches(g.Name) {
			continue
		}
		for _, name := range in.nested("remove").list("rules") {
			for _, r := range g.Rules {
				if r.Predicate == name {
					d.deleteEdge(g.UID, schema.GroupRule, r.UID)
					d.deleteAll(r.UID, schema.RulePredicate, schema.RulePermission)
				}
			}
			g.Rules = slices.DeleteFunc(g.Rules, func(r ruleNode) bool { return r.Predicate == name })
		}
		if err := d.setRules(g, in.nested("set").list("rules")); err != nil {
			return nil, err
		}
		out = append(out, d.groupObject(g))
	}
	return object{"group": out}, nil
}

func (d *directory) deleteGroup(args arguments) (any, error) {
	if err := d.requireGuardian(); err != nil {
		return nil, err
	}
	matches, err := compileFilter(args.nested("filter"))
	if err != nil {
		return nil, err
	}
	n := 0
	for _, g := range d.groups {
		if !matches(g.Name) {
			continue
		}
		n++
		for _, r := range g.Rules {
			d.deleteAll(r.UID, schema.RulePredicate, schema.RulePermission)
		}
		for _, u := range g.Users {
			if member := d.userCalled(u.Name); member != nil {
				d.deleteEdge(member.UID, schema.UserGroup, g.UID)
			}
		}
		d.deleteAll(g.UID, schema.UserName, schema.GroupRule)
	}
	return deleted(n), nil
}
