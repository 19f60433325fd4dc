package operator

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/dustin/go-humanize/english"
	"github.com/spf13/cobra"

	"dragg/cluster/admin"
	"dragg/cmd/internal/cli"
	"dragg/cmd/internal/client"
	"dragg/internal/fault"
)

// Cluster returns the command that displays and changes a cluster.
func Cluster() *cobra.Command {
	cmd := &cobra.Command{
		Use: "cluster", Short: "Show a cluster, and change its members, leaders and tablet placement",
		Long: "Each command sends a request to any Zero, which forwards it to the leading Zero. Commands that change the cluster\n" +
			"must run on the machine of a Zero, or use the token or certificate of an operator.",
		Example: "  dragg cluster status\n" +
			"  dragg cluster transfer-leader 1 3        # make node 3 the leader of group 1\n" +
			"  dragg cluster move name 2        # move the predicate name to group 2\n" +
			"  dragg cluster rebalance plan     # show the moves that would rebalance the groups\n" +
			"  dragg cluster nodes --json | jq '.nodes[].address'",
		Args: cobra.NoArgs, RunE: cli.ShowHelp, FParseErrWhitelist: cobra.FParseErrWhitelist{UnknownFlags: true},
	}
	cmd.AddCommand(
		showCommand("status", "Show a summary of the cluster and its problems", showStatus),
		showCommand("nodes", "Show the nodes and their versions, including removed ones", showNodes),
		showCommand("events", "Show recent starts, failures, elections and moves", showEvents),
		showCommand("groups", "Show the leader, members and size of each group", showGroups),
		showCommand("tablets", "Show the group, size and load of each tablet", showTablets),
		addNode(), removeNode(), transferLeader(), drain(), undrain(),
		moveTablet(), splitTablet(), joinParts(), pin(), unpin(),
		showCommand("moves", "Show the running moves and their progress", showMoves), cancelMove(),
		operations(), rebalance(),
	)
	cmd.AddCommand(oldClusterCommands()...)
	return cmd
}

// Operation contains the flags of a command that uses the REST API of a Zero, and sends the requests.
type Operation struct {
	At     client.Target
	token  string
	client http.Client
	asJSON bool // print the response as JSON
	out    io.Writer
}

// add adds the flags that all requests share.
func (o *Operation) add(cmd *cobra.Command) *cobra.Command {
	o.At.AddZero(cmd.Flags(), []string{"localhost"}, ", or address or URL of the HTTP service")
	o.At.AddOffset(cmd.Flags())
	cmd.Flags().StringVar(&o.token, "token", "", "token of an operator, from dragg login or dragg access add-program")
	dialer := net.Dialer{Timeout: client.ReachTimeout}
	o.client.Transport = &http.Transport{Proxy: http.ProxyFromEnvironment, DialContext: dialer.DialContext}
	cmd.Flags().BoolVar(&o.asJSON, "json", false, "print the response as JSON")
	run := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		o.out = cmd.OutOrStdout()
		return run(cmd, args)
	}
	return cli.Configurable(cmd)
}

// operationTimeout limits one request. An election may take seconds.
const operationTimeout = 30 * time.Second

// call sends a request and decodes the response into result. With --json, it prints the response, and show is false:
// the caller must not print the result.
func (o *Operation) call(ctx context.Context, method, path string, body, result any) (show bool, err error) {
	raw, err := o.Send(ctx, method, path, body)
	if err != nil {
		return false, err
	}
	if o.asJSON {
		return false, cli.PrintJSON(o.out, raw)
	}
	return true, o.Read(raw, result)
}

// Read decodes a response of a Zero into result.
func (o *Operation) Read(raw []byte, result any) error {
	if err := json.Unmarshal(raw, result); err != nil {
		return fmt.Errorf("unexpected response, not from a Zero: %w", err)
	}
	return nil
}

// Send sends a request to the first Zero that accepts a connection.
func (o *Operation) Send(ctx context.Context, method, path string, body any) (raw []byte, err error) {
	ctx, cancel := context.WithTimeout(ctx, operationTimeout)
	defer cancel()
	var text []byte
	if body != nil {
		if text, err = json.Marshal(body); err != nil {
			return nil, err
		}
	}
	for _, zero := range o.At.Zeros {
		if raw, err = o.sendTo(ctx, method, o.At.ZeroURL(ctx, zero)+path, text); !refusesConnection(err) {
			return raw, err
		}
	}
	return nil, err
}

