"""The bounds on messages: nothing larger is handled, and a correct replica sends nothing larger."""

from typing import Any
from unittest import mock

import pytest
from msgspec import msgpack
from msgspec.structs import replace

from protocols.byzantine.pbft.test_pbft import NODES, PA, A, cast, ordered, sends
from protocols.byzantine.pbft.test_pbft_clock import CLOCK, NOW_MS, TimedCast, proposal
from protocols.byzantine.pbft.test_pbft_clock import sealed as signed
from protocols.byzantine.pbft.test_pbft_view_change import GENESIS, START, leaving
from quorate._util.msgpack_scan import scan
from quorate.errors import UsageError
from quorate.kernel import Authenticated, Ignore, Map, Message, Receive, Send, Signed, Timeout
from quorate.properties.replication import Performed
from quorate.protocols.byzantine.pbft import bounds, new_view, replica, resend_limit
from quorate.protocols.byzantine.pbft.bounds import PROPOSALS_MAX, TEXT_LENGTH_MAX, is_bounded
from quorate.protocols.byzantine.pbft.messages import (
    Checkpoint,
    Commit,
    Decision,
    Group,
    MissingBatch,
    NewView,
    Prepare,
    PrePrepare,
    Read,
    Request,
    State,
    Status,
    Tick,
    ViewChange,
    ViewChangeAck,
    ViewChangeBody,
    ViewStart,
    ViewStarted,
    group_of,
)
from quorate.protocols.byzantine.pbft.replica import OVERSIZED, TIMESTAMP_MAX, Replica
from quorate.protocols.byzantine.pbft.resend_limit import MESSAGE_BYTES
from quorate.protocols.byzantine.pbft.state import (
    BATCH_BYTES_SOFT,
    BATCH_MAX,
    Operation,
    Snapshot,
    Stamp,
    Vote,
    batch_digest,
    digest,
)
from quorate.runtime import Limits
from quorate.runtime.keys import NAME_LENGTH_MAX
from quorate.runtime.message_codec import size_of
from quorate.store.api.pbft.credentials import (
    CHECKPOINT_INTERVAL,
    REPLICAS_MAX,
    WINDOW,
    replica_group,
)
from quorate.store.config import files

FAR = 1 << 60


def largest(more: int) -> dict[str, Message]:
    """For each limit, a message that exceeds it by `more`. The window is 4, and the interval 2."""
    name = bytes(bounds.DIGEST_BYTES_MAX + more)
    text = "x" * (TEXT_LENGTH_MAX + more)
    op = bytes(bounds.OPERATION_BYTES_MAX + more)
    vote = (1, Vote(0, PA))
    first = Signed("c1", Operation("c1", 1, bytes(BATCH_BYTES_SOFT + more)))
    macs = (*NODES, *NODES[:more])
    return {
        "prepare": Prepare(0, 1, name),
        "commit": Commit(0, 1, name),
        "checkpoint": Checkpoint(2, name),
        "acknowledgement": ViewChangeAck(1, "r3", name),
        "operation": Request(Signed("c1", Operation("c1", 1, op))),
        "client": Request(Signed("c1", Operation(text, 1, b""))),
        "author": Request(Signed(text, A.content)),
        "receivers": Request(Authenticated("c1", A.content, macs)),
        "read": Read(1, op),
        "batch": PrePrepare(0, 1, PA, (A,) * (BATCH_MAX + more)),
        "batch bytes": MissingBatch((first, A)),
        "seal in a batch": Decision(1, (Authenticated("c1", A.content, macs),)),
        "settings": Decision(1, (A,), Stamp(0, 0, text)),
        "missing": Status(0, False, 0, 0, (PA,) * (4 + more)),
        "missing digest": Status(0, False, 0, 0, (name,)),
        "results": State(Snapshot(latest=(Performed("c1", 1, b"", b""),) * (256 + more))),
        "checkpoints": leaving("r1", checkpoints=(GENESIS,) * (4 + more)),
        "checkpoint digest": leaving("r1", checkpoints=((0, name),)),
        "prepared": leaving("r1", prepared=(vote,) * (4 + more)),
        "prepared digest": leaving("r1", prepared=((1, Vote(0, name)),)),
        "pre-prepared": leaving("r1", pre_prepared=(vote,) * (4 * PROPOSALS_MAX + more)),
        "pre-prepared digest": leaving("r1", pre_prepared=((1, Vote(0, name)),)),
        "view change receivers": leaving("r1", to=macs),
        "start": ViewStarted(1, ViewStart(0, PA, (PA,) * (4 + more))),
        "start digest": NewView(4, (), ViewStart(0, name)),
        "votes": NewView(4, (leaving("r1"),) * (4 + more), START),
        "vote": NewView(4, (leaving("r1", checkpoints=((0, name),)),), START),
        "voter": NewView(4, (leaving("c1" if more else "r1"),), START),
    }


