package operator

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/spf13/cobra"
	"gopkg.in/yaml.v3"

	"dragg/alpha/site"
	"dragg/cluster/admin"
	"dragg/cluster/topology"
	"dragg/cmd/internal/cli"
	"dragg/cmd/internal/client"
	"dragg/internal/sleep"
	"dragg/schema"
)

// Site returns the commands for sites.
func Site() *cobra.Command {
	cmd := &cobra.Command{
		Use: "site", Short: "Exchange changes with other clusters, called sites", Args: cobra.NoArgs, RunE: cli.ShowHelp,
		Long: "Sites are clusters that replicate to one another. Each executes reads and writes at local speed, also while it is\n" +
			"disconnected. When the sites are connected again, all receive the same data. Of two concurrent writes of a value, the later one\n" +
			"wins.\n\n" +
			"Try it on this machine with dragg up --sites 3. docs/sites.md is the guide.",
		Example: "  dragg site apply sites.yaml --preview\n" +
			"  dragg site status\n" +
			"  dragg site conflicts",
		FParseErrWhitelist: cobra.FParseErrWhitelist{UnknownFlags: true},
	}
	cmd.AddCommand(applySites(), showCommand("status", "Show the sites, how far behind they are, errors and differences", showSites),
		showCommand("topology", "Print the topology as YAML, for dragg site apply", printTopology), siteConflicts(), removeSite(), dropAtSites())
	return cmd
}

func applySites() *cobra.Command {
	o, preview, name := &Operation{}, false, ""
	cmd := &cobra.Command{
		Use: "apply FILE", Short: "Connect sites, or change how they are connected", Args: cobra.ExactArgs(1),
		Long: "Send a topology to the cluster, which passes it on to the other sites. A new site joins with an empty database and\n" +
			"copies the data. Example of a file:\n\n" +
			"  sites:\n" +
			"    - {id: 1, name: us-east, address: [\"10.0.0.5:7080\"]}\n" +
			"    - {id: 2, name: eu-west, address: [\"10.1.0.5:7080\"]}\n" +
			"  topology: mesh        # or star, around the first site; or links: [[us-east, eu-west]]\n" +
			"  homes: {email: us-east}   # predicates that only one site can write\n" +
			"  stay: [ssn]           # predicates whose data never leaves its site",
		RunE: func(cmd *cobra.Command, args []string) error {
			text, err := os.ReadFile(args[0])
			if err != nil {
				return err
			}
			t, err := topology.Parse(text)
			if err != nil {
				return fmt.Errorf("%s: %w", args[0], err)
			}
			return o.setTopology(cmd.Context(), topology.NewDocument(t), preview, name)
		},
	}
	cmd.Flags().BoolVar(&preview, "preview", false, "only show what would change")
	cmd.Flags().StringVar(&name, "site", "",
		"name of this cluster; only needed if the file has none of the addresses of its Alphas")
	return o.add(cmd)
}

// setTopology sends a topology and prints what it changes.
func (o *Operation) setTopology(ctx context.Context, d *topology.Document, preview bool, name string) error {
	query := url.Values{}
	if preview {
		query.Set("preview", "true")
	}
	if name != "" {
		query.Set("site", name)
	}
	var out admin.Sites
	show, err := o.call(ctx, http.MethodPut, "/v1/topology?"+query.Encode(), d, &out)
	if err != nil || !show {
		return err
	}
	if len(out.Differences) == 0 {
		_, err := fmt.Fprintln(o.out, "Nothing changes.")
		return err
	}
	for _, line := range out.Differences {
		if _, err := fmt.Fprintln(o.out, "  "+line); err != nil {
			return err
		}
	}
	if preview {
		_, err = fmt.Fprintln(o.out, "Nothing was changed. Repeat the command without --preview to apply this.")
		return err
	}
	const sent = "This cluster is site %s, and sends the topology to the others. Check them with dragg site status.\n"
	if _, err := fmt.Fprintf(o.out, sent, out.Site); err != nil {
		return err
	}
	return o.awaitTopology(ctx)
}

// topologyWait is the time for which a command waits until the other sites have a new topology.
const topologyWait = 5 * time.Second

