# make run | test | check | nightly | bench | docs | fmt: each first installs what it needs.
PY := .venv/bin/python
RUN := .venv/.run
READY := .venv/.ready

.PHONY: run test test-service test-workbench test-docs coverage check check-code check-changes \
	check-workflows nightly nightly-parts bench docs fmt lock setup

setup: $(READY)
$(RUN): requirements-run.lock requirements-installer.lock pyproject.toml scripts/setup
	bash scripts/setup run && touch $@
$(READY): requirements.lock requirements-installer.lock pyproject.toml scripts/setup \
		scripts/fetch_pyodide.py
	bash scripts/setup && touch $(RUN) $@

run: $(RUN)
	.venv/bin/quorate up --dir quorate-data

# The tests start hundreds of processes, which are much faster with bytecode.
unexport PYTHONDONTWRITEBYTECODE
# There are three workers for two cores, because some tests wait for those processes.
GATE := -m pytest -n 3 --dist worksteal
SERVICE_TESTS := $(addprefix tests/,service contrib cli/service compatibility deploy testing runtime)
WORKBENCH_TESTS := $(addprefix tests/,workbench cli/workbench protocols properties kernel)
DOCS_TESTS := $(addprefix tests/meta/test_,api.py docs.py examples.py guides.py site.py)

test: $(READY)
	$(PY) -m compileall -q -j 0 src
	$(PY) $(GATE)
test-service: $(READY)
	$(PY) $(GATE) $(SERVICE_TESTS)
test-workbench: $(READY)
	$(PY) $(GATE) $(WORKBENCH_TESTS)
test-docs: $(READY)
	$(PY) $(GATE) $(DOCS_TESTS)

# Writes the report even if a test has failed, and then fails.
coverage: $(READY) # ARGS=tests/kernel measures only those tests
	rm -rf build/coverage
	$(PY) -m coverage run $(GATE) $(ARGS); status=$$?; \
	$(PY) -m coverage combine -q && $(PY) -m coverage report && $(PY) -m coverage html && exit $$status

CODE := src tests scripts examples benchmarks

check: $(READY)
	@$(MAKE) --no-print-directory --jobs 2 --output-sync check-code check-changes
check-code: $(READY)
	.venv/bin/ruff format --check $(CODE)
	.venv/bin/ruff check $(CODE)
	.venv/bin/mypy
	.venv/bin/lint-imports
	$(PY) scripts/lint_docstrings.py
check-changes: $(READY)
	$(PY) -m pytest -q -n 2 --dist worksteal --changed
check-workflows:
	bash scripts/actionlint

# Each part of `make nightly` can be run alone, and takes less than 45 minutes on two cores.
MUTATION := $(addprefix nightly-mutation-,store replication paxos pbft recipes jobs postgres \
	two-phase outbox rest)
NIGHTLY := nightly-checker nightly-protocols nightly-simulator nightly-service nightly-rest \
	nightly-conformance nightly-guards nightly-campaigns nightly-seeds nightly-live nightly-soak \
	nightly-commit nightly-etcd nightly-postgres nightly-byzantine nightly-floods $(MUTATION) \
	nightly-ablation nightly-walks nightly-labs nightly-upgrades nightly-package nightly-windows \
	nightly-client-seeds nightly-postgres-faults nightly-containers nightly-power-loss first-hour
LONG := $(PY) -m pytest -o faulthandler_timeout=2700
LARGE := QUORATE_SEEDS=$${QUORATE_SEEDS:-20000} $(LONG) -n 2 --dist worksteal
CHECKER := tests/workbench/modelcheck
PROTOCOLS := tests/workbench/mutants tests/protocols
SIMULATOR := tests/workbench/sim tests/workbench/adversary
SERVICE := tests/service
APPLICATIONS := tests/service/server/etcd/applications
CONFORMANCE := tests/service/conformance
GUARDS := tests/service/test_guards.py
UPGRADES := tests/compatibility/test_upgrades.py
PACKAGE := tests/meta/test_packages.py
FIRST_HOUR := tests/meta/test_first_hour.py
.PHONY: $(NIGHTLY) mysql fuzz-floods

nightly: $(NIGHTLY)
nightly-parts: # for the scheduled workflow, which runs each as a job
	@echo $(NIGHTLY)
nightly-checker: $(READY)
	$(LARGE) $(CHECKER)
nightly-protocols: $(READY)
	$(LARGE) $(PROTOCOLS)
nightly-simulator: $(READY)
	$(LARGE) $(SIMULATOR)
# Debian has no MySQL, so the tests that need it are nightly.
mysql:
	bash scripts/mysql
