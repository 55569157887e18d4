"""PBFT, rule by rule: replacing a primary. Castro and Liskov, TOCS 20(4) 2002, section 4.5."""

from collections import Counter
from typing import Any

import msgspec
import pytest

from protocols.byzantine.pbft.test_pbft import (
    NODES,
    PA,
    A,
    B,
    cast,
    committed,
    ordered,
    prepared,
    sends,
)
from quorate.kernel import Authenticated, Ignore, NodeId, Send, Signed
from quorate.properties.replication import Committed, Performed
from quorate.protocols.byzantine.pbft.messages import (
    Checkpoint,
    Commit,
    NewView,
    Prepare,
    PrePrepare,
    Request,
    Status,
    ViewChange,
    ViewChangeAck,
    ViewChangeBody,
    ViewStart,
)
from quorate.protocols.byzantine.pbft.state import NULL, Snapshot, Vote, batch_digest, digest
from support.protocols.manual_network import Cast

GENESIS = (0, digest(Snapshot()))


def leaving(
    node: NodeId, view: int = 1, to: tuple[NodeId, ...] = NODES, signed: bool = False, **more: Any
) -> ViewChange:
    """The view change of a replica that knows only what is given."""
    past = msgspec.structs.replace(ViewChangeBody(view, 0, (GENESIS,), (), ()), **more)
    return ViewChange(Signed(node, past) if signed else Authenticated(node, past, to))


def knowing(node: NodeId, text: bytes, at: int = 0, view: int = 1, **more: Any) -> ViewChange:
    """The view change of a replica that has prepared a digest as number 1."""
    votes = ((1, Vote(at, text)),)
    return leaving(node, view, prepared=votes, pre_prepared=votes, **more)


def ack(m: ViewChange) -> ViewChangeAck:
    return ViewChangeAck(m.sealed.content.view, m.sealed.author, digest(m.sealed.content))


def past_of(table: Cast, node: NodeId) -> ViewChangeBody:
    past = table.actors[node].leaving.sealed.content
    assert isinstance(past, ViewChangeBody)
    return past


def begun(choice: ViewStart, *votes: ViewChange, view: int = 1) -> NewView:
    return NewView(view, votes, choice)


START = ViewStart(*GENESIS)
THREE = tuple(leaving(node) for node in ("r2", "r3", "r4"))


# Leaving a view.


def test_after_a_timeout_a_replica_reports_its_prepared_requests() -> None:
    table = prepared("r3")
    table.say("r1", "r2", ordered(B, seq=2))
    effects = table.ring("r2", "view")
    vote = Vote(0, PA)
    votes = ((1, vote),)
    said = ViewChange(
        Authenticated(
            "r2",
            ViewChangeBody(1, 0, (GENESIS,), votes, (*votes, (2, Vote(0, batch_digest((B,)))))),
            NODES,
        )
    )
    assert sends(effects) == [Send(node, said) for node in ("r1", "r3", "r4")]


def test_a_view_change_has_only_what_follows_the_stable_checkpoint() -> None:
    table = committed(A, B)
    assert not table.timers.keys() & {(node, "view") for node in NODES}
    table.say("c3", "r2", Request(Authenticated("c3", A.content, NODES)))
    for node in ("r3", "r4"):
        table.say(node, "r2", leaving(node))
    past = past_of(table, "r2")
    assert past == ViewChangeBody(1, 2, ((2, digest(table.actors["r2"].state)),), (), ())


def test_a_replica_that_left_a_view_no_longer_votes_in_it() -> None:
    table = prepared()
    table.ring("r2", "view")
    assert table.say("r1", "r2", ordered(B, seq=2)) == (
        Ignore("not from the primary of this view"),
    )
    assert sends(table.say("r3", "r2", Prepare(0, 1, PA))) == []
    assert not table.actors["r2"].prepared
    again = table.actors["r2"].leaving
    table.restart("r2")
    assert sends(table.say("r1", "r2", ordered(B, seq=2))) == []
    assert table.actors["r2"].leaving == again


def test_a_view_change_is_repeated_unchanged_even_after_a_crash() -> None:
    table = prepared("r3")
    said = sends(table.ring("r2", "view"))
    table.say("r3", "r2", Checkpoint(2, b"x"))
    table.restart("r2")
    assert [each for each in sends(table.ring("r2", "status")) if type(each.msg) is ViewChange] == (
        said
    )


