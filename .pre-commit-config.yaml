# Install the hooks with `pre-commit install`.
repos:
  # The tools come from the project's lock file, so that hooks and CI cannot disagree.
  - repo: local
    hooks:
      - id: check
        name: make check
        entry: make check
        language: system
        pass_filenames: false
  - repo: https://github.com/rhysd/actionlint
    rev: v1.7.12
    hooks:
      - id: actionlint
