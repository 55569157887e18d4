"""The built-in scenarios, each of which is fitted to the protocol that it is run with."""

from collections.abc import Callable, Iterable

import msgspec
from msgspec.structs import replace

from quorate.errors import UsageError
from quorate.kernel import Kind, Network, NodeId, World
from quorate.properties.bank import balance
from quorate.properties.register import atomic
from quorate.protocols.commit.bank import CashMachine
from quorate.protocols.links.two_generals import General
from quorate.workbench.sim.fault_schedule import RECEIVER, SENDER, Act, Action, Scenario
from quorate.workbench.sim.monitor import NO_DEADLOCK
from quorate.workbench.studies.two_generals import report

LEADER: dict[str, tuple[str, str]] = {
    "chandra_toueg": ("Estimate", RECEIVER),
    "multi_paxos": ("Heartbeat", SENDER),
    "paxos": ("Promise", RECEIVER),
    "paxos_commit": ("Accepted", RECEIVER),
    "two_phase_commit": ("Vote", RECEIVER),
}
"""For each protocol, a message that identifies the leader, and whether it sends or receives it."""

TAKEOVER = {
    "chandra_toueg": "The others wait until they suspect it, and turn to the next coordinator.",
    "multi_paxos": "The others miss its heartbeats. One of them collects promises, and leads.",
    "paxos": "Its round remains open. Another proposer starts a new one, and completes it.",
    "paxos_commit": "Another leader takes over, with a higher ballot.",
    "two_phase_commit": "Participants that are prepared are blocked, and ask for the outcome.",
}
"""What happens after the leader has crashed."""

DUELS = 6


class Builtin(msgspec.Struct, frozen=True):
    """A built-in scenario, which `make` adapts to a protocol and its world.

    The scenario applies to `protocols`, or to all protocols if that tuple is empty. If `loses` is
    true, the scenario loses messages, and does not apply to worlds that assume synchrony or
    reliable links.
    """

    name: str
    shows: str
    protocols: tuple[str, ...]
    loses: bool
    make: Callable[[Scenario, str, World], Scenario]


BUILTINS: list[Builtin] = []


def builtin(
    name: str, shows: str, protocols: Iterable[str] = (), loses: bool = False
) -> Callable[[Callable[[Scenario, str, World], Scenario]], None]:
    """Return a decorator that registers a function as the builder of a built-in scenario."""
    return lambda make: BUILTINS.append(Builtin(name, shows, tuple(protocols), loses, make))


@builtin("partition-and-heal", "A partition that is healed: all nodes must catch up.", loses=True)
def _partition(scenario: Scenario, protocol: str, world: World) -> Scenario:
    names = [process.me for process in world.processes]
    few: tuple[NodeId, ...] = tuple(names[::3])  # less than half of each role
    acts = (
        Act(
            do=Action.PARTITION,
            at_ms=1,
            sides=(few, ("rest",)),
            says="The network is partitioned. A node on the other side looks like a slow one.",
        ),
        Act(do=Action.SAY, at_ms=2_000, says="Nodes that need the other side are waiting."),
        Act(do=Action.HEAL, at_ms=3_000, says="The partition is healed, and all catch up."),
    )
    return replace(scenario, settings={"unsafe_ms": 4_000}, acts=acts)


@builtin(
    "leader-crash",
    "The leader crashes in the middle of a round, which must be completed nevertheless.",
    LEADER,
)
def _leader_crash(scenario: Scenario, protocol: str, world: World) -> Scenario:
    message, end = LEADER[protocol]
    acts = (
        Act(
            do=Action.CRASH,
            at_ms=1,
            once=message,
            nodes=(end,),
            says="{nodes} leads, and crashes.",
        ),
        Act(do=Action.SAY, at_ms=100, says=TAKEOVER[protocol]),
        Act(do=Action.SAY, at_ms=4_000, says="It restarts, with the state on its disk."),
    )
    return replace(scenario, settings={"unsafe_ms": 4_000}, acts=acts)


@builtin(
    "duelling-leaders",
    "Two leaders preempt each other again and again, although nothing fails.",
    ("paxos",),
)
def _duel(scenario: Scenario, protocol: str, world: World) -> Scenario:
    acts = [Act(do=Action.PAUSE, nodes=("p2",), says="p1 and p2 both lead. p2 is paused.")]
    for turn in range(DUELS):
        held, free = ("p1", "p2") if turn % 2 == 0 else ("p2", "p1")
        acts += [
            Act(
                do=Action.PAUSE,
                at_ms=100,  # after the first ballots, of which p1 had the lower one
                once="Promise",
                nodes=(held,),
                says=f"{held} gets a promise, but first {free} prepares a higher ballot.",
            ),
            Act(do=Action.RESUME, nodes=(free,)),
        ]

    last = "p2" if DUELS % 2 else "p1"
    acts += [
        Act(
            do=Action.SAY,
            says=f"No node has failed, and nothing is decided. Now {last} may finish.",
        ),
    ]
    settings = {"unsafe_ms": 10_000, "delay_us": "9000,11000"}
    return replace(scenario, settings=settings, acts=tuple(acts))


