# The tests. CONTRIBUTING.md explains which target to use when.
.PHONY: test test-short test-unit test-race test-system test-long test-models test-fuzz test-chaos test-stress
.PHONY: test-unit-long test-system-long test-race-all test-long-go test-fast unit rest timed race race-rest calmly systest damage chaos fuzz

# The tests read these variables from the environment: see internal/seed and docs/test-data.md.
export SEED TEST_DATA
ifneq ($(TEST_DATA),)
override TEST_DATA := $(abspath $(TEST_DATA))
endif

# random-seed is a command that sets SEED to a random number, unless the caller has chosen one.
random-seed = export SEED=$(or $(filter-out 0,$(SEED)),$$((RANDOM * 32768 + RANDOM + 1))); echo "SEED=$$SEED"

# data-tests is a command that prints the tests that need a public data set.
data-tests = git grep -hp 'dataset\.Require(' -- '*_test.go' | sed -nE 's/^func (Test[[:alnum:]_]+).*/\1/p' | xargs

# left-out is a command that names the servers whose tests did not run, and the tests that lacked their data.
left-out = missing=$$(tools/install-servers --missing | xargs); test -z "$$missing" || \
  echo "== left out, unless the system has a version of its own: the tests against $$missing; see tools/install-servers"; \
  test -n "$(TEST_DATA)" || echo "== left out, because TEST_DATA is not set: $$($(data-tests)); see docs/test-data.md"

# run-stages makes the targets $(1) one after the other, so that none takes the processors from another. After a failure, it stops,
# or goes on if $(2) is -k.
run-stages = set -- $(1); failed=; while (($$\#)); do stage=$$1; shift; began=$$SECONDS; \
    echo "== $$stage begins$${1:+; then: $$*}"; \
    $(MAKE) --no-print-directory -j1 $(2) $$stage || failed="$$failed $$stage"; \
    echo "== $$stage took $$((SECONDS - began)) s"; [[ -z $$failed || -n "$(2)" ]] || break; done; \
  $(left-out); [[ -z $$failed ]] || { echo "== failed:$$failed"; exit 1; }

# make lint runs vet.
TEST := $(GO) test -vet=off

# With fewer collections, the compiler takes a sixth less time. The servers of the system tests keep their own setting.
lint lint-short test-unit released-programs: export GOGC ?= 400

# The packages with the most concurrency.
RACE_PACKAGES := $(addprefix ./,raftgroup raftgroup/transport zero/... cluster/... internal/netfault internal/rpc alpha alpha/shard \
  alpha/internal/transaction internal/turn posting posting/cache query storage/... systest/workload)

test: ## everything that CI runs, with a fixed seed: lint, unit tests, race detector, system tests, documentation
	@$(call run-stages,lint-short test-unit test-race test-system docs)

test-short: ## the unit tests without the slow ones
	$(TEST) -short ./...

test-unit: ## the tests that start no program of Dragg
	$(TEST) -timeout $(TIMEOUT) $$($(GO) list ./... | grep -vxE 'dragg/(systest|internal/lint)')
	cd tools && $(TEST) ./istio ./apicheck

SHORT ?= -short
test-race: ## the short tests of the packages with the most concurrency, with the race detector
	GORACE=atexit_sleep_ms=0 $(TEST) -timeout $(TIMEOUT) -race $(SHORT) $(RACE_PACKAGES)

# Most of these tests wait for elections and timeouts, so that four of them keep two processors busy.
test-system: build released-programs ## the tests with real processes
	$(TEST) -timeout $(TIMEOUT) -tags systest -count 1 -parallel 4 ./systest $(if $(CHAOS),-args -chaos $(CHAOS))
	$(TEST) -timeout $(TIMEOUT) -tags systest -count 1 -run '^TestUpgradedLife$$' ./systest/sitesim

TIMEOUT ?= 20m

test-long: ## everything at length, with a random seed: also all other servers, planted bugs, models and fuzz targets
	@$(random-seed); export FUZZTIME=$(or $(FUZZTIME),10s); \
	  $(call run-stages,lint test-unit-long test-system-long test-race-all test-fuzz,-k)

test-unit-long test-system-long:
	@TEST_LONG=1 $(MAKE) --no-print-directory -j1 $(@:-long=) TIMEOUT=2h

test-race-all:
	GORACE=atexit_sleep_ms=0 $(TEST) -timeout 2h -race -short ./...

test-models: ## the models of the protocols, with spin; see docs/models.md
	TEST_LONG=1 $(TEST) -timeout $(TIMEOUT) -count 1 -parallel 2 ./systest/model

test-fuzz: ## every fuzz target for FUZZTIME each, by default 10m
	@set -e; git grep -oE '^func Fuzz\w+' -- '*_test.go' | while IFS=': ' read -r file _ name; do \
	  echo "== $$file $$name"; $(TEST) -run '^$$' -fuzz "^$$name$$" -fuzztime $(or $(FUZZTIME),10m) ./$$(dirname $$file); done

DURATION ?= 10m
CLIENTS ?= 3
FAULTS ?= kill,pause,partition,replace,move
test-chaos: build released-programs ## all workloads (or WORKLOAD=a,b) for DURATION under FAULTS; KEEP=dir keeps the histories; OLD=dragg upgrades from it
	@$(random-seed); $(TEST) -tags systest -count 1 -timeout 0 -v -run '^Test(Chaos$(if $(OLD),|Upgrade))$$' ./systest -args \
	  -chaos-time $(DURATION) -chaos-workload "$(WORKLOAD)" -chaos-faults "$(FAULTS)" -chaos-clients $(CLIENTS) \
	  -chaos-keep "$(abspath $(KEEP))" -old "$(abspath $(OLD))"

COUNT ?= 50
test-stress: build released-programs ## repeat the tests RUN of the package PKG, COUNT times with different seeds, four at a time
	@test -n "$(PKG)" || { echo "name a package, as in: make test-stress PKG=./raftgroup RUN=TestFailover"; exit 1; }
	$(TEST) -tags systest -c -o bin/stress.test $(PKG)
	@cd $(PKG) && seq $(COUNT) | xargs -P 4 -I {} sh -c \
	  'out=$$(SEED={} $(abspath bin/stress.test) -test.run="$(RUN)" 2>&1) || { echo "$$out"; exit 255; }' && echo "$(COUNT) runs passed"

# Earlier names.
test-fast: test-short
unit rest timed: test-unit
race race-rest: test-race
calmly: static test-unit test-race
systest: test-system
damage: test-long
test-long-go: test-unit-long test-system-long test-race-all
chaos: test-chaos
fuzz: test-fuzz
