"""Where two-phase commit blocks and three-phase commit disagrees, and Paxos Commit does neither.

First, a single fault: every crash, at every step of every node and after each message that the step
sends; and every message lost, doubled or late. Then the rows with several faults, a lost disk or a
partition.

Source of the rows: Gray and Lamport, TODS 31(1) 2006, section 3.3 and 4; Bernstein, Hadzilacos and
Goodman, 1987, section 7.4 and 7.5; Skeen, SIGMOD 1981.
"""

from collections.abc import Iterator
from typing import Any

import msgspec
import pytest

from quorate.kernel import Actor, Context, World
from quorate.properties.commit import Outcome, ending
from quorate.protocols.commit import three_phase_commit
from quorate.workbench.mutants import build_world, swapped
from quorate.workbench.sim.fault_script import (
    Crash,
    Delivery,
    Fault,
    Moment,
    Partition,
    Pause,
    ScriptedRun,
    run_scripted,
)

TWO, THREE, PAXOS = "gray_lamport_commit", "three_phase_commit", "paxos_commit"
ASKS = "cooperative_termination"
BACK_MS = 8_000
BACK: dict[str, Any] = {"restart_ms": BACK_MS}
LATE_MS = 5_000
UNTIL_MS = 20_000


def run(protocol: str, faults: tuple[Fault, ...] = (), /, **settings: Any) -> ScriptedRun:
    return run_scripted(build_world(protocol, settings=settings), faults, UNTIL_MS)


def settings_of(protocol: str, **more: Any) -> dict[str, Any]:
    apart = {"apart": True} if protocol == PAXOS else {}
    return {"participants": 2, **apart, **more}


def end(protocol: str, *faults: Fault, **settings: Any) -> str:
    """How a run ends, by default with two participants. Paxos Commit has three acceptors, and each
    role on a node of its own."""
    ran = run(protocol, faults, **settings_of(protocol, **settings))
    how = ending(ran.monitor.global_state())
    assert (how == "inconsistent") == bool(ran.monitor.broken)
    return how


def at(node: str, event: str, nth: int = 1) -> Moment:
    return Moment(node=node, event=event, nth=nth)


def down(node: str, event: str, nth: int = 1, **how: Any) -> Crash:
    return Crash(at=at(node, event, nth), **how)


def crashes(
    protocol: str, first: Crash | None = None, nodes: tuple[str, ...] = (), **settings: Any
) -> Iterator[Crash]:
    return crashes_of(build_world(protocol, settings=settings), first, nodes)


def crashes_of(
    world: World, first: Crash | None = None, nodes: tuple[str, ...] = ()
) -> Iterator[Crash]:
    """Every crash of some or all nodes, at each step: before it, after each of its sends, and after
    it. The run has no other fault, or only the `first`."""
    steps = run_scripted(world, (), UNTIL_MS).steps
    if first is not None:
        before = [moment for moment, _ in steps].index(first.at)
        steps = run_scripted(world, (first,), UNTIL_MS).steps[before:]
    for moment, sends in steps:
        if (nodes and moment.node not in nodes) or (first and moment == first.at):
            continue
        if moment.event != "start":
            yield Crash(at=moment, before=True)
        yield from (Crash(at=moment, sent=sent) for sent in range(sends))
        yield Crash(at=moment)


# Every single crash.


@pytest.mark.parametrize("participants", [1, 2, 4])
def test_2pc_blocks_only_if_the_coordinator_stops_before_telling_all(
    participants: int,
) -> None:
    told = Crash(at=at("tm", "commit"))
    for crash in crashes(TWO, participants=participants):
        how = end(TWO, crash, participants=participants)
        if crash.at.node == "tm" and crash != told:
            assert how == "waits", crash
            back = msgspec.structs.replace(crash, restart_ms=BACK_MS)
            decided = crash.at.event == "commit" and not crash.before
            after = "commits" if decided else "aborts"
            assert end(TWO, back, participants=participants) == after, crash
        else:
            assert how in ("commits", "aborts"), crash


