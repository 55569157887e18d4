"""Costs: measured figures equal those of the formulas, and those of runs written down by hand.

Each function below follows the text of its paper and counts messages, without using a formula.
"""

import inspect
from collections.abc import Iterator
from functools import cache

import pytest

from quorate.kernel.cost import Cost, formulas, sentence
from quorate.protocols import Protocol, all_protocols, find, settings_of
from quorate.workbench.studies.cost import SIZES, CostFigure, cost_rows, expected, size_rows

At = tuple[int, int]
"""A moment in a run: the number of message delays and write delays since the start."""

Figures = tuple[int, int, int, int]
"""Messages, delays, forced writes, write delays."""

COMMIT = ("gray_lamport_commit", "three_phase_commit", "replicated_commit", "paxos_commit")


class Ledger:
    """A run written down by hand. Nodes have names; a message within a node costs nothing."""

    def __init__(self) -> None:
        self.messages = self.writes = 0

    def send(self, src: str, to: str, at: At) -> At:
        if src == to:
            return at
        self.messages += 1
        return at[0] + 1, at[1]

    def write(self, at: At) -> At:
        self.writes += 1
        return at[0], at[1] + 1

    def close(self, ends: list[At]) -> Figures:
        delays, writes = latest(ends)
        return self.messages, delays, self.writes, writes


def latest(ends: list[At]) -> At:
    """The moment at which the last of several chains ends."""
    return max(delays for delays, _ in ends), max(writes for _, writes in ends)


def prepare(ledger: Ledger, rms: list[str], tm: str, begun: At | None) -> list[At]:
    """When each participant has written that it is prepared. `begun`: when the coordinator knows
    that the first one is, and asks the others. None: participants prepare unasked."""
    if begun is None:
        return [ledger.write((0, 0)) for _ in rms]
    return [ledger.write(ledger.send(tm, rm, begun)) for rm in rms[1:]]


def votes(ledger: Ledger, rms: list[str], tm: str, spontaneous: bool) -> At:
    """When the coordinator of a two-phase commit knows that all are prepared."""
    if spontaneous:
        prepared = prepare(ledger, rms, tm, None)
        return latest([ledger.send(rm, tm, at) for rm, at in zip(rms, prepared, strict=True)])
    told = ledger.send(rms[0], tm, ledger.write((0, 0)))
    prepared = prepare(ledger, rms, tm, told)
    others = [ledger.send(rm, tm, at) for rm, at in zip(rms[1:], prepared, strict=True)]
    return latest([told, *others])


def gray_lamport_commit(n: int, colocated: bool, spontaneous: bool = False) -> Figures:
    """Gray and Lamport, TODS 31(1) 2006, section 3."""
    ledger, rms = Ledger(), [f"rm{i}" for i in range(n)]
    tm = rms[0] if colocated else "tm"
    decided = ledger.write(votes(ledger, rms, tm, spontaneous))
    return ledger.close([ledger.send(tm, rm, decided) for rm in rms])


def three_phase_commit(n: int, colocated: bool, spontaneous: bool = False) -> Figures:
    """Skeen, SIGMOD 1981: the same with one more phase, which all nodes write."""
    ledger, rms = Ledger(), [f"rm{i}" for i in range(n)]
    tm = rms[0] if colocated else "tm"
    told = ledger.write(votes(ledger, rms, tm, spontaneous))
    acks = [ledger.send(rm, tm, ledger.write(ledger.send(tm, rm, told))) for rm in rms]
    decided = ledger.write(latest(acks))
    return ledger.close([ledger.send(tm, rm, decided) for rm in rms])


def replicated_commit(n: int, f: int, colocated: bool, spontaneous: bool = False) -> Figures:
    """The same with f + 1 acceptors, one of them on the coordinator's node. All write its decision,
    and the coordinator waits for the slowest."""
    ledger, rms = Ledger(), [f"rm{i}" for i in range(n)]
    tm = rms[0] if colocated else "tm"
    decided = votes(ledger, rms, tm, spontaneous)
    written = [ledger.write(decided)]
    written += [
        ledger.send(acceptor, tm, ledger.write(ledger.send(tm, acceptor, decided)))
        for acceptor in (f"acceptor{i}" for i in range(f))
    ]
    return ledger.close([ledger.send(tm, rm, latest(written)) for rm in rms])


