package operator

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/spf13/cobra"

	"dragg/cmd/internal/cli"
	"dragg/cmd/internal/client"
	"dragg/schema"
)

// ACL returns the command that manages users, user groups and their permissions.
func ACL() *cobra.Command {
	cmd := &cobra.Command{
		Use: "acl", Short: "Manage users, groups and their permissions",
		Long: "Each command logs in as a guardian with --guardian-creds. Permissions are 4 to read, 2 to write and 1 to change the schema,\n" +
			"or a sum.",
		Example: "  dragg acl add -u zoe -p SECRET       # add a user\n" +
			"  dragg acl add -g ops                 # add a group\n" +
			"  dragg acl mod -u zoe -l ops          # set the groups of the user\n" +
			"  dragg acl mod -g ops -p name -m 6    # let the group read and write the predicate name",
		Args: cobra.NoArgs, RunE: cli.ShowHelp, FParseErrWhitelist: cobra.FParseErrWhitelist{UnknownFlags: true},
	}
	cmd.AddCommand(addACL(), modifyACL(), deleteACL(), showACL())
	return cmd
}

// aclCommand contains the flags and the connection of an acl command.
type aclCommand struct {
	at          client.Target
	user, group string
	out         io.Writer
	c           *client.Client
}

// add adds the flags that all acl commands share.
func (a *aclCommand) add(cmd *cobra.Command, run func(ctx context.Context) error) *cobra.Command {
	f := cmd.Flags()
	f.StringVarP(&a.at.Alpha, "alpha", "a", "localhost", "host or host:port of an Alpha's gRPC service (port 9080); several with commas")
	f.Var(&a.at.Creds, "guardian-creds", `login of a guardian: "user=NAME;password=PASSWORD;namespace=NUMBER"`)
	f.Lookup("guardian-creds").Annotations = map[string][]string{cli.EnvKey: {"creds"}}
	f.StringVarP(&a.user, "user", "u", "", "name of the user")
	f.StringVarP(&a.group, "group", "g", "", "name of the group")
	f.Lookup("group").Annotations = map[string][]string{cli.EnvKey: {"acl-group"}} // DRAGG_GROUP is the group number of an Alpha
	a.at.AddOffset(f)
	cmd.Args = cobra.NoArgs
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if (a.user == "") == (a.group == "") {
			return errors.New("specify either --user or --group")
		}
		a.out = cmd.OutOrStdout()
		return client.WithClient(cmd.Context(), &a.at, false, func(c *client.Client) error {
			a.c = c
			return run(cmd.Context())
		})
	}
	return cli.Configurable(cmd)
}

// aclNode is a user or user group in a response. Rules are the permissions of a group.
type aclNode struct {
	UID   string    `json:"uid"`
	Name  string    `json:"dgraph.xid"`
	Group []aclNode `json:"dgraph.user.group"`
	Users []aclNode `json:"~dgraph.user.group"`
	Rules []struct {
		UID        string `json:"uid"`
		Predicate  string `json:"dgraph.rule.predicate"`
		Permission int    `json:"dgraph.rule.permission"`
	} `json:"dgraph.acl.rule"`
}

const aclQuery = `query q($name: string) { q(func: eq(dgraph.xid, $name)) @filter(type(%s)) {
	uid dgraph.xid
	dgraph.user.group { uid dgraph.xid }
	~dgraph.user.group { uid dgraph.xid }
	dgraph.acl.rule { uid dgraph.rule.predicate dgraph.rule.permission }
} }`

// find begins a transaction and returns the user or group called name, or nil. The caller can continue the transaction with
// write.
func (a *aclCommand) find(ctx context.Context, typeName, name string) (*aclNode, *api.TxnContext, error) {
	r, err := a.c.Query(ctx, &api.Request{Query: fmt.Sprintf(aclQuery, typeName), Vars: map[string]string{"$name": name}})
	if err != nil {
		return nil, nil, err
	}
	var found struct{ Q []*aclNode }
	if err := json.Unmarshal(r.Json, &found); err != nil || len(found.Q) == 0 {
		return nil, r.Txn, err
	}
	return found.Q[0], r.Txn, nil
}

