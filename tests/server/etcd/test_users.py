"""Users and rights behind etcd's API, and the sessions that act for them."""

import asyncio
from typing import Any
from unittest import mock

import pytest

from quorate.server.auth import Principal
from quorate.server.etcd import proxy_sessions
from quorate.server.etcd.cluster_status import number_of
from quorate.store.api import messages
from quorate.store.api.errors import Code
from quorate.store.etcd.errors import EtcdError
from quorate.store.etcd.schema import Method
from quorate.store.transports.native.connection import ReplicaConnection
from support.server.etcd_api import Etcd, refused, run, simulated
from support.system.simulated import NAMES

APP: dict[str, Any] = {"key": b"app/", "range_end": b"app0"}


async def add_user(etcd: Etcd) -> str:
    """Create the user app with rights below app/, and return its token."""
    async with etcd.native() as client:
        await client.users.set_role("app", read=["app/*"], write=["app/*"])
        await client.users.set("app", roles=["app"])
        return (await client.users.create_token("app")).secret


@pytest.mark.parametrize("leads", [True, False])
def test_tokens_and_certificates_have_the_permissions_of_their_user(leads: bool) -> None:
    async def body(root: Etcd) -> None:
        foreign = await root.grant()
        password = await add_user(root)
        nobody = root.as_caller()
        token = (await nobody.call(Method.AUTHENTICATE, name="app", password=password)).token
        for app in (root.as_caller(token=token), root.as_caller(common_name="app")):
            await app.put(b"app/a")
            assert await app.keys(**APP) == [b"app/a"]
            for method, fields in (
                (Method.PUT, {"key": b"b"}),
                (Method.RANGE, {"key": b"b"}),
                (Method.COMPACT, {"revision": 1}),
                (Method.LEASE_LEASES, {}),
                (Method.LEASE_REVOKE, {"ID": foreign}),
                (Method.LEASE_TIME_TO_LIVE, {"ID": foreign, "keys": True}),
            ):
                with refused(EtcdError.PERMISSION_DENIED):
                    await app.call(method, **fields)
        for name, wrong in (("root", password), ("app", "guessed")):
            with refused(EtcdError.LOGIN_FAILED):
                await nobody.call(Method.AUTHENTICATE, name=name, password=wrong)
        for refusal, caller in (
            (EtcdError.NO_USER, nobody),
            (EtcdError.INVALID_TOKEN, root.as_caller(token="guessed")),
            (EtcdError.PERMISSION_DENIED, root.as_caller(common_name="stranger")),
        ):
            with refused(refusal):
                await caller.call(Method.STATUS)

    run(body, leads=leads, has_users=True)


def test_a_user_over_its_quota_is_told_so_and_can_delete() -> None:
    async def body(root: Etcd) -> None:
        app = root.as_caller(token=await add_user(root))
        async with root.native() as client:
            await client.users.set_quota("app", 1_000)
        await app.put(b"app/a", bytes(1_000))
        with refused(EtcdError.QUOTA_EXCEEDED):
            await app.put(b"app/b")
        await app.call(Method.DELETE_RANGE, **APP)
        await app.put(b"app/b")

    run(body, has_users=True)


@pytest.mark.parametrize("leads", [True, False])
def test_a_watch_ends_with_its_permission(leads: bool) -> None:
    async def body(root: Etcd) -> None:
        denied = "rpc error: code = PermissionDenied desc = etcdserver: permission denied"
        async with root.as_caller(token=await add_user(root)).stream() as stream:
            assert (await stream.create(key=b"b")).cancel_reason == denied
            assert not (await stream.create(**APP)).canceled
            await root.put(b"app/a")
            await stream.events(1)
            async with root.native() as client:
                await client.users.set("app")
            await root.put(b"app/a")
            ended = await stream.next()
            assert (ended.canceled, ended.cancel_reason, len(ended.events)) == (True, denied, 0)

    run(body, leads=leads, has_users=True)


@simulated(has_users=True)
async def test_only_a_replica_can_vouch_for_a_user(etcd: Etcd) -> None:
    async def answer_to(identity: messages.ForwardedIdentity) -> Any:
        answers = asyncio.Queue[Any]()
        link = ReplicaConnection(lambda _, answer: answers.put_nowait(answer), identity=identity)
        await asyncio.get_running_loop().create_connection(lambda: link, etcd.leader, 7001)
        link.write(messages.Query(1, [messages.Get(b"a")]))
        return await answers.get()

    await etcd.put(b"a")
    secret = etcd.servers[etcd.node].config.secret
    root = Principal(common_name="root")
    assert type(await answer_to(root.to_forwarded(secret))) is messages.ReadResponse
    borrowed = messages.ForwardedIdentity(
        "", "root", Principal(common_name="app").to_forwarded(secret).proof
    )
    for forged in (root.to_forwarded("a guess"), borrowed):
        assert (await answer_to(forged)).code is Code.UNAUTHENTICATED


@simulated(has_users=True)
async def test_sessions_are_few_and_are_closed_when_idle(root: Etcd) -> None:
    app = root.as_caller(token=await add_user(root))
    connections = root.servers[root.leader].connections
    with mock.patch.multiple(proxy_sessions, SESSIONS_MAX=1, IDLE_S=1):
        await app.put(b"app/a")
        async with root.stream() as stream:
            await stream.create(key=b"a")
            await asyncio.sleep(2.5)
            assert len(connections) == 1
            with refused(EtcdError.TOO_MANY_REQUESTS):
                await app.put(b"app/a")
        await asyncio.sleep(2.5)
        assert len(connections) == 0


@simulated()
async def test_a_cluster_without_users_describes_itself_to_anybody(etcd: Etcd) -> None:
    with refused(EtcdError.AUTHENTICATION_OFF):
        await etcd.call(Method.AUTHENTICATE, name="root", password="any")
    members = (await etcd.call(Method.MEMBER_LIST)).members
    assert {it.name: (it.ID, *it.clientURLs) for it in members} == {
        name: (number_of(name), f"http://{name}:7301") for name in NAMES
    }
    status = await etcd.call(Method.STATUS)
    assert (status.leader, status.header.member_id) == (*map(number_of, (etcd.leader, etcd.node)),)
    assert not (await etcd.call(Method.ALARM)).alarms
