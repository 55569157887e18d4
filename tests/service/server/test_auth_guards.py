"""A replica never acts on permissions that the store no longer grants."""

from __future__ import annotations

import asyncio
import time
from pathlib import Path
from typing import Any
from unittest import mock

import pytest

from quorate import Code, Role, Unauthenticated, User
from quorate.service.api import messages as m
from quorate.service.api.errors import Overloaded
from quorate.service.config.files import Auth
from quorate.service.server import auth
from quorate.service.server.auth import ClientAuthenticator, Principal
from quorate.service.store.state_machine import StateMachine
from quorate.testing import World, simulate
from support.service.audit_events import AuditEvents
from support.service.fakes import FakeClient
from support.service.secured import ROOT, SecuredReplica
from support.service.store.machines import opened

READ = m.Query(1, [m.Get(b"secret")])


def test_installing_a_snapshot_drops_cached_permissions(tmp_path: Path) -> None:
    """The replica never applies the entry that revokes the permission: the snapshot contains it."""

    async def main() -> None:
        lagging = await SecuredReplica(tmp_path).start()
        current = await SecuredReplica(tmp_path).start()
        for replica in lagging, current:
            alice = await replica.add_user("alice", read=(b"",))
        assert isinstance(await lagging.ask(alice, READ), m.ReadResponse)
        await current.write(ROOT, m.SetRole(Role("alice")))
        lagging.replicator._install(current.machine)
        assert (await lagging.ask(alice, READ)).code is Code.PERMISSION_DENIED

    asyncio.run(main())


@pytest.mark.parametrize(
    ("made_with", "checked_with", "user"), [("a", "a", "root"), ("a", "b", ""), ("", "", "")]
)
def test_a_forwarded_identity_counts_only_with_the_secret_of_the_cluster(
    made_with: str, checked_with: str, user: str
) -> None:
    forwarded = Principal(common_name="root").to_forwarded(made_with)
    assert Principal.from_forwarded(forwarded, checked_with, "host").common_name == user


def authenticator_of(machine: StateMachine) -> tuple[ClientAuthenticator, Any]:
    """An authenticator, and the replicator that it listens to."""
    replicator = mock.Mock(machine=machine)
    replicator.config.auth = Auth(ROOT.token_hash)
    return ClientAuthenticator(replicator, replicator.forget), replicator


ALICE = Principal.of(token="the token of alice")


def store_with_alice(expires: float | None = None) -> StateMachine:
    store = opened()
    store.users.apply(m.AdoptRootToken(ROOT.token_hash))
    store.users.apply(m.SetUser(User("alice")))
    store.users.apply(m.AddToken(ALICE.token_hash, "alice", expires))
    return store


def test_a_certificate_counts_only_if_it_names_a_user() -> None:
    authenticator, _ = authenticator_of(store_with_alice())
    access = authenticator.authenticate(Principal(common_name="alice"))
    assert access.permissions.identity.user == "alice"
    for name in "bob", "":
        with pytest.raises(Unauthenticated):
            authenticator.authenticate(Principal(common_name=name))


def test_only_root_is_adopted_and_only_by_a_store_that_has_not_seen_it() -> None:
    principals = [ROOT, Principal(common_name="root"), ALICE, Principal(common_name="alice")]
    empty, _ = authenticator_of(StateMachine())
    assert list(map(empty.is_new_root, principals)) == [True, True, False, False]
    used, _ = authenticator_of(store_with_alice())
    assert not any(map(used.is_new_root, principals))


def test_a_denial_is_final_only_if_the_users_are_confirmed_to_be_current() -> None:
    authenticator, _ = authenticator_of(store_with_alice())
    server, deny = mock.Mock(), mock.Mock()
    server.query.side_effect = lambda requester, query: requester.send(mock.Mock())  # an error
    authenticator.confirm_denial(server, ALICE, Unauthenticated("unknown"), deny)
    server.query.side_effect = Overloaded("busy")
    authenticator.confirm_denial(server, ALICE, Unauthenticated("unknown"), deny)
    assert [call.args[0].code for call in deny.call_args_list] == [Code.NOT_LEADER, Code.OVERLOADED]


@simulate(seeds=1)
async def test_an_idle_client_is_disconnected_once_when_its_token_expires(world: World) -> None:
    authenticator, replicator = authenticator_of(store_with_alice(expires=time.time() + 5))
    client, gone = FakeClient(), FakeClient()
    for each in client, gone:
        authenticator.track(each, ALICE, authenticator.authenticate(ALICE))
    authenticator.forget(gone)
    await asyncio.sleep(4)
    assert not client.closed
    await asyncio.sleep(1 + 3 * auth.EXPIRY_CHECK_S)
    assert (client.closed, gone.closed) == (True, False)
    replicator.forget.assert_called_once_with(client)


def test_a_failed_login_is_reported_in_the_events_and_in_the_audit_log(
    tmp_path: Path, audit_events: AuditEvents
) -> None:
    async def main() -> None:
        replica = await SecuredReplica(tmp_path).start()
        await replica.ask(Principal.of(token="wrong", address="10.0.0.9"), READ)
        await replica.ask(await replica.add_user("alice"), READ)  # she only lacks a permission
        assert replica.replicator.events.count(m.EventKind.LOGIN) == 1

    asyncio.run(main())
    assert [it["address"] for it in audit_events.find("login.rejected")] == ["10.0.0.9"]
