"""A program gets its first default store wherever it is tried, and no second one by accident."""

import contextlib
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
    for variable in "QUORATE", "XDG_STATE_HOME":
        monkeypatch.delenv(variable, raising=False)
    monkeypatch.setenv("LOCALAPPDATA", str(tmp_path / "home"))
    return tmp_path


def create(root: Path, names: str) -> None:
    """Create empty files, and a directory for each name that ends in a slash."""
    for name in names.split():
        (root / name if name.endswith("/") else (root / name).parent).mkdir(0o700, True, True)
        (root / name).touch()


@pytest.mark.parametrize(
    ("start", "others", "top"),
    [
        ("shop/jobs", "", "shop/jobs"),
        ("shop/jobs", "shop/pyproject.toml", "shop"),
        ("shop/jobs", "shop/.git/", "shop"),
        ("shop/jobs", "shop/.git", "shop"),  # a worktree
        ("shop/jobs", "shop/.quorate/", "shop"),
        ("shop/jobs", "shop/.quorate/ shop/jobs/.quorate/", "shop/jobs"),
        ("shop/jobs", "shop/.quorate/ shop/jobs/pyproject.toml", "shop/jobs"),
        ("shop/api", "shop/.git/ shop/.quorate/ shop/api/pyproject.toml", "shop"),
        ("shop/api", "shop/.git/ shop/api/pyproject.toml", "shop/api"),
        ("shop/api", "shop/.git/ shop/.quorate/ shop/api/.quorate/", "shop/api"),
        ("shop/api", "shop/.git/ shop/.quorate/ shop/api/.git", "shop/api"),  # a submodule
        ("home/shop", "home/.quorate/ home/.git/", "home/shop"),
        ("home", "home/.quorate/", "home"),
        ("tmp/trial", "tmp/.quorate/", "tmp/trial"),
        ("tmp", "tmp/.quorate/ .git/", "tmp"),
    ],
)
def test_the_store_is_at_the_top_of_the_project(
    root: Path, start: str, others: str, top: str
) -> None:
    """A folder in the directory itself always wins, so that each existing store keeps opening."""
    create(root, f"tmp/ {start}/ {others}")
    (root / "tmp").chmod(0o1777)
    assert default_folder.default_folder(str(root / start)) == str(root / top / ".quorate")


PROGRAM = """
import multiprocessing, os, subprocess, sys, quorate
from quorate.store.config.default_folder import check_default_folder, default_folder

try:
    check_default_folder()  # as at the first call, which would also start a server
    print(default_folder(), flush=True)
except quorate.UsageError as error:
    print("rejected" if "QUORATE" in str(error) else error, flush=True)

if __name__ == "__main__" and sys.argv[1:]:
    how, directory = sys.argv[1:]
    os.makedirs(default_folder(), exist_ok=True)
    os.chdir(directory)
    if how == "subprocess":
        subprocess.run([sys.executable, __file__])
    else:
        child = multiprocessing.get_context(how).Process()
        child.start()
        child.join()
else:
    os._exit(0)  # before uvicorn looks for the application
"""
NOTEBOOK = """
import sys
sys.modules["ipykernel"] = sys
exec(open(sys.argv.pop()).read())
"""
STORE = "home/shop/.quorate/"
# The program is in home/shop/jobs/sell.py, and in home/shop, which has a pyproject.toml.
# Each row has the directory, the arguments of python, other files, and the store's directory.
LAUNCHES = {
    "a shell": ("home/shop", "jobs/sell.py", "terminal", "home/shop"),
    "a subdirectory": ("home/shop/jobs", "sell.py", f"terminal {STORE}", "home/shop"),
    "a first try from home": ("home", "shop/jobs/sell.py", "terminal", "home"),
    "a first try elsewhere": ("elsewhere", "{sell}", "", "elsewhere"),
    "a second store": ("elsewhere", "{sell}", f"terminal {STORE}", None),
    "a store on purpose": ("elsewhere", "{sell}", f"{STORE} elsewhere/.quorate/", "elsewhere"),
    "python -m": ("home/shop", "-m jobs.sell", "", "home/shop"),
    "python -m elsewhere": ("elsewhere", "-m jobs.sell", STORE, None),
    "python -c in home": ("home", "-c 'import jobs.sell'", "", "home"),
    "uvicorn": ("home/shop/jobs", "-m uvicorn sell:app", STORE, "home/shop"),
    "uvicorn in a project's .venv": ("elsewhere", "{installed}", STORE, "elsewhere"),
    "an IDE": ("home/shop/jobs", "{sell}", "", "home/shop"),
    "a notebook": ("home/shop/jobs", "{notebook} {sell}", STORE, "home/shop"),
    "a notebook in home": ("home", "{notebook} {sell}", STORE, "home"),
    "cron": ("home", "{sell}", STORE, None),
    "cron at first": ("home", "{sell}", "", None),
    "cron with two stores": ("home", "{sell}", f"{STORE} home/.quorate/", None),
    "cron with the only store": ("home", "{sell}", "home/.quorate/", "home"),
    "cron with python -m": ("home", "-m jobs.sell", "", None),
    "cron with an installed program": ("home", "{installed}", "", None),
    "cron with a script in home": ("home", "app.py", "", "home"),
    "systemd": ("/", "{sell}", "", None),
    "systemd with a project in home": ("home", "-m uvicorn app:app", "", "home"),
    "systemd with a src layout in home": ("home", "-m mill", "home/pyproject.toml", "home"),
    "cron with a checkout in ~/src": ("home", "-m mill", "", None),
    "cron beside a stray project in home": ("home", "{sell}", "home/pyproject.toml", None),
    "a child": ("home/shop", "jobs/sell.py subprocess jobs", "", "home/shop"),
    "a spawned child": ("home/shop", "jobs/sell.py spawn jobs", "", "home/shop"),
    "a spawned child that has left": ("elsewhere", "{sell} spawn ../other", "other/", None),
    "a container": ("home/shop", "jobs/sell.py", "container", None),
    "a container with a copied store": ("home/shop", "jobs/sell.py", f"container {STORE}", None),
    "a container with a terminal": ("home/shop", "jobs/sell.py", "container terminal", "home/shop"),
}