def test_a_replica_follows_f_plus_1_others_to_the_lowest_of_their_views() -> None:
    table = cast()
    table.say("r3", "r2", leaving("r3", 1_000_000))
    assert table.actors["r2"].view == 0
    table.say("r4", "r2", leaving("r4", 3))
    assert (table.actors["r2"].view, past_of(table, "r2").view) == (3, 3)


def test_f_replicas_cannot_make_others_leave_a_view() -> None:
    table = committed(A)
    for view in range(1, 50):
        for node in ("r1", "r2", "r3"):
            table.say("r4", node, leaving("r4", view))
    assert {table.actors[node].view for node in ("r1", "r2", "r3")} == {0}
    assert all(len(table.actors[node].view_changes.latest) == 1 for node in ("r1", "r2", "r3"))


def test_the_next_primary_gets_a_timeout_that_doubles_each_time() -> None:
    table = prepared()
    table.ring("r2", "view")
    assert ("r2", "view") not in table.timers
    table.say("r3", "r2", leaving("r3"))
    assert ("r2", "view") not in table.timers
    table.say("r4", "r2", leaving("r4"))
    assert table.timers["r2", "view"] == (1_000, 1_000)
    table.ring("r2", "view")
    for node in ("r3", "r4"):
        table.say(node, "r2", leaving(node, 2))
    assert table.timers["r2", "view"] == (2_000, 2_000)


def test_a_replica_in_a_later_view_counts_as_having_left() -> None:
    table = prepared()
    table.ring("r2", "view")
    table.say("r3", "r2", leaving("r3", 2))
    table.say("r4", "r2", leaving("r4", 1))
    assert ("r2", "view") in table.timers


def test_a_view_is_skipped_if_its_primary_has_left_it() -> None:
    table = prepared()
    table.say("r2", "r3", leaving("r2", 1_000_000))
    assert table.actors["r3"].view == 0
    table.say("r4", "r3", leaving("r4", 1))
    assert (table.actors["r3"].view, past_of(table, "r3").view) == (2, 2)


@pytest.mark.parametrize(
    ("m", "ignored"),
    [
        (leaving("r4"), Ignore("not from a replica")),
        (leaving("r3", to=("r1", "r4")), Ignore("not from a replica")),
        (leaving("r3", stable=-1), Ignore("no correct replica would send this")),
        (knowing("r3", PA, at=1), Ignore("no correct replica would send this")),
    ],
)
def test_an_impossible_view_change_is_ignored(m: ViewChange, ignored: Ignore) -> None:
    assert cast().say("r3", "r2", m) == (ignored,)


def test_only_the_first_view_change_of_a_replica_counts() -> None:
    table = cast()
    table.say("r3", "r2", leaving("r3", 5))
    for other in (leaving("r3", 4), knowing("r3", PA, view=5)):
        effects = table.say("r3", "r2", other)
        assert effects == (Ignore("already has a view change to this view or a later one"),)


# Acknowledgements: perhaps only the new primary can verify a MAC.


def test_a_view_change_is_acknowledged_to_the_new_primary() -> None:
    m = leaving("r3")
    assert sends(cast().say("r3", "r4", m)) == [Send("r2", ack(m))]
    assert sends(cast().say("r2", "r4", leaving("r2"))) == []
    signed = leaving("r3", signed=True)
    assert sends(cast(signed=True).say("r3", "r4", signed)) == []


def new_views(table: Cast) -> list[NewView]:
    return [m for _, to, m in table.sent if type(m) is NewView and to == "r1"]


def test_the_new_primary_waits_for_acknowledgements_of_a_quorum() -> None:
    table = prepared()
    table.ring("r2", "view")
    for node in ("r3", "r4"):
        table.say(node, "r2", leaving(node))
    table.say("r4", "r2", ack(leaving("r3")))
    table.say("r1", "r2", ViewChangeAck(1, "r4", b"another"))
    assert new_views(table) == []
    table.say("r3", "r2", ack(leaving("r4")))
    assert len(new_views(table)) == 1


def test_with_signatures_the_new_primary_need_not_wait() -> None:
    table = cast(signed=True)
    for node in ("r3", "r4"):
        table.say(node, "r2", leaving(node, signed=True))
    assert [m.view_start for m in new_views(table)] == [START]


