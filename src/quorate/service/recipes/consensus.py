"""Consensus on one value: the first proposal that the store orders is the decision."""

from __future__ import annotations

import enum
from typing import Any, TypeVar

from quorate.errors import BadMessage, InvalidType
from quorate.service.api import messages
from quorate.service.api.errors import Unavailable
from quorate.service.recipes.codec import Codec, is_record
from quorate.service.recipes.core import ClientCore
from quorate.service.recipes.lease import key_prefix

T = TypeVar("T")


async def propose(core: ClientCore, name: str, value: T, timeout: float | None) -> T:
    """Propose a value, and return the one that is decided for this name."""
    key = key_prefix(messages.PROPOSALS_PREFIX, name)
    has_own_class = is_record(type(value)) or isinstance(value, enum.Enum)
    codec = Codec(type(value) if has_own_class else Any, "value")
    decided = codec.encode(value)
    if not (await core.compare_and_set(key, None, decided, timeout)).succeeded:
        item = await core.get(key, timeout)
        if item is None:
            raise Unavailable(f"the decision for {name!r} has just been deleted; propose again")
        decided = item.value
    try:
        decision: T = codec.decode(decided)
    except BadMessage as error:
        raise InvalidType(f"a value of another type was decided for {name!r}: {error}") from None
    return decision
