# Install the hooks with `pre-commit install`. They take a second; `make check` does the rest.
repos:
  # ruff comes from the project's lock file, so that hooks and CI cannot disagree.
  - repo: local
    hooks:
      - id: ruff-check
        name: ruff check
        entry: .venv/bin/ruff check --force-exclude
        language: system
        types: [python]
      - id: ruff-format
        name: ruff format
        entry: .venv/bin/ruff format --force-exclude
        language: system
        types: [python]