@pytest.mark.parametrize("launch", LAUNCHES)
def test_each_launcher_gets_the_store_of_the_project_or_an_error(root: Path, launch: str) -> None:
    """Each row is a real process. A terminal is a pseudo-terminal, and a container has DYNO."""
    start, arguments, others, expected = LAUNCHES[launch]
    create(root, f"home/shop/pyproject.toml {others}")
    programs = {
        "sell": ("home/shop/jobs/sell.py", PROGRAM),
        "app": ("home/app.py", PROGRAM),
        "package": ("home/src/mill/__init__.py", ""),
        "worker": ("home/src/mill/__main__.py", PROGRAM),
        "installed": ("home/shop/.venv/site-packages/shop/__main__.py", PROGRAM),
        "notebook": ("site-packages/ipykernel_launcher.py", NOTEBOOK),
    }
    for path, text in programs.values():
        create(root, path)
        (root / path).write_text(text)
    command = shlex.split(arguments.format(**{n: root / p for n, (p, _) in programs.items()}))
    sources = os.pathsep.join(str(root / "home" / name) for name in ("shop", "src"))
    environment = {**os.environ, "PYTHONPATH": sources}
    if "container" in others:
        environment |= {"container": "heroku", "DYNO": "worker.1"}
    with contextlib.ExitStack() as stack:
        terminal = [stack.enter_context(open(each, "rb")) for each in os.openpty()][1]
        done = subprocess.run(
            [sys.executable, *command],
            cwd=root / start,
            env=environment,
            stdin=terminal if "terminal" in others else subprocess.DEVNULL,
            capture_output=True,
            text=True,
            check=True,
        )
    store = "rejected" if expected is None else str(root / expected / ".quorate")
    assert done.stdout.splitlines()[-1] == store, done.stderr


STARTS = {
    "home, then its project": ("home shop home", "home rejected home"),
    "its project, then home": ("shop home shop", "shop rejected shop"),
    "a sibling, then its project": ("other shop/jobs other", "other rejected other"),
    "its project, then a sibling": ("shop other", "shop rejected"),
    "the store that is in home": ("+home home shop", "home rejected"),
    "a trial that was deleted": ("other -other shop", "other shop"),
    "a second store on purpose": ("other +shop shop", "other shop"),
    "a tool for a project with a store": ("+other other shop", "other shop"),
    "a tool for two projects": ("other mill other", "other mill other"),
    "two plain directories": (
        "elsewhere letters shop elsewhere",
        "elsewhere rejected rejected elsewhere",
    ),
    "a plain directory, then home": ("elsewhere home", "elsewhere rejected"),
    "a plain directory, then another project": (
        "elsewhere mill elsewhere",
        "elsewhere mill elsewhere",
    ),
    "another project, then a plain directory": ("other letters", "other rejected"),
    "the later of two stores was deleted": (
        "letters mill -mill elsewhere",
        "letters mill rejected",
    ),
    "the first of two stores was deleted": (
        "letters mill -letters elsewhere",
        "letters mill rejected",
    ),
    "a second plain directory on purpose": ("elsewhere +letters letters", "elsewhere letters"),
}


