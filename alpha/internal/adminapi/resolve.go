package adminapi

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/vektah/gqlparser/v2/ast"

	"dragg/alpha/access"
	"dragg/cluster/admin"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// resolve returns the value of a field at the top of an operation.
func (c *call) resolve(f *ast.Field) (any, error) {
	args := arguments(c.operation.Arguments(f))
	switch f.Name {
	case "login":
		return c.login(args)
	case "getGQLSchema":
		return c.getSchema()
	case "updateGQLSchema":
		return c.updateSchema(args)
	case "export", "backup", "listBackups", "task", "restore", "restoreTenant", "shutdown", "draining", "config", "removeNode", "moveTablet":
		return c.operate(c.ctx, f.Name, args)
	}
	user, err := c.Txns.Authenticate(c.ctx, c.identity)
	if err != nil {
		return nil, err
	}
	switch f.Name {
	case "__typename":
		return f.ObjectDefinition.Name, nil
	case "state":
		return c.state(user)
	case "health":
		return c.health(user)
	case "assign":
		return c.assign(args.input())
	}
	if user == nil || user.Name == "" {
		return nil, fault.New(fault.Disabled, "access control: not enabled on this server")
	}
	switch f.Name {
	case "addNamespace":
		return c.addNamespace(args)
	case "deleteNamespace":
		return c.deleteNamespace(args)
	case "resetPassword":
		return c.resetPassword(user, args)
	}
	d := &directory{call: c, user: user}
	resolvers := map[string]func(arguments) (any, error){
		"getCurrentUser": d.getCurrentUser, "getUser": d.getUser, "getGroup": d.getGroup, "queryUser": d.queryUser, "queryGroup": d.queryGroup,
		"addUser": d.addUser, "updateUser": d.updateUser, "deleteUser": d.deleteUser,
		"addGroup": d.addGroup, "updateGroup": d.updateGroup, "deleteGroup": d.deleteGroup,
	}
	resolver := resolvers[f.Name]
	if resolver == nil {
		return nil, fault.New(fault.Disabled, "%s is not supported", f.Name)
	}
	if c.operation.Operation == ast.Mutation {
		if err := c.operation.CheckFilter(f); err != nil {
			return nil, fault.Wrap(fault.Invalid, err)
		}
	}
	return d.execute(resolver, args)
}

func (c *call) login(args arguments) (any, error) {
	t, err := c.Txns.Login(c.ctx, access.Credentials{
		User: args.text("userId"), Password: args.text("password"), Namespace: graph.Namespace(args.number("namespace")),
		RefreshToken: args.text("refreshToken"), Host: c.host,
	})
	return object{"response": object{"accessJWT": t.Access, "refreshJWT": t.Refresh}}, err
}

// assign allocates ids for the user, for example for a program that loads files.
func (c *call) assign(input arguments) (any, error) {
	kinds := map[string]api.LeaseType{"UID": api.LeaseType_UID, "TIMESTAMP": api.LeaseType_TS, "NAMESPACE_ID": api.LeaseType_NS}
	n, err := strconv.ParseUint(fmt.Sprint(input["num"]), 10, 64) // a string or json.Number
	if err != nil {
		return nil, fault.New(fault.Invalid, "num: %w", err)
	}
	first, err := c.Allocate(c.ctx, c.identity, kinds[input.text("what")], n)
	return object{"response": object{"startId": first, "endId": first + n - 1}}, err
}

// health returns the state of all nodes.
func (c *call) health(user *access.User) (any, error) {
	if err := user.RequireGuardian(); err != nil {
		return nil, err
	}
	text, err := json.Marshal(c.Nodes(c.ctx, user))
	if err != nil {
		return nil, err
	}
	var nodes []any
	return nodes, json.Unmarshal(text, &nodes)
}

