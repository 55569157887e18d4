"""Runs every code block of every guide: writes the files, runs the commands, compares the output.

    ```python FILE          a complete file of any kind; if it is a test, it is run
    ```python FILE Name     replaces the class, function or value of that name in the file
    ```console              `$ quorate …` or `$ python FILE …`, and then its output

Files of src/quorate/ belong to the package during the test, and free ports replace those from 7300
to 7399. ORDERS_URL and LEDGER_URL name empty databases in PostgreSQL and MariaDB. The guide about
etcd gets a real one as $QUORATE, and so does that about PostgreSQL, whose URL is POSTGRES_URL.
`pytest --rewrite` writes the output of the commands into the guide.
"""

import ast
import os
import re
import shlex
import subprocess
import sys
from collections import defaultdict
from pathlib import Path
from unittest import mock

import pytest

from quorate.cli import run
from quorate.protocols import consensus
from quorate.workbench.mutants import consensus as consensus_mutants
from support.meta.source import BLOCK, ROOT
from support.servers.etcd import Etcd
from support.servers.ports import free_port

GUIDES = sorted([*ROOT.glob("docs/tutorials/*.md"), *ROOT.glob("docs/guides/*.md")])
GUIDES += [ROOT / "docs/reference" / page for page in ("objects.md", "locks.md")]
PORT = re.compile(r"\b73\d\d\b")
ETCD_URL = "etcd://127.0.0.1:2379"
POSTGRES_URL = "postgresql://db.example.com/shop"
VARIES = (
    (re.compile(r"\b(qrt_|sha256:)[0-9a-f]{64,}|\b(qrt_|sha256:)…"), "#"),  # of a new cluster
    (re.compile(r"(?<=operator=1:)([0-9a-f]{64}|…)"), "#"),
    (re.compile(r"(?<=QUORATE=)/\S+(?=/cluster/connection)"), "#"),  # the current directory
    (re.compile(r"(?<=alembic init migrations\n)[^`]*"), "#"),  # lists absolute paths
    (re.compile(r"/(folder|quorate)-\w+\?"), "/#?"),
    (re.compile(r"\(\S+, .* UTC\)"), "(#)"),  # the origin of a backup
    (re.compile(r"\d+\.\d s\b"), "# s"),  # durations
    (re.compile(r"(?<=as of revision )\d{4,}"), "#"),  # a restore raises it by the clock
    (re.compile(r'(?<="seconds": )[\d.]+'), "#"),
    (re.compile(r"(\$ quorate simulate .*\n.*: \d+ seeds?), .*"), r"\1"),  # random results
    (re.compile(r"\bby \d+ seeds\b"), "by # seeds"),
    (re.compile(r"(^seed \d+ .*\n(  quorate .*\n( {6}--.*\n)*)?)+", re.MULTILINE), "seed # …\n"),
    (re.compile(r"(?<=last run\n)─+|\d{4}-\d\d-\d\d(?= )|\S+(?= ago$)", re.MULTILINE), "#"),  # jobs
    (re.compile(r"(?<=:\d\d )[+-]\d{4}\b"), "#"),  # the offset of a time zone
    (re.compile(r"^ *\d+ (?=[> ] +\S)", re.MULTILINE), "# "),  # numbers of source lines
    # In a live run, times and the order of simultaneous steps.
    (re.compile(r"(\$ quorate replay .*\.trace\n)(step .*\n(.+\n)*)?"), r"\1"),
    (re.compile(r"\bAll \d+ steps\b"), "All # steps"),
)


