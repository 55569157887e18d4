"""The formats of messages and records, each with the code that writes and reads it today."""

import functools
import json
import tempfile
import typing
from collections.abc import Callable
from pathlib import Path
from types import SimpleNamespace
from typing import Any, NamedTuple
from unittest import mock

import msgspec

from quorate import fence_file, fence_headers
from quorate.kernel import Authenticated, Signed
from quorate.kernel.process import messages_of
from quorate.protocols.byzantine import pbft
from quorate.protocols.byzantine.pbft import state as pbft_state
from quorate.protocols.paxos import reconfigurable_paxos
from quorate.recipes.jobs.fleet.roster import Version
from quorate.recipes.jobs.shards import shard_locks
from quorate.recipes.jobs.status import RunRecord
from quorate.recipes.jobs.storage.repository import JobRepository
from quorate.recipes.jobs.storage.state import DueRun, JobState
from quorate.recipes.locks.fencing.tokens import ShardLayout, storage_name
from quorate.recipes.locks.queue_entries import Holder
from quorate.recipes.locks.shared_keys import SHARED
from quorate.recipes.objects.calls import idempotency
from quorate.recipes.objects.commit.transactions import fingerprint
from quorate.recipes.objects.schema.stored_schema import StoredSchema
from quorate.runtime.handshake import AuthenticatedLink, Cluster
from quorate.runtime.message_codec import MessageCodec
from quorate.runtime.send_queue import ARRAY_OF_1
from quorate.server.auth import Principal
from quorate.server.replica import initial_state, replicator_class
from quorate.sql.outbox.timing import Repetition
from quorate.sql.status import InDoubtStatus, OutboxStatus, status_key
from quorate.sql.two_phase import decision_log
from quorate.sql.two_phase.ids import TransactionId, key_id
from quorate.sql.two_phase.keyed_call import KeyedCall
from quorate.store.api import attachment, folder_layout, framing, key_layout, messages, users
from quorate.store.api.auth_tokens import hash_token
from quorate.store.api.items import Item
from quorate.store.api.pbft import credentials, signed_config
from quorate.store.api.pbft.busy_notice import ReplicaBusy
from quorate.store.api.pbft.labels import StoreHistory, StoreLabel
from quorate.store.api.pbft.signatures import public_key
from quorate.store.api.pbft.watch_messages import FeedLost, Push
from quorate.store.api.results import RangeResult, Space, StoreInfo
from quorate.store.api.store_ids import fencing_token
from quorate.store.config.connection_string import ConnectionString
from quorate.store.config.embedded import node_name
from quorate.store.config.files import Clocks, Members, Replica
from quorate.store.config.token_format import with_expiry
from quorate.store.state.log_entry import Entry
from quorate.store.state.state_machine import Header, SnapshotChunk
from quorate.store.transports.postgres import notifications, store_copy
from quorate.store.transports.postgres.entries import DatabaseEntry
from support.compatibility.recipes import TEA, Shop
from support.compatibility.samples import RECEIVER, SENDER, Sampler
from support.compatibility.versions import meaning

ROOT_TOKEN = "the token of root"
KEYS = {f"n{number}": f"{number:064}" for number in range(1, 5)}
"""The private keys of the replicas. They are plainly no secrets, and neither is the operator's."""
OPERATOR_KEY = f"{5:064}"

PAXOS = Members(
    cluster="paxos",
    replicas={name: Replica(f"{name}:7101", f"{name}:7001") for name in [*KEYS][:3]},
)
PBFT = signed_config.signed_by(
    OPERATOR_KEY,
    Members(
        cluster="pbft",
        protocol="pbft",
        signed=True,
        clocks=Clocks(max_skew=0.75),
        replicas={
            name: Replica(f"{name}:7101", f"{name}:7001", public_key(key))
            for name, key in KEYS.items()
        },
    ),
)