@pytest.mark.parametrize("limit", largest(0))
def test_a_message_is_ignored_only_beyond_a_limit(limit: str) -> None:
    assert Ignore(OVERSIZED) not in cast().say("r1", "r2", largest(0)[limit])
    assert cast().say("r1", "r2", largest(1)[limit]) == (Ignore(OVERSIZED),)


def test_the_name_of_any_client_is_within_the_limit() -> None:
    assert NAME_LENGTH_MAX <= TEXT_LENGTH_MAX


def test_a_claim_beyond_the_window_causes_no_work(monkeypatch: pytest.MonkeyPatch) -> None:
    """The window of 4 ends at 4, so the claim at 4 is examined, and that at 1,001 is not."""
    examined = []
    monkeypatch.setattr(new_view, "request", lambda *call: examined.append(call[2]) or b"")  # type: ignore[func-returns-value]
    bodies = {node: leaving(node).sealed.content for node in NODES}
    bodies["r3"] = replace(bodies["r3"], prepared=((4, Vote(0, PA)),))
    bodies["r4"] = ViewChangeBody(1, 1_000, (), ((1_001, Vote(0, PA)),), ())
    assert new_view.choose(cast().actors["r1"].group, bodies) == START
    assert examined == [1, 2, 3, 4]


def test_a_blank_replica_does_not_walk_to_its_view(monkeypatch: pytest.MonkeyPatch) -> None:
    """The view starts at batch 1,000. Only the window of 4 is searched for votes to resend."""
    table = cast()
    table.actors["r2"] = replace(table.actors["r2"], view_start=ViewStart(1_000, PA))
    looked_up = []
    monkeypatch.setattr(Replica, "accepted", lambda _, seq: looked_up.append(seq))
    assert table.actors["r2"].missing() == ()
    table.say("r1", "r2", Status(0, False, FAR, 0, ()))
    assert looked_up == [1, 2, 3, 4]


def test_a_group_with_signatures_takes_no_view_change_with_macs() -> None:
    votes = tuple(leaving(node) for node in NODES[1:])
    for message in (votes[0], NewView(1, votes, START)):
        assert cast(signed=True).say("r2", "r3", message) == (Ignore("not signed"),)
        assert Ignore("not signed") not in cast().say("r2", "r3", message)


# What a correct replica sends.


def test_a_replica_with_many_checkpoints_lists_the_stable_one_and_the_latest() -> None:
    """A window of 4 has up to three checkpoints."""
    checkpoints = Map({seq: Snapshot(seq) for seq in range(0, 20, 2)})
    body = replace(cast().actors["r2"], checkpoints=checkpoints).view_change_body()
    assert [seq for seq, _ in body.checkpoints] == [0, 14, 16, 18]


def test_the_oldest_proposal_is_forgotten_unless_it_was_prepared() -> None:
    """r2 has voted for another batch in each view, and has prepared that of view 0."""
    table = cast()
    votes = tuple(Vote(view, digest(view)) for view in range(PROPOSALS_MAX))
    log = {"pre_prepared": Map({1: votes}), "prepared": Map({1: votes[0]})}
    table.actors["r2"] = replace(table.actors["r2"], view=400, **log)
    table.say("r1", "r2", ordered(A, view=400))
    assert table.actors["r2"].pre_prepared[1] == (votes[0], *votes[2:], Vote(400, PA))


