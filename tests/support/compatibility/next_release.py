"""Derives a "next release" from today's source: `python -m support.compatibility.next_release DIR`.

The copy has the next minor version and the next format. Like a real release, it adds things at
which today's code would stop:

* the command `Increment`, and the read `CountKeys`;
* a kind of entry, which each new Paxos leader writes of its own accord, as does each write on
  PostgreSQL. It increments the key MARKS_KEY.

With DIR in PYTHONPATH, a process runs that release.
"""

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path
from typing import NamedTuple

import quorate
from quorate.store.api.store_format import FORMAT, RELEASE

NEXT_VERSION = f"{RELEASE[0]}.{RELEASE[1] + 1}.0"
NEXT_FORMAT = FORMAT + 1
MARKS_KEY = b"next-release/marks"
ADDITIONS = "Increment", "CountKeys", "EntryKind.MARK", "Action.MARK"

_END = r"\Z"
_EDITS = [
    ("_version.py", r'__version__ = ".*"', f'__version__ = "{NEXT_VERSION}"'),
    ("store/api/store_format.py", r"^FORMAT = \d+", f"FORMAT = {NEXT_FORMAT}"),
    (
        "store/api/messages.py",
        r"^Command = \(",
        "class Increment(StrictStruct, frozen=True, tag=98):\n    key: bytes\n"
        r"\g<0>Increment |",
    ),
    (
        "store/api/messages.py",
        r"^Read = \(?",
        "class CountKeys(StrictStruct, frozen=True, tag=98):\n    pass\n"
        r"\g<0>CountKeys | ",
    ),
    (
        "store/state/permissions.py",
        _END,
        "_RULES[messages.Increment] = _RULES[messages.CountKeys] = Permissions._admins\n",
    ),
    ("store/state/log_entry.py", r"^    WRITES = 0$", r"    MARK = 98\n\g<0>"),
    (
        "store/state/state_machine.py",
        r"^        if entry.kind is EntryKind.RESTORED:$",
        "        if entry.kind is EntryKind.MARK:\n"
        f"            _increment(self, messages.Increment({MARKS_KEY!r}))\n"
        r"\g<0>",
    ),
    (
        "store/state/state_machine.py",
        r"^            case messages.Info\(\):$",
        "            case messages.CountKeys():\n                return [len(self.keyspace)]\n"
        r"\g<0>",
    ),
    (
        "store/state/state_machine.py",
        _END,
        "def _increment(machine, command):\n"
        "    old = machine.keyspace.get(command.key) or (b'0',)\n"
        "    return machine._put(messages.Put(command.key, b'%d' % (int(old[0]) + 1)))\n"
        "_EXECUTORS[messages.Increment] = _increment\n",
    ),
    (
        "store/replication/paxos/replicator.py",
        r"^            case multi_paxos.Leading\(\):$",
        r"\g<0>\n"
        "                from quorate.store.state.log_entry import EntryKind\n"
        "                self._proposals._propose(EntryKind.MARK)",
    ),
    ("store/transports/postgres/entries.py", r"^    WRITES = 0$", r"    MARK = 98\n\g<0>"),
    (
        "store/transports/postgres/log_reader.py",
        r"DatabaseEntry\(Action.WRITES,",
        "DatabaseEntry(Action.MARK if writes and includes(copy.machine.format, Action.MARK) "
        "else Action.WRITES,",
    ),
    (
        "store/transports/postgres/log_reader.py",
        _END,
        "from quorate.store.api.store_format import includes\n",
    ),
    (
        "store/transports/postgres/store_copy.py",
        r"^        if entry.action is Action.EPOCH_CHANGE:$",
        "        if entry.action is Action.MARK:\n"
        "            machine.apply(Entry(0, 0, 0, [], EntryKind.MARK))\n"
        r"\g<0>",
    ),
]
"""A file, a pattern that must match once in it, and the replacement."""


class Release(NamedTuple):
    """A version of Quorate that processes can run.

    Attributes:
        version: Its version.
        python: The interpreter.
        path: The directory that contains the package, unless that is installed.
    """

    version: str
    python: str = sys.executable
    path: Path | None = None

    def environment(self, **variables: str) -> dict[str, str]:
        """The environment in which `python` imports this release."""
        return os.environ | {"PYTHONPATH": str(self.path or "")} | variables

    def run(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        """Run `python` with these arguments, and capture its output."""
        command = [self.python, "-P", *arguments]
        return subprocess.run(
            command, env=self.environment(), capture_output=True, text=True, check=False
        )


def build_next_release(directory: Path, *, is_gated: bool = True) -> Release:
    """Write the package into a directory.

    Unless `is_gated`, the release treats its additions as if each format included them.
    """
    package = directory / "quorate"
    shutil.copytree(Path(quorate.__file__).parent, package)
    gate = f"ADDED_IN |= {dict.fromkeys(ADDITIONS, NEXT_FORMAT)}\n" if is_gated else ""
    for name, pattern, replacement in (*_EDITS, ("store/api/store_format.py", _END, gate)):
        file = package / name
        source, count = re.subn(pattern, replacement, file.read_text(), flags=re.MULTILINE)
        assert count == 1, f"{pattern!r} matches {count} times in {name}: update {__name__}"
        file.write_text(source)
    return Release(NEXT_VERSION, path=directory)


if __name__ == "__main__":
    print(build_next_release(Path(sys.argv[1])).version)
