package lint

import (
	"strings"
	"testing"
)

// levels maps each package to its level. A package may import only packages of lower levels. ARCHITECTURE.md lists the packages
// by level.
var levels = map[string]int{
	"graph/geo": 0, "internal/fault": 0, "internal/groupcommit": 0, "internal/metrics": 0, "internal/logattr": 0, "internal/sleep": 0, "internal/file": 0,
	"internal/netfault": 0, "internal/slab": 0, "internal/certs": 1, "internal/kafkaclient": 0, "internal/kafkanet": 1, "internal/telemetry": 1, "internal/audit": 2, "console": 0,
	"internal/await": 0, "internal/ports": 0, "internal/seed": 0, "internal/simtime": 1,
	"graph/types": 5,
	"graph":       10, "protos/pb": 10, "protos/resolver": 10, "schema/tok": 10,
	"posting/uidset": 15,
	"posting/keys":   20, "posting/record": 20, "schema": 20, "dql": 20, "mutation/nquad": 20, "query/task": 22, "posting/vectorcode": 22, "storage": 20,
	"storage/diskspace": 20, "storage/keyring": 20, "cluster/rpc": 20, "raftgroup/fsm": 20,
	"posting/mvcc": 25, "storage/storagetest": 25, "raftgroup/fsm/fsmtest": 25,
	"posting/cache": 28,
	"examples/film": 0, "internal/embeddings": 0, "internal/dataset": 0,
	"posting": 30, "storage/badgerkv": 30, "storage/memkv": 30, "query/arith": 30, "cluster/wire": 30, "cluster/topology": 30, "query/output": 30,
	"raftgroup/raftlog": 30, "raftgroup/transport": 30, "zero/oracle": 30,
	"query/plan":    35,
	"graphql/model": 25, "graphql/generate": 26, "graphql/propose": 26, "graphql/remote": 26, "graphql/request": 26, "graphql/compile": 30, "graphql/authorize": 35, "graphql/reply": 35,
	"graphql/change": 42, "graphql": 50, "graphql/transport": 55,
	"query": 40, "mutation": 40, "alpha/lookup": 40, "raftgroup": 40, "cluster": 40, "zero/state": 40, "zero/placement": 40,
	"alpha/shard": 45, "alpha/access": 45,
	"adapter": 45, "adapter/postgres": 48, "adapter/mariadb": 55, "adapter/plugin": 55, "adapter/document": 52, "adapter/debezium": 55, "adapter/mongodb": 55,
	"protos/dataplane": 10, "systest/servers": 10,
	"alpha/move": 50, "load/live": 50, "load/backup": 50, "load/convert": 50, "cluster/admin": 50, "fsck": 50, "cmd/prompt": 50, "cmd/mcp": 50,
	"alpha/peers": 52, "debug": 52, "alpha/changes": 54,
	"alpha/alter": 54, "alpha/jobs": 54,
	"alpha/txn": 56, "alpha/feed": 56,
	"alpha/site":    57,
	"alpha/graphql": 57,
	"alpha/server":  58, "alpha/leader": 58,
	"alpha": 60, "zero": 60,
	"load/recovery": 62,
	"load/bulk":     65,
	"cmd/command":   70, "cmd/zero": 75, "cmd/alpha": 75, "cmd/dragg": 75,
	"systest/history": 76, "systest/diskfault": 76, "systest/depgraph": 77, "systest/workload": 78, "systest/siteload": 78,
	"systest": 80, "systest/sim": 82, "systest/sitesim": 82, "deploy": 80, "internal/lint": 90,
}

// Every package has a level and imports only packages of lower levels.
func TestImportsGoDown(t *testing.T) {
	for _, f := range source(t) {
		if strings.HasPrefix(f.pkg, "tools") || strings.HasPrefix(f.pkg, "examples") || f.pkg == "." {
			continue
		}
		floor, ok := levelOf(f.pkg)
		if !ok {
			t.Errorf("%s: package %s has no level: add it to levels in internal/lint", f.path, f.pkg)
			continue
		}
		for _, imp := range f.syntax.Imports {
			path := strings.Trim(imp.Path.Value, `"`)
			pkg, ours := strings.CutPrefix(path, module+"/")
			if !ours || pkg == f.pkg {
				continue
			}
			below, ok := levelOf(pkg)
			switch {
			case !ok:
				t.Errorf("%s imports %s, which has no level", f.path, pkg)
			case f.test:
				// Tests may import test packages of any level.
			case below >= floor:
				t.Errorf("%s (level %d) must not import %s (level %d)", f.path, floor, pkg, below)
			}
		}
	}
}

func levelOf(pkg string) (int, bool) {
	if f, ok := levels[pkg]; ok {
		return f, true
	}
	if strings.HasPrefix(pkg, "systest/") {
		return levels["systest"], true
	}
	return 0, false
}

// No package has a name that does not describe its purpose, such as util.
func TestPackageNames(t *testing.T) {
	for _, f := range source(t) {
		for _, part := range strings.Split(f.pkg, "/") {
			switch part {
			case "util", "utils", "common", "x", "base", "helper", "helpers", "misc", "lib":
				t.Errorf("%s: the package name %s does not describe its purpose", f.path, part)
			}
		}
	}
}
