"""The served protocols stop when their own code, or their host, breaks an invariant.

No message from a peer can do that, so these tests call the replica's methods directly.
"""

from typing import Any

import pytest
from msgspec.structs import replace

from quorate.errors import ProtocolBug
from quorate.kernel import Ballot, Context
from quorate.protocols import build_world
from quorate.protocols.byzantine.pbft.host import Host
from quorate.protocols.byzantine.pbft.messages import Executed
from quorate.protocols.byzantine.pbft.state import Operation
from quorate.protocols.paxos.multi_paxos import ReplicaState, Vote
from quorate.protocols.paxos.reconfigurable_paxos import Member


def started(protocol: str, **fields: Any) -> tuple[Any, Context]:
    """The second replica of a protocol's main world, with these fields changed."""
    replica = build_world(protocol).processes[1]
    ctx = Context(replica.me)
    replica.on_start(ctx, False)
    return replace(replica, **fields), ctx


def test_paxos_decides_slots_in_order() -> None:
    replica, ctx = started("multi_paxos")
    replica.decide(ctx, 1, Vote(Ballot(), b"a"))
    with pytest.raises(ProtocolBug):
        replica.decide(ctx, 3, Vote(Ballot(), b"b"))


def test_only_a_paxos_leader_proposes() -> None:
    replica, ctx = started("multi_paxos")
    with pytest.raises(ProtocolBug):
        replica.propose(ctx, b"a")


def test_a_paxos_candidate_does_not_lower_its_promise() -> None:
    replica, ctx = started("multi_paxos", ballot=Ballot(1, "n2"), promised=Ballot(2, "n1"))
    replica.promises = frozenset({"n2", "n3"})
    with pytest.raises(ProtocolBug):
        replica.lead_if_promised(ctx)


def test_a_membership_change_affects_one_voter() -> None:
    replica, ctx = started("reconfigurable_paxos", state=ReplicaState.LEADER)
    four = replica.members.with_member(Member("n4"))
    replica.change_members(ctx, four)
    with pytest.raises(ProtocolBug):
        replica.change_members(ctx, four.with_member(Member("n5")))


def test_pbft_votes_once_per_view_and_sequence_number() -> None:
    replica, ctx = started("pbft")
    replica.vote(ctx, 1, b"a")
    with pytest.raises(ProtocolBug):
        replica.vote(ctx, 1, b"b")


def test_pbft_neither_votes_nor_goes_back_during_a_view_change() -> None:
    replica, ctx = started("pbft")
    replica.start_view_change(ctx, 2)
    with pytest.raises(ProtocolBug):
        replica.vote(ctx, 1, b"a")
    with pytest.raises(ProtocolBug):
        replica.start_view_change(ctx, 1)


def test_a_pbft_host_returns_a_result_for_each_operation() -> None:
    host = Host().execute((Operation("c1", 1, b"a"),))
    replica, ctx = started("pbft", host=host)
    with pytest.raises(ProtocolBug):
        replica.on_executed(ctx, replica.me, Executed(host.request_id, ()))
