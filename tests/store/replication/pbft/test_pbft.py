"""The service on PBFT: four replicas, one of which may lie. Clients believe two that agree."""

import asyncio
import subprocess
import sys
from collections import Counter
from pathlib import Path
from unittest import mock

import msgspec
import pytest

from quorate import Code, InvalidArgument, Key, Unsupported
from quorate.admin.setup.local_cluster import LocalCluster
from quorate.admin.setup.local_cluster_configs import prepare
from quorate.client.async_client import AsyncClient, core_of
from quorate.errors import UsageError
from quorate.kernel import Receive
from quorate.kernel.events import core
from quorate.protocols.byzantine import pbft
from quorate.protocols.byzantine.pbft.messages import Executed, Group
from quorate.protocols.byzantine.pbft.state import Operation
from quorate.runtime import run
from quorate.store.api import framing, limits, messages
from quorate.store.api.messages import RequestKind
from quorate.store.api.pbft import size_limits
from quorate.store.api.pbft.credentials import Responses, replica_group
from quorate.store.config.files import Members, load_config, load_members
from quorate.store.replication.pbft.replicator import PbftReplicator
from quorate.store.transports.pbft.target import PbftCluster
from quorate.workbench.sim.replayer import load_recording
from quorate.workbench.traces.merge import merge
from support.store.fakes import fake_node
from support.store.results import applied
from support.system.cluster import Replicas, replicas


def backend_in(directory: Path) -> PbftReplicator:
    """A replicator that executes what the test gives it."""
    config = load_config(prepare(directory, 4, 7001, "pbft", signed=False)[0])
    return PbftReplicator(config, lambda _: fake_node())


def patient(cluster: Replicas) -> AsyncClient:
    """A client whose timeouts are long enough for any machine."""
    return AsyncClient(cluster.members, timeout=300.0)


async def settled(cluster: Replicas, requests: int) -> None:
    """Wait until every replica has executed this number of requests."""
    while any(server.replicator.machine.slot < requests for server in cluster.servers.values()):
        await asyncio.sleep(0.005)


@pytest.mark.parametrize("signed", [False, True])
def test_clients_get_and_put_as_with_a_single_machine(tmp_path: Path, signed: bool) -> None:
    async def body() -> None:
        serving = replicas(tmp_path, signed=signed, recorded=True)
        async with serving as cluster, patient(cluster) as one:
            assert await one.put("k", "v") == 1
            item = await one.get("k")
            assert item is not None
            assert (item.value, item.create_revision, item.mod_revision, item.version) == (
                b"v",
                1,
                1,
                1,
            )
            async with patient(cluster) as other:
                assert await other.compare_and_set("k", "other", "w") == 0
                assert await other.compare_and_set("k", "v", "w") == 2
                asked = (other.put(f"l{i}", "x") for i in range(200))
                assert sorted(await asyncio.gather(*asked)) == list(range(3, 203))
            assert [i.key for i in await one.range("k", "l1")] == [b"k", b"l0"]
            assert await one.delete("k") == 203
            assert await one.get("k") is None

    run(body())
    merged, departure = merge([load_recording(path) for path in sorted(tmp_path.glob("n*.trace"))])
    assert departure is None
    # The number of batches depends on timing, but four writes were answered before the last began.
    executed = Counter[str]()
    for record in merged.records:
        match core(record.event):
            case Receive(msg=Executed()):
                executed[record.node] += 1
    assert sum(batches >= 4 for batches in executed.values()) >= 2


def test_a_client_serves_one_event_loop_after_another(tmp_path: Path) -> None:
    async def body() -> None:
        async with replicas(tmp_path) as cluster:
            client = patient(cluster)
            for revision in (1, 2):
                put = client.put("k", "v")
                assert await asyncio.to_thread(asyncio.run, put) == revision

    run(body())


