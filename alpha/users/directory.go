package users

import (
	"encoding/json"
	"slices"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/storedname"
	"dragg/schema"
)

// Directory has the users and groups that a transaction has read. Its methods collect changes, which Commit returns.
type Directory struct {
	Users  []*User
	Groups []*Group

	txn      *api.TxnContext
	set, del []*api.NQuad
}

// User is a user with the groups of which it is a member.
type User struct {
	UID, Name string
	Groups    []Ref
}

// Group is a group with its permissions and members.
type Group struct {
	UID, Name string
	Rules     []Rule
	Users     []Ref
}

// Ref refers to a user or group.
type Ref struct{ Name string }

// Rule is the permission of a group on a predicate.
type Rule struct {
	UID, Predicate string
	Permission     int64
}

// Query is the query whose response Read takes.
const Query = `{
	users(func: type(dgraph.type.User)) { uid name: dgraph.xid groups: dgraph.user.group { name: dgraph.xid } }
	groups(func: type(dgraph.type.Group)) {
		uid name: dgraph.xid users: ~dgraph.user.group { name: dgraph.xid }
		rules: dgraph.acl.rule { uid predicate: dgraph.rule.predicate permission: dgraph.rule.permission }
	}
}`

// Read returns the directory in a response to Query.
func Read(resp *api.Response) (*Directory, error) {
	d := &Directory{txn: resp.Txn}
	err := json.Unmarshal(resp.Json, d)
	d.Users = slices.DeleteFunc(d.Users, func(u *User) bool { return u.Name == "" }) // without a name, it is not a user
	return d, err
}

// Commit returns the request that writes the changes in the transaction that has read the directory, or nil if there are none.
func (d *Directory) Commit() *api.Request {
	if len(d.set)+len(d.del) == 0 {
		return nil
	}
	return &api.Request{StartTs: d.txn.StartTs, Hash: d.txn.Hash, CommitNow: true, Mutations: []*api.Mutation{{Set: d.set, Del: d.del}}}
}

// User returns the user with a name, or nil.
func (d *Directory) User(name string) *User {
	if i := slices.IndexFunc(d.Users, func(u *User) bool { return u.Name == name }); i >= 0 {
		return d.Users[i]
	}
	return nil
}

// Group returns the group with a name, or nil.
func (d *Directory) Group(name string) *Group {
	if i := slices.IndexFunc(d.Groups, func(g *Group) bool { return g.Name == name }); i >= 0 {
		return d.Groups[i]
	}
	return nil
}

// AddUser adds a user without a password.
func (d *Directory) AddUser(name string) *User {
	u := &User{UID: "_:user-" + name, Name: name}
	d.set = append(d.set, text(u.UID, schema.UserName, name), text(u.UID, schema.TypePredicate, schema.UserType))
	d.Users = append(d.Users, u)
	return u
}

// AddGroup adds a group.
func (d *Directory) AddGroup(name string) *Group {
	g := &Group{UID: "_:group-" + name, Name: name}
	d.set = append(d.set, text(g.UID, schema.UserName, name), text(g.UID, schema.TypePredicate, schema.GroupType))
	d.Groups = append(d.Groups, g)
	return g
}

// SetPassword sets the password of a user.
func (d *Directory) SetPassword(u *User, password string) {
	d.set = append(d.set, text(u.UID, schema.UserPassword, password))
}

// Join adds a user to a group. It returns false if the user is a member already.
func (d *Directory) Join(u *User, g *Group) bool {
	if slices.Contains(u.Groups, Ref{g.Name}) {
		return false
	}
	d.set = append(d.set, edge(u.UID, schema.UserGroup, g.UID))
	u.Groups, g.Users = append(u.Groups, Ref{g.Name}), append(g.Users, Ref{u.Name})
	return true
}

// Leave removes a user from a group.
func (d *Directory) Leave(u *User, g *Group) {
	d.del = append(d.del, edge(u.UID, schema.UserGroup, g.UID))
	u.Groups = slices.DeleteFunc(u.Groups, func(r Ref) bool { return r.Name == g.Name })
	g.Users = slices.DeleteFunc(g.Users, func(r Ref) bool { return r.Name == u.Name })
}

// isFor reports whether a permission is on a predicate. Either name can be the stored one, or the one in Cypher.
func (r Rule) isFor(predicate string) bool {
	return storedname.Resolve(r.Predicate) == storedname.Resolve(predicate)
}

// SetRule gives a group a permission on a predicate, instead of the one that it has.
func (d *Directory) SetRule(g *Group, predicate string, permission int64) {
	i := slices.IndexFunc(g.Rules, func(r Rule) bool { return r.isFor(predicate) })
	if i < 0 {
		uid := "_:rule-" + g.Name + "-" + predicate
		d.set = append(d.set, text(uid, schema.RulePredicate, predicate), text(uid, schema.TypePredicate, schema.RuleType),
			edge(g.UID, schema.GroupRule, uid))
		i, g.Rules = len(g.Rules), append(g.Rules, Rule{UID: uid, Predicate: predicate})
	}
	g.Rules[i].Permission = permission
	d.set = append(d.set, &api.NQuad{
		Subject: g.Rules[i].UID, Predicate: schema.RulePermission, ObjectValue: &api.Value{Val: &api.Value_IntVal{IntVal: permission}},
	})
}

// DeleteRule deletes the permission of a group on a predicate. It returns false if there is none.
func (d *Directory) DeleteRule(g *Group, predicate string) bool {
	before := len(g.Rules)
	for _, r := range g.Rules {
		if r.isFor(predicate) {
			d.del = append(d.del, edge(g.UID, schema.GroupRule, r.UID))
			d.deleteAll(r.UID, schema.RulePredicate, schema.RulePermission)
		}
	}
	g.Rules = slices.DeleteFunc(g.Rules, func(r Rule) bool { return r.isFor(predicate) })
	return len(g.Rules) < before
}

// DeleteUser deletes a user. It remains in d.Users.
func (d *Directory) DeleteUser(u *User) {
	d.deleteAll(u.UID, schema.UserName, schema.UserPassword, schema.UserGroup)
}

// DeleteGroup deletes a group with its permissions and memberships. It remains in d.Groups.
func (d *Directory) DeleteGroup(g *Group) {
	for _, r := range g.Rules {
		d.deleteAll(r.UID, schema.RulePredicate, schema.RulePermission)
	}
	for _, u := range g.Users {
		if member := d.User(u.Name); member != nil {
			d.del = append(d.del, edge(member.UID, schema.UserGroup, g.UID))
		}
	}
	d.deleteAll(g.UID, schema.UserName, schema.GroupRule)
}

// deleteAll deletes the given predicates and the type of the graph node of a user, group or permission.
func (d *Directory) deleteAll(subject string, predicates ...string) {
	for _, p := range append(predicates, schema.TypePredicate) {
		all := &api.Value{Val: &api.Value_DefaultVal{DefaultVal: "_STAR_ALL"}}
		d.del = append(d.del, &api.NQuad{Subject: subject, Predicate: p, ObjectValue: all})
	}
}

func text(subject, predicate, value string) *api.NQuad {
	return &api.NQuad{Subject: subject, Predicate: predicate, ObjectValue: &api.Value{Val: &api.Value_StrVal{StrVal: value}}}
}

func edge(subject, predicate, object string) *api.NQuad {
	return &api.NQuad{Subject: subject, Predicate: predicate, ObjectId: object}
}
