"""Nodes on real sockets: what they send, what waits for the disk, and what stops them."""

import asyncio
import math
import threading
from collections.abc import Callable, Coroutine
from pathlib import Path
from typing import Any

import pytest

from quorate.errors import ProtocolBug, StorageError, UsageError
from quorate.kernel import Actor, Context, Message, NodeId, Output, Stable, Timed, Timer
from quorate.properties.delivery import Delivered
from quorate.protocols.groups import causal_multicast
from quorate.protocols.groups.views import Group, Say
from quorate.runtime import Address, Node, Tls, run
from quorate.runtime.node import COMPACTION_BYTES, FULL_DISK_SHARE, LOCAL_EVENTS_MAX
from quorate.runtime.rejections import Rejection
from quorate.runtime.transport import Transport
from quorate.runtime.wal import SPARE_BYTES, Wal
from quorate.store.config.certificates import Authority
from quorate.workbench.sim.replayer import load_recording
from quorate.workbench.traces.merge import merge
from support.runtime.fixtures import (
    CLUSTER,
    Ask,
    Box,
    Confirmed,
    FakeDisk,
    Glance,
    Put,
    Saved,
    Stored,
    after,
    free_addresses,
)
from support.waiting import eventually


class Watch:
    """Records the outputs of nodes and how they end, and can wait for them."""

    def __init__(self) -> None:
        self.outputs: list[tuple[NodeId, Output]] = []
        self.stops: list[BaseException | None] = []
        self.nodes: list[Node] = []
        self._changed = asyncio.Event()

    def on_output(self, role: NodeId, output: Output) -> None:
        self.outputs.append((role, output))
        self._changed.set()

    def on_stop(self, error: BaseException | None) -> None:
        self.stops.append(error)
        self._changed.set()

    async def until(self, holds: Callable[[], bool]) -> None:
        async with asyncio.timeout(20):
            while not holds():
                self._changed.clear()
                await self._changed.wait()


def node_of(
    actor: Actor,
    root: Path,
    watch: Watch,
    peers: dict[NodeId, Address] | None = None,
    disk: FakeDisk | None = None,
    record: Path | None = None,
    **more: Any,
) -> Node:
    node = Node(
        actor,
        directory=root / actor.me,
        cluster=CLUSTER,
        peers=peers or {},
        listen=(peers or {}).get(actor.me, ("127.0.0.1", 0)),
        on_output=watch.on_output,
        on_stop=watch.on_stop,
        disk=disk or FakeDisk(),
        record=record,
        **more,
    )
    watch.nodes.append(node)
    return node


def play(main: Callable[[Watch], Coroutine[Any, Any, None]]) -> Watch:
    """Run `main` on the event loop that nodes use."""

    async def body() -> Watch:
        watch = Watch()
        try:
            await main(watch)
        finally:  # uvloop waits for open sockets, so a failed test would never end
            for node in watch.nodes:
                await node.stop()
        return watch

    return run(body())


