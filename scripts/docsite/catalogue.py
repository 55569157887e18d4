"""A page for each protocol, from its docstrings, its catalogue entry and its failure-free run."""

import inspect
from collections.abc import Iterable
from functools import cache
from importlib import import_module
from pathlib import Path
from types import ModuleType

from docsite.diagrams import inline, timeline
from docsite.lecture import link_to
from docsite.markup import block, escape, fill, link_to_source, table
from docsite.playground import play_link
from quorate.kernel.cost import sentence
from quorate.protocols import (
    Protocol,
    all_protocols,
    chapters,
    families,
    find,
    paragraphs,
    settings_of,
)
from quorate.workbench.mutants import find_mutants
from quorate.workbench.sim.failure_free import failure_free_diagram
from quorate.workbench.studies.lecture import claims

INDEX = "protocols/index.md"


def pages() -> dict[str, str]:
    """Render the index and the pages of all protocols, by their paths on the site."""
    protocols = all_protocols()
    sections = [_family(title, names) for title, names in families().items()]
    index = fill(INDEX, count=len(protocols), chapters="\n".join(sections))
    return {INDEX: index} | {_path(protocol): _page(protocol) for protocol in protocols}


def pages_by_source() -> dict[Path, str]:
    """Map the module or the package of each protocol to its page."""
    files = {Path(inspect.getfile(_module(each))).resolve(): each for each in all_protocols()}
    return {
        file.parent if file.name == "__init__.py" else file: _path(protocol)
        for file, protocol in files.items()
    }


def _path(protocol: Protocol) -> str:
    return f"protocols/{protocol.name}.md"


def _module(protocol: Protocol) -> ModuleType:
    return import_module(f"quorate.protocols.{chapters()[protocol.name]}.{protocol.name}")


def _family(title: str, names: list[str]) -> str:
    rows: list[tuple[str, ...]] = [
        (f"[{protocol.title}]({protocol.name}.md)", escape(protocol.summary))
        for protocol in map(find, names)
    ]
    return _section(title, ("Protocol", "Summary"), rows)


def _page(protocol: Protocol) -> str:
    module = _module(protocol)
    summary = protocol.summary[0].upper() + protocol.summary[1:]
    facts = [
        ("**Name**", f"`{protocol.name}`"),
        ("**Code**", link_to_source(f"`{module.__name__}`", module, _path(protocol))),
        ("**Model**", escape(protocol.model)),
        ("**Quorum**", escape(protocol.quorum)),
        ("**Cost**", escape(sentence(protocol.cost))),
        ("**Survives a crash**", ", ".join(f"`{name}`" for name in protocol.stable) or "nothing"),
    ]
    properties = [(escape(each.name), each.kind.value) for each in protocol.properties]
    worlds = [
        (f"`{name}`", " ".join(f"`{key}={value}`" for key, value in settings_of(maker).items()))
        for name, maker in protocol.worlds.items()
    ]
    mutants = [
        (f"`{each.name}`", escape(each.summary), escape(each.breaks))
        for each in find_mutants(protocol.name)
    ]
    mentions = [
        f"- {link_to(claim, '../lecture/')}: {escape(claim.says)}\n"
        for claim in claims()
        if protocol.name in claim.protocols
    ]
    parts = [
        f"# {protocol.title}\n",
        f"{escape(summary)}.\n",
        f"{inline(timeline(failure_free_diagram(protocol)))}\n",
        "*[A run without failures.](index.md#diagrams)*\n",
        *(f"{escape(paragraph)}\n" for paragraph in protocol.description[1:]),
        table(("Fact", "Value"), facts),
        _classes(protocol, "Roles", ("Role", "Duty"), protocol.roles),
        _classes(protocol, "Messages", ("Message", "Meaning"), protocol.messages),
        _section("Properties", ("Property", "Must hold"), properties),
        _section("Worlds", ("World", "Settings"), worlds),
        _section("Mutants", ("Mutant", "Mistake", "Violates"), mutants),
        "## Try it\n",
        block("\n".join(_commands(protocol)), "sh"),
        f"{play_link('Open it in the playground', f'protocol={protocol.name}')}\n",
    ]
    if mentions:
        parts += ["## In the lecture\n", "".join(mentions)]
    return "\n".join(filter(None, parts))


def _section(title: str, headings: tuple[str, ...], rows: list[tuple[str, ...]]) -> str:
    return f"## {title}\n\n{table(headings, rows)}" if rows else ""


def _classes(
    protocol: Protocol, title: str, headings: tuple[str, str], classes: Iterable[type]
) -> str:
    """Describe the roles or the messages of a protocol, and link to those of other protocols."""
    rows = []
    borrowed: dict[str, list[str]] = {}
    for each in classes:
        if (owner := _owners()[each]) == protocol.name:
            rows.append((f"`{each.__name__}`", escape(paragraphs(each)[0])))
        else:
            borrowed.setdefault(owner, []).append(f"`{each.__name__}`")
    parts = [table(headings, rows)] if rows else []
    for owner, names in borrowed.items():
        link = f"[{find(owner).title}]({owner}.md#{title.lower()})"
        parts.append(f"Described under {link}: {', '.join(names)}.\n")
    return "\n".join([f"## {title}\n", *parts]) if parts else ""


@cache
def _owners() -> dict[type, str]:
    """Map each role and message to the name of the protocol whose page describes it.

    That is the protocol whose module defines the class, or else the first one that uses it.
    """
    owners: dict[type, str] = {}
    for protocol in all_protocols():
        for each in (*protocol.roles, *protocol.messages):
            if each not in owners or protocol.name in each.__module__.split("."):
                owners[each] = protocol.name
    return owners


def _commands(protocol: Protocol) -> list[str]:
    name = protocol.name
    checkable = "small" in protocol.worlds
    commands = [f"quorate show {name} --source", f"quorate simulate {name} --seeds 100"]
    if checkable:
        commands.append(f"quorate check {name}")
    if mutants := find_mutants(name):
        verb = "check" if checkable else "simulate"
        commands.append(f"quorate {verb} {name} --mutant {mutants[0].name}")
    return commands
