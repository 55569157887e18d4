"""Explains what the player's faults do to a run: who waits for a crashed node, and who lies."""

from collections.abc import Mapping
from typing import Any

from quorate import protocols
from quorate.kernel import Actor, Crash, Header
from quorate.kernel.process import roles_of
from quorate.workbench.adversary.strategy import Strategy, is_faithful
from quorate.workbench.playground.session import Session
from quorate.workbench.traces.diagram_model import Step
from quorate.workbench.traces.explanation import Fact
from quorate.workbench.traces.notation import Notation

NUMBERS = ("no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten")


def kind_of(role: Actor) -> str:
    """Return the name of a role's class, even if a strategy has been mixed into it."""
    return next(base for base in type(role).__mro__ if not issubclass(base, Strategy)).__name__


def waiting_facts(session: Session, show: Notation) -> tuple[Fact, ...]:
    """Describe the running nodes that wait for a crashed one, and those crashes, if there are any.

    A node waits if it has a timer, and has heard nothing since its last message to the other node.
    """
    crashes = {
        step.node: index
        for index, step in enumerate(session.log)
        if isinstance(step, Step) and isinstance(step.event, Crash)
    }
    heard: dict[tuple[int, int], int] = {}
    for message in session.messages:
        if message.received is not None:
            link = message.target, message.source
            heard[link] = max(heard.get(link, 0), message.received)

    crashed: dict[Fact, None] = {}
    waiting = []
    latest = {(message.source, message.target): message for message in session.messages}
    for link, message in sorted(latest.items()):
        waiter, awaited = (session.nodes[lane] for lane in link)
        is_waiting = waiter.up and waiter.timers and (message.sent or 0) >= heard.get(link, 0)
        if is_waiting and not awaited.up and message.target in crashes:
            roles = {role.me: role for node in (waiter, awaited) for role in roles_of(node.initial)}
            who, whom = (f"{kind_of(roles[me]).lower()} {me}" for me in (message.src, message.to))
            crashed[Fact(f"the {whom} has crashed", crashes[message.target])] = None
            text = f"the {who} waits for the crashed {whom} to respond to {show(message.msg)}"
            waiting.append(Fact(text, message.sent))
    return (*crashed, *waiting)


def silent_traitors(session: Session) -> str:
    """Name the traitors of the world itself, which send only what the player tells them to."""
    names = ", ".join(sorted(session.world.byzantine))
    return names and f"Traitors in this world: {names}. A traitor is silent until you click Tell."


def too_many_traitors(session: Session, header: Header, settings: Mapping[str, Any]) -> str:
    """Say so if a Byzantine protocol of the catalogue has more traitors than it tolerates."""
    protocol = header.protocol
    if protocols.chapters().get(protocol) != "byzantine":
        return ""
    if header.mutant and not session.forged:
        return ""  # a mutant's world has only lies that the correct protocol withstands
    # PBFT tolerates any number of faulty clients, which are named c1, c2 and so on.
    members = [node for node in session.nodes if not node.initial.me.startswith("c")]
    traitors = [node.initial.me for node in members if not is_faithful(node.actor)]
    # Without signatures, no algorithm tolerates a third of the nodes (Pease, Shostak and Lamport).
    bound = len(members) if protocol == "signed_generals" else (len(members) - 1) // 3
    faults = int(settings.get("faults", bound))
    if len(traitors) <= min(bound, faults):
        return ""
    subject = "One traitor is" if len(traitors) == 1 else f"{_number(len(traitors))} traitors are"
    noun = "generals" if "generals" in protocol else "replicas" if "pbft" in protocol else "nodes"
    return (
        f"There are now too many traitors: {', '.join(traitors)}. {subject.capitalize()} more than "
        f"{_number(len(members))} {noun} tolerate{f' with faults={faults}' * (faults < bound)}."
    )


def _number(count: int) -> str:
    return NUMBERS[count] if count < len(NUMBERS) else str(count)
