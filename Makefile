# Each target first installs what it needs. CONTRIBUTING.md says what to run after which change.
BIN := .venv/bin
CODE := src tests scripts examples benchmarks noxfile.py
GATE := -m pytest -n auto --dist worksteal
RECORD := --record-times new
WRAP := $(BIN)/rumdl fmt --quiet
RENDER := PYTHONPATH=. $(BIN)/python scripts/render_pages.py && $(WRAP) README.md
# The tests start hundreds of processes, which are much faster with bytecode.
unexport PYTHONDONTWRITEBYTECODE
.PHONY: setup packages run test test-all test-rest times clean lint check fmt pages docs parts nightly bench coverage lock audit

run: # the lecture's packages are installed after the demo's result, so that they do not delay it
	@bash scripts/setup demo
	@PYTHONPATH=. $(BIN)/python scripts/bank_demo.py quorate-data bash scripts/setup run
test: # the quick tier; ARGS=tests/kernel runs only its tests in that folder
	@bash scripts/setup test
	$(BIN)/python $(GATE) --dist each --tier quick $(RECORD) $(ARGS)
test-rest: setup # the tests that `make test` leaves out
	$(BIN)/python $(GATE) --tier rest $(ARGS)
times: # records the times of all tests that could be quick; needs an idle machine
	@bash scripts/setup test
	$(BIN)/python $(GATE) --tier quick --record-times all $(ARGS)
test-all:
	@echo "All tests together need 1.3 GB of Python packages in .venv, and up to 1.3 GB of"
	@echo "programs, such as PostgreSQL, MariaDB, etcd, nginx, Prometheus and Chromium."
	@echo "Missing programs will be installed: with apt-get if you are root, and otherwise"
	@echo "into build/ if you have micromamba or conda."
ifdef ARGS # one run for both tiers, because the arguments may select no test of one of them
	@$(MAKE) --no-print-directory setup
	$(BIN)/python $(GATE) $(ARGS)
else # a new time could move a test into the tier that has already run
	@$(MAKE) --no-print-directory test RECORD=
	@$(MAKE) --no-print-directory test-rest
endif
clean: # keeps quorate-data, which may have your own keys
	rm -rf .venv build dist .hypothesis .import_linter_cache .mypy_cache .pytest_cache .ruff_cache
	find . -name __pycache__ -prune -exec rm -rf {} +

setup: packages # the whole development environment
	@$(BIN)/python scripts/fetch_pyodide.py
	@PYTHONPATH=tests $(BIN)/python scripts/install_programs.py
packages:
	@bash scripts/setup dev
lint: packages
	$(BIN)/ruff format --check $(CODE)
	$(BIN)/ruff check $(CODE)
	$(WRAP) --check .
	$(BIN)/mypy
	$(BIN)/lint-imports
	$(BIN)/python scripts/lint_docstrings.py
check: setup lint
	$(BIN)/python $(GATE) -q --changed
fmt: packages
	$(BIN)/python scripts/generate_blocking.py
	$(BIN)/ruff check --fix $(CODE)
	$(BIN)/ruff format $(CODE)
	$(WRAP) .
	$(RENDER)
pages: packages # writes the recorded results of benchmarks into docs/measurements and the README
	$(RENDER)
docs: # the site in build/site, with the pages of the API, the commands, the protocols and the lecture
	@bash scripts/setup docs
	@$(BIN)/python scripts/fetch_pyodide.py
	PYTHONPATH=. $(BIN)/python scripts/docs.py
parts: packages # lists the parts of the next two targets, and says when to run each
	@$(BIN)/nox --sessions parts
nightly: packages # PART=checker runs one part
	$(BIN)/nox --sessions nightly -- $(ARGS)
bench: packages # a run that fails may also have recorded results
	$(BIN)/nox --sessions bench -- $(ARGS); status=$$?; $(RENDER) && exit $$status
coverage: setup
	$(BIN)/nox --sessions coverage -- $(GATE) $(ARGS)
audit: packages # needs the internet; the other lock files are subsets of this one
	$(BIN)/pip-audit --strict --disable-pip --require-hashes -r requirements/dev.lock $(ARGS)
lock: packages # ARGS=--upgrade takes the newest versions
	$(BIN)/nox --sessions lock -- $(ARGS)
