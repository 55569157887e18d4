"""Encodes messages for the frames of a connection, and decodes and verifies those that arrive."""

import contextlib
from collections.abc import Callable, Iterator
from functools import reduce
from operator import or_
from typing import Any

import msgspec

from quorate._util.decoding import DECODE_ERRORS
from quorate._util.type_preparation import prepared
from quorate.errors import BadMessage, UsageError
from quorate.kernel import Message, NodeId
from quorate.kernel.values import decode_hook, encode_hook
from quorate.runtime.rejections import Rejection
from quorate.runtime.send_queue import ARRAY_OF_1
from quorate.runtime.signing import Authenticator

_ENCODER = msgspec.msgpack.Encoder(enc_hook=encode_hook, order="deterministic")
_ARRAY_OF_3 = b"\x93"

Envelope = tuple[NodeId, NodeId, Message]
"""The sending role, the receiving role, and the message. A frame holds a list of these."""


class MessageCodec:
    """Converts between envelopes and bytes, for the message types of one node.

    Unless it is `strict`, it skips messages that it does not know, since the peer may have another
    version. It reports each message that it drops to `reject`.
    """

    def __init__(
        self,
        messages: tuple[type, ...],
        authenticator: Authenticator | None,
        reject: Callable[[str], None],
        *,
        strict: bool,
    ) -> None:
        self._decoder = _decoder(messages)
        self._authenticator = authenticator
        self._reject = reject
        self._strict = strict
        self._headers: dict[tuple[NodeId, NodeId], bytes] = {}
        # A broadcast sends the same object to each peer in turn. It is encoded and signed once.
        self._last: Message | None = None
        self._last_encoded = b""

    def encode(self, src: NodeId, to: NodeId, msg: Message) -> bytes:
        """Encode one envelope."""
        if msg is not self._last:
            signed = msg if self._authenticator is None else self._authenticator.sign(msg)
            self._last_encoded = _ENCODER.encode(signed)
            self._last = msg
        header = self._headers.get((src, to))
        if header is None:
            header = _ARRAY_OF_3 + _ENCODER.encode(src) + _ENCODER.encode(to)
            self._headers[src, to] = header
        return header + self._last_encoded

    def forget_message(self) -> None:
        """Drop the cached encoding of the last message, which may be large."""
        self._last = None
        self._last_encoded = b""

    def forget_roles(self) -> None:
        """Drop the cached names of roles, which would pile up as clients come and go."""
        self._headers.clear()

    def decode(self, body: memoryview) -> list[Envelope]:
        """Decode the body of a frame. Raises BadMessage if it is invalid."""
        try:
            return self._decoder.decode(body)
        except Exception as error:  # of any type: the bytes are to blame
            if not self._strict and type(error) is msgspec.ValidationError:
                with contextlib.suppress(*DECODE_ERRORS):
                    return list(self._decode_known(body))
            raise BadMessage(Rejection.MALFORMED_FRAME) from error

    def _decode_known(self, body: memoryview) -> Iterator[Envelope]:
        for envelope in msgspec.msgpack.decode(body, type=list[msgspec.Raw]):
            try:
                yield from self._decoder.decode(ARRAY_OF_1 + envelope)
            except msgspec.ValidationError as error:
                self._reject(f"a message from another version of this program: {error}")

    def verified(self, envelopes: list[Envelope]) -> list[Envelope]:
        """The envelopes without those whose signatures do not verify."""
        authenticator = self._authenticator
        if authenticator is None:
            return envelopes
        verified = []
        for src, to, msg in envelopes:
            try:
                verified.append((src, to, authenticator.verify(msg)))
            except BadMessage as error:
                self._reject(str(error))
        for reason in authenticator.counts:
            self._reject(reason)
        authenticator.counts.clear()
        return verified


def size_of(message: Message) -> int:
    """The size of an encoded message in bytes."""
    return len(_ENCODER.encode(message))


def _decoder(messages: tuple[type, ...]) -> msgspec.msgpack.Decoder[list[Envelope]]:
    kinds: Any = reduce(or_, messages) if messages else Message
    try:
        envelope: Any = tuple.__class_getitem__((NodeId, NodeId, kinds))
        return msgspec.msgpack.Decoder(
            prepared(list.__class_getitem__(envelope)), dec_hook=decode_hook
        )
    except TypeError as error:
        raise UsageError(f"cannot build a decoder for these message types: {error}") from error
