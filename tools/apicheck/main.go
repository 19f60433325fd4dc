// Apicheck prints the changes of a module that break programs which were written against earlier versions of it.
//
//	apicheck [-old-build-flag FLAG] OLD_DIRECTORY... NEW_DIRECTORY
//
// It follows the rules of golang.org/x/exp/apidiff, which cannot be used here because it compares one package at a time. It reports a type
// that has moved and left an alias as changed, and does not look into types of internal packages that exported names reveal.
package main

import (
	"errors"
	"flag"
	"fmt"
	"go/types"
	"os"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"
)

func main() {
	var oldFlags []string
	flag.Func("old-build-flag", "flag of go build for the old versions", func(f string) error {
		oldFlags = append(oldFlags, f)
		return nil
	})
	flag.Parse()
	lines, err := run(flag.Args(), oldFlags)
	if err != nil {
		fmt.Fprintln(os.Stderr, "apicheck:", err)
		os.Exit(1)
	}
	fmt.Println(strings.Join(lines, "\n"))
}

// run returns the incompatible changes from each of the earlier directories to the last one.
func run(dirs, oldFlags []string) (lines []string, err error) {
	if len(dirs) < 2 {
		return nil, errors.New("name the directories of the old versions, and then that of the new version")
	}
	now, err := load(dirs[len(dirs)-1], nil)
	if err != nil {
		return nil, err
	}
	for _, dir := range dirs[:len(dirs)-1] {
		before, err := load(dir, oldFlags)
		if err != nil {
			return nil, err
		}
		lines = append(lines, compare(before, now)...)
	}
	slices.Sort(lines)
	return slices.Compact(lines), nil
}

// module has the packages that other modules can import, by path. The helpers of the tests are not among them.
type module map[string]*types.Package

func load(dir string, buildFlags []string) (module, error) {
	all, err := packages.Load(&packages.Config{Dir: dir, BuildFlags: buildFlags, Mode: packages.NeedName | packages.NeedTypes}, "./...")
	if err != nil {
		return nil, err
	}
	if packages.PrintErrors(all) > 0 {
		return nil, fmt.Errorf("%s does not compile", dir)
	}
	public := module{}
	for _, p := range all {
		if p.Name != "main" && !strings.Contains(p.PkgPath+"/", "/internal/") && !strings.Contains(p.PkgPath+"/", "/systest/") {
			public[p.PkgPath] = p.Types
		}
	}
	return public, nil
}