// refusesConnection reports whether err means that no server has received the request.
func refusesConnection(err error) bool {
	failed, ok := errors.AsType[*net.OpError](err)
	return ok && failed.Op == "dial"
}

// responseHead is the part of an HTTP response before its body.
type responseHead struct {
	Status     string
	StatusCode int
}

// exchange sends a request with the operator's token and certificate.
func (o *Operation) exchange(ctx context.Context, method, url string, body []byte) (head responseHead, raw []byte, err error) {
	req, err := http.NewRequestWithContext(ctx, method, url, bytes.NewReader(body))
	if err != nil {
		return head, nil, fmt.Errorf("--zero: %w", err)
	}
	req.Header.Set("Content-Type", "application/json")
	if o.token != "" {
		req.Header.Set("Authorization", "Bearer "+o.token)
	}
	if t, ok := o.client.Transport.(*http.Transport); ok && t.TLSClientConfig == nil {
		if t.TLSClientConfig, err = o.At.TLS(); err != nil {
			return head, nil, err
		}
	}
	resp, err := o.client.Do(req)
	if err != nil {
		return head, nil, err
	}
	raw, err = io.ReadAll(resp.Body)
	if err := errors.Join(err, resp.Body.Close()); err != nil {
		return head, nil, fmt.Errorf("%s: %w", url, err)
	}
	if resp.TLS == nil && bytes.Contains(raw, []byte("HTTP request to an HTTPS server")) && resp.StatusCode == http.StatusBadRequest {
		if o.At.Certs != "" {
			return head, nil, fmt.Errorf("the server at %[1]s uses TLS: write its address as https://%[1]s", req.URL.Host)
		}
		return head, nil, errors.New(client.NeedsCerts(req.URL.Host))
	}
	return responseHead{resp.Status, resp.StatusCode}, raw, nil
}

// sendTo sends a request to one Zero.
func (o *Operation) sendTo(ctx context.Context, method, zeroURL string, body []byte) ([]byte, error) {
	resp, raw, err := o.exchange(ctx, method, zeroURL, body)
	if failed, ok := errors.AsType[*url.Error](err); ok && failed.Op != "parse" {
		return nil, fmt.Errorf("no Zero responds at %s: check that it runs, and give its address with --zero, or --port-offset as for "+
			"the server: %w", zeroURL, err)
	} else if err != nil {
		return nil, err
	}
	if resp.StatusCode == http.StatusOK || resp.StatusCode == http.StatusAccepted {
		return raw, nil
	}
	var refused admin.Error
	if err := json.Unmarshal(raw, &refused); err != nil || refused.Message == "" {
		return nil, fmt.Errorf("unexpected response from %s, not from a Zero: status %s; give the address of a Zero with --zero",
			zeroURL, resp.Status)
	}
	return nil, apiError(refused)
}

// apiError is an error response of a Zero.
type apiError admin.Error

// Error returns the message and the code.
func (r apiError) Error() string { return fmt.Sprintf("%s (%s)", r.Message, r.Code) }

// showCommand returns a command that only displays information. show requests and prints it.
func showCommand(name, short string, show func(ctx context.Context, o *Operation) error) *cobra.Command {
	o := &Operation{}
	return o.add(&cobra.Command{
		Use: name, Short: short, Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error { return show(cmd.Context(), o) },
	})
}

// removeCommand returns a command that deletes an object of the REST API. The URL path of the object is path, a slash, and the argument of
// the command. message is the format of the printed message, with %s for the name of the object.
func removeCommand(use, short, path, message string, hasNamespace bool) *cobra.Command {
	o, namespace := &Operation{}, uint64(0)
	cmd := &cobra.Command{
		Use: use, Short: short, Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			if args[0] == "" {
				return errors.New("the name is empty")
			}
			var removed struct{ Name string }
			at := path + "/" + url.PathEscape(args[0])
			if hasNamespace {
				at += fmt.Sprintf("?namespace=%d", namespace)
			}
			show, err := o.call(cmd.Context(), http.MethodDelete, at, nil, &removed)
			if err != nil || !show {
				return err
			}
			_, err = fmt.Fprintf(o.out, message+"\n", removed.Name)
			return err
		},
	}
	if hasNamespace {
		cmd.Flags().Uint64Var(&namespace, "namespace", 0, "namespace of NAME")
	}
	return o.add(cmd)
}

