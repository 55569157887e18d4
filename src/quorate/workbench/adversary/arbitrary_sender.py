"""Byzantine nodes that may send any message of a given set, at any time.

The set covers every strategy made up of such messages, so that a property proven by the checker
holds for all of them. Byzantine nodes share their keys, and can sign with no others.

Source: Lamport, Shostak and Pease, The Byzantine Generals Problem, TOPLAS 4(3) 1982, section 1.
"""

from typing import ClassVar

import msgspec

from quorate.errors import UsageError
from quorate.kernel import Actor, Context, Message, NodeId, Process, World
from quorate.kernel.process import roles_of
from quorate.workbench.adversary.strategy import proofs_in

SPEAKS_MS = (0, 500)
REPEATS_MS = (0, 5_000)


class Traitor(Actor):
    """A Byzantine node that sends each of a given set of messages, again and again.

    Attributes:
        faithful: Always false: its outputs and state do not count for properties.
        universe: Pairs of a receiver and a message that it may send at any time.
    """

    faithful: ClassVar[bool] = False
    universe: tuple[tuple[NodeId, Message], ...] = ()

    def on_start(self, ctx: Context, recovered: bool) -> None:
        for number in range(len(self.universe)):
            ctx.set_timer(str(number), SPEAKS_MS)

    def on_timer(self, ctx: Context, timer: str) -> None:
        ctx.send(*self.universe[int(timer)])
        ctx.set_timer(timer, REPEATS_MS)


def with_traitors(world: World) -> World:
    """Return a copy of the world in which a `Traitor` replaces each Byzantine role.

    The roles that share a process with a Byzantine role are replaced, too. Raises UsageError if
    `world.byzantine` names an unknown node, or has a message that needs the key of a correct node.
    """
    if not world.byzantine:
        return world

    hosts = world.hosts()
    shared = {
        role.me
        for name in world.byzantine.keys() & hosts.keys()
        for role in roles_of(world.processes[hosts[name]])
    }

    for name, universe in world.byzantine.items():
        for role in (name, *(to for to, _ in universe)):
            if role not in hosts:
                raise UsageError(f"World.byzantine names the unknown node {role!r}")
        for whose in sorted(proof.author for _, msg in universe for proof in proofs_in(msg)):
            if whose not in shared:
                raise UsageError(
                    "a Byzantine node cannot forge the signatures of correct nodes, but "
                    f"World.byzantine gives {name} a message that requires the key of {whose}"
                )

    traitors = {hosts[name] for name in world.byzantine}
    processes = (
        _traitor(process, world.byzantine) if index in traitors else process
        for index, process in enumerate(world.processes)
    )
    return msgspec.structs.replace(world, processes=tuple(processes))


def _traitor(process: Actor, universes: dict[NodeId, tuple[tuple[NodeId, Message], ...]]) -> Actor:
    roles = tuple(Traitor(role.me, universes.get(role.me, ())) for role in roles_of(process))
    return Process(process.me, roles) if isinstance(process, Process) else roles[0]
