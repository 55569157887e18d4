"""Whatever a decoder is given, it raises only the errors that it declares.

Checksums and MACs would stop nearly all damage, so the content behind them is fuzzed, too.
"""

import asyncio
import contextlib
import hashlib
import re
import ssl
import tempfile
from collections.abc import Callable
from datetime import UTC, datetime
from decimal import Decimal
from pathlib import Path
from types import SimpleNamespace
from typing import Any, NamedTuple
from unittest import mock

import msgspec
import pytest
from google.protobuf.message import DecodeError
from h2.connection import H2Connection
from hypothesis import example, given, settings

from quorate import IncompatibleVersion, InvalidArgument
from quorate._util.decoding import DECODE_ERRORS, decode_json
from quorate.admin.backups.force_new_cluster import salvage
from quorate.admin.setup.cluster_init import replicas_on, with_keys
from quorate.errors import BadMessage, InvalidType, StorageError, UsageError
from quorate.protocols.byzantine.pbft.messages import Read, group_of
from quorate.protocols.paxos import multi_paxos
from quorate.recipes.codec import Codec
from quorate.recipes.groups import inbox as multicast_inbox
from quorate.recipes.jobs.fleet.roster import Version
from quorate.recipes.jobs.status import JobKind, RunOutcome, RunRecord
from quorate.recipes.jobs.storage.state import Definition, JobState
from quorate.recipes.locks.queue_entries import Holder, holder_in
from quorate.recipes.objects.calls.instance import CACHED_FIELD_BYTES
from quorate.recipes.objects.calls.runner import Runner
from quorate.recipes.objects.commit import transactions
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.commit.workspace import Workspace
from quorate.recipes.objects.offline.tentative import TentativeLog
from quorate.recipes.objects.schema.definition import definition_of
from quorate.recipes.state_machines import log as object_log
from quorate.runtime import wal_segment
from quorate.runtime.handshake import AuthenticatedLink, Cluster
from quorate.runtime.message_codec import MessageCodec
from quorate.runtime.send_queue import ARRAY_OF_1, Reassembler
from quorate.runtime.wal import Wal
from quorate.server import frame_heads, native
from quorate.server.data_directory import write_data_directory
from quorate.server.etcd import call_dispatch, json_messages, protobuf_scan
from quorate.server.replica import initial_state
from quorate.server.tls import ReplicaTls
from quorate.store.api import framing, messages, store_format, values
from quorate.store.api.pbft import signed_config
from quorate.store.api.pbft.labels import StoreLabel, decode_label
from quorate.store.api.pbft.signatures import public_key
from quorate.store.api.pbft.watch_messages import Push
from quorate.store.api.users import Role, User
from quorate.store.config.certificates import Authority
from quorate.store.config.connection_string import ConnectionString
from quorate.store.config.files import Members, Tls, load_config
from quorate.store.etcd import grpc, schema
from quorate.store.health.registry import HealthRegistry
from quorate.store.replication.pbft import store_record
from quorate.store.replication.pbft.access import AccessControl
from quorate.store.replication.pbft.execution import Executor, decode_requests
from quorate.store.replication.pbft.reads import FastReads
from quorate.store.replication.snapshots import SnapshotStore
from quorate.store.replication.statistics import Statistics
from quorate.store.state import backup_file
from quorate.store.state.log_entry import Entry, decode_entry
from quorate.store.state.state_machine import StateMachine
from quorate.store.transports.etcd.url import EtcdUrl
from quorate.store.transports.native import connection
from quorate.store.transports.pbft.watches import QuorumWatches
from quorate.store.transports.postgres import entries
from support.meta.source import ROOT, SERVICE
from support.recipes.bank import Bank
from support.recipes.documents import Script
from support.recipes.releases import SharedObject, change_nothing, migrated
from support.server.etcd_wire import Front, grpc_headers, post
from support.server.secured import SecuredReplica
from support.store.fakes import config_of, first_write, paxos_replicator
from support.system.fuzzing import damaged

pack = msgspec.msgpack.encode