// awaitTopology waits until the other sites have the topology of this one. After topologyWait, it names those that lack it.
func (o *Operation) awaitTopology(ctx context.Context) error {
	for end := time.Now().Add(topologyWait); ; {
		var s admin.Sites
		raw, err := o.Send(ctx, http.MethodGet, "/v1/topology", nil)
		if err == nil {
			err = o.Read(raw, &s)
		}
		var lacking []string
		for _, p := range s.Progress {
			if p.LacksTopology {
				lacking = append(lacking, p.Site)
			}
		}
		switch {
		case err != nil:
			_, err = fmt.Fprintln(o.out, "The topology is applied here, but the state of the other sites is unknown:", err)
			return err
		case len(lacking) == 0:
			return nil
		case time.Now().Before(end):
			if err := sleep.For(ctx, 100*time.Millisecond); err != nil {
				return err
			}
		case len(lacking) == len(s.Progress):
			_, err := fmt.Fprintln(o.out, "No other site has the new topology yet. If this site is lost before one has it, repeat the "+
				"command at another site.")
			return err
		default:
			_, err := fmt.Fprintf(o.out, "These sites do not have the new topology yet: %s.\n", strings.Join(lacking, ", "))
			return err
		}
	}
}

func showSites(ctx context.Context, o *Operation) error {
	var s admin.Sites
	if show, err := o.call(ctx, http.MethodGet, "/v1/topology", nil, &s); !show {
		return err
	}
	if len(s.Topology.Sites) == 0 {
		_, err := fmt.Fprintln(o.out, "This cluster exchanges no changes with others. dragg site apply connects it.")
		return err
	}
	progress := map[string]admin.SiteProgress{}
	for _, p := range s.Progress {
		progress[p.Site] = p
	}
	var rows [][]any
	for _, one := range s.Topology.Sites {
		p := progress[one.Name]
		waiting := fmt.Sprint(p.Waiting)
		if p.MoreWaiting {
			waiting = "over " + waiting
		}
		rows = append(rows, []any{one.Name, one.ID, ago(p.Received), ago(p.Sent), waiting, p.Merged, p.Lost, ago(p.Equal), siteState(&s, one, p)})
	}
	return o.printTable("SITE ID RECEIVED SENT WAITING MERGED LOST EQUAL STATE", rows)
}

// siteState returns the column STATE for a site.
func siteState(s *admin.Sites, one topology.Site, p admin.SiteProgress) string {
	differs := ""
	if p.Differing != nil {
		differs = "the data of " + strings.Join(*p.Differing, ", ") + " differs: write the right values again at the site that has them, " +
			"or remove the wrong site and add it again"
	}
	switch {
	case one.Removed:
		return "removed"
	case one.Name == s.Site && s.Joined:
		return "this site"
	case one.Name == s.Site:
		return "this site, copying the data of another one"
	case one.Leaving && p.Error != "":
		return "leaving; if it is lost for good, use dragg site remove " + one.Name + " --lost: " + p.Error
	case one.Leaving:
		return "leaving, until the others have its changes"
	case p.Error != "" && differs != "":
		return p.Error + "; also, " + differs
	case p.Error != "" || differs != "":
		return p.Error + differs
	case p.Sent.IsZero() && p.Received.IsZero():
		return "joining"
	case p.LacksTopology:
		return "does not have the newest topology yet"
	case p.Uncompared != nil:
		return "the definition of " + strings.Join(*p.Uncompared, ", ") + " differs: use the same type, list and @crdt at all sites"
	}
	return "ok"
}

// ago returns the time since t as text, rounded to seconds.
func ago(t time.Time) string {
	if t.IsZero() {
		return "-"
	}
	return fmt.Sprint(max(0, time.Since(t)).Round(time.Second), " ago")
}

func printTopology(ctx context.Context, o *Operation) error {
	var s admin.Sites
	if show, err := o.call(ctx, http.MethodGet, "/v1/topology", nil, &s); !show {
		return err
	}
	return yaml.NewEncoder(o.out).Encode(s.Topology)
}

func removeSite() *cobra.Command {
	lost := false
	cmd := changeTopology("remove NAME", "Remove a site that is no longer needed, or lost for good",
		"Remove a site. It takes no more writes from now on, and is removed when the others have all its changes. If it cannot be\n"+
			"reached any more, use --lost: the others keep what they have received from it. The id of a removed site is never used\n"+
			"again: a cluster that returns must join with an empty directory and a new id.",
		func(s *admin.Sites, name string) error { return s.Topology.Remove(name, s.Site, lost) })
	cmd.Flags().BoolVar(&lost, "lost", false, "the site is lost for good: do not wait for its changes")
	return cmd
}