@pytest.fixture(params=["by the loop", "in a thread"])
def sync_mode(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> None:
    """Run the test with both ways of forcing disks, however fast they are."""
    slow_s = -1.0 if request.param == "in a thread" else math.inf
    monkeypatch.setattr("quorate.runtime.group_commit.SLOW_S", slow_s)


class HeldDisk(FakeDisk):
    """After `hold`, blocks the next sync until `end` is set. `began` is set when the force
    begins."""

    def __init__(self) -> None:
        super().__init__()
        self._holds = False
        self.began, self.end = threading.Event(), threading.Event()

    def hold(self) -> None:
        self._holds = True

    def sync(self, fd: int) -> None:
        if self._holds:
            self._holds = False
            self.began.set()
            assert self.end.wait(20)
        super().sync(fd)


@pytest.mark.usefixtures("sync_mode")
def test_steps_in_the_same_tick_share_a_sync_and_their_outputs_follow_it(tmp_path: Path) -> None:
    disk = FakeDisk()

    async def main(watch: Watch) -> None:
        node = node_of(Box("a"), tmp_path, watch, disk=disk)
        await node.start()
        before = disk.syncs
        for key in range(10):
            node.submit("user", Put(key, b"v"))
        assert watch.outputs == []
        await watch.until(lambda: len(watch.outputs) == 10)
        assert disk.syncs == before + 1
        await node.stop()

    watch = play(main)
    assert watch.outputs == [("a", Saved(key, key + 1)) for key in range(10)]
    assert watch.stops == [None]


def test_a_stopped_node_returns_with_all_it_had_even_unsynced(tmp_path: Path) -> None:
    async def main(watch: Watch) -> None:
        node = node_of(Box("a"), tmp_path, watch)
        await node.start()
        node.submit("user", Put(1, b"one"))
        node.submit("user", Glance())
        await node.stop()
        again = node_of(Box("a"), tmp_path, watch)
        await again.start()
        assert again.actor == after(Box("a"), Put(1, b"one"), Glance())
        await again.stop()

    play(main)


@pytest.mark.usefixtures("sync_mode")
def test_a_reply_to_another_node_waits_for_the_sync(tmp_path: Path) -> None:
    peers = free_addresses("a", "b")
    disk = FakeDisk()

    async def main(watch: Watch) -> None:
        a = node_of(Box("a"), tmp_path, watch, peers)
        b = node_of(Box("b"), tmp_path, watch, peers, disk)
        await b.start()
        await a.start()
        before = disk.syncs
        a.submit("user", Ask("b", 7))
        await watch.until(lambda: ("a", Confirmed("b", 7)) in watch.outputs)
        assert disk.syncs == before + 1
        await a.stop()
        await b.stop()

    watch = play(main)
    assert watch.outputs == [("b", Saved(7, 1)), ("a", Confirmed("b", 7))]


@pytest.mark.usefixtures("sync_mode")
@pytest.mark.parametrize("fault", ["fail_sync", "fail_write"])
def test_a_disk_fault_stops_the_node_before_unsynced_changes_leave_it(
    tmp_path: Path, fault: str
) -> None:
    peers = free_addresses("a", "b")
    disk = FakeDisk()

    async def main(watch: Watch) -> None:
        a = node_of(Box("a"), tmp_path, watch, peers)
        b = node_of(Box("b"), tmp_path, watch, peers, disk)
        await b.start()
        await a.start()
        a.submit("user", Ask("b", 1))
        await watch.until(lambda: ("a", Confirmed("b", 1)) in watch.outputs)
        setattr(disk, fault, True)
        a.submit("user", Ask("b", 2))
        await watch.until(lambda: bool(watch.stops))
        setattr(disk, fault, False)
        a.submit("user", Ask("b", 3))
        b.submit("user", Put(4, b"ignored"))
        await a.stop()
        assert a.transport.counts["messages received"] == 1

    watch = play(main)
    assert watch.outputs == [("b", Saved(1, 1)), ("a", Confirmed("b", 1))]
    assert isinstance(watch.stops[0], StorageError)
    assert len(watch.stops) == 2


def test_a_disk_fault_during_compaction_stops_the_node_but_loses_nothing(
    tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    disk = FakeDisk()

    async def main(watch: Watch) -> None:
        node = node_of(Box("a"), tmp_path, watch, disk=disk)
        await node.start()
        node.submit("user", Put(1, b"one"))
        await watch.until(lambda: bool(watch.outputs))
        disk.fail_sync = True
        node.compact()
        await watch.until(lambda: bool(watch.stops))
        assert isinstance(watch.stops[0], StorageError)

    play(main)
    assert "Input/output error" in caplog.text
    assert "Traceback" not in caplog.text  # a traceback does not help operators
    wal = Wal(tmp_path / "a", cluster=CLUSTER.id, initial=Box("a"))
    assert wal.actor == after(Box("a"), Put(1, b"one"))
    wal.close()


@pytest.mark.parametrize(("kind", "is_bug"), [(UsageError, False), (KeyError, True)])
def test_a_node_that_its_host_stops_logs_a_traceback_only_for_a_bug(
    kind: type[Exception], is_bug: bool, tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    """A host raises UsageError if it has fetched a state that only a newer release can read."""

    async def main(watch: Watch) -> None:
        node = node_of(Box("a"), tmp_path, watch)
        await node.start()
        try:
            raise kind("the reason")
        except kind as error:
            node.fail(error)

    play(main)
    assert "the reason" in caplog.text
    assert ("Traceback" in caplog.text) == is_bug


def test_compaction_shortens_the_log_while_steps_continue(tmp_path: Path) -> None:
    disk = HeldDisk()

    async def main(watch: Watch) -> None:
        node = node_of(Box("a"), tmp_path, watch, disk=disk)
        await node.start()
        for key in range(200):
            node.submit("user", Put(key % 2, b"v" * 20))
        await watch.until(lambda: len(watch.outputs) == 200)
        long = node.log_bytes
        disk.hold()
        node.compact()
        await asyncio.to_thread(disk.began.wait)
        node.submit("user", Put(1, b"last"))
        await watch.until(lambda: len(watch.outputs) == 201)
        node.submit("user", Glance())
        disk.end.set()
        assert node._compaction is not None
        await node._compaction
        assert node.log_bytes < long / 5
        await node.stop()

    play(main)
    wal = Wal(tmp_path / "a", cluster=CLUSTER.id, initial=Box("a"))
    assert isinstance(wal.actor, Box)
    assert (wal.actor.entries[1], wal.actor.count, wal.actor.glances) == (b"last", 201, 1)
    wal.close()


class Talker(Actor):
    """Sends itself many messages, and reports its progress to users."""

    said: int = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.send(self.me, Glance())

    def on_glance(self, ctx: Context, src: NodeId, m: Glance) -> None:
        if src == "user":
            ctx.output(Saved(0, self.said))
        elif self.said < 20 * LOCAL_EVENTS_MAX:
            self.said += 1
            ctx.send(self.me, m)


def test_a_node_that_sends_itself_messages_does_not_block_others_or_the_loop(
    tmp_path: Path,
) -> None:
    async def main(watch: Watch) -> None:
        node = node_of(Talker("a"), tmp_path, watch)
        await node.start()
        node.submit("user", Glance())
        await watch.until(lambda: bool(watch.outputs))
        [(_, told)] = watch.outputs
        assert isinstance(told, Saved)
        assert told.count < 20 * LOCAL_EVENTS_MAX
        while isinstance(node.actor, Talker) and node.actor.said < 20 * LOCAL_EVENTS_MAX:
            await asyncio.sleep(0)  # the node continues by itself

    play(main)


def test_a_slow_disk_delays_only_what_waits_for_it(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("quorate.runtime.group_commit.SLOW_S", -1.0)
    disk = HeldDisk()

    async def main(watch: Watch) -> None:
        node = node_of(Box("a"), tmp_path, watch, disk=disk)
        await node.start()
        disk.hold()
        node.submit("user", Put(1, b"one"))
        await asyncio.to_thread(disk.began.wait)
        node.submit("user", Put(2, b"two"))  # synced next time
        assert isinstance(node.actor, Box)
        assert (node.actor.count, watch.outputs) == (2, [])
        disk.end.set()
        await watch.until(lambda: len(watch.outputs) == 2)

    assert play(main).outputs == [("a", Saved(1, 1)), ("a", Saved(2, 2))]


@pytest.mark.parametrize("fails", [False, True])
def test_stopping_a_node_waits_for_a_sync_in_progress(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, fails: bool
) -> None:
    monkeypatch.setattr("quorate.runtime.group_commit.SLOW_S", -1.0)
    disk = HeldDisk()

    async def main(watch: Watch) -> None:
        node = node_of(Box("a"), tmp_path, watch, disk=disk)
        await node.start()
        disk.hold()
        node.submit("user", Put(1, b"one"))
        await asyncio.to_thread(disk.began.wait)
        stopping = asyncio.create_task(node.stop())
        await asyncio.sleep(0)
        assert watch.stops == []
        disk.fail_sync = fails
        disk.end.set()
        async with asyncio.timeout(20):
            await stopping

    watch = play(main)
    assert [type(error) for error in watch.stops] == [StorageError if fails else type(None)]
    assert watch.outputs == ([] if fails else [("a", Saved(1, 1))])


def test_a_node_whose_disk_is_full_accepts_only_small_messages(tmp_path: Path) -> None:
    peers, disk = free_addresses("a", "b"), FakeDisk()

    async def main(watch: Watch) -> None:
        b = node_of(Box("b"), tmp_path, watch, peers, disk)
        await b.start()
        disk.fail_allocate = True
        b.submit("user", Put(0, bytes(SPARE_BYTES * 7 // 8)))
        await watch.until(lambda: len(watch.outputs) == 1)
        assert b.disk_is_full
        a = Transport(
            "a", CLUSTER, peers, peers["a"], messages=(Stored,), receive=lambda peer, items: None
        )
        await a.start()
        a.send("b", "a", "b", Put(1, bytes(b.room_bytes // FULL_DISK_SHARE)))
        a.send("b", "a", "b", Put(2, b"small"))
        a.flush()
        await watch.until(lambda: len(watch.outputs) == 2)
        assert b.transport.counts[Rejection.DISK_FULL] == 1
        await a.stop()

    assert play(main).outputs == [("b", Saved(0, 1)), ("b", Saved(2, 2))]


def test_a_node_rejects_a_message_in_the_name_of_another(tmp_path: Path) -> None:
    peers = free_addresses("a", "b")

    async def main(watch: Watch) -> None:
        b = node_of(Box("b"), tmp_path, watch, peers)
        await b.start()
        a = Transport(
            "a", CLUSTER, peers, peers["a"], messages=(Stored,), receive=lambda peer, items: None
        )
        await a.start()
        a.send("b", "c", "b", Put(1, b"in the name of c"))
        a.send("b", "a", "c", Put(2, b"to a role that is not here"))
        a.send("b", "a", "b", Put(3, b"good"))
        a.flush()
        await watch.until(lambda: bool(watch.outputs))
        assert watch.outputs == [("b", Saved(3, 1))]
        assert b.transport.counts[Rejection.WRONG_SENDER] == 1
        assert b.transport.counts[Rejection.UNKNOWN_ROLE] == 1
        await a.stop()
        await b.stop()

    play(main)


class Hint(Message, frozen=True):
    """A message between hosts that the protocol does not know."""

    text: str


def test_hosts_can_exchange_messages_outside_their_protocols(tmp_path: Path) -> None:
    peers = free_addresses("a", "b")
    heard: asyncio.Queue[tuple[NodeId, Message]] = asyncio.Queue()

    async def main(watch: Watch) -> None:
        hosts: dict[str, Any] = {
            "host_messages": (Hint,),
            "on_message": lambda peer, message: heard.put_nowait((peer, message)),
        }
        a, b = (node_of(Box(name), tmp_path, watch, peers, **hosts) for name in "ab")
        await b.start()
        await a.start()
        a.tell("b", Hint("to the host"))
        a.submit("user", Ask("b", 7))
        async with asyncio.timeout(20):
            assert await heard.get() == ("a", Hint("to the host"))
        await watch.until(lambda: len(watch.outputs) == 2)

    assert play(main).outputs == [("b", Saved(7, 1)), ("a", Confirmed("b", 7))]


class Step(Message, frozen=True):
    label: str


class Seen(Output, frozen=True):
    label: str


class Echoing(Actor):
    """Outputs every label. It also sends "first" to itself as "echo", after a durable change."""

    count: Stable[int] = 0

    def on_step(self, ctx: Context, src: NodeId, m: Step) -> None:
        if m.label == "first":
            self.count += 1
            ctx.send(self.me, Step("echo"))
        ctx.output(Seen(m.label))


def test_a_message_to_itself_waits_for_the_sync_and_then_comes_first(tmp_path: Path) -> None:
    async def main(watch: Watch) -> None:
        node = node_of(Echoing("a"), tmp_path, watch)
        await node.start()
        node.submit("user", Step("first"))
        node.submit("user", Step("while the disk is busy"))
        await watch.until(lambda: len(watch.outputs) == 3)
        await node.stop()

    watch = play(main)
    assert [output for _, output in watch.outputs] == [
        Seen("first"),
        Seen("while the disk is busy"),
        Seen("echo"),
    ]


class Breaks(Actor):
    """Violates its invariant."""

    def on_step(self, ctx: Context, src: NodeId, m: Step) -> None:
        ctx.output(Seen("never"))
        ctx.require(m.label == "good", "labels are good")


def test_a_violated_invariant_stops_the_node_without_a_trace_of_the_step(tmp_path: Path) -> None:
    async def main(watch: Watch) -> None:
        node = node_of(Breaks("a"), tmp_path, watch)
        await node.start()
        node.submit("user", Step("bad"))
        node.submit("user", Step("good"))

    watch = play(main)
    assert watch.outputs == []
    (error,) = watch.stops
    assert isinstance(error, ProtocolBug)
    assert "Step" in str(error)
    assert "labels are good" in str(error)


class Chooser(Timed):
    """Makes random choices, sets timers and reads its clock."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        assert ctx.at_ms > 0
        ctx.choose("coin", (0, 1))
        ctx.set_timer("cancelled", (1, 1))
        ctx.set_timer("late", (2, 2))
        ctx.set_timer(("early", "a"), (3, 5))
        ctx.set_timer("late", (40, 40))
        ctx.cancel_timer("cancelled")
        ctx.cancel_timer("never set")

    def on_step(self, ctx: Context, src: NodeId, m: Step) -> None:
        ctx.ignore("nothing to do")

    def on_timer(self, ctx: Context, timer: Timer) -> None:
        ctx.output(Seen(timer if type(timer) is str else timer[0]))

    def on_choice(self, ctx: Context, key: str, value: int | str) -> None:
        assert value in (0, 1)
        ctx.output(Seen(key))


def test_choices_come_at_once_and_timers_fire_once_in_order_unless_cancelled(
    tmp_path: Path,
) -> None:
    async def main(watch: Watch) -> None:
        node = node_of(Chooser("a"), tmp_path, watch, record=tmp_path / "trace")
        await node.start()
        await watch.until(lambda: len(watch.outputs) == 3)
        await node.stop()

    watch = play(main)
    assert [output for _, output in watch.outputs] == [Seen("coin"), Seen("early"), Seen("late")]
    merged, departure = merge([load_recording(tmp_path / "trace")])
    assert departure is None
    assert len(merged.records) == 4


def test_a_recording_that_begins_with_recovery_verifies_and_an_altered_one_does_not(
    tmp_path: Path,
) -> None:
    async def main(watch: Watch) -> None:
        for life in range(2):
            node = node_of(Box("a"), tmp_path, watch, record=tmp_path / f"{life}.trace")
            await node.start()
            for key in range(5):
                node.submit("user", Put(key, bytes([life, key, 200])))
            await node.stop()

    play(main)
    path = tmp_path / "1.trace"
    merged, departure = merge([load_recording(path)])
    assert departure is None
    assert len(merged.records) == 6
    lines = path.read_bytes().splitlines(keepends=True)
    path.write_bytes(b"".join(lines[:3] + lines[4:]))
    assert merge([load_recording(path)]).departure == (
        0,
        2,
        "the step's effects differ from those recorded",
    )


def test_a_recording_of_another_version_is_rejected_with_a_clear_message(tmp_path: Path) -> None:
    async def main(watch: Watch) -> None:
        node = node_of(Box("a"), tmp_path, watch, record=tmp_path / "trace")
        await node.start()
        await node.stop()

    play(main)
    path = tmp_path / "trace"
    path.write_bytes(path.read_bytes().replace(b'"me":"a"', b'"me":"a","later":1', 1))
    with pytest.raises(UsageError, match=r"version.*'later'"):
        load_recording(path)


def test_a_recording_is_up_to_date_while_its_node_runs(tmp_path: Path) -> None:
    """The node may be killed after it has been idle for a long time."""

    async def main(watch: Watch) -> None:
        node = node_of(Box("a"), tmp_path, watch, record=tmp_path / "trace")
        await node.start()
        node.submit("user", Put(1, b"v"))
        async with asyncio.timeout(20):
            while (tmp_path / "trace").read_bytes().count(b"\n") < 3:  # a header and two steps
                await asyncio.sleep(0.01)

    play(main)


def test_a_recording_is_never_overwritten(tmp_path: Path) -> None:
    (tmp_path / "trace").write_text("precious")

    async def main(watch: Watch) -> None:
        node = node_of(Box("a"), tmp_path, watch, record=tmp_path / "trace")
        with pytest.raises(UsageError, match="record"):
            await node.start()
        again = node_of(Box("a"), tmp_path, watch)
        await again.start()  # the first node has released the directory
        await again.stop()

    play(main)
    assert (tmp_path / "trace").read_text() == "precious"


def test_an_address_in_use_is_a_usage_error_and_releases_the_directory(tmp_path: Path) -> None:
    peers = free_addresses("a")

    async def main(watch: Watch) -> None:
        first = node_of(Box("a"), tmp_path / "1", watch, peers)
        await first.start()
        second = node_of(Box("a"), tmp_path / "2", watch, peers)
        with pytest.raises(UsageError, match="listen"):
            await second.start()
        await first.stop()
        second = node_of(Box("a"), tmp_path / "2", watch, peers)
        await second.start()
        await second.stop()

    play(main)


def test_an_unknown_role_is_rejected_by_name(tmp_path: Path) -> None:
    async def main(watch: Watch) -> None:
        node = node_of(Box("a"), tmp_path, watch)
        await node.start()
        with pytest.raises(UsageError, match="'b'"):
            node.submit("user", Glance(), role="b")
        await node.stop()

    play(main)


def test_messages_from_other_threads_or_before_the_start_are_handled_in_order(
    tmp_path: Path,
) -> None:
    async def main(watch: Watch) -> None:
        node = node_of(Box("a"), tmp_path, watch, record=tmp_path / "trace")
        node.submit("user", Put(1, b"early"))
        await node.start()
        await asyncio.to_thread(node.submit, "user", Put(2, b"from a thread"))
        await watch.until(lambda: len(watch.outputs) == 2)

    watch = play(main)
    assert watch.outputs == [("a", Saved(1, 1)), ("a", Saved(2, 2))]
    assert merge([load_recording(tmp_path / "trace")]).departure is None


def test_a_node_compacts_its_log_by_itself(tmp_path: Path) -> None:
    async def main(watch: Watch) -> None:
        node = node_of(Box("a"), tmp_path, watch)
        await node.start()
        for number in range(20):
            node.submit("user", Put(1, bytes([number]) * (COMPACTION_BYTES // 10)))
        await watch.until(lambda: len(watch.outputs) == 20)
        await eventually(lambda: node.log_bytes < COMPACTION_BYTES)
        await node.stop()
        restarted = node_of(Box("a"), tmp_path, watch)
        await restarted.start()
        assert restarted.actor == node.actor

    play(main)


def test_with_tls_only_nodes_of_the_same_authority_connect(tmp_path: Path) -> None:
    ours, theirs = Authority.create("ours"), Authority.create("theirs")
    (tmp_path / "ca.pem").write_bytes(ours.certificate_pem)

    async def main(watch: Watch) -> None:
        peers = free_addresses("a", "b", "c")
        for name, authority in zip(peers, (theirs, ours, ours), strict=True):
            cert = tmp_path / f"{name}.pem"
            cert.write_bytes(authority.issue_replica(name, [peers[name][0]]))
            secure = Tls(cert=cert, ca=tmp_path / "ca.pem")
            await node_of(Box(name), tmp_path, watch, peers, secure=secure).start()
        node = watch.nodes[1]
        node.submit("user", Ask("c", 1))
        await watch.until(lambda: ("b", Confirmed("c", 1)) in watch.outputs)
        await eventually(lambda: any("certificate" in reason for reason in node.transport.counts))
        assert node.transport.linked == {"c"}

    play(main)


@pytest.mark.parametrize("wrong", [Say(b"bid"), Say(None), Say("\ud800"), "bid"])  # type: ignore[arg-type]
def test_a_bad_input_is_rejected_and_the_node_keeps_running(wrong: Any, tmp_path: Path) -> None:
    async def main(watch: Watch) -> None:
        node = node_of(causal_multicast.Member("n1", Group.of(["n1"])), tmp_path, watch)
        await node.start()
        with pytest.raises(UsageError, match=r"Say\.message|'bid'"):
            node.submit("user", wrong)
        node.submit("user", Say("after"))
        await watch.until(lambda: any(isinstance(out, Delivered) for _, out in watch.outputs))

    watch = play(main)
    assert [out.message for _, out in watch.outputs if isinstance(out, Delivered)] == ["after"]
    assert watch.stops == [None]
