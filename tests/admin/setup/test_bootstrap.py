"""Only an operator creates a store, and only for replicas that are all blank."""

import asyncio
import math
from typing import Any
from unittest import mock

import pytest
from msgspec.structs import replace

from campaigns.wrong_volumes import PRODUCTION, PaxosSite, Volume
from quorate import AsyncClient
from quorate.admin.setup import bootstrap
from quorate.admin.setup.bootstrap import StoreCreation
from quorate.errors import UsageError
from quorate.store.api.auth_tokens import hash_token
from quorate.store.api.errors import Code, OutcomeUnknown, Unauthenticated, Unavailable
from quorate.store.api.messages import Bootstrap, Status
from quorate.store.api.status_report import MemberRole, ReplicaRole, Report
from quorate.store.config.connection_string import Credentials
from quorate.store.config.files import Auth
from quorate.store.replication.audit_log import AuditEvent, AuditLog
from quorate.store.replication.paxos.quorum_monitor import LOST_VOLUME_REMEDY
from quorate.store.transports.kinds import find_target
from quorate.store.transports.native.admin import send_request
from quorate.store.transports.native.cluster_pin import WrongCluster
from quorate.store.transports.replica_status import ReplicaStatus
from support.client.helpers import spy
from support.simulator import World, simulate
from support.virtual_time import in_virtual_time

TOKEN = "qrt_" + "1" * 64


async def create(where: str = "n1,n2,n3", reasons: list[str] | None = None) -> bool:
    creation = StoreCreation(find_target(where))
    await creation.run(5, ([] if reasons is None else reasons).append)
    return creation.is_created


def start(world: World, **settings: Any) -> PaxosSite:
    """Start three blank replicas, of which n1 has these settings."""
    site = PaxosSite(world)
    config = site.config
    site.config = lambda name: replace(config(name), **settings if name == "n1" else {})
    site.mount(site.names, PRODUCTION)
    return site


async def after_trial(world: World) -> PaxosSite:
    """Create a store on n1 alone, and restart n1 with the settings for three replicas."""
    site = PaxosSite(world, 1)
    await site.create_store(PRODUCTION)
    site.members = PaxosSite(world).members
    site.servers |= {"n2": {}, "n3": {}}
    site.mount(["n1"], PRODUCTION)
    return site


async def have_stores(site: PaxosSite) -> list[str]:
    await asyncio.sleep(3)
    return [it for it in site.names if site.servers[it][site.mounted[it]].replicator.store_id]


@simulate(seeds=1)
async def test_the_command_waits_for_all_and_leaves_no_permission(world: World) -> None:
    site = PaxosSite(world)
    site.mount(["n1", "n2"], PRODUCTION)
    reasons: list[str] = []
    with pytest.raises(Unavailable, match="n3:7001"):
        await create("n1:7001", reasons)
    assert "n3:7001" in reasons[-1]
    assert "check the address" not in reasons[-1]  # n3 is a member, and merely not running
    assert (await send_request("n1", Bootstrap(1), 1)).code is Code.UNAVAILABLE

    site.mount(["n3"], PRODUCTION)
    assert await have_stores(site) == []
    assert await create()
    assert site.servers["n1"][PRODUCTION].report().leads
    assert await have_stores(site) == site.names
    assert not await create()


@simulate(seeds=1)
async def test_the_command_waits_until_the_last_replica_has_joined(world: World) -> None:
    """n3 is cut off from its peers just before the request, so n1 and n2 elect a leader alone."""
    site = start(world)
    await asyncio.sleep(1)
    world.partition(["n1", "n2"], ["n3"])
    reasons: list[str] = []
    creation = asyncio.create_task(create(reasons=reasons))
    await asyncio.sleep(3)
    assert reasons[-1] == "waiting for n3 to join the store"

    world.heal()
    assert await creation
    assert site.servers["n3"][PRODUCTION].report().role is not ReplicaRole.JOINING


