# make run | test | check | nightly | bench | docs | fmt: each first installs what it needs.
PY := .venv/bin/python
RUN := .venv/.run
READY := .venv/.ready

.PHONY: run test check nightly bench bench-service bench-locks docs fmt lock setup

setup: $(READY)
$(RUN): requirements-run.lock pyproject.toml scripts/setup
	bash scripts/setup run && touch $@
$(READY): requirements.lock pyproject.toml scripts/setup
	bash scripts/setup && touch $(RUN) $@

run: $(RUN)
	.venv/bin/quorate up --dir quorate-data

test: $(READY) # three workers for two cores, because some tests wait for processes
	$(PY) -m pytest -n 3 --dist worksteal

# The test folders of uncommitted changes: for src/quorate/sim, this is tests/sim.
CHANGED = $(shell git status --porcelain -uall | sed -nE 's!.*(src/quorate|tests)/([a-z]+)/.*!tests/\2!p' | sort -u)

check: $(READY)
	.venv/bin/ruff format --check src tests scripts examples benchmarks && .venv/bin/ruff check src tests scripts examples benchmarks && .venv/bin/mypy && $(PY) -m pytest -n 2 -m "not slow" tests/kernel tests/meta $(wildcard $(CHANGED))

nightly: $(READY)
	QUORATE_SEEDS=100000 $(PY) -m pytest -n 2 && $(PY) benchmarks/campaigns.py && PYTHONPATH=. $(PY) scripts/docs.py

bench: $(READY)
	$(PY) -m benchmarks.speed simulate && $(PY) -m benchmarks.speed check --plot benchmarks/results/check.svg && .venv/bin/quorate bench cost --json > benchmarks/results/cost.json && .venv/bin/python benchmarks/viewer.py && $(PY) -m benchmarks.speed byzantine --json > benchmarks/results/byzantine.json && $(MAKE) bench-service

# Takes ten minutes on two cores after scripts/peers has built etcd. Run nothing else meanwhile.
bench-service: $(READY)
	bash scripts/peers
	$(PY) -m benchmarks.speed service --etcd benchmarks/peers/bin --json > benchmarks/results/service.json
	$(PY) -m benchmarks.speed failover --json > benchmarks/results/failover.json
	$(PY) -m benchmarks.speed store --json > benchmarks/results/store.json
	PYTHONPATH=. $(PY) scripts/docs.py docs/reference/speed.md

# Takes ten minutes, too.
bench-locks: $(READY)
	bash scripts/lock-peers
	$(PY) benchmarks/locks.py > benchmarks/results/locks.json
	PYTHONPATH=. $(PY) scripts/docs.py docs/reference/locks.md

docs: $(READY)
	PYTHONPATH=. $(PY) scripts/docs.py

fmt: $(READY)
	.venv/bin/ruff format src tests scripts examples benchmarks && .venv/bin/ruff check --fix src tests scripts examples benchmarks

LOCK := .venv/bin/uv pip compile -q --universal --generate-hashes --no-emit-index-url --no-header

lock: $(READY)
	$(PY) -m pip install -q uv
	$(LOCK) --group dev --all-extras pyproject.toml -o requirements.lock
	$(LOCK) --group run pyproject.toml -c requirements.lock -o requirements-run.lock
