"""A recovered replica has new keys and the others' state. Its old keys are of no use any more."""

import asyncio
import contextlib
import json
import shutil
import ssl
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any
from unittest import mock

import pytest
from msgspec.structs import replace

from campaigns.pbft_guards import without
from quorate import AsyncClient, Client, PermissionDenied, TlsError, Unavailable
from quorate.admin.credentials import pbft_rekey
from quorate.admin.setup.cluster_init import replicas_on, with_keys
from quorate.admin.setup.supervisor import Supervisor
from quorate.admin.store_admin import admin_of
from quorate.cli import run as quorate
from quorate.kernel import Authenticated, Signed
from quorate.protocols.byzantine.pbft.messages import (
    Checkpoint,
    Commit,
    Decision,
    PrePrepare,
    Request,
    Tick,
    ViewChange,
    ViewChangeBody,
)
from quorate.runtime.rejections import Rejection
from quorate.server.replica import Server
from quorate.store.api.auth_tokens import new_token
from quorate.store.api.pbft import credentials, signed_config
from quorate.store.api.pbft.credentials import Keyring
from quorate.store.config.addresses import address
from quorate.store.config.connection_string import ConnectionString
from quorate.store.config.files import Members, load_config, load_members
from quorate.store.transports.kinds import find_target
from quorate.store.transports.native.admin import status
from quorate.store.transports.native.cluster_pin import ClusterPin
from quorate.store.transports.pbft.client_auth import ClientAuth
from quorate.store.transports.pbft.inspector import Inspector
from support.servers.ports import free_port
from support.simulator import World, run_seed
from support.store.audit_events import AuditEvents
from support.system.liars import operations
from support.system.liars.forgery import rewrites
from support.system.simulated_pbft import NAMES, SimulatedCluster, with_small_window
from support.waiting import HANG_S


@pytest.fixture
def small_window() -> Iterator[None]:
    with (
        with_small_window(),
        mock.patch.multiple(pbft_rekey, WINDOW=8, NULL_REQUESTS=4),
    ):
        yield


def result_of(scenario: Any, seed: int = 0) -> Any:
    run = run_seed(scenario, seed)
    if run.error is not None:
        raise run.error
    return run.result


async def announce_new_key(cluster: SimulatedCluster, node: str) -> pbft_rekey.Rekeying:
    cluster.replace_key(node)
    steps = pbft_rekey.Rekeying(node, cluster.members, cluster.connection().credentials)
    assert await steps.announce() == set()
    return steps


@pytest.mark.parametrize(
    ("checkpoints", "estimate"),
    [
        ([0, 0, 0, 5_120, 5_120], 5_120),  # the silent replica is the third that is ahead
        ([0, 0, 0, 5_120, 5_120, 5_120], 5_120),
        ([256, 256, 256, 256, 1 << 60, 1 << 60], 256),  # two claims may be invented
    ],
)
def test_a_silent_replica_does_not_lower_the_recovery_point(
    checkpoints: list[int], estimate: int
) -> None:
    """One of seven replicas is being recovered, and the other six are asked."""
    members: Any = mock.Mock(replicas=range(7), faults_max=2)
    assert pbft_rekey.recovery_point(checkpoints, members) == estimate + 2 * credentials.WINDOW