def paxos_commit(
    n: int, f: int, colocated: bool, faster: bool, spontaneous: bool = False
) -> Figures:
    """Gray and Lamport, sections 4 and 5: f + 1 acceptors, one of them on the leader's node."""
    ledger, rms = Ledger(), [f"rm{i}" for i in range(n)]
    acceptors = [rms[i] if colocated and i < n else f"acceptor{i}" for i in range(f + 1)]
    leader = acceptors[0]
    heard: list[list[At]] = [[] for _ in acceptors]

    def vote(rm: str, at: At) -> None:
        for acceptor, inbox in zip(acceptors, heard, strict=True):
            inbox.append(ledger.send(rm, acceptor, at))

    if spontaneous:
        for rm, at in zip(rms, prepare(ledger, rms, leader, None), strict=True):
            vote(rm, at)
    else:
        vote(rms[0], ledger.write((0, 0)))
        begun = heard[0][0]  # the request that the leader ask the others is sent with the vote
        for rm, at in zip(rms[1:], prepare(ledger, rms, leader, begun), strict=True):
            vote(rm, at)
    voted = [ledger.write(latest(inbox)) for inbox in heard]
    pairs = list(zip(acceptors, voted, strict=True))
    if faster:
        return ledger.close([latest([ledger.send(a, rm, at) for a, at in pairs]) for rm in rms])
    chosen = latest([ledger.send(acceptor, leader, at) for acceptor, at in pairs])
    return ledger.close([ledger.send(leader, rm, chosen) for rm in rms])


def dynamic_paxos_commit(n: int, f: int, colocated: bool) -> Figures:
    """Gray and Lamport, section 6: the registrar, on the leader's node, has acceptors vote for the
    set. Its requests to an acceptor and to a participant on the same node are one message. If it is
    on the node of the first participant, both write at once."""
    ledger, rms = Ledger(), [f"rm{i}" for i in range(n)]
    acceptors = [rms[i] if colocated and i < n else f"acceptor{i}" for i in range(f + 1)]
    leader = acceptors[0]
    first = ledger.write((0, 0))
    heard = [[ledger.send(rms[0], acceptor, first)] for acceptor in acceptors]
    closed = ledger.write(heard[0][0])
    if colocated:
        closed = heard[0][0]
    asked = {rm: ledger.send(leader, rm, closed) for rm in rms[1:]}
    for acceptor, inbox in zip(acceptors, heard, strict=True):
        inbox.append(asked.get(acceptor) or ledger.send(leader, acceptor, closed))
    for rm, at in asked.items():
        prepared = ledger.write(at)
        for acceptor, inbox in zip(acceptors, heard, strict=True):
            inbox.append(ledger.send(rm, acceptor, prepared))
    voted = [ledger.write(latest(inbox)) for inbox in heard]
    told = [
        ledger.send(acceptor, leader, at) for acceptor, at in zip(acceptors, voted, strict=True)
    ]
    return ledger.close([ledger.send(leader, rm, latest(told)) for rm in rms])


def paxos(acceptors: int, learners: int) -> Figures:
    """Lamport, Paxos Made Simple, section 2.2, with a single proposer, which tells the learners."""
    ledger, begun = Ledger(), (0, 0)
    begun = ledger.write(begun)
    agents = [f"a{i}" for i in range(acceptors)]
    for _ in ("prepare and promise", "accept and accepted"):
        asked = [(agent, ledger.send("p", agent, begun)) for agent in agents]
        begun = latest([ledger.send(agent, "p", ledger.write(at)) for agent, at in asked])
    return ledger.close([ledger.send("p", f"l{i}", begun) for i in range(learners)])


def multi_paxos(replicas: int) -> Figures:
    """Paxos Made Simple, section 3: a leader with promises for all slots has one value accepted."""
    ledger, nodes = Ledger(), [f"n{i}" for i in range(replicas)]
    asked = [(node, ledger.send("n0", node, (0, 0))) for node in nodes]
    return ledger.close([ledger.send(node, "n0", ledger.write(at)) for node, at in asked])


Key = tuple[str, int, int, bool, bool, str]
"""Protocol, participants, faults, co-located, faster, quantity."""


def enumerated() -> Iterator[tuple[Key, int]]:
    """Every figure of the commit protocols, 2 to 8 participants and 0 to 3 faults."""
    quantities = ("messages", "delays", "forced writes", "write delays")
    for n in range(2, 9):
        for colocated in (False, True):
            for faults in range(4):
                runs: list[tuple[str, bool, Figures, Figures]] = []
                if not faults:
                    for one in (gray_lamport_commit, three_phase_commit):
                        name = one.__name__
                        runs.append((name, False, one(n, colocated), one(n, colocated, True)))
                kept = replicated_commit(n, faults, colocated)
                unasked = replicated_commit(n, faults, colocated, True)
                runs.append(("replicated_commit", False, kept, unasked))
                for faster in (False, True):
                    shape = n, faults, colocated, faster
                    unasked = paxos_commit(*shape, spontaneous=True)
                    runs.append(("paxos_commit", faster, paxos_commit(*shape), unasked))
                for name, faster, run, unasked in runs:
                    key = name, n, faults, colocated, faster
                    for quantity, figure in zip(quantities, run, strict=True):
                        yield (*key, quantity), figure
                    yield (*key, "spontaneous write delays"), unasked[3]


