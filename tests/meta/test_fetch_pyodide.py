"""Without npm, Pyodide comes from the registry that npm is configured with, and is verified."""

import hashlib
from pathlib import Path

import pytest

import fetch_pyodide


def test_a_download_is_kept_only_if_it_has_the_pinned_hash(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    package = tmp_path / "registry" / "pyodide" / "-" / f"pyodide-{fetch_pyodide.PYODIDE}.tgz"
    package.parent.mkdir(parents=True)
    package.write_bytes(b"content")
    monkeypatch.setattr(
        "os.environ", {"PATH": "", "NPM_CONFIG_REGISTRY": tmp_path.as_uri() + "/registry/"}
    )
    monkeypatch.setattr(fetch_pyodide, "CACHE", tmp_path / "cache")
    with pytest.raises(SystemExit, match="SHA-256"):
        fetch_pyodide.pyodide()
    monkeypatch.setattr(fetch_pyodide, "PYODIDE_SHA256", hashlib.sha256(b"content").hexdigest())
    assert fetch_pyodide.pyodide().read_bytes() == b"content"


def test_the_first_npmrc_with_a_setting_counts(tmp_path: Path) -> None:
    files = [tmp_path / name for name in ("missing", "project", "user")]
    files[1].write_text("; mirror=comment\nmirror = first\n")
    files[2].write_text("mirror=second\n")
    assert fetch_pyodide.npm_setting("mirror", files) == "first"
