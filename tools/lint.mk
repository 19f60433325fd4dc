# The checks that run no test of the product.
.PHONY: lint lint-short static generated format-check house-rules other-systems vet staticcheck deadcode golangci-lint eslint console-types

# golangci-lint and ESLint report only the lines that are newer than this commit.
LINT_BASE := a988e687

lint: generated static ## all static checks: linters, format, house rules, Go API, types of the console, fresh generated code

generated: proto-check console-check

# deadcode and other-systems each check the types of all dependencies again, because Go does not cache their work.
SHORT_CHECKS := format-check house-rules console-types eslint api-check vet staticcheck golangci-lint

lint-short: generated $(SHORT_CHECKS) ## the same without the search for unused functions and the check for macOS and Windows

static: $(SHORT_CHECKS) deadcode other-systems

format-check:
	@out=$$($(TOOL) gofumpt -l $$(git ls-files '*.go' | grep -v '\.pb\.go$$')) && test -z "$$out" || { echo "gofumpt would change:"; echo "$$out"; exit 1; }

house-rules:
	$(GO) test -skip BuildsOnOtherSystems ./internal/lint

other-systems:
	$(GO) test -run BuildsOnOtherSystems ./internal/lint

vet:
	$(GO) vet -tags systest ./...

staticcheck:
	$(TOOL) staticcheck -tags systest ./...

# The files moved.go have released names, which only other modules use.
deadcode:
	@all=$$($(TOOL) deadcode -tags systest -test ./...) && out=$$(sed '/\/moved\.go:/d' <<<"$$all") && test -z "$$out" || { echo "unused functions:"; echo "$$out"; exit 1; }

# golangci-lint has its own module, because it would decide the versions of the other tools.
golangci-lint:
	@$(call require-commit,$(LINT_BASE))
	$(GO) tool -modfile=tools/lint/go.mod golangci-lint run --config tools/lint/golangci.yaml --new-from-rev $(LINT_BASE) ./...

# ESLint has its own package, because typescript-eslint needs an older TypeScript than the console uses.
eslint: tools/lint/node_modules/.package-lock.json console/node_modules/.package-lock.json
	@$(call require-commit,$(LINT_BASE))
	node tools/lint/eslint_new.js $(LINT_BASE)

console-types: console/node_modules/.package-lock.json
	cd console && node_modules/.bin/tsc

%/node_modules/.package-lock.json: %/package-lock.json
	cd $* && npm ci --prefer-offline --ignore-scripts --no-audit --no-fund --loglevel error