@pytest.mark.parametrize("participants", [1, 2, 3])
def test_a_participant_that_asks_the_others_blocks_only_if_all_are_uncertain(
    participants: int,
) -> None:
    # Asking helps if one of them has not voted, and so aborts, or knows the outcome.
    for crash in crashes(ASKS, participants=participants):
        ran = run(ASKS, (crash,), participants=participants)
        all_voted = len([m for m in ran.messages if m.message == "Prepared"]) == participants
        told = any(m.message in ("Commit", "Abort") for m in ran.messages)
        blocked = ending(ran.monitor.global_state()) == "waits"
        assert blocked == (crash.at.node == "tm" and all_voted and not told), crash


@pytest.mark.parametrize("protocol", [THREE, PAXOS])
@pytest.mark.parametrize("participants", [1, 2, 3, 5])
def test_3pc_and_paxos_commit_block_nowhere(protocol: str, participants: int) -> None:
    settings = settings_of(protocol, participants=participants)
    ends = {end(protocol, crash, **settings) for crash in crashes(protocol, **settings)}
    assert ends == {"commits", "aborts"}


@pytest.mark.nightly
def test_3pc_survives_every_two_crashes_of_a_run_with_timely_messages() -> None:
    settings = {"participants": 3}
    for one in crashes(THREE, **settings):
        for two in crashes(THREE, one, **settings):
            assert end(THREE, one, two, **settings) in ("commits", "aborts"), (one, two)


@pytest.mark.nightly
@pytest.mark.parametrize("restart_ms", [pytest.param(1, marks=pytest.mark.nightly), LATE_MS])
def test_3pc_survives_every_two_crashes_of_nodes_that_come_back(restart_ms: int) -> None:
    # With as many crashes as participants, this includes a total failure.
    for one in crashes(THREE, participants=2):
        first = msgspec.structs.replace(one, restart_ms=restart_ms)
        for other in crashes(THREE, first, participants=2):
            for two in (other, msgspec.structs.replace(other, restart_ms=BACK_MS)):
                alone = two.restart_ms is None and {one.at.node, two.at.node} == {"rm1", "rm2"}
                ends = ("commits", "aborts", "waits") if alone else ("commits", "aborts")
                assert end(THREE, first, two) in ends, (first, two)


class CommitsUnacknowledged(three_phase_commit.Coordinator):
    def on_timer(self, ctx: Context, timer: str) -> None:
        three_phase_commit.Coordinator.on_timer(self, ctx, timer)
        if timer == "commit":
            self.decide(ctx, Outcome.COMMITTED)


class FinishesUnacknowledged(three_phase_commit.Participant):
    def conclude(self, ctx: Context) -> None:
        three_phase_commit.Participant.conclude(self, ctx)
        if self.unacknowledged and self.outcome is None:
            self.finish(ctx, Outcome.COMMITTED)


@pytest.mark.parametrize("without", [CommitsUnacknowledged, FinishesUnacknowledged])
def test_3pc_survives_every_two_crashes_without_acknowledgements(without: type[Actor]) -> None:
    # If no node restarts, all messages arrive before another node takes over, so acknowledgements
    # are not needed. Without the phase itself, one crash is enough.
    world = swapped(three_phase_commit.world(2), without)
    for one in crashes_of(world):
        for two in crashes_of(world, one):
            ran = run_scripted(world, (one, two), UNTIL_MS)
            assert ending(ran.monitor.global_state()) in ("commits", "aborts"), (one, two)
    mutant = build_world(THREE, mutant="skips_precommit", settings={"participants": 2})
    crash = down("tm", "commit", sent=0)
    assert ending(run_scripted(mutant, [crash], UNTIL_MS).monitor.global_state()) == "inconsistent"


