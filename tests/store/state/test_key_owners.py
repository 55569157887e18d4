"""Each key is charged to its last writer."""

from quorate.store.api.messages import Delete, Put
from quorate.store.state.rules import ITEM_BYTES
from support.store.state.machines import reloaded, run, with_users


def test_the_charge_for_a_key_moves_with_each_write() -> None:
    store = with_users()
    changed = store.keyspace.owners.track_changes()
    size = 1 + ITEM_BYTES
    for user, command, charged, has_new_owner in (
        ("alice", Put(b"a", b"12"), {"alice": size + 2}, True),
        ("alice", Put(b"a", b"1"), {"alice": size + 1}, False),
        ("bob", Put(b"a", b""), {"bob": size}, True),
        ("bob", Put(b"b", b""), {"bob": 2 * size}, True),
        ("alice", Delete(b"b"), {"bob": size}, True),
        ("", Put(b"a", b""), {}, True),
    ):
        run(store, command, user=user)
        for each in store, reloaded(store):
            assert dict(each.keyspace.owners.memory_bytes) == charged
        assert changed == ({command.key} if has_new_owner else set())
        changed.clear()
