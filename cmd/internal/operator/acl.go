package operator

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/spf13/cobra"

	"dragg/alpha/users"
	"dragg/cmd/internal/cli"
	"dragg/cmd/internal/client"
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
	directory   *users.Directory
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
			if err := a.read(cmd.Context()); err != nil {
				return err
			}
			return run(cmd.Context())
		})
	}
	return cli.Configurable(cmd)
}

// read begins a transaction and reads the users and groups.
func (a *aclCommand) read(ctx context.Context) error {
	resp, err := a.c.Query(ctx, &api.Request{Query: users.Query})
	if err == nil {
		a.directory, err = users.Read(resp)
	}
	return err
}

// commit writes the changes of the directory, and then prints a text.
func (a *aclCommand) commit(ctx context.Context, format string, args ...any) error {
	_, err := a.c.Query(ctx, a.directory.Commit())
	if err == nil {
		_, err = fmt.Fprintf(a.out, format, args...)
	}
	return err
}

// commitAndShow is like commit, and then shows the user or group.
func (a *aclCommand) commitAndShow(ctx context.Context, text string) error {
	if err := a.commit(ctx, "%s", text); err != nil {
		return err
	}
	if err := a.read(ctx); err != nil {
		return err
	}
	return a.show(ctx)
}

// subject returns the name and the kind of the user or group that the flags select, and whether it exists.
func (a *aclCommand) subject() (name, kind string, exists bool) {
	if a.user != "" {
		return a.user, "user", a.directory.User(a.user) != nil
	}
	return a.group, "group", a.directory.Group(a.group) != nil
}

func addACL() *cobra.Command {
	a, password := &aclCommand{}, ""
	cmd := &cobra.Command{Use: "add", Short: "Add a user or a group"}
	cmd.Flags().StringVarP(&password, "password", "p", "", "password of the new user")
	return a.add(cmd, func(ctx context.Context) error {
		name, kind, exists := a.subject()
		switch {
		case a.user != "" && password == "":
			return errors.New("--password: a new user needs a password")
		case exists:
			return fmt.Errorf("unable to create %s because of conflict: %s", kind, name)
		case a.user != "":
			a.directory.SetPassword(a.directory.AddUser(name), password)
		default:
			a.directory.AddGroup(name)
		}
		return a.commit(ctx, "Created new %s with id %s\n", kind, name)
	})
}

func deleteACL() *cobra.Command {
	a := &aclCommand{}
	return a.add(&cobra.Command{Use: "del", Short: "Delete a user or a group"}, func(ctx context.Context) error {
		name, kind, exists := a.subject()
		switch {
		case !exists:
			return fmt.Errorf("unable to delete the %s: unable to delete %q since it does not exist", kind, name)
		case a.user != "":
			a.directory.DeleteUser(a.directory.User(name))
		default:
			a.directory.DeleteGroup(a.directory.Group(name))
		}
		return a.commit(ctx, "Successfully deleted %q\n", name)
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
	d := a.directory
	user := d.User(a.user)
	if user == nil {
		return fmt.Errorf("unable to modify the user: the user %q does not exist", a.user)
	}
	for _, name := range names {
		group := d.Group(name)
		if group == nil {
			return fmt.Errorf("unable to modify the user: the group %q does not exist", name)
		}
		if d.Join(user, group) {
			fmt.Fprintf(a.out, "Adding user %s to group %s\n", a.user, name)
		}
	}
	for _, g := range d.Groups {
		if slices.Contains(user.Groups, users.Ref{Name: g.Name}) && !slices.Contains(names, g.Name) {
			fmt.Fprintf(a.out, "Removing user %s from group %s\n", a.user, g.Name)
			d.Leave(user, g)
		}
	}
	if d.Commit() == nil {
		_, err := fmt.Fprintf(a.out, "Nothing needs to be changed for the groups of user: %s\n", a.user)
		return err
	}
	return a.commitAndShow(ctx, "Successfully modified groups for user "+a.user+".\nThe latest info is:\n")
}

// setPermission sets the permission of a group on a predicate, or removes it if permission is negative.
func (a *aclCommand) setPermission(ctx context.Context, predicate string, permission int) error {
	const all = 7
	group := a.directory.Group(a.group)
	switch {
	case predicate == "":
		return errors.New("--pred: specify the predicate of the permission")
	case permission > all:
		return fmt.Errorf("Unable to modify: the perm value must be less than or equal to %d, the provided value is %d", all, permission)
	case group == nil:
		return fmt.Errorf("unable to modify the group: the group %q does not exist", a.group)
	case permission >= 0:
		a.directory.SetRule(group, predicate, int64(permission))
	case !a.directory.DeleteRule(group, predicate):
		return fmt.Errorf("unable to modify the group: it has no rule for %q", predicate)
	}
	return a.commitAndShow(ctx, "")
}

func showACL() *cobra.Command {
	a := &aclCommand{}
	return a.add(&cobra.Command{Use: "info", Short: "Show a user or a group"}, a.show)
}

func (a *aclCommand) show(context.Context) error {
	name, kind, exists := a.subject()
	if !exists {
		return fmt.Errorf("Unable to show info: the %s %q does not exist", kind, name)
	}
	var b strings.Builder
	if a.user != "" {
		found := a.directory.User(name)
		fmt.Fprintf(&b, "User  : %s\nUID   : %s\n", found.Name, found.UID)
		for _, g := range found.Groups {
			fmt.Fprintf(&b, "Group : %s\n", g.Name)
		}
	} else {
		found := a.directory.Group(name)
		fmt.Fprintf(&b, "Group: %s\nUID  : %s\nID   : %s\n", found.Name, found.UID, found.Name)
		var members []string
		for _, u := range found.Users {
			members = append(members, u.Name)
		}
		fmt.Fprintf(&b, "Users: %s\n", strings.Join(members, " "))
		for _, r := range found.Rules {
			fmt.Fprintf(&b, "ACL: {%s %d}\n", r.Predicate, r.Permission)
		}
	}
	_, err := io.WriteString(a.out, b.String())
	return err
}
