"""Converts a session to plain data for the page, including each button and the move it makes."""

from collections.abc import Iterator
from typing import Any

from msgspec.structs import asdict

from quorate.kernel import Actor, Crash, Emit, Header, Kind, Map, Note
from quorate.kernel.actor import plan_of
from quorate.kernel.formatting import brief
from quorate.kernel.process import roles_of, unwrapped
from quorate.workbench.adversary.arbitrary_sender import Traitor
from quorate.workbench.adversary.strategy import MEMORY, Strategy, is_faithful
from quorate.workbench.explanation import explain
from quorate.workbench.playground.causes import kind_of, waiting_facts
from quorate.workbench.playground.moves import (
    CrashNode,
    Cut,
    Deliver,
    Drop,
    Duplicate,
    Fire,
    Heal,
    Lie,
    Loss,
    Move,
    Pick,
    StartNode,
)
from quorate.workbench.playground.replica_logs import log_table
from quorate.workbench.playground.session import Session
from quorate.workbench.playground.verdicts import Status, Verdict, verdicts
from quorate.workbench.sim.trace_executor import ExecutedNode
from quorate.workbench.traces.diagram_model import Step
from quorate.workbench.traces.explanation import Fact
from quorate.workbench.traces.handler_source import handler_source
from quorate.workbench.traces.notation import Notation
from quorate.workbench.traces.step_descriptions import describe_effects

Data = dict[str, Any]


def page_state(session: Session, header: Header) -> Data:
    """Return the nodes, the messages in flight, the properties and the space-time diagram."""
    # Use a copy, so that the names of digests depend on the moves and not on earlier requests.
    show = session.notation.copy()
    properties = verdicts(session)
    last = session.log[-1] if session.log else None
    return {
        "now_ms": session.now_ms,
        "nodes": [_node(session, node, show) for node in session.nodes],
        "logs": log_table(session, show),
        "in_flight": [_message(session, number, show) for number in session.in_flight],
        "cuts": sorted(sorted(cut) for cut in session.cuts),
        "heal": _button("Repair all links", Heal()) if session.cuts else None,
        "properties": properties,
        "explanations": [
            _explanation(session, header, verdict, show)
            # Progress comes last. It assumes that failures are repaired, so it explains the least.
            for verdict in sorted(properties, key=lambda verdict: verdict.kind is Kind.EVENTUALLY)
            if verdict.status is Status.VIOLATED
        ],
        "source": handler_source(last.before, last.event) if isinstance(last, Step) else (),
        "broken_assumptions": list(session.broken_assumptions),
        "rows": [_row(entry, show) for entry in session.log],
        "arrows": [_arrow(session, number) for number in range(len(session.messages))],
    }


def _explanation(session: Session, header: Header, verdict: Verdict, show: Notation) -> Data:
    """Return the explanation of a violation, and the number of the move that completes it."""
    waiting: tuple[Fact, ...] = ()
    if verdict.name in session.violations:
        moves, actors = session.violations[verdict.name]
    else:  # like the verdict, assume that the nodes that are down stay down
        moves = len(session.log)
        hosts = session.execution.hosts
        actors = {name: role for name, role in session.execution.roles().items() if hosts[name].up}
        if session.execution.at_rest():
            waiting = waiting_facts(session, show)
    found = explain(session.world, header, verdict.name, session.log[:moves], actors, show)
    return {**asdict(found), "facts": waiting or found.facts, "move": moves}


def _button(label: str, move: Move, obstacle: str | None = None) -> Data:
    return {"label": label, "move": move, "obstacle": obstacle}


def _node(session: Session, node: ExecutedNode, show: Notation) -> Data:
    me = node.initial.me
    lane = session.nodes.index(node)
    reachable = [
        other.initial.me
        for index, other in enumerate(session.nodes)
        if index != lane and frozenset((lane, index)) not in session.cuts
    ]
    faults = list(_crash_buttons(node))
    if reachable:
        faults.append(_button("Cut off", Cut(me, tuple(reachable))))

    outputs = [out for role, out in session.execution.emitted if session.lanes[role] == lane]
    timers = [
        (pending.due_ms, pending.since_ms)
        for (role, _), pending in session.timers(node).items()
        if role not in session.world.byzantine
    ]
    time_left = 0.0
    if timers:
        due_ms, since_ms = min(timers)
        time_left = max(0, due_ms - session.now_ms) / max(1, due_ms - since_ms)

    return {
        "name": me,
        "up": node.up,
        "traitor": not is_faithful(node.actor),
        "roles": [_role(node, role, show) for role in roles_of(node.actor)],
        "output": show.compact(outputs[-1]) if outputs else None,
        "time_left": time_left,
        "events": list(_event_buttons(session, node, show)),
        "faults": faults,
        "links": [_button(other, Cut(me, (other,))) for other in reachable],
    }