def test_a_client_that_reconnects_learns_the_outcome_of_its_write(tmp_path: Path) -> None:
    async def body() -> None:
        async with replicas(tmp_path) as cluster, patient(cluster) as one:
            assert await one.put("k", "v") == 1
            put = asyncio.ensure_future(one.put("k", "w"))
            quorum = core_of(one)._transport.connections.link
            assert quorum is not None
            while not quorum.is_busy:
                await asyncio.sleep(0)
            quorum.abort()
            assert await put == 2

    run(body())


def test_an_idle_client_closes_its_connections(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("quorate.store.transports.pbft.quorum_connection.IDLE_S", 0.05)

    async def body() -> None:
        async with replicas(tmp_path) as cluster, patient(cluster) as client:
            transports = [server.node.transport for server in cluster.servers.values()]
            for revision in (1, 2):
                assert await client.put("k", "v") == revision
                async with asyncio.timeout(20):
                    while any(each.linked - each.peers for each in transports):
                        await asyncio.sleep(0.005)

    run(body())


@pytest.mark.parametrize("nodes", [4, 7])
def test_a_request_costs_as_many_messages_as_in_the_paper(
    tmp_path: Path, nodes: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    def quiet(members: Members) -> Group:
        """No retransmissions and no view changes, however slow this machine is."""
        return msgspec.structs.replace(replica_group(members), resends=False, views_max=-1)

    monkeypatch.setattr("quorate.store.replication.pbft.replicator.replica_group", quiet)
    monkeypatch.setattr("quorate.store.transports.pbft.quorum_connection.replica_group", quiet)
    monkeypatch.setattr("quorate.store.replication.majority_check.INTERVAL_S", 3_600)
    # The replicas share one event loop, so they may be busy. That notice is not part of PBFT.
    monkeypatch.setattr("quorate._util.load_monitor.LoadMonitor.note_response", lambda _: False)

    async def body() -> None:
        async with replicas(tmp_path, nodes=nodes) as cluster, patient(cluster) as one:
            await one.put("k", "0")
            await settled(cluster, 2)  # a new store orders the first check of a token, too
            before = cluster.sent()
            for number in range(10):
                await one.put("k", str(number))
            await settled(cluster, 12)
            requests = 10  # from the client to the primary
            cost = requests + cluster.sent() - before
            assert cost == 10 * (2 * nodes**2 - nodes + 1) == 10 * pbft.cost(nodes).messages

    run(body())


def test_only_the_client_that_opened_a_session_can_write_in_it(tmp_path: Path) -> None:
    """Another client would use up its numbers, and the owner's commands would have no effect."""
    replicator = backend_in(tmp_path)
    opened = messages.Write(7, 1, 1, 0, [messages.OpenSession()])
    put = messages.Write(7, 2, 1, 0, [messages.Put(b"k", b"v")])

    def told(
        client: str, write: messages.Write
    ) -> messages.Written | messages.ReadResponse | messages.ErrorResponse:
        answer = replicator.executor.execute(Operation(client, 1, framing.encode_body([write])))
        [message] = msgspec.msgpack.decode(answer, type=Responses)
        return message

    assert told("owner", opened) == messages.Written(7, 1, applied(0))
    for write in (opened, put):
        refusal = messages.ErrorResponse(
            RequestKind.WRITE, write.first, Code.SESSION_EXPIRED, mock.ANY, "", 1
        )
        assert told("somebody", write) == refusal
    assert told("owner", put) == messages.Written(7, 2, applied(1))


def test_an_invalid_list_of_requests_is_rejected(tmp_path: Path) -> None:
    replicator = backend_in(tmp_path)
    for op in (
        b"",
        b"x",
        b"\xc1",
        framing.encode_body([7]),
        framing.encode_body("\ud800".encode("utf-8", "surrogatepass")),
        b"\x91\x94\xa1q\x01\x90" + b"\x91" * 5 + b"\x90",  # a query, followed by nested data
        b"\x91\x94\xa1q\x01\x90" + b"\x91" * 100_000 + b"\x90",
    ):
        [told] = msgspec.msgpack.decode(
            replicator.executor.execute(Operation("c", 1, op)), type=Responses
        )
        assert told == messages.ErrorResponse(RequestKind.FRAME, 0, Code.INVALID_ARGUMENT, mock.ANY)


def test_a_deeply_nested_transaction_has_the_same_outcome_on_every_replica(tmp_path: Path) -> None:
    """Whether it can be decoded depends on how deep the stack of a replica is already."""

    def revision_after(nesting: int, frames: int, directory: Path) -> int:
        if frames:
            return revision_after(nesting, frames - 1, directory)
        replicator = backend_in(directory)
        replicator.executor.execute(Operation("c", 1, operations[nesting]))
        return replicator.machine.revision

    put = messages.Write(7, 1, 1, 0, [messages.OpenSession(), messages.Put(b"a", b"")])
    operations = {}
    txn = messages.Txn([], [messages.Put(b"b", b"")])
    for nesting in range(1, 351):
        operations[nesting] = framing.encode_body([put, messages.Write(7, 3, 1, 0, [txn])])
        txn = messages.Txn([], [txn])
    assert revision_after(limits.TRANSACTION_DEPTH_MAX, 0, tmp_path / "valid") == 2
    assert revision_after(350, 0, tmp_path / "n1") == revision_after(350, 400, tmp_path / "n2")


def test_only_a_response_that_is_too_long_is_rejected(tmp_path: Path) -> None:
    replicator = backend_in(tmp_path)
    long = [messages.Put(bytes([65 + i]), bytes(size_limits.VALUE_BYTES_MAX)) for i in range(3)]
    asked = [
        messages.Write(7, 1, 1, 0, [messages.OpenSession(), *long]),
        messages.Query(5, [messages.Get(b"A"), messages.Get(b"B"), messages.Get(b"C")]),
        messages.Query(6, [messages.Get(b"A")]),
        messages.Write(7, 5, 1, 0, [messages.Put(b"", b"")]),
        messages.Query(7, [messages.Get(b"B")]),
        messages.Write(7, 5, 1, 0, [messages.Delete(b"A")]),
    ]
    told = replicator.executor.execute(Operation("c", 1, framing.encode_body(asked)))
    first, second, third, fourth, *later = msgspec.msgpack.decode(told, type=Responses)
    assert first == messages.Written(7, 1, applied(0, 1, 2, 3))
    assert second == messages.ErrorResponse(
        RequestKind.QUERY,
        5,
        Code.INVALID_ARGUMENT,
        mock.ANY,
    )
    assert type(third) is messages.ReadResponse
    assert fourth == messages.ErrorResponse(
        RequestKind.WRITE, 5, Code.INVALID_ARGUMENT, mock.ANY, "", 1
    )
    assert later == [
        messages.ErrorResponse(
            RequestKind.QUERY,
            7,
            Code.OVERLOADED,
            mock.ANY,
        ),
        messages.ErrorResponse(
            RequestKind.WRITE,
            5,
            Code.OVERLOADED,
            mock.ANY,
            "",
            1,
        ),
    ]
    assert len(replicator.machine.keyspace) == 3


def test_no_more_is_read_than_fits_in_a_response(tmp_path: Path) -> None:
    """Otherwise, a short request with a thousand ranges would keep all replicas busy."""
    replicator = backend_in(tmp_path)
    put = messages.Put(b"k", bytes(size_limits.VALUE_BYTES_MAX))
    replicator.executor.execute(
        Operation(
            "c",
            1,
            framing.encode_body([messages.Write(7, 1, 1, 0, [messages.OpenSession(), put])]),
        )
    )
    asked = [messages.Query(number, [messages.Range(b"", b"", 0)] * 1000) for number in range(100)]
    with mock.patch.object(replicator.machine, "read", side_effect=replicator.machine.read) as read:
        replicator.executor.execute(Operation("c", 2, framing.encode_body(asked)))
    assert 0 < read.call_count < 100


def test_large_responses_can_be_read_at_once(tmp_path: Path) -> None:
    async def body() -> None:
        async with replicas(tmp_path) as cluster, patient(cluster) as client:
            keys = [f"k{number}" for number in range(3)]
            await asyncio.gather(*(client.put(key, "x" * 400_000) for key in keys))
            assert len(await client.range()) == 3
            assert None not in await asyncio.gather(*map(client.get, keys))

    run(body())


def test_values_and_transactions_have_lower_limits_than_under_paxos(tmp_path: Path) -> None:
    most = bytes(size_limits.VALUE_BYTES_MAX)
    huge = bytes(limits.VALUE_BYTES_MAX)

    async def body() -> None:
        async with replicas(tmp_path) as cluster, patient(cluster) as client:
            outcomes = await asyncio.gather(
                client.put("a", most),
                client.put("b", most + b"x"),
                client.compare_and_set("a", most + b"x", ""),
                client.compare_and_set("a", most, most + b"x"),
                client.txn(then=[Key(key).put(most) for key in "bcd"]),
                client.compare_and_set("a", huge, huge),
                return_exceptions=True,
            )
            assert [type(outcome) for outcome in outcomes[1:]] == [InvalidArgument] * 5
            assert [(item.key, item.value) for item in await client.range()] == [(b"a", most)]

    run(body())


def test_a_rejection_reaches_only_the_client_that_asked(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("quorate.store.replication.pbft.execution.RESPONSE_BYTES_MAX", 1000)

    async def body() -> None:
        async with replicas(tmp_path) as cluster, patient(cluster) as one:
            for key in "abc":
                await one.put(key, bytes(400))
            with pytest.raises(InvalidArgument, match="1,000"):
                await one.range()
            assert len(await one.range(limit=1)) == 1

    run(body())


def test_a_client_that_believes_one_replica_is_told_to_use_the_cluster_file(tmp_path: Path) -> None:
    async def body() -> None:
        async with replicas(tmp_path) as cluster:
            naive = AsyncClient(",".join(cluster.members.clients().values()))
            async with naive:
                with pytest.raises(Unsupported, match=r"cluster\.toml"):
                    await naive.get("k")
                with pytest.raises(Unsupported, match=r"cluster\.toml"):
                    await naive.put("k", "v")

    run(body())


def test_the_client_of_a_local_pbft_cluster_asks_several_replicas(tmp_path: Path) -> None:
    with LocalCluster(tmp_path, port=0, protocol="pbft").client() as client:
        assert isinstance(core_of(client._async).target, PbftCluster)


def test_a_client_that_can_never_connect_says_why_at_once(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    prepare(tmp_path, 4, 7001, "pbft", signed=False)
    members = load_members(tmp_path / "cluster.toml")
    three = {name: members.replicas[name] for name in ("n1", "n2", "n3")}
    with pytest.raises(UsageError, match=r"\b3$"):
        AsyncClient(msgspec.structs.replace(members, replicas=three))
    monkeypatch.setitem(sys.modules, "cryptography.hazmat.primitives.asymmetric.ed25519", None)
    with pytest.raises(ImportError, match="cryptography"):
        AsyncClient(members)


def test_a_program_that_runs_without_assertions_is_rejected_at_once(tmp_path: Path) -> None:
    prepare(tmp_path, 4, 7001, "pbft", signed=False)
    program = f"from quorate import Client; Client({str(tmp_path / 'cluster.toml')!r})"
    ended = subprocess.run([sys.executable, "-O", "-c", program], capture_output=True, text=True)
    assert "run without -O" in ended.stderr


def test_three_replicas_tolerate_no_traitor(tmp_path: Path) -> None:
    with pytest.raises(UsageError, match=r"\b4\b.*\b3$"):
        prepare(tmp_path, 3, 7001, "pbft", signed=False)
    assert not list(tmp_path.iterdir())
