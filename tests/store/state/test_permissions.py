"""Each part of a request is checked. The rules for single keys are tested through the server."""

import pytest

from quorate import InvalidArgument, PermissionDenied, Role
from quorate.recipes.keys.names import key_prefix
from quorate.store.api import key_layout
from quorate.store.api import messages as m
from quorate.store.api.users import Identity
from quorate.store.state.permissions import Permissions

ALICE = Permissions(Identity("alice", read=(b"a*",), write=(b"a*",)))


def test_one_forbidden_command_denies_a_whole_batch() -> None:
    ALICE.check(m.Write(1, 1, 1, 0, [m.OpenSession(), m.Put(b"a", b"")]))
    with pytest.raises(PermissionDenied):
        ALICE.check(m.Write(1, 1, 1, 0, [m.Put(b"a", b""), m.Put(b"b", b"")]))


def test_personalizing_changes_nothing_but_the_user_in_whoami() -> None:
    assert ALICE.personalize(m.Status()) == m.Status()
    query = m.Query(1, [m.Get(b"a"), m.WhoAmI("root")])
    assert ALICE.personalize(query).reads == [m.Get(b"a"), m.WhoAmI("alice")]


def test_a_backup_needs_the_admin_role_or_its_own_permission() -> None:
    Permissions(Identity("root", admin=True)).check(m.ReadSnapshot())
    Permissions(Identity("backup", read=(key_layout.BACKUP_PERMISSION,))).check(m.ReadSnapshot())
    with pytest.raises(PermissionDenied):
        Permissions(Identity("reader", read=(b"*",))).check(m.ReadSnapshot())


def test_a_member_of_a_group_may_send_only_as_the_member_whose_lease_it_uses() -> None:
    member = Permissions(Identity("alice", lock=("chat",)))
    group, suffix = key_layout.GROUPS_PREFIX + b"chat/", key_layout.batch_suffix(7)
    member.check(m.Put(group + suffix, b"", lease=7))
    member.check(m.Put(group + key_layout.VIEW_MARKER, b"", keep_lease=True))
    for key, lease in (
        (key_layout.GROUPS_PREFIX + b"other/" + key_layout.VIEW_MARKER, 7),
        (group + b"0/" + key_layout.VIEW_MARKER, 7),
        (group + suffix, 8),
        (key_layout.GROUPS_PREFIX + b"other/" + suffix, 7),
        (key_layout.LOCKS_PREFIX + b"chat/" + suffix, 7),
    ):
        with pytest.raises(PermissionDenied):
            member.check(m.Put(key, b"", lease=lease))


def is_permitted(identity: Identity, request: object) -> bool:
    try:
        Permissions(identity).check(request)
    except PermissionDenied:
        return False
    return True


NAMES = "a", "ab", "a/b", "a%2Fb", "a*", "a*b", "a\\", "ä", "quorum"


@pytest.mark.parametrize(
    ("pattern", "matches"),
    [
        ("a", ["a"]),
        ("a/", []),
        ("a/*", ["a/b"]),
        ("a/b", ["a/b"]),
        ("a%*", ["a%2Fb"]),
        ("a%2Fb", ["a%2Fb"]),
        (r"a\*", ["a*"]),
        (r"a\**", ["a*", "a*b"]),
        (r"a\\", ["a\\"]),
        (r"a\\*", ["a\\"]),
        ("ä", ["ä"]),
        ("q*", ["quorum"]),
        ("*", list(NAMES)),
    ],
)
def test_a_pattern_means_the_same_for_each_permission(pattern: str, matches: list[str]) -> None:
    reader = Identity("ada", read=(pattern.encode(),))
    writer = Identity("ada", write=(pattern.encode(),))
    locker = Identity("ada", lock=(pattern,))
    for name in NAMES:
        head = key_prefix(key_layout.OBJECTS_PREFIX, name) + key_layout.OBJECT_HEAD_PATH
        queue = key_prefix(key_layout.LOCKS_PREFIX, name)
        assert {
            is_permitted(reader, m.Get(name.encode())),
            is_permitted(reader, m.Get(head)),
            is_permitted(writer, m.Put(name.encode(), b"")),
            is_permitted(writer, m.Delete(head)),
            is_permitted(locker, m.Put(queue, b"", 1, sequential=True)),
        } == {name in matches}, name


@pytest.mark.parametrize("pattern", ["", "a*b", "**", "a\\", r"\a"])
def test_a_malformed_pattern_is_rejected(pattern: str) -> None:
    encoded = (pattern.encode(),)
    for role in Role("r", read=encoded), Role("r", write=encoded), Role("r", lock=(pattern,)):
        with pytest.raises(InvalidArgument, match="a permission must"):
            m.validate(m.SetRole(role))


@pytest.mark.parametrize("kind", key_layout.NAMED_PREFIXES)
def test_a_short_prefix_does_not_open_the_reserved_keys(kind: bytes) -> None:
    key = key_prefix(kind, "bank") + b"state"
    for pattern in b"q*", b"quorate*":
        user = Identity("ada", read=(pattern,), write=(pattern,))
        assert not is_permitted(user, m.Get(key))
        assert not is_permitted(user, m.Delete(key))
        assert not is_permitted(user, m.Range(b"q", b"r"))
    for pattern in b"*", b"quorate/*", kind + b"*":
        assert is_permitted(Identity("ada", read=(pattern,)), m.Get(key))


@pytest.mark.parametrize(
    ("read", "write", "expected"),
    [(b"a*", b"a*", True), (b"a*", b"a", False), (b"a", b"a*", False)],
)
def test_a_sequential_put_needs_the_permissions_for_the_longer_keys(
    read: bytes, write: bytes, expected: bool
) -> None:
    user = Identity("ada", read=(read,), write=(write,))
    assert is_permitted(user, m.Put(b"a", b"", sequential=True)) is expected


@pytest.mark.parametrize(("prefix", "kept"), [(b"a", b"a"), (b"r", b""), (b"w", b"")])
def test_space_is_described_only_for_readable_and_writable_keys(prefix: bytes, kept: bytes) -> None:
    bob = Permissions(Identity("bob", read=(b"a*", b"r*"), write=(b"a*", b"w*")))
    query = m.Query(1, [m.GetSpace(prefix, "root")])
    assert bob.personalize(query).reads == [m.GetSpace(kept, "bob")]


def test_an_administrator_gets_the_space_of_any_prefix() -> None:
    root = Permissions(Identity("root", admin=True))
    assert root.personalize(m.Query(1, [m.GetSpace(b"a")])).reads == [m.GetSpace(b"a", "root")]


def test_the_lock_permission_allows_a_put_only_if_the_key_already_has_its_lease() -> None:
    locker, key = Identity("ada", lock=("a",)), key_layout.LOCKS_PREFIX + b"a/0"
    publish = m.replace_leased_value(key, 7, b"")
    assert is_permitted(locker, publish)
    assert not is_permitted(locker, m.Txn([], publish.success))
    assert not is_permitted(locker, m.Txn(publish.compares, [m.Put(key, b"", lease=8)]))


@pytest.mark.parametrize("user", [Identity("ada", read=(b"*",)), Identity("ada", write=(b"*",))])
def test_publishing_needs_the_lock_permission(user: Identity) -> None:
    assert not is_permitted(user, m.replace_leased_value(key_layout.LOCKS_PREFIX + b"a/0", 7, b""))
