# Publishes the package and the site. See docs/project/releasing.md.
name: Release

on:
  push:
    tags: ["v*"]

permissions: {}

concurrency:
  group: release

jobs:
  package:
    name: Check the tag, and build the package
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version
      - run: |
          python3 -m venv .venv
          .venv/bin/pip install --require-hashes -r requirements/installer.lock
          .venv/bin/python scripts/release.py "$GITHUB_REF_NAME" "$GITHUB_REPOSITORY"
      - uses: actions/upload-artifact@v6
        with:
          name: dist
          path: dist/
          if-no-files-found: error

  test:
    name: Run the tests
    needs: package
    permissions:
      contents: read
    uses: ./.github/workflows/ci.yml

  audit:
    name: Audit the locked dependencies
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: make audit

  site:
    name: Build the site
    needs: package
    runs-on: ubuntu-latest
    timeout-minutes: 45
    container: python:3.15-slim-bookworm # as in ci.yml
    permissions:
      contents: read
    steps:
      - name: Install git and make
        run: |
          apt-get update -q
          apt-get install -y -q --no-install-recommends ca-certificates git make
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: make docs
      - uses: actions/upload-pages-artifact@v4
        with:
          path: build/site
          retention-days: 30 # an approval of the release may take days

  # The two jobs that may publish run none of the project's code, and none of its dependencies.
  publish-package:
    name: Publish the package
    needs: [package, test, audit, site]
    runs-on: ubuntu-latest
    timeout-minutes: 10
    environment: pypi
    permissions:
      id-token: write # for trusted publishing
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: dist
          path: dist/
      - uses: pypa/gh-action-pypi-publish@release/v1

  publish-site:
    name: Publish the site
    needs: publish-package
    runs-on: ubuntu-latest
    timeout-minutes: 15
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    permissions:
      pages: write # to deploy
      id-token: write # to prove to Pages which workflow deploys
    steps:
      - id: deployment
        uses: actions/deploy-pages@v4
