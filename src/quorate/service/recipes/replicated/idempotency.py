"""Remembers the results of calls by their idempotency keys, in the same transaction as the calls.

The keys of each hour are one table of the object. Two concurrent calls with the same key both read
that key, so they conflict like any other calls, and the loser then finds the winner's result.
"""

from __future__ import annotations

import time
from typing import Any

import msgspec

from quorate._util.decoding import DECODE_ERRORS
from quorate._util.type_preparation import prepared
from quorate.errors import BadMessage, InvalidValue
from quorate.service.recipes.replicated.definition import CommandDefinition
from quorate.service.recipes.replicated.document import Document
from quorate.service.recipes.replicated.outcomes import StoredOutcome, outcome_of_result
from quorate.service.recipes.replicated.runner import Runner
from quorate.service.recipes.replicated.type_checksums import TypeChecksums
from quorate.service.recipes.replicated.workspace import Workspace

TABLE_PREFIX = "$keys/"
PERIOD_S = 3600
"""A key is remembered until the end of the next period, so for one to two hours."""
KEY_CHARACTERS_MAX = 255


class _KeyRecord(msgspec.Struct, array_like=True):
    """What an object remembers about the first call with a key."""

    command: str
    result: msgspec.Raw
    types: TypeChecksums = {}


def check_key(key: str) -> None:
    """Raise InvalidValue unless a string can be an idempotency key."""
    if not 0 < len(key) <= KEY_CHARACTERS_MAX:
        raise InvalidValue(f"key must have 1 to {KEY_CHARACTERS_MAX} characters, got {len(key)}")


def call_once(
    runner: Runner,
    document: Document,
    workspace: Workspace,
    key: str,
    command: CommandDefinition,
    args: tuple[Any, ...],
    kwargs: dict[str, Any],
) -> StoredOutcome:
    """Run a command, unless a call with this key has committed. Returns the first result."""
    period = int(time.time() // PERIOD_S)
    # The next period counts too. At the turn of the hour, the first attempt may come from a host
    # whose clock is a little ahead, and the retry would otherwise miss its key.
    for table in (_table(period - 1), _table(period), _table(period + 1)):
        if (record := workspace.item(table, key)) is not None:
            return _first_result(key, command, record)
    result = runner.call_for_json(workspace, command, args, kwargs)
    outcome = outcome_of_result(command.result_codec, result)
    record = msgspec.json.encode(_KeyRecord(command.name, msgspec.Raw(result), outcome.types))
    workspace.set_item(_table(period), key, record)
    for name in document.fields:
        if name.startswith(TABLE_PREFIX) and name < _table(period - 1):
            workspace.set_field(name, None)
    return outcome


def _table(period: int) -> str:
    return f"{TABLE_PREFIX}{period:08d}"


def _first_result(key: str, command: CommandDefinition, record: bytes) -> StoredOutcome:
    try:
        first = msgspec.json.decode(record, type=prepared(_KeyRecord))
    except DECODE_ERRORS as error:
        raise BadMessage(f"the record of the key {key!r} is damaged: {error}") from None
    if first.command != command.name:
        raise InvalidValue(
            f"the key {key!r} belongs to a call of {first.command}, got a call of "
            f"{command.name}; give each request its own key"
        )
    return StoredOutcome(bytes(first.result), types=first.types)
