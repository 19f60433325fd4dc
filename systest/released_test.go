//go:build systest

package systest

import (
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"dragg/internal/await"
	"dragg/internal/seed"
)

// The version tells the current program from every release.
func TestVersionIsNew(t *testing.T) {
	versionOf := func(bin string) string {
		out, err := exec.CommandContext(t.Context(), bin, "version").Output()
		if err != nil {
			t.Fatalf("%s: %v; run make released-programs first", bin, err)
		}
		return regexp.MustCompile(`\d+\.\d+\.\d+`).FindString(string(out))
	}
	current := currentProgram(t)
	for _, release := range Releases()[1:] { // the first release has no version
		if version := versionOf(current); version == versionOf(BinaryOf(release, current)) {
			t.Errorf("the release %s has the version %s too: set the next one, as CONTRIBUTING.md describes", release, version)
		}
	}
}

// The current program opens the data of each release, and restores its backups. The release writes every kind of thing that it can
// store. The responses must be the same before and after the upgrade.
func TestReleasedData(t *testing.T) {
	t.Parallel()
	for _, release := range Releases() {
		t.Run(release+"/killed with all data in the log", func(t *testing.T) {
			t.Parallel()
			testReleasedData(startRelease(t, release, 2, false), false)
		})
		if release == firstRelease || seed.Long() { // the encrypted data has a checkpoint too
			t.Run(release+"/stopped after a checkpoint", func(t *testing.T) {
				t.Parallel()
				testReleasedData(startRelease(t, release, 2, false), true)
			})
		}
		if release != firstRelease {
			t.Run(release+"/encrypted", func(t *testing.T) {
				t.Parallel()
				testReleasedData(startRelease(t, release, 2, true), true)
			})
		}
	}
}

func testReleasedData(c *releasedCluster, checkpoint bool) {
	kinds := slices.DeleteFunc(slices.Clone(storedKinds), func(k storedKind) bool { return !c.has(k.since) })
	// A backup does not depend on checkpoints, so one plain and one encrypted backup are enough.
	withBackup := c.has(secondRelease) && (!checkpoint || c.keyArgs != nil)
	backups := filepath.Join(c.dir, "backups")
	backUp := func() { c.runAsRoot(append([]string{"backup", "--fast", "--to", backups}, c.keyArgs...)...) }

	for i, k := range kinds {
		if withBackup && i == len(kinds)-1 {
			backUp() // the last kind is only in the incremental backup
		}
		if k.write != nil {
			k.write(c)
		}
	}
	if withBackup {
		backUp()
	}
	before := map[string]string{}
	for _, k := range kinds {
		before[k.name] = k.read(c)
		for _, want := range k.want {
			if !strings.Contains(before[k.name], want) {
				c.t.Errorf("%s: %s is missing in the response of the release:\n%s", k.name, want, before[k.name])
			}
		}
	}
	pending := c.post("groot", "/mutate", "application/rdf", `{ set { <0x6> <email> "pending@example.com" . } }`).Extensions.Txn
	// A serializable transaction stores the tracking bound, below which the next leader aborts transactions. So only one run has it.
	isTracked := checkpoint && c.has(thirdRelease)
	if isTracked {
		c.post("groot", "/query?isolation=serializable", "application/dql", `{ q(func: uid(1)) { name } }`)
	}
	if checkpoint {
		c.checkpoint()
	}
	c.mutate("groot", `set { <0x7> <email> "last@example.com" . }`)
	c.stop(!checkpoint)

	c.startCurrent()
	compareKinds(c, "after the upgrade", kinds, before)
	// The first release stores vectors, but cannot search them.
	c.expect(`{ q(func: similar_to(v, 1, "[0.1, 1]")) { uid } }`, `{"q":[{"uid":"0x2"}]}`)
	checkPendingAfterUpgrade(c, string(pending), isTracked)
	checkWritesAfterUpgrade(c)
	c.stop(false)
	for _, n := range c.Alphas {
		c.command(append([]string{"fsck", "--data", n.Data, "--zero-data", c.Zeros[0].Data}, c.keyArgs...)...)
	}

	if withBackup {
		kinds = slices.DeleteFunc(kinds, func(k storedKind) bool { return !k.inBackup })
		compareKinds(restoreReleased(c, backups), "after the restore", kinds, before)
		compareKinds(restoreReleasedDirectory(c, backups), "after the restore into a directory", kinds, before)
	}
}

func compareKinds(c *releasedCluster, when string, kinds []storedKind, before map[string]string) {
	for _, k := range kinds {
		if got := k.read(c); got != before[k.name] {
			c.t.Errorf("%s %s:\n%s\nthe release returned:\n%s", k.name, when, got, before[k.name])
		}
	}
}

// checkPendingAfterUpgrade commits the transaction that was pending during the upgrade. Below the tracking bound, it must be aborted.
func checkPendingAfterUpgrade(c *releasedCluster, pending string, isTracked bool) {
	const emails = `{ q(func: eq(email, ["pending@example.com", "last@example.com"])) { uid } }`
	c.expect(emails, `{"q":[{"uid":"0x7"}]}`)
	var txn struct {
		StartTs uint64 `json:"start_ts"`
		Hash    string
	}
	c.decode(pending, &txn)
	commit := fmt.Sprintf("/commit?startTs=%d&hash=%s", txn.StartTs, txn.Hash)
	if !isTracked {
		c.post("groot", commit, "application/json", pending)
		c.expect(emails, `{"q":[{"uid":"0x6"},{"uid":"0x7"}]}`)
		return
	}
	got := c.request(http.MethodPost, c.Alphas[0].HTTP()+commit, "application/json", c.token("groot"), pending)
	if !strings.Contains(got, `"class":"aborted"`) {
		c.t.Errorf("the commit below the tracking bound returns %s", got)
	}
	c.expect(emails, `{"q":[{"uid":"0x7"}]}`)
}

