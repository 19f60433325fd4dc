// Apicheck prints the changes of a module that break programs which were written against an earlier version of it.
//
//	apicheck OLD_DIRECTORY NEW_DIRECTORY
//
// It adds one thing to apidiff, which reports a type that has moved and left an alias as changed, and does not look into it. Apicheck
// compares the fields and methods of such a type at its new place.
package main

import (
	"errors"
	"fmt"
	"go/types"
	"os"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/packages"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "apicheck:", err)
		os.Exit(1)
	}
}

func run(args []string) error {
	if len(args) != 2 {
		return errors.New("name the directories of the old and of the new version")
	}
	before, err := load(args[0])
	if err != nil {
		return err
	}
	now, err := load(args[1])
	if err != nil {
		return err
	}
	var lines []string
	for path, old := range before {
		if now[path] == nil {
			lines = append(lines, path+": removed")
			continue
		}
		for _, change := range changes(old, now[path]) {
			lines = append(lines, path+"."+change)
		}
	}
	slices.Sort(lines)
	_, err = fmt.Println(strings.Join(lines, "\n"))
	return err
}

// load returns the packages of a module that other modules can import, by path. The helpers of the tests are not among them.
func load(dir string) (map[string]*types.Package, error) {
	all, err := packages.Load(&packages.Config{Dir: dir, Mode: packages.NeedName | packages.NeedTypes}, "./...")
	if err != nil {
		return nil, err
	}
	if packages.PrintErrors(all) > 0 {
		return nil, fmt.Errorf("%s does not compile", dir)
	}
	public := map[string]*types.Package{}
	for _, p := range all {
		if p.Name != "main" && !strings.Contains(p.PkgPath+"/", "/internal/") && !strings.Contains(p.PkgPath+"/", "/systest/") {
			public[p.PkgPath] = p.Types
		}
	}
	return public, nil
}

// changes returns the incompatible changes of a package, including those of its types that have moved.
func changes(old, now *types.Package) []string {
	list := incompatible(old, now)
	for _, name := range old.Scope().Names() {
		alias, ok := now.Scope().Lookup(name).(*types.TypeName)
		if !ok || !alias.Exported() {
			continue
		}
		moved, ok := types.Unalias(alias.Type()).(*types.Named)
		if !ok || moved.Obj().Pkg() == now || moved.Obj().Name() != name {
			continue
		}
		isOfType := regexp.MustCompile(`^(\(\*)?` + name + `\b`)
		for _, change := range incompatible(old, moved.Obj().Pkg()) {
			if isOfType.MatchString(change) {
				list = append(list, change)
			}
		}
	}
	return list
}

var (
	typeChange = regexp.MustCompile(`: changed from (.*) to (.*)$`)
	qualifier  = regexp.MustCompile(`\bdragg/[\w/]+\.`)
)

// incompatible returns the incompatible changes that apidiff finds, unless they change only the package of a type.
func incompatible(old, now *types.Package) (list []string) {
	for _, c := range apidiff.Changes(old, now).Changes {
		m := typeChange.FindStringSubmatch(qualifier.ReplaceAllString(c.Message, ""))
		if !c.Compatible && (m == nil || m[1] != m[2]) {
			list = append(list, c.Message)
		}
	}
	return list
}