@pytest.mark.usefixtures("small_window")
@pytest.mark.parametrize("is_recovered", [True, False])
def test_the_view_change_of_a_replaced_disk_does_not_count(is_recovered: bool) -> None:
    """n3 leaves view 0 alone, loses its disk, and votes in view 0 again. Then n1 becomes faulty.

    n1 leaves n2 out of a write, and sends a view change that omits the write. With the view change
    of n3's former disk, n2 would start view 1 without that write.
    """

    async def scenario(world: World) -> bool:
        cluster = SimulatedCluster(world, root_token=new_token(), signed=True)
        cluster.may_be_wrong = set(NAMES)

        async def put(*values: str) -> None:
            async with AsyncClient(cluster.connection(), timeout=60) as client:
                for value in values:
                    await client.put("invoice", value)

        async def leave_view() -> None:
            cluster.servers["n3"].node.submit("n3", Tick())

        async def send(body: ViewChangeBody) -> None:
            transport = cluster.servers["n1"].node.transport
            for name in NAMES[1:]:
                transport.send(name, "n1", name, ViewChange(Signed("n1", body)))
            transport.flush()

        def actor(name: str) -> Any:
            return cluster.servers[name].node.actor

        await put("open")
        rewrites(cluster.servers["n3"], lambda _, m: None if type(m) is Request else m)
        await world.host("n3").run(leave_view)  # nobody hears of its tick
        await asyncio.sleep(3)
        assert actor("n3").leaving
        world.host("n3").crash()
        world.host("n3").disk.empty()
        world.host("n3").restart()
        await asyncio.sleep(5)
        if is_recovered:
            steps = await announce_new_key(cluster, "n3")
            world.host("n3").restart()
            await steps.wait_until_back(60)
            await steps.pass_recovery_point(120)
        await put(*["open"] * 8)  # two checkpoints
        await asyncio.sleep(1)
        assert {actor(name).view for name in NAMES} == {0}

        false = replace(actor("n1").view_change_body(), view=1)
        hidden = [PrePrepare, Commit, Decision, Checkpoint]
        rewrites(
            cluster.servers["n1"], lambda to, m: None if to == "n2" and type(m) in hidden else m
        )
        for name in ("n3", "n4"):  # their messages to n2 are merely late
            rewrites(cluster.servers[name], lambda to, m: None if to == "n2" and hidden else m)
        await put("paid")
        written = actor("n4").state.seq
        await world.host("n1").run(send, false)
        await asyncio.sleep(0.5)
        is_omitted: bool = actor("n2").leads and actor("n2").view_start.last < written
        hidden.clear()
        for name in NAMES:
            world.host(name).crash()
            world.host(name).restart()
        async with AsyncClient(cluster.connection(), timeout=60) as client:
            await client.put("other", "")
            item = await client.get("invoice")
        assert item is not None
        assert item.value == b"paid"
        return is_omitted

    assert not result_of(scenario)


@pytest.mark.usefixtures("small_window")
@pytest.mark.nightly("4-False", "4-True")
@pytest.mark.parametrize(("count", "signed"), [(1, False), (4, False), (4, True)])
def test_replicas_are_recovered_in_turn_while_a_client_writes(
    count: int, signed: bool, audit_events: AuditEvents
) -> None:
    async def scenario(world: World) -> None:
        cluster = SimulatedCluster(world, root_token=new_token(), signed=signed)
        where = cluster.connection()
        async with AsyncClient(where, timeout=60) as client:
            events = client.watch("n")
            await anext(events)
            for node in NAMES[:count]:
                await client.put(node, "before")
                steps = await announce_new_key(cluster, node)
                assert not world.host(node).running  # it has heard that its key is replaced
                await client.put(node, "meanwhile")
                if node == "n2":
                    world.host(node).disk.empty()
                world.host(node).restart()
                await steps.wait_until_back(60)
                before = cluster.replicator(node).machine.slot
                assert await steps.pass_recovery_point(120) > before + 8
                for value in (b"before", b"meanwhile"):
                    (event,) = (await anext(events)).events
                    assert event.item is not None
                    assert event.item.value == value
        await asyncio.sleep(2)
        examination = await admin_of(find_target(where)).examine()
        assert examination.findings == []
        reports = examination.reports
        assert {(report.epoch, report.keys) for report in reports} == {(1 + count, count)}

    result_of(scenario)
    replaced = audit_events.find("keys.replaced", epoch=2, replicas=["n1"])
    assert {event["node"] for event in replaced} >= set(NAMES[1:])