@pytest.mark.parametrize(
    ("src", "m", "ignored"),
    [
        ("c1", ack(leaving("r3")), Ignore("not a replica")),
        ("r4", ViewChangeAck(1, "c1", b""), Ignore("not a replica")),
        ("r3", ViewChangeAck(1, "r4", b"x"), Ignore("already acknowledged")),
    ],
)
def test_an_acknowledgement_counts_once_and_not_for_its_sender(
    src: NodeId, m: ViewChangeAck, ignored: Ignore
) -> None:
    table = cast()
    table.say("r3", "r2", ViewChangeAck(2, "r4", b"x"))
    assert table.say(src, "r2", m) == (ignored,)


# The new view.


def test_a_backup_enters_a_view_with_the_right_beginning() -> None:
    votes = (knowing("r1", PA), *THREE[1:], knowing("r2", PA))
    table = cast()
    effects = table.say("r2", "r3", begun(ViewStart(*GENESIS, (PA,)), *votes))
    assert (table.actors["r3"].view, table.actors["r3"].leaving) == (1, None)
    assert [m for m in sends(effects) if type(m.msg) is Prepare] == [
        Send(node, Prepare(1, 1, PA)) for node in ("r1", "r2", "r4")
    ]


FOUR_PREPARED = (knowing("r1", PA), knowing("r2", PA), leaving("r3"), leaving("r4"))


@pytest.mark.parametrize(
    ("m", "ignored"),
    [
        (
            begun(START, *FOUR_PREPARED),
            Ignore("not the state that the view must begin with"),
        ),  # A is left out
        (
            begun(ViewStart(*GENESIS, (b"x",)), *FOUR_PREPARED),
            Ignore("not the state that the view must begin with"),
        ),
        (
            begun(ViewStart(5, b"x", (PA,)), *FOUR_PREPARED),
            Ignore("not the state that the view must begin with"),
        ),
        (
            begun(START, *THREE[:2]),
            Ignore("not the state that the view must begin with"),
        ),  # two are no quorum
        (begun(START, *THREE[:2], THREE[0]), Ignore("not the state that the view must begin with")),
        (
            begun(START, *THREE[:2], leaving("c1")),
            Ignore("larger than a correct node would send"),
        ),
        (
            begun(START, *THREE[:2], leaving("r4", 5)),
            Ignore("not the state that the view must begin with"),
        ),
        (
            begun(START, *THREE[:2], leaving("r4", stable=-1)),
            Ignore("not the state that the view must begin with"),
        ),
        (
            begun(START, *THREE, view=2),
            Ignore("not a later view, or not from its primary"),
        ),  # r2 is not its primary
        (NewView(0, THREE, START), Ignore("not a later view, or not from its primary")),
    ],
)
def test_a_backup_rejects_a_view_with_a_wrong_beginning(m: NewView, ignored: Ignore) -> None:
    table = cast()
    assert table.say("r2", "r3", m) == (ignored,)
    assert table.actors["r3"].view == 0


def test_a_backup_enters_no_earlier_view_and_none_twice() -> None:
    table = cast()
    m = begun(START, *THREE)
    table.say("r2", "r3", m)
    assert table.say("r2", "r3", m) == (Ignore("not a later view, or not from its primary"),)
    for node in ("r1", "r4"):
        table.say(node, "r3", leaving(node, 2))
    assert table.say("r2", "r3", m) == (Ignore("not a later view, or not from its primary"),)


def test_a_view_change_with_a_bad_mac_is_accepted_if_f_others_confirm_it() -> None:
    unsure = leaving("r1", to=("r2", "r4"))
    table = cast()
    m = begun(START, unsure, *THREE[:2])
    table.say("r2", "r3", m)
    assert table.actors["r3"].view == 0
    table.say("r1", "r3", ack(leaving("r1", prepared=((1, Vote(0, PA)),))))
    assert table.actors["r3"].view == 0
    table.say("r4", "r3", ack(unsure))
    assert (table.actors["r3"].view, table.actors["r3"].leaving) == (1, None)


