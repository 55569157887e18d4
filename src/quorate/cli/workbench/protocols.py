"""The catalogue: `quorate protocols`, `quorate show`."""

from collections.abc import Iterable
from typing import Annotated, Any

from quorate._util import terminal
from quorate._util.parameters import Json, Option
from quorate.cli.conflicts import reject_together
from quorate.kernel import Kind
from quorate.kernel.cost import QUANTITIES, formulas, sentence
from quorate.protocols import (
    Protocol,
    families,
    find,
    paragraphs,
    settings_of,
    sources,
)
from quorate.workbench import display
from quorate.workbench.mutants import find_mutants
from quorate.workbench.sim.failure_free import failure_free_diagram
from quorate.workbench.studies.cost import expected
from quorate.workbench.traces.cost import measure
from quorate.workbench.traces.diagram_model import SpaceTime
from quorate.workbench.traces.text_diagram import text_diagram
lazy from quorate.workbench.studies.lecture import claims


def protocols(json: Json = False) -> None:
    """List the protocols by family, in the order of the lecture, each with a summary."""
    known = families().items()
    if json:
        return terminal.print_json(
            [_listed(find(name), family) for family, names in known for name in names]
        )
    for family, names in known:
        terminal.section(family, {name: find(name).summary for name in names})
    terminal.say("Describe one, with its messages, cost and a run: quorate show PROTOCOL")


def _listed(protocol: Protocol, family: str) -> dict[str, Any]:
    sections = [claim.section for claim in claims() if protocol.name in claim.protocols]
    return {
        "name": protocol.name,
        "summary": protocol.summary,
        "family": family,
        "lecture": list(dict.fromkeys(sections)),
        "model": protocol.model,
        "quorum": protocol.quorum,
        "cost": sentence(protocol.cost),
    }


def show(
    protocol: display.ProtocolName,
    source: Annotated[bool, Option("--source", help="Print the source code instead.")] = False,
    json: Json = False,
) -> None:
    """Describe a protocol: roles, messages, guarantees, cost, and a failure-free run."""
    found = find(protocol)
    reject_together("--source", "--json")
    if source:
        return print(
            "\n\n".join(path.read_text(encoding="utf-8") for path in sources(found)), end=""
        )
    if json:
        return terminal.print_json(_data(found))

    for paragraph in found.description:
        terminal.say(paragraph)
        print()
    terminal.entries({"Model": found.model, "Quorum": found.quorum, "Cost": sentence(found.cost)})
    print()
    terminal.section("Roles", _described(found.roles))
    terminal.section("Messages", _described(found.messages))
    if found.stable:
        print("Stable storage")
        print(terminal.wrapped(f"  {', '.join(found.stable)}", "  "))
        print()
    terminal.section("Properties", _properties(found))
    worlds = {name: settings_of(maker).items() for name, maker in found.worlds.items()}
    terminal.section(
        "Worlds",
        {name: " ".join(f"{k}={v}" for k, v in settings) for name, settings in worlds.items()},
    )
    terminal.section("Mutants", {mutant.name: mutant.summary for mutant in find_mutants(protocol)})

    print("A failure-free run")
    diagram = failure_free_diagram(found)
    print(text_diagram(diagram, terminal.width()))
    print()
    terminal.say(_costs(found, diagram))


def _described(kinds: Iterable[type]) -> dict[str, str]:
    return {kind.__name__: paragraphs(kind)[0] for kind in kinds}


def _properties(protocol: Protocol) -> dict[str, str]:
    """Return the names of a protocol's properties, grouped by kind."""
    return {
        kind.value: "; ".join(names)
        for kind in Kind
        if (names := [prop.name for prop in protocol.properties if prop.kind is kind])
    }


def _costs(protocol: Protocol, diagram: SpaceTime) -> str:
    """Return a sentence that compares the measured cost of a run with the protocol's formula."""
    formula = expected(protocol, {})
    measured = measure(diagram, formula.counted)
    parts = [f"{getattr(measured, name)} {words}" for name, words in QUANTITIES.items()]
    right = all(getattr(measured, name) == formula.exact(name) for name in QUANTITIES)
    verdict = "as the formula says" if right else f"but the formula gives {formula}"
    return f"It costs {', '.join(parts)}, {verdict}."


def _data(protocol: Protocol) -> dict[str, Any]:
    return {
        "name": protocol.name,
        "title": protocol.title,
        "summary": protocol.summary,
        "description": protocol.description[1:],
        "model": protocol.model,
        "quorum": protocol.quorum,
        "cost": formulas(protocol.cost),
        "roles": _described(protocol.roles),
        "messages": _described(protocol.messages),
        "stable": protocol.stable,
        "properties": [{"name": p.name, "kind": p.kind.value} for p in protocol.properties],
        "worlds": {name: settings_of(maker) for name, maker in protocol.worlds.items()},
        "mutants": [
            {"name": m.name, "summary": m.summary, "breaks": m.breaks}
            for m in find_mutants(protocol.name)
        ],
    }
