# Dragg: build, run, test. `make` alone prints what there is.
SHELL := /bin/bash
GO ?= go
TOOL := $(GO) tool -modfile=tools/go.mod
DATA ?= ./data
OLD ?=
STAMP = -ldflags "-X dragg/cmd/internal/cli.commit=$(shell git rev-parse --short=12 HEAD 2>/dev/null)"
PEOPLE ?= 500000

.DEFAULT_GOAL := help
.PHONY: help build install run bench beside ldbc writes large compare proto proto-check dist docs commands openapi manifests
.PHONY: console console-lib console-check clean

include tools/test.mk tools/released.mk tools/lint.mk

help: ## what can be made
	@grep -hE '^[a-z-]+:.*## ' $(MAKEFILE_LIST) | awk -F ':.*## ' '{printf "  %-18s %s\n", $$1, $$2}'

build: ## build bin/dragg, bin/zero and bin/alpha
	@mkdir -p bin
	$(GO) build $(STAMP) -o bin/ ./cmd/dragg ./cmd/zero ./cmd/alpha

install: ## install dragg, zero and alpha in Go's directory for programs, or in GOBIN=DIR
	$(GO) install $(STAMP) ./cmd/...

run: build ## start a database in ./data with the film example, and stay up until Ctrl-C
	@exec bin/dragg up --data $(DATA) --example film --log-level warn

bench: build ## run the commands of docs/benchmarks.md
	grep '^go test' docs/benchmarks.md | xargs -d '\n' -n 1 -t bash -c

beside: build ## speed next to Neo4j, FalkorDB and Ladybug, PEOPLE=500000; KEEP=dir keeps the loaded databases
	tools/install-servers --counterparts
	$(GO) test -tags systest -timeout 2h -run '^$$' -bench Beside -benchtime 1x ./systest/beside \
	  -args -people $(PEOPLE) -keep "$(abspath $(KEEP))"

ldbc: build ## LDBC's queries in Cypher on a million nodes, next to Neo4j and FalkorDB; needs TEST_DATA
	tools/install-servers --counterparts
	$(GO) test -tags systest -timeout 2h -run '^$$' -bench LDBC -benchtime 1x ./systest/beside -args -keep "$(abspath $(KEEP))"

writes: build ## UNWIND … MERGE and LDBC's updates in Cypher, next to Neo4j; needs TEST_DATA
	tools/install-servers neo4j
	$(GO) test -tags systest -timeout 2h -run '^$$' -bench 'Merge|Updates' -benchtime 1x ./systest/beside -args -keep "$(abspath $(KEEP))"

large: build ## the life of a database with 100 million N-Quads, in an hour; KEEP=dir keeps the loaded database
	$(GO) test -tags systest -timeout 0 -run '^$$' -bench Large -benchtime 1x -v ./systest/bench -args -large-data "$(abspath $(KEEP))"

compare: build ## speed and memory relative to an older program, OLD=dragg
	@! $(GO) version -m "$(OLD)" | grep -q -e '-N -l' || { echo "$(OLD) is not optimized: build that commit with make build"; exit 1; }
	$(GO) test -tags systest -timeout 30m -run '^$$' -bench Compare -benchtime 1x ./systest/bench -args -old "$(abspath $(OLD))" -people 20000

dist: ## build the files of a release in dist/: archives, packages, images, chart and checksums
	rm -rf dist && $(GO) build -C tools -o ../bin/make-dist ./dist && bin/make-dist

docs: ## build the documentation as a website in site/, which also works without a server
	$(GO) build -C tools -o ../bin/make-docs ./docs && bin/make-docs

commands: ## generate docs/commands.md from the help texts
	$(GO) test -vet=off -count 1 ./cmd/command -run PublicNamesAreDocumented -args -update

openapi: ## generate the schemas in cluster/admin/openapi.json from the Go types
	$(GO) test -vet=off -count 1 ./cluster/admin -run DocumentHasTheTypes -args -update

manifests: ## render the Helm chart to deploy/kubernetes
	helm template dragg deploy/helm/dragg > deploy/kubernetes/dragg.yaml

proto: ## generate the Go code of the .proto files
	cd tools && $(GO) run ./protogen -root .. protos/pb/dragg.proto protos/resolver/resolver.proto protos/dataplane/dataplane.proto

proto-check: proto
	@git diff --exit-code -- protos || { echo "the generated code in protos is stale: commit what make proto wrote"; exit 1; }

# esbuild is a Go program. It bundles the console's own code; the libraries in console/lib are separate files.
console: ## bundle the web console from console/src to console/dist
	@rm -rf console/dist
	cd console && $(GO) tool -modfile=../tools/go.mod esbuild src/app.tsx src/widgets/editor.ts src/widgets/charts.ts src/worker.ts src/widgets/importer.ts src/app.css src/index.html \
	  --bundle --splitting --format=esm --target=es2022 --minify --line-limit=320 --loader:.html=copy '--external:./lib/*' --entry-names=[name] --chunk-names=[name] --outdir=dist --log-level=warning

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
