# Dragg: build, run, test. `make` alone prints what there is.
SHELL := /bin/bash
GO ?= go
TOOL := $(GO) tool -modfile=tools/go.mod
DATA ?= ./data
FUZZTIME ?= 10m
CHAOS ?= 6
SHORT ?= -short
DURATION ?= 10m
SEED ?= 0
WORKLOAD ?=
FAULTS ?= kill,pause,partition,replace,move
KEEP ?=
OLD ?=

.DEFAULT_GOAL := help
.PHONY: help build run test test-fast unit race race-rest timed rest calmly systest damage chaos bench compare fuzz proto proto-check dist docs manifests console console-lib console-check clean

include tools/released.mk tools/lint.mk

help: ## what can be made
	@grep -hE '^[a-z-]+:.*## ' $(MAKEFILE_LIST) | awk -F ':.*## ' '{printf "  %-18s %s\n", $$1, $$2}'

build: ## build bin/dragg, bin/zero and bin/alpha
	@mkdir -p bin
	$(GO) build -o bin/ ./cmd/dragg ./cmd/zero ./cmd/alpha

run: build ## start a database in ./data with the film example, and stay up until Ctrl-C
	@exec bin/dragg up --data $(DATA) --example film --log-level warn

test: generated race timed ## everything CI runs: lint, unit tests, the race detector where it pays, whole-system tests
	@$(MAKE) -j2 calmly systest
	@$(MAKE) docs

test-fast: ## unit tests without the slow ones, in under a minute
	$(GO) test -short ./...

unit: ## unit tests
	$(GO) test ./...

# The packages with the most concurrency. The simulation of ./raftgroup and the model of sites in ./posting use one goroutine, and run
# without the detector.
RACE = $(addprefix ./,raftgroup raftgroup/transport zero/... cluster/... internal/netfault)
RACE_REST = $(addprefix ./,alpha/txn systest/workload posting/cache query)
# The race detector takes minutes for these packages, so only make damage runs it.
RACE_LAST = $(addprefix ./,alpha alpha/shard posting storage/... load/... cmd/prompt)

race: ## the short unit tests of the packages with the most concurrency, under the race detector; SHORT= runs all
	$(GO) test -race $(SHORT) $(RACE)

race-rest: ## the same for packages whose tests also pass on a busy machine
	$(GO) test -race $(SHORT) $(RACE_REST)

# Their tests have deadlines, and fail if other processes use the processors.
TIMED = ./raftgroup ./zero

timed: ## unit tests of Raft groups and Zeros
	$(GO) test -parallel 6 $(TIMED)

rest: ## unit tests of the other packages; those of ./systest run with its whole-system tests
	$(GO) test $$($(GO) list $(TIMED) ./internal/lint ./systest | sort - <($(GO) list ./...) | uniq -u)

# The whole-system tests wait most of the time. What needs only a processor runs beside them, at the lowest priority. Without -j1, it would
# also take the place of the whole-system tests.
calmly:
	@nice -n 19 $(MAKE) -j1 static rest race-rest

# These take minutes, and rarely find what the others do not: they are for before a release, and for changes of what they test.
LONG_TESTS = ^Test(PlantedBugs|PlantedSiteBugs|GoldenOnGroups|Moves|PowerLoss|BitRot|SlowGroupKeepsUp|FullDisk|FailingSync|BoundedStaleness|Rebalance|Upgrade|JavaScriptClients|SiteHome|SiteAwayForTooLong|RestoreSite|SiteResolverInJavaScript|PluginInTypeScript|ConsoleLibraries|KillLoader|AdapterDelay|MongoDB.*)$$

systest: build released-programs ## whole-system tests against real processes
	$(GO) test -tags systest -timeout 20m -parallel 4 -skip '$(LONG_TESTS)' ./systest -args -chaos $(CHAOS)

damage: build released-programs ## planted bugs, power losses, flipped bits, bad disks and rebalancing at length, and the JavaScript clients
	$(GO) test -tags systest -timeout 30m -v -run '$(LONG_TESTS)' ./systest
	$(GO) test -race $(SHORT) $(RACE_LAST)

