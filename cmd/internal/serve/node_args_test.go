package serve

import (
	"testing"

	"github.com/spf13/pflag"
)

// The nodes of a local cluster, and local sites, have the same flags as dragg up. The test sets every flag that dragg up shares with dragg
// alpha, and parses the arguments of a node.
func TestNodesHaveTheFlagsOfUp(t *testing.T) {
	own := map[string]bool{"data": true, "port-offset": true, "memory-limit": true, "audit": true} // each node has its own value
	inProcess := map[string]bool{"cpu-profile": true, "report-fd": true}
	values := map[string]string{
		"bool": "true", "duration": "7m0s", "int": "7", "size": "7340032", "string": "x", "stringSlice": "a:1,b:2", "url": "http://a:1/b",
		"level": "serializable",
	}
	set := func() (*Flags, *pflag.FlagSet) {
		f, a, flags := &Flags{}, &AlphaFlags{}, pflag.NewFlagSet("", pflag.ContinueOnError)
		f.Add(flags, "data")
		a.Add(flags)
		return f, flags
	}
	f, up := set()
	up.VisitAll(func(flag *pflag.Flag) {
		value, ok := values[flag.Value.Type()]
		if flag.DefValue == value {
			value = "false"
		}
		if err := up.Set(flag.Name, value); err != nil || !ok {
			t.Fatalf("--%s: %v", flag.Name, err)
		}
	})
	_, node := set()
	if err := node.Parse(append(f.NodeArgs("node", 1, 1<<30), ChangedAlphaFlags(up)...)); err != nil {
		t.Fatal(err)
	}
	up.VisitAll(func(flag *pflag.Flag) {
		if got := node.Lookup(flag.Name); !inProcess[flag.Name] && (!got.Changed || !own[flag.Name] && got.Value.String() != flag.Value.String()) {
			t.Errorf("--%s is %q, want %q", flag.Name, got.Value, flag.Value)
		}
	})
}