class Decoder(NamedTuple):
    """A function that decodes bytes, and may use an empty directory.

    Attributes:
        samples: Returns valid inputs. It gets a directory, too.
        errors: What the function may raise.
        modules: The modules whose decoding it covers.
    """

    decode: Callable[[bytes, Path], object]
    samples: Callable[[Path], list[bytes]]
    errors: tuple[type[Exception], ...]
    modules: list[str]


DECODERS: dict[str, Decoder] = {}
NOT_FUZZED = {
    "store/api/attachment.py": "decodes only what processes of the same user send locally",
    "recipes/objects/calls/idempotency.py": "`campaigns.decoders` fuzzes the records of keys",
    "admin/objects/object_export.py": "`campaigns.decoders` fuzzes the files",
    "recipes/objects/schema/stored_schema.py": "`campaigns.decoders` fuzzes schemas",
    "recipes/objects/maintenance/control.py": "`test_control` shows a field that is not JSON",
    "_util/type_preparation.py": "it decodes nothing",
    "runtime/round_trip.py": "it decodes what it has just encoded",
    "store/replication/pbft/state_tree.py": "decodes only pieces that match a certified digest",
    "store/replication/pbft/archive.py": "decodes only records whose checksums hold",
    "store/transports/pbft/quorum_connection.py": "decodes only what f + 1 replicas agree on",
    "sql/urls.py": "it passes the program's own URL on to a database driver",
    "store/config/hatch.py": "reads the project's own pyproject.toml, and ignores an invalid one",
    "store/transports/postgres/link.py": "it decodes what it has just encoded",
    "store/transports/postgres/sql_table.py": "decodes only what our own SQL function has built",
    "store/transports/postgres/snapshots.py": "the parts are those of the snapshots fuzzed below",
    "admin/credentials/rotation.py": "reads only its own plan, beside the CA's key",
    "store/config/trust.py": "reads only the certificates among the operator's own files",
}


def fuzzed(
    modules: str, samples: Callable[[Path], list[bytes]], *errors: type[Exception]
) -> Callable[[Callable[[bytes, Path], object]], None]:
    def register(decode: Callable[[bytes, Path], object]) -> None:
        DECODERS[decode.__name__] = Decoder(decode, samples, errors, modules.split())

    return register


def framed(body: bytes) -> bytes:
    return len(body).to_bytes(4) + body


# Client and replica.

WRITE = first_write(
    messages.Put(b"key", b"value"),
    messages.Delete(b"other"),
    messages.SetRole(Role("role")),
    messages.SetUser(User("user", ("role",))),
)
REQUESTS = [
    WRITE,
    messages.Query(1, [messages.Get(b"key"), messages.Range(b"a", b"z")]),
    messages.Hello(token="token"),
    messages.Unwatch(1),
    messages.Pace(1, True),
    messages.Status(),
]
ANSWERS = [
    messages.Hello(leader="n1:7001", tls_cas=[b"ca"]),
    messages.Hello(relay=True),
    messages.ErrorResponse.of_frame(InvalidArgument("why")),
    messages.Pong(1),
]


@fuzzed("server/native.py", lambda _: [*map(pack, REQUESTS)])
def request_up_to_the_store(data: bytes, directory: Path) -> None:
    async def main() -> None:
        replica = await SecuredReplica(directory).start()
        replica.handler._report = mock.Mock(return_value=messages.Done())
        transport = mock.Mock(get_extra_info=lambda _: None, get_write_buffer_size=lambda: 0)
        link = native.NativeConnection(replica.handler, native.Connections(9, 1 << 30, mock.Mock()))
        link.connection_made(transport)
        link.data_received(framing.encode(messages.Hello(token="the token of root")))
        link.data_received(framed(data))
        await replica.write(replica.root, messages.NoOp())  # decides what was proposed before
        await replica.handler.stop()

    asyncio.run(main())


@fuzzed(
    "server/frame_heads.py",
    lambda _: [*map(pack, REQUESTS[:2])],
    BadMessage,
    *DECODE_ERRORS,
)
def request_before_the_login(data: bytes, _: Path) -> None:
    frame_heads.placeholder(data[: frame_heads.HEAD_BYTES])


