//go:build systest

package systest

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"gopkg.in/yaml.v3"

	"dragg/internal/await"
	"dragg/internal/certs"
)

// scrapedSeries is a series as Prometheus stores it.
type scrapedSeries struct {
	name, labels string // the labels have no braces
	value        float64
}

// matches reports whether the series has the name and all labels of a selector such as `up instance="alpha1"`.
func (s scrapedSeries) matches(selector string) bool {
	words := strings.Fields(selector)
	return words[0] == s.name && !slices.ContainsFunc(words[1:], func(l string) bool { return !strings.Contains(","+s.labels, ","+l) })
}

// scrape returns the series of a node, and the series up. Times count from now, because the clock of promtool starts at 0.
func scrape(client *http.Client, url, job, instance string) ([]scrapedSeries, error) {
	resp, err := client.Get(url + "/metrics")
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	target := fmt.Sprintf("job=%q,instance=%q", job, instance)
	all := []scrapedSeries{{"up", target, 1}}
	for _, m := range regexp.MustCompile(`(?m)^(dragg_\w+)(?:\{(.*)\})? (\S+)$`).FindAllStringSubmatch(string(body), -1) {
		value, badValue := strconv.ParseFloat(m[3], 64)
		if strings.HasSuffix(m[1], "_timestamp_seconds") && value > 0 {
			value -= float64(time.Now().Unix())
		}
		all, err = append(all, scrapedSeries{m[1], strings.TrimPrefix(m[2]+","+target, ","), value}), errors.Join(err, badValue)
	}
	return all, err
}

// freshSeries returns the series of a new cluster before its first request. Those of feeds, schedules, sites and certificates are from
// other new nodes that have these.
func freshSeries(t *testing.T) (all []scrapedSeries) {
	add := func(client *http.Client, url, job, instance, families string, awaited ...string) {
		t.Helper()
		var found []scrapedSeries
		await.Until(t, "the metrics of "+instance, func() (err error) {
			found, err = scrape(client, url, job, instance)
			for _, want := range awaited {
				if !slices.ContainsFunc(found, func(s scrapedSeries) bool { return fmt.Sprint(s.name, " ", s.value) == want }) {
					err = errors.Join(err, errors.New("no series "+want))
				}
			}
			return err
		})
		isWanted := regexp.MustCompile(families).MatchString
		all = append(all, slices.DeleteFunc(found, func(s scrapedSeries) bool { return !isWanted(s.name) })...)
	}
	c, _ := startCluster(t, 1, 2, 2)
	for _, n := range c.Alphas { // the job has the name of the usual configuration for Kubernetes
		add(http.DefaultClient, n.HTTP(), "kubernetes-pods", n.Name, "", "dragg_ready 1", "dragg_raft_members 2")
	}
	add(http.DefaultClient, c.Zeros[0].ZeroHTTP(), "dragg-zero", "zero1", "", "dragg_ready 1", "dragg_zero_nodes 2")

	w := newSiteTest(t)
	site := w.add()
	w.add()
	for _, args := range [][]string{
		{"feed", "add", "audit", "--to", "file://" + filepath.Join(w.dir, "feed")},
		{"backup", "schedule", "add", "nightly", "--to", filepath.Join(w.dir, "backups"), "--every", "24h"},
	} {
		if out, err := runDragg(t, append(args, "--port-offset", strconv.Itoa(site.offset))...); err != nil {
			t.Fatal(out, err)
		}
	}
	w.apply(site, 2)
	add(http.DefaultClient, site.HTTP(), "dragg-alpha", "site1", "^dragg_(feed|backup|site)_",
		"dragg_feed_failing 0", "dragg_backup_failing 0", "dragg_site_failing 0")

	dir := t.TempDir()
	const year = 365 * 24 * time.Hour
	err := errors.Join(certs.CreateCA(dir), certs.CreateNode(dir, []string{"127.0.0.1", "localhost"}, year),
		certs.CreateClient(dir, "ann", certs.UserRole("ann"), year))
	store, failed := certs.OpenClient(dir, "ann")
	if err = errors.Join(err, failed); err != nil {
		t.Fatal(err)
	}
	secured := &Dragg{Bin: w.bin, Data: t.TempDir(), Args: []string{"--certs", dir}, TLS: store.DialServer()}
	if err := secured.Start(w.ctx); err != nil {
		t.Fatal(err)
	}
	defer func() { _ = secured.Kill() }()
	client := &http.Client{Transport: &http.Transport{TLSClientConfig: secured.TLS, DisableKeepAlives: true}}
	add(client, secured.HTTP(), "dragg-alpha", "secured", "^dragg_certificate_")
	return all
}

// change contains the values of the series that match each selector, in the notation of promtool, with one value a minute. They follow
// five minutes with the values of the fresh nodes. A selector with braces is a series that no fresh node has.
type change map[string]string

// alertCase contains changes after which an alert must fire, and similar ones after which it must not.
type alertCase struct {
	fires, quiet []change
	minutes      int // of the simulation; default 30
}

