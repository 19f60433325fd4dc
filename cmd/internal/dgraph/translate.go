// Package dgraph translates the command lines of Dgraph, as its documentation describes them, to those of Dragg.
//
// A flag of Dgraph becomes a flag of Dragg if there is the same thing, and is ignored with a note if Dragg needs none. Otherwise it is an
// error that names what to use. A flag that restricts clients is never ignored, unless --insecure says as much. Flags of Dragg stay as
// they are.
package dgraph

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// Translation is a command line for Dragg.
type Translation struct {
	Args  []string
	Notes []string // one line for each ignored flag
}

// Translate translates the arguments of root. If they begin with the word dgraph, as the commands in compose files do, the variables
// DGRAPH_COMMAND_FLAG of the environment are translated, too.
func Translate(root *cobra.Command, args, environment []string) (Translation, error) {
	isDgraph := len(args) > 0 && args[0] == "dgraph"
	if isDgraph {
		args = args[1:]
	}
	cmd, t := root, &translator{}
	if root.HasSubCommands() && len(args) > 0 {
		if i := slices.IndexFunc(root.Commands(), func(c *cobra.Command) bool { return c.Name() == args[0] }); i >= 0 {
			cmd, t.Args, args = root.Commands()[i], []string{args[0]}, args[1:]
		}
	}
	if t.own, t.rules = cmd.Flags(), rulesOf(cmd.Name()); t.rules == nil || cmd.HasSubCommands() && !startsWithFlag(args) {
		return Translation{Args: append(t.Args, args...)}, nil
	}
	if isDgraph {
		args = append(flagsOfVariables(cmd.Name(), environment), args...)
	}
	t.isRoot = cmd == root
	for len(args) > 0 {
		args = t.next(args)
	}
	return t.Translation, errors.Join(t.problems...)
}

func startsWithFlag(args []string) bool { return len(args) > 0 && strings.HasPrefix(args[0], "-") }

// flagsOfVariables returns the flags that Dgraph would read from the environment.
func flagsOfVariables(command string, environment []string) (flags []string) {
	for _, variable := range environment {
		if rest, ok := strings.CutPrefix(variable, "DGRAPH_"+strings.ToUpper(command)+"_"); ok {
			name, value, _ := strings.Cut(rest, "=")
			flags = append(flags, "--"+strings.ToLower(name)+"="+value)
		}
	}
	return flags
}

// translator translates the flags of one command.
type translator struct {
	Translation
	own      *pflag.FlagSet // the flags of Dragg's command
	isRoot   bool
	rules    map[string]rule
	problems []error
}

// rule translates one flag, or one option of a flag such as --limit "query-edge=100".
type rule struct {
	short    string // the flag's name of one letter
	isSwitch bool   // the flag needs no value
	// applies, if it is set, tells the values of Dgraph from those of Dragg's flag with the same name.
	applies func(value string) bool
	// translate receives the name as the user has written it, for messages.
	translate func(t *translator, name, value string)
}

// next translates the first argument and its value, and returns the others.
func (t *translator) next(args []string) []string {
	arg := args[0]
	if arg == "--" {
		t.Args = append(t.Args, args...)
		return nil
	}
	written, value, hasValue := strings.Cut(arg, "=")
	own, r, isKnown := t.find(written)
	if !isKnown && own == nil || arg == "-v" && t.isRoot && len(args) == 1 { // the latter prints the version
		t.Args = append(t.Args, arg)
		return args[1:]
	}
	used := 1
	switch needsValue := own != nil && own.NoOptDefVal == "" || own == nil && !r.isSwitch; {
	case hasValue:
	case !needsValue:
		value = "true"
	case len(args) > 1:
		value, used = args[1], 2
	case own == nil:
		t.refuse(written, "needs a value")
		return nil
	}
	if !isKnown || r.applies != nil && !r.applies(value) {
		t.Args = append(t.Args, args[:used]...)
	} else {
		r.translate(t, written, value)
	}
	return args[used:]
}

// find returns Dragg's flag with a name such as --my or -o, and the rule for Dgraph's.
func (t *translator) find(written string) (own *pflag.Flag, r rule, isKnown bool) {
	if name, ok := strings.CutPrefix(written, "--"); ok {
		r, isKnown = t.rules[name]
		if own = t.own.Lookup(name); own == nil && !isKnown {
			if f := t.own.Lookup(strings.ReplaceAll(name, "_", "-")); f != nil {
				r, isKnown = to(f.Name), true
				r.isSwitch = f.NoOptDefVal != ""
			}
		}
		return own, r, isKnown
	}
	if len(written) != 2 || written[0] != '-' {
		return nil, r, false
	}
	if own = t.own.ShorthandLookup(written[1:]); own != nil {
		return own, r, false
	}
	for _, r := range t.rules {
		if r.short == written[1:] {
			return nil, r, true
		}
	}
	return nil, r, false
}

// set adds a flag of Dragg in place of the one that the user has written.
func (t *translator) set(written, flag, value string) {
	if t.own.Lookup(flag) == nil {
		t.refuse(written, "is not available for this command")
		return
	}
	t.Args = append(t.Args, "--"+flag+"="+value)
}

func (t *translator) ignore(written, reason string) {
	t.Notes = append(t.Notes, fmt.Sprintf("%s is ignored: %s", written, reason))
}

func (t *translator) refuse(written, advice string) {
	t.problems = append(t.problems, fmt.Errorf("%s of Dgraph %s", written, advice))
}

// to returns the rule for a flag that has another name in Dragg.
func to(flag string) rule {
	return rule{translate: func(t *translator, name, value string) { t.set(name, flag, value) }}
}

// ignored returns the rule for a flag that Dragg does not need.
func ignored(reason string) rule {
	return rule{translate: func(t *translator, name, _ string) { t.ignore(name, reason) }}
}

// refused returns the rule for a flag without a counterpart. The values in harmless ask for what Dragg does anyway.
func refused(advice string, harmless ...string) rule {
	return rule{translate: func(t *translator, name, value string) {
		if !slices.Contains(harmless, strings.ToLower(value)) {
			t.refuse(name, advice)
		}
	}}
}

// options returns the rule for a flag whose value is a list such as "idx=1; group=2". The rule for "*" applies to all other options.
func options(rules map[string]rule) rule {
	return rule{translate: func(t *translator, name, value string) {
		for _, o := range parseOptions(value) {
			r, ok := rules[o.name]
			if !ok {
				r, ok = rules["*"]
			}
			if !ok {
				t.refuse(name, fmt.Sprintf("has no option %.20q", o.name))
				continue
			}
			r.translate(t, name+" "+o.name, o.value)
		}
	}}
}

type option struct{ name, value string }

func parseOptions(text string) (all []option) {
	for part := range strings.SplitSeq(text, ";") {
		name, value, _ := strings.Cut(part, "=")
		if name = strings.ReplaceAll(strings.ToLower(strings.TrimSpace(name)), "_", "-"); name != "" {
			all = append(all, option{name, strings.TrimSpace(value)})
		}
	}
	return all
}

func (r rule) withShort(letter string) rule {
	r.short = letter
	return r
}

func (r rule) asSwitch() rule {
	r.isSwitch = true
	return r
}

func (r rule) onlyIf(applies func(value string) bool) rule {
	r.applies = applies
	return r
}