def _crash_buttons(node: ExecutedNode) -> Iterator[Data]:
    me = node.initial.me
    if not node.up:
        yield _button("Restart" if node.started else "Start", StartNode(me))
        return
    yield _button("Crash", CrashNode(me))
    if node.losable():
        yield _button("Crash, losing lazy writes", CrashNode(me, Loss(forgets=node.losable())))


def _event_buttons(session: Session, node: ExecutedNode, show: Notation) -> Iterator[Data]:
    def prefix(role: str) -> str:
        return "" if role == node.initial.me else f"{role}: "

    for (role, key), options in node.choices.items():
        for value in options:
            yield _button(f"{prefix(role)}Choose {key} = {brief(value)}", Pick(role, key, value))
    obstacle = "it has a choice to make first" if node.choices else None
    for role, timer in node.timers:
        label = f"Fire {brief(timer)}"
        if role in session.world.byzantine:
            to, message = session.world.byzantine[role][int(str(timer))]
            label = f"Tell {to} {show(message)}"
        yield _button(prefix(role) + label, Fire(role, timer), obstacle)


def _role(node: ExecutedNode, role: Actor, show: Notation) -> Data:
    first = next(initial for initial in roles_of(node.initial) if initial.me == role.me)
    plan = plan_of(type(role))
    hidden = {"me", *(MEMORY if isinstance(role, Strategy) else ())}
    names = () if isinstance(role, Traitor) else role.__struct_fields__
    defaults = len(role.__struct_defaults__)
    required = role.__struct_fields__[: len(role.__struct_fields__) - defaults]
    durability = dict.fromkeys(plan.stable, "stable") | dict.fromkeys(plan.lazy, "lazy")
    logs = {row.field: row for row in show.logs(role)}

    fields = [
        {
            "name": name,
            "value": _field_text(getattr(role, name), show),
            "slots": logs.get(name),
            "durability": durability.get(name),
            # A field without a default that keeps its value is configuration, not state.
            "is_configuration": name in required
            and name not in durability
            and getattr(role, name) == getattr(first, name),
        }
        for name in names
        if name not in hidden
    ]

    return {"name": role.me, "kind": kind_of(role), "fields": fields}


def _field_text(value: object, show: Notation) -> str:
    """Format the value of a field. A map gets one line for each entry."""
    if isinstance(value, Map) and value:
        return "\n".join(f"{show(key)}: {show(item)}" for key, item in value.sorted())
    return show(value)


def _message(session: Session, number: int, show: Notation) -> Data:
    message = session.messages[number]
    sender = session.nodes[message.source].initial.me
    return {
        "number": number,
        "src": message.src,
        "to": message.to,
        "source": message.source,
        "target": message.target,
        "name": message.name,
        "text": show(message.msg),
        "forged": number in session.forged,
        "buttons": [
            _button("Deliver", Deliver(number), session.obstacle(number)),
            _button("Drop", Drop(number)),
            _button("Duplicate", Duplicate(number)),
        ],
        "lies": [
            _button(show(forgery), Lie(sender, number, index))
            for index, forgery in enumerate(session.forgeries(number))
        ],
    }


def _row(entry: Step | Note, show: Notation) -> Data:
    if isinstance(entry, Note):
        return {"node": None, "title": entry.note, "details": [], "outputs": [], "crash": False}
    others = (effect for effect in entry.effects if not isinstance(unwrapped(effect), Emit))
    return {
        "node": entry.node,
        "title": entry.title,
        "details": [*entry.changes, *describe_effects(others, show), *entry.lost],
        "outputs": [show(output) for _, output in entry.outputs],
        "crash": isinstance(entry.event, Crash),
    }


def _arrow(session: Session, number: int) -> Data:
    message = session.messages[number]
    return {
        "source": message.source,
        "target": message.target,
        "sent": message.sent,
        "received": message.received,
        "name": message.name,
        "in_flight": number in session.in_flight,
        "forged": number in session.forged,
    }