func alertCases() map[string]alertCase {
	one := func(selector, fires, quiet string, minutes int) alertCase {
		return alertCase{[]change{{selector: fires}}, []change{{selector: quiet}}, minutes}
	}
	const alpha1, syncs = ` instance="alpha1"`, "dragg_raft_wal_sync_duration_seconds_bucket"
	const conflicts = `dragg_zero_aborts_total reason="conflict"`
	const differs = `dragg_site_predicate_differs{site="site2",predicate="name"}` // a gauge that exists only while data differs
	return map[string]alertCase{
		"DraggNodeDown": {
			fires: []change{
				{"up" + alpha1: "0x30", "dragg_build_info" + alpha1: "stale"},
				{`up{job="dragg-alpha",instance="never started"}`: "0x30"},
				{`up{job="kubernetes-pods",instance="never started",app="dragg-alpha"}`: "0x30"},
			},
			quiet: []change{{"up" + alpha1: "0 1x30"}, {`up{job="kubernetes-pods",instance="another program"}`: "0x30"}},
		},
		"DraggNodeMissing": {
			fires: []change{{"dragg_raft_has_leader" + alpha1: "stale"}, {`dragg_raft_has_leader group="1"`: "stale"}},
			quiet: []change{{"dragg_raft_has_leader" + alpha1: "stale _x4 1x30"}},
		},
		"DraggNoLeader": {
			fires: []change{{`dragg_raft_has_leader group="1"`: "0x30"}, {`dragg_raft_has_leader group="0"`: "0x30"}},
			quiet: []change{{"dragg_raft_has_leader" + alpha1: "0x30"}},
		},
		"DraggSlowSync": {fires: []change{{syncs + ` le="+Inf"`: "10000+100x30"}}, quiet: []change{{syncs: "10000+100x30"}}},
		"DraggConflicts": {
			fires: []change{{conflicts: "0+100x30", "dragg_zero_commits_total": "100+50x30"}},
			quiet: []change{{conflicts: "0+50x30", "dragg_zero_commits_total": "100+100x30"}},
		},
		"DraggDiskReserve": {
			fires: []change{{"dragg_disk_free_bytes": "99x30", "dragg_disk_reserve_bytes": "100x30"}},
			quiet: []change{{"dragg_disk_free_bytes": "101x30", "dragg_disk_reserve_bytes": "100x30"}},
		},
		"DraggDiskLow": {
			fires: []change{{"dragg_disk_free_bytes": "399x30", "dragg_disk_reserve_bytes": "100x30"}},
			quiet: []change{{"dragg_disk_free_bytes": "401x30", "dragg_disk_reserve_bytes": "100x30"}},
		},
		"DraggInternalErrors": {
			fires: []change{{`dragg_requests_failed_total kind="query" class="internal"`: "1x30"}},
			quiet: []change{{`dragg_requests_failed_total class="exhausted"`: "1+10x30"}},
		},
		"DraggReplicasDiffer": one("dragg_replica_comparison_mismatches_total"+alpha1, "1x30", "0x30", 0),
		"DraggMovesDiffer": {
			fires: []change{{`dragg_zero_moves_ended_total outcome="digest_mismatch"`: "1x30"}},
			quiet: []change{{`dragg_zero_moves_ended_total outcome="cancelled"`: "1x30"}},
		},
		"DraggNotReady":           one("dragg_ready"+alpha1, "0x30", "0x3 1x30", 0),
		"DraggLeaderChanges":      one(`dragg_raft_leader_changes_total group="1"`, "5+1x30", "4x30", 0),
		"DraggApplyLag":           one("dragg_raft_apply_lag_entries", "20000x30", "20000x3 5000x30", 0),
		"DraggFollowerLag":        one("dragg_raft_follower_lag_entries", "200000x30", "200000x8 50000x30", 0),
		"DraggStreamBacklog":      one("dragg_zero_stream_backlog_events", "200000x30", "200000x3 50000x30", 0),
		"DraggSnapshotsFail":      one("dragg_raft_snapshot_restores_failed_total", "1+1x30", "1x30", 0),
		"DraggOverload":           one(`dragg_requests_failed_total kind="query" class="exhausted"`, "100+100x30", "30+30x30", 0),
		"DraggCompactionBehind":   one("dragg_store_level_score", "6x30", "6x10 2x30", 0),
		"DraggFeedBehind":         one("dragg_feed_lag_seconds", "700x30", "700x3 500x30", 0),
		"DraggSiteBehind":         one("dragg_site_lag_seconds", "70x30", "70x3 10x30", 0),
		"DraggSiteFailing":        one("dragg_site_failing", "1x30", "1x3 0x30", 0),
		"DraggSitesDiffer":        one(differs, "1x30", "1 stale", 0),
		"DraggSitesNotCompared":   one("dragg_site_equal_timestamp_seconds", "1x3000", "1+30x3000", 3000),
		"DraggBackupFailing":      one("dragg_backup_failing", "1x70", "1x50 0x20", 70),
		"DraggMoveLong":           one("dragg_zero_oldest_move_age_seconds", "0+60x70", "0+60x50 0x20", 70),
		"DraggCertificateExpires": one("dragg_certificate_expiry_timestamp_seconds", "1100000x70", "1300000x70", 70), // 13 and 15 days
	}
}