NEVER_SENT = {
    *("Propose", "ReadIndex", "Truncate", "Begin", "SnapshotRestored"),
    *("AddLearner", "RemoveMember", "TransferLeadership"),
    *("Invoke", "Executed", "Restored", "Answered", "Tick", "Rekeyed", "Rescoped", "Abstain"),
}
"""The messages that a process gives only to its own actor. They may change freely."""


class Format(NamedTuple):
    """The types that share an encoding.

    Attributes:
        parse: Reads the encoding without any type, as lists and dicts.
    """

    kinds: tuple[type, ...]
    encode: Callable[[Any], bytes]
    decode: Callable[[bytes], Any]
    parse: Callable[[bytes], Any] = msgspec.msgpack.decode


def client_frames(union: Any) -> Format:
    """The frames of one direction between a client and a replica."""

    def body_of(frame: bytes) -> bytes:
        [body] = framing.FrameReader().feed(frame)
        return body

    return Format(
        typing.get_args(union),
        framing.encode,
        lambda frame: msgspec.msgpack.decode(body_of(frame), type=union),
        lambda frame: msgspec.msgpack.decode(body_of(frame)),
    )


def _peer_frames(members: Members, *of_clients: type) -> Format:
    """The bodies of frames between nodes. Those of PBFT have real signatures and MACs."""
    config = members.of(SENDER, KEYS[SENDER])
    handled = *messages_of((initial_state(config),)), *replicator_class(config).host_messages
    kinds = tuple(kind for kind in (*handled, *of_clients) if kind.__name__ not in NEVER_SENT)

    def reject(reason: str) -> None:
        raise ValueError(reason)

    def codec_of(node: str) -> MessageCodec:
        authenticator = None
        if members.protocol == "pbft":
            _, authenticator = credentials.node_credentials(
                node, bytes.fromhex(KEYS[node]), members
            )
        return MessageCodec(kinds, authenticator, reject, strict=True)

    sender = codec_of(SENDER)
    receiver = codec_of(RECEIVER)

    def decode(body: bytes) -> Any:
        [(_, _, message)] = receiver.verified(receiver.decode(memoryview(body)))
        return message

    return Format(kinds, lambda it: ARRAY_OF_1 + sender.encode(SENDER, RECEIVER, it), decode)


def _record(kind: type, codec: Any) -> tuple[str, Format]:
    decode = functools.partial(codec.decode, type=kind)
    return kind.__name__, Format((kind,), codec.encode, decode, codec.decode)


def _attachment_line(kind: Any) -> tuple[str, Format]:
    decode = functools.partial(attachment.decode_line, cls=kind)
    return kind.__name__, Format((kind,), attachment.encode_line, decode, msgspec.json.decode)


def _decode_unchecked_schema(data: bytes) -> StoredSchema:
    """Decode a sample, whose references to classes lead nowhere."""
    return msgspec.json.decode(data, type=tuple[StoredSchema])[0]


_PBFT_CLIENT = pbft.Client("client", credentials.replica_group(PBFT), 0)
_RESULTS = (
    Item,
    RangeResult,
    Space,
    StoreInfo,
    users.Identity,
    users.Directory,
    users.Usage,
    users.LeaseInfo,
)
_STORED = Entry, Header, SnapshotChunk, reconfigurable_paxos.Members, DatabaseEntry
_OF_RECIPES = (
    Holder,
    JobState,
    Version,
    RunRecord,
    decision_log.CounterRecord,
    InDoubtStatus,
    OutboxStatus,
    Repetition,
    shard_locks.ShardNote,
)