@builtin(
    "topology-deadlock", "Links with bounded buffers that block may wait for each other in a cycle."
)
def _deadlock(scenario: Scenario, protocol: str, world: World) -> Scenario:
    settings = {"topology": "ring", "link_buffer": 1, "link_full": "block", "unsafe_ms": 10_000}
    return replace(scenario, settings=settings, violates=NO_DEADLOCK, instead={"link_full": "drop"})


@builtin(
    "two-generals",
    "No finite exchange over lossy links gives common knowledge.",
    ("two_generals",),
)
def _two_generals(scenario: Scenario, protocol: str, world: World) -> Scenario:
    general = world.processes[0]
    assert isinstance(general, General)
    waits = max(general.letters - 2, 1)
    acts = [
        Act(do=Action.SAY, once="Letter", says=f"Letter {number} arrives, and gets a reply.")
        for number in range(1, waits)
    ]
    acts += [
        Act(
            do=Action.PARTITION,
            once="Letter",
            sides=(("a",), ("b",)),
            says="From now on letters are lost. Their writers cannot tell.",
        )
    ]
    settings = {"unsafe_ms": 20_000}
    return replace(scenario, settings=settings, acts=tuple(acts), finds=tuple(report()))


@builtin(
    "cash-machine",
    "$300 are deducted by the bank, and the cash machine loses power before it issues them.",
    ("bank",),
)
def _cash_machine(scenario: Scenario, protocol: str, world: World) -> Scenario:
    naive = any(isinstance(process, CashMachine) for process in world.processes)
    back = (
        "It restarts, but the customer has gone, and the money is lost."
        if naive
        else "It restarts in the prepared state, and asks what was decided."
    )
    acts = (
        Act(
            do=Action.CRASH,
            once="Deduct" if naive else "Prepare",
            nodes=("machine",),
            says="The bank has received the request, and the cash machine loses power.",
        ),
        Act(do=Action.RESTART, at_ms=500, nodes=("machine",), says=back),
    )
    violates = balance.name if naive else ""
    return replace(scenario, settings={"unsafe_ms": 4_000}, acts=acts, violates=violates)


@builtin(
    "split-brain",
    "Both sides of a partition accept writes; with votes=2, only the majority does.",
    ("read_one_write_all",),
)
def _split_brain(scenario: Scenario, protocol: str, world: World) -> Scenario:
    acts = (
        Act(
            do=Action.PARTITION,
            at_ms=200,
            sides=(("c2", "s3"), ("rest",)),
            says="The network is partitioned. Each side suspects the other, and goes on.",
        ),
        Act(
            do=Action.HEAL,
            at_ms=2_000,
            says="The partition is healed. Clients now read two versions.",
        ),
    )
    violates = atomic.name if world.synchronous else ""
    return replace(scenario, settings={"unsafe_ms": 4_000}, acts=acts, violates=violates)


def find_scenario(name: str, protocol: str, world: World) -> Scenario:
    """Build the named scenario for a protocol. Raises UsageError if no such scenario applies."""
    fit = {scenario.name: scenario for scenario in scenarios_of(protocol, world)}
    if name not in fit:
        why = " for this protocol" if any(scenario.name == name for scenario in BUILTINS) else ""
        raise UsageError(f"unknown scenario {name!r}{why}. Choose from: {', '.join(fit)}")
    return fit[name].make(Scenario(name=name, shows=fit[name].shows), protocol, world)


def scenarios_of(protocol: str, world: World) -> tuple[Builtin, ...]:
    """Return the built-in scenarios that apply to a protocol and its world."""
    fit = (
        scenario
        for scenario in BUILTINS
        if not scenario.protocols or protocol in scenario.protocols
    )
    # A scenario may ask for more faults than the world has, unless its model has no failures.
    has_no_failures = world.network is Network.MULTISET and world.crashable == frozenset()
    promises_progress = any(prop.kind is Kind.EVENTUALLY for prop in world.properties)
    assumes_delivery = world.synchronous or (has_no_failures and promises_progress)
    return tuple(scenario for scenario in fit if not (scenario.loses and assumes_delivery))