// yamlObject is a mapping in the files for promtool.
type yamlObject = map[string]any

// alertTest returns a test for promtool, in which query must have the value want, or no value if want is 0. Its input is the series that
// rules name, after a change.
func alertTest(t *testing.T, fresh []scrapedSeries, rules string, c change, minutes int, query string, want int) yamlObject {
	var input, samples []yamlObject
	for selector, values := range c {
		if strings.Contains(selector, "{") {
			input = append(input, yamlObject{"series": selector, "values": "_x5 " + values})
		} else if !slices.ContainsFunc(fresh, func(s scrapedSeries) bool { return s.matches(selector) }) {
			t.Errorf("no fresh node has a series %s", selector)
		}
	}
	for _, s := range fresh {
		if !strings.Contains(rules, s.name) {
			continue
		}
		value := strconv.FormatFloat(s.value, 'f', -1, 64)
		values := fmt.Sprintf("%sx%d", value, minutes)
		for selector, changed := range c {
			if s.matches(selector) {
				values = value + "x4 " + changed
			}
		}
		input = append(input, yamlObject{"series": s.name + "{" + s.labels + "}", "values": values})
	}
	if want > 0 {
		samples = []yamlObject{{"labels": "{}", "value": want}}
	}
	return yamlObject{
		"name": fmt.Sprint(c), "interval": "1m", "input_series": input,
		"promql_expr_test": []yamlObject{{"expr": query, "eval_time": fmt.Sprintf("%dm", minutes), "exp_samples": samples}},
	}
}

// Each alert fires when it should, with the labels that its text names, and is quiet otherwise. promtool evaluates the alerts on the
// series of real nodes, whose values the cases change. So a series that is missing at the start, or has other labels, fails the test.
func TestAlertsFire(t *testing.T) {
	t.Parallel()
	promtool, err := exec.LookPath("promtool")
	if err != nil && os.Getenv("CI") == "" {
		t.Skip("install promtool to run this test")
	}
	shipped, failed := os.ReadFile(filepath.Join("..", "deploy", "prometheus", "alerts.yml"))
	var file struct {
		Groups []struct{ Rules []yamlObject }
	}
	if err := errors.Join(err, failed, yaml.Unmarshal(shipped, &file)); err != nil {
		t.Fatal(err)
	}
	fresh, cases, dir, args := freshSeries(t), alertCases(), t.TempDir(), []string{"test", "rules"}
	write := func(name string, rules []byte, tests ...yamlObject) {
		text, err := yaml.Marshal(yamlObject{"rule_files": []string{name + ".rules"}, "evaluation_interval": "1m", "tests": tests})
		path := filepath.Join(dir, name)
		if err := errors.Join(err, os.WriteFile(path, text, 0o600), os.WriteFile(path+".rules", rules, 0o600)); err != nil {
			t.Fatal(err)
		}
		args = append(args, path)
	}
	write("healthy", shipped, alertTest(t, fresh, string(shipped), nil, 10, "count_over_time(ALERTS[1h])", 0))
	for _, group := range file.Groups {
		for _, rule := range group.Rules {
			name, expr := fmt.Sprint(rule["alert"]), fmt.Sprint(rule["expr"])
			c, minutes := cases[name], cmp.Or(cases[name].minutes, 30)
			delete(cases, name)
			if len(c.fires) == 0 || len(c.quiet) == 0 {
				t.Errorf("%s has no test: add it to alertCases", name)
			}
			labels := ""
			for _, m := range regexp.MustCompile(`\$labels\.(\w+)`).FindAllStringSubmatch(fmt.Sprint(rule["annotations"]), -1) {
				labels += "," + m[1] + `!=""`
			}
			var tests []yamlObject
			for _, one := range c.fires {
				tests = append(tests, alertTest(t, fresh, expr, one, minutes, `group(count_over_time(ALERTS{alertstate="firing"`+labels+`}[3d]))`, 1))
			}
			for _, one := range c.quiet {
				tests = append(tests, alertTest(t, fresh, expr, one, minutes, `count_over_time(ALERTS{alertstate="firing"}[3d])`, 0))
			}
			rules, err := yaml.Marshal(yamlObject{"groups": []yamlObject{{"name": "dragg", "rules": []yamlObject{rule}}}})
			if err != nil {
				t.Fatal(err)
			}
			write(name, rules, tests...)
		}
	}
	for name := range cases {
		t.Errorf("there is no alert %s", name)
	}
	if out, err := exec.CommandContext(t.Context(), promtool, args...).CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, regexp.MustCompile(`Unit Testing: .*\s+SUCCESS\s+`).ReplaceAll(out, nil))
	}
}