@pytest.mark.parametrize(
    ("state", "reason"),
    [
        ("joining", "n2 has its new key, but was still joining .* waiting for n4 to vote"),
        ("stopped", "n2 did not start with its new key"),
        ("joining with its old key", "n2 did not start with its new key"),
    ],
)
def test_a_timeout_tells_whether_the_replica_has_its_new_key(state: str, reason: str) -> None:
    """n2's disk is emptied while n4 is down, so that n2 cannot finish joining."""

    async def scenario(world: World) -> None:
        has_old_key = state == "joining with its old key"
        liars = {"n2": operations.keeps_first_roster} if has_old_key else {}
        cluster = SimulatedCluster(world, liars, root_token=new_token())
        await asyncio.sleep(1)
        world.host("n2").crash()
        world.host("n2").disk.empty()
        if has_old_key:
            world.host("n2").restart()
            await asyncio.sleep(0.01)
        steps = await announce_new_key(cluster, "n2")
        world.host("n4").crash()
        if state == "joining":
            world.host("n2").restart()
        with pytest.raises(Unavailable, match=reason):
            await steps.wait_until_back(2)

    result_of(scenario)


async def recover(world: World, cluster: SimulatedCluster, node: str, *, wiped: bool) -> None:
    steps = await announce_new_key(cluster, node)
    if wiped:
        world.host(node).disk.empty()
    world.host(node).restart()
    await steps.wait_until_back(60)
    await asyncio.sleep(1)


@pytest.mark.usefixtures("small_window")
@pytest.mark.nightly("n3 n4 n1 n2-False", "n3 n4 n1 n2-True")
@pytest.mark.parametrize("signed", [False, True])
@pytest.mark.parametrize("nodes", ["n3 n4", "n3 n4 n1 n2"])
def test_a_wiped_replica_joins_a_view_that_began_under_old_keys(nodes: str, signed: bool) -> None:
    async def scenario(world: World) -> None:
        cluster = SimulatedCluster(world, root_token=new_token(), signed=signed)
        async with AsyncClient(cluster.connection(), timeout=60) as client:
            await client.put("key", "")
            world.host("n1").crash()
            await client.put("key", "")
            world.host("n1").restart()
            for node in nodes.split():
                await recover(world, cluster, node, wiped=True)
                await client.put("key", "")
                await asyncio.sleep(1)
                statuses = [cluster.replicator(name).status() for name in NAMES]
                assert len({(it.leader, it.ballot, it.decided) for it in statuses}) == 1, statuses
                if node != "n2":  # only a primary that is wiped has to be replaced
                    assert statuses[0].ballot == "1"

    result_of(scenario)


@pytest.mark.usefixtures("small_window")
def test_what_a_replica_has_claimed_under_its_old_key_does_not_silence_it() -> None:
    async def scenario(world: World) -> None:
        cluster = SimulatedCluster(world, root_token=new_token())
        await asyncio.sleep(1)
        transport = cluster.servers["n4"].node.transport
        for node in NAMES[:3]:
            for number in range(3):
                transport.send(node, "n4", node, Checkpoint((1 << 40) + 4 * number, b""))
            body = ViewChangeBody(1 << 40, 0, ((0, b""),), (), ())
            transport.send(node, "n4", node, ViewChange(Authenticated("n4", body, NAMES)))
        transport.flush()
        await asyncio.sleep(0.1)
        await recover(world, cluster, "n4", wiped=False)
        world.host("n1").crash()  # now the new view and each checkpoint need n4
        async with AsyncClient(cluster.connection(), timeout=10) as client:
            for _ in range(10):
                await client.put("key", "")

    result_of(scenario)


async def who_accepts_the_thief(world: World) -> set[str]:
    """n4's host keeps running with its old key after n4 was given a new one."""
    cluster = SimulatedCluster(world, {"n4": operations.keeps_first_roster}, root_token=new_token())
    old = cluster.connection()
    first_roster = cluster.members
    await asyncio.sleep(1)
    await announce_new_key(cluster, "n4")
    cluster.members = first_roster  # the other replicas keep their files
    world.host("n1").crash()
    world.host("n1").isolate()
    world.host("n1").restart()
    await asyncio.sleep(1)
    assert cluster.servers["n1"].report().epoch == 2  # from its disk
    world.host("n1").heal()
    await asyncio.sleep(4)
    accepting = {n for n in NAMES[:3] if "n4" in cluster.servers[n].node.transport.linked}
    passport = ClientAuth(None, ["n4:7001"], ClusterPin(old))  # it asks the thief for the roster
    await passport.renew()
    async with Inspector(passport) as probe:
        await asyncio.sleep(1)
        if not await probe.wait_for_links({"n4"}, 1):
            accepting.add("client")
    return accepting