@pytest.mark.external(
    "atomic-commit",
    "locks0",
    "participants",
    "run-on-etcd",
    "run-on-postgresql",
    "seat-reservations",
    "two-django-databases",
    "two-engines",
    "without-a-server",
)
@pytest.mark.parametrize("guide", GUIDES, ids=lambda path: path.stem)
def test_every_block_of_a_guide_does_what_the_guide_says(
    guide: Path,
    request: pytest.FixtureRequest,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "path", sys.path.copy())
    monkeypatch.setenv("COLUMNS", "80")
    for package in (consensus, consensus_mutants):
        folder = tmp_path / "src" / package.__name__.replace(".", "/")
        monkeypatch.setattr(package, "__path__", [*package.__path__, str(folder)])

    # Two guides may have different files of the same name.
    request.addfinalizer(lambda: forget(tmp_path.resolve()))
    ports = defaultdict[int, int](free_port)
    urls: dict[str, str] = {}  # the real server for each URL in the guide

    def follow(block: re.Match[str]) -> str:
        kind, words, text = block[1], block[2].split(), block[3]
        if kind != "console" and words:
            write(Path(words[0]), words[1:], PORT.sub(lambda port: str(ports[int(port[0])]), text))
        elif kind == "console":
            commands = re.findall(r"^\$ ((?:quorate|python) .*)$", text, re.MULTILINE)
            assert len(commands) == len(re.findall(r"^\$ ", text, re.MULTILINE)) > 0, text
            for shown, real in urls.items():
                commands = [command.replace(shown, real) for command in commands]
            text = "\n".join(printed(command, capsys) for command in commands)
            for shown, real in urls.items():
                text = text.replace(real, shown)
        else:
            pytest.fail(f"no test runs this block: ```{kind}{block[2]}")
        return f"```{kind}{block[2]}\n{text}```"

    before = guide.read_text()
    if "ORDERS_URL" in before:
        monkeypatch.setenv("ORDERS_URL", request.getfixturevalue("postgres").url("psycopg"))
        monkeypatch.setenv("LEDGER_URL", request.getfixturevalue("mariadb").url("pymysql"))
    if guide.stem == "run-on-etcd":
        etcd = Etcd()
        urls[ETCD_URL] = etcd.__enter__().url
        request.addfinalizer(etcd.__exit__)
        monkeypatch.setenv("QUORATE", urls[ETCD_URL])
    if guide.stem in ("run-on-postgresql", "without-a-server"):
        database = request.getfixturevalue("postgres")
        urls[POSTGRES_URL] = database.url().replace(f"{database.server.user}@", "")
        monkeypatch.setenv("PGUSER", database.server.user)
        monkeypatch.setenv("QUORATE", urls[POSTGRES_URL])
    after = BLOCK.sub(follow, before)
    if request.config.getoption("--rewrite") and stable_text(after) != stable_text(before):
        guide.write_text(after)
    assert stable_text(after) == stable_text(guide.read_text()), (
        "if this is intended: pytest --rewrite"
    )


def stable_text(text: str) -> str:
    """A guide without the parts that may differ between runs."""
    for pattern, instead in VARIES:
        text = pattern.sub(instead, text)
    return text


def write(path: Path, names: list[str], text: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    if names:
        lines = path.read_text().splitlines()
        (node,) = [node for node in ast.parse(path.read_text()).body if name_of(node) == names[0]]
        lines[node.lineno - 1 : node.end_lineno] = text.splitlines()
        text = "\n".join(lines) + "\n"
    path.write_text(text)
    if path.name.startswith("test_"):
        plugins = ("-p", "no:cacheprovider", "-p", "quorate.testing.pytest_plugin")
        with mock.patch.dict(os.environ):  # `usefixtures` redirects clients until the process ends
            assert pytest.main(["-q", *plugins, str(path)]) == 0
    forget(path.parent.resolve())


def name_of(node: ast.stmt) -> str:
    if isinstance(node, ast.Assign) and isinstance(node.targets[0], ast.Name):
        return node.targets[0].id
    return getattr(node, "name", "")


def forget(folder: Path) -> None:
    """Forget the modules of this folder, so that they are imported again."""
    for name, module in list(sys.modules.items()):
        file = str(getattr(module, "__file__", ""))
        if file.startswith(str(folder)) and Path(file).parent == folder:  # a Path is slow to make
            del sys.modules[name]


def printed(command: str, capsys: pytest.CaptureFixture[str]) -> str:
    program, *words = shlex.split(command)
    if program == "python":
        arguments = [sys.executable, *words]
        done = subprocess.run(arguments, capture_output=True, text=True, check=False, timeout=120)
        assert done.returncode == 0, done.stderr
        return f"$ {command}\n{done.stdout}"
    capsys.readouterr()
    run(words)
    out, err = capsys.readouterr()
    err = re.sub(r"quorate: created a new, empty store .*\n", "", err)
    assert not err or "--embedded" in command, err  # that command gives its advice on stderr
    return f"$ {command}\n{out}"
