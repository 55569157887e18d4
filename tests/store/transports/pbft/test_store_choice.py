"""Which replicas a PBFT client uses."""

import re
from unittest import mock

import msgspec
import pytest

from quorate.protocols.byzantine.pbft import group_of
from quorate.store.api.pbft.labels import Stage, StoreHistory, StoreLabel
from quorate.store.transports.pbft.store_choice import StoreChoice

GROUP = group_of(4, True, 2, 4, 0, True)


@pytest.mark.parametrize("stage", Stage)
def test_only_a_member_is_used(stage: Stage) -> None:
    choice = StoreChoice(mock.Mock(linked=set()), GROUP, mock.Mock())
    assert connect(choice, "n1", 7, stage) == (stage is Stage.MEMBER)


def connect(
    choice: StoreChoice, peer: str, store_id: int, stage: Stage = Stage.MEMBER, scope: str = ""
) -> bool:
    label = StoreLabel(stage, StoreHistory(store_id, store_id), scope=scope)
    return choice.admits(peer, b"", msgspec.msgpack.encode(label))


def test_a_link_ends_instead_of_following_a_quorum_to_another_store() -> None:
    choice = StoreChoice(mock.Mock(linked=set()), GROUP, on_change := mock.Mock())
    assert all(connect(choice, peer, 7) for peer in ("n1", "n2", "n3"))
    assert not any(connect(choice, peer, 8) for peer in ("n1", "n2", "n3"))
    assert (choice.store_id, on_change.call_count) == (7, 1)


def test_the_last_replica_of_the_chosen_store_is_no_change() -> None:
    choice = StoreChoice(mock.Mock(linked=set()), GROUP, on_change := mock.Mock())
    assert all(connect(choice, peer, 7) for peer in ("n1", "n2", "n3", "n4"))
    on_change.assert_not_called()


def test_the_problem_says_what_the_replicas_have_reported() -> None:
    choice = StoreChoice(mock.Mock(linked=set()), GROUP, mock.Mock())
    assert choice.problem() == ""
    connect(choice, "n1", 0, Stage.BLANK)
    assert re.search("first start.*quorate bootstrap.*After a restore", choice.problem())
    connect(choice, "n2", 7)
    assert re.match("n1 .*quorate doctor", choice.problem())
    connect(choice, "n1", 8)
    assert "different stores" in choice.problem()


def test_a_client_signs_under_the_scope_that_a_quorum_names() -> None:
    """The faulty n3 of a rehearsal would complete the quorum, and names production's scope."""
    choice = StoreChoice(mock.Mock(linked=set()), GROUP, mock.Mock())
    for peer, scope in ("n1", "store 7"), ("n2", "store 7"), ("n3", ""):
        connect(choice, peer, 7, scope=scope)
    assert not choice.store_id
    assert choice.scope("client") not in ("", "store 7")
    assert connect(choice, "n4", 7, scope="store 7")
    assert (choice.store_id, choice.scope("client")) == (7, "store 7")
    assert not connect(choice, "n3", 7)