nightly-service: $(READY) mysql
	$(LARGE) $(SERVICE) $(addprefix --ignore=,$(APPLICATIONS) $(CONFORMANCE) $(GUARDS))
nightly-conformance: $(READY)
	$(LARGE) $(CONFORMANCE)
nightly-guards: $(READY)
	$(LARGE) $(GUARDS)
	$(PY) -m benchmarks.campaigns guards
nightly-rest: $(READY) mysql
	$(LARGE) $(addprefix --ignore=,$(CHECKER) $(PROTOCOLS) $(SIMULATOR) $(SERVICE) $(PACKAGE) $(FIRST_HOUR) \
		$(UPGRADES))
nightly-upgrades: $(READY) # QUORATE_TEST_OLD=PYTHON begins with the release that is installed there
	$(LARGE) $(UPGRADES)
nightly-package: $(READY)
	$(LARGE) $(PACKAGE)
nightly-windows: $(READY) # ARGS=tests/platforms/test_commands.py runs only those tests
	bash scripts/wine install
	QUORATE_SEEDS=1 PYTHONPATH=tests $(PY) -m campaigns.windows $(or $(ARGS),tests/platforms)
# These two need root. They change nothing outside build/ and namespaces of their own.
nightly-containers: $(READY)
	bash scripts/containers
	$(call record,containers,$(PY) -m campaigns.containers)
nightly-power-loss: $(READY) # 20 cuts for each of three stores on two file systems
	$(call record,power-loss,bash scripts/power-loss 20 $(SEED))
nightly-campaigns: $(READY)
	$(PY) -m benchmarks.campaigns seeds traitors
nightly-labs: $(READY) # ARGS=paxos grades only the solutions of that lab
	PYTHONPATH=tests $(PY) -m campaigns.labs $(ARGS)
nightly-walks: $(READY) # QUORATE_WALKS=100 is a short form
	$(PY) -m benchmarks.campaigns walks
nightly-ablation: $(READY) # QUORATE_MUTANT_SECONDS=1 is a short form
	$(PY) -m benchmarks.campaigns ablation
nightly-seeds: $(READY)
	$(PY) -m benchmarks.campaigns simulated
nightly-client-seeds: $(READY)
	$(PY) -m benchmarks.campaigns jobs postgres_seeds
nightly-byzantine: $(READY) # QUORATE_BYZANTINE_SEEDS=2000:5000 continues a run that was stopped
	$(PY) -m benchmarks.campaigns liars
.PHONY: nightly-mutation
nightly-mutation: $(MUTATION)
$(MUTATION): nightly-mutation-%: $(READY) # ARGS=lease.py continues the last run, for one file
	PYTHONPATH=tests $(PY) -m campaigns.mutation $* $(or $(ARGS),--fresh)
nightly-live: $(READY) # SEED=n repeats the faults of an earlier run
	PYTHONPATH=tests $(PY) -m campaigns.live_faults 1800 $(SEED)
	PYTHONPATH=tests $(PY) -m campaigns.live_jobs 180 $(SEED)
nightly-commit: $(READY) mysql
	PYTHONPATH=tests $(PY) -m campaigns.two_phase
nightly-floods: $(READY)
	PYTHONPATH=.:tests $(PY) -m campaigns.hostile.flood 120
fuzz-floods: $(READY) # rewrites the corpus of expensive requests
	PYTHONPATH=tests $(PY) -m campaigns.hostile.fuzzer
nightly-soak: $(READY)
	PYTHONPATH=tests $(PY) -m campaigns.soak 1800 $(SEED)
nightly-postgres: $(READY)
	bash scripts/postgres-versions
	for version in oldest newest; do \
		QUORATE_TEST_POSTGRES=$(CURDIR)/build/postgres-$$version/bin $(LARGE) \
		tests/service/conformance tests/service/transports/postgres/live \
		tests/service/transports/postgres/test_database.py tests/cli/service/test_postgres.py \
		-k "postgres-calm or pgbouncer-calm or not conformance" || exit; \
	done
	$(call record,postgres-soak,$(PY) -m campaigns.postgres.soak 600)
nightly-postgres-faults: $(READY) # SEED=n repeats the faults of an earlier run
	$(call record,postgres-faults,$(PY) -m campaigns.postgres.faults 1200 $(SEED))
	$(call record,postgres-promotions,$(PY) -m campaigns.postgres.promotions 900 $(SEED))