@simulate(seeds=1)
async def test_nothing_is_created_beside_one_mounted_volume(world: World) -> None:
    """Two of three volumes are missing. The store that is left can never have a leader."""
    site = PaxosSite(world)
    await site.create_store(PRODUCTION)
    await asyncio.sleep(1)
    site.mount(["n1", "n2"], Volume.NONE)
    site.mount(["n3"], PRODUCTION)
    with pytest.raises(Unavailable, match=r"on n3, but .*--survivor"):
        await create()
    assert await have_stores(site) == ["n3"]


@simulate(seeds=1)
async def test_a_retry_does_not_create_a_second_store_with_the_same_id(world: World) -> None:
    """The command is paused after its request, and then finds all replicas without their volumes.
    Two stores with one id would mix as soon as one of those volumes returned."""
    site = start(world)
    creation = StoreCreation(find_target("n1,n2,n3"))
    ids = []
    for volume in PRODUCTION, "empty":
        site.mount(site.names, volume)
        await asyncio.sleep(2)
        with pytest.raises(Unavailable, match="election"):
            await creation.attempt()
        ids.append(site.servers["n1"][volume].replicator.store_id)
    assert 0 < ids[0] < ids[1]


@simulate(seeds=1)
async def test_the_store_of_a_trial_is_not_taken_for_that_of_the_cluster(world: World) -> None:
    """n1 has a store whose only member it is. That is an error, whether or not n2 and n3 run."""
    site = await after_trial(world)
    for others in [], ["n2", "n3"]:
        site.mount(others, PRODUCTION)
        await asyncio.sleep(1)
        with pytest.raises(UsageError, match=r"are n1, .*n2.*n3"):
            await create()


@simulate(seeds=1)
async def test_an_address_that_may_be_a_members_is_waited_for(world: World) -> None:
    """The store has n1, n2 and n3. The silent n4 may be another address of n3, as behind NAT."""
    await PaxosSite(world).create_store(PRODUCTION)
    world.host("n3").crash()
    await asyncio.sleep(3)
    assert not await create()  # a member that is down is no obstacle
    with pytest.raises(Unavailable, match="n4"):
        await create("n1,n2,n4")


@simulate(seeds=1)
async def test_the_replicas_of_an_existing_store_are_waited_for(world: World) -> None:
    """While n2 and n3 are down, the command keeps waiting beyond the time for an election."""
    await PaxosSite(world).create_store(PRODUCTION)
    for name in "n2", "n3":
        world.host(name).crash()
    await asyncio.sleep(3)
    with pytest.raises(Unavailable, match="n2:7001") as raised:
        await StoreCreation(find_target("n1")).run(bootstrap.ELECTION_S + 5, print)
    assert raised.value.retryable


@in_virtual_time
async def test_a_leader_that_has_not_applied_its_members_is_waited_for():
    """On a slow disk, the first leader reports no members yet. It is not the store of a trial."""
    target = find_target("n1:7001")
    report = Report("n1", "c", ReplicaRole.LEADER, "n1", "", 0, 0, 0, 0, 0, {"n1": "n1:7001"})
    statuses = [ReplicaStatus("n1:7001", replace(report, store_id=7))]
    with mock.patch.object(target, "replicas", return_value=statuses):
        with pytest.raises(Unavailable) as raised:
            await StoreCreation(target).attempt()
        assert raised.value.retryable


@in_virtual_time
async def test_a_member_may_be_listed_twice_but_another_cluster_not_at_all() -> None:
    """The only member, n1, also responds at an alias. Then the alias reaches another cluster."""
    target = find_target("n1:7001,alias:7001")
    report = Report("n1", "c", ReplicaRole.LEADER, "n1", "", 0, 0, 0, 0, 0, {"n1": "n1:7001"})
    report = replace(report, members={"n1": MemberRole.VOTER}, store_id=7)
    statuses = [ReplicaStatus(endpoint, report) for endpoint in target.endpoints]
    with mock.patch.object(target, "replicas", return_value=statuses):
        await StoreCreation(target).attempt()
        statuses[1] = ReplicaStatus("alias:7001", error=WrongCluster("alias:7001", "other", "c"))
        with pytest.raises(WrongCluster):
            await StoreCreation(target).attempt()