DATABASE_ENTRY = entries.DatabaseEntry(entries.Action.WRITES, store_format.RELEASE, batches=[WRITE])


@fuzzed(
    "store/transports/postgres/entries.py", lambda _: [pack(DATABASE_ENTRY)], IncompatibleVersion
)
def entry_in_a_database(data: bytes, _: Path) -> None:
    entries.decode_entry(data)


TXN = schema.TxnRequest(
    compare=[schema.Compare(key=b"key", result=schema.CompareResult.LESS, version=1)],
    success=[schema.RequestOp(request_put=schema.PutRequest(key=b"key", value=b"value"))],
)
TXN_JSON = msgspec.json.encode(json_messages.fields_of(TXN))


def etcd_requests(_: Path) -> list[bytes]:
    client = H2Connection()
    client.initiate_connection()
    for stream_id, method in (1, schema.Method.TXN), (3, schema.Method.WATCH):
        client.send_headers(stream_id, [*grpc_headers(method), ("grpc-timeout", "1S")])
        client.send_data(stream_id, grpc.frame(TXN), end_stream=stream_id == 1)
    client.ping(bytes(8))
    client.reset_stream(3)
    watch = b"POST /v3/watch HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n"
    return [
        client.data_to_send(),
        post("/v3/kv/txn", TXN_JSON) + b"GET /health HTTP/1.0\r\n\r\n",
        watch + b"4\r\n{}{}\r\n0\r\n\r\n",
    ]


@fuzzed("", etcd_requests)
def etcd_request_up_to_the_api(data: bytes, _: Path) -> None:
    async def main() -> None:
        on_error = mock.Mock()
        asyncio.get_running_loop().set_exception_handler(on_error)
        listener = Front().listener
        link = listener.accept()
        link.connection_made(
            mock.Mock(get_extra_info=lambda *_: None, is_closing=bool, get_write_buffer_size=int)
        )
        link.data_received(data)
        for _ in range(20):
            await asyncio.sleep(0)
        link.connection_lost(None)
        await listener.stop()
        on_error.assert_not_called()

    with mock.patch.object(call_dispatch, "log") as log:
        asyncio.run(main())
    log.exception.assert_not_called()


@fuzzed(
    "server/frame_heads.py",
    lambda _: [*map(pack, REQUESTS[:2])],
    BadMessage,
    *DECODE_ERRORS,
)
def head_of_a_request(data: bytes, _: Path) -> None:
    frame_heads.placeholder(data[: frame_heads.HEAD_BYTES])


@fuzzed("", lambda _: [TXN.SerializeToString()], grpc.GrpcError, DecodeError)
def fields_of_an_etcd_request(data: bytes, _: Path) -> None:
    protobuf_scan.is_small_without_values(data, schema.TxnRequest.DESCRIPTOR, 100)
    with mock.patch.object(protobuf_scan, "FIELDS_MAX", 10):
        protobuf_scan.check_field_count(data, schema.TxnRequest.DESCRIPTOR)


@fuzzed("server/etcd/json_messages.py", lambda _: [TXN_JSON], grpc.GrpcError)
def etcd_request_as_json(data: bytes, _: Path) -> None:
    for raw in json_messages.Splitter().feed(data):
        json_messages.decode(raw, schema.TxnRequest)


@fuzzed("store/transports/native/connection.py", lambda _: [*map(pack, ANSWERS)])
def answer(data: bytes, _: Path) -> None:
    async def main() -> None:
        link = connection.ReplicaConnection(lambda *_: None)
        link.connection_made(mock.Mock())
        link.data_received(framed(data) + framing.encode(messages.Hello(relay=True)) + data)

    asyncio.run(main())


@fuzzed(
    "store/replication/pbft/execution.py store/api/store_format.py",
    lambda _: [pack(REQUESTS[:2]), pack([("w", 1, 1, 1, 0, [(99, b"")]), ("later", 1)])],
)
def pbft_operation(data: bytes, _: Path) -> None:
    decode_requests(data, store_format.FORMAT)


