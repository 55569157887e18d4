"""What a leading replica does with requests, apart from the protocol."""

from __future__ import annotations

import asyncio
import resource
import time
from pathlib import Path
from types import SimpleNamespace
from typing import Any, cast
from unittest import mock

import msgspec
import pytest
import uvloop

from quorate import Code, InvalidArgument, ServiceError
from quorate.errors import DataLost, StorageError
from quorate.kernel import Ballot, Message
from quorate.properties.log import Decided
from quorate.protocols import multi_paxos
from quorate.protocols import reconfigurable_paxos as protocol
from quorate.protocols.reconfigurable_paxos import Member, value_of
from quorate.service.api import messages
from quorate.service.api.messages import MemberAction
from quorate.service.config import Members, Replica, save_config
from quorate.service.replication import paxos
from quorate.service.replication.flow_control import each
from quorate.service.replication.membership import Membership
from quorate.service.replication.paxos import PaxosOrdering
from quorate.service.server import replica as server
from quorate.service.server.main import run_replica
from quorate.service.store.log_entry import ANEW, CLOSED, Entry, decode_entry, encode_entry
from quorate.service.store.state_machine import StateMachine


class Leader(PaxosOrdering):
    """Leads, and records what it would submit to the protocol."""

    leads = True  # type: ignore[assignment]

    def __init__(self, directory: Path) -> None:
        members = Members(cluster="c", replicas={"n1": Replica("h:1", "h:2")})
        super().__init__(members.of("n1", "secret"))
        self.node: Any = None  # only needed for snapshots
        self.submitted: list[Message] = []

    def submit(self, message: Message) -> None:
        self.submitted.append(message)


class Client:
    full = False
    unsent_bytes = 0

    def __init__(self) -> None:
        self.heard: list[Any] = []

    def send(self, message: Any) -> None:
        self.heard.append(message)


def entry(slot: int, *commands: messages.Command) -> Decided:
    batch = messages.Write(1, 1, 1, 0, [messages.OpenSession(), *commands])
    return Decided(slot, msgspec.msgpack.encode(Entry(0, 0, 0, [batch])))


def test_a_new_leader_does_not_answer_watches_from_an_earlier_state(tmp_path: Path) -> None:
    """Its store may not yet contain all writes that the previous leader acknowledged."""

    async def body() -> None:
        leader, client, former = Leader(tmp_path), Client(), Client()
        leader.watch(client, messages.Watch(1, b"", b"", -1))
        leader.watch(former, messages.Watch(1, b"", b"", -1))
        await asyncio.sleep(0)
        assert leader.submitted == [multi_paxos.ReadIndex(1)]
        leader.unwatch(former)  # it disconnects while waiting
        leader.on_output("n1", multi_paxos.ReadIndexReady(1, 1))
        assert client.heard == []
        leader.on_output("n1", entry(1, messages.Put(b"k", b"v")))
        leader.on_output("n1", Decided(2, b""))
        assert [change.events[0][0] for change in client.heard] == [b"k"]
        assert former.heard == []

    asyncio.run(body())