@simulate(seeds=1)
async def test_a_replica_with_another_store_is_an_error(world: World) -> None:
    """n1 and n2 serve the store, but n3 runs on the volume of an earlier one, and gets no vote."""
    site = PaxosSite(world)
    for volume in Volume.OTHER_STORE, PRODUCTION:
        await site.create_store(volume)
        await asyncio.sleep(1)
    site.mount(["n3"], Volume.OTHER_STORE)
    await asyncio.sleep(5)
    with pytest.raises(UsageError, match="n3"):
        await create()


@simulate(seeds=1)
async def test_the_wait_for_a_wrong_address_has_a_reason(world: World) -> None:
    """All three members respond, but the string has a typo in the port of n3."""
    site = start(world)
    reasons: list[str] = []
    with pytest.raises(Unavailable):
        await create("n1,n2,n3:7002", reasons)
    assert "n3:7002 (connection refused)" in reasons[-1]
    assert "check the address" in reasons[-1]
    assert await have_stores(site) == []


@simulate(seeds=1)
async def test_all_errors_name_the_one_of_three_directories_that_was_not_moved(
    world: World,
) -> None:
    """The command ends although it has no timeout, and the remedy that it gives works."""
    site = PaxosSite(world)
    await site.create_store(PRODUCTION)
    await asyncio.sleep(1)
    site.stop()
    site.copy_volumes()
    site.mount(["n1", "n2"], Volume.COPY)
    site.mount(["n3"], PRODUCTION)
    with pytest.raises(Unavailable) as raised:
        await StoreCreation(find_target("n1,n2,n3")).run(math.inf, print)
    errors = [str(raised.value)]
    for name in site.names:
        async with AsyncClient(name) as client:
            with pytest.raises(Unavailable) as raised:
                await client.get("purpose")
        errors.append(str(raised.value))
    assert all(LOST_VOLUME_REMEDY in error and "wait for n3" in error for error in errors)

    site.mount(["n3"], Volume.COPY)
    async with AsyncClient("n1,n2,n3", timeout=30) as client:
        assert (await client.get("purpose")).value == PRODUCTION.encode()
    assert not await create()


@simulate(seeds=1)
async def test_all_replicas_must_list_the_same_members(world: World) -> None:
    site = start(world, replicas={"n1": PaxosSite(world).members.replicas["n1"]})
    with pytest.raises(UsageError, match=r"\(n1\).*\(n1, n2, n3\)"):
        await create()
    assert await have_stores(site) == []


@simulate(seeds=1)
async def test_a_restored_cluster_never_gets_an_empty_store(world: World) -> None:
    start(world, generation=5)
    with pytest.raises(UsageError, match="restore"):
        await create()


@simulate(seeds=1)
async def test_only_root_creates_the_store(world: World) -> None:
    site = start(world, auth=Auth(hash_token(TOKEN)))
    wrong = Credentials(token=TOKEN.replace("1", "2"))
    with pytest.raises(Unauthenticated):
        await create(f"quorate://{wrong.token}@n1,n2,n3/simulated")
    await asyncio.sleep(1)
    for request in Bootstrap(1), Status():
        response = await send_request("n1", request, 1, credentials=wrong)
        assert response.code is Code.UNAUTHENTICATED
    assert await have_stores(site) == []
    assert await create(f"quorate://{TOKEN}@n1,n2,n3/simulated")


