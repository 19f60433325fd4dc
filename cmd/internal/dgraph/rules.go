package dgraph

import (
	"maps"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"dragg/internal/certs"
)

// The reasons that several flags share.
const (
	logsToStderr = "Dragg logs to the standard error; see --log-level"
	sizedByLimit = "--memory-limit sizes all caches and buffers"
	notNeeded    = "Dragg needs no such setting"
	certAdvice   = "is a command in Dragg: dragg cert ca, dragg cert node HOST..., dragg cert user NAME; --certs names their directory"
)

// rulesOf returns the rules for the flags of a command by their long names, or nil if Dgraph has no such command.
func rulesOf(command string) map[string]rule {
	var parts []map[string]rule
	switch command {
	case "zero":
		parts = append(parts, serverRules(), zeroRules())
	case "alpha":
		parts = append(parts, serverRules(), alphaRules())
	case "live":
		parts = append(parts, loaderRules(), liveRules())
	case "bulk":
		parts = append(parts, loaderRules(), bulkRules())
	case "cert":
		return map[string]rule{
			"nodes": refused(certAdvice).withShort("n"), "client": refused(certAdvice).withShort("c"), "dir": refused(certAdvice).withShort("d"),
		}
	default:
		return nil
	}
	all := commonRules()
	for _, p := range parts {
		maps.Copy(all, p)
	}
	return all
}

func commonRules() map[string]rule {
	return map[string]rule{
		"v": ignored(logsToStderr).withShort("v"), "vmodule": ignored(logsToStderr), "log_dir": ignored(logsToStderr),
		"logtostderr": ignored(logsToStderr).asSwitch(), "alsologtostderr": ignored(logsToStderr).asSwitch(),
		"stderrthreshold": ignored(logsToStderr), "log_backtrace_at": ignored(logsToStderr),
		"expose_trace": ignored("--otlp sends traces to a collector").asSwitch(),
		"profile_mode": ignored("/debug/pprof has the profiles"), "block_rate": ignored("/debug/pprof has the profiles"),
		"cwd":        refused("is not available: start the program in that directory, or name the data with --data"),
		"vault":      refused("is not available: write the key to a file, and name it with --encryption-key"),
		"encryption": options(map[string]rule{"key-file": to("encryption-key")}),
		"badger":     ignored(notNeeded), "tls": {translate: translateTLS},
		"bindall": {isSwitch: true, translate: func(t *translator, name, value string) {
			if isTrue(value) && t.own.Lookup("bind") != nil {
				t.set(name, "bind", "0.0.0.0")
			}
		}},
	}
}

func serverRules() map[string]rule {
	return map[string]rule{
		"telemetry": ignored("Dragg reports nothing to anybody"), "trace": ignored("--otlp sends traces to a collector"),
		"survive": ignored("every commit is synced to the disk"), "enterprise_license": ignored("all features are free"),
		"cache": ignored(sizedByLimit), "lru_mb": ignored(sizedByLimit), "cache_mb": ignored(sizedByLimit),
		"audit": options(map[string]rule{
			"output": {translate: func(t *translator, name, value string) {
				if value == "stdout" {
					t.refuse(name, "must be a directory; dragg audit prints the log")
					return
				}
				t.set(name, "audit", value)
				t.set(name, "audit-requests", "true")
			}},
			"days": to("audit-days"), "size": ignored(notNeeded), "compress": ignored(notNeeded),
			"encrypt-file": refused("is not available: --encryption-key encrypts the audit log together with the data"),
		}).onlyIf(hasOption("output")),
	}
}

func zeroRules() map[string]rule {
	return map[string]rule{
		"wal": to("data").withShort("w"),
		"raft": options(map[string]rule{
			"idx": to("idx"), "learner": refused("is not available: only Alphas can be learners", "false"),
		}),
		"limit": options(map[string]rule{
			"uid-lease": ignored(notNeeded), "refill-interval": ignored(notNeeded),
			"disable-admin-http": refused("is not available: with --certs, only operators can administer the cluster", "false"),
		}),
		"security": ignored("only the own machine and operators with a certificate or token can administer a Zero, unless it is --insecure"),
	}
}

