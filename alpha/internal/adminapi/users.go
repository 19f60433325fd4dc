package adminapi

import (
	"dragg/alpha/users"
	"dragg/internal/fault"
)

func (d *directory) getCurrentUser(arguments) (any, error) {
	return d.userObject(d.User(d.user.Name)), nil
}

func (d *directory) getUser(args arguments) (any, error) {
	return d.userObject(d.User(args.text("name"))), nil
}

func (d *directory) getGroup(args arguments) (any, error) {
	return d.groupObject(d.Group(args.text("name"))), nil
}

func (d *directory) queryUser(args arguments) (any, error) {
	out := []object{}
	for _, u := range d.Users {
		out = append(out, d.userObject(u))
	}
	return selectObjects(out, args)
}

func (d *directory) queryGroup(args arguments) (any, error) {
	out := []object{}
	for _, g := range d.Groups {
		out = append(out, d.groupObject(g))
	}
	return selectObjects(out, args)
}

// minPassword is the minimum length of a password.
const minPassword = 6

func (d *directory) setPassword(u *users.User, password string) error {
	if len(password) < minPassword {
		return fault.New(fault.Invalid, "Password too short, i.e. should have at least %d chars", minPassword)
	}
	d.SetPassword(u, password)
	return nil
}

// join adds a user to groups. It creates missing groups.
func (d *directory) join(u *users.User, groups []any) error {
	for _, ref := range groups {
		name := arguments(ref.(map[string]any)).text("name")
		g := d.Group(name)
		if g == nil {
			var err error
			if g, err = d.newGroup(name); err != nil {
				return err
			}
		}
		d.Join(u, g)
	}
	return nil
}

func (d *directory) newGroup(name string) (*users.Group, error) {
	if err := checkName(name, "group"); err != nil {
		return nil, err
	}
	return d.AddGroup(name), nil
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
		name := in.text("name")
		if err := checkName(name, "user"); err != nil {
			return nil, err
		}
		if d.User(name) != nil {
			return nil, exists(name, "User")
		}
		u := d.AddUser(name)
		if err := d.setPassword(u, in.text("password")); err != nil {
			return nil, err
		}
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
	for _, u := range d.Users {
		if !matches(u.Name) {
			continue
		}
		if set["password"] != nil {
			if err := d.setPassword(u, set.text("password")); err != nil {
				return nil, err
			}
		}
		for _, ref := range remove.list("groups") {
			if g := d.Group(arguments(ref.(map[string]any)).text("name")); g != nil {
				d.Leave(u, g)
			}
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
	for _, u := range d.Users {
		if matches(u.Name) {
			d.DeleteUser(u)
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
		if d.Group(in.text("name")) != nil {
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
func (d *directory) setRules(g *users.Group, rules []any) error {
	for _, x := range rules {
		in := arguments(x.(map[string]any))
		predicate, permission := in.text("predicate"), in.number("permission")
		if permission < 0 || permission > 7 {
			return fault.New(fault.Invalid, "the permission on %s must be from 0 to 7, not %d", predicate, permission)
		}
		d.SetRule(g, predicate, permission)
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
	for _, g := range d.Groups {
		if !matches(g.Name) {
			continue
		}
		for _, name := range in.nested("remove").list("rules") {
			if predicate, ok := name.(string); ok {
				d.DeleteRule(g, predicate)
			}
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
	for _, g := range d.Groups {
		if matches(g.Name) {
			d.DeleteGroup(g)
			n++
		}
	}
	return deleted(n), nil
}
