package operator

import (
	"context"
	"fmt"
	"math"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"dragg/cluster/admin"
	"dragg/cmd/internal/cli"
)

func rebalance() *cobra.Command {
	cmd := &cobra.Command{
		Use: "rebalance", Short: "Show or run the moves that rebalance the groups, and change their policy",
		Args: cobra.NoArgs, RunE: cli.ShowHelp, FParseErrWhitelist: cobra.FParseErrWhitelist{UnknownFlags: true},
	}
	cmd.AddCommand(
		showCommand("plan", "Show the moves that would rebalance the groups, without running them", showPlan),
		policy(), runPlan(),
	)
	return cmd
}

func showPlan(ctx context.Context, o *Operation) error {
	var p admin.RebalancePlan
	if show, err := o.call(ctx, http.MethodGet, "/v1/rebalance/plan", nil, &p); !show {
		return err
	}
	var rows [][]any
	for _, m := range p.Moves {
		if m.SplitAt != "" {
			m.Reason += "; it is split at " + m.SplitAt
		}
		rows = append(rows, []any{m.Predicate, m.From, m.To, formatBytes(m.Bytes), permille(m.Gain), m.Reason})
	}
	if err := o.printTable("PREDICATE FROM TO SIZE GAIN REASON", rows); err != nil {
		return err
	}
	notes := slices.Concat(p.Blocked, p.Notes, p.Waiting)
	if p.Off {
		notes = append(notes, "the policy is off; only dragg cluster rebalance run starts moves, apart from drains, pins and joins")
	}
	for _, n := range notes {
		if _, err := fmt.Fprintln(o.out, "\n! "+n); err != nil {
			return err
		}
	}
	return nil
}

// permille is the value of a flag that the user specifies in percent. It is stored in thousandths, as in Zero.
type permille int

func (s permille) String() string { return fmt.Sprintf("%.1f %%", float64(s)/10) }

// Type implements pflag.Value.
func (s *permille) Type() string { return "percent" }

// Set implements pflag.Value.
func (s *permille) Set(text string) error {
	f, err := strconv.ParseFloat(strings.TrimSpace(strings.TrimSuffix(text, "%")), 64)
	if err != nil || !(0 <= f && f <= 100) {
		return fmt.Errorf("%q is not a percentage: write a number from 0 to 100, such as 5%%", text)
	}
	*s = permille(math.Round(10 * f))
	return nil
}

// policyFlags are the flags that change the policy for automatic moves. Fields without a flag remain unchanged.
type policyFlags struct {
	on, off  bool
	split    bool
	together bool
	maxMoves uint32
	interval time.Duration
	minGain  permille
	minBytes cli.Size
}

// change returns the fields of the policy that the user has set. changed reports whether a flag was set.
func (f *policyFlags) change(changed func(flag string) bool) map[string]any {
	out := map[string]any{}
	for flag, set := range map[string]func(){
		"on":        func() { out["off"] = !f.on },
		"off":       func() { out["off"] = f.off },
		"split":     func() { out["split"] = f.split },
		"together":  func() { out["together"] = f.together },
		"max-moves": func() { out["max_moves"] = f.maxMoves },
		"interval":  func() { out["interval_ms"] = f.interval.Milliseconds() },
		"min-gain":  func() { out["min_gain"] = int(f.minGain) },
		"min-bytes": func() { out["min_bytes"] = int64(f.minBytes) },
	} {
		if changed(flag) {
			set()
		}
	}
	return out
}

func policy() *cobra.Command {
	o, f := &Operation{}, &policyFlags{}
	cmd := &cobra.Command{
		Use: "policy", Short: "Show or change when tablets are moved to rebalance the groups", Args: cobra.NoArgs,
		Example: "  dragg cluster rebalance policy --interval 1m --min-bytes 1GiB",
		RunE: func(cmd *cobra.Command, _ []string) error {
			var p admin.Policy
			method, body := http.MethodGet, any(nil)
			if change := f.change(cmd.Flags().Changed); len(change) > 0 {
				method, body = http.MethodPut, change
			}
			if show, err := o.call(cmd.Context(), method, "/v1/rebalance/policy", body, &p); !show {
				return err
			}
			state := "on"
			if p.Off {
				state = "off"
			}
			interval := time.Duration(p.IntervalMs) * time.Millisecond
			return o.printTable("STATE INTERVAL MIN-GAIN MIN-BYTES SPLIT TOGETHER MAX-MOVES", [][]any{
				{state, interval, permille(p.MinGain), formatBytes(p.MinBytes), p.Split, p.Together, p.MaxMoves},
			})
		},
	}
	flags := cmd.Flags()
	flags.BoolVar(&f.on, "on", false, "enable automatic moves")
	flags.BoolVar(&f.off, "off", false, "disable automatic moves")
	flags.BoolVar(&f.split, "split", false, "split a predicate that has most of the data of its group")
	flags.BoolVar(&f.together, "together", false, "place predicates that are used together in one group; --together=false ends this")
	flags.Uint32Var(&f.maxMoves, "max-moves", 0, "maximum number of groups that receive tablets at the same time")
	flags.DurationVar(&f.interval, "interval", 0, "time between two moves that balance the same two groups, at least 1s")
	flags.Var(&f.minGain, "min-gain", "minimum improvement by moves between two groups, in percent of the data and load of two average groups")
	flags.Var(&f.minBytes, "min-bytes", "minimum size difference between groups, such as 1GiB")
	cmd.MarkFlagsMutuallyExclusive("on", "off")
	return o.add(cmd)
}

func runPlan() *cobra.Command {
	o := &Operation{}
	return o.add(&cobra.Command{
		Use: "run", Short: "Start the first move of the plan now", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			var op admin.Operation
			if show, err := o.call(cmd.Context(), http.MethodPost, "/v1/rebalance/run", struct{}{}, &op); !show {
				return err
			}
			_, err := fmt.Fprintf(o.out, "Move %s has started: %s from group %d to group %d.\n", op.ID, op.Predicate, op.From, op.To)
			return err
		},
	})
}