func alphaRules() map[string]rule {
	const (
		permissions = "is not available: use --access, and give users permissions with dragg acl"
		whitelist   = "without --insecure, only the own machine and operators administer the cluster"
	)
	return map[string]rule{
		"postings": to("data").withShort("p"), "wal": ignored("the log is in the directory of the data").withShort("w"),
		"tmp": ignored("the variable TMPDIR names the directory for temporary files").withShort("t"), "feature-flags": ignored(notNeeded),
		"raft": options(map[string]rule{
			"idx": ignored("Zero assigns the ids of Alphas"), "group": to("group"), "learner": to("learner"),
			"snapshot-after-entries": ignored(notNeeded), "snapshot-after-duration": ignored(notNeeded), "pending-proposals": ignored(notNeeded),
		}),
		"security": options(map[string]rule{
			"whitelist": ignored(whitelist),
			"token": {translate: func(t *translator, name, value string) {
				if value != "" {
					t.set(name, "security", "token="+value)
				}
			}},
		}).onlyIf(func(value string) bool { return hasOption("whitelist")(value) || strings.Contains(value, ";") }),
		"whitelist": ignored(whitelist),
		"acl": options(map[string]rule{
			"secret-file": {translate: func(t *translator, name, _ string) {
				t.set(name, "access", "true")
				t.ignore("the key in "+name, "the cluster makes its own. groot's password is in the file groot-password; see --root-password-file")
			}},
			"access-ttl": to("access-token-lifetime"), "refresh-ttl": ignored(notNeeded), "jwt-alg": ignored(notNeeded),
		}),
		"limit": options(map[string]rule{
			"query-edge": to("limit-query-edges"), "mutations-nquad": to("limit-mutation-quads"), "txn-abort-after": to("txn-abort-after"),
			"max-pending-queries": to("limit-in-flight"), "query-timeout": {translate: translateTimeout},
			"mutations": refused(permissions, "allow"), "disallow-drop": refused(permissions, "false"),
			"shared-instance": refused(permissions, "false"),
			"normalize-node":  ignored("--limit-response-size limits every response"), "max-retries": ignored(notNeeded),
			"type-filter-uid-limit": ignored(notNeeded),
		}),
		"graphql": options(map[string]rule{
			"introspection": to("graphql-introspection"), "extensions": to("graphql-extensions"), "lambda-url": to("lambda-url"),
			"debug": ignored(notNeeded), "poll-interval": ignored("subscriptions follow the commits"),
		}),
		"cdc":               refused("is a command in Dragg: dragg feed add --format dgraph, once for the running cluster"),
		"mcp":               refused("is a command in Dragg: dragg mcp", "false").asSwitch(),
		"custom_tokenizers": refused("is not available; the page Coming from Dgraph lists what else is missing", ""),
	}
}

func loaderRules() map[string]rule {
	return map[string]rule{
		"format": to("input-format"), "http": ignored("--cpu-profile of the servers writes a profile"),
		"tmp":      ignored("the variable TMPDIR, or for dragg bulk the new directory, has the temporary files"),
		"new_uids": refused("is not available: nodes keep the uids of the files. To get new ones, replace <0x by <_:x", "false").asSwitch(),
		"force-namespace": {translate: func(t *translator, name, value string) {
			if n, err := strconv.ParseUint(value, 0, 63); err == nil {
				t.set(name, "namespaces", "0="+strconv.FormatUint(n, 10))
			} else {
				t.set(name, "namespaces", "all")
			}
		}},
	}
}

func liveRules() map[string]rule {
	return map[string]rule{
		"upsertPredicate": to("upsert-predicate"), "slash_grpc_endpoint": to("alpha"), "auth_token": to("auth-token").withShort("t"),
		"use_compression": ignored(notNeeded).asSwitch().withShort("C"), "verbose": ignored(logsToStderr).asSwitch(),
		"bufferSize": ignored(notNeeded),
	}
}