// PrintTable prints a table to the output of the command.
func (o *Operation) printTable(head string, rows [][]any) error {
	return cli.PrintTable(o.out, head, rows)
}

func showGroups(ctx context.Context, o *Operation) error {
	var a admin.Groups
	if show, err := o.call(ctx, http.MethodGet, "/v1/groups", nil, &a); !show {
		return err
	}
	return o.groups(a)
}

func (o *Operation) groups(a admin.Groups) error {
	var rows [][]any
	for _, g := range a.Groups {
		rows = append(rows, []any{g.ID, formatLeader(g.Leader), list(g.Voters), list(g.Learners), g.Tablets, sizeOf(g)})
	}
	return o.printTable("GROUP LEADER VOTERS LEARNERS TABLETS SIZE", rows)
}

// sizeOf formats the size of a group.
func sizeOf(g admin.GroupInfo) string {
	switch {
	case g.Tablets > 0 && g.Bytes == 0 && (g.UnknownSizes > 0 || g.Leader == 0): // an older Zero does not count the unknown sizes
		return "unknown"
	case g.UnknownSizes > 0:
		return formatBytes(g.Bytes) + " or more"
	}
	return formatBytes(g.Bytes)
}

func showTablets(ctx context.Context, o *Operation) error {
	var a admin.Tablets
	if show, err := o.call(ctx, http.MethodGet, "/v1/tablets", nil, &a); !show {
		return err
	}
	var rows [][]any
	for _, t := range a.Tablets {
		size, load, moving, pinned := "", "", "", ""
		if t.Bytes != nil {
			size = formatBytes(*t.Bytes)
		}
		if t.Load != nil {
			load = fmt.Sprintf("%.1f/s", *t.Load)
		}
		if t.MovingTo != 0 {
			moving = fmt.Sprintf("group %d", t.MovingTo)
		}
		if t.PinnedTo != 0 {
			pinned = fmt.Sprintf("group %d", t.PinnedTo)
		}
		rows = append(rows, []any{t.Predicate, t.Group, size, load, t.Epoch, moving, pinned})
	}
	return o.printTable("PREDICATE GROUP SIZE LOAD EPOCH MOVING-TO PINNED-TO", rows)
}

func showStatus(ctx context.Context, o *Operation) error {
	var c admin.Cluster
	if show, err := o.call(ctx, http.MethodGet, "/v1/cluster", nil, &c); !show {
		if e, ok := errors.AsType[apiError](err); ok && e.Code == fault.Unavailable.String() {
			return fmt.Errorf("%w\nIf this persists, the Zeros have no majority, and nothing can commit. dragg cluster events shows which ones "+
				"have stopped: start them again with their directories. %s", err, recoveryAdvice)
		}
		return err
	}
	var groups admin.Groups
	if _, err := o.call(ctx, http.MethodGet, "/v1/groups", nil, &groups); err != nil {
		return err
	}
	var nodes admin.Nodes
	if _, err := o.call(ctx, http.MethodGet, "/v1/nodes", nil, &nodes); err != nil {
		return err
	}
	if _, err := fmt.Fprintf(o.out, "Cluster %s: %s, %s of up to %s, %s, %s. The Zeros are group 0.\n\n", c.ID, counted(c.Zeros, "Zero"),
		counted(c.Groups, "group"), counted(int(c.Replicas), "voter"), counted(c.Alphas, "Alpha"), counted(c.Tablets, "tablet")); err != nil {
		return err
	}
	if err := o.groups(groups); err != nil {
		return err
	}
	for _, problem := range problems(c, groups, nodes) {
		if _, err := fmt.Fprintln(o.out, "\n! "+problem); err != nil {
			return err
		}
	}
	return nil
}

// counted returns a number with a noun, such as "1 group" or "2 groups".
func counted(n int, noun string) string { return english.Plural(n, noun, noun+"s") }

// isDrained reports whether all nodes of a group are being drained.
func isDrained(group uint32, nodes admin.Nodes) bool {
	return !slices.ContainsFunc(nodes.Nodes, func(n admin.Node) bool { return n.Group == group && !n.Draining })
}