@fuzzed("store/replication/pbft/reads.py", lambda _: [pack(REQUESTS[1:2])])
def pbft_read(data: bytes, _: Path) -> None:
    store = StateMachine()
    store.store_id = 1
    executor = Executor(
        store,
        AccessControl("cluster", "", store),
        mock.Mock(),
        Statistics(),
        Members(cluster="cluster", replicas={}),
    )
    FastReads(executor, bool).reply("client", Read(1, data))


def feed_frames(_: Path) -> list[bytes]:
    events: list[Any] = [(b"key", (b"value", 2, 2, 1, 0), 2, None)]
    changes = messages.Changes(1, 2, False, events, False, 1)
    return [*map(pack, (changes, messages.Progress(2, 1), ANSWERS[2]))]


@fuzzed("store/transports/pbft/watches.py", feed_frames)
def pbft_feed(data: bytes, _: Path) -> None:
    async def main() -> None:
        group = group_of(4, signed=False, interval=1, window=1, views=0, resends=True)
        tell = mock.Mock()
        delivered: list[messages.Changes] = []
        watches = QuorumWatches(group, mock.Mock(), tell, delivered.append)
        watches.begin(messages.Watch(id=1, start=b"", end=b"", since=1))
        watches.on_response(messages.Changes(1, 1, False, [], True, 1))
        liar, subscription = tell.call_args.args
        watches.on_message(liar, Push(subscription.feed, 0, framed(data) + data))
        assert not [page for page in delivered if page.events]

    asyncio.run(main())


# Peers.


def new_link(me: str, dial: str | None = None) -> AuthenticatedLink:
    return AuthenticatedLink(
        me, Cluster("c", b"secret" * 4), None, dial=dial, frame_bytes_max=1 << 20
    )


def rosters(_: Path) -> list[bytes]:
    members = Members(cluster="c", protocol="pbft", replicas=replicas_on(["a", "b", "c", "d"]))
    return [signed_config.encode_config(with_keys(members).members)]


@fuzzed("store/api/pbft/signed_config.py", rosters)
def roster_of_another_operator(data: bytes, _: Path) -> None:
    assert signed_config.decode_config(data, public_key("01" * 32)) is None


def paxos_policy() -> Any:
    return paxos_replicator(config_of("n2"))[1].transport.policy


@fuzzed("store/replication/paxos/store_check.py", lambda _: [paxos_policy().label()], BadMessage)
def paxos_label(data: bytes, _: Path) -> None:
    policy = paxos_policy()
    policy.admits("n2", policy.label(), data)


@fuzzed("store/api/pbft/labels.py", lambda _: [pack(StoreLabel())])
def pbft_label(data: bytes, _: Path) -> None:
    decode_label(data)


@fuzzed(
    "store/replication/pbft/store_record.py",
    lambda _: [msgspec.json.encode(store_record.StoreRecord())],
    StorageError,
)
def pbft_store_record(data: bytes, directory: Path) -> None:
    (directory / store_record.RECORD_FILE).write_bytes(data)
    store_record.read_record(directory, has_voted=True)


def handshake_frames(_: Path) -> list[bytes]:
    return [new_link("n1", "n2").take_reply()[4:], pack([bytes(32)] * 2), pack([bytes(32)])]


@fuzzed("runtime/handshake.py", handshake_frames, BadMessage)
def peer_handshake(data: bytes, _: Path) -> None:
    greeted = new_link("n2")
    list(greeted.receive(new_link("n1", "n2").take_reply()))
    for link in (new_link("n2"), new_link("n1", "n2"), greeted):  # one for each stage
        with contextlib.suppress(BadMessage):
            list(link.receive(framed(data) + data))
        assert not link.open


def new_codec() -> MessageCodec:
    kinds = multi_paxos.Propose, multi_paxos.ReadIndex
    return MessageCodec(kinds, None, lambda _: None, strict=False)


def peer_frames(_: Path) -> list[bytes]:
    return [ARRAY_OF_1 + new_codec().encode("n1", "n2", multi_paxos.Propose(b"value"))]


@fuzzed("runtime/message_codec.py", peer_frames, BadMessage)
def peer_message(data: bytes, _: Path) -> None:
    if (whole := Reassembler().join(memoryview(data), 1 << 20)) is not None:
        new_codec().decode(whole)


