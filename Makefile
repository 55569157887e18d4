# make run | test | check | nightly | bench | docs | fmt: each first installs what it needs.
PY := .venv/bin/python
RUN := .venv/.run
READY := .venv/.ready

.PHONY: run test check nightly bench bench-service bench-locks bench-commit docs fmt lock setup

setup: $(READY)
$(RUN): requirements-run.lock requirements-installer.lock pyproject.toml scripts/setup
	bash scripts/setup run && touch $@
$(READY): requirements.lock pyproject.toml scripts/setup scripts/fetch_pyodide.py
	bash scripts/setup && touch $(RUN) $@

run: $(RUN)
	.venv/bin/quorate up --dir quorate-data

# The tests start hundreds of processes, which are much faster with bytecode. There are three workers
# for two cores, because some tests wait for those processes.
test: $(READY)
	$(PY) -m compileall -q src
	$(PY) -m pytest -n 3 --dist worksteal

CODE := src tests scripts examples benchmarks
# The test folders of uncommitted changes: for src/quorate/workbench/sim, this is tests/workbench/sim.
CHANGED = $(shell git status --porcelain -uall | sed -nE 's!.*(src/quorate|tests)/(.+)/[^/]+\.py$$!tests/\2!p' | sort -u)

check: $(READY)
	.venv/bin/ruff format --check $(CODE)
	.venv/bin/ruff check $(CODE)
	.venv/bin/mypy
	$(PY) scripts/lint_docstrings.py
	$(PY) -m pytest -n 2 -m "not slow" tests/kernel tests/meta $(wildcard $(CHANGED))

# Each part of `make nightly` can be run alone, and takes less than 45 minutes on two cores.
NIGHTLY := nightly-checker nightly-simulator nightly-rest nightly-campaigns nightly-seeds nightly-live \
	nightly-soak nightly-commit nightly-etcd nightly-byzantine
LARGE := QUORATE_SEEDS=$${QUORATE_SEEDS:-100000} $(PY) -m pytest -n 2 --dist worksteal
CHECKER := tests/workbench/modelcheck tests/workbench/mutants tests/protocols
SIMULATOR := tests/workbench/sim tests/workbench/adversary
APPLICATIONS := tests/service/applications
.PHONY: $(NIGHTLY)

nightly: $(NIGHTLY)
nightly-checker: $(READY)
	$(LARGE) $(CHECKER)
nightly-simulator: $(READY)
	$(LARGE) $(SIMULATOR)
nightly-rest: $(READY)
	$(LARGE) $(addprefix --ignore=,$(CHECKER) $(SIMULATOR) $(APPLICATIONS))
nightly-campaigns: $(READY)
	$(PY) -m benchmarks.campaigns seeds traitors ablation coverage
nightly-seeds: $(READY)
	$(PY) -m benchmarks.campaigns simulated guards jobs
nightly-byzantine: $(READY) # QUORATE_BYZANTINE_SEEDS=2000:5000 continues a run that was stopped
	$(PY) -m benchmarks.campaigns liars
nightly-live: $(READY) # SEED=n repeats the faults of an earlier run
	PYTHONPATH=tests $(PY) -m service.live_faults 1800 $(SEED)
nightly-commit: $(READY)
	PYTHONPATH=tests $(PY) -m service.transactions.harness.campaigns
nightly-soak: $(READY)
	PYTHONPATH=tests $(PY) -m service.soak 1800 $(SEED)
nightly-etcd: $(READY) # SEED=n begins with the sequence of calls that has failed
	bash scripts/peers
	PYTHONPATH=tests QUORATE_TEST_ETCD=$(CURDIR)/benchmarks/peers/bin/etcd $(PY) -m service.differential 2000 $(SEED)
	bash scripts/kube-apiserver
	QUORATE_SEEDS=1 $(PY) -m pytest $(APPLICATIONS)

bench: $(READY)
	$(PY) -m benchmarks.speed simulate
	$(PY) -m benchmarks.speed check --plot benchmarks/results/check.svg
	.venv/bin/quorate bench cost --json > benchmarks/results/cost.json
	$(PY) -m benchmarks.viewer
	$(PY) -m benchmarks.speed byzantine --json > benchmarks/results/byzantine.json
	$(PY) -m benchmarks.speed catch-up --json > benchmarks/results/catch-up.json
	$(MAKE) bench-service

# Takes a quarter of an hour on two cores after scripts/peers has built etcd. Run nothing else meanwhile.
bench-service: $(READY)
	bash scripts/peers
	$(PY) -m benchmarks.speed service --etcd benchmarks/peers/bin --json > benchmarks/results/service.json
	$(PY) -m benchmarks.speed security --etcd benchmarks/peers/bin --json > benchmarks/results/security.json
	$(PY) -m benchmarks.speed etcd-api --etcd benchmarks/peers/bin --json > benchmarks/results/etcd-api.json
	$(PY) -m benchmarks.speed failover --json > benchmarks/results/failover.json
	$(PY) -m benchmarks.speed store --json > benchmarks/results/store.json
	$(PY) -m benchmarks.speed sizing --json > benchmarks/results/sizing.json

# Takes ten minutes.
bench-locks: $(READY)
	bash scripts/lock-peers
	PYTHONPATH=. $(PY) benchmarks/locks.py > benchmarks/results/locks.json

bench-commit: $(READY)
	PYTHONPATH=.:tests $(PY) benchmarks/commit.py > benchmarks/results/commit.json

# Runs every claim of the lecture, which takes minutes; QUICK=1 leaves those runs out.
docs: $(READY)
	PYTHONPATH=. $(PY) scripts/docs.py $(if $(QUICK),--quick)

fmt: $(READY)
	.venv/bin/ruff check --fix $(CODE)
	.venv/bin/ruff format $(CODE)

LOCK := .venv/bin/uv pip compile -q --universal --generate-hashes --no-emit-index-url --no-header

lock: $(READY)
	$(PY) -m pip install -q uv
	$(LOCK) --group dev --all-extras pyproject.toml -o requirements.lock
	$(LOCK) --group run pyproject.toml -c requirements.lock -o requirements-run.lock
	$(LOCK) --group installer -o requirements-installer.lock
