"""Rotating the CA and the secret, and revoking certificates, on simulated hosts."""

import asyncio
import contextlib
import random
import shutil
import ssl
from collections.abc import AsyncIterator, Awaitable, Callable
from datetime import datetime
from functools import partial
from pathlib import Path
from typing import Any

import msgspec
import pytest
from msgspec.structs import replace

from quorate import AsyncClient, TlsError, Unavailable
from quorate._util import tls
from quorate.admin.backups.restore import ClusterRestore
from quorate.admin.credentials import revocation
from quorate.admin.credentials.pbft_rekey import OperatorFiles
from quorate.admin.credentials.rollout import Rollout
from quorate.admin.credentials.rotation import PLAN_FILE, Rotation, Step
from quorate.admin.members.member_change_files import authority_beside, create_config_file
from quorate.admin.setup.cluster_init import init_cluster
from quorate.errors import BadMessage, UsageError
from quorate.protocols.paxos.reconfigurable_paxos import Timeline
from quorate.runtime.handshake import AuthenticatedLink, Cluster
from quorate.server.auth import Principal
from quorate.server.main import serve
from quorate.store.api import framing, messages, status_report
from quorate.store.api.errors import Code, Unsupported
from quorate.store.config import certificates
from quorate.store.config.certificates import Authority, record_issued
from quorate.store.config.files import Protocol, Replica, Tls, load_config, read_config
from quorate.store.replication.paxos.store_check import Label
from quorate.store.state.state_machine import StateMachine
from support.simulator import World, run_seed
from support.store.audit_events import AuditEvents
from support.system.bootstrap import bootstrap_once

NATIVE, PEER, ETCD = 7001, 7101, 7301


class Site:
    """A secured cluster whose replicas have copies of their files, which arrive one by one."""

    def __init__(self, root: Path, protocol: Protocol = "multi_paxos") -> None:
        is_pbft = protocol == "pbft"
        self.names = ["n1", "n2", "n3", "n4"][: 4 if is_pbft else 3]
        self.directory, self.hosts, self.old = root / "init", root / "hosts", root / "old"
        self.connection = init_cluster(
            self.directory, self.names, name="c", protocol=protocol, etcd=not is_pbft
        )
        shutil.copytree(self.directory, self.hosts)
        shutil.copytree(self.directory, self.old)
        self.forgotten: set[str] = set()
        self.steps: list[Step] = []

    def run(self, program: Callable[[], Awaitable[None]], seed: int = 0) -> None:
        async def replica(name: str) -> None:
            file = self.hosts / f"{name}.toml"
            data = str(self.world.host(name).directory / "data")
            config = load_config(file)
            listen = replace(config.listen, http="")
            await serve(
                replace(config, directory=data, listen=listen),
                file=file,
                ready=partial(bootstrap_once, self.world.host(name)),
            )

        async def scenario(world: World) -> bool:
            self.world = world
            for name in self.names:
                world.host(name).run(replica, name)
            await world.host("operator").run(program)
            return True

        outcome = run_seed(scenario, seed)
        if outcome.error is not None:
            raise outcome.error
        assert outcome.result

    def rollout(self, *skipped: str, directory: Path | None = None) -> Rollout:
        def copy(source: Path, target: Path) -> None:
            target.write_bytes(source.read_bytes())

        def deploy() -> None:
            for name in sorted(set(self.names) - self.forgotten):
                for file in (f"{name}.toml", f"{name}.pem"):
                    paths = self.directory / file, self.hosts / file
                    delay_s = random.uniform(0, 1.5)
                    asyncio.get_running_loop().call_later(delay_s, copy, *paths)

        return Rollout(directory or self.directory, deploy, 4, skipped)

    async def rotate(self, *confirmed: str, secret: bool = True) -> None:
        await Rotation(self.rollout(), self.steps.append, confirmed).run(ca=True, secret=secret)

    def issue(self, file: Path) -> Path:
        file.write_bytes(pem := Authority.load(self.directory).issue_client("root"))
        record_issued(self.directory, pem)
        return file

    def client(self, **changes: Any) -> AsyncClient:
        credentials = replace(self.connection.credentials, **changes)
        return AsyncClient(replace(self.connection, credentials=credentials), timeout=5)

    async def open(self, port: int, cert: Path | None, node: str = "n1") -> Wire:
        context = tls.new_context(server_side=False)
        context.load_verify_locations(self.old / "ca.pem")
        if cert is not None:
            context.load_cert_chain(cert)
        wire = Wire()
        layer = tls.TlsLayer(wire, context, node, on_error=wire.errors.append)
        await asyncio.get_running_loop().create_connection(lambda: layer, node, port)
        await asyncio.sleep(0.3)
        return wire

    async def open_as_n3(self, secret: str, cert: Path) -> Wire:
        """Take the place of n3 at n1. Raises BadMessage if the secret is wrong."""
        wire = await self.open(PEER, cert)
        cluster = Cluster("c", secret.encode())
        blank = msgspec.msgpack.encode(Label(Timeline(), (), 0))
        link = AuthenticatedLink(
            "n3", cluster, None, dial="n1", label=blank, frame_bytes_max=1 << 20
        )
        list(link.receive(await wire.ask(link.take_reply())))
        await wire.ask(link.take_reply())
        return wire

    async def open_as_root(self, secret: str) -> tuple[Wire, Any]:
        """Claim to forward root's requests. Returns the response to a status request, too."""
        wire = await self.open(NATIVE, self.hosts / "n3.pem")
        identity = Principal(common_name="root").to_forwarded(secret)
        await wire.ask(framing.encode(messages.Hello(forwarded_identity=identity)))
        (body,) = framing.FrameReader().feed(await wire.ask(framing.encode(messages.Status())))
        return wire, msgspec.msgpack.decode(body, type=messages.FromServer)