# Settings and certificates.

CONFIG = b"""cluster="c"\nnode="n1"\nsecret="0123456789abcdef"\ndirectory="~/n1"
tls={cert="n1.pem"}\nlisten={client="*:1"}\nreplicas.n1={peer="h:1",client="[::1]:2"}"""
STRINGS = [b"quorate://qrt_1@h:1,[::1]:2/c?ca_file=~/a&cert=b", b"h:1?insecure"]


@fuzzed("store/config/connection_string.py", lambda _: STRINGS, UsageError)
def connection_string(data: bytes, _: Path) -> None:
    str(ConnectionString.parse(data.decode(errors="replace")))


@fuzzed(
    "store/transports/etcd/url.py",
    lambda _: [b"etcd://u:%25@h,[::1]:2?ca=~/a&cert=b&tls"],
    UsageError,
)
def etcd_url(data: bytes, _: Path) -> None:
    str(EtcdUrl.parse(data.decode(errors="replace")))


@fuzzed("store/config/files.py", lambda _: [CONFIG], UsageError)
def configuration(data: bytes, directory: Path) -> None:
    (directory / "n1.toml").write_bytes(data)
    config = load_config(directory / "n1.toml")
    config.client_listener()
    config.peer_listener()


@fuzzed(
    "store/config/environment.py", lambda _: [b'{"n1":{"peer":"h:1","client":"h:2"}}'], UsageError
)
def environment(data: bytes, directory: Path) -> None:
    (directory / "n1.toml").write_bytes(CONFIG)
    load_config(directory / "n1.toml", {"QUORATE_REPLICAS": data.decode(errors="replace")})


AUTHORITY = Authority.create("c")
PEM = AUTHORITY.issue_replica("n1", ["n1"])
CA_PEM = PEM[PEM.rindex(b"-----BEGIN CERTIFICATE") :]


@fuzzed(
    "server/tls.py store/config/certificates.py",
    lambda _: [ssl.PEM_cert_to_DER_cert(CA_PEM.decode())],
    UsageError,
)
def certificate(data: bytes, directory: Path) -> None:
    ca = ssl.DER_cert_to_PEM_cert(data).encode()
    AUTHORITY.save(directory)
    (directory / "ca.pem").write_bytes(ca)
    with contextlib.suppress(UsageError):
        Authority.load(directory)
    (directory / "n1.pem").write_bytes(PEM.replace(CA_PEM, ca))
    ReplicaTls(Tls(str(directory / "n1.pem")), "n1")


# Files of data. Their samples are lists of records, which get valid checksums.

ENTRY = pack(Entry(1, 1, 1, [WRITE]))
FILE_ERRORS = StorageError, UsageError


def records_of(pattern: str, directory: Path) -> list[Any]:
    """The header and the records of a file of a small store."""
    store = StateMachine()
    store.apply(decode_entry(ENTRY))
    data = directory / pattern[2:]
    asyncio.run(write_data_directory(store, config_of(directory=data)))
    content = next(data.glob(pattern)).read_bytes()
    header, at = wal_segment.read_header(content)
    bodies = [body for body, _ in wal_segment.records(content, header.salt, at) if body]
    return [header, *map(msgspec.Raw, bodies)]


def bodies_in(data: bytes) -> list[bytes]:
    with contextlib.suppress(ValueError, RecursionError):
        return [*map(bytes, msgspec.msgpack.decode(data, type=list[msgspec.Raw]))] or [data]
    return [data]


def segment(header: bytes, *bodies: bytes) -> bytes:
    with mock.patch.object(msgspec.msgpack, "encode", return_value=header):
        content = wal_segment.pack_header(mock.Mock())
    with contextlib.suppress(*FILE_ERRORS):
        salt = wal_segment.read_header(content)[0].salt
        for body in bodies:
            record = bytearray(wal_segment.BODY_AT) + body
            wal_segment.seal(salt, len(content), record)
            content += record
    return content


def log_records(directory: Path) -> list[bytes]:
    return [pack(records_of("*.wal", directory))]


