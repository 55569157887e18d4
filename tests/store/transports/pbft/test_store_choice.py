"""Which replicas a PBFT client uses."""

from __future__ import annotations

import re
from unittest import mock

import msgspec
import pytest

from quorate.store.api.pbft.labels import Stage, StoreHistory, StoreLabel
from quorate.store.transports.pbft.store_choice import StoreChoice


@pytest.mark.parametrize("stage", Stage)
def test_only_a_member_is_used(stage: Stage) -> None:
    choice = StoreChoice(mock.Mock(linked=set()), 3, mock.Mock())
    assert connect(choice, "n1", 7, stage) == (stage is Stage.MEMBER)


def connect(choice: StoreChoice, peer: str, store_id: int, stage: Stage = Stage.MEMBER) -> bool:
    label = StoreLabel(stage, StoreHistory(store_id, store_id))
    return choice.admits(peer, b"", msgspec.msgpack.encode(label))


def test_a_link_ends_instead_of_following_a_quorum_to_another_store() -> None:
    choice = StoreChoice(mock.Mock(linked=set()), 3, on_change := mock.Mock())
    assert all(connect(choice, peer, 7) for peer in ("n1", "n2", "n3"))
    assert not any(connect(choice, peer, 8) for peer in ("n1", "n2", "n3"))
    assert (choice.store_id, on_change.call_count) == (7, 1)


def test_the_problem_says_what_the_replicas_have_reported() -> None:
    choice = StoreChoice(mock.Mock(linked=set()), 3, mock.Mock())
    assert choice.problem() == ""
    connect(choice, "n1", 0, Stage.BLANK)
    assert re.search("first start.*quorate bootstrap.*After a restore", choice.problem())
    connect(choice, "n2", 7)
    assert re.match("n1 .*quorate doctor", choice.problem())
    connect(choice, "n1", 8)
    assert "different stores" in choice.problem()
