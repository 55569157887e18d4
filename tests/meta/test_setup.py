"""`scripts/setup` installs once, and recovers by itself. A script stands in for the installer."""

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from support.meta.source import unignored_files
from support.paths import ROOT


@pytest.fixture
def clone(tmp_path: Path) -> Path:
    """A project in which `make test` has installed its packages."""
    (tmp_path / "uv").write_text('#!/bin/sh\necho "$@"\neval "$FAULT"\n')
    (tmp_path / "uv").chmod(0o755)
    clone = tmp_path / "clone"
    for folder in ("requirements", "scripts", "src", "tests"):
        (clone / folder).mkdir(parents=True)
    for name in ("scripts/setup", "pyproject.toml", "requirements/test.lock"):
        shutil.copy(ROOT / name, clone / name)
    assert "requirements/test.lock" in set_up(clone, "test")
    (clone / ".venv/package").touch()
    return clone


def set_up(clone: Path, group: str, fault: str = "") -> str:
    """Run the set-up, and return the arguments with which it has called the installer."""
    path = os.pathsep.join([str(clone.parent), *os.get_exec_path()])
    environment = os.environ | {"PATH": path, "PYTHON": sys.executable, "FAULT": fault}
    command = ["bash", clone / "scripts/setup", group]
    done = subprocess.run(command, env=environment, capture_output=True, text=True)
    assert bool(done.returncode) == bool(fault), done.stderr
    return done.stdout


def test_packages_are_installed_only_if_they_are_missing_or_have_changed(clone: Path) -> None:
    assert set_up(clone, "test") == set_up(clone, "run") == set_up(clone, "demo") == ""
    assert "requirements/dev.lock" in set_up(clone, "dev")
    (clone / "requirements/test.lock").write_text("")
    assert "requirements/test.lock" in set_up(clone, "test")
    assert (clone / ".venv/package").exists()


def test_the_packages_of_the_lecture_are_installed_after_those_of_the_demo(clone: Path) -> None:
    shutil.rmtree(clone / ".venv")
    assert "requirements/demo.lock" in set_up(clone, "demo")
    assert "requirements/run.lock" in set_up(clone, "run")
    for package in "numpy", "scipy":
        assert f"\n{package}==" not in (ROOT / "requirements/demo.lock").read_text()
        assert f"\n{package}==" in (ROOT / "requirements/run.lock").read_text()


@pytest.mark.external  # needs make
def test_the_site_is_built_without_the_servers_and_packages_of_the_tests(clone: Path) -> None:
    """A reader who runs `make docs` must not get PostgreSQL, or a gigabyte of Python packages."""
    plan = subprocess.check_output(["make", "--dry-run", "docs"], cwd=ROOT, text=True)
    assert "install_programs" not in plan
    assert re.findall(r"scripts/setup (\w+)", plan) == ["docs"]
    assert "requirements/docs.lock" in set_up(clone, "docs")
    assert "\nplaywright==" not in (ROOT / "requirements/docs.lock").read_text()
    assert "\nruff==" in (ROOT / "requirements/docs.lock").read_text()  # it wraps the signatures


def test_an_older_python_is_told_where_to_get_the_right_one(clone):
    """The stand-in is this Python, except that it gives its version as 3.14."""
    older = clone.parent / "python3.14"
    pretend = "import sys; sys.version_info = (3, 14, 8)"
    older.write_text(f'#!/bin/sh\nexec "{sys.executable}" -c "{pretend}; $2"\n')
    older.chmod(0o755)
    shutil.rmtree(clone / ".venv")
    command, environment = ["bash", clone / "scripts/setup"], os.environ | {"PYTHON": str(older)}
    done = subprocess.run(command, env=environment, capture_output=True, text=True)
    assert done.returncode == 1
    assert f"uv python install {(ROOT / '.python-version').read_text()}" in done.stderr
    assert not (clone / ".venv").exists()


def test_a_renamed_clone_gets_a_new_environment(clone: Path) -> None:
    renamed = clone.rename(clone.with_name("new name"))
    assert "requirements/test.lock" in set_up(renamed, "test")
    assert not (renamed / ".venv/package").exists()


@pytest.mark.parametrize("signal", ["INT", "KILL"])
def test_an_interrupted_installation_starts_from_scratch(clone: Path, signal: str) -> None:
    set_up(clone, "dev", fault=f"kill -{signal} $PPID")
    assert "requirements/test.lock" in set_up(clone, "test")
    assert not (clone / ".venv/package").exists()


def test_the_environment_of_another_clone_is_not_deleted_through_a_link(clone: Path) -> None:
    """To the second clone, the shared environment looks like that of a folder that was moved."""
    second = shutil.copytree(clone, clone.with_name("second"), ignore=lambda *_: [".venv"])
    (second / ".venv").symlink_to(clone / ".venv")
    done = subprocess.run(["bash", second / "scripts/setup"], capture_output=True, text=True)
    assert done.returncode == 1
    assert str(clone / ".venv") in done.stderr
    assert (second / ".venv/bin/python").exists()


def test_an_environment_is_created_in_a_linked_folder_and_keeps_its_files(clone: Path) -> None:
    """A user links `.venv` to a folder on a larger disk, before the first set-up."""
    shutil.rmtree(clone / ".venv")
    (larger := clone.with_name("larger disk")).mkdir()
    (larger / "notes").touch()
    (clone / ".venv").symlink_to("../larger disk")
    assert "requirements/test.lock" in set_up(clone, "test")
    assert set_up(clone, "test") == ""
    assert (larger / "notes").exists()
    assert (larger / "bin/python").exists()


def test_the_files_of_the_project_are_found_without_git(clone: Path) -> None:
    (clone / ".gitignore").write_text(".venv\n/scripts/\n*.lock\n")
    (clone / "tests/.gitignore").write_text("*\n")
    (clone / "src/kept.py").touch()
    (clone / "src/ignored.lock").touch()
    names = [path.name for path in unignored_files(clone)]
    assert names == [".gitignore", "pyproject.toml", "kept.py"]
