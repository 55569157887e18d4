name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call: # from release.yml

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    # A bare Debian, so that each run also shows that the Makefile installs all that it needs.
    # This release of it has the oldest Python that we support.
    container:
      image: debian:12
      options: --init # some tests wait until orphaned processes have been reaped
    steps:
      - name: Install Python, git and make
        run: |
          apt-get update -q
          apt-get install -y -q --no-install-recommends ca-certificates git make python3
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: make check
      - run: make test