@pytest.mark.nightly("2")
@pytest.mark.parametrize("faults", [1, 2])
def test_paxos_commit_survives_its_leader_and_any_acceptors_that_it_tolerates(faults: int) -> None:
    settings = settings_of(PAXOS, faults=faults)
    used = tuple(f"a{i}" for i in range(1, faults + 2))
    for one in crashes(PAXOS, nodes=("l1",) if faults == 1 else used, **settings):
        for two in crashes(PAXOS, one, nodes=used, **settings):
            assert end(PAXOS, one, two, **settings) in ("commits", "aborts"), (one, two)


# Rows of crashes: what fails, and how the run ends. If a node waits, the second word is how it ends
# when all failed nodes restart later.

ROWS: dict[str, dict[str, list[tuple[str, tuple[Fault, ...], dict[str, Any]]]]] = {}


def row(what: str, protocol: str, ends: str, *faults: Fault, **settings: Any) -> None:
    ROWS.setdefault(what, {}).setdefault(protocol, []).append((ends, faults, settings))


ROW = "1 a participant, before it writes that it is prepared"
for back in (None, 100, LATE_MS):
    row(ROW, TWO, "aborts", down("rm2", "Prepare", before=True, restart_ms=back))
    row(ROW, PAXOS, "aborts", down("rm2", "Prepare", before=True, restart_ms=back))
    row(ROW, THREE, "aborts", down("rm2", "Prepare", before=True, restart_ms=back))

ROW = "2 a participant, after it writes that it is prepared, before it says so"
for back, ends in ((None, "aborts"), (LATE_MS, "aborts"), (100, "commits")):  # 100: in time
    row(ROW, TWO, ends, down("rm2", "Prepare", sent=0, restart_ms=back))
    row(ROW, PAXOS, "aborts", down("rm2", "Prepare", sent=0, restart_ms=back))
    row(ROW, THREE, "aborts", down("rm2", "Prepare", sent=0, restart_ms=back))
row(ROW, PAXOS, "commits", down("rm2", "Prepare", sent=1, restart_ms=None))  # one acceptor knows

ROW = "3 a participant, between its vote and the outcome"
for back in (None, 100, LATE_MS):
    row(ROW, TWO, "commits", down("rm2", "Prepare", restart_ms=back))
    row(ROW, PAXOS, "commits", down("rm2", "Prepare", restart_ms=back))
    row(ROW, THREE, "commits", down("rm2", "Prepare", restart_ms=back))

ROW = "4 a participant, while it commits"
for back in (None, 100, LATE_MS):
    for before in (True, False):
        row(ROW, TWO, "commits", down("rm2", "Commit", before=before, restart_ms=back))
        row(ROW, PAXOS, "commits", down("rm2", "Commit", before=before, restart_ms=back))
        row(ROW, THREE, "commits", down("rm2", "Commit", before=before, restart_ms=back))

ROW = "5 the coordinator, before it asks anybody to prepare"
row(ROW, TWO, "waits aborts", down("tm", "Prepared", before=True))
row(ROW, THREE, "aborts", down("tm", "Prepared", before=True))
row(ROW, PAXOS, "commits", down("l1", "Inquire", before=True))  # another leader asks them

ROW = "6 the coordinator, with some of the votes"
row(ROW, TWO, "waits aborts", down("tm", "Prepared", 2), participants=3)
row(ROW, THREE, "aborts", down("tm", "Prepared", 2), participants=3)
row(ROW, PAXOS, "commits", down("l1", "Inquire", sent=1), participants=3)
row(
    ROW,
    PAXOS,
    "aborts",
    down("l1", "Inquire", sent=1),
    down("rm3", "Prepare", before=True),
    participants=3,
)

ROW = "7 the coordinator, with all of the votes, before it writes its decision"
row(ROW, TWO, "waits aborts", down("tm", "Prepared", 2))
row(ROW, THREE, "aborts", down("tm", "Prepared", 2))
row(ROW, PAXOS, "commits", down("l1", "Accepted", 1, before=True))
row(ROW, PAXOS, "commits", down("l1", "Accepted", 2, before=True))