@simulate(seeds=1)
async def test_the_outcome_is_unknown_only_if_a_request_may_have_succeeded(world: World) -> None:
    start(world)
    world.partition(["n1"], ["n2"])
    with pytest.raises(Unavailable, match="n2"):
        await create()
    with (
        mock.patch.object(bootstrap, "send_request", side_effect=Unavailable("no response")),
        pytest.raises(OutcomeUnknown),
    ):
        await create()


class Survey:
    """A creation whose replicas report what the test chooses, and accept each request."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, faults_max: int = 1) -> None:
        self.send = mock.AsyncMock()
        monkeypatch.setattr(bootstrap, "send_request", self.send)
        self._target = find_target("n1")
        self._faults_max = faults_max
        self.creation = StoreCreation(self._target)

    async def attempt(self, role: ReplicaRole = ReplicaRole.BACKUP, **stores: int | None) -> str:
        """Return what the creation waits for. A replica whose store is None does not respond."""
        statuses = []
        for node, store_id in stores.items():
            status = ReplicaStatus(node, error=Unavailable("down"), faults_max=self._faults_max)
            if store_id is not None:
                report = Report(node, "c", role, "", "", 0, 0, 0, 0, 0, {}, store_id=store_id)
                status = replace(status, report=report, error=None)
            statuses.append(status)
        with mock.patch.object(self._target, "replicas", return_value=statuses):
            try:
                await self.creation.attempt()
            except Unavailable as error:
                return str(error)
        return ""


@in_virtual_time
async def test_only_the_first_paxos_replica_gets_the_request(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    survey = Survey(monkeypatch, faults_max=0)
    assert await survey.attempt(n2=0, n1=0, n3=0)
    assert [call.args[0] for call in survey.send.call_args_list] == ["n1"]

    # The new store has no leader yet, but it must not be reported as an earlier one.
    reason = await survey.attempt(n1=survey.send.call_args.args[1].store_id, n2=0, n3=0)
    assert reason
    assert "n1" not in reason


@in_virtual_time
async def test_a_pbft_store_is_created_once_all_replicas_vote(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    survey = Survey(monkeypatch)
    assert "n3, n4" in await survey.attempt(n1=0, n2=0, n3=None, n4=None)
    assert not survey.send.called
    for _ in range(2):  # a second id would interrupt the agreement on the first
        assert await survey.attempt(n1=0, n2=0, n3=0, n4=0)
        assert survey.send.call_count == 4

    created = dict.fromkeys(("n1", "n2", "n3", "n4"), survey.send.call_args.args[1].store_id)
    assert "n4" in await survey.attempt(**created | {"n4": None})
    assert await survey.attempt(ReplicaRole.JOINING, **created)
    assert not survey.creation.is_created
    assert not await survey.attempt(**created)
    assert survey.creation.is_created


@in_virtual_time
async def test_two_of_six_pbft_replicas_prove_that_there_is_a_store(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """With f = 1, two replicas rule out a new store, but it takes four to serve theirs."""
    survey = Survey(monkeypatch)
    assert "n1, n2, n3," in await survey.attempt(n1=7, n2=7, n3=7, n4=0, n5=0, n6=0)
    assert "on n1, n2," in await survey.attempt(n1=7, n2=7, n3=0, n4=0, n5=0, n6=0)
    assert await survey.attempt(ReplicaRole.JOINING, n1=7, n2=7, n3=7, n4=7, n5=0, n6=0)
    assert not await survey.attempt(n1=7, n2=7, n3=7, n4=7, n5=0, n6=0)
    assert await survey.attempt(n1=7, n2=7, n3=7, n4=0, n5=0)  # five replicas also need four
    assert not survey.creation.is_created
    assert not survey.send.called


@simulate(seeds=1)
async def test_the_creation_is_audited(world: World) -> None:
    start(world)
    with spy(AuditLog, "record") as record:
        assert await create()
    assert [call.args[1] for call in record.call_args_list].count(AuditEvent.STORE_CREATED) == 1