nightly-etcd: $(READY) # SEED=n begins with the sequence of calls that has failed
	bash scripts/peers
	PYTHONPATH=tests QUORATE_TEST_ETCD=$(CURDIR)/benchmarks/peers/bin/etcd $(PY) -m campaigns.differential 2000 $(SEED)
	bash scripts/kube-apiserver
	bash scripts/etcd-clients
	QUORATE_SEEDS=1 $(LONG) $(APPLICATIONS)
first-hour: $(READY) # follows the README in a new virtual environment
	QUORATE_SEEDS=1 $(LONG) -v $(FIRST_HOUR)

# `make bench` measures the figures of the README and the site again, which takes two hours on
# two cores. Run nothing else meanwhile. Each part can be run alone.
BENCH := bench-workbench bench-service bench-sizing bench-byzantine bench-locks bench-lock-costs \
	bench-etcd-watch bench-jobs bench-workers bench-floods bench-outbox bench-commit
.PHONY: $(BENCH)
SPEED := $(PY) -m benchmarks.speed
ETCD := --etcd benchmarks/peers/bin
# $(call record,NAME,COMMAND) keeps what the command prints, unless it fails.
record = mkdir -p build && PYTHONPATH=.:tests $(2) > build/$(1).json && mv build/$(1).json benchmarks/results/

bench: $(BENCH)
bench-workbench: $(READY)
	$(call record,simulate,$(SPEED) simulate --json)
	$(call record,check,$(SPEED) check --plot benchmarks/results/check.svg --json)
	$(call record,cost,.venv/bin/quorate bench cost --json)
	$(call record,viewer,$(PY) -m benchmarks.viewer)
bench-service: $(READY)
	bash scripts/peers
	$(call record,service,$(SPEED) service $(ETCD) --json)
	$(call record,security,$(SPEED) security $(ETCD) --json)
	$(call record,etcd-api,$(SPEED) etcd-api $(ETCD) --json)
	$(call record,failover,$(SPEED) failover --json)
	PYTHONPATH=. $(PY) scripts/figures.py benchmark
bench-etcd-watch: $(READY)
	bash scripts/peers
	$(call record,etcd-watch,$(SPEED) etcd-watch $(ETCD) --json)
bench-sizing: $(READY)
	$(call record,store,$(SPEED) store --json)
	$(call record,sizing,$(SPEED) sizing --json)
bench-byzantine: $(READY)
	$(call record,byzantine,$(SPEED) byzantine --json)
	$(call record,catch-up,$(SPEED) catch-up --json)
bench-locks: $(READY)
	bash scripts/lock-peers
	$(call record,locks,$(PY) benchmarks/locks.py)
bench-lock-costs: $(READY) # BEFORE=REVISION chooses the earlier version that takes part
	bash scripts/lock-peers
	$(call record,lock-costs,$(PY) benchmarks/locks.py costs)
	$(call record,lock-calls,$(PY) benchmarks/locks.py calls)
	PYTHONPATH=. $(PY) scripts/figures.py benchmark
bench-jobs: $(READY)
	$(call record,ledger,$(PY) tests/campaigns/ledger.py 2)
	$(call record,website,$(PY) tests/campaigns/website.py 10)
	$(call record,hand-over,$(PY) -m support.frameworks.servers 5)
bench-workers: $(READY)
	$(PY) -m pip install -q --upgrade --target benchmarks/peers/dbos dbos
	$(call record,workers,$(PY) -m benchmarks.workers)
	$(call record,workers-before,$(PY) -m benchmarks.workers before)
bench-floods: $(READY)
	$(call record,floods,$(PY) -m campaigns.hostile.flood)
bench-outbox: $(READY)
	$(call record,outbox,$(PY) -m benchmarks.outbox)
bench-commit: $(READY)
	$(call record,commit,$(PY) benchmarks/commit.py)

# Runs every claim of the lecture, which takes minutes; QUICK=1 leaves those runs out.
docs: $(READY)
	PYTHONPATH=. $(PY) scripts/docs.py $(if $(QUICK),--quick)

fmt: $(READY)
	.venv/bin/python scripts/generate_blocking.py
	.venv/bin/ruff check --fix $(CODE)
	.venv/bin/ruff format $(CODE)

LOCK := .venv/bin/uv pip compile -q --universal --generate-hashes --no-emit-index-url --no-header $(ARGS)

lock: $(READY) # ARGS=--upgrade takes the newest versions
	$(LOCK) --group dev --all-extras pyproject.toml -o requirements.lock
	$(LOCK) --group run pyproject.toml -c requirements.lock -o requirements-run.lock
	$(LOCK) --group installer -c requirements.lock -o requirements-installer.lock
