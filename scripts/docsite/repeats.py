"""Finds the entries of the API reference that would repeat another entry.

There are two kinds. An inherited member, or a name that two modules export, is the very object that
another entry describes. An asyncio twin is another object, whose docstring says the same as that of
its blocking counterpart.
"""

import inspect
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from generate_blocking import translate


@dataclass(frozen=True, eq=False)
class Entry:
    """A class, a function or a member of a class, at one place in the reference.

    Attributes:
        page: The name of its page, such as `locks`.
        module: The public module that exports it, or that exports its class.
        label: Its name without the module, such as `Lock.acquire`.
        thing: The class, function or property.
        owner: The class, if the entry is a member.
    """

    page: str
    module: str
    label: str
    thing: Any
    owner: type | None = None

    @property
    def name(self) -> str:
        """The full name, which is also the entry's anchor."""
        return f"{self.module}.{self.label}"

    @property
    def attribute(self) -> str:
        """The last part of the name."""
        return self.label.rpartition(".")[2]


def duplicates(entries: Sequence[Entry]) -> dict[str, Entry]:
    """Map the name of each entry whose object is described elsewhere to the entry that does so.

    A member is described with the class that defines it. If that class is private, it is described
    with the first public class that has it, and with a blocking class rather than an asyncio one.
    """

    def rank(entry: Entry) -> tuple[bool, bool]:
        own = vars(entry.owner).get(entry.attribute) if entry.owner else entry.thing
        is_inherited = getattr(own, "__func__", own) is not entry.thing
        return is_inherited, entry.label.startswith("Async")

    originals: dict[int, Entry] = {}
    for entry in sorted(entries, key=rank):
        originals.setdefault(id(entry.thing), entry)
    pairs = ((entry, originals[id(entry.thing)]) for entry in entries)
    return {entry.name: original for entry, original in pairs if original is not entry}


def twins(entries: Sequence[Entry]) -> dict[str, Entry]:
    """Map the name of each asyncio entry to its blocking twin, if they are documented alike."""
    by_name = {entry.name: entry for entry in entries}
    described_elsewhere = duplicates(entries)
    found = {}
    for entry in entries:
        twin = by_name.get(f"{entry.module}.{entry.label.removeprefix('Async')}", entry)
        is_candidate = twin is not entry and entry.name not in described_elsewhere
        if is_candidate and translate(_text(entry)).split() == _text(twin).split():
            found[entry.name] = described_elsewhere.get(twin.name, twin)
    return found


def differences(entry: Entry) -> str:
    """Say what a twin's docstring has that its blocking counterpart lacks, apart from `await`."""
    prose = " ".join(_text(entry).partition("Example:")[0].split())
    phrases = {
        "`async with`": "`async with` in place of `with`",
        "`async for`": "`async for` in place of `for`",
        "`async def`": "`async def` in place of `def`",
        "asynchronous iterator": "an asynchronous iterator",
        "`run` or `lifespan`": "`lifespan` in place of `start`",
    }
    found = [phrase for words, phrase in phrases.items() if words in prose]
    return f", with {' and '.join(found)}" if found else ""


def _text(entry: Entry) -> str:
    return inspect.cleandoc(entry.thing.__doc__ or "")