@fuzzed("runtime/wal_segment.py runtime/state_codec.py", log_records, *FILE_ERRORS)
def log_file(data: bytes, directory: Path) -> None:
    (directory / "data").mkdir()
    (directory / "data/000000000002.wal").write_bytes(segment(*bodies_in(data)) + bytes(1024))
    Wal(directory / "data", cluster="c", initial=initial_state(config_of())).close()


@fuzzed("admin/backups/force_new_cluster.py", log_records, UsageError)
def salvaged_log(data: bytes, directory: Path) -> None:
    (directory / "000000000002.wal").write_bytes(segment(*bodies_in(data)) + bytes(1024))
    with contextlib.suppress(UsageError):  # even the sample lacks its snapshot
        salvage([directory], directory / "scratch")


@fuzzed("store/state/log_entry.py", lambda _: [ENTRY], StorageError)
def log_entry(data: bytes, _: Path) -> None:
    decode_entry(data)


@fuzzed("store/state/state_machine.py", lambda at: [pack(records_of("*.state", at))], *FILE_ERRORS)
def snapshot_file(data: bytes, directory: Path) -> None:
    (directory / "000000000001.state").write_bytes(segment(*bodies_in(data), b""))
    SnapshotStore(directory).load()


def backup_records(directory: Path) -> list[bytes]:
    return [pack([backup_file.BackupInfo("c", 1, 1, 0.0), *records_of("*.state", directory)[1:]])]


@fuzzed("store/state/backup_file.py", backup_records, UsageError)
def backup(data: bytes, directory: Path) -> None:
    content = backup_file.MAGIC + b"".join(map(framed, (*bodies_in(data), b"")))
    (directory / "backup").write_bytes(content + hashlib.sha256(content).digest())
    backup_file.read_backup(directory / "backup")


# Values in the store, which any user with the right may have written.

DEFINITION = Definition(next(iter(JobKind)))
NOW = datetime(2030, 1, 1, tzinfo=UTC)
RECORDS = [
    JobState("job", DEFINITION, 1, 0.0, 0.0),
    Version("1", "job", DEFINITION, 1),
    RunRecord(id="1", scheduled=NOW, ended=NOW, outcome=RunOutcome.SKIPPED),
    Holder("host", 1, 0.0),
]


@fuzzed("_util/decoding.py", lambda _: [*map(msgspec.json.encode, RECORDS)], BadMessage)
def record_of_a_job_or_lock(data: bytes, _: Path) -> None:
    holder_in(data)
    for kind in (*map(type, RECORDS), Any):
        with contextlib.suppress(BadMessage):
            decode_json(data, kind)


@fuzzed("recipes/groups/inbox.py", lambda _: [b"[1,[]]"])
def messages_of_a_group(data: bytes, _: Path) -> None:
    health = HealthRegistry().indicator("group")
    inbox = multicast_inbox.Inbox(Codec(int, "message"), SimpleNamespace(joined=[None]), health)
    inbox._decode(multicast_inbox.MessageBatch(SimpleNamespace(id=1, info=""), 1, data))


STATE = Codec(list[Bank | set[int] | Decimal], "state")


@fuzzed(
    "recipes/codec/converter.py",
    lambda _: [STATE.encode([Bank({"a": 1}), {2}, Decimal(3)])],
    BadMessage,
)
def state_of_an_object(data: bytes, _: Path) -> None:
    STATE.decode(data)


def deposit_request() -> bytes:
    workspace = Workspace(Document())
    Runner("bank", definition_of(Bank)).call(workspace, Bank.deposit, ("ada", 5), {})
    transaction = transactions.ObjectTransaction(1, workspace.reads, workspace.writes()[0])
    return msgspec.msgpack.encode(transactions.Request(1, transaction))


def snapshot_of_a_bank() -> bytes:
    document = Document()
    document.apply(deposit_request())
    return b"".join(document.snapshot())


@fuzzed("recipes/state_machines/log.py", lambda _: [deposit_request()], BadMessage)
def request_to_an_object(data: bytes, _: Path) -> None:
    Document().apply(data)


