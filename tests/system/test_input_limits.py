"""Each limit on input, with input just below it and far above it, under caps on memory and time."""

import gzip
import json
import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import NamedTuple

import pytest

from quorate import LocalCluster
from quorate._util import input_limits
from quorate._util.input_limits import (
    EXPORT_DEPTH_MAX,
    HISTORY_DEPTH_MAX,
    JSON_DEPTH_MAX,
    SETTINGS_BYTES_MAX,
    TOML_DEPTH_MAX,
)
from quorate.cli import BAD_ARGUMENTS, run
from quorate.store.api.limits import VALUE_BYTES_MAX
from support.recipes.bank import Bank
from support.waiting import HANG_S

MEMORY_BYTES = 10**9
CPU_S = 30
SCALED_BYTES = 8 << 20
"""Stands for the two largest limits where a file just below them is needed, except at night."""
SPEC = """
from quorate.workbench.spec import Spec, States, action, always
class Count(Spec):
    n: int = 0
    @action
    def add(self) -> States:
        return self.replace(n=self.n + 1)
    @always
    def small(self) -> bool:
        return self.n < 3
"""
HISTORY = '{"process":0,"type":"invoke","f":"write","value":%s}\n{"process":0,"type":"ok"}\n'
EDN = "{:process 0 :type :invoke :f :write :value %s}\n{:process 0 :type :ok :f :write}\n"
LOG = "0\t:invoke\t:write\t%s\n0\t:ok\t:write\tnil\n"


class Input(NamedTuple):
    """The command that reads the file `name`, the limit on its size, and valid content."""

    command: str
    name: str
    limit: str | int
    content: str


def capped(
    command: str, folder: Path, stdin: Path | None = None, memory: int = MEMORY_BYTES, **limits: int
) -> tuple[int, str]:
    """Run a command under the caps, and return its exit code and its errors."""
    program = (
        "import os, resource; os.environ['OPENBLAS_NUM_THREADS'] = '1'; "
        f"resource.setrlimit(resource.RLIMIT_AS, ({memory}, {memory})); "
        f"resource.setrlimit(resource.RLIMIT_CPU, ({CPU_S * memory // MEMORY_BYTES},) * 2); "
        f"import quorate._util.input_limits as limits; vars(limits).update({limits}); "
        "from quorate.cli import main; main()"
    )
    with open(stdin or "/dev/null", "rb") as source:
        ran = subprocess.run(
            [sys.executable, "-c", program, *command.split()],
            stdin=source, cwd=folder, capture_output=True, text=True, check=False,
        )  # fmt: skip
    return ran.returncode, " ".join(ran.stderr.split())


@pytest.fixture(scope="module")
def inputs(tmp_path_factory: pytest.TempPathFactory) -> Iterator[dict[str, Input]]:
    folder = tmp_path_factory.mktemp("inputs")
    spec, trace, steps, export = (
        folder / it for it in ("spec.py", "trace", "steps.json", "export")
    )
    spec.write_text(SPEC)
    with LocalCluster(folder / "store", nodes=1, port=0) as cluster:
        at = f"--endpoints {cluster.connection_string} --timeout {HANG_S}"
        with cluster.client(timeout=HANG_S) as client:
            client.create_object("bank", Bank())
        run(f"objects export bank {export} {at}".split())
        run(f"simulate paxos --seed 1 --trace {trace}.json".split())
        run(f"check {spec} --trace {steps}".split())
        config = next((folder / "store").rglob("cluster.toml")).read_text()
        get = f"get key --count --timeout {HANG_S} --endpoints"
        history = "check-history --model register"
        recording, settings = "RECORDING_BYTES_MAX", SETTINGS_BYTES_MAX
        yield {
            "value": Input(f"put key - {at}", "-", VALUE_BYTES_MAX, ""),
            "connection": Input(get, "./file", settings, cluster.connection_string),
            "config": Input(get, "./file.toml", settings, config),
            "export": Input(
                f"objects import {at} --force bank", "file", "EXPORT_BYTES_MAX", export.read_text()
            ),
            "history": Input(history, "file", recording, HISTORY % 1),
            "piped history": Input(f"{history} -", "-", recording, HISTORY % 1),
            "trace": Input("replay", "file", recording, Path(f"{trace}.json").read_text()),
            "steps": Input(f"replay --import {spec}", "file", recording, steps.read_text()),
            "log": Input(f"replay --model {spec}", "file", recording, '{"action": "add"}\n'),
            "scenario": Input("simulate paxos --scenario", "file.toml", settings, SCENARIO),
            "json scenario": Input(
                "simulate paxos --scenario", "file.json", settings, json.dumps(SCENARIO_FIELDS)
            ),
        }


SCENARIO_FIELDS = {"name": "calm", "shows": "nothing"}
SCENARIO = "".join(f'{name} = "{value}"\n' for name, value in SCENARIO_FIELDS.items())
KINDS = (
    *("value", "connection", "config", "export", "history", "piped history"),
    *("trace", "steps", "log", "scenario", "json scenario"),
)


def read(
    given: Input, folder: Path, write: Callable[[Path], object], **options: int
) -> tuple[int, str]:
    """Let `write` create the file, and run the command on it."""
    is_piped = given.name == "-"
    file = folder / ("stdin" if is_piped else given.name)
    write(file)
    try:
        command = given.command if is_piped else f"{given.command} {given.name}"
        return capped(command, folder, file if is_piped else None, **options)
    finally:
        file.unlink()


def padded(content: str, size: int) -> Callable[[Path], None]:
    def write(file: Path) -> None:
        with file.open("wb") as stream:
            stream.write(content.encode())
            while room := min(size - stream.tell(), 1 << 20):
                stream.write(b" " * room)

    return write


