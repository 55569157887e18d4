"""The public configuration of a Byzantine cluster, signed by its operator.

It names the replicas, their public keys and their shared settings. No replica has the operator's
private key, so a client that knows the public key can take the configuration from any replica, even
a faulty one. Each change raises the *epoch*, and the highest epoch is the valid one.
"""

import secrets
from typing import Any

import msgspec
from msgspec.structs import replace

from quorate._util.decoding import DECODE_ERRORS
from quorate._util.type_preparation import prepared
from quorate.errors import BadMessage
from quorate.store.api import framing, messages
from quorate.store.api.auth_tokens import hash_token, signing_key
from quorate.store.api.pbft.signatures import Purpose, is_signed, public_key, sign
from quorate.store.config.files import KEY_BYTES, Config, Members, without_defaults


def new_private_key() -> str:
    """Return a new key for a replica or an operator."""
    return secrets.token_hex(KEY_BYTES)


def signed_by(operator_key: str, members: Members) -> Members:
    """Sign a configuration for the next epoch with the operator's private key."""
    signed = replace(members, operator=public_key(operator_key), epoch=members.epoch + 1)
    return replace(signed, signature=sign(operator_key, Purpose.CONFIG, _content(signed)).hex())


def encode_config(members: Members) -> bytes:
    """Encode a signed configuration for the network; b"" if the cluster has no operator."""
    if not members.operator:
        return b""
    return framing.encode_body(_content(members) | {"signature": members.signature})


def decode_config(encoded: bytes, operator: str) -> Members | None:
    """Decode a configuration; None if it is malformed or this operator has not signed it."""
    try:
        signed = msgspec.msgpack.decode(encoded, type=prepared(Members))
    except DECODE_ERRORS:
        return None
    return replace(signed, insecure=False) if is_genuine(signed, operator) else None


def is_genuine(signed: Members, operator: str) -> bool:
    """Return whether this operator has signed a configuration."""
    try:
        signature = bytes.fromhex(signed.signature)
    except ValueError:
        return False
    return is_signed(operator, signature, Purpose.CONFIG, _content(signed))


def _content(members: Members) -> dict[str, Any]:
    """The fields that are signed. Whether plain text is allowed is up to each host."""
    content: dict[str, Any] = without_defaults(members.public())
    return {name: value for name, value in content.items() if name not in ("signature", "insecure")}


# The handshake on the client port. A replica proves its identity, and a client proves that it has a
# token without sending it. Both proofs cover the replica's name, a fresh challenge and the TLS
# connection. Otherwise the faulty n1 could connect to n2, present n2's challenge to a client as its
# own, and log in at n2 with the client's response.


def signed_greeting(
    hello: messages.Hello, config: Config, signed: Members, binding: bytes
) -> messages.Hello:
    """Return a replica's greeting with its proof. `binding` identifies the TLS connection."""
    hello = replace(
        hello, signed_config=encode_config(signed), challenge=secrets.token_bytes(KEY_BYTES)
    )
    return replace(hello, proof=sign(config.secret, Purpose.GREETING, *_scope(hello, binding)))


def verify_greeting(greeting: messages.Hello, operator: str, epoch: int, binding: bytes) -> Members:
    """Verify a replica's greeting, and return the signed configuration in it.

    Raises:
        BadMessage: If the operator has not signed the configuration, its epoch is below `epoch`,
            or the sender does not have the key of the replica that it names.
    """
    signed = decode_config(greeting.signed_config, operator)
    if signed is None:
        raise BadMessage(
            "the replica's configuration is not signed by the operator of this cluster, or has a "
            "setting that requires a newer version of Quorate"
        )
    if signed.epoch < epoch:
        raise BadMessage(
            f"the replica's configuration is outdated: expected epoch {epoch} or later, "
            f"got {signed.epoch}"
        )
    replica = signed.replicas.get(greeting.node)
    scope = _scope(greeting, binding)
    if replica is None or not is_signed(replica.key, greeting.proof, Purpose.GREETING, *scope):
        raise BadMessage("the server does not have the key of the replica that it claims to be")
    return signed


def login(token: str, greeting: messages.Hello, binding: bytes) -> messages.Hello:
    """Return the response to a greeting, which proves that the client has a token."""
    proof = sign(signing_key(token), Purpose.LOGIN, *_scope(greeting, binding))
    return messages.Hello(token_hash=hash_token(token), proof=proof)


def is_valid_login(response: messages.Hello, greeting: messages.Hello, binding: bytes) -> bool:
    """Return whether the holder of a token has responded to exactly this greeting."""
    return is_signed(response.token_hash, response.proof, Purpose.LOGIN, *_scope(greeting, binding))


def _scope(greeting: messages.Hello, binding: bytes) -> tuple[object, ...]:
    return greeting.cluster, greeting.node, greeting.challenge, binding