FORMATS = {
    "from a client": client_frames(messages.FromClient),
    "to a client": client_frames(messages.FromServer),
    "paxos": _peer_frames(PAXOS),
    "pbft": _peer_frames(PBFT, *messages_of((_PBFT_CLIENT,)), Push, FeedLost, ReplicaBusy),
    **dict(_record(kind, msgspec.msgpack) for kind in (*_RESULTS, *_STORED, StoreLabel)),
    **dict(_record(kind, msgspec.json) for kind in _OF_RECIPES),
    **dict(map(_attachment_line, (attachment.Attach, attachment.LocalStatus))),
    "KeyRecord": _record(idempotency.KeyRecord, msgspec.json)[1]._replace(parse=json.loads),
    # Unlike the records above, a schema rejects unknown fields.
    "schema": Format((StoredSchema,), StoredSchema.encode, _decode_unchecked_schema, json.loads),
}


def frames() -> list[dict[str, Any]]:
    """Samples of each type in each format, with their meanings."""
    rows = []
    for name, format in FORMATS.items():
        for kind in format.kinds:
            samples = (Sampler(is_full=is_full).value(kind) for is_full in (True, False))
            for data, sample in {format.encode(each): each for each in samples}.items():
                decoded = format.decode(data)  # unlike the sample, this has signatures
                # The parts of a schema are compared by identity.
                assert decoded == sample or meaning(decoded) == meaning(sample)
                row = {"format": name, "type": kind.__name__, "meaning": meaning(decoded)}
                rows.append(row | {"bytes": data.hex()})
    return rows


def enumerations() -> dict[str, Any]:
    """The value of each member of the enumerations that these formats use."""
    sampler = Sampler(is_full=True)
    for format in FORMATS.values():
        for kind in format.kinds:
            sampler.value(kind)
    members = {f"{kind.__name__}.{it.name}": it.value for kind in sampler.enums for it in kind}
    return dict(sorted(members.items()))


_DIGEST_OF_0_2_0 = 411_993_554_290
"""No release after 0.3.0 computes this digest, but each must find the row that has it."""


def derived_values() -> dict[str, Any]:
    """Names, hashes and proofs at which all versions must arrive."""
    config = PBFT.of(SENDER, KEYS[SENDER])
    with fixed_nonces():
        greeting = signed_config.signed_greeting(
            messages.Hello(node=SENDER), config, PBFT, b"binding"
        )
    operation = pbft_state.Operation("client", 1, b"operation")
    batch = (Authenticated("client", operation, ()),)
    transaction = TransactionId(255, "1a", 7)
    job = JobRepository(mock.Mock(), "a job")
    call = KeyedCall.of("order 7", Shop.stock, (TEA,), {})
    values = {
        "hash of a token": hash_token(ROOT_TOKEN),
        "fencing token": fencing_token(1 << 59, 7),
        "signed config": greeting.signed_config,
        "proof of a replica": greeting.proof,
        "proof of a client": signed_config.login(ROOT_TOKEN, greeting, b"binding").proof,
        "forwarded identity": Principal("hash", "name").to_forwarded("secret"),
        "name of a client": credentials.client_name(bytes(32), "pbft", ROOT_TOKEN),
        "digest of a batch": pbft_state.batch_digest(batch, pbft_state.Stamp(1, 2, "settings")),
        "digest of a checkpoint": pbft_state.digest(
            Sampler(is_full=True).value(pbft_state.Snapshot)
        ),
        "interval of checkpoints": credentials.CHECKPOINT_INTERVAL,
        "window": credentials.WINDOW,
        "keys of a job": [job.state, job.versions, job.record(123)],
        "id of a run": DueRun(90.0, "trigger").id("a job"),
        "row of a lock": storage_name("a lock"),
        "key of a decision counter": decision_log.log_prefix() + transaction.counter_name,
        "name of a branch": transaction.branch_name(1),
        "id of an idempotency key": key_id("order 7"),
        "key of a status": status_key(OutboxStatus("an outbox")),
        "fingerprints of items": [fingerprint(item) for item in (None, b"1", b"1" * 16)],
        "names of embedded replicas": [node_name(at) for at in ("n1", "n1:7002", "[::1]:7001")],
        "key of a retired store": key_layout.RETIRED_KEY,
        "channels of a key in PostgreSQL": sorted(notifications.channels_of_keys([b"a/b/c"])),
        "interval of purges in PostgreSQL": store_copy.PURGE_SLOTS,
        "lock of a shard": shard_locks.lock_name("a job", 3, 16),
        "permits of a shared lock": SHARED,
        "fences of a shard": _fences_of_a_shard(),
        "id of a call with a key": call._id(0, _DIGEST_OF_0_2_0),
        "ids of a call with a key": call.ids,
        "fields of idempotency keys": [idempotency.INDEX_FIELD, idempotency.NOTICE_FIELD],
        "expiry of the default table of keys": [
            idempotency.DEFAULT_PERIOD_S,
            idempotency.DEFAULT_MARK_S,
        ],
        "token that expires": with_expiry("qrt_00", 1_800_000_000.5),
        "prefix of a folder's claim": folder_layout.MARKER_PREFIX,
        "signature in a copied store": _signature_under(StoreHistory(8, 7, 7).scope),
    }
    return meaning(values) | enumerations()


