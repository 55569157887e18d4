"""A program tells failures apart by class, and knows whether trying again can help."""

import pickle
from pathlib import Path
from typing import Any

import pytest
from msgspec.structs import replace

import quorate
import quorate.sql
from quorate import AsyncClient, Code, RequestFailed, ServiceError
from quorate.admin.setup.local_cluster_configs import prepare
from quorate.errors import DataLost
from quorate.store.api.errors import error_for
from quorate.store.api.limits import VALUE_BYTES_MAX
from quorate.store.config.files import load_config
from quorate.store.replication.paxos import replicator
from quorate.store.replication.paxos.proposals import Proposals
from quorate.store.transports.native.cluster_pin import WrongCluster
from support.simulator import World, simulate, start_service
from support.system.bootstrap import serve_on

NAMES = ("n1", "n2", "n3")


async def failure(client: AsyncClient, value: bytes = b"") -> tuple[type, Code, bool]:
    """What a program sees of the first write that certainly fails."""
    for number in range(100):
        try:
            await client.put(f"key{number}", value)
        except quorate.OutcomeUnknown:
            continue
        except RequestFailed as error:
            return type(error), error.code, error.retryable
    raise AssertionError("no write failed")


@simulate(seeds=1)
async def test_an_outage_may_pass(world: World) -> None:
    world.host("n1")
    async with AsyncClient(["n1:7001"], timeout=1) as client:
        assert await failure(client) == (quorate.Unavailable, Code.UNAVAILABLE, True)


@simulate(seeds=1)
async def test_a_full_store_needs_a_person(world: World) -> None:
    async with AsyncClient(start_service(world, NAMES), timeout=10) as client:
        await client.put("key", "value")
        for name in NAMES:
            world.host(name).disk.fill()
        assert await failure(client, bytes(200_000)) == (quorate.StoreFull, Code.STORE_FULL, False)


def test_an_overload_may_pass(monkeypatch: pytest.MonkeyPatch) -> None:
    def without_room(*arguments: Any) -> Proposals:
        return Proposals(*arguments[:-1], queued_bytes_max=-1)

    monkeypatch.setattr(replicator, "Proposals", without_room)

    async def scenario(world: World) -> None:
        async with AsyncClient(start_service(world, NAMES), timeout=1) as client:
            await client.get("key", timeout=10)
            assert await failure(client) == (quorate.Overloaded, Code.OVERLOADED, True)

    simulate(scenario, seeds=1)


def test_an_unsupported_call_never_succeeds(tmp_path: Path) -> None:
    """No single replica of a PBFT cluster serves a client that would simply believe it."""
    configs = [load_config(path) for path in prepare(tmp_path, 4, 7001, "pbft", signed=False)]
    replicas = {
        name: replace(replica, peer=f"{name}:7101", client=f"{name}:7001")
        for name, replica in configs[0].replicas.items()
    }

    async def scenario(world: World) -> None:
        for config in configs:
            host = world.host(config.node)
            data = str(host.directory / "data")
            host.run(serve_on, host, replace(config, replicas=replicas, directory=data))
        async with AsyncClient([replica.client for replica in replicas.values()]) as client:
            assert await failure(client) == (quorate.Unsupported, Code.UNSUPPORTED, False)

    simulate(scenario, seeds=1)


@simulate(seeds=1)
async def test_an_invalid_argument_is_the_mistake_of_the_caller(world: World) -> None:
    async with AsyncClient(start_service(world, NAMES)) as client:
        seen = await failure(client, bytes(VALUE_BYTES_MAX + 1))
    assert seen == (quorate.InvalidArgument, Code.INVALID_ARGUMENT, False)
    assert issubclass(quorate.InvalidArgument, quorate.UsageError)


@simulate(seeds=1)
async def test_a_closed_client_is_not_worth_retrying(world: World) -> None:
    client = AsyncClient(["n1:7001"])
    await client.close()
    assert await failure(client) == (quorate.Unavailable, Code.UNAVAILABLE, False)


@pytest.mark.parametrize(
    "error",
    [
        *(error_for(code, "why") for code in Code),
        quorate.IncompatibleVersion("too old", "upgrade"),
        quorate.Unavailable("closed", retryable=False),
    ],
    ids=lambda error: error.code.name,
)
def test_a_worker_can_send_any_error_to_its_parent(error: ServiceError) -> None:
    copy = pickle.loads(pickle.dumps(error))
    assert (type(copy), str(copy)) == (type(error), str(error))
    assert (copy.code, copy.retryable) == (error.code, error.retryable)


@pytest.mark.parametrize(
    "error",
    [
        quorate.sql.InDoubt("transfer-7", "the store did not respond"),
        quorate.sql.HeuristicMixed("transfer-7", "billing"),
        WrongCluster("n1:7001", "ours", "theirs"),
        DataLost("the log has a hole", "n1"),
    ],
    ids=lambda error: type(error).__name__,
)
def test_an_error_with_its_own_constructor_reaches_the_parent_whole(error):
    """These constructors take other arguments than the message that they build.

    The parent needs the attributes, such as the id with which it asks for a transaction's outcome.
    """
    copy = pickle.loads(pickle.dumps(error))
    assert (type(copy), str(copy), vars(copy)) == (type(error), str(error), vars(error))


def test_the_error_for_a_code_has_that_code() -> None:
    assert [error_for(code, "why").code for code in Code] == list(Code)
