package access

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"slices"
	"strings"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/schema"
)

// Names of the user and the group that every namespace has.
const (
	Root      = "groot"
	Guardians = schema.Guardians
)

// allPredicates is the name that gives a permission on all predicates, except those of users, groups and permissions.
const allPredicates = "dgraph.all"

// Permission is a set of permissions on a predicate.
type Permission uint8

// The permissions of a user group on a predicate.
const (
	Modify Permission = 1 << iota // may change the schema
	Write
	Read

	every = Modify | Write | Read
)

// User is an authenticated user with the permissions of its groups. It is immutable. A nil *User may do everything in namespace
// 0: access control was never enabled.
type User struct {
	Name      string
	Namespace graph.Namespace
	Groups    []string // sorted
	Limits    Limits

	uid            graph.UID
	groupUIDs      []graph.UID // uids of Groups, in the same order
	passwordDigest string
	isGuardian     bool
	isOpen         bool // access control is disabled: every client may use all predicates except those of users, groups and permissions
	permissions    map[string]Permission
	nodes          *nodeRules // nil if no rules for graph nodes apply
	views          map[Permission]*schema.View
}

// newUser returns u with the given permissions on predicates.
func newUser(u User, permissions map[string]Permission) *User {
	u.permissions = permissions
	u.isGuardian = slices.Contains(u.Groups, Guardians)
	u.views = map[Permission]*schema.View{}
	for _, p := range []Permission{Read, Write, Modify} {
		v := &schema.View{Namespace: u.Namespace}
		if !u.isGuardian {
			v.Allows, v.Limited = func(name string) bool { return u.may(p, name) }, !u.isOpen
		}
		u.views[p] = v
	}
	return &u
}

// systemUser returns the user for requests that the node itself makes.
func systemUser(ns graph.Namespace) *User {
	return newUser(User{Namespace: ns, Groups: []string{Guardians}}, nil)
}

// openUser returns the user for all requests while access control is disabled.
func openUser() *User { return newUser(User{isOpen: true}, nil) }

func (u *User) may(p Permission, name string) bool {
	if schema.IsAccessControl(strings.TrimPrefix(name, "~")) {
		return false
	}
	name, _ = schema.Accompanied(name)
	return u.isOpen || (u.permissions[name]|u.permissions[allPredicates])&p == p
}

// View returns the part of a schema on which the user has a permission.
func (u *User) View(s schema.Snapshot, p Permission) schema.Snapshot {
	if u == nil {
		return s
	}
	return s.In(u.views[p])
}

// IsGuardian reports whether the user may do everything in its namespace.
func (u *User) IsGuardian() bool { return u == nil || u.isGuardian || u.isOpen }

// MayRead reports whether the user may read a predicate.
func (u *User) MayRead(name string) bool { return u.IsGuardian() || u.may(Read, name) }

// RequireGuardian returns an error unless the user may administer its namespace.
func (u *User) RequireGuardian() error {
	if u.IsGuardian() {
		return nil
	}
	return fault.New(fault.Denied, "Only guardians are allowed access. User '%s' is not a member of guardians group.", u.Name)
}

// RequireSuperadmin returns an error unless the user may administer the cluster: it is a guardian of namespace 0.
func (u *User) RequireSuperadmin() error {
	if err := u.RequireGuardian(); err != nil || u == nil || u.Namespace == 0 {
		return err
	}
	return fault.New(fault.Denied, "Only superadmin is allowed to do this operation")
}

// RequireSecrets returns an error unless the user may read everything in the cluster, including the password hashes of users.
func (u *User) RequireSecrets() error {
	if u != nil && u.isOpen {
		return fault.New(fault.Denied, "this contains the passwords of users, so it needs access control, which is disabled: "+
			"enable it with dragg access enable")
	}
	return u.RequireSuperadmin()
}

// CheckAlter returns an error unless the user may change the schema of all named predicates. The error lists the predicates that
// the user may not change, whether they exist or not.
func (u *User) CheckAlter(names []string) error { return u.CheckAlterWith(names, nil) }

// CheckAlterWith is like CheckAlter, and also checks predicates that the request does not name, such as the fields of a type. The error
// lists those only if the user may read them.
func (u *User) CheckAlterWith(names, implied []string) error {
	if u.IsGuardian() {
		return nil
	}
	denied := slices.DeleteFunc(slices.Concat(names, implied), func(name string) bool { return u.may(Modify, strings.TrimPrefix(name, "~")) })
	if len(denied) == 0 {
		return nil
	}
	slices.Sort(denied)
	isHidden := func(name string) bool {
		return !slices.Contains(names, name) && !u.may(Read, strings.TrimPrefix(name, "~"))
	}
	if slices.ContainsFunc(denied, isHidden) {
		denied = append(slices.DeleteFunc(denied, isHidden), "(predicates that you may not read)")
	}
	return fault.New(fault.Denied, "unauthorized to alter following predicates: %s", strings.Join(slices.Compact(denied), " "))
}

