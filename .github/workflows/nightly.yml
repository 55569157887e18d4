# Runs each part of `make nightly` as a job. noxfile.py has the only list of them.
name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: nightly

jobs:
  parts:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    outputs:
      parts: ${{ steps.list.outputs.parts }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version
      - id: list
        run: |
          python -m pip install "$(grep -o '^nox==[0-9.]*' requirements/dev.lock)"
          python -m nox --sessions parts -- --json > parts.json
          echo "parts=$(cat parts.json)" >> "$GITHUB_OUTPUT"

  part:
    name: ${{ matrix.part }}
    needs: parts
    runs-on: ubuntu-latest
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.parts) }}
    # Debian with micromamba, which installs the servers that Debian lacks. See ci.yml for the options.
    container:
      image: mambaorg/micromamba:2-debian12-slim
      options: --init --privileged --user root
    steps:
      - name: Install Python, git and make
        run: |
          apt-get update -q
          apt-get install -y -q --no-install-recommends ca-certificates git make
          micromamba create -y -q -p /opt/python --override-channels -c conda-forge python=3.15
          echo /opt/python/bin >> "$GITHUB_PATH"
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: Install the compilers for etcd and its clients
        if: matrix.part == 'etcd'
        run: |
          micromamba create -y -q -p /opt/compilers --override-channels -c conda-forge go-nocgo nodejs
          echo /opt/compilers/bin >> "$GITHUB_PATH"
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: make nightly PART="$PART"
        env:
          PART: ${{ matrix.part }}