def test_a_leader_serves_again_once_stuck_reads_are_over(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """They wait until a slow disk has stored what the leader took over from its predecessor."""
    now = [100.0]
    monkeypatch.setattr(paxos, "time", SimpleNamespace(monotonic=lambda: now[0]))

    async def body() -> None:
        leader, client = Leader(tmp_path), Client()
        leader.take(client, messages.Query(1, [messages.Get(b"k")]), b"")
        await asyncio.sleep(0)
        leader.on_output("n1", multi_paxos.ReadIndexReady(1, 1))
        now[0] += 1
        leader._watch()
        assert not leader.serves
        assert [refusal.code for refusal in client.heard] == [Code.NOT_LEADER]
        leader.on_output("n1", entry(1, messages.Put(b"k", b"v")))
        assert leader.serves

    asyncio.run(body())


def test_a_new_leader_does_not_rely_on_a_read_index_of_an_earlier_term(tmp_path: Path) -> None:
    """Another replica may have led in between, and acknowledged writes."""

    async def body() -> None:
        leader, client = Leader(tmp_path), Client()
        leader.take(client, messages.Query(1, [messages.Get(b"k")]), b"")
        await asyncio.sleep(0)
        leader.on_output("n1", multi_paxos.ReadIndexReady(1, 1))
        leader.on_output("n1", multi_paxos.SteppedDown("n2"))
        leader.on_output("n1", multi_paxos.Leading(Ballot(3, "n1")))
        leader.take(client, messages.Query(2, [messages.Get(b"k")]), b"")
        await asyncio.sleep(0)
        leader.on_output("n1", entry(1, messages.Put(b"k", b"v")))
        assert [type(answer) for answer in client.heard] == [messages.Refused]
        leader.on_output("n1", multi_paxos.ReadIndexReady(2, 1))
        assert client.heard[-1].id == 2

    asyncio.run(body())


def test_a_candidate_does_not_call_itself_the_leader(tmp_path: Path) -> None:
    """Otherwise, clients would connect to it again."""
    members = Members(cluster="c", replicas={n: Replica("h:1", f"{n}:2") for n in ("n1", "n2")})
    ordering = PaxosOrdering(members.of("n1", "secret"))
    replica = ordering.initial_state(ordering.config)
    named = []
    for node in ("n1", "n2"):
        promised = msgspec.structs.replace(replica, promised=Ballot(1, node))
        ordering.node = cast("Any", SimpleNamespace(actor=promised))
        named.append(ordering.leader())
    assert named == ["", "n2:2"]


def test_a_replica_whose_snapshot_is_gone_does_not_start(tmp_path: Path) -> None:
    """Otherwise, it could lead with no data to answer from."""
    leader = Leader(tmp_path)
    replica = leader.initial_state(leader.config)
    snapshot = msgspec.structs.replace(replica.snapshot, slot=7)
    leader.node = SimpleNamespace(actor=msgspec.structs.replace(replica, snapshot=snapshot))
    with pytest.raises(StorageError, match="member replace n1"):
        leader.begin()


def test_a_replica_that_must_be_replaced_names_the_command(tmp_path: Path) -> None:
    members = Members(cluster="c", replicas={"n1": Replica("127.0.0.1:1", "127.0.0.1:2")})
    save_config(members.of("n1", "secret" * 4), tmp_path / "n1.toml")
    (tmp_path / "n1.used").touch()
    with pytest.raises(DataLost, match=f"`quorate member replace n1 --dir {tmp_path}`"):
        run_replica(tmp_path / "n1.toml")


def test_a_log_of_another_version_is_not_called_damaged() -> None:
    with pytest.raises(StorageError, match="another version of Quorate wrote this log"):
        decode_entry(msgspec.msgpack.encode([1, 2, []]))


class FormerEntry(msgspec.Struct, array_like=True):
    """As earlier versions read it."""

    origin: int
    number: int
    now_ms: int
    batches: list[messages.Write]


def test_closed_sessions_make_room_by_an_entry_that_earlier_versions_refuse(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """They would go on without it, and their state would differ from then on."""
    monkeypatch.setattr(StateMachine, "_has_room", lambda _: False)
    leader, client = Leader(tmp_path), Client()
    leader._in_flight = {n: [(client, messages.Write(1, 1, 1, 0, []))] for n in (1, 2)}
    for slot in (1, 2):
        batch = messages.Write(1, 1, 1, 0, [messages.OpenSession()])
        value = msgspec.msgpack.encode(Entry(leader._origin, slot, 0, [batch]))
        leader.on_output("n1", Decided(slot, value))
    assert [answer.code for answer in client.heard] == [Code.OVERLOADED] * 2
    (proposal,) = leader.submitted  # once a second
    assert decode_entry(cast("multi_paxos.Propose", proposal).value).number == CLOSED
    for number in (ANEW, CLOSED):
        with pytest.raises(msgspec.ValidationError):
            msgspec.msgpack.decode(encode_entry(1, number, 0, []), type=FormerEntry)


def test_a_replica_with_few_files_keeps_some_for_clients(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(server, "raise_file_limit", lambda: 64)
    members = Members(cluster="c", replicas={"n1": Replica("h:1", "h:2")})
    replica = server.Server(members.of("n1", "secret" * 4), lambda _: None)
    clients = [mock.Mock() for _ in range(30)]
    for client in clients:
        replica.joined(client)
    assert not any(client.close.called for client in clients)


def test_the_file_limit_is_raised_as_far_as_the_system_allows(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """macOS reports no limit, but refuses large values."""

    def limit(_: int, limits: tuple[int, int]) -> None:
        if limits[0] > 61_440:
            raise ValueError("current limit exceeds maximum limit")

    monkeypatch.setattr("resource.getrlimit", lambda _: (256, resource.RLIM_INFINITY))
    monkeypatch.setattr("resource.setrlimit", limit)
    assert 10_000 < server.raise_file_limit() <= 61_440


def test_the_client_that_uses_most_memory_is_disconnected_when_memory_is_short(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(server, "KEPT_BYTES_MAX", 10_000)
    monkeypatch.setattr(server, "LOOK_BYTES", 1)
    members = Members(cluster="c", replicas={"n1": Replica("h:1", "h:2")})
    replica = server.Server(members.of("n1", "secret" * 4), lambda _: None)
    transports = []
    for sent, unread in ((100, 0), (5_000, 0), (100, 5_500)):
        transports.append(transport := mock.Mock())
        transport.get_write_buffer_size.return_value = unread
        connection = server.Connection(replica)
        connection.connection_made(transport)
        connection.data_received((1 << 20).to_bytes(4) + bytes(sent))  # a part of a request
    assert [each.abort.called for each in transports] == [False, False, True]


def test_the_answer_to_a_change_of_members_is_true(monkeypatch: pytest.MonkeyPatch) -> None:
    """A client that was told that the change may still happen asks again, and gets the file."""
    config = Members(cluster="c", replicas={"n1": Replica("h:1", "h:2")}).of("n1", "secret")
    membership, node = Membership(config), cast("Any", mock.Mock())
    seats = Member("n1", "a disk"), Member("n2", "", False, "h:3 h:4")
    membership.adopt(value_of(protocol.Members(2, seats)), node)

    monkeypatch.setattr("quorate.service.replication.membership.CHANGE_S", -1)
    lead = membership.change(
        messages.Reconfigure(MemberAction.LEAD, "n2"), lambda: "n1", pytest.fail
    )
    with pytest.raises(ServiceError, match="n2 did not take over in time"):
        asyncio.run(lead)

    def add(client: str) -> None:
        request = messages.Reconfigure(MemberAction.ADD, "n2", "h:3", client)
        asyncio.run(membership.change(request, lambda: "n1", pytest.fail))

    add("h:4")
    with pytest.raises(InvalidArgument, match="n2 is a member already, at h:3 h:4"):
        add("h:5")


def test_a_member_that_returns_at_another_address_is_reached_there() -> None:
    """The files of the other replicas still have the old address."""
    places = {"n1": Replica("h:1", "h:2"), "n2": Replica("old:3", "old:4")}
    membership = Membership(Members(cluster="c", replicas=places).of("n1", "secret"))
    node = cast("Any", mock.Mock())
    first = Member("n1", "a disk", True, "0.0.0.0:1 0.0.0.0:2")
    membership.adopt(value_of(protocol.Members(2, (first,))), node)

    def decide(change: Any) -> None:
        seats = first, Member(change.name, "", False, change.address)
        membership.adopt(value_of(protocol.Members(3, seats)), node)

    request = messages.Reconfigure(MemberAction.ADD, "n2", "new:3", "new:4")
    asyncio.run(membership.change(request, lambda: "n1", decide))
    assert membership.endpoints() == {"n1": "h:2", "n2": "new:4"}
    assert membership.peers() == {"n1": "h:1", "n2": "new:3"}
    asyncio.run(membership.change(request, lambda: "n1", pytest.fail))


NOT_UTF_8 = messages.encode(messages.Reconfigure(MemberAction.LEAD, "n2")).replace(
    b"n2", b"\xff\xff"
)
TOO_DEEP = b"\0\0\x27\x13\x92\xa1p" + b"\x91" * 9999 + b"\x90"  # a ping, and more
# A command that some replica cannot read must not get into the log: none would start again.
DEEP = b"\0\0\0\x0a\x97\xa1w\1\1\1\0\x90\x91\x90"  # a write, and more


@pytest.mark.parametrize("frame", [b"\0\0\0\1\xc1", b"\xff\xff\xff\xff", NOT_UTF_8, TOO_DEEP, DEEP])
def test_an_invalid_request_ends_the_connection_with_the_reason(frame: bytes) -> None:
    replica, transport = mock.Mock(), mock.Mock()
    replica.hello.return_value = messages.Hello()
    connection = server.Connection(replica)
    connection.connection_made(transport)
    connection.data_received(frame)
    (answer,) = messages.FrameReader().feed(transport.write.call_args.args[0])
    assert b"bad frame: " in answer
    transport.close.assert_called_once()


def test_a_write_that_came_too_late_does_not_count_as_stuck(tmp_path: Path) -> None:
    """Otherwise, a single replica would refuse everything from then on."""

    async def body() -> None:
        leader, client = Leader(tmp_path), Client()
        leader.node = SimpleNamespace(disk_is_full=False)
        leader._writes.append((client, messages.Write(1, 1, 1, 1, [messages.OpenSession()]), b""))
        leader._flush()
        assert [refusal.code for refusal in client.heard] == [Code.DEADLINE_EXCEEDED]
        leader._writing.watch(time.monotonic() + 60)
        assert leader.serves

    asyncio.run(body())


def test_an_entry_has_only_as_many_commands_as_can_be_applied_quickly(tmp_path: Path) -> None:
    """Replicas process no messages meanwhile. Applying 90,000 short commands took a second."""

    async def body() -> None:
        leader = Leader(tmp_path)
        leader.node = SimpleNamespace(disk_is_full=False)
        write = messages.Write(1, 1, 1, 0, [messages.Delete(b"k")] * 512)
        leader._writes.extend([(Client(), write, messages.encode_body(write))] * 100)
        leader._propose()
        (proposal,) = leader.submitted
        batches = decode_entry(proposal.value).batches  # type: ignore[attr-defined]
        assert 5_000 < sum(len(batch.commands) for batch in batches) < 15_000

    asyncio.run(body())


def test_a_copy_is_another_store_before_its_first_write(tmp_path: Path) -> None:
    """That may come before the news that it leads, which waits for the disk: a lease would get the
    number of one that the original has granted since, and whose holder may still renew it."""

    async def body() -> None:
        leader, write = Leader(tmp_path), messages.Write(1, 1, 1, 0, [messages.OpenSession()])
        actor = SimpleNamespace(disk="the original", incarnation="a copy")
        leader.node, leader._copied = SimpleNamespace(disk_is_full=False, actor=actor), True
        leader._writes.append((Client(), write, messages.encode_body(write)))
        leader._propose()
        entries = [decode_entry(proposal.value) for proposal in cast("Any", leader.submitted)]
        assert [entry.number for entry in entries] == [ANEW, 1]

    asyncio.run(body())


def test_a_copy_is_another_store_though_its_original_was_a_copy_too(tmp_path: Path) -> None:
    """Before it leads, it may learn from others what has made the original another store."""

    async def body() -> None:
        leader = Leader(tmp_path)
        actor = SimpleNamespace(disk="the original", incarnation="a copy")
        leader.node, leader._copied = SimpleNamespace(disk_is_full=False, actor=actor), True
        leader.on_output("n1", Decided(1, encode_entry(1, ANEW, 0, [])))
        leader.on_output("n1", multi_paxos.Leading(Ballot(3, "n1")))
        (proposal,) = cast("Any", leader.submitted)
        assert decode_entry(proposal.value).number == ANEW
        leader.on_output("n1", Decided(2, proposal.value))
        leader.on_output("n1", multi_paxos.Leading(Ballot(5, "n1")))
        assert len(leader.submitted) == 1

    asyncio.run(body())


def test_a_short_lease_ends_in_time_beside_a_long_one(tmp_path: Path) -> None:
    async def body() -> None:
        leader, loop = Leader(tmp_path), asyncio.get_running_loop()
        for first, ttl_ms in enumerate((600_000, 2_000), start=1):
            commands = [messages.OpenSession(), messages.Grant(ttl_ms)]
            leader.machine.write(messages.Write(first, 1, 1, 0, commands))
            leader._tick_when_due()
        assert leader._ticking is not None
        assert leader._ticking[0] < loop.time() + 3

    asyncio.run(body())


class LateLoop(uvloop.Loop):
    """The clock passes each deadline just before its timer is set, as when a millisecond turns."""

    def call_at(self, when: float, callback: Any, *args: Any, context: Any = None) -> Any:
        return super().call_at(self.time(), callback, *args, context=context)


def test_a_lease_that_is_due_at_once_does_not_crash_a_leader_on_uvloop(tmp_path: Path) -> None:
    """For a deadline that has passed, uvloop returns a plain Handle, which has no `when`."""

    async def body() -> None:
        leader = Leader(tmp_path)
        leader.on_output("n1", multi_paxos.Leading(Ballot(1, "n1")))
        leader.on_output("n1", entry(1, messages.Grant(1)))
        leader.on_output("n1", Decided(2, b""))
        while not leader.submitted:
            await asyncio.sleep(0.001)
        [proposal] = leader.submitted
        assert decode_entry(proposal.value).now_ms >= leader.machine.next_expiry_ms

    with asyncio.Runner(loop_factory=LateLoop) as runner:
        runner.run(body())


def test_members_added_meanwhile_are_known_from_a_fetched_state(tmp_path: Path) -> None:
    replica, found = Leader(tmp_path), StateMachine()
    replica.node, found.slot = mock.Mock(), 9
    seats = Member("n1", "a disk"), Member("n4", "another disk", True, "h:3 h:4")
    found.members = value_of(protocol.Members(2, seats))
    replica._use(found)
    assert replica.endpoints() == {"n1": "h:2", "n4": "h:4"}


def test_nothing_is_read_for_a_disconnected_client(tmp_path: Path) -> None:
    """It may have requested reads that take seconds, during which no other client is answered."""

    async def body() -> None:
        leader, client = Leader(tmp_path), Client()
        query = messages.Query(1, [messages.Range(b"", b"", 0)] * 9)
        with mock.patch.object(leader.machine, "read", return_value=([], False)) as read:
            client.unsent_bytes = 1 << 30  # it accepts one frame for now
            leader._answers.give(client, query)
            leader.take(client, query, b"")
            leader._flush()
            client.unsent_bytes = 0
            leader.unwatch(client)
            leader.on_output("n1", multi_paxos.ReadIndexReady(1, 0))
            leader._answers._try_again()
        assert read.call_count == 1

    asyncio.run(body())


def test_a_disconnecting_client_does_not_cause_a_scan_of_all_reads(tmp_path: Path) -> None:
    """Thousands may disconnect at once, which must not block the leader."""
    leader, clients = Leader(tmp_path), [Client(), Client()]

    class Crowd(dict[Any, Any]):
        def __iter__(self) -> Any:
            raise AssertionError("went through the reads of all clients")

    leader._reads, leader._flushing = Crowd(), True
    for client in clients:
        leader.take(client, messages.Query(1, [messages.Get(b"key")]), b"")
        leader.watch(client, messages.Watch(1, b"", b"", 0))
    leader.unwatch(clients[0])
    leader.unwatch(clients[1], 1)
    assert each(leader._reads) == [(clients[1], messages.Query(1, [messages.Get(b"key")]))]


def test_a_stuck_write_is_noticed_if_it_arrived_before_the_replica_knew_that_it_leads(
    tmp_path: Path,
) -> None:
    """The news waits for the disk. If the other replicas accept no writes, this one must lead."""

    async def body() -> None:
        leader = Leader(tmp_path)
        leader.node = SimpleNamespace(disk_is_full=False)
        leader._writes.append((Client(), messages.Write(1, 1, 1, 0, [messages.OpenSession()]), b""))
        leader._flush()
        leader.on_output("n1", multi_paxos.Leading(Ballot(1, "n1")))
        assert leader._writing.is_stuck(time.monotonic() + 60)
        leader.on_output("n1", multi_paxos.SteppedDown("n2"))
        assert not leader._writing.is_stuck(time.monotonic() + 60)

    asyncio.run(body())