// CheckUpsert returns an error if the query of an upsert uses predicates that the user may not read. unknown contains these, and
// those that do not exist. The query would ignore them, and the mutation would change other graph nodes than intended.
func (u *User) CheckUpsert(unknown []string) error {
	if unknown = slices.DeleteFunc(slices.Clone(unknown), u.MayRead); len(unknown) == 0 {
		return nil
	}
	return fault.New(fault.Denied, "unauthorized to read following predicates: %s", strings.Join(slices.Sorted(slices.Values(unknown)), " "))
}

// CheckPending returns an error unless the user may write the predicates that a transaction has changed. isCertain is false if the
// permission also depends on the changes themselves: which graph nodes they concern, or which types they set.
func (u *User) CheckPending(s schema.Snapshot, changed []graph.Predicate) (isCertain bool, err error) {
	if u == nil || u.isGuardian {
		return true, nil
	}
	visible := u.View(s, Write)
	var denied []string
	isCertain = !u.HasNodeRules()
	for _, p := range changed {
		p.Name, _ = schema.MergedPredicate(p.Name)
		if !visible.Shows(p) {
			denied = append(denied, p.Name)
		}
		isCertain = isCertain && p.Name != schema.TypePredicate
	}
	if len(denied) == 0 {
		return isCertain, nil
	}
	slices.Sort(denied)
	return true, fault.New(fault.Denied, "unauthorized to mutate following predicates: %s", strings.Join(slices.Compact(denied), " "))
}

var errReserved = fault.New(fault.Denied, "Reserved Properties of guardians group and groot user cannot be deleted.")

// checkReserved returns an error if a change would delete or rename the user groot or the group guardians, or remove groot from
// this group. root is the user groot.
func checkReserved(root *User, steps [][]graph.Edge) error {
	guardians := root.groupUIDs[slices.Index(root.Groups, Guardians)]
	for _, step := range steps {
		for i := range step {
			e := &step[i]
			reserved := e.Subject == root.uid || e.Subject == guardians
			switch e.Predicate.Name {
			case schema.UserName:
				name := Root
				if e.Subject == guardians {
					name = Guardians
				}
				reserved = reserved && (e.Op != graph.Set || e.Value.Text() != name)
			case schema.TypePredicate:
				reserved = reserved && e.Op != graph.Set
			case schema.UserPassword:
				reserved = e.Subject == root.uid && e.Op != graph.Set
			case schema.UserGroup:
				reserved = e.Subject == root.uid && (e.Op == graph.DeleteAll || e.Op == graph.Delete && e.Object == guardians)
			default:
				reserved = false
			}
			if reserved {
				return errReserved
			}
		}
	}
	return nil
}

// checkPermissions returns an error if a change sets a number that is no set of permissions.
func checkPermissions(steps [][]graph.Edge) error {
	for _, step := range steps {
		for i := range step {
			if e := &step[i]; e.Predicate.Name == schema.RulePermission && e.Op == graph.Set {
				if p := e.Value.Int(); p < 0 || p > int64(every) {
					return fault.New(fault.Invalid, "the value of %s must be from 0 to %d, not %d", schema.RulePermission, every, p)
				}
			}
		}
	}
	return nil
}

// touchesUsers reports whether a change may concern users, groups or permissions.
func touchesUsers(steps [][]graph.Edge) bool {
	return slices.ContainsFunc(steps, func(step []graph.Edge) bool {
		return slices.ContainsFunc(step, func(e graph.Edge) bool {
			return schema.IsAccessControl(e.Predicate.Name) || e.Predicate.Name == schema.TypePredicate && e.Op != graph.Set
		})
	})
}

// NeedsTxnToken reports whether the user must present a token to continue a transaction. The token proves that the same user
// began it.
func (u *User) NeedsTxnToken() bool { return u != nil && u.Name != "" }

// Secret returns the secret that signs the transaction tokens of the user. It is derived from the secret of the cluster.
func (u *User) Secret(cluster []byte) []byte {
	if !u.NeedsTxnToken() {
		return cluster
	}
	h := hmac.New(sha256.New, cluster)
	h.Write(binary.BigEndian.AppendUint64(nil, uint64(u.Namespace)))
	h.Write([]byte(u.Name))
	return h.Sum(nil)
}