ROW = "8 the coordinator, after it writes its decision, before it tells anybody"
row(ROW, TWO, "waits commits", down("tm", "commit", sent=0))
row(ROW, THREE, "aborts", down("tm", "commit", sent=0))
row(ROW, THREE, "commits", down("tm", "Ack", 2, sent=0))
row(ROW, PAXOS, "commits", down("l1", "Accepted", 2, sent=0))

ROW = "9 the coordinator, after it has told one participant"
row(ROW, TWO, "waits commits", down("tm", "commit", sent=1))
row(ROW, ASKS, "commits", down("tm", "commit", sent=1))  # the other one asks it
row(ROW, THREE, "commits", down("tm", "Ack", 2, sent=1))
row(ROW, PAXOS, "commits", down("l1", "Accepted", 2, sent=1))

ROW = "10 the coordinator, and the one participant that it has told"
row(ROW, TWO, "waits commits", down("tm", "commit", sent=1), down("rm1", "Commit"))
row(ROW, ASKS, "waits commits", down("tm", "commit", sent=1), down("rm1", "Commit"))
row(ROW, ASKS, "commits", down("tm", "commit", sent=1), down("rm1", "Commit", **BACK))
row(ROW, TWO, "waits commits", down("tm", "commit", sent=1), down("rm1", "Commit", **BACK))
row(ROW, THREE, "commits", down("tm", "Ack", 2, sent=1), down("rm1", "Commit"))
row(ROW, PAXOS, "commits", down("l1", "Accepted", 2, sent=1), down("rm1", "Commit"))

ROW = "11 the coordinator, and its disk"
LOST: dict[str, Any] = {"restart_ms": 100, "loses_disk": True}
row(ROW, TWO, "inconsistent", down("tm", "commit", sent=1, **LOST))
row(ROW, THREE, "commits", down("tm", "Ack", 2, sent=1))  # permanently
row(ROW, THREE, "inconsistent", down("tm", "Ack", 2, sent=1, **LOST))
row(ROW, PAXOS, "commits", down("l1", "Accepted", 2, sent=1, **LOST))
row(ROW, PAXOS, "commits", down("n1", "Accepted", 1, sent=1), apart=False)  # and an acceptor's

ROW = "12 the coordinator, after it has told one participant that it will commit"
row(ROW, THREE, "commits", down("tm", "commit", sent=1))
row(ROW, THREE, "commits", down("tm", "commit", sent=1), participants=3)
row(ROW, THREE, "commits", down("tm", "commit", sent=2), participants=3)

ROW = "13 everybody"
VOTED = (down("rm1", "prepare"), down("rm2", "Prepare"), down("tm", "Prepared", 2))
KNOWS = (down("rm1", "PreCommit"), down("rm2", "PreCommit"), down("tm", "Ack", 2, sent=0))
SOME_KNOW = (down("tm", "commit", sent=1), down("rm1", "PreCommit"), down("rm2", "suspect"))
for faults, ends in ((VOTED, "aborts"), (KNOWS, "commits"), (SOME_KNOW, "commits")):
    participants = [fault for fault in faults if fault.at.node != "tm"]
    for last in participants:  # restarted nodes wait for the last participant, but not for tm
        back = (msgspec.structs.replace(one, **BACK) for one in participants if one is not last)
        tm = [fault for fault in faults if fault.at.node == "tm"]
        row(ROW, THREE, f"waits {ends}", *tm, last, *back)
    row(ROW, THREE, ends, *tm, *(msgspec.structs.replace(one, **BACK) for one in participants))
row(
    ROW,
    PAXOS,
    "commits",
    *(down(name, "prepare" if name == "rm1" else "Prepare", **BACK) for name in ("rm1", "rm2")),
    *(down(name, "Vote", 2, sent=0, **BACK) for name in ("a1", "a2")),
    down("a3", "start", **BACK),
    down("l1", "Inquire", **BACK),
    down("l2", "start", **BACK),
)

