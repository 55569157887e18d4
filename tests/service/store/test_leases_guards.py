"""The table of leases: ids are unique, and a lease ends neither early nor with the wrong keys."""

from __future__ import annotations

from quorate.service.api.etcd_queue_keys import QueueKey, queue_of
from quorate.service.api.messages import RESERVED_PREFIX
from quorate.service.store.leases import Leases

OWN = RESERVED_PREFIX + b"locks/a"


def grant(leases: Leases, chosen_id: int = 0, *, ends_with_keys: bool = False) -> int:
    return leases.grant(1_000, 0, 100, ends_with_keys=ends_with_keys, chosen_id=chosen_id)


def test_a_generated_id_skips_those_that_clients_have_chosen() -> None:
    leases = Leases()
    assert [grant(leases, id) for id in (102, 5, 0, 0)] == [102, 5, 101, 103]


def test_shifting_moves_the_expiry_of_each_lease() -> None:
    leases = Leases()
    id = grant(leases)
    leases.shift(500)
    assert leases[id].expires_ms == 1_500
    assert (leases.next_expired(1_499), leases.next_expired(1_500)) == (None, id)


def test_a_lease_is_reserved_exactly_while_it_has_a_reserved_key() -> None:
    leases = Leases()
    id = grant(leases)
    steps = [
        (leases.attach, b"plain", False),
        (leases.attach, OWN, True),
        (leases.attach, OWN + b"2", True),
        (leases.detach, OWN + b"2", True),
        (leases.detach, b"plain", True),
        (leases.detach, OWN, False),
        (leases.attach, OWN, True),
    ]
    for change, key, is_reserved in steps:
        change(key, id)
        assert leases.is_reserved(id) == is_reserved
        leases.check_invariants({id: set(leases.keys(id))} if leases.keys(id) else {})
    leases.revoke(id)
    assert (leases.is_reserved(id), leases.memory_bytes) == (False, 0)


def test_an_emptied_lease_survives_if_the_same_command_gives_it_another_key() -> None:
    leases = Leases()
    refilled, revoked = (grant(leases, ends_with_keys=True) for _ in range(2))
    for id in refilled, revoked:
        leases.attach(b"key", id)
        leases.detach(b"key", id)
    leases.attach(b"other", refilled)
    leases.revoke(revoked)
    leases.end_emptied()
    assert leases.ids() == [refilled]


def test_each_change_of_a_lease_is_tracked_for_the_next_checkpoint() -> None:
    leases = Leases()
    renewed, revoked, _ = (grant(leases) for _ in range(3))
    changed = leases.track_changes()
    leases.keep_alive(renewed, 10)
    leases.revoke(revoked)
    assert changed == {renewed, revoked}
    assert leases[renewed].expires_ms == 1_010


def test_only_a_lease_that_ends_with_its_keys_ends_with_the_last_one() -> None:
    leases = Leases()
    plain, bound = grant(leases), grant(leases, ends_with_keys=True)
    for id in plain, bound:
        leases.attach(b"key", id)
        leases.detach(b"key", id)
    leases.end_emptied()
    assert leases.ids() == [plain]


def test_the_queue_key_of_an_etcd_client_does_not_reserve_its_lease() -> None:
    leases = Leases()
    id = grant(leases)
    leases.attach(QueueKey(queue_of(b"a"), 1, id).key, id)
    assert not leases.is_reserved(id)


def test_a_delayed_renewal_does_not_undo_an_extension() -> None:
    leases = Leases()
    id = grant(leases)
    for extension_ms in 5_000, 0:
        leases.extension_ms = extension_ms
        leases.keep_alive(id, 100)
        assert leases[id].expires_ms == 6_100


def test_only_the_unused_leases_of_one_owner_are_revoked() -> None:
    leases = Leases()
    _, used, other = (
        leases.grant(1_000, 0, 100, ends_with_keys=False, owner=owner)
        for owner in ("alice", "alice", "bob")
    )
    leases.attach(b"key", used)
    leases.revoke_unused("alice")
    assert leases.ids() == [used, other]
    leases.check_invariants({used: {b"key"}})
    leases.revoke(used)
    assert dict(leases.counts) == {"bob": 1}
