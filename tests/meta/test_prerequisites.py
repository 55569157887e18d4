"""The tests find their programs on any machine, and say what they have left out."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

import install_programs
from support import prerequisites
from support.paths import CAMPAIGNS, ROOT, TESTS
from support.prerequisites import PACKAGE_OF, POSTGRES_PROGRAMS, Missing, program


def install(folder: Path, *names: str, script: str = "") -> None:
    folder.mkdir(parents=True, exist_ok=True)
    for name in names:
        (folder / name).write_text(f"#!/bin/sh\n{script}\n")
        (folder / name).chmod(0o755)


@pytest.fixture
def machine(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The root of a machine that has no programs."""
    monkeypatch.setattr(prerequisites, "allowed", prerequisites.EVERY_PACKAGE)
    monkeypatch.setattr(prerequisites, "BUILD", tmp_path / "build")
    monkeypatch.setattr(prerequisites, "SYSTEM_FOLDERS", [f"{tmp_path}/system/*"])
    monkeypatch.setattr(install_programs, "ETC", tmp_path)
    monkeypatch.setenv("PATH", str(tmp_path / "path"))
    monkeypatch.delenv("QUORATE_TEST_POSTGRES", raising=False)
    return tmp_path


def test_the_order_of_the_search(machine: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    with pytest.raises(Missing, match="install postgresql"):
        program("initdb")
    for folder in ("system/9", "system/15", "path", "build/postgresql/bin"):
        install(machine / folder, *POSTGRES_PROGRAMS)
        assert program("initdb") == str(machine / folder / "initdb")
    for chosen in ("system/9", "system/9/postgres"):
        monkeypatch.setenv("QUORATE_TEST_POSTGRES", str(machine / chosen))
        assert program("initdb") == str(machine / "system/9/initdb")
    monkeypatch.setenv("QUORATE_TEST_POSTGRES", str(machine / "typo"))
    with pytest.raises(ValueError, match="typo"):
        program("initdb")


def test_clients_come_from_the_folder_of_the_server(machine: Path) -> None:
    install(machine / "path", "pg_dump")
    install(machine / "system/15", *POSTGRES_PROGRAMS)
    assert program("pg_dump") == str(machine / "system/15/pg_dump")


def test_only_the_services_that_the_set_up_adds_are_disabled(
    machine: Path, capfd: pytest.CaptureFixture[str]
) -> None:
    units, scripts = machine / "systemd/system/multi-user.target.wants", machine / "rc2.d"
    install(units, "ssh.service")
    install(scripts, "S01ssh")
    install(machine / "path", "apt-get", script=f": >{units}/etcd.service >{scripts}/S01nginx")
    install(machine / "path", "systemctl", "invoke-rc.d", "update-rc.d", script='echo "$@"')
    install_programs.install_from_debian(["etcd-server", "nginx"])
    calls = capfd.readouterr().out.replace(" --now", "").splitlines()[-3:]
    assert calls == ["--quiet nginx stop", "nginx disable", "disable etcd.service"]


@pytest.mark.parametrize(
    ("statement", "strict", "status", "ending"),
    [
        ("raise Missing('no etcd')", "", 0, r"1 because no etcd\n1 left out in .*"),
        ("raise Missing('no etcd')", "1", 1, r"1 failed in .*"),
        ("pytest.skip()", "", 1, r"1 skipped in .*"),
    ],
    ids=["missing", "strict", "skipped"],
)
def test_only_a_missing_prerequisite_excuses_a_test(
    statement: str, strict: str, status: int, ending: str, tmp_path: Path
) -> None:
    imports = "import pytest\nfrom support.left_out import LeftOutTests, Missing\n"
    (tmp_path / "test_one.py").write_text(f"{imports}def test(): {statement}")
    main = f"{imports}raise SystemExit(pytest.main(['-q'], [LeftOutTests()]))"
    environment = os.environ | {
        "PYTHONPATH": str(TESTS),
        "PYTEST_ADDOPTS": "--color=no",
        "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1",
        "QUORATE_TEST_STRICT": strict,
    }
    command = [sys.executable, "-c", main]
    done = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True)
    assert done.returncode == status
    assert re.search(ending + "$", done.stdout), done.stdout


@pytest.mark.external  # needs a checkout, because a zip file may lose the permission to execute
def test_the_gate_of_ci_is_strict(tmp_path: Path) -> None:
    install(tmp_path, "make", script='echo "$@" "$QUORATE_TEST_STRICT"')
    environment = {"PATH": os.pathsep.join([str(tmp_path), *os.get_exec_path()])}
    assert subprocess.check_output([ROOT / ".ci/run"], env=environment) == b"test-all 1\nlint 1\n"


def test_no_test_runs_a_prerequisite_by_its_bare_name() -> None:
    """Such a test passes on a machine that has everything, and fails for other contributors."""
    names = "|".join(PACKAGE_OF)
    bare = re.compile(rf'(which\(|(command = |(run|Popen|Process|check_\w+)\()\s*\[)\s*"({names})"')
    files = [file for file in TESTS.rglob("*.py") if CAMPAIGNS not in file.parents]
    assert [file for file in files if bare.search(file.read_text())] == []