ROW = "14 as many acceptors as it tolerates"
for event, nth in (("start", 1), ("Vote", 1), ("Vote", 2)):
    for name in ("a1", "a2"):
        row(ROW, PAXOS, "commits", down(name, event, nth))
for name in ("a1", "a2"):
    row(ROW, PAXOS, "commits", down(name, "Vote", 2, sent=0))
row(ROW, PAXOS, "commits", down("a3", "start"))

ROW = "15 one acceptor more than it tolerates"
for how, after in (({"before": True}, "aborts"), ({"sent": 0}, "commits")):
    both = (down("a1", "Vote", 2, **how), down("a2", "Vote", 2, **how))
    row(ROW, PAXOS, f"waits {after}", *both)

ROW = "16 an acceptor, and its disk"
AMNESIA = (
    down("l1", "Accepted", 2, sent=1),  # rm1 commits
    Delivery(arrives_ms=(), to="a1", message="Lead"),  # a1 is too slow for the next ballot
)
row(ROW, PAXOS, "inconsistent", *AMNESIA, down("a2", "Vote", 2, **LOST))
row(ROW, PAXOS, "commits", *AMNESIA, down("a2", "Vote", 2, restart_ms=100))
row(ROW, PAXOS, "waits commits", *AMNESIA, down("a2", "Vote", 2))  # its log refuses it

ROW = "17 an acceptor, after it writes its votes, before it says so"
for name in ("a1", "a2"):
    row(ROW, PAXOS, "commits", down(name, "Vote", 2, sent=0, restart_ms=100))

ROW = "18 nobody, but the coordinator is taken to have failed: two lead"
# In two-phase commit, no other node can take over, so all wait. A second coordinator with its own
# log would be like the one that has lost its disk, in row 11.
row(ROW, TWO, "commits", Delivery(arrives_ms=(LATE_MS,), message="Commit"))
SLOW = Delivery(arrives_ms=(LATE_MS,), message="PreCommit", in_order=True)
row(ROW, THREE, "aborts", SLOW)  # it commits only if a participant has acknowledged
row(ROW, THREE, "inconsistent", msgspec.structs.replace(SLOW, to="rm1"), asks=False)
UNHEARD = (Delivery(arrives_ms=(), message="Accepted", src=name, nth=1) for name in ("a1", "a2"))
row(ROW, PAXOS, "commits", *UNHEARD)

ROW = "19 nobody, but a coordinator is paused until another has ended the transaction"
row(ROW, TWO, "commits", Pause(at=at("tm", "Prepared", 2), pause_ms=LATE_MS))  # they wait
row(ROW, THREE, "aborts", Pause(at=at("tm", "Prepared", 2), pause_ms=LATE_MS))
row(
    ROW,
    THREE,
    "inconsistent",
    Delivery(arrives_ms=(), message="PreCommit", to="rm2"),
    *(Pause(at=at(*one), pause_ms=LATE_MS) for one in (("tm", "Ack"), ("rm1", "PreCommit"))),
)
OLD = (Pause(at=at("l1", "lead"), pause_ms=LATE_MS), down("rm2", "Prepare", before=True))
row(ROW, PAXOS, "aborts", *OLD)

# Rows of network faults. If a node waits, the second word is how it ends after the network heals.

RM3 = frozenset({"rm3"})
ALONE = Partition(side=frozenset({"rm1"}), since_ms=3)

ROW = "a Prepare that comes after the Abort"
SLOW = Delivery(
    arrives_ms=(900,), message="Prepare", to="rm2"
)  # but before it has aborted by itself
FIRST = Delivery(arrives_ms=(), message="Abort", to="rm2", nth=1)
for protocol in (TWO, THREE, PAXOS):
    row(ROW, protocol, "aborts", SLOW)
    row(ROW, protocol, "aborts", SLOW, FIRST)