func bulkRules() map[string]rule {
	return map[string]rule{
		"out": to("data"), "reduce_shards": to("groups"), "zero": ignored("the load writes the directory of a new Zero, too").withShort("z"),
		"graphql_schema": ignored("an export's directory brings its GraphQL schema along; upload any other to /admin/schema").withShort("g"),
		"map_shards":     ignored(notNeeded), "mapoutput_mb": ignored(sizedByLimit), "partition_mb": ignored(sizedByLimit),
		"reducers": ignored(notNeeded), "num_go_routines": ignored(notNeeded).withShort("j"), "cleanup_tmp": ignored(notNeeded).asSwitch(),
		"encrypted_out":     ignored("--encryption-key encrypts the data").asSwitch(),
		"encrypted":         refused("is not available: export the data from Dgraph without encryption", "false").asSwitch(),
		"skip_map_phase":    refused("is not available: a load begins with its files", "false").asSwitch(),
		"replace_out":       refused("is not available: delete the directory first", "false").asSwitch(),
		"store_xids":        refused("is --upsert-predicate xid in Dragg", "false").asSwitch(),
		"custom_tokenizers": refused("is not available; the page Coming from Dgraph lists what else is missing", ""),
		"ignore_errors": {isSwitch: true, translate: func(t *translator, name, value string) {
			if isTrue(value) {
				t.set(name, "on-error", "skip")
			}
		}},
	}
}

func isTrue(value string) bool {
	ok, _ := strconv.ParseBool(value) // anything else is false
	return ok
}

// hasOption returns a function that reports whether a list of options has one with the given name.
func hasOption(name string) func(string) bool {
	return func(value string) bool {
		for _, o := range parseOptions(value) {
			if o.name == name && strings.Contains(value, "=") {
				return true
			}
		}
		return false
	}
}

// translateTimeout translates a duration for which 0 means no limit.
func translateTimeout(t *translator, name, value string) {
	if d, err := time.ParseDuration(value); err == nil && d == 0 {
		value = "-1s"
	}
	t.set(name, "limit-query-timeout", value)
}

// translateTLS translates --tls, if its files are in one directory and have the names that dragg cert gives them.
func translateTLS(t *translator, name, value string) {
	given := map[string]string{}
	for _, o := range parseOptions(value) {
		given[o.name] = o.value
	}
	dir := filepath.Dir(given["ca-cert"])
	isAt := func(option, file string) bool { return filepath.Clean(given[option]) == filepath.Join(dir, file) }
	switch {
	case t.own.Lookup("certs") == nil:
		t.ignore(name, "this command connects to nothing")
	case !isAt("ca-cert", "ca.crt"):
		t.refuse(name, "needs ca-cert=DIR/ca.crt; Dragg reads all certificates from one directory, which --certs names")
	case t.own.Lookup("client-cert") != nil:
		t.set(name, "certs", dir)
		if file := filepath.Base(given["client-cert"]); strings.HasPrefix(file, "client.") {
			t.set(name, "client-cert", strings.TrimSuffix(strings.TrimPrefix(file, "client."), ".crt"))
		}
	case !isAt("server-cert", "node.crt") || !isAt("server-key", "node.key") || !hasNodeCertificate(dir):
		t.refuse(name, "needs a certificate with the role of a node, as node.crt and node.key beside ca.crt: create them with dragg cert ca "+
			"and dragg cert node HOST..., and name their directory with --certs")
	default:
		t.set(name, "certs", dir)
		if !strings.HasPrefix(strings.ToUpper(given["client-auth-type"]), "REQUIRE") {
			t.set(name, "client-certs", "optional")
		}
	}
}

func hasNodeCertificate(dir string) bool {
	all, _ := certs.List(dir) // without the list, there is no certificate
	for _, c := range all {
		if c.Name == "node" && c.Role == certs.NodeRole {
			return true
		}
	}
	return false
}