@fuzzed(
    "recipes/state_machines/log.py",
    lambda _: [msgspec.msgpack.encode(object_log.MachineEntry(1.5, 0, [b"command"]))],
    BadMessage,
)
def entry_of_an_object(data: bytes, _: Path) -> None:
    object_log.decode_entry(object_log.StoredEntry(0, "id", data), object_log.LogPosition.first())


@fuzzed(
    "recipes/objects/commit/transactions.py",
    lambda _: [snapshot_of_a_bank()],
    BadMessage,
    IncompatibleVersion,
)
def snapshot_of_an_object(data: bytes, _: Path) -> None:
    document = Document()
    document.restore(data)
    workspace = Workspace(document)
    Runner("bank", definition_of(Bank)).call(workspace, Bank.deposit, ("ada", 5), {})
    workspace.writes()


@fuzzed(
    "_util/decoding.py",
    lambda _: [b'{"account":"ada","amount":5,"$schemas":{"amount":{"fields":{"amount":["int"]}}}}'],
    InvalidType,
)
def arguments_of_a_tentative_call(data: bytes, _: Path) -> None:
    definition_of(Bank).commands["deposit"].decode_arguments(data)


@fuzzed("recipes/objects/calls/migrations.py", lambda _: [b'{"a":1}'], BadMessage, UsageError)
def field_in_a_migration(data: bytes, _: Path) -> None:
    workspace = Workspace(SharedObject(Bank).document)
    workspace.set_field("balances", data)
    Runner("bank", definition_of(migrated(Bank, change_nothing))).migrate(workspace)


@fuzzed(
    "recipes/objects/fields/loaded_fields.py", lambda _: [b'[{"a":1},[2]]'], IncompatibleVersion
)
def large_list(data: bytes, _: Path) -> None:
    workspace = Workspace(Document())
    workspace.set_field("notes", data.ljust(CACHED_FIELD_BYTES))
    Runner("test", definition_of(Script)).read(workspace, lambda it: len(it.notes), (), {})


@fuzzed("recipes/objects/offline/tentative.py", lambda _: [b'[1,"attempt"]'], BadMessage)
def record_of_a_directory(data: bytes, path: Path) -> None:
    owner = SimpleNamespace(_journal=SimpleNamespace(id="laptop", directory=path))
    owner._document = SimpleNamespace(item=lambda *_: data)
    TentativeLog._progress(owner)


@fuzzed("store/api/values.py", lambda _: [b'{"a":[1]}'], msgspec.ValidationError)
def typed_value(data: bytes, _: Path) -> None:
    values.decode(data, dict[str, Any])


# cryptography warns of a negative serial number. Only pytest's settings make that an exception.
@pytest.mark.filterwarnings("ignore:Parsed a serial number which wasn't positive")
@pytest.mark.parametrize("name", DECODERS)
def test_a_decoder_raises_only_its_declared_errors(name: str, tmp_path: Path) -> None:
    decoder = DECODERS[name]
    samples = decoder.samples(tmp_path)

    def decode(data: bytes) -> None:
        with tempfile.TemporaryDirectory(dir=tmp_path) as directory:
            decoder.decode(data, Path(directory))

    @settings(max_examples=settings().max_examples // 3)
    @given(damaged(samples))
    @example(b"")
    @example(b"[" * 5000)
    @example(b"\x91" * 5000)
    def fuzz(data: bytes) -> None:
        with contextlib.suppress(*decoder.errors):
            decode(data)

    for sample in samples:  # otherwise the damage would hide behind another error
        decode(sample)
    fuzz()


def test_no_decoder_is_forgotten() -> None:
    decodes = re.compile(r"(msgpack|json|tomllib)\.(decode|Decoder|loads)\b|x509\.load|parse_qsl")
    package = ROOT / "src/quorate"
    found = {
        str(file.relative_to(package))
        for part in (*SERVICE, "runtime/", "_util/")
        for file in (package / part).rglob("*.py")
        if decodes.search(file.read_text())
    }
    covered = {module for decoder in DECODERS.values() for module in decoder.modules}
    assert found == covered | NOT_FUZZED.keys(), "add it above, or use decode_json"