@pytest.mark.parametrize("order", STARTS)
def test_a_script_creates_a_second_store_only_in_another_project(
    root: Path, order: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """shop/jobs/sell.py starts in each directory in turn, and creates the store if it may.

    With + and -, the user creates and deletes a directory's store. `other` and `mill` are projects.
    `home` is none, although it has a .git for its dotfiles.
    """
    create(root, "shop/pyproject.toml shop/jobs/sell.py other/.git/ mill/pyproject.toml")
    create(root, "letters/ home/.git/")
    script = SimpleNamespace(__file__=str(root / "shop/jobs/sell.py"))
    monkeypatch.setitem(sys.modules, "__main__", script)
    monkeypatch.delitem(sys.modules, "__mp_main__", raising=False)
    monkeypatch.setattr(os, "isatty", lambda _: True)
    steps, expected = STARTS[order]
    results = []
    for step in steps.split():
        if step[0] in "+-":
            (os.mkdir if step[0] == "+" else os.rmdir)(root / step[1:] / ".quorate")
            continue
        try:
            check_default_folder(str(root / step))
        except UsageError:
            results.append("rejected")
        else:
            folder = Path(default_folder.default_folder(str(root / step)))
            folder.mkdir(exist_ok=True)
            results.append(folder.parent.name)
    assert results == expected.split()


@pytest.mark.parametrize("is_earlier", [False, True], ids=["today", "noted by 0.3.0"])
def test_the_repository_around_a_script_is_not_another_project(root, monkeypatch, is_earlier):
    """The script's project is repo/api. 0.3.0 has named its one note after the script alone."""
    create(root, "repo/.git/ repo/api/pyproject.toml repo/api/sell.py")
    script = SimpleNamespace(__file__=str(root / "repo/api/sell.py"))
    monkeypatch.setitem(sys.modules, "__main__", script)
    monkeypatch.delitem(sys.modules, "__mp_main__", raising=False)
    check_default_folder(str(root / "elsewhere"))
    create(root, "elsewhere/.quorate/")
    if is_earlier:
        [note] = (root / "home/.local/state/quorate-scripts").iterdir()
        note.rename(note.with_name(note.name.partition("-")[0]))
    with pytest.raises(UsageError, match="elsewhere"):
        check_default_folder(str(root / "repo"))


def test_a_launcher_does_not_belong_to_the_project_of_its_environment(
    root: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The uvicorn of a project with a store may serve an application in any other directory."""
    create(root, "shop/.quorate/ shop/.venv/bin/uvicorn")
    script = SimpleNamespace(__file__=str(root / "shop/.venv/bin/uvicorn"))
    monkeypatch.setitem(sys.modules, "__main__", script)
    monkeypatch.delitem(sys.modules, "__mp_main__", raising=False)
    monkeypatch.setattr(sysconfig, "get_path", lambda _: str(root / "shop/.venv/bin"))
    check_default_folder()
    assert not os.listdir(root / "home")


def test_a_first_start_elsewhere_needs_no_writable_home(
    root: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The home directory is a file here, so that not even root can write the note below it."""
    create(root, "shop/app.py nobody")
    (root / "shop/app.py").write_text(PROGRAM)
    monkeypatch.setenv("HOME", str(root / "nobody"))
    output = subprocess.check_output([sys.executable, root / "shop/app.py"], text=True)
    assert output.strip() == str(root / "elsewhere/.quorate")


def test_a_named_store_and_that_of_django_are_created_anywhere(
    root: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A script with a store is started elsewhere. Only the default store is rejected for that."""
    create(root, "shop/app.py shop/.quorate/")
    script = SimpleNamespace(__file__=str(root / "shop/app.py"))
    monkeypatch.setitem(sys.modules, "__main__", script)
    monkeypatch.delitem(sys.modules, "__mp_main__", raising=False)
    with Client() as unused, pytest.raises(UsageError, match=r"shop/\.quorate.*QUORATE"):
        unused.get("key")
    assert not os.listdir()
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("QUORATE", "./.quorate")
        check_default_folder()
    monkeypatch.setattr(default_folder, "_project", None)
    default_folder.set_project_directory(root / "site")
    check_default_folder()
    assert default_folder.default_folder() == str(root / "site/.quorate")


def test_commands_and_programs_in_a_subdirectory_share_the_store_of_the_project(
    root: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    """A backup that is restored without a destination also belongs at the top of its project."""
    create(root, "shop/pyproject.toml shop/jobs/ copy/.git/ copy/jobs/")
    monkeypatch.chdir(root / "shop/jobs")
    with Client(timeout=HANG_S) as client:
        client.put("stock", "500")
        assert cli.run(["backup", str(root / "monday.backup")]) == 0
    monkeypatch.chdir(root / "copy/jobs")
    assert cli.run(["restore", str(root / "monday.backup")]) == 0
    capsys.readouterr()
    assert cli.run(["get", "stock", "--timeout", str(HANG_S)]) == 0
    assert capsys.readouterr().out.strip() == "500"
    assert {each.parent.name for each in root.rglob(".quorate")} == {"shop", "copy"}


@pytest.mark.external
@pytest.mark.parametrize(
    ("volume", "is_used"), [("home/shop/.quorate", True), ("home/shop", True), ("home", False)]
)
def test_a_deployed_container_uses_the_default_folder_on_a_volume(
    root: Path, volume: str, is_used: bool
) -> None:
    """Each volume is a real mount. A platform may mount the home directory, and yet discard it."""
    require_namespaces()
    create(root, f"{volume}/")
    start = root / "home/shop" if is_used else root / "home"
    script = 'mount -t tmpfs -o mode=700 tmpfs "$1" && cd "$2" && exec "$3" -c "$4"'
    arguments = [root / volume, start, sys.executable, PROGRAM]
    done = subprocess.run(
        [program("unshare"), "--map-root-user", "--mount", "sh", "-c", script, "sh", *arguments],
        env=os.environ | {"container": "knative", "K_SERVICE": "shop"},
        input="",
        capture_output=True,
        text=True,
        check=True,
    )
    assert done.stdout.strip() == (str(start / ".quorate") if is_used else "rejected")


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
    os.mkdir(".quorate")  # as in an image
    assert cli.run(["get", "key"]) != 0
    assert "container" in capsys.readouterr().err
    assert cli.run(["get", "key", "--endpoints", os.path.abspath(".quorate")]) != 0
    assert "no store found" in capsys.readouterr().err  # a store that is named is not checked
    monkeypatch.setattr(os, "isatty", lambda descriptor: descriptor == 0)
    check_default_folder()


CHECK = "from quorate._platform.containers import is_deployed; print(is_deployed(), flush=True)"
PYTHON = shlex.join([sys.executable, "-c", CHECK])


def python(code: str) -> list[str]:
    return [sys.executable, "-c", f"import os, subprocess, sys\n{code}"]


SCRIPT = f"{PYTHON}; true"  # a shell may replace itself by its last command
CONTAINERS = {
    "first": (python(CHECK), True),
    "fork": (python(f"os.wait() if os.fork() else exec({CHECK!r})"), True),  # as gunicorn does
    "child": (python(f"subprocess.run({python(CHECK)})"), True),  # as uvicorn and supervisord do
    "init": (["./tini", "-c", SCRIPT], True),
    "shell": (["sh", "-c", SCRIPT], True),
    "shell with options": (["bash", "-euo", "pipefail", "-c", SCRIPT], True),
    "subshell": (["sh", "-c", f"({SCRIPT}) & wait"], True),
    "entry script": (["./entry"], True),
    "init and entry script": (["./tini", "-c", "./entry; true"], True),
    "server": (["sh", "-c", shlex.join(python(f"subprocess.run({python(CHECK)})")) + "; :"], True),
    "CI without a shell": (["env", "CI=true", *python(CHECK)], True),
    "CI": (["env", "CI=true", "sh", "-c", SCRIPT], False),
    "stdin": (["sh"], False),
    "stdin with options": (["bash", "-eo", "pipefail"], False),
    "stdin with arguments": (["sh", "-s", "production"], False),
    "stdin by its name": (["sh", "/dev/stdin"], False),
    "stdin by its number": (["sh", "/dev/fd/0"], False),
    "stdin below a shell": (["sh", "-c", "sh; true"], False),
    "other program": (["sh", "-c", "xargs -a /dev/null ./entry; true"], False),
    "editor": (python(f"os.system({SCRIPT!r})"), False),  # a shell below a Python server
    "notebook": (python(f"sys.modules['ipykernel'] = sys; {CHECK}"), False),
    "service": (["sh", "-c", f"setsid {SCRIPT}"], False),  # as under systemd
}


@pytest.mark.external
@pytest.mark.parametrize("container", CONTAINERS)
def test_a_container_is_deployed_if_its_command_starts_the_program(
    container: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Each command is process 1 of a real namespace. A shell named tini stands for that init.

    The same script is in the file `entry`, and on stdin.
    """
    command, is_deployed = CONTAINERS[container]
    Path("entry").write_text(f"#!/bin/sh\n{SCRIPT}\n")
    os.chmod("entry", 0o700)
    monkeypatch.delenv("CI", raising=False)
    monkeypatch.delenv("container")
    monkeypatch.setenv("KUBERNETES_SERVICE_HOST", "127.0.0.1")
    require_namespaces()
    os.symlink("/bin/sh", "tini")
    namespace = [program("unshare"), "--map-root-user", "--pid", "--fork", "--mount-proc"]
    done = subprocess.run(
        [*namespace, *command], input=SCRIPT, capture_output=True, text=True, check=False
    )
    assert done.stdout.strip() == str(is_deployed), done.stderr


SHOP_TESTS = """
import os, subprocess, sys, tempfile, pytest, quorate

client = quorate.Client(timeout=60)
client.put("stock", "at import")

def test_sold_out(monkeypatch):
    monkeypatch.delenv("QUORATE", raising=False)
    subprocess.run([sys.executable, "-m", "quorate", "put", "stock", "0"], check=True)
    assert quorate.Client(timeout=60).get("stock").value == b"0"

@pytest.mark.parametrize("attempt", [1, 2, "elsewhere"])
def test_the_first_visit_with_a_name_that_pytest_cuts(attempt, tmp_path, monkeypatch):
    monkeypatch.chdir(tempfile.mkdtemp() if attempt == "elsewhere" else tmp_path)
    os.mkdir("below")
    for directory, visits in (".", 1), ("below", 2):
        os.chdir(directory)
        with quorate.Client(timeout=60) as client:
            assert client.update("visits", lambda n: n + 1, default=0) == visits
"""


def test_pytest_leaves_the_real_default_store_alone(root: Path) -> None:
    """The tests use no fixture, and write at import, in a test and in a child process.

    Each `tmp_path` has a store of its own, although it is inside the project, as under tox, and
    although pytest removes the first one, and gives the second one the same path.
    """
    Path("test_shop.py").write_text(SHOP_TESTS)
    environment = os.environ | {"TMPDIR": str(root / "home")}
    with Client(timeout=HANG_S) as real:
        real.put("stock", "500")
        command = [sys.executable, "-m", "pytest", "-q", "--basetemp=temporary"]
        command += ["-o", "tmp_path_retention_policy=failed"]
        subprocess.run(command, env=environment, check=True)
        assert real.get("stock").value == b"500"
    assert not list(root.glob("home/quorate-*"))


def test_a_restore_without_a_destination_creates_only_the_store_that_programs_would_use(
    root: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    """A cluster, a missing connection file and an empty variable are not places for a store."""
    backup = str(root / "monday.backup")
    with Client(root / "old", timeout=HANG_S) as client:
        client.put("stock", "500")
        assert cli.run(["backup", backup, "--endpoints", str(root / "old")]) == 0

    remedies = {"127.0.0.1:1": "quorate init", "./connection": "copy the file", "": "unset it"}
    for value, remedy in remedies.items():
        monkeypatch.setenv("QUORATE", value)
        assert cli.run(["restore", backup]) == cli.BAD_ARGUMENTS
        assert remedy in " ".join(capsys.readouterr().err.split())
    monkeypatch.setenv("QUORATE", str(root / "new"))
    assert cli.run(["restore", backup, "--embedded"]) == cli.BAD_ARGUMENTS
    assert "hosts" in capsys.readouterr().err

    assert cli.run(["restore", backup, str(root / "rehearsal")]) == 0
    assert not (root / "new").exists()
    assert cli.run(["restore", backup]) == 0
    capsys.readouterr()
    assert cli.run(["get", "stock", "--timeout", str(HANG_S)]) == 0
    assert capsys.readouterr().out.strip() == "500"
    assert not os.listdir()


def test_a_restore_rejects_the_default_folder_where_a_program_would(
    root: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Cron starts the command in the home directory. It fails before it looks for the backup."""
    monkeypatch.chdir(root / "home")
    monkeypatch.delenv(default_folder.TEST_FOLDER_VARIABLE, raising=False)
    command = [sys.executable, "-m", "quorate", "restore", "missing.backup"]
    ran = subprocess.run(
        command, stdin=subprocess.DEVNULL, capture_output=True, text=True, start_new_session=True
    )
    assert "QUORATE is not set" in ran.stderr