// write executes a mutation in the transaction t and commits it.
func (a *aclCommand) write(ctx context.Context, t *api.TxnContext, m *api.Mutation) error {
	_, err := a.c.Query(ctx, &api.Request{StartTs: t.StartTs, Hash: t.Hash, CommitNow: true, Mutations: []*api.Mutation{m}})
	return err
}

// subject returns the graph type, the name and the kind of the user or group that the flags select.
func (a *aclCommand) subject() (typeName, name, kind string) {
	if a.user != "" {
		return schema.UserType, a.user, "user"
	}
	return schema.GroupType, a.group, "group"
}

func text(subject, predicate, value string) *api.NQuad {
	return &api.NQuad{Subject: subject, Predicate: predicate, ObjectValue: &api.Value{Val: &api.Value_StrVal{StrVal: value}}}
}

func addACL() *cobra.Command {
	a, password := &aclCommand{}, ""
	cmd := &cobra.Command{Use: "add", Short: "Add a user or a group"}
	cmd.Flags().StringVarP(&password, "password", "p", "", "password of the new user")
	return a.add(cmd, func(ctx context.Context) error {
		typeName, name, kind := a.subject()
		if a.user != "" && password == "" {
			return errors.New("--password: a new user needs a password")
		}
		found, txn, err := a.find(ctx, typeName, name)
		if err != nil {
			return err
		}
		if found != nil {
			return fmt.Errorf("unable to create %s because of conflict: %s", kind, name)
		}
		set := []*api.NQuad{text("_:new"+kind, schema.UserName, name), text("_:new"+kind, schema.TypePredicate, typeName)}
		if a.user != "" {
			set = append(set, text("_:newuser", schema.UserPassword, password))
		}
		if err := a.write(ctx, txn, &api.Mutation{Set: set}); err != nil {
			return err
		}
		_, err = fmt.Fprintf(a.out, "Created new %s with id %s\n", kind, name)
		return err
	})
}

func deleteACL() *cobra.Command {
	a := &aclCommand{}
	return a.add(&cobra.Command{Use: "del", Short: "Delete a user or a group"}, func(ctx context.Context) error {
		typeName, name, kind := a.subject()
		found, txn, err := a.find(ctx, typeName, name)
		if err != nil {
			return err
		}
		if found == nil {
			return fmt.Errorf("unable to delete the %s: unable to delete %q since it does not exist", kind, name)
		}
		if err := a.write(ctx, txn, &api.Mutation{DelNquads: fmt.Appendf(nil, "<%s> * * .", found.UID)}); err != nil {
			return err
		}
		_, err = fmt.Fprintf(a.out, "Successfully deleted %q\n", name)
		return err
	})
}

func modifyACL() *cobra.Command {
	a := &aclCommand{}
	var groups []string
	var predicate string
	var permission int
	cmd := &cobra.Command{Use: "mod", Short: "Set the groups of a user, or a permission of a group"}
	cmd.Flags().StringSliceVarP(&groups, "group_list", "l", nil, "groups of the user, which replace all present ones")
	cmd.Flags().StringVarP(&predicate, "pred", "p", "", "predicate of the permission; dgraph.all for all")
	cmd.Flags().IntVarP(&permission, "perm", "m", 0, "sum of 4 (read), 2 (write) and 1 (change the schema); -1 removes the rule")
	return a.add(cmd, func(ctx context.Context) error {
		if a.user != "" {
			return a.setGroups(ctx, groups)
		}
		return a.setPermission(ctx, predicate, permission)
	})
}