def test_an_old_key_is_rejected_by_replicas_and_clients() -> None:
    assert result_of(who_accepts_the_thief) == set()


def test_an_earlier_roster_does_not_bring_a_key_back() -> None:
    cluster = with_keys(Members(cluster="c", protocol="pbft", replicas=replicas_on(NAMES)))
    first = cluster.members

    def epoch_after_hearing_the_first() -> int:
        keyring = Keyring(
            signed_config.signed_by(cluster.operator_key, first), mock.Mock(), lambda _: None
        )
        keyring.adopt(signed_config.encode_config(first))
        return keyring.members.epoch

    assert epoch_after_hearing_the_first() == 2
    with without("an earlier roster is ignored"):
        assert epoch_after_hearing_the_first() == 1


async def running_beside_a_forger(world: World) -> list[str]:
    SimulatedCluster(world, {"n4": operations.forges_roster}, root_token=new_token())
    await asyncio.sleep(1)
    return [node for node in NAMES[:3] if world.host(node).running]


def test_only_the_operator_can_replace_keys() -> None:
    assert result_of(running_beside_a_forger) == ["n1", "n2", "n3"]
    with without("only the operator signs a roster"):
        assert result_of(running_beside_a_forger) == []


@pytest.mark.nightly
@pytest.mark.usefixtures("small_window")
def test_a_replica_with_another_state_is_not_reported_as_recovered() -> None:
    def misreports(server: Server) -> None:
        digests = server.replicator.checkpoint_digests
        server.replicator.checkpoint_digests = lambda: {
            "n4": dict.fromkeys(digests()["n4"], "other")
        }  # type: ignore[method-assign]

    async def scenario(world: World) -> None:
        cluster = SimulatedCluster(world, {"n4": misreports}, root_token=new_token())
        await asyncio.sleep(1)
        steps = pbft_rekey.Rekeying("n4", cluster.members, cluster.connection().credentials)
        with pytest.raises(Unavailable, match="quorate doctor"):
            await steps.pass_recovery_point(0.5)
        assert cluster.replicator("n4").status().snapshot > 16

    result_of(scenario)


# Real processes.


