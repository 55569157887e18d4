"""A cluster of Reconfigurable Multi-Paxos with a leader, controlled step by step."""

from quorate.kernel import World
from quorate.protocols import build_world
from quorate.protocols.paxos.multi_paxos import ReplicaState
from support.protocols.manual_network import Cast


def world(name: str = "main", **settings: object) -> World:
    given = {"clients": 0, **settings} if name == "main" else settings
    return build_world("reconfigurable_paxos", name, given)


def with_leader(nodes: int = 3) -> Cast:
    """n1 leads, and the others follow it."""
    cast = Cast(world(nodes=nodes))
    cast.run()
    cast.ring("n1", "election")
    for follower in [name for name in cast.actors if name != "n1"]:
        cast.actors[follower].leader = ""
    if cast.actors["n1"].state is ReplicaState.FOLLOWER:
        cast.ring("n1", "election")
    cast.run()
    assert cast.actors["n1"].state is ReplicaState.LEADER
    return cast


def settle(cast: Cast) -> None:
    """Let all messages arrive, and a heartbeat that announces the decisions."""
    for _ in range(4):
        cast.run()
        if ("n1", "heartbeat") in cast.timers:
            cast.ring("n1", "heartbeat")


def greet(cast: Cast, name: str) -> None:
    """Let a node send greetings until it may vote."""
    for _ in range(9):
        settle(cast)
        if not cast.actors[name].ready and (name, "greet") in cast.timers:
            cast.ring(name, "greet")
