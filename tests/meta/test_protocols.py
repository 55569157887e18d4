"""Every entry of the catalogue matches the code, and every reason to ignore an event occurs."""

import ast
import importlib
import re
import typing
from pathlib import Path

import pytest

from quorate.kernel import Actor, Header, Message, World
from quorate.kernel.process import messages_of, roles_of
from quorate.protocols import Protocol, all_protocols, build_world, names, paragraphs, sources
from quorate.workbench.sim import Faults, simulate
from support.meta import source
from support.meta.source import ROOT, tree

SEEDS = 40

every_protocol = pytest.mark.parametrize("protocol", all_protocols(), ids=lambda p: p.name)


@every_protocol
def test_a_protocol_says_what_it_does_and_names_its_source(protocol: Protocol) -> None:
    first, *details = protocol.description
    assert first == f"{protocol.title}: {protocol.summary}."
    assert any(re.match(r"Source: .*\b(19|20)\d\d\b", paragraph) for paragraph in details)


@every_protocol
def test_every_role_and_message_is_described(protocol: Protocol) -> None:
    for kind in (*protocol.roles, *protocol.messages):
        assert vars(kind).get("__doc__"), kind
    for message in protocol.messages:
        assert re.match(r"[A-Z][^:]* [→↔] [^:]+: ", paragraphs(message)[0]), message


@every_protocol
def test_roles_are_the_actors_of_the_module(protocol: Protocol) -> None:
    """These are all actors in its files, except base classes."""
    mine = {
        thing
        for path in sources(protocol)
        for thing in vars(importlib.import_module(source.module(path))).values()
        if isinstance(thing, type)
        and issubclass(thing, Actor)
        and thing.__module__.startswith(protocol.module)
    }
    bases = {base for actor in mine for base in actor.__mro__[1:]}
    assert mine - bases <= set(protocol.roles)


@every_protocol
def test_every_message_of_the_module_is_handled(protocol: Protocol) -> None:
    """Messages that are only parts of others have no arrow in their docstrings."""
    defined = {
        thing
        for path in sources(protocol)
        for thing in vars(importlib.import_module(source.module(path))).values()
        if isinstance(thing, type)
        and issubclass(thing, Message)
        and thing.__module__.startswith(protocol.module)
    }
    unhandled = defined - set(protocol.messages)
    assert not {kind for kind in unhandled if "→" in (kind.__doc__ or "")}


@every_protocol
def test_every_world_can_be_built_from_its_defaults(protocol: Protocol) -> None:
    for name in protocol.worlds:
        world = build_world(protocol.name, name)
        roles = {type(role) for process in world.processes for role in roles_of(process)}
        assert roles <= set(protocol.roles)
        handled = {typing.get_origin(kind) or kind for kind in messages_of(world.processes)}
        assert handled <= set(protocol.messages)
        assert world.properties
    assert "main" in protocol.worlds


def reasons(path: Path) -> set[str]:
    """The reasons that a protocol passes to ctx.ignore."""
    return {
        node.args[0].value
        for node in ast.walk(tree(path))
        if isinstance(node, ast.Call)
        and isinstance(node.func, ast.Attribute)
        and node.func.attr == "ignore"
        and isinstance(node.args[0], ast.Constant)
    }


@every_protocol
def test_every_reason_to_ignore_an_event_occurs(protocol: Protocol) -> None:
    """It occurs in a seeded run of one of its worlds, or literally in a test of the protocol."""
    others = {f"test_{name}" for name in names()} - {f"test_{protocol.name}"}
    folder = ROOT / "tests" / "protocols"
    found = {*folder.rglob(f"test_{protocol.name}*.py"), *folder.rglob(f"{protocol.name}/*.py")}
    tests = [path for path in found if path.stem not in others]
    missing = {reason for path in sources(protocol) for reason in reasons(path)}
    text = "".join(path.read_text() for path in tests)
    missing = {reason for reason in missing if f'Ignore("{reason}")' not in text}
    worlds = [build_world(protocol.name, name) for name in protocol.worlds]
    for seed in range(SEEDS):
        for world in worlds:
            if not missing:
                return
            missing -= ignored(world, seed)
    assert not missing


def ignored(world: World, seed: int) -> set[str]:
    faults = Faults.swarm(seed, unsafe_ms=5_000)
    header = Header(protocol="", executor="sim")
    trace = simulate(world, seed=seed, faults=faults, header=header, steps_max=5_000).trace
    assert trace is not None
    parts = (part for record in trace.records for part in record.line.split(" | "))
    return {part.partition("ignored: ")[2] for part in parts if "ignored: " in part}