// setGroups makes a user a member of exactly the named groups.
func (a *aclCommand) setGroups(ctx context.Context, names []string) error {
	user, txn, err := a.find(ctx, schema.UserType, a.user)
	if err != nil {
		return err
	}
	if user == nil {
		return fmt.Errorf("unable to modify the user: the user %q does not exist", a.user)
	}
	m := &api.Mutation{}
	for _, name := range names {
		if slices.ContainsFunc(user.Group, func(g aclNode) bool { return g.Name == name }) {
			continue
		}
		group, _, err := a.find(ctx, schema.GroupType, name)
		if err != nil {
			return err
		}
		if group == nil {
			return fmt.Errorf("unable to modify the user: the group %q does not exist", name)
		}
		fmt.Fprintf(a.out, "Adding user %s to group %s\n", a.user, name)
		m.Set = append(m.Set, &api.NQuad{Subject: user.UID, Predicate: schema.UserGroup, ObjectId: group.UID})
	}
	for _, g := range user.Group {
		if !slices.Contains(names, g.Name) {
			fmt.Fprintf(a.out, "Removing user %s from group %s\n", a.user, g.Name)
			m.Del = append(m.Del, &api.NQuad{Subject: user.UID, Predicate: schema.UserGroup, ObjectId: g.UID})
		}
	}
	if len(m.Set)+len(m.Del) == 0 {
		_, err := fmt.Fprintf(a.out, "Nothing needs to be changed for the groups of user: %s\n", a.user)
		return err
	}
	if err := a.write(ctx, txn, m); err != nil {
		return err
	}
	fmt.Fprintf(a.out, "Successfully modified groups for user %s.\nThe latest info is:\n", a.user)
	return a.show(ctx)
}

// setPermission sets the permission of a group on a predicate, or removes it if permission is negative.
func (a *aclCommand) setPermission(ctx context.Context, predicate string, permission int) error {
	const all = 7
	switch {
	case predicate == "":
		return errors.New("--pred: specify the predicate of the permission")
	case permission > all:
		return fmt.Errorf("Unable to modify: the perm value must be less than or equal to %d, the provided value is %d", all, permission)
	}
	group, txn, err := a.find(ctx, schema.GroupType, a.group)
	if err != nil {
		return err
	}
	if group == nil {
		return fmt.Errorf("unable to modify the group: the group %q does not exist", a.group)
	}
	rule, m := "_:newrule", &api.Mutation{}
	for _, r := range group.Rules {
		if r.Predicate == predicate {
			rule = r.UID
		}
	}
	isNew := strings.HasPrefix(rule, "_:")
	switch {
	case permission < 0 && isNew:
		return fmt.Errorf("unable to modify the group: it has no rule for %q", predicate)
	case permission < 0:
		m.Del = append(m.Del, &api.NQuad{Subject: group.UID, Predicate: schema.GroupRule, ObjectId: rule})
		m.DelNquads = fmt.Appendf(nil, "<%s> <%s> * .\n<%s> <%s> * .", rule, schema.RulePredicate, rule, schema.RulePermission)
	case isNew:
		m.Set = append(m.Set, text(rule, schema.RulePredicate, predicate), text(rule, schema.TypePredicate, schema.RuleType),
			&api.NQuad{Subject: group.UID, Predicate: schema.GroupRule, ObjectId: rule})
	}
	if permission >= 0 {
		m.Set = append(m.Set, &api.NQuad{
			Subject: rule, Predicate: schema.RulePermission, ObjectValue: &api.Value{Val: &api.Value_IntVal{IntVal: int64(permission)}},
		})
	}
	if err := a.write(ctx, txn, m); err != nil {
		return err
	}
	return a.show(ctx)
}

func showACL() *cobra.Command {
	a := &aclCommand{}
	return a.add(&cobra.Command{Use: "info", Short: "Show a user or a group"}, a.show)
}

func (a *aclCommand) show(ctx context.Context) error {
	typeName, name, kind := a.subject()
	found, _, err := a.find(ctx, typeName, name)
	if err != nil {
		return err
	}
	if found == nil {
		return fmt.Errorf("Unable to show info: the %s %q does not exist", kind, name)
	}
	var b strings.Builder
	if a.user != "" {
		fmt.Fprintf(&b, "User  : %s\nUID   : %s\n", found.Name, found.UID)
		for _, g := range found.Group {
			fmt.Fprintf(&b, "Group : %s\n", g.Name)
		}
	} else {
		fmt.Fprintf(&b, "Group: %s\nUID  : %s\nID   : %s\n", found.Name, found.UID, found.Name)
		var users []string
		for _, u := range found.Users {
			users = append(users, u.Name)
		}
		fmt.Fprintf(&b, "Users: %s\n", strings.Join(users, " "))
		for _, r := range found.Rules {
			fmt.Fprintf(&b, "ACL: {%s %d}\n", r.Predicate, r.Permission)
		}
	}
	_, err = io.WriteString(a.out, b.String())
	return err
}