class Wire(asyncio.Protocol):
    """A connection that stays open until the replica closes it."""

    def __init__(self) -> None:
        self.errors: list[ssl.SSLError] = []
        self.is_open = True
        self._received = b""

    def connection_made(self, transport: Any) -> None:
        self._transport = transport

    def data_received(self, data: bytes) -> None:
        self._received += data

    def connection_lost(self, error: Exception | None) -> None:
        self.is_open = False

    async def ask(self, data: bytes) -> bytes:
        self._received = b""
        self._transport.write(data)
        await asyncio.sleep(0.3)
        return self._received


@pytest.fixture(autouse=True)
def real_time_for_certificates(monkeypatch: pytest.MonkeyPatch) -> None:
    """OpenSSL does not see the simulated clock."""
    now = datetime.now().astimezone()
    monkeypatch.setattr(certificates, "utc_now", lambda: now)


@contextlib.asynccontextmanager
async def working(client: AsyncClient) -> AsyncIterator[None]:
    """Hold a lock and write during the block. Fails if a write fails, or the lock is lost."""
    is_done = False

    async def write() -> int:
        count = 0
        while not is_done:
            count += 1
            await client.put("count", str(count))
            await asyncio.sleep(0.5)
        return count

    async with client, client.lock("held", ttl=5):
        writer = asyncio.create_task(write())
        yield
        is_done = True
        count = await writer
        assert count > 5
        assert (await client.get("count")).version == count


@pytest.mark.parametrize("protocol", ["multi_paxos", "pbft"])
@pytest.mark.parametrize(
    "seed", [0, *(pytest.param(n, marks=pytest.mark.nightly) for n in (1, 2, 3, 4))]
)
def test_programs_keep_working_with_their_old_connection_string(
    tmp_path: Path, protocol: Protocol, seed: int
) -> None:
    site = Site(tmp_path, protocol)
    is_paxos = protocol != "pbft"

    async def program() -> None:
        await asyncio.sleep(3)
        async with working(site.client()):
            for _ in range(2 if is_paxos else 1):
                await site.rotate(secret=is_paxos)
        for trust in ({}, {"ca": (), "ca_file": str(site.old / "ca.pem")}):
            async with site.client(**trust) as client:
                await client.put("new", "connection")
        async with AsyncClient(site.directory / "connection") as client:
            assert await client.get("new")
        assert not (await site.open(PEER, site.old / "n3.pem")).is_open
        assert (await site.open(PEER, site.hosts / "n3.pem")).is_open
        if not is_paxos:
            with pytest.raises(Unsupported, match="quorate recover"):
                await site.rotate()

    site.run(program, seed)
    assert site.connection.credentials.ca[0] not in (site.directory / "connection").read_text()
    assert not (site.directory / PLAN_FILE).exists()