@cache
def rows() -> tuple[CostFigure, ...]:
    return tuple(row for name in COMMIT for row in cost_rows(find(name)))


def key_of(row: CostFigure) -> Key:
    faster = bool(row.settings.get("faster"))
    return row.protocol, row.participants, row.faults, row.colocated, faster, row.quantity


@pytest.mark.nightly
def test_every_cost_of_a_commit_protocol_equals_a_run_by_hand() -> None:
    by_hand = dict(enumerated())
    assert len(rows()) == len(by_hand) == 5 * 2 * 7 * (2 + 3 * 4)
    assert {key_of(row): row.measured for row in rows()} == by_hand
    assert {key_of(row): row.formula for row in rows()} == by_hand


PAPER = {
    # By participants n and faults f; all but one from Gray and Lamport, sections 3 to 5.
    ("gray_lamport_commit", False, False): lambda n, f: (3 * n - 1, 4, n + 1, 3, 2),
    ("gray_lamport_commit", True, False): lambda n, f: (3 * n - 3, 3, n + 1, 3, 2),
    ("replicated_commit", False, False): lambda n, f: (
        3 * n - 1 + 2 * f, 6 if f else 4, n + f + 1, 3, 2,
    ),
    ("replicated_commit", True, False): lambda n, f: (
        3 * n - 3 + 2 * f, 5 if f else 3, n + f + 1, 3, 2,
    ),
    ("paxos_commit", False, False): lambda n, f: (
        (n + 1) * (f + 3) - 4, 5 if f else 4, n + f + 1, 3, 2,
    ),
    ("paxos_commit", True, False): lambda n, f: (
        n * (f + 3) - 3, 4 if f else 3, n + f + 1, 3, 2,
    ),
    ("paxos_commit", False, True): lambda n, f: (n * (2 * f + 3) - 1, 4, n + f + 1, 3, 2),
    ("paxos_commit", True, True): lambda n, f: ((n - 1) * (2 * f + 3), 3, n + f + 1, 3, 2),
}  # fmt: skip


@pytest.mark.parametrize("shape", PAPER, ids=str)
def test_formulas_are_those_of_the_papers_except_in_marked_sizes(
    shape: tuple[str, bool, bool],
) -> None:
    names = ("messages", "delays", "forced writes", "write delays", "spontaneous write delays")
    marked = set()
    for row in rows():
        if key_of(row)[0] != shape[0] or (row.colocated, key_of(row)[4]) != shape[1:]:
            continue
        paper = PAPER[shape](row.participants, row.faults)[names.index(row.quantity)]
        assert row.formula - row.exception == paper
        if row.exception:
            marked.add((row.participants, row.faults, row.quantity))
    # An acceptor on a node without a participant costs messages. With one acceptor for each of two
    # participants, Paxos Commit is as fast as its faster variant.
    alone = {(2, 2, "messages"), (2, 3, "messages"), (3, 3, "messages")}
    if shape == ("paxos_commit", True, False):
        assert marked == alone | {(2, 1, "delays")}
    else:
        assert marked == (alone if shape == ("paxos_commit", True, True) else set())


def figures(protocol: str, **settings: object) -> Figures:
    found = {row.quantity: row.measured for row in size_rows(find(protocol), settings)}
    names = ("messages", "delays", "forced writes", "write delays")
    return tuple(found[name] for name in names)  # type: ignore[return-value]


def test_five_participants_beside_acceptors_take_12_17_and_20_messages() -> None:
    five = {"participants": 5, "colocated": True}
    assert figures("gray_lamport_commit", **five)[0] == 12
    assert figures("paxos_commit", **five, faults=1, faster=False)[0] == 17
    assert figures("paxos_commit", **five, faults=1, faster=True)[0] == 20


