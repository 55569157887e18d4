"""A message as the handler receives it, and as the tables store it."""

from collections.abc import Mapping
from datetime import UTC, datetime
from types import MappingProxyType
from typing import Any, NamedTuple

import msgspec

from quorate._util.decoding import decode_json
from quorate._util.frozen_time import encode_frozen
from quorate.errors import InvalidType


class OutboxMessage(NamedTuple):
    """A message from an outbox.

    Attributes:
        id: A unique id that is the same in every delivery, for use as an idempotency key. Each
            occurrence of a repeating message has its own id, also across databases.
        key: The ordering key that was passed to `send`, or None.
        payload: The value that was sent, decoded from JSON.
        created: When the message was sent, by the sender's clock.
        failures: How many deliveries have failed since the message was sent, or since
            `Outbox.retry`.
        error: A description of the most recent failure, or None.
        outbox: The name of the outbox.
        headers: The headers that were passed to `send`.
        scheduled: The time for which `delay`, `at` or `repeat` scheduled the message, or None. For
            a cron expression, it is in the zone `tz` of the repeating message that has this name.
            Otherwise, and once that message is cancelled, it is in UTC.
        name: The name that was passed to `send`, or None. A message that does not repeat loses its
            name when it becomes due.
    """

    id: str
    key: str | None
    payload: Any
    created: datetime
    failures: int
    error: str | None
    outbox: str
    headers: Mapping[str, str] = MappingProxyType({})
    scheduled: datetime | None = None
    name: str | None = None


class Content(NamedTuple):
    """What a sender has put into a message, encoded for the tables."""

    key: str | None
    payload: str
    headers: str | None

    @classmethod
    def encode(cls, payload: Any, key: str | None, headers: Mapping[str, str] | None) -> Content:
        """Check and encode the arguments of `Outbox.send`."""
        if not isinstance(key, str | None):
            raise InvalidType(f"key must be str or None, got {type(key).__name__}")
        if not isinstance(headers, Mapping | None):
            raise InvalidType(f"headers must be a mapping, got {type(headers).__name__}")
        for name, value in (headers or {}).items():
            if not (isinstance(name, str) and isinstance(value, str)):
                raise InvalidType(
                    f"headers must map str to str, got {type(value).__name__} for {name!r}"
                )
        encoded_headers = msgspec.json.encode(dict(headers)).decode() if headers else None
        return cls(
            key, msgspec.json.encode(payload, enc_hook=encode_frozen).decode(), encoded_headers
        )


class StoredMessage(NamedTuple):
    """The columns of an `OutboxMessage`, with JSON as text and times in milliseconds."""

    id: str
    key: str | None
    payload: str
    headers: str | None
    created: int
    scheduled: int | None
    name: str | None
    error: str | None = None
    failures: int = 0

    def decode(self, outbox: str) -> OutboxMessage:
        """Return the message as users see it."""
        return OutboxMessage(
            id=self.id,
            key=self.key,
            payload=decode_json(self.payload.encode(), Any),
            created=as_datetime(self.created),
            failures=self.failures,
            error=self.error,
            outbox=outbox,
            headers=decode_json(self.headers.encode(), dict[str, str]) if self.headers else {},
            scheduled=None if self.scheduled is None else as_datetime(self.scheduled),
            name=self.name,
        )


def as_datetime(time_ms: int) -> datetime:
    """Convert a time as the tables store it."""
    return datetime.fromtimestamp(time_ms / 1000, UTC)
