"""The doctor and `bootstrap` name a host that runs another's file, and a limit that was set."""

import asyncio

import pytest
from msgspec.structs import replace

from campaigns.wrong_volumes import PRODUCTION, PaxosSite, Volume
from campaigns.wrong_volumes_pbft import PbftSite
from quorate import UsageError
from quorate.admin.doctor.findings import Finding, FindingCode
from quorate.admin.setup.bootstrap import StoreCreation
from quorate.admin.store_admin import admin_of
from quorate.server.main import serve
from quorate.store.api.auth_tokens import hash_token, new_token
from quorate.store.config.connection_string import ConnectionString, Credentials
from quorate.store.config.files import Auth, Limits, Listen
from quorate.store.config.location import Where
from quorate.store.transports.kinds import find_target
from support.simulator import World, simulate


def give_files(site: PaxosSite, **files: str) -> None:
    """At its next start, each of these hosts runs the file of another replica."""
    own = site.config
    site.config = lambda host: replace(own(files.get(host, host)), listen=Listen("*", "*"))


def connection_of(site: PaxosSite, token: str = "") -> ConnectionString:
    members = site.members
    credentials = Credentials(token=token, operator=members.operator, epoch=members.epoch)
    return ConnectionString(tuple(members.clients().values()), members.cluster, credentials)


async def findings_at(where: Where) -> list[Finding]:
    await asyncio.sleep(3)
    return (await admin_of(find_target(where)).examine(verifies=False)).findings


@pytest.mark.parametrize("kind", [PaxosSite, PbftSite])
def test_the_doctor_names_the_host_that_has_the_wrong_file(kind: type[PaxosSite]) -> None:
    """The third host is replaced, and gets n2.toml. The real n2 is healthy."""

    async def scenario(world: World) -> None:
        site = kind(world)
        await site.create_store(PRODUCTION)
        where = connection_of(site)
        assert await findings_at(where) == []
        give_files(site, n3="n2")
        PaxosSite.mount(site, ["n3"], Volume.NONE)
        first, *others = await findings_at(where)
        assert first.code is FindingCode.WRONG_REPLICA
        assert "n3:7001" in first.problem
        assert "n2:7001" in first.problem
        assert "n2:7001" not in first.remedy
        assert others == []
        with pytest.raises(UsageError, match="n3:7001"):  # although the others serve the store
            await StoreCreation(find_target(where)).run(5, lambda _: None)

    simulate(scenario, seeds=1)


@pytest.mark.parametrize("kind", [PaxosSite, PbftSite])
@pytest.mark.parametrize(
    "files", [{"n3": "n2"}, {"n2": "n3", "n3": "n2"}], ids=["twice", "swapped"]
)
def test_no_store_is_created_if_a_host_has_the_wrong_file(
    kind: type[PaxosSite], files: dict[str, str]
) -> None:
    async def scenario(world: World) -> None:
        site = kind(world)
        give_files(site, **files)
        site.mount(site.names, PRODUCTION)
        with pytest.raises(UsageError, match=rf"{min(files)}:7001.*{files[min(files)]}"):
            await StoreCreation(find_target(connection_of(site))).run(5, lambda _: None)
        assert not any(it[PRODUCTION].report().store_id for it in site.servers.values())

    simulate(scenario, seeds=1)


@simulate(seeds=1)
async def test_two_hosts_are_told_from_two_addresses_of_one(world: World) -> None:
    """The cluster knows neither the IP address of n2 nor the host `spare`, as behind NAT."""
    site = PaxosSite(world)
    await site.create_store(PRODUCTION)
    addresses = ["n1", "n2", world.host("n2").address, "n3"]
    assert await findings_at(addresses) == []
    give_files(site, spare="n2")
    site.servers["spare"] = {}
    site.mount(["spare"], Volume.NONE)
    (finding,) = await findings_at(["spare", *addresses])
    assert finding.code is FindingCode.WRONG_REPLICA
    assert "spare" in finding.remedy


@simulate(seeds=1)
async def test_a_byzantine_cluster_with_users_is_checked_too(world: World) -> None:
    """Its client sends no login to a replica that greets it from another's address."""
    site, token = PbftSite(world), new_token()
    give_files(site, n3="n2")
    without_users = site.config
    site.config = lambda host: replace(without_users(host), auth=Auth(hash_token(token)))
    site.mount(site.names, PRODUCTION)
    where = connection_of(site, token)
    with pytest.raises(UsageError, match=r"n3:7001.*n2"):
        await StoreCreation(find_target(where)).run(5, lambda _: None)
    assert FindingCode.WRONG_REPLICA in {finding.code for finding in await findings_at(where)}


@pytest.mark.parametrize("connections", [50, Limits().connections])
def test_the_doctor_names_the_limit_that_rejects_clients(
    connections: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    """With 512 open files, a replica has room for more than 50 clients, but for too few."""
    monkeypatch.setattr("quorate.server.replica.raise_file_limit", lambda: 512)

    async def scenario(world: World) -> None:
        config = PaxosSite(world, 1).config("n1")
        directory = str(world.host("n1").directory / "data")
        config = replace(
            config, directory=directory, limits=Limits(connections, memory_bytes=1 << 32)
        )
        world.host("n1").run(serve, config)
        await StoreCreation(find_target("n1")).run(5, lambda _: None)
        (finding,) = await findings_at("n1")
        assert finding.code is FindingCode.CONNECTION_LIMIT
        assert ("limits.connections" in finding.remedy) == (connections == 50)
        assert ("ulimit" in finding.remedy) == (connections != 50)

    simulate(scenario, seeds=1)