chaos: build released-programs ## every workload (or WORKLOAD=a,b) for DURATION under FAULTS; SEED=n repeats a run, KEEP=dir keeps its histories; OLD=dragg upgrades from that
	$(GO) test -tags systest -count 1 -timeout 0 -v -run '^Test(Chaos$(if $(OLD),|Upgrade))$$' ./systest -args -chaos-time $(DURATION) -chaos-seed $(SEED) \
	  -chaos-workload "$(WORKLOAD)" -chaos-faults "$(FAULTS)" -chaos-keep "$(abspath $(KEEP))" \
	  -old "$(abspath $(OLD))"

bench: build ## the figures of docs/benchmarks.md, side by side in one run
	$(GO) test -tags systest -timeout 30m -run '^$$' -bench . -benchtime 1x ./systest/bench

compare: build ## speed and memory relative to an older program, OLD=dragg
	$(GO) test -tags systest -timeout 30m -run '^$$' -bench Compare -benchtime 1x ./systest/bench -args -old "$(abspath $(OLD))" -people 20000

fuzz: ## every fuzz target for FUZZTIME each
	@set -e; for t in $$($(GO) list ./...); do \
	  for f in $$($(GO) test -list '^Fuzz' $$t | grep '^Fuzz' || true); do \
	    echo "== $$t $$f"; $(GO) test -run '^$$' -fuzz "^$$f$$" -fuzztime $(FUZZTIME) $$t; done; done

dist: ## build the files of a release in dist/: archives, packages, images, chart and checksums
	rm -rf dist && $(GO) build -C tools -o ../bin/make-dist ./dist && bin/make-dist

docs: build ## build the documentation as a website in site/, which also works without a server
	$(GO) build -C tools -o ../bin/make-docs ./docs && bin/make-docs

manifests: ## render the Helm chart to deploy/kubernetes
	helm template dragg deploy/helm/dragg > deploy/kubernetes/dragg.yaml

proto: ## generate the Go code of the .proto files
	cd tools && $(GO) run ./protogen -root .. protos/pb/dragg.proto protos/resolver/resolver.proto protos/dataplane/dataplane.proto

proto-check: proto
	@git diff --exit-code -- protos || { echo "the generated code in protos is stale: commit what make proto wrote"; exit 1; }

# esbuild is a Go program. It bundles the console's own code; the libraries in console/lib are separate files.
console: ## bundle the web console from console/src to console/dist
	@rm -rf console/dist
	cd console && $(GO) tool -modfile=../tools/go.mod esbuild src/app.tsx src/editor.ts src/charts.ts src/worker.ts src/importer.ts src/app.css src/index.html \
	  --bundle --splitting --format=esm --target=es2022 --minify --line-limit=160 --loader:.html=copy '--external:./lib/*' --chunk-names=[name] --outdir=dist --log-level=warning

console-check: console
	@test -z "$$(git status --porcelain -- console/dist)" || { echo "console/dist is stale: commit what make console wrote"; exit 1; }

# TypeScript needs the declarations of the libraries; esbuild bundles the libraries from the same files.
console-lib: ## bundle the libraries of the web console with npm, and check its types and format
	cd console && npm ci --ignore-scripts --no-audit --no-fund
	cd console && $(GO) tool -modfile=../tools/go.mod esbuild $(foreach l,preact codemirror d3-force uplot,$(l)=lib/$(l).d.ts) --loader:.d.ts=ts \
	  --bundle --format=esm --target=es2022 --minify --line-limit=160 --legal-comments=none --outdir=lib --log-level=warning
	cd console && cp node_modules/@fontsource-variable/inter/files/inter-latin-wght-normal.woff2 lib/inter.woff2
	cd console && cp node_modules/@fontsource-variable/jetbrains-mono/files/jetbrains-mono-latin-wght-normal.woff2 lib/jetbrains-mono.woff2
	cd console && for f in $$(ls -d node_modules/{preact,@preact/*,@codemirror/*,@lezer/*,@marijn/*,@fontsource-variable/*,crelt,style-mod,w3c-keyname,d3-*,uplot}); do \
	  echo "== $${f#node_modules/}"; cat $$f/LICENSE*; echo; done > lib/LICENSES
	cd console && npx prettier --check --log-level warn src test lib/*.d.ts && npx tsc

clean: ## remove what was built
	rm -rf bin