def test_the_old_secret_is_rejected_on_new_and_open_connections(
    tmp_path: Path, audit_events: AuditEvents
) -> None:
    site = Site(tmp_path)
    old = read_config(site.old / "n1.toml").secret
    cert = site.hosts / "n3.pem"

    async def program() -> None:
        async with site.client() as client:
            await client.put("root", "exists")
        site.world.host("n3").crash()  # it would take its connection back from the thief
        await asyncio.sleep(2)
        peer = await site.open_as_n3(old, cert)
        proxy, response = await site.open_as_root(old)
        assert isinstance(response, status_report.Report)
        open_at = {}

        def on_step(step: Step) -> None:
            open_at[step] = peer.is_open, proxy.is_open

        await Rotation(site.rollout("n3"), on_step).run(ca=False, secret=True)
        assert open_at[Step.RETIRE] == (True, True)
        assert (peer.is_open, proxy.is_open) == (False, False)
        with pytest.raises(BadMessage):
            await site.open_as_n3(old, cert)
        assert (await site.open_as_root(old))[1].code is Code.UNAUTHENTICATED

    site.run(program)
    assert [event["changed"] for event in audit_events.find("secrets.loaded", node="n1")] == [
        ["accepted_secrets"],
        ["secret", "accepted_secrets"],
        ["accepted_secrets"],
    ]


@pytest.mark.parametrize("protocol", ["multi_paxos", "pbft"])
def test_a_directory_from_before_a_restore_or_recovery_is_not_deployed(
    tmp_path: Path, protocol: Protocol
) -> None:
    site = Site(tmp_path, protocol)
    if protocol == "pbft":
        OperatorFiles(site.hosts).replace_keys("n4")
    else:
        ClusterRestore(site.hosts).write(StateMachine())

    async def program() -> None:
        await asyncio.sleep(2)
        with pytest.raises(UsageError, match="quorate restore"):
            await site.rotate(secret=False)
        with pytest.raises(UsageError, match="quorate restore"):
            await revocation.revoke(site.rollout(), ["0" * 32])
        assert read_config(site.directory / "n1.toml") == read_config(site.old / "n1.toml")
        await site.rollout(directory=site.hosts).check_is_latest()

    site.run(program)


def test_no_step_begins_before_all_replicas_have_taken_the_previous_one(tmp_path: Path) -> None:
    site = Site(tmp_path)

    async def program() -> None:
        await asyncio.sleep(2)
        async with working(site.client()):
            site.world.host("n3").crash()
            with pytest.raises(Unavailable, match="--skip n3"):
                await site.rotate()
            assert site.steps == []
            site.world.host("n3").restart()
            site.forgotten = {"n2"}
            with pytest.raises(Unavailable, match=r"n2\.\*"):
                await site.rotate()
            assert site.steps == [Step.ADD]
            with pytest.raises(UsageError, match="quorate rotate ca secret"):
                await site.rotate(secret=False)

            site.forgotten = set()
            site.world.host("n1").crash()  # it starts with two secrets, and needs both
            site.world.host("n1").restart()
            await site.rotate()
            assert site.steps == [Step.ADD, *Step]
        outdated = Rotation(site.rollout(directory=site.old), site.steps.append)
        with pytest.raises(UsageError, match="cert rebuild"):
            await outdated.run(ca=False, secret=True)

    site.run(program)


def test_replicas_that_are_one_step_apart_accept_each_other(tmp_path: Path) -> None:
    site = Site(tmp_path)

    def forget_n1(step: Step) -> None:
        site.forgotten = {"n1"} if step is Step.SWITCH else set()

    async def program() -> None:
        with pytest.raises(Unavailable, match="n1"):
            await Rotation(site.rollout(), forget_n1).run(ca=True, secret=True)
        new = read_config(site.hosts / "n2.toml").secret
        assert new != read_config(site.hosts / "n1.toml").secret
        for name in site.names:
            site.world.host(name).crash()
        for name in ("n1", "n2"):
            site.world.host(name).restart()
        async with site.client() as client:
            await client.put("needs", "both")
        assert isinstance((await site.open_as_root(new))[1], status_report.Report)

    site.run(program)