// state returns the members of the cluster, and the tablets in the user's namespace.
func (c *call) state(user *access.User) (any, error) {
	if err := user.RequireGuardian(); err != nil {
		return nil, err
	}
	own := uint64(0)
	if user != nil {
		own = uint64(user.Namespace)
	}
	st, err := c.Zero.State(c.ctx)
	if err != nil {
		return nil, err
	}
	member := func(m *pb.Member) object {
		return object{
			"id": m.Id, "groupId": m.Group, "addr": m.Address, "leader": st.Leaders[m.Group] == m.Id, "amDead": admin.IsUnresponsive(st, m),
		}
	}
	zeros, groups, removed, byID := []object{}, []object{}, []object{}, map[uint32]object{}
	group := func(id uint32) object {
		if byID[id] == nil {
			byID[id] = object{"id": id, "members": []object{}, "tablets": []object{}}
			groups = append(groups, byID[id])
		}
		return byID[id]
	}
	for _, m := range st.Members {
		if m.Group == 0 {
			zeros = append(zeros, member(m))
			continue
		}
		g := group(m.Group)
		g["members"] = append(g["members"].([]object), member(m))
	}
	for _, m := range st.Removed {
		gone := member(m)
		gone["amDead"] = true
		removed = append(removed, gone)
	}
	bytes := admin.Sizes(st)
	for _, t := range st.Tablets {
		if t.Namespace == own {
			g := group(t.Group)
			g["tablets"] = append(g["tablets"].([]object), object{
				"groupId": t.Group, "predicate": t.Predicate, "space": bytes[t.Incarnation],
			})
		}
	}
	namespaces := []uint64{own}
	if st.Access != nil && user.RequireSuperadmin() == nil {
		namespaces = nil
		for _, n := range st.Access.GetNamespaces() {
			namespaces = append(namespaces, n.Id)
		}
	}
	return object{
		"counter": st.Applied, "cid": st.ClusterId, "maxUID": st.UidBound - 1, "maxTxnTs": st.TsBound - 1, "namespaces": namespaces,
		"maxNsID": slices.Max(namespaces), "maxRaftId": st.NextNode - 1, "zeros": zeros, "groups": groups, "removed": removed,
	}, nil
}

func (c *call) addNamespace(args arguments) (any, error) {
	ns, err := c.Txns.CreateNamespace(c.ctx, c.identity, args.input().text("password"))
	return object{"namespaceId": uint64(ns), "message": "Created namespace successfully"}, err
}

func (c *call) deleteNamespace(args arguments) (any, error) {
	ns := graph.Namespace(args.input().number("namespaceId"))
	existed, err := c.Txns.DropNamespace(c.ctx, c.identity, ns)
	switch {
	case existed && ns == 0:
		return nil, fault.New(fault.Invalid, "Cannot delete default namespace.")
	case err == nil && !existed:
		return nil, fault.New(fault.NotFound, "error deleting non-existing namespace %#x", uint64(ns))
	}
	return object{"namespaceId": uint64(ns), "message": "Deleted namespace successfully"}, err
}

// resetPassword sets the password of a user in any namespace. Only superadmins may do this.
func (c *call) resetPassword(user *access.User, args arguments) (any, error) {
	if err := user.RequireSuperadmin(); err != nil {
		return nil, err
	}
	in := args.input()
	name, ns := in.text("userId"), in.number("namespace")
	other := *c
	other.identity = access.SystemFor(c.identity, graph.Namespace(ns))
	d := &directory{call: &other, user: user}
	_, err := d.execute(func(arguments) (any, error) {
		u := d.User(name)
		if u == nil {
			return nil, fault.New(fault.NotFound, "Failed to reset password, user doesn't exist")
		}
		return nil, d.setPassword(u, in.text("password"))
	}, nil)
	return object{"userId": name, "message": "Reset password is successful", "namespace": ns}, err
}

func (a arguments) text(name string) string {
	s, _ := a[name].(string)
	return s
}

func (a arguments) number(name string) int64 {
	n, _ := a[name].(int64)
	return n
}

func (a arguments) input() arguments { return a.nested("input") }

func (a arguments) nested(name string) arguments {
	m, _ := a[name].(map[string]any)
	return m
}

func (a arguments) list(name string) []any {
	l, _ := a[name].([]any)
	return l
}
