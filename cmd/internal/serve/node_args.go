package serve

import (
	"path/filepath"
	"strconv"

	"github.com/spf13/pflag"
)

// ChangedAlphaFlags returns the flags of an Alpha that the user has set, as arguments.
func ChangedAlphaFlags(set *pflag.FlagSet) (out []string) {
	of := pflag.NewFlagSet("alpha", pflag.ContinueOnError)
	new(AlphaFlags).Add(of)
	of.VisitAll(func(f *pflag.Flag) {
		f = set.Lookup(f.Name)
		if f == nil || !f.Changed {
			return
		}
		values := []string{f.Value.String()}
		if list, ok := f.Value.(pflag.SliceValue); ok {
			values = list.GetSlice()
		}
		for _, v := range values {
			out = append(out, "--"+f.Name+"="+v)
		}
	})
	return out
}

// NodeArgs returns the arguments that give node i of a local cluster, or a local site, the same settings.
func (f *Flags) NodeArgs(name string, i int, memory int64) []string {
	args := []string{
		"--data", filepath.Join(f.Data, name), "--port-offset", strconv.Itoa(f.Offset + i),
		"--memory-limit", strconv.FormatInt(memory>>20, 10) + "MiB", "--log-level", f.Log.Level, "--log-format", f.Log.Format,
		"--disk-reserve", strconv.FormatInt(int64(f.reserve)>>20, 10) + "MiB",
	}
	if f.KeyFile != "" {
		args = append(args, "--encryption-key", f.KeyFile)
	}
	if f.collector != "" {
		args = append(args, "--otlp", f.collector)
	}
	return append(append(args, f.Security.args()...), f.audit.args(name)...)
}
