# The programs of the releases, which the tests upgrade from, and the comparison with the Go API of the releases.
.PHONY: released released-programs api-check

RELEASE_LIST := systest/releases.txt
RELEASES := $(shell cat $(RELEASE_LIST))

# The promise for Go names counts from a988e687, the second release.
API_RELEASES := $(filter-out e77279f,$(RELEASES))

# Without optimization, the code of a release compiles a third faster. api-check uses the same flag, and so the same compiled packages.
UNOPTIMIZED := -gcflags=dragg/...=-N -l -dwarf=false

# Go's build cache depends on the directory of the source. With a directory outside the clone, all clones share the compiled
# packages of a release. -trimpath would do the same, but would compile all dependencies a second time.
RELEASE_SOURCES ?= $(or $(XDG_CACHE_HOME),$(HOME)/.cache)/dragg/released

# require-commit fails with advice if the clone lacks the commit $(1).
require-commit = git cat-file -e '$(1)^{commit}' 2>/dev/null || \
  { echo "commit $(1) is not in this clone; the checks need the whole history: run git fetch --unshallow" >&2; exit 1; }

released: ## after a release: add this commit to the list of releases; commit the result
	@commit=$$(git rev-parse --short=8 HEAD); grep -qx $$commit $(RELEASE_LIST) || echo $$commit >> $(RELEASE_LIST)

released-programs: $(RELEASES:%=bin/released/%/dragg) ## build the program of each release from the git history, for tests only

.PRECIOUS: $(RELEASE_SOURCES)/%/go.mod
$(RELEASE_SOURCES)/%/go.mod:
	@$(call require-commit,$*)
	@mkdir -p $(RELEASE_SOURCES)
	set -eo pipefail; new=$$(mktemp -d $(@D).XXXXXX); git archive $* | tar -x -C $$new; \
	  if [ -e $@ ]; then rm -rf $$new; else mv $$new $(@D); fi

bin/released/%/dragg: | $(RELEASE_SOURCES)/%/go.mod
	$(GO) build -C $(RELEASE_SOURCES)/$* -buildvcs=false '$(UNOPTIMIZED)' -ldflags=-w -o $(abspath $@) ./cmd/dragg

api-check: | $(API_RELEASES:%=$(RELEASE_SOURCES)/%/go.mod) ## check that programs for the Go API of the releases still compile
	@changes=$$($(GO) run -C tools ./apicheck -old-build-flag '$(UNOPTIMIZED)' $(API_RELEASES:%=$(RELEASE_SOURCES)/%) ..) || exit; \
	  changes=$$(echo "$$changes" | grep -vE -f <(grep '^[^#]' tools/api_exceptions.txt)); \
	  test -z "$$changes" || { echo "incompatible changes of the Go API since one of $(API_RELEASES):"; echo "$$changes"; exit 1; }