def test_a_waiting_replica_is_sent_the_new_view() -> None:
    table = cast(clients=1)
    table.post.clear()
    for node in ("r1", "r2", "r4"):
        table.say("c1", node, Request(A))
    table.post.clear()
    for node in ("r1", "r2", "r4"):
        table.ring(node, "view")
    table.run(lambda src, to, m: to == "r3")
    assert {table.actors[node].view for node in NODES} == {0, 1}
    table.say("c1", "r3", Request(A))
    table.ring("r3", "status")
    table.run()
    assert {table.actors[node].view for node in NODES} == {1}


def test_a_null_request_fills_a_gap_and_disables_no_timer() -> None:
    pb = batch_digest((B,))
    votes = ((2, Vote(0, pb)),)
    both = (
        leaving("r1", prepared=votes, pre_prepared=votes),
        leaving("r2", prepared=votes, pre_prepared=votes),
    )
    table = prepared()
    table.say("r2", "r3", begun(ViewStart(*GENESIS, (NULL, pb)), *both, THREE[1]))
    table.say("c2", "r3", Request(B))
    for seq, each in ((1, NULL), (2, pb)):
        for kind in (Prepare, Commit):
            for node in ("r2", "r4"):
                table.say(node, "r3", kind(1, seq, each))
        assert ("r3", "view") in table.timers
    assert [f.seq for node, f in table.outputs(Committed) if node == "r3"] == [1]
    assert not any(node == "r3" for node, _ in table.outputs(Performed))  # B is asked for first
    assert table.actors["r3"].missing() == (pb,)


def test_the_first_requests_of_a_new_view_are_fixed_even_after_a_crash() -> None:
    table = cast()
    table.say("r2", "r3", begun(ViewStart(*GENESIS, (PA,)), *FOUR_PREPARED))
    for _ in range(2):
        effects = table.say("r2", "r3", ordered(B, view=1))
        assert effects == (Ignore("outside the window"),)
        table.restart("r3")
    assert sends(table.say("r2", "r3", ordered(B, view=1, seq=2))) != []


def test_doubtful_requests_of_the_old_view_get_no_vote_in_the_new_one() -> None:
    table = cast()
    unsure = Authenticated("c1", A.content, ("r1", "r2", "r4"))
    table.say("r1", "r3", ordered(unsure))
    table.say("r2", "r3", begun(START, *THREE))  # it had not left itself
    assert sends(table.say("r4", "r3", Prepare(0, 1, PA))) == []
    assert Send("r2", Prepare(1, 1, batch_digest((B,)))) in sends(
        table.say("r2", "r3", ordered(B, view=1))
    )


# Whole view changes.


def changed(table: Cast, silent: NodeId = "r1") -> Cast:
    """All replicas but one change the view, while that one sends and receives nothing."""
    for node in NODES:
        if (node, "view") in table.timers and node != silent:
            table.ring(node, "view")
    table.run(lambda src, to, m: silent in (src, to))
    return table


def test_a_completed_view_change_is_sent_only_to_waiting_replicas() -> None:
    """Replicas with a host report their state all the time."""
    table = cast(clients=1)
    for node in NODES:
        table.say("c1", node, Request(A))
    changed(table)
    for waits in (False, True):
        answers = sends(table.say("r4", "r3", Status(1, waits, 0, 0, ())))
        assert any(type(each.msg) is ViewChangeAck for each in answers) == waits


def test_a_committed_request_keeps_its_number_and_is_executed_by_all() -> None:
    table = cast(clients=1)
    for node in NODES:
        table.say("c1", node, Request(A))
    # Only r2 gets to execute A.
    table.run(lambda src, to, m: type(m) is Commit and to != "r2")
    changed(table)
    done = {(node, output.seq, output.digest) for node, output in table.outputs(Committed)}
    assert done == {(node, 1, PA) for node in ("r2", "r3", "r4")}
    assert table.actors["r4"].view == 1


def test_conflicting_requests_are_executed_at_most_once() -> None:
    table = cast()
    table.say("r1", "r2", ordered(A))
    table.say("r1", "r3", ordered(A))
    table.say("r1", "r4", ordered(B))
    for client, each in (("c1", A), ("c2", B)):
        for node in NODES[1:]:
            table.say(client, node, Request(each))
    changed(table)
    logs = {
        node: [output.digest for name, output in table.outputs(Committed) if name == node]
        for node in NODES[1:]
    }
    assert all(log == logs["r2"] for log in logs.values())
    assert {table.actors[node].state.count for node in NODES[1:]} == {2}