// checkWritesAfterUpgrade changes old lists and indexes.
func checkWritesAfterUpgrade(c *releasedCluster) {
	if c.has(thirdRelease) {
		c.mutate("groot", "delete { <0x11> * * . }") // also deletes the owned node
		c.expect(`{ q(func: has(room)) { uid } }`, `{"q":[{"uid":"0x10"}]}`)
	}
	c.mutate("groot", "set {\n_:new <name> \"Cy Lee\" .\n<0x1> <friend> _:new .\n} delete { <0x1> <many> <1000> . }")
	c.expect(`{ q(func: anyofterms(name, "lee")) { name count(friend) count(many) } }`,
		`{"q":[{"name":"Ann Lee","count(friend)":3,"count(many)":4999},{"name":"Cy Lee","count(friend)":0,"count(many)":0}]}`)
	if c.has(secondRelease) {
		clear(c.tokens) // until here, the tokens of the release were used
		c.token("rita")
		if changes := c.runAsRoot("changes", "--follower", "shop"); !strings.Contains(changes, "last@example.com") {
			c.t.Errorf("the follower has lost the history from before the upgrade:\n%s", changes)
		}
	}
}

// expect checks the response to a query.
func (c *releasedCluster) expect(query, want string) {
	c.t.Helper()
	if got := c.query("groot", query); got != want {
		c.t.Errorf("%s returns\n%s\nwant\n%s", query, got, want)
	}
}

// restoreReleased restores the backups of a release into a new cluster of the current program.
func restoreReleased(old *releasedCluster, backups string) *releasedCluster {
	c := newSuccessor(old, old.t.TempDir(), 1)
	c.start()
	c.command(append([]string{"restore", "--from", backups, "--alpha", c.Alphas[0].GRPC()}, old.keyArgs...)...)
	return c
}

// restoreReleasedDirectory is like restoreReleased, but fills the directories of two groups before they start. An earlier restore into the
// same place was killed.
func restoreReleasedDirectory(old *releasedCluster, backups string) *releasedCluster {
	dir := old.t.TempDir()
	if err := os.MkdirAll(filepath.Join(dir, "unfinished-load", "nodes", "alpha1", "p", "CURRENT"), 0o700); err != nil {
		old.t.Fatal(err)
	}
	c := newSuccessor(old, dir, 2)
	c.command(append([]string{"restore", "--from", backups, "--data", dir, "--groups", "2"}, old.keyArgs...)...)
	for _, n := range c.Nodes() {
		n.args = append(n.args, old.keyArgs...)
	}
	c.start()
	return c
}

// newSuccessor prepares a cluster of the current program for the backups of a release.
func newSuccessor(old *releasedCluster, dir string, groups int) *releasedCluster {
	c := &releasedCluster{t: old.t, release: old.release, tokens: map[string]string{}}
	var err error
	if c.Cluster, err = NewCluster(currentProgram(c.t), dir, 1, groups, 1); err != nil {
		c.t.Fatal(err)
	}
	endCluster(c.t, c.Cluster)
	return c
}

// Sites of each release continue to exchange changes after an upgrade. One site is upgraded from its log and the other from a
// checkpoint. Both have writes that the other has not received, so the stored stamps and CRDTs decide the result.
func TestReleasedSites(t *testing.T) {
	t.Parallel()
	for _, release := range Releases()[slices.Index(Releases(), secondRelease):] {
		t.Run(release, func(t *testing.T) {
			a, b := startRelease(t, release, 1, false), startRelease(t, release, 1, false)
			a.alter("groot", "name: string @index(exact) .\nfriend: [uid] .\n"+crdtSchema)
			a.mutate("groot", "set {\n<0x1> <name> \"first\" .\n<0x1> <likes> \"10\" .\n<0x1> <labels> \"old\" .\n}")
			sites := a.writeFile("sites.yaml", fmt.Sprintf("sites: [{id: 1, name: a, address: [%q]}, {id: 2, name: b, address: [%q]}]",
				a.Alphas[0].NodeAddress(), b.Alphas[0].NodeAddress()))
			a.operate("site", "apply", sites, "--site", "a")
			converge := func(c *releasedCluster, want string) {
				await.Until(t, "the sites agree", func() error {
					if got := c.query("groot", `{ q(func: uid(1)) { name likes labels } }`); got != want {
						return fmt.Errorf("got %s, want %s", got, want)
					}
					return nil
				})
			}
			converge(b, `{"q":[{"name":"first","likes":10,"labels":["old"]}]}`)

			a.stop(true)
			b.mutate("groot", "set {\n<0x1> <name> \"earlier\" .\n<0x1> <likes> \"13\" .\n} delete { <0x1> <labels> \"old\" . }")
			b.checkpoint()
			b.stop(false)
			a.start()
			a.mutate("groot", "set {\n<0x1> <name> \"later\" .\n<0x1> <likes> \"11\" .\n<0x1> <labels> \"new\" .\n}")
			a.stop(true)

			a.startCurrent()
			b.startCurrent()
			converge(a, `{"q":[{"name":"later","likes":14,"labels":["new"]}]}`)
			converge(b, `{"q":[{"name":"later","likes":14,"labels":["new"]}]}`)
		})
	}
}
