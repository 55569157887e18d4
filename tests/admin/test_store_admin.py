"""What `quorate raise-format` checks before it sends its command, and what it reports."""

import contextlib
from typing import Any
from unittest import mock

import pytest

from quorate import IncompatibleVersion, OutcomeUnknown, Unavailable
from quorate.admin import store_admin
from quorate.admin.store_admin import RETRY_S, PbftAdmin, PostgresAdmin
from quorate.store.api.results import WriteResult
from quorate.store.api.store_format import FORMAT
from quorate.store.transports.replica_status import ReplicaStatus
from support.store.newer_formats import NEWER, REPLICAS
from support.virtual_time import in_virtual_time


def store_with(*outcomes: Any, format_of_n4: int | None = NEWER) -> Any:
    """A target whose writes have these outcomes. Without a format, n4 does not respond."""
    formats = dict.fromkeys(REPLICAS, NEWER) | {"n4": format_of_n4}
    replicas = [
        ReplicaStatus(node, report=mock.Mock(node=node, newest_format=format) if format else None)
        for node, format in formats.items()
    ]
    transport = mock.AsyncMock()
    transport.write.side_effect = outcomes
    return mock.Mock(replicas=mock.AsyncMock(return_value=replicas), transport=lambda: transport)


@in_virtual_time
@pytest.mark.parametrize("format", [None, FORMAT], ids=["down", "rolled back"])
async def test_pbft_does_not_rely_on_what_a_replica_has_once_announced(format: int | None) -> None:
    target = store_with(WriteResult(True), format_of_n4=format)
    with pytest.raises(IncompatibleVersion, match="n4"):
        await PbftAdmin(target).raise_format(NEWER, 5)
    target.transport().write.assert_not_called()


@in_virtual_time
@pytest.mark.parametrize("has_time", [False, True])
async def test_pbft_waits_for_a_missing_announcement_until_the_timeout(has_time: bool) -> None:
    target = store_with(IncompatibleVersion("not announced"), WriteResult(True))
    gives_up = pytest.raises(IncompatibleVersion, match="all members can apply format")
    with contextlib.nullcontext() if has_time else gives_up:
        assert await PbftAdmin(target).raise_format(NEWER, 600 if has_time else RETRY_S / 2)


@in_virtual_time
async def test_on_postgresql_the_command_is_not_sent_while_an_older_program_runs() -> None:
    target = store_with(WriteResult(True))
    exclude = mock.AsyncMock(side_effect=IncompatibleVersion("old"))
    with (
        mock.patch.object(store_admin, "exclude_older_programs", exclude),
        pytest.raises(IncompatibleVersion),
    ):
        await PostgresAdmin(target).raise_format(NEWER, 5)
    target.transport().write.assert_not_called()


@in_virtual_time
async def test_a_failure_after_older_programs_were_excluded_has_an_unknown_outcome() -> None:
    with (
        mock.patch.object(store_admin, "exclude_older_programs", mock.AsyncMock()),
        pytest.raises(OutcomeUnknown),
    ):
        await PostgresAdmin(store_with(Unavailable("down"))).raise_format(NEWER, 5)