// isJoining reports whether a group has a member that becomes a voter when it has received the data.
func isJoining(group uint32, nodes admin.Nodes) bool {
	return slices.ContainsFunc(nodes.Nodes, func(n admin.Node) bool { return n.Group == group && n.Joining && !n.Unresponsive })
}

// recoveryAdvice is the last resort for a group without a majority.
const recoveryAdvice = "If the directories are lost, see dragg recover --help."

// problems returns the problems of a cluster that an operator should investigate.
func problems(c admin.Cluster, groups admin.Groups, nodes admin.Nodes) (out []string) {
	for _, g := range groups.Groups {
		down := slices.DeleteFunc(slices.Clone(g.Voters), func(id uint64) bool {
			return !slices.ContainsFunc(nodes.Nodes, func(n admin.Node) bool { return n.Group == g.ID && n.ID == id && n.Unresponsive })
		})
		switch {
		case len(down) > 0 && 2*len(down) >= len(g.Voters):
			out = slices.Insert(out, 0, fmt.Sprintf("Group %d has no leader. It has no majority, so its writes and strong reads fail. "+
				"Start %d of its unresponsive voters (%s) again with the same --data. %s",
				g.ID, len(down)-(len(g.Voters)-1)/2, list(down), recoveryAdvice))
		case g.Leader == 0:
			out = append(out, fmt.Sprintf("Group %d has no leader. If this persists, check that a majority of its members is running.", g.ID))
		case isDrained(g.ID, nodes) && g.Tablets == 0: // it has nothing to lose
		case g.ID != 0 && len(g.Voters) < int(c.Replicas) && isJoining(g.ID, nodes):
			out = append(out, fmt.Sprintf("Group %d has %d of %d voters. A new Alpha is still receiving the data.", g.ID, len(g.Voters), c.Replicas))
		case g.ID != 0 && len(g.Voters) < int(c.Replicas):
			out = append(out, fmt.Sprintf("Group %d has %d of %d voters. Start more Alphas.", g.ID, len(g.Voters), c.Replicas))
		case len(g.Voters) == 2:
			out = append(out, fmt.Sprintf("Group %d has 2 voters and becomes unavailable if either fails. Three voters tolerate one failure.", g.ID))
		}
	}
	for _, n := range nodes.Nodes {
		if n.Unresponsive {
			out = append(out, fmt.Sprintf("%s of group %d at %s is unresponsive.", nodeName(n), n.Group, n.Address))
		}
	}
	return out
}

// nodeName returns a name such as "Alpha 1". The id alone is ambiguous, because Zeros and Alphas are numbered separately.
func nodeName(n admin.Node) string {
	if n.Group == 0 {
		return fmt.Sprintf("Zero %d", n.ID)
	}
	return fmt.Sprintf("Alpha %d", n.ID)
}

func numberOf(what, text string) (uint64, error) {
	n, err := strconv.ParseUint(text, 10, 64)
	if err != nil {
		shown := map[string]string{"NODE": "nodes", "GROUP": "groups", "MOVE": "moves"}[what]
		return 0, fmt.Errorf("%s: %q is not a number; dragg cluster %s lists the valid ones", what, text, shown)
	}
	return n, nil
}

// formatLeader formats the id of a leader, or returns "" if it is unknown.
func formatLeader(id uint64) string {
	if id == 0 {
		return ""
	}
	return strconv.FormatUint(id, 10)
}

func list(ids []uint64) string {
	out := make([]string, len(ids))
	for i, id := range ids {
		out[i] = strconv.FormatUint(id, 10)
	}
	return strings.Join(out, ",")
}

// formatBytes formats a size with a binary unit.
func formatBytes(n int64) string {
	units := []string{"B", "KiB", "MiB", "GiB", "TiB"}
	v, unit := float64(n), 0
	for v >= 1024 && unit < len(units)-1 {
		v, unit = v/1024, unit+1
	}
	if unit == 0 {
		return fmt.Sprintf("%d B", n)
	}
	return fmt.Sprintf("%.1f %s", v, units[unit])
}

// oldClusterCommands returns the subcommands of dragg cluster under their earlier names.
func oldClusterCommands() []*cobra.Command {
	return []*cobra.Command{
		cli.WithOldName("add", addNode()),
		cli.WithOldName("cancel", cancelMove()),
		cli.WithOldName("promote", transferLeader()),
	}
}