func dropAtSites() *cobra.Command {
	return changeTopology("drop PREDICATE", "Drop a predicate with its data at all sites",
		"Drop a predicate with its data at all sites. Nobody can write it until every site has dropped it. A site that is cut off\n"+
			"drops it when it returns. dragg site topology lists the predicates that are being dropped.",
		func(s *admin.Sites, name string) error {
			s.Topology.Dropping = append(s.Topology.Dropping, name)
			return nil
		})
}

// changeTopology returns a command that changes the current topology. change receives the argument of the command.
func changeTopology(use, short, long string, change func(s *admin.Sites, argument string) error) *cobra.Command {
	o := &Operation{}
	return o.add(&cobra.Command{
		Use: use, Short: short, Long: long, Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			var s admin.Sites
			raw, err := o.Send(cmd.Context(), http.MethodGet, "/v1/topology", nil)
			if err == nil {
				err = o.Read(raw, &s)
			}
			if err == nil {
				err = change(&s, args[0])
			}
			if err != nil {
				return err
			}
			return o.setTopology(cmd.Context(), &s.Topology, false, "")
		},
	})
}

func siteConflicts() *cobra.Command {
	at, asJSON := &client.Target{}, false
	cmd := &cobra.Command{
		Use: "conflicts", Args: cobra.NoArgs,
		Short: "List the last writes that lost against a concurrent write, and violations of @unique and @owns",
		RunE: func(cmd *cobra.Command, _ []string) error {
			return client.WithClient(cmd.Context(), at, false, func(c *client.Client) error {
				list, err := readConflicts(cmd.Context(), c)
				if err != nil {
					return err
				}
				out := json.NewEncoder(cmd.OutOrStdout())
				if asJSON {
					return out.Encode(list)
				}
				if len(list) == 0 {
					_, err := fmt.Fprintln(cmd.OutOrStdout(), "No write has lost against a concurrent one.")
					return err
				}
				for _, c := range list {
					if _, err := fmt.Fprintln(cmd.OutOrStdout(), conflictLine(&c)); err != nil {
						return err
					}
				}
				return nil
			})
		},
	}
	at.AddAlpha(cmd.Flags())
	at.AddOffset(cmd.Flags())
	cmd.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	return cli.Configurable(cmd)
}

// conflictLine returns the output line for a conflict.
func conflictLine(c *site.Conflict) string {
	if c.Violation != "" {
		return fmt.Sprintf("%s  a write of site %s violates %s", c.Time.Format(time.RFC3339Nano), c.Site, c.Violation)
	}
	lost := fmt.Sprintf("%q", c.Lost)
	if c.Deletion {
		lost = "the deletion"
	}
	head := fmt.Sprintf("%s  %s of %s: %s of site %s", c.Time.Format(time.RFC3339Nano), c.Predicate, c.UID, lost, c.Site)
	if c.Unindexed != "" {
		return head + " is stored, but the " + c.Unindexed + " index of another site cannot contain it"
	}
	if c.DuplicateOf != "" {
		return head + " is also the value of " + c.DuplicateOf + ", but must be unique"
	}
	return fmt.Sprintf("%s lost against a write %v later", head, c.WonTime.Sub(c.Time))
}

// readConflicts returns the conflicts that the sites have published, oldest first.
func readConflicts(ctx context.Context, c *client.Client) ([]site.Conflict, error) {
	resp, err := c.Query(ctx, &api.Request{
		ReadOnly: true, Query: "{ q(func: has(" + schema.SiteConflicts + ")) { list: " + schema.SiteConflicts + " } }",
	})
	if err != nil {
		return nil, err
	}
	var found struct{ Q []struct{ List string } }
	if err := json.Unmarshal(resp.Json, &found); err != nil {
		return nil, err
	}
	var all []site.Conflict
	for _, q := range found.Q {
		var some []site.Conflict
		if err := json.Unmarshal([]byte(q.List), &some); err != nil {
			return nil, err
		}
		all = append(all, some...)
	}
	slices.SortStableFunc(all, func(a, b site.Conflict) int { return a.Time.Compare(b.Time) })
	return slices.CompactFunc(all, func(a, b site.Conflict) bool { // both sites of a conflict may have published it
		a.WonTime = b.WonTime
		return a == b
	}), nil
}
