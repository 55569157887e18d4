"""What the page shows if the player only presses Play."""

import re
from collections.abc import Callable

import pytest

from quorate.kernel import Header
from quorate.properties.log import Appended, Offered
from quorate.protocols import build_world
from quorate.workbench.playground.autoplay import is_repetition, next_move, play_frame
from quorate.workbench.playground.moves import CrashNode, StartNode
from quorate.workbench.playground.replica_logs import LogRow, SlotStatus, log_table
from quorate.workbench.playground.server import STATIC
from quorate.workbench.playground.session import Session
from quorate.workbench.trace_world import world_of
from support.meta.source import ROOT

WAIT_MAX_MS = 15_000
FIRST_RESULTS = {  # the output that counts as a result, and the most moves until it appears
    "multi_paxos": ("Appended", 30),
    "flooding_consensus": ("Decided", 50),
    "paxos": ("Decided", 25),
    "lease": ("Acquired", 25),
    "command_consensus": ("Decided", 25),
    "interactive_consistency": ("Collected", 100),
    "heartbeat": ("Trusted", 25),
    "master_lease": ("Leading", 25),
    "paxos_commit": ("Decided", 25),
    "abcast_by_sequencer": ("Delivered", 25),
    "read_one_write_all": ("Returned", 25),
    "views": ("Delivered", 25),
    "bayou": ("Wrote", 25),
    "two_phase_commit": ("Decided", 25),
    "three_phase_commit": ("Decided", 25),
    "two_generals": ("Attacks", 25),
    "byzantine_generals": ("Decided", 25),
    "pbft": ("Accepted", 75),
}


def opened(protocol: str) -> Session:
    session = Session(world_of(Header(protocol=protocol, executor="play")))
    for node in session.nodes:
        session.make(StartNode(node.initial.me))
    return session


def play_until(session: Session, is_done: Callable[[], bool]) -> int:
    """Play, and return the number of frames."""
    for frames in range(500):
        if is_done():
            return frames
        play_frame(session)
    pytest.fail("the run makes no progress")


def rows(session: Session) -> list[LogRow]:
    table = log_table(session, session.notation)
    assert table is not None
    return table.rows


def test_each_protocol_of_the_readme_has_a_first_result() -> None:
    readme = (ROOT / "README.md").read_text()
    linked = re.findall(r"^\| *\[.*?\]\(src/quorate/protocols/\w+/(\w+)", readme, re.MULTILINE)
    assert set(linked) == set(FIRST_RESULTS)


@pytest.mark.parametrize("protocol", FIRST_RESULTS)
def test_play_soon_reaches_the_first_result(protocol: str) -> None:
    result, moves_max = FIRST_RESULTS[protocol]
    session = opened(protocol)
    initial = len(session.execution.emitted)  # a commander decides as soon as it starts

    def has_result() -> bool:
        outputs = list(session.execution.emitted)[initial:]
        return any(type(output).__name__ == result for _, output in outputs)

    frames = play_until(session, has_result)
    [frame_ms] = re.findall(r'value="(\d+)" selected', (STATIC / "index.html").read_text())
    assert len(session.moves) - len(session.nodes) <= moves_max
    assert frames * int(frame_ms) <= WAIT_MAX_MS


def test_a_frame_has_the_moves_of_one_instant() -> None:
    session = opened("two_phase_commit")
    play_frame(session)
    assert [session.messages[number].name for number in session.in_flight] == ["Vote"] * 3


def test_only_repeated_events_are_played_faster() -> None:
    session = Session(build_world("multi_paxos", settings={"clients": 0}))
    repetitions = []
    for _ in range(20):
        start = len(session.moves)
        play_frame(session)
        repetitions.append(is_repetition(session, start))
    assert not any(repetitions[:6])  # the election, and the first heartbeat
    assert all(repetitions[-3:])


@pytest.mark.parametrize(
    ("protocol", "statuses"),
    [
        ("multi_paxos", ["empty", "accepted", "decided", "compacted"]),
        ("pbft", ["empty", "accepted", "prepared", "decided", "compacted"]),
    ],
)
def test_a_slot_keeps_its_value_through_each_status(protocol: str, statuses: list[str]) -> None:
    settings = {"truncate": 2} if protocol == "multi_paxos" else {}
    session = Session(build_world(protocol, settings=settings))
    values: dict[str, str] = {}
    while "compacted" not in values and (move := next_move(session)):
        session.make(move)
        cell = rows(session)[1].cells[0]
        values[cell.status.value] = cell.value
    assert list(values) == statuses
    assert values.pop("empty") == ""
    assert set(values.values()) in ({"c1.1"}, {"c2.1"})


def test_the_rows_follow_a_long_log_and_a_new_leader() -> None:
    session = opened("multi_paxos")
    play_until(session, lambda: rows(session)[0].cells[-1].status is not SlotStatus.EMPTY)
    [old] = [row.name for row in rows(session) if row.leads]
    session.make(CrashNode(old))
    crashed = session.lanes[old]
    play_until(session, lambda: rows(session)[crashed].cells[-2].status is SlotStatus.EMPTY)
    assert sorted(row.role for row in rows(session)) == ["down", "follower", "leader"]


def test_a_retried_value_in_two_slots_is_explained() -> None:
    session = opened("multi_paxos")
    play_until(session, lambda: all(row.cells[0].value for row in rows(session)))
    [leader] = [row for row in rows(session) if row.leads]
    session.make(CrashNode(leader.name))
    assert log_table(session, session.notation).note == ""
    play_until(session, lambda: bool(log_table(session, session.notation).note))
    assert log_table(session, session.notation).note.startswith(f"{leader.cells[0].value} fills")


def test_each_client_reaches_a_new_leader_with_its_first_retry() -> None:
    session = Session(build_world("multi_paxos", settings={"nodes": 5}))
    play_until(session, lambda: all(row.cells[0].value for row in rows(session)))
    [leader] = [row for row in rows(session) if row.leads]
    session.make(CrashNode(leader.name))
    play_until(session, lambda: any(row.leads for row in rows(session)))
    elected = len(session.execution.emitted)

    def count(client: str, kind: type) -> int:
        outputs = list(session.execution.emitted)[elected:]
        return sum(role == client and isinstance(output, kind) for role, output in outputs)

    play_until(session, lambda: min(count("c1", Appended), count("c2", Appended)) >= 2)
    for client in ("c1", "c2"):  # each response is followed by the offer of the next value
        assert count(client, Offered) - count(client, Appended) <= 1


def test_blank_slots_are_explained_by_the_snapshot_that_a_replica_has_installed() -> None:
    """The leader is down for 12 slots. The others truncate every 8, so it cannot replay them."""
    session = opened("multi_paxos")
    play_until(session, lambda: all(row.cells[0].value for row in rows(session)))
    [leader] = [row.name for row in rows(session) if row.leads]
    session.make(CrashNode(leader))
    play_until(session, lambda: log_table(session, session.notation).slots[-1] > 13)
    assert "snapshot" not in log_table(session, session.notation).note
    session.make(StartNode(leader))
    row = session.lanes[leader]
    play_until(session, lambda: rows(session)[row].cells[1].status is SlotStatus.COMPACTED)
    assert re.search(f"{leader} .* snapshot", log_table(session, session.notation).note)