@pytest.mark.parametrize(
    ("n", "f", "two", "three", "kept", "paxos", "faster"),
    [
        (2, 1, (5, 4, 3), (9, 6, 6), (7, 6, 4), (8, 5, 4), (9, 4, 4)),
        (3, 1, (8, 4, 4), (14, 6, 8), (10, 6, 5), (12, 5, 5), (14, 4, 5)),
        (5, 1, (14, 4, 6), (24, 6, 12), (16, 6, 7), (20, 5, 7), (24, 4, 7)),
        (5, 2, (14, 4, 6), (24, 6, 12), (18, 6, 8), (26, 5, 8), (34, 4, 8)),
        (10, 1, (29, 4, 11), (49, 6, 22), (31, 6, 12), (40, 5, 12), (49, 4, 12)),
        (10, 2, (29, 4, 11), (49, 6, 22), (33, 6, 13), (51, 5, 13), (69, 4, 13)),
    ],
)
def test_messages_delays_and_writes_of_some_sizes(
    n: int, f: int, two: object, three: object, kept: object, paxos: object, faster: object
) -> None:
    apart = {"participants": n, "colocated": False}
    assert figures("gray_lamport_commit", **apart)[:3] == two
    assert figures("three_phase_commit", **apart)[:3] == three
    assert figures("replicated_commit", **apart, faults=f)[:3] == kept
    assert figures("paxos_commit", **apart, faults=f, faster=False)[:3] == paxos
    assert figures("paxos_commit", **apart, faults=f, faster=True)[:3] == faster


def test_paxos_commit_with_one_acceptor_costs_the_same_as_two_phase_commit() -> None:
    def cells(name: str, faster: bool) -> dict[tuple[int, bool, str], int]:
        return {
            (row.participants, row.colocated, row.quantity): row.measured
            for row in rows()
            if key_of(row)[0] == name and row.faults == 0 and key_of(row)[4] is faster
        }

    two = cells("gray_lamport_commit", False)
    assert len(two) == 7 * 2 * 5
    assert cells("replicated_commit", False) == two
    assert cells("paxos_commit", False) == cells("paxos_commit", True) == two


@pytest.mark.parametrize("colocated", [False, True])
@pytest.mark.parametrize("faults", range(4))
@pytest.mark.parametrize("participants", range(2, 9))
def test_participants_that_join_cost_the_registrars_votes_and_its_write(
    participants: int, faults: int, colocated: bool
) -> None:
    shape = {"participants": participants, "faults": faults, "colocated": colocated}
    assert figures("dynamic_paxos_commit", **shape) == dynamic_paxos_commit(*shape.values())


@pytest.mark.parametrize("acceptors", range(1, 8))
@pytest.mark.parametrize("learners", [1, 2, 5])
def test_paxos_costs_what_the_paper_counts(acceptors: int, learners: int) -> None:
    assert figures("paxos", acceptors=acceptors, learners=learners) == paxos(acceptors, learners)


@pytest.mark.parametrize("replicas", [1, 2, 3, 5, 7])
def test_a_leader_of_multi_paxos_decides_a_value_in_one_round_trip(replicas: int) -> None:
    assert figures("multi_paxos", nodes=replicas) == multi_paxos(replicas)


every_protocol = pytest.mark.parametrize("protocol", all_protocols(), ids=lambda p: p.name)


@pytest.mark.nightly(
    except_for=["paxos", "multi_paxos", "two_phase_commit", "pbft", "signed_generals"]
)
@every_protocol
def test_a_protocol_costs_what_its_formula_says_in_every_size(protocol: Protocol) -> None:
    rows = list(cost_rows(protocol))
    assert [row for row in rows if row.measured != row.formula] == []
    sizes = {tuple(row.settings.items()) for row in rows}
    assert len(sizes) >= min(3, len(SIZES) ** len(inspect.signature(protocol.cost).parameters))


@every_protocol
def test_costs_depend_on_settings_and_count_messages_of_the_protocol(protocol: Protocol) -> None:
    known = set(settings_of(protocol.worlds["main"]))
    assert set(inspect.signature(protocol.cost).parameters) <= known
    assert set(expected(protocol, {}).counted) <= set(protocol.messages)


def made_up(nodes: int, faults: int) -> Cost:
    """until it ends"""
    return Cost(
        messages=2 * (nodes - 1) * faults,
        delays=5 if faults else 4,
        forced_writes=nodes,
        write_delays=1,
    )


def test_formulas_are_read_from_the_code() -> None:
    assert formulas(made_up) == {
        "messages": "2·(nodes - 1)·faults",
        "delays": "5 if faults else 4",
        "forced_writes": "nodes",
        "write_delays": "1",
    }
    assert sentence(made_up) == (
        "until it ends: 2·(nodes - 1)·faults messages, 5 if faults else 4 message delays, "
        "nodes forced writes, 1 write delay"
    )