@pytest.mark.parametrize("kind", KINDS)
def test_a_file_of_exactly_the_limit_is_read_and_one_of_4_gib_is_rejected(
    kind: str, inputs: dict[str, Input], tmp_path: Path
) -> None:
    def dump(file: Path) -> None:
        with file.open("wb") as stream:
            stream.write(given.content.encode())
            stream.truncate(4 << 30)  # takes no space on the disk

    given = inputs[kind]
    scaled = {given.limit: SCALED_BYTES} if isinstance(given.limit, str) else {}
    size = SCALED_BYTES if isinstance(given.limit, str) else given.limit
    code, errors = read(given, tmp_path, padded(given.content, size), **scaled)
    assert code == (1 if kind == "steps" else 0), errors  # those steps end in a violation
    code, errors = read(given, tmp_path, dump)
    assert (code, "MiB" in errors) == (BAD_ARGUMENTS, True), errors


@pytest.mark.nightly
@pytest.mark.parametrize("kind", ["export", "history", "trace", "steps", "log"])
def test_a_file_of_the_unscaled_limit_is_read_in_three_times_its_size(
    kind: str, inputs: dict[str, Input], tmp_path: Path
) -> None:
    given = inputs[kind]
    size = getattr(input_limits, str(given.limit))
    memory = MEMORY_BYTES + 3 * size
    code, errors = read(given, tmp_path, padded(given.content, size), memory=memory)
    assert code == (1 if kind == "steps" else 0), errors


@pytest.mark.parametrize("kind", ["value", "piped history"])
def test_endless_input_is_rejected(kind: str, inputs: dict[str, Input], tmp_path: Path) -> None:
    code, errors = capped(inputs[kind].command, tmp_path, Path("/dev/zero"))
    assert (code, "MiB" in errors) == (BAD_ARGUMENTS, True), errors


def test_a_history_is_limited_after_decompression(inputs: dict[str, Input], tmp_path: Path) -> None:
    """4 MB expand to 4 GiB."""
    compressed = gzip.compress(bytes(16 << 20)) * 256
    code, errors = read(inputs["history"], tmp_path, lambda file: file.write_bytes(compressed))
    assert (code, "512.0 MiB" in errors) == (BAD_ARGUMENTS, True), errors


def arrays(depth: int) -> str:
    return "[" * depth + "]" * depth


def with_member(text: str, depth: int) -> str:
    """Return the first JSON object of a text with a further member, so that it has this depth."""
    return text.replace("{", f'{{"further": {arrays(depth - 1)}, ', 1)


NESTED: dict[str, tuple[str, int, Callable[[str, int], str]]] = {
    "JSON history": ("history", HISTORY_DEPTH_MAX, lambda _, n: HISTORY % arrays(n - 1)),
    "JSON history in many lines": (
        "history", HISTORY_DEPTH_MAX, lambda _, n: HISTORY % arrays(n - 1).replace("[", "[\n"),
    ),
    "EDN history": ("history", HISTORY_DEPTH_MAX, lambda _, n: EDN % arrays(n - 1)),
    "EDN maps": (
        "history", HISTORY_DEPTH_MAX, lambda _, n: EDN % ("{1 " * (n - 1) + "1" + "}" * (n - 1)),
    ),
    "EDN tags": ("history", HISTORY_DEPTH_MAX, lambda _, n: EDN % ("#tag " * (n - 1) + "1")),
    "history.txt": ("history", HISTORY_DEPTH_MAX, lambda _, n: LOG % arrays(n)),
    "export": ("export", EXPORT_DEPTH_MAX, with_member),
    "header of a trace": ("trace", JSON_DEPTH_MAX, with_member),
    "record of a trace": (
        "trace", JSON_DEPTH_MAX, lambda text, n: text + with_member('{"note": 1}\n', n),
    ),
    "steps": (
        "steps", JSON_DEPTH_MAX, lambda text, n: f'{text.rstrip()[:-1]}, "x": {arrays(n - 1)}}}',
    ),
    "log": ("log", JSON_DEPTH_MAX, lambda _, n: f'{{"action": "add", "n": {arrays(n - 1)}}}\n'),
    "JSON scenario": ("json scenario", JSON_DEPTH_MAX, with_member),
    "TOML arrays": ("config", TOML_DEPTH_MAX, lambda text, n: f"a = {arrays(n)}\n{text}"),
    "TOML key": ("config", TOML_DEPTH_MAX, lambda text, n: f"{'.'.join('a' * n)} = 1\n{text}"),
    "TOML scenario": (
        "scenario", TOML_DEPTH_MAX, lambda text, n: text + "settings" + ".'a'" * (n - 1) + "= 1",
    ),
}  # fmt: skip


@pytest.mark.parametrize("form", NESTED)
def test_nesting_at_the_limit_is_parsed_and_far_deeper_nesting_is_rejected(
    form: str, inputs: dict[str, Input], tmp_path: Path
) -> None:
    """At the limit, the content may still be invalid, but the command must not crash on it."""
    kind, depth_max, nested = NESTED[form]
    given = inputs[kind]
    for depth in depth_max, depth_max + 1, 300_000:
        text = nested(given.content, depth)
        code, errors = read(given, tmp_path, lambda file: file.write_text(text))  # noqa: B023
        assert code in ((0, 1, BAD_ARGUMENTS) if depth == depth_max else (BAD_ARGUMENTS,)), errors
        assert (f"{depth_max} levels" in errors) == (depth > depth_max), errors
