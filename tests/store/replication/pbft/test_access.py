"""Who the clients of a Byzantine cluster are, and what they have permission for."""

import time

from msgspec.structs import replace

from quorate import Code
from quorate.store.api.auth_tokens import hash_token, token_id
from quorate.store.api.messages import AddToken, Get, Put, Query, RevokeToken, SetRole
from quorate.store.api.users import Role
from support.store.lone_replica import ALICE, ANONYMOUS, ROOT, LoneReplica, codes

READ_A = Query(1, [Get(b"a")])
READ_B = Query(2, [Get(b"b")])


def test_without_authentication_everybody_is_served_and_nobody_becomes_root() -> None:
    replica = LoneReplica()
    for client in (ANONYMOUS, ROOT):
        assert not replica.replicator.access.is_unauthenticated(client)
        assert codes(replica.request(READ_A, client=client)) == [None]
    assert not replica.machine.users.users


def test_only_a_client_with_the_token_of_root_adds_it_to_the_store() -> None:
    replica = LoneReplica(auth=True)
    access = replica.replicator.access
    for client in (ANONYMOUS, ALICE):
        assert access.is_unauthenticated(client)
        assert codes(replica.request(READ_A, client=client)) == [Code.UNAUTHENTICATED]
    assert not access.is_unauthenticated(ROOT)
    assert not replica.machine.users.users
    assert codes(replica.request(READ_A, client=ROOT)) == [None]
    assert not access.is_unauthenticated(ROOT)


def test_a_client_without_a_token_is_told_which_variable_to_set() -> None:
    [error] = LoneReplica(auth=True).request(READ_A, client=ANONYMOUS)
    assert "QUORATE" in error.message


def test_a_revoked_root_token_stays_revoked_although_it_is_configured() -> None:
    replica = LoneReplica(auth=True)
    replica.write(AddToken(hash_token("next"), "root"), RevokeToken(token_id(hash_token("root"))))
    assert replica.replicator.access.is_unauthenticated(ROOT)
    assert codes(replica.request(READ_A, client=ROOT)) == [Code.UNAUTHENTICATED]


def test_the_root_token_in_the_stamp_counts_and_not_the_configured_one() -> None:
    """A replica that replays its log after the token was replaced must get the same results."""
    replica = LoneReplica(auth=True)
    settings = replica.clock.settings.replace(hash_token("root"), hash_token("alice"))
    stamp = replace(replica.clock, settings=settings).stamp(1_000)
    assert codes(replica.request(READ_A, client=ROOT, stamp=stamp)) == [Code.UNAUTHENTICATED]
    assert codes(replica.request(READ_A, client=ALICE, stamp=stamp)) == [None]


def test_a_user_has_the_permissions_that_its_role_has_now() -> None:
    replica = LoneReplica(auth=True)
    replica.add_alice()
    write = replica.in_new_session(Put(b"a", b""))
    denied = Code.PERMISSION_DENIED
    assert codes(replica.request(READ_A, READ_B, write, client=ALICE)) == [None, denied, denied]
    replica.write(SetRole(Role("reader", read=(b"b*",))))
    assert codes(replica.request(READ_A, READ_B, client=ALICE)) == [denied, None]


def test_an_earlier_stamp_does_not_make_an_expired_token_valid_again() -> None:
    replica = LoneReplica(auth=True)
    expires = int(time.time()) + 86_400
    replica.add_alice(float(expires))
    expired = Code.UNAUTHENTICATED
    for now_s, code in ((expires - 1, None), (expires, expired), (expires - 1, expired)):
        stamp = replica.clock.stamp(1_000 * now_s)
        assert codes(replica.request(READ_A, client=ALICE, stamp=stamp)) == [code]