def test_a_returning_primary_does_not_reuse_the_number_of_an_old_proposal() -> None:
    table = cast()
    table.say("c1", "r1", Request(A))
    table.post.clear()  # nobody else hears of it
    table.say("c2", "r2", Request(B))
    for node in ("r3", "r4"):
        table.say("c2", node, Request(B))
    changed(table)
    assert {table.actors[node].state.count for node in NODES[1:]} == {1}
    table.say("r3", "r1", Status(1, False, 0, 1, ()))
    changed(table, silent="c1")
    for node in NODES[1:]:
        table.say("c1", node, Request(A))
    table.run(lambda src, to, m: "r1" in (src, to))
    assert {(f.client, f.result) for _, f in table.outputs(Performed)} == {
        ("c2", b"1"),
        ("c1", b"2"),
    }


@pytest.mark.parametrize(
    ("nodes", "without", "with_acks"), [(4, 15, 21), (7, 48, 78), (10, 99, 171), (13, 168, 300)]
)
@pytest.mark.parametrize("signed", [False, True])
def test_the_number_of_messages_of_a_view_change(
    nodes: int, without: int, with_acks: int, signed: bool
) -> None:
    table = cast(nodes=nodes, signed=signed)
    macs = Authenticated("c1", A.content, tuple(table.actors))
    wanted = Signed("c1", A.content) if signed else macs
    for node in table.actors:
        table.say("c1", node, Request(wanted))
    table.post.clear()
    table.sent.clear()
    for node in table.actors:
        table.ring(node, "view")
    table.run()
    kinds = Counter(type(m) for _, _, m in table.sent)
    total = kinds[ViewChange] + kinds[ViewChangeAck] + kinds[NewView]
    assert total == (without if signed else with_acks)
    assert total == nodes * (nodes - 1) + (nodes - 1) + (0 if signed else (nodes - 1) * (nodes - 2))
    assert {actor.view for actor in table.actors.values()} == {1}


def test_pending_requests_are_proposed_in_the_new_view() -> None:
    table = cast()
    for node in NODES[1:]:
        table.say("c1", node, Request(A))
    changed(table)
    assert [m.view for _, to, m in table.sent if type(m) is PrePrepare and to == "r3"] == [1]
    assert {table.actors[node].state.count for node in NODES[1:]} == {1}


def test_no_replica_goes_beyond_the_views_that_the_checker_allows() -> None:
    table = cast(views=1)
    table.say("c1", "r3", Request(A))
    table.ring("r3", "view")
    for node in ("r2", "r4"):
        table.say(node, "r3", leaving(node))
    assert table.ring("r3", "view") == (Ignore("no views left"),)
    later = begun(START, *(leaving(node, 2) for node in ("r1", "r2", "r3")), view=2)
    assert cast(views=1).say("r3", "r4", later) == (Ignore("no views left"),)


def test_a_primary_can_repeat_its_new_view_after_a_crash() -> None:
    table = cast(signed=True)
    for node in ("r3", "r4"):
        table.say(node, "r2", leaving(node, signed=True))
    (m,) = new_views(table)
    table.restart("r2")
    assert Send("r3", m) in sends(table.say("r3", "r2", Status(1, True, 0, 0, ())))


def test_a_primary_repeats_only_the_new_view_of_its_own_view() -> None:
    """r2 leads view 1. The faulty r3 sends it a view 2 whose authors r2 cannot verify."""
    table = cast()
    for node in ("r3", "r4"):
        table.say(node, "r2", leaving(node))
    table.say("r4", "r2", ack(leaving("r3")))
    table.say("r3", "r2", ack(leaving("r4")))
    (own,) = new_views(table)
    lagging = Status(1, True, 0, 0, ())
    assert Send("r4", own) in sends(table.say("r4", "r2", lagging))

    votes = (leaving(node, 2, to=("r3",)) for node in ("r1", "r3", "r4"))
    table.say("r3", "r2", forged := begun(START, *votes, view=2))
    assert (table.actors["r2"].view, table.actors["r2"].new_view) == (1, forged)
    assert Send("r4", forged) not in sends(table.say("r4", "r2", lagging))