@pytest.mark.parametrize("nodes", [4, 7])
def test_a_view_starts_with_a_full_window_after_many_failed_views(nodes: int) -> None:
    """All replicas have prepared a window of batches in the latest of 99 views.

    At each sequence number, they also remember as many earlier proposals as they can.
    """
    table = cast(nodes=nodes, signed=True, interval=CHECKPOINT_INTERVAL, window=WINDOW)
    seqs = range(1, WINDOW + 1)
    views = range(99 - PROPOSALS_MAX, 99)
    proposed = Map({seq: tuple(Vote(view, digest((view, seq))) for view in views) for seq in seqs})
    prepared = Map({seq: proposed[seq][-1] for seq in seqs})
    for name, actor in table.actors.items():
        table.actors[name] = replace(actor, view=98, pre_prepared=proposed, prepared=prepared)
    for name in table.actors:
        table.take(name, Timeout("view"))
    table.run(lost=lambda src, to, m: type(m) is Prepare)
    for actor in table.actors.values():
        assert (actor.view, actor.leaving) == (99, None)
        assert actor.view_start.digests == tuple(prepared[seq].digest for seq in seqs)


def largest_new_view(group: Group, count: int) -> NewView:
    """A new view with `count` view changes, which have MACs for every replica. All numbers have the
    longest encoding."""
    name = bytes(bounds.DIGEST_BYTES_MAX)
    votes = ((FAR, Vote(FAR, name)),) * WINDOW
    body = ViewChangeBody(FAR, FAR, ((FAR, name),) * 4, votes, votes * PROPOSALS_MAX)
    vote = ViewChange(Authenticated("r1", body, group.nodes, (bytes(16),) * len(group.nodes)))
    assert is_bounded(group, vote)
    return NewView(FAR, (vote,) * count, ViewStart(FAR, name, (name,) * WINDOW))


def test_the_largest_new_view_fits_into_a_frame() -> None:
    group = group_of(REPLICAS_MAX, False, CHECKPOINT_INTERVAL, WINDOW, 0, True)
    empty, [vote] = largest_new_view(group, 0), largest_new_view(group, 1).votes
    long_names = REPLICAS_MAX * NAME_LENGTH_MAX
    assert size_of(empty) + REPLICAS_MAX * (size_of(vote) + long_names) < Limits().frame_bytes


@pytest.mark.parametrize("count", [4, REPLICAS_MAX])
def test_the_limit_of_elements_is_just_above_the_largest_new_view(count: int) -> None:
    """Only one view change is encoded, because each further one adds the same elements."""
    group = group_of(count, False, CHECKPOINT_INTERVAL, WINDOW, 0, True)
    empty, one = (
        scan(msgpack.encode([("r1", "r2", largest_new_view(group, votes))]), FAR).elements
        for votes in (0, 1)
    )
    assert 0.85 < (empty + count * (one - empty)) / bounds.elements_max(group) < 1


