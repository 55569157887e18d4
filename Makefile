# Each target first installs what it needs. CONTRIBUTING.md says what to run after which change.
BIN := .venv/bin
CODE := src tests scripts examples benchmarks noxfile.py
GATE := -m pytest -n auto --dist worksteal
RENDER := PYTHONPATH=. $(BIN)/python scripts/render_pages.py
INSTALLER := requirements-installer.lock pyproject.toml scripts/setup $(wildcard uv.lock)
# The tests start hundreds of processes, which are much faster with bytecode.
unexport PYTHONDONTWRITEBYTECODE
.PHONY: setup run test lint check fmt pages docs nightly bench coverage lock

setup: .venv/.ready
	@PYTHONPATH=tests $(BIN)/python scripts/install_programs.py
.venv/.run: requirements-run.lock $(INSTALLER)
	bash scripts/setup run && touch $@
.venv/.ready: requirements.lock $(INSTALLER) scripts/fetch_pyodide.py
	bash scripts/setup && touch .venv/.run $@

run: .venv/.run
	PYTHONPATH=. $(BIN)/python scripts/bank_demo.py quorate-data
test: setup # ARGS=tests/kernel runs only those tests
	$(BIN)/python -m compileall -q -j 0 src
	$(BIN)/python $(GATE) $(ARGS)
lint: .venv/.ready
	$(BIN)/ruff format --check $(CODE)
	$(BIN)/ruff check $(CODE)
	$(BIN)/mypy
	$(BIN)/lint-imports
	$(BIN)/python scripts/lint_docstrings.py
check: setup lint
	$(BIN)/python $(GATE) -q --changed
fmt: .venv/.ready
	$(BIN)/python scripts/generate_blocking.py
	$(BIN)/ruff check --fix $(CODE)
	$(BIN)/ruff format $(CODE)
	$(RENDER)
pages: .venv/.ready # renders the generated pages of docs/, which are committed
	$(RENDER)
docs: setup pages
	PYTHONPATH=. $(BIN)/python scripts/docs.py
nightly bench: setup # PART=checker runs one part; `.venv/bin/nox --list` shows them
	$(BIN)/nox $(if $(PART),--sessions $(addprefix $@-,$(PART)),--tags $@) -- $(ARGS); \
	status=$$?; $(RENDER) && exit $$status # a run that fails may also have recorded results
coverage: setup
	$(BIN)/nox --sessions coverage -- $(GATE) $(ARGS)
lock: .venv/.ready # ARGS=--upgrade takes the newest versions
	$(BIN)/nox --sessions lock -- $(ARGS)