def _fences_of_a_shard() -> dict[str, Any]:
    """What a shard with token 9, in a layout with token 8, sends over HTTP and stores."""
    layout = ShardLayout("a job", "", token=8, lineage=None, shard=1)
    run = SimpleNamespace(name=shard_locks.lock_name("a job", 1, 2), token=9, _layout=layout)
    with tempfile.TemporaryDirectory() as folder, fence_file(Path(folder, "data"), run):
        files = {path.name: path.read_bytes().hex() for path in Path(folder).iterdir()}
    return {"headers": fence_headers(run), "files": files}


def _signature_under(scope: str) -> bytes:
    _, authenticator = credentials.node_credentials(SENDER, bytes.fromhex(KEYS[SENDER]), PBFT)
    authenticator.scope_of = lambda _: scope
    return authenticator.sign(Signed(SENDER, "content")).proof


def connection_strings() -> dict[str, Any]:
    """Connection strings with each option, and their meanings."""
    texts = (
        "n1,n2:7002",
        f"quorate://token@n1:7001,[::1]:7002/paxos?ca=sha256:{'0' * 64}&ca=sha256:{'1' * 64}",
        "quorate://n1:7001/paxos?ca_file=/etc/ca.pem&cert=/etc/a%20user.pem&key=/etc/user.key",
        f"quorate://token@n1:7001/pbft?operator=1:{PBFT.operator}&insecure",
    )
    return {text: meaning(ConnectionString.parse(text)) for text in texts}


# The handshake between nodes.

FIRST_FRAME = b"the first frame"


def fixed_nonces() -> Any:
    """A context in which all nonces are zeros."""
    return mock.patch("secrets.token_bytes", bytes)


def new_link(protocol: str, me: str) -> AuthenticatedLink:
    """One end of a connection that SENDER dials."""
    cluster = Cluster(protocol, KEYS[SENDER].encode())
    if protocol == "pbft":
        cluster, _ = credentials.node_credentials(me, bytes.fromhex(KEYS[me]), PBFT)
        cluster.keys.announcement = b"the config of " + me.encode()
    link = AuthenticatedLink(
        me, cluster, None, dial=RECEIVER if me == SENDER else None, frame_bytes_max=1000
    )
    link.channel_binding = lambda: b"binding"
    return link


def handshake(protocol: str) -> dict[str, str]:
    """All that each end sends on a connection: the handshake, and then one frame."""
    with fixed_nonces():
        links = {name: new_link(protocol, name) for name in (SENDER, RECEIVER)}
        sent = dict.fromkeys(links, b"")
        for one, other in (SENDER, RECEIVER), (RECEIVER, SENDER), (SENDER, RECEIVER):
            data = links[one].take_reply()
            sent[one] += data
            assert not list(links[other].receive(data))
    return {name: (sent[name] + link.seal([FIRST_FRAME])).hex() for name, link in links.items()}