@contextlib.asynccontextmanager
async def eavesdropper(pem: Path, target: str) -> Any:
    """A proxy that ends TLS with a replica's certificate, and passes on what it has read."""
    front = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    front.load_cert_chain(pem)
    back = ssl.create_default_context(cafile=pem)

    async def pipe(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with contextlib.closing(writer), contextlib.suppress(OSError):
            while data := await reader.read(1 << 16):
                writer.write(data)

    async def relay(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        there_reader, there_writer = await asyncio.open_connection(*address(target), ssl=back)
        await asyncio.gather(pipe(reader, there_writer), pipe(there_reader, writer))

    server = await asyncio.start_server(relay, "127.0.0.1", 0, ssl=front)
    with contextlib.closing(server):
        yield f"127.0.0.1:{server.sockets[0].getsockname()[1]}"


async def check_that_loot_is_useless(loot: Path, directory: Path, where: ConnectionString) -> None:
    members = load_members(directory / "cluster.toml")
    n1 = members.replicas["n1"]
    async with eavesdropper(loot / "n2.pem", n1.client) as endpoint:
        with pytest.raises(TlsError, match=r"key.*replica"):
            await status(endpoint, HANG_S, credentials=where.credentials)
    async with eavesdropper(loot / "n2.pem", n1.peer) as endpoint:
        detour = replace(members, replicas=members.replicas | {"n1": replace(n1, peer=endpoint)})
        passport = ClientAuth(detour, where.endpoints, ClusterPin(where))
        await passport.renew()
        async with Inspector(passport) as probe:
            await refused(probe._transport)
            assert "n1" not in probe._transport.linked
    config = load_config(loot / "n2.toml")
    ports = replace(
        config.listen, peer=f"127.0.0.1:{free_port()}", client=f"127.0.0.1:{free_port()}"
    )
    thief = Server(replace(config, listen=ports), lambda _: None)
    operations.keeps_first_roster(thief)
    await thief.start()
    try:
        await refused(thief.node.transport)
        assert thief.node.transport.linked == set()
    finally:
        await thief.stop()


async def refused(transport: Any) -> None:
    async with asyncio.timeout(HANG_S):
        while not transport.counts[Rejection.WRONG_SECRET]:
            await asyncio.sleep(0.05)


@contextlib.contextmanager
def supervised(directory: Path) -> Iterator[None]:
    """Run the replicas, and restart those that exit, as systemd would."""
    supervisor = Supervisor(directory, [directory / f"{node}.toml" for node in NAMES])
    stopping = threading.Event()

    def restart() -> None:
        while not stopping.wait(0.2):
            supervisor.restart_exited()

    try:
        supervisor.spawn()
        supervisor.wait_for_leader()
        with ThreadPoolExecutor(1) as thread:
            restarting = thread.submit(restart)
            try:
                yield
            finally:
                stopping.set()
        restarting.result()
    finally:
        supervisor.stop()


@pytest.mark.nightly("keys and state")
@pytest.mark.parametrize("checked", ["keys", "keys and state"])
def test_init_users_doctor_and_recover_on_real_processes(
    tmp_path: Path,
    capsys: pytest.CaptureFixture[str],
    monkeypatch: pytest.MonkeyPatch,
    checked: str,
) -> None:
    if checked == "keys":
        # This case says nothing about the check of the state, which takes a thousand requests. The
        # gate has that on simulated hosts, in the first test of this module.
        monkeypatch.setattr(
            pbft_rekey.Rekeying, "pass_recovery_point", mock.AsyncMock(return_value=0)
        )

    def command(*words: str) -> Any:
        code = quorate([*words, "--json"])
        printed = capsys.readouterr()
        assert code == 0, printed
        return json.loads(printed.out)

    directory = tmp_path / "cluster"
    port = free_port(4)
    hosts = [f"127.0.0.1:{port + number}" for number in range(4)]
    root = command("init", *hosts, "--protocol", "pbft", "--dir", str(directory))["connection"]
    where = ConnectionString.parse(root)
    assert load_members(directory / "cluster.toml").signed
    loot = tmp_path / "loot"
    loot.mkdir()
    for file in directory.glob("n2.*"):
        shutil.copy(file, loot)
    secrets = [where.credentials.token, (directory / "operator.key").read_text().strip()]
    secrets += [(directory / "ca.key").read_text(), load_config(directory / "n1.toml").secret]
    assert not [it for it in secrets for file in loot.iterdir() if it in file.read_text()]

    with supervised(directory), Client(root, timeout=HANG_S) as admin:
        admin.users.set_role("app", read=["app/*"], write=["app/*"])
        admin.users.set("app", roles=["app"])
        user = command("token", "create", "app", "--endpoints", root, "--timeout", str(HANG_S))
        with Client(user["connection"], timeout=HANG_S) as app:
            app.put("app/key", "before")
            with pytest.raises(PermissionDenied):
                app.put("other", "")
            # A busy machine may cause a view change, but no replica is called faulty.
            quorate(["doctor", "--endpoints", root, "--json"])
            assert "faulty" not in capsys.readouterr().out
            recovered = command("recover", "n2", "--dir", str(directory))
            assert (recovered["epoch"], recovered["unaware"]) == (2, [])
            assert checked == "keys" or recovered["checkpoint"] > 2 * credentials.WINDOW
            assert app.compare_and_set("app/key", "before", "after")
        assert load_config(directory / "n2.toml").secret != load_config(loot / "n2.toml").secret
        asyncio.run(check_that_loot_is_useless(loot, directory, where))
        unpinned = replace(where, credentials=replace(where.credentials, operator=""))
        with pytest.raises(TlsError, match="quorate init"), Client(unpinned) as client:
            client.get("key", timeout=HANG_S)
