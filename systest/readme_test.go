//go:build systest

package systest

import (
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

// runTutorial runs the commands of the tutorial in order, and compares their output with the text.
func runTutorial(t *testing.T, d *Dragg) {
	t.Helper()
	root, err := filepath.Abs("..")
	if err != nil {
		t.Fatal(err)
	}
	page, err := os.ReadFile(filepath.Join(root, "docs", "tutorial.md"))
	if err != nil {
		t.Fatal(err)
	}
	text, _, found := strings.Cut(string(page), "\n**Crash the server.**")
	if !found {
		t.Fatal("the tutorial lacks the expected sections")
	}
	at, err := url.Parse(d.HTTP())
	if err != nil {
		t.Fatal(err)
	}
	here := strings.NewReplacer("localhost:8080", at.Host, "go run ./examples/client", "go -C "+root+" run ./examples/client --alpha "+d.GRPC())
	blocks := regexp.MustCompile("(?ms)^```sh\n(.*?)^```\n(?:```(?:json)?\n(.*?)^```\n)?").FindAllStringSubmatch(text, -1)
	if len(blocks) < 8 {
		t.Fatalf("only %d commands found", len(blocks))
	}
	dir := t.TempDir() // same layout as the repository, but with the data of this database
	for name, to := range map[string]string{"bin": filepath.Dir(d.Bin), "examples": filepath.Join(root, "examples"), "data": d.Data} {
		to, err := filepath.Abs(to)
		if err == nil {
			err = os.Symlink(to, filepath.Join(dir, name))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	for _, b := range blocks {
		cmd := exec.CommandContext(t.Context(), "bash", "-ec", here.Replace(b[1]))
		cmd.Dir, cmd.Env = dir, append(os.Environ(), "DRAGG_PORT_OFFSET="+strconv.Itoa(d.offset))
		out, err := cmd.CombinedOutput()
		if err != nil || !shownAs(b[2]).MatchString(strings.TrimSpace(string(out))) {
			t.Errorf("%s\ngot\n%s%v\nwant\n%s", b[1], out, err, b[2])
		}
	}
}

// shownAs returns a pattern for an output in the README. Timestamps, uids and durations may differ.
func shownAs(text string) *regexp.Regexp {
	pattern := regexp.QuoteMeta(strings.TrimSpace(text))
	for varies, by := range map[string]string{
		`0x[0-9a-f]+`:                   `0x[0-9a-f]+`,
		`(_ts":\s?)\d+`:                 `$1\d+`,
		` in [0-9.]+m?s \\\(\d+/s\\\),`: ` in \S+ \(\d+/s\),`,
		`\\\{ \\\.\\\.\\\. \\\}`:        `\{.*\}`,
	} {
		pattern = regexp.MustCompile(varies).ReplaceAllString(pattern, strings.ReplaceAll(by, "$1", "${1}"))
	}
	return regexp.MustCompile(`\A` + pattern + `\z`)
}
