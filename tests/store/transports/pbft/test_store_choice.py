"""Which replicas a PBFT client uses."""

from __future__ import annotations

from unittest import mock

import msgspec
import pytest

from quorate.store.api.pbft.labels import Stage, StoreHistory, StoreLabel
from quorate.store.transports.pbft.store_choice import StoreChoice


@pytest.mark.parametrize("stage", Stage)
def test_only_a_member_is_used(stage: Stage) -> None:
    choice = StoreChoice(mock.Mock(linked=set()), 3, mock.Mock())
    label = msgspec.msgpack.encode(StoreLabel(stage, StoreHistory(7, 7)))
    assert choice.admits("n1", b"", label) == (stage is Stage.MEMBER)