def test_client_certificates_of_the_old_ca_are_replaced_before_it_is_retired(
    tmp_path: Path,
) -> None:
    site = Site(tmp_path)
    file, stolen = site.issue(tmp_path / "program.pem"), site.issue(tmp_path / "stolen.pem")

    async def program() -> None:
        await asyncio.sleep(2)
        async with working(site.client(token="", cert=str(file))):
            with pytest.raises(UsageError, match=r"root.*--confirm retire"):
                await site.rotate(secret=False)
            site.issue(file)
            wires = [await site.open(port, stolen) for port in (NATIVE, ETCD)]
            kept = await site.open(NATIVE, file)
            assert all(wire.is_open for wire in wires)
            await site.rotate("retire", secret=False)
            assert not any(wire.is_open for wire in wires)
            assert kept.is_open
        async with site.client(token="", cert=str(stolen)) as client:
            with pytest.raises(TlsError):
                await client.get("count")

    site.run(program)


def test_a_new_member_rejects_what_was_revoked_before(tmp_path: Path) -> None:
    init_cluster(tmp_path, ["n1"])
    rollout, template = Rollout(tmp_path, lambda: None, 0), tmp_path / "n1.toml"
    config, revoked = read_config(template), ("0" * 32,)
    assert config.tls is not None
    rollout.save(replace(config, tls=replace(config.tls, revoked=revoked)))
    replicas = config.replicas | {"n2": Replica("n2:7101", "n2:7001")}
    create_config_file("n2", replicas, template, authority_beside(template))
    assert read_config(tmp_path / "n2.toml").tls == Tls("n2.pem", revoked=revoked)


def test_a_revoked_certificate_is_rejected_on_all_ports_even_after_a_restart(
    tmp_path: Path, audit_events: AuditEvents
) -> None:
    site = Site(tmp_path)
    stolen, other = site.issue(tmp_path / "stolen.pem"), site.issue(tmp_path / "other.pem")
    replica = site.old / "n3.pem"
    uses = [(NATIVE, stolen), (ETCD, stolen), (NATIVE, replica), (ETCD, replica)]

    async def program() -> None:
        await asyncio.sleep(2)
        site.world.host("n3").crash()
        wires = [await site.open(*use) for use in uses]
        wires.append(await site.open_as_n3(read_config(site.old / "n1.toml").secret, replica))
        kept = await site.open(NATIVE, other)
        assert all(wire.is_open for wire in wires)
        rollout = site.rollout("n3")
        ids = {revocation.id_of(str(stolen)), *revocation.ids_issued_to(rollout, replica="n3")}
        assert await revocation.revoke(rollout, ids) == ["n3"]
        assert not any(wire.is_open for wire in wires)
        assert kept.is_open
        loaded = audit_events.find("certificates.loaded", node="n1")
        assert [event["revoked"] for event in loaded] == [[], sorted(ids)]
        assert not audit_events.find("login.rejected")

        site.world.host("n1").crash()
        await asyncio.sleep(2)
        for name in ("n1", "n3"):
            site.world.host(name).restart()
        await asyncio.sleep(2)
        for use in (*uses, (PEER, replica)):
            assert not (await site.open(*use)).is_open, use
        refused = audit_events.find("login.rejected", node="n1")
        assert {event["port"] for event in refused if event["address"]} == {
            "client",
            "etcd",
            "peer",
        }
        async with site.client(token="", cert=str(stolen)) as client:
            with pytest.raises(TlsError, match=r"stolen\.pem"):
                await client.get("key")
        site.world.host("n2").crash()  # a majority now needs the new certificate of n3
        async with site.client(token="", cert=str(other)) as client:
            await client.put("key", "value")
        with pytest.raises(UsageError, match="cert rebuild"):  # this copy would undo it
            await revocation.revoke(site.rollout(directory=site.old), ["0" * 32])

    site.run(program)
