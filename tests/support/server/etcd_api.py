"""etcd's API on simulated replicas, called from within the process of one of them."""

import asyncio
import contextlib
from collections.abc import AsyncIterator, Callable, Coroutine, Iterator
from typing import Any

import pytest
from msgspec.structs import replace

from quorate import AsyncClient
from quorate.server.etcd.api import EtcdApi
from quorate.server.etcd.interfaces import CallCredentials
from quorate.server.replica import Server
from quorate.store.api.auth_tokens import hash_token
from quorate.store.config.connection_string import ConnectionString, Credentials
from quorate.store.config.files import Auth, Members, Replica
from quorate.store.etcd import schema
from quorate.store.etcd.errors import EtcdError
from quorate.store.etcd.grpc import GrpcError
from quorate.store.etcd.schema import Method
from support.simulator import World, run_seed
from support.system.bootstrap import bootstrap_once
from support.system.simulated import ENDPOINTS, NAMES

ROOT_TOKEN = "qrt_" + "0" * 64
EVERYTHING: dict[str, Any] = {"key": b"\0", "range_end": b"\0"}


class Stream:
    """Both sides of a stream. The server's `send` waits until the test has read the response."""

    def __init__(self) -> None:
        self.requests = asyncio.Queue[Any]()
        self.responses = asyncio.Queue[Any](1)
        self.served: asyncio.Task[None]

    async def receive(self) -> Any:
        return await self.requests.get()

    async def send(self, response: Any) -> None:
        await self.responses.put(response)

    async def next(self) -> Any:
        return await asyncio.wait_for(self.responses.get(), 20)

    async def ask(self, **fields: Any) -> Any:
        """Send a WatchRequest, and return the next response."""
        self.requests.put_nowait(schema.WatchRequest(**fields))
        return await self.next()

    async def create(self, **fields: Any) -> Any:
        return await self.ask(create_request=schema.WatchCreateRequest(**fields))

    async def events(self, count: int) -> list[Any]:
        events: list[Any] = []
        while len(events) < count:
            response = await self.next()
            assert not response.canceled
            events += response.events
        return events

    async def is_silent(self) -> bool:
        await asyncio.sleep(1)
        return self.responses.empty()


class Etcd:
    """A caller of the API of one replica."""

    def __init__(
        self,
        world: World,
        servers: dict[str, Server],
        node: str,
        api: EtcdApi,
        caller: CallCredentials,
    ) -> None:
        self.world = world
        self.servers = servers
        self.node = node
        self.api = api
        self.caller = caller

    @property
    def leader(self) -> str:
        return self.servers[self.node].replicator.status().leader

    def as_caller(self, **fields: Any) -> Etcd:
        return Etcd(self.world, self.servers, self.node, self.api, CallCredentials(**fields))

    def native(self) -> AsyncClient:
        credentials = Credentials(token=self.caller.token, insecure=True)
        return AsyncClient(ConnectionString(tuple(ENDPOINTS), "", credentials))

    async def call(self, method: Method, **fields: Any) -> Any:
        return await self.api.call(method, method.request(**fields), self.caller)

    async def put(self, key: bytes, value: bytes = b"", **fields: Any) -> Any:
        return await self.call(Method.PUT, key=key, value=value, **fields)

    async def keys(self, **fields: Any) -> list[bytes]:
        return [kv.key for kv in (await self.call(Method.RANGE, **EVERYTHING | fields)).kvs]

    async def grant(self, ttl_s: int = 60, **fields: Any) -> int:
        return int((await self.call(Method.LEASE_GRANT, TTL=ttl_s, **fields)).ID)

    @contextlib.asynccontextmanager
    async def stream(self, method: Method = Method.WATCH) -> AsyncIterator[Stream]:
        stream = Stream()
        stream.served = asyncio.create_task(self.api.stream(method, stream, self.caller))
        try:
            yield stream
        finally:
            if stream.served.cancel():
                with contextlib.suppress(asyncio.CancelledError):
                    await stream.served


@contextlib.contextmanager
def refused(refusal: EtcdError) -> Iterator[None]:
    with pytest.raises(GrpcError) as raised:
        yield
    assert (raised.value.status, raised.value.message) == refusal.value


Body = Callable[[Etcd], Coroutine[Any, Any, None]]


def run(body: Body, *, leads: bool = False, has_users: bool = False, seed: int = 0) -> None:
    """Run `body` in the process of a follower, or of the leader. With users, the caller is root."""
    replicas = {name: Replica(f"{name}:7101", f"{name}:7001") for name in NAMES}
    members = Members(cluster="simulated", insecure=True, replicas=replicas)
    servers: dict[str, Server] = {}

    async def serve(world: World, name: str) -> None:
        config = replace(
            members.of(name, "a secret of all replicas"),
            directory=str(world.host(name).directory / "data"),
            auth=Auth(hash_token(ROOT_TOKEN)) if has_users else None,
        )
        servers[name] = Server(config, lambda _: None)
        await servers[name].start()
        bootstrap_once(world.host(name), servers[name])
        await asyncio.Event().wait()

    async def within(world: World, name: str) -> None:
        server = servers[name]
        api = EtcdApi(server.handler, server.replicator, None)
        await body(
            Etcd(world, servers, name, api, CallCredentials(ROOT_TOKEN if has_users else ""))
        )
        await api.stop()

    async def scenario(world: World) -> None:
        for name in NAMES:
            world.host(name).run(serve, world, name)
        while len(servers) < len(NAMES) or any(
            server.replicator.unready_reason() for server in servers.values()
        ):
            await asyncio.sleep(0.1)
        name = next(name for name in NAMES if servers[name].handler.leads == leads)
        await world.host(name).run(within, world, name)

    if (error := run_seed(scenario, seed).error) is not None:
        raise error


def simulated(**options: Any) -> Callable[[Body], Callable[[], None]]:
    """Turn a coroutine function into a test; see `run`."""

    def decorate(body: Body) -> Callable[[], None]:
        def test() -> None:  # pytest cannot put a mark on a lambda
            run(body, **options)

        return test

    return decorate


def put_op(key: bytes, value: bytes = b"", **fields: Any) -> schema.RequestOp:
    return schema.RequestOp(request_put=schema.PutRequest(key=key, value=value, **fields))


def range_op(**fields: Any) -> schema.RequestOp:
    return schema.RequestOp(request_range=schema.RangeRequest(**fields))


def delete_op(**fields: Any) -> schema.RequestOp:
    return schema.RequestOp(request_delete_range=schema.DeleteRangeRequest(**fields))


def txn_op(**fields: Any) -> schema.RequestOp:
    return schema.RequestOp(request_txn=schema.TxnRequest(**fields))
