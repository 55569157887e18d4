# Settings of zizmor, which looks for insecure workflows: `zizmor .github`.
rules:
  unpinned-uses:
    config:
      policies: # GitHub and PyPI are trusted with a release anyway; other actions need a hash
        actions/*: ref-pin
        pypa/gh-action-pypi-publish: ref-pin