ROW = "a PreCommit that is late, if links keep the order"
for to in ("rm1", "rm2"):
    late = Delivery(arrives_ms=(LATE_MS,), message="PreCommit", to=to, in_order=True)
    row(ROW, THREE, "inconsistent", late, asks=False)
    row(ROW, THREE, "commits", late)
    for silent in (Delivery(arrives_ms=(LATE_MS,), message=kind) for kind in ("StateReq", "State")):
        row(ROW, THREE, "inconsistent", late, silent)

ROW = "a partition, the coordinator with a majority"
for side in (RM3, frozenset({"tm", "rm1", "rm2"})):
    row(ROW, TWO, "waits commits", Partition(side=side, since_ms=3), participants=3)
    row(ROW, THREE, "inconsistent", Partition(side=side, since_ms=3), participants=3)
row(ROW, PAXOS, "waits commits", Partition(side=RM3, since_ms=3), participants=3)
row(ROW, THREE, "inconsistent", ALONE)  # one participant, when PreCommit is on its way

ROW = "a partition, the coordinator with a minority"
row(ROW, TWO, "waits aborts", Partition(side=frozenset({"tm"}), since_ms=2))
row(ROW, TWO, "waits commits", Partition(side=frozenset({"tm"}), since_ms=3))
row(
    ROW, THREE, "inconsistent", Partition(side=frozenset({"tm", "rm1"}), since_ms=3), participants=3
)
FEW = frozenset({"l1", "a1", "rm1"})
row(ROW, PAXOS, "waits commits", Partition(side=FEW, since_ms=3))

ROW = "a partition that leaves no majority"
ALONE_2 = Partition(side=frozenset({"rm2"}), since_ms=3)
ISLANDS = [Partition(side=frozenset({name}), since_ms=3) for name in ("tm", "rm1", "rm2")]
row(ROW, TWO, "waits commits", *ISLANDS)
row(ROW, THREE, "aborts", *ISLANDS)  # no PreCommit arrives, and so none is acknowledged
ALL_BUT_ONE_KNOW = (Partition(side=frozenset({"tm"}), since_ms=5), ALONE_2)
row(ROW, THREE, "inconsistent", *ALL_BUT_ONE_KNOW)
APART = (Partition(side=frozenset({name}), since_ms=1) for name in ("a1", "a2", "a3"))
row(ROW, PAXOS, "waits aborts", *APART)

ROW = "a link that carries in one direction only"
row(ROW, TWO, "aborts", Partition(side=frozenset({"rm2"}), one_way=True))
row(ROW, TWO, "waits commits", Partition(side=frozenset({"tm"}), one_way=True, since_ms=3))
row(ROW, THREE, "aborts", Partition(side=frozenset({"tm"}), one_way=True, since_ms=3))
row(ROW, THREE, "inconsistent", Partition(side=frozenset({"tm", "rm2"}), one_way=True, since_ms=3))
row(ROW, PAXOS, "commits", Partition(side=frozenset({"l1"}), one_way=True, since_ms=2))
row(ROW, PAXOS, "commits", Partition(side=frozenset({"a1"}), one_way=True))

LATER: dict[str, Any] = {"restart_ms": 10_000}  # after the nodes that returned earlier have ended
ALONE_KNOWS = (
    down("tm", "Ack", 2, sent=0, **LATER),  # it has committed
    down("rm1", "PreCommit", **BACK),
    down("rm2", "PreCommit", **BACK),
)


def test_3pc_needs_precommit_on_disk_to_survive_a_total_failure() -> None:
    forgetful = build_world(THREE, mutant="forgets_precommit")
    for world, how in ((three_phase_commit.small(), "commits"), (forgetful, "inconsistent")):
        assert ending(run_scripted(world, ALONE_KNOWS, UNTIL_MS).monitor.global_state()) == how


class ForgetsConclusion(three_phase_commit.Participant):
    concluded: Outcome | None = None


class TakesPart(three_phase_commit.Participant):
    def on_state_req(self, ctx: Context, src: str, m: three_phase_commit.StateReq) -> None:
        ctx.send(src, three_phase_commit.State(self.status))


