"""The package as a user gets it: on every Python, without a compiler, and without extras."""

from __future__ import annotations

import importlib
import shutil
import subprocess
import sys
import tomllib
import zipfile
from pathlib import Path

import pytest

from meta.source import ROOT
from quorate.cli.commands import EXTRAS

PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]
PYTHONS = ("3.11", "3.12", "3.13", "3.14")


def pip(*arguments: str | Path) -> None:
    command = [sys.executable, "-m", "pip", "--disable-pip-version-check", "-q"]
    ran = subprocess.run([*command, *map(str, arguments)], capture_output=True, text=True)
    assert ran.returncode == 0, ran.stderr


@pytest.mark.nightly
@pytest.mark.parametrize("python", PYTHONS)
def test_the_core_installs_without_a_compiler(python: str, tmp_path: Path) -> None:
    """Needs the package index."""
    assert f"Programming Language :: Python :: {python}" in PROJECT["classifiers"]
    wheels = ["--only-binary=:all:", "--python-version", python]
    pip("install", "--dry-run", "--ignore-installed", "--target", tmp_path, *wheels,
        *PROJECT["dependencies"])  # fmt: skip


def test_each_extra_brings_the_packages_that_commands_name() -> None:
    for package, extra in EXTRAS.items():
        brought = " ".join(PROJECT["optional-dependencies"][extra])
        assert package in brought
        assert package not in " ".join(PROJECT["dependencies"])


def test_pytest_finds_the_fixture() -> None:
    for name, module in PROJECT["entry-points"]["pytest11"].items():
        assert name == module  # otherwise, `-p` would load it twice
        assert importlib.import_module(module).quorate_cluster


@pytest.fixture(scope="module")
def wheel(tmp_path_factory: pytest.TempPathFactory) -> Path:
    place = tmp_path_factory.mktemp("wheel")
    pip("wheel", "--no-deps", "--no-build-isolation", "-w", place, ROOT)
    return next(place.glob("quorate-*.whl"))


@pytest.mark.slow
def test_the_wheel_works_with_the_core_alone(wheel: Path, tmp_path: Path) -> None:
    """Needs the package index."""
    with zipfile.ZipFile(wheel) as files:
        names = files.namelist()
    assert "quorate/py.typed" in names
    assert any(name.endswith("licenses/LICENSE") for name in names)
    pip("install", "--target", tmp_path / "there", wheel)
    for arguments in (["--help"], ["protocols"], ["simulate", "paxos", "--seed", "1"]):
        command = [sys.executable, "-S", "-m", "quorate", *arguments]
        ran = subprocess.run(
            command, capture_output=True, text=True, cwd=tmp_path, env={"PYTHONPATH": "there"}
        )
        assert ran.returncode == 0, ran.stderr


SERVED = """
import asyncio, quorate

async def write_and_read():
    async with quorate.AsyncClient("./folder") as client:
        await client.put("colour", "green")
        print((await client.get("colour")).value.decode())

asyncio.run(write_and_read())
"""


def newest_python(directory: Path) -> str:
    """The newest supported Python, if it is installed or conda-forge has it; otherwise this one."""
    found = shutil.which(name := f"python{PYTHONS[-1]}")
    if found is None and (conda := shutil.which("micromamba")):
        create = [conda, "create", "-y", "-q", "-p", directory, "-c", "conda-forge"]
        subprocess.run([*create, f"python={PYTHONS[-1]}"], check=True, capture_output=True)
        found = str(directory / "bin" / name)
    return found or sys.executable


@pytest.mark.nightly
@pytest.mark.slow
def test_the_newest_python_serves(wheel: Path, tmp_path: Path) -> None:
    """Needs the package index."""
    python = newest_python(tmp_path / "python")
    says = [python, "-c", "import sys; print('%d.%d' % sys.version_info[:2])"]
    version = subprocess.run(says, capture_output=True, text=True, check=True).stdout.strip()
    binary = ["--only-binary=:all:", "--python-version", version]
    pip("install", "--target", tmp_path / "there", *binary, wheel)
    ran = subprocess.run(
        [python, "-c", SERVED],
        capture_output=True,
        text=True,
        cwd=tmp_path,
        env={"PYTHONPATH": str(tmp_path / "there")},
    )
    assert (ran.stdout, ran.stderr) == ("green\n", "")
