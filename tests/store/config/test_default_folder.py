"""A program gets its first default store wherever it is tried, and no second one by accident."""

import os
import shlex
import subprocess
import sys
import sysconfig
from pathlib import Path
from types import SimpleNamespace

import pytest

from quorate import Client, UsageError, cli
from quorate.store.config import default_folder
from quorate.store.config.default_folder import check_default_folder
from support.prerequisites import program, require_namespaces
from support.waiting import HANG_S


@pytest.fixture(autouse=True)
def root(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The working directory is `elsewhere`, the home directory is `home`, and QUORATE is unset."""
    create(tmp_path, "elsewhere/ home/")
    monkeypatch.chdir(tmp_path / "elsewhere")
    monkeypatch.setenv("HOME", str(tmp_path / "home"))
    monkeypatch.delenv("QUORATE", raising=False)
    return tmp_path


def create(root: Path, names: str) -> None:
    """Create empty files, and a directory for each name that ends in a slash."""
    for name in names.split():
        (root / name if name.endswith("/") else (root / name).parent).mkdir(0o700, True, True)
        (root / name).touch()


def run_as(script: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(sys.modules, "__main__", SimpleNamespace(__file__=str(script)))
    monkeypatch.delitem(sys.modules, "__mp_main__", raising=False)


@pytest.mark.parametrize(
    ("script", "others", "is_rejected"),
    [
        ("shop/app.py", "shop/.quorate/", True),
        ("shop/bin/app.py", "shop/.quorate/ shop/pyproject.toml", True),
        ("home/shop/a/b/app.py", "home/shop/.quorate/ home/shop/.git/", True),
        ("shop/shop/app.py", "shop/.quorate/ shop/shop/__init__.py", True),
        ("shop/app.py", "", False),  # the first start
        ("shop/app.py", "shop/.quorate/ elsewhere/.quorate/", False),
        ("elsewhere/app.py", ".quorate/ pyproject.toml", False),  # it runs in its own directory
        ("shop/app.py", ".quorate/ .git/ shop/pyproject.toml", False),  # outside its project
        ("downloads/app.py", ".quorate/", False),  # it has no project
        ("home/app.py", "home/.quorate/", False),
        ("home/bin/app.py", "home/.quorate/ home/.git/", False),
        ("shop/.venv/bin/uvicorn", "shop/.quorate/ shop/.git/", False),
        ("shop/.venv/site-packages/uvicorn/__main__.py", "shop/.quorate/ shop/.git/", False),
    ],
)
def test_a_store_is_not_created_if_the_program_has_one(
    root: Path, monkeypatch: pytest.MonkeyPatch, script: str, others: str, is_rejected: bool
) -> None:
    """cron or an IDE starts a script in another directory than its owner does."""
    create(root, f"{script} {others}")
    run_as(root / script, monkeypatch)
    paths = sysconfig.get_paths() | {"scripts": str(root / "shop/.venv/bin")}
    monkeypatch.setattr(sysconfig, "get_path", paths.get)
    if not is_rejected:
        return check_default_folder()
    with Client() as unused, pytest.raises(UsageError, match=r"QUORATE.*shop/\.quorate.*mkdir"):
        unused.get("key")
    assert not os.listdir()


def test_a_named_store_and_that_of_django_are_created_anywhere(
    root: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Neither depends on the working directory by accident."""
    create(root, "shop/app.py shop/.quorate/")
    run_as(root / "shop/app.py", monkeypatch)
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("QUORATE", "./.quorate")
        check_default_folder()
    monkeypatch.setattr(default_folder, "_folder", default_folder.default_folder())
    default_folder.set_project_directory(root / "site")
    check_default_folder()


SPAWNING = """
import multiprocessing, os, quorate

client = quorate.Client(timeout=60)
client.get("at import")

if __name__ == "__main__":
    os.chdir("batch")
    worker = multiprocessing.get_context("spawn").Process()
    worker.start()
    worker.join()
"""


@pytest.mark.slow
def test_a_spawned_child_does_not_create_a_store_beside_that_of_its_parent(root: Path) -> None:
    """The parent's store is not beside the script, so only the parent's directory reveals it."""
    create(root, "shop/ elsewhere/batch/")
    (script := root / "shop/app.py").write_text(SPAWNING)
    done = subprocess.run([sys.executable, script], capture_output=True, text=True, check=True)
    assert "UsageError" in done.stderr
    assert not os.listdir("batch")


@pytest.mark.parametrize("variable", ["DYNO", "K_SERVICE"])
def test_a_platform_gets_a_default_store_only_with_a_terminal(
    variable: str, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    """Two dynos would each hold the same lock. `heroku run bash` is a trial."""
    monkeypatch.delenv("container")
    monkeypatch.setenv(variable, "worker.1")
    monkeypatch.setattr(os, "isatty", lambda _: False)
    with pytest.raises(UsageError, match="QUORATE"):
        Client().get("key")
    assert cli.run(["lock", "payroll", "--", "true"]) == 254
    assert "QUORATE" in capsys.readouterr().err
    assert not os.listdir()
    monkeypatch.setattr(os, "isatty", lambda descriptor: descriptor == 0)
    check_default_folder()


CHECK = "from quorate._platform.containers import is_deployed; print(is_deployed(), flush=True)"
PYTHON = shlex.join([sys.executable, "-c", CHECK])


def python(code: str) -> list[str]:
    return [sys.executable, "-c", f"import os, subprocess, sys\n{code}"]


@pytest.mark.external
@pytest.mark.parametrize(
    ("command", "is_deployed"),
    [
        (python(CHECK), True),
        (python(f"os.wait() if os.fork() else exec({CHECK!r})"), True),  # as gunicorn does
        (python(f"subprocess.run({python(CHECK)})"), True),  # as uvicorn and supervisord do
        (["./tini", "-c", f"{PYTHON}; true"], True),
        (["sh", "-c", f"{PYTHON}; true"], False),
        (python(f"os.system({PYTHON + '; true'!r})"), False),  # a shell below a Python server
        (python(f"sys.modules['ipykernel'] = sys; {CHECK}"), False),
        (["sh", "-c", f"setsid {PYTHON}; true"], False),  # as a service of systemd
    ],
    ids=["first", "fork", "child", "init", "shell", "agent", "notebook", "service"],
)
def test_a_container_is_deployed_if_its_first_process_is_the_program(
    command: list[str], is_deployed: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Each command is process 1 of a real namespace. A shell named tini stands for that init."""
    monkeypatch.delenv("container")
    monkeypatch.setenv("KUBERNETES_SERVICE_HOST", "127.0.0.1")
    require_namespaces()
    os.symlink("/bin/sh", "tini")
    namespace = [program("unshare"), "--map-root-user", "--pid", "--fork", "--mount-proc"]
    done = subprocess.run(
        [*namespace, *command], input="", capture_output=True, text=True, check=False
    )
    assert done.stdout.strip() == str(is_deployed), done.stderr


SHOP_TESTS = """
import subprocess, sys, quorate

client = quorate.Client(timeout=60)
client.put("stock", "at import")

def test_sold_out(monkeypatch):
    monkeypatch.delenv("QUORATE", raising=False)
    subprocess.run([sys.executable, "-m", "quorate", "put", "stock", "0"], check=True)
    assert quorate.Client(timeout=60).get("stock").value == b"0"
"""


@pytest.mark.slow
def test_pytest_leaves_the_real_default_store_alone(root: Path) -> None:
    """The tests use no fixture, and write at import, in a test and in a child process."""
    Path("test_shop.py").write_text(SHOP_TESTS)
    environment = os.environ | {"TMPDIR": str(root / "home")}
    with Client(timeout=HANG_S) as real:
        real.put("stock", "500")
        subprocess.run([sys.executable, "-m", "pytest", "-q"], env=environment, check=True)
        assert real.get("stock").value == b"500"
    assert not list(root.glob("home/quorate-*"))
