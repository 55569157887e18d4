"""Help, version, and errors in arguments that say what to do."""

import subprocess
import sys
from pathlib import Path

import pytest

from quorate.cli import BAD_ARGUMENTS
from quorate.cli.commands import load, split_command
from quorate.errors import UsageError
from quorate.workbench import display
from support.cli.runner import Quorate
from support.meta.source import ROOT


def test_without_arguments_it_shows_its_help(quorate: Quorate) -> None:
    code, out, err = quorate()
    assert (code, err) == (0, "")
    assert out.startswith("Usage: quorate")


def test_the_version_is_that_of_the_package(quorate: Quorate) -> None:
    code, out, _ = quorate("--version")
    assert code == 0
    assert out.strip().count(".") == 2


def test_the_path_in_an_option_may_begin_with_a_tilde(
    quorate: Quorate, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("HOME", "/none")
    assert "cannot read /none/n1.toml" in quorate("serve", "--config=~/n1.toml")[2]


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (("chek",), "No such command 'chek'. Did you mean 'check'?"),
        (("get", "a", "--endpoints", "http://host1:7001"), "host:port"),
        (("put", "", "1", "--endpoints", "127.0.0.1:1"), "4096"),
        (
            ("lock", "a", "--ttl", "2d", "--endpoints", "127.0.0.1:1", "--", "true"),
            "86400",
        ),
        (("get", "a", "--timeout", "nan"), "30m"),
        (("get", "a", "--timeout", "1ms"), "0.1 seconds"),
        (("limits", "--quota", "2G"), "500MB"),
        (("status", "--endpoints", ""), "host1:7001"),
        (("doctor", "--endpoints", " "), "host1:7001"),
        (("lock", "a", "pg_dump", "-h", "db"), "-- pg_dump"),
        (("lock", "a", "rsync", "--timeout", "3"), "-- rsync"),
        (("lock", "a", "ls", "-la"), "Put -- before the command"),
        (("up", "--port", "0", "--dir", "/dev/null"), "cannot write to /dev/null: File exists"),
        (("check",), "`quorate protocols`"),
        (("simulate", "paxos", "--seed", "0", "--seeds", "5"), "--seed or --scenario"),
        (("simulate",), "--all"),
        (("check", "paxos", "--max-depth", "5"), "'--depth-max'? "),
        (("check", "paxo"), "'paxo'. Did you mean paxos"),
        (("check", "PBFT"), "'PBFT'. Did you mean pbft"),
        (
            ("check", str(ROOT / "examples/pbft_traitors.py"), "--mutants"),
            "@mutant",
        ),
        (("check", "paxos", "--world", "mian"), "'mian'. Did you mean main?"),
        (("check", "paxos", "--mutant", "x"), "from: forgets_vote"),
        (
            ("check", "paxos", "--world", "small", "--mutant", "forgets_vote"),
            "world 'small'",
        ),
        (("check", "paxos", "--set", "proposer=1"), "Did you mean proposers?"),
        (("check", "paxos", "--set", "proposers=x"), "int, got 'x'"),
        (("check", "paxos", "--set", "proposers"), "NAME=VALUE, got 'proposers'"),
        (("check", "paxos", "--set", "rounds=1", "--set", "rounds=2"), "--set rounds"),
        (("check", "paxos", "--network", "bad"), "'bad' is not one of 'set', 'multiset', 'fifo'"),
        (
            ("check", "paxos", "--mutants", "--crashes", "1"),
            "--crashes",
        ),
        (
            ("simulate", "paxos", "--seed", "1", "--seeds", "2"),
            "--seeds",
        ),
        (("simulate", "paxos", "--set", "lost=1"), "proposers=2, acceptors=3"),
        (("simulate", "paxos", "--set", "drop=x", "--seeds", "1"), "float, got 'x'"),
        (("check", "paxos", "--set", "rounds", "=", "1"), "--set NAME=VALUE"),
        (("check", "paxos", "rounds=1"), "--set NAME=VALUE"),
        (("check", "paxos", "--set", "rounds=1,proposers=1"), "give each setting its own --set"),
        (("check", "/"), "directory /"),
        (("check", "no.such.file.py"), "no.such.file.py"),
        (("simulate", "paxos", "--seeds", "0"), "--seeds"),
        (("simulate", "paxos", "--mutants", "--shrink"), "--shrink"),
        (("simulate", "paxos", "--seed", "0", "--jobs", "2"), "--jobs"),
        (("show", "paxos", "--source", "--json"), "--source"),
        (("replay", "no.such.file"), "cannot read no.such.file: No such file"),
    ],
)
def test_bad_arguments_are_named_with_advice(
    quorate: Quorate, arguments: tuple[str, ...], message: str
) -> None:
    code, out, err = quorate(*arguments)
    assert (code, out) == (BAD_ARGUMENTS, "")
    assert message in " ".join(err.split())


def test_a_setting_may_contain_an_equals_sign() -> None:
    assert display.parse_settings(["a=b=c"]) == {"a": "b=c"}
    with pytest.raises(UsageError):
        display.parse_settings(["=b"])


@pytest.mark.parametrize(
    ("command", "option", "text", "value"),
    [
        ("put k v", "ttl", "90", 90),
        ("put k v", "ttl", "1.5h", 5400),
        ("get k", "timeout", "500ms", 0.5),
        ("token create web", "ttl", "2d", 172_800),
        ("limits", "quota", "2GiB", 2**31),
        ("check paxos", "memory-max", "500MB", 500_000_000),
    ],
)
def test_times_and_sizes_may_have_a_unit(
    command: str, option: str, text: str, value: float
) -> None:
    name, arguments = split_command([*command.split(), f"--{option}", text])
    assert load(name).make_context(name, arguments).params[option.replace("-", "_")] == value


@pytest.mark.parametrize("module", ["quorate", "quorate.server"])
def test_files_in_the_current_directory_do_not_hide_python_modules(
    module: str, tmp_path: Path
) -> None:
    (tmp_path / "random.py").write_text("raise SystemExit('not this one')")
    command = [sys.executable, "-m", module, *["serve", "--config"][: 2 * (module == "quorate")]]
    ran = subprocess.run([*command, "n1.toml"], capture_output=True, text=True, cwd=tmp_path)
    assert ran.stderr == "quorate: cannot read n1.toml: No such file or directory\n"


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (("put", "a", "1", "--ttl", "1M"), "30d"),
        (("limits", "--quota", "0"), "got 0"),
        (("backup", "backups/"), "backups/"),
        (("backup", "", "--keep", "1"), "empty"),
        (("objects", "export", "shop", "exports/"), "exports/"),
        (("lease", "revoke", "--user", ""), "--user"),
    ],
)
def test_an_argument_that_would_mean_something_else_is_rejected(
    quorate: Quorate,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    arguments: tuple[str, ...],
    message: str,
) -> None:
    """These would be a minute, no room at all, a file, this directory, and every lease."""
    monkeypatch.chdir(tmp_path)
    code, _, err = quorate(*arguments, "--endpoints", "127.0.0.1:1")
    assert (code, list(tmp_path.iterdir())) == (BAD_ARGUMENTS, [])
    assert message in err