def test_a_backup_parks_only_the_most_urgent_unverified_batches(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """There is room for two batches, and r2 has executed batch 1 without having verified it. A
    batch that was dropped is accepted when it is resent, once another backup has vouched for it."""
    forged = Authenticated("c1", Operation("c1", 1, bytes(1 << 20)), ())
    monkeypatch.setattr(replica, "PARKED_BYTES_MAX", 5 << 19)
    table = cast()
    table.actors["r2"] = replace(table.actors["r2"], state=Snapshot(1))
    for seq in (1, 4, 3, 2):
        table.say("r1", "r2", ordered(forged, seq=seq))
    assert sorted(table.actors["r2"].unverified) == [2, 3]
    table.say("r3", "r2", Prepare(0, 4, batch_digest((forged,))))
    assert sends(table.say("r1", "r2", ordered(forged, seq=4)))


def test_a_parked_batch_is_measured_only_once() -> None:
    """A faulty primary parks four batches. If each message had all of them measured again, one
    frame of tiny messages would block a backup with a full window for a second."""
    forged = Authenticated("c1", Operation("c1", 1, b""), ())
    table = cast()
    with mock.patch.object(resend_limit, "message_bytes", return_value=1) as measure:
        for seq in (1, 2, 3, 4):
            table.say("r1", "r2", ordered(forged, seq=seq))
    assert measure.call_count == len(table.actors["r2"].unverified) == 4


def test_a_backup_can_park_a_pipeline_of_the_largest_batches() -> None:
    largest_bytes = BATCH_BYTES_SOFT + bounds.OPERATION_BYTES_MAX + (BATCH_MAX + 1) * MESSAGE_BYTES
    assert replica.PIPELINE * largest_bytes <= bounds.PARKED_BYTES_MAX < 64 << 20


def test_a_cluster_with_more_replicas_is_rejected() -> None:
    def members(count: int) -> Any:
        replicas = {f"n{n}": files.Replica(f"n{n}:7101", f"n{n}:7001") for n in range(count)}
        return files.Members(cluster="large", protocol="pbft", replicas=replicas)

    assert len(replica_group(members(REPLICAS_MAX)).nodes) == REPLICAS_MAX
    with pytest.raises(UsageError, match="at most 64 replicas, got 65"):
        replica_group(members(REPLICAS_MAX + 1))


# What a faulty replica must not get a correct one to count, or to wait for.


def test_a_new_view_is_not_the_vote_of_its_primary() -> None:
    """View 1 starts with batch A. The primary r2 may lag too far to vote for it."""
    table = cast()
    known = ((1, Vote(0, PA)),)
    votes = tuple(leaving(node, prepared=known, pre_prepared=known) for node in NODES[1:])
    table.say("r2", "r3", NewView(1, votes, replace(START, digests=(PA,))))
    assert not sends(table.say("r4", "r3", Prepare(1, 1, PA)))
    assert Send("r1", Commit(1, 1, PA)) in table.say("r2", "r3", Prepare(1, 1, PA))


def test_a_primary_sends_and_resends_prepares_for_the_start_of_its_view() -> None:
    table = cast()
    known = ((1, Vote(0, PA)),)
    for node in ("r3", "r4"):
        vote = leaving(node, signed=True, prepared=known, pre_prepared=known)
        table.say(node, "r2", vote)
    assert ("r2", "r3", Prepare(1, 1, PA)) in table.sent
    assert Send("r3", Prepare(1, 1, PA)) in table.say("r3", "r2", Status(1, False, 0, 0, ()))


def test_a_backup_forwards_a_request_from_another_replica_once() -> None:
    table = TimedCast()
    request = Request(signed())
    assert sends(table.say("r4", "r2", request)) == [Send("r1", request)]
    assert sends(table.say("r4", "r2", request)) == []


def test_a_new_primary_gets_all_requests_that_the_backups_wait_for() -> None:
    """r1 shows two requests to r3 alone, with a false stamp. The others then start view 1."""
    table = TimedCast()
    table.say("r1", "r3", proposal(CLOCK.stamp(0), "c1", "c2"))
    for node in NODES[1:]:
        table.take(node, Timeout("view"))
    table.run()
    assert table.actors["r2"].state.count == 2


def test_a_backup_does_not_wait_for_a_request_whose_signature_was_stripped() -> None:
    """r3 has got a tick of r2 with its signature, and vouches for the batch."""
    table = TimedCast()
    batch = (Authenticated("r2", Operation("r2", 1, b""), ()),)
    stamp = CLOCK.stamp(NOW_MS)
    name = batch_digest(batch, stamp)
    table.say("r1", "r2", PrePrepare(0, 1, name, batch, stamp))
    table.say("r3", "r2", Prepare(0, 1, name))
    assert table.actors["r2"].accepted(1) == name
    assert not table.actors["r2"].pending


def test_a_replica_can_tick_after_its_key_was_used_for_the_highest_timestamp() -> None:
    table = TimedCast()
    table.say("r2", "r1", Request(Signed("r2", Operation("r2", TIMESTAMP_MAX, b""))))
    table.run()
    table.say("r2", "r2", Tick())
    table.run()
    assert table.actors["r1"].state.last_result("r2").timestamp == TIMESTAMP_MAX + 1
    # After two batches, the limit has risen by two, and for replicas only.
    for client, timestamp in (("r2", TIMESTAMP_MAX + 3), ("c1", TIMESTAMP_MAX + 1)):
        request = Request(Signed(client, Operation(client, timestamp, b"")))
        assert not sends(table.say(client, "r1", request))


@pytest.mark.parametrize("is_signed", [True, False])
def test_acknowledgements_count_only_where_view_changes_are_not_signed(is_signed: bool) -> None:
    """Each acknowledgement that is recorded makes the next primary repeat its choice."""
    replica = Replica("r2", group_of(4, is_signed, 2, 4, 0, True))
    after, effects = replica.step(Receive("r4", ViewChangeAck(1, "r3", b"digest")))
    assert bool(after.view_changes.acks) != is_signed
    assert (Ignore("view changes are signed") in effects) == is_signed