# tm stops after telling rm1, which stops too. rm2 aborts, and stops before it tells anybody.
ONE_KNOWS = (down("tm", "commit", sent=1), down("rm1", "PreCommit", restart_ms=LATE_MS))
GUARDS: list[tuple[type[Actor], int, tuple[Fault, ...]]] = [
    (ForgetsConclusion, 2, (*ONE_KNOWS, down("rm2", "collect", sent=0, **BACK))),
    (TakesPart, 3, (*ONE_KNOWS, down("rm2", "collect", sent=0))),
]


@pytest.mark.parametrize(("without", "participants", "faults"), GUARDS)
def test_3pc_is_inconsistent_if_restarted_nodes_take_part_or_forget(
    without: type[Actor], participants: int, faults: tuple[Fault, ...]
) -> None:
    world = three_phase_commit.world(participants)
    for one, how in ((world, "aborts"), (swapped(world, without), "inconsistent")):
        assert ending(run_scripted(one, faults, UNTIL_MS).monitor.global_state()) == how


CELLS = [(what, protocol) for what, cells in ROWS.items() for protocol in cells]


@pytest.mark.parametrize(("what", "protocol"), CELLS, ids=lambda text: text.replace(" ", "_"))
def test_each_row_ends_as_the_papers_say(what: str, protocol: str) -> None:
    for ends, faults, settings in ROWS[what][protocol]:
        first, _, after = ends.partition(" ")
        assert end(protocol, *faults, **settings) == first, faults
        if after:
            assert end(protocol, *map(repaired, faults), **settings) == after, faults


def repaired(fault: Fault) -> Fault:
    """The same fault, but temporary."""
    if isinstance(fault, Crash):
        return msgspec.structs.replace(fault, **BACK)
    if isinstance(fault, Partition):
        return msgspec.structs.replace(fault, until_ms=BACK_MS)
    return fault


# Every single message.


@pytest.mark.parametrize("protocol", [TWO, THREE, PAXOS])
@pytest.mark.parametrize("arrives_ms", [(), (LATE_MS,), (1, 1), (1, LATE_MS)])
def test_no_single_lost_doubled_or_late_message_does_harm(
    protocol: str, arrives_ms: tuple[int, ...]
) -> None:
    missing = 1 not in arrives_ms
    for message in run(protocol, **settings_of(protocol)).messages:
        fate = msgspec.structs.replace(message, arrives_ms=arrives_ms)
        # Three-phase commit repeats no message: a node that is not heard in time has not voted.
        lapses = protocol == THREE and missing and message.message in ("Prepare", "Prepared")
        assert end(protocol, fate) == ("aborts" if lapses else "commits"), fate


@pytest.mark.parametrize("asks", [True, False])
def test_3pc_breaks_by_one_late_message_or_by_two_with_inquiries(asks: bool) -> None:
    """Finds all sets of late messages that break it, on links that keep the order, like TCP."""
    world = build_world(THREE, settings={"participants": 2, "asks": asks})
    broken: set[frozenset[str]] = set()

    def delay(faults: tuple[Delivery, ...], first: int, more: int) -> None:
        ran = run_scripted(world, faults, UNTIL_MS)
        if ending(ran.monitor.global_state()) == "inconsistent":
            broken.add(frozenset(f"{fate.message} {fate.src} {fate.to}" for fate in faults))
        elif more:
            for index, fate in enumerate(ran.messages[first:], first + 1):
                late = msgspec.structs.replace(fate, arrives_ms=(LATE_MS,), in_order=True)
                delay((*faults, late), index, more - 1)

    delay((), 0, 2)
    one, two = "PreCommit tm rm1", "PreCommit tm rm2"
    assert broken == (
        {
            *(frozenset({one, other}) for other in ("StateReq rm1 rm2", "State rm2 rm1")),
            *(frozenset({two, other}) for other in ("StateReq rm2 rm1", "State rm1 rm2")),
        }
        if asks
        else {frozenset({one}), frozenset({two})}
    )
