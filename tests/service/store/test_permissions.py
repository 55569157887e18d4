"""Each part of a request is checked. The rules for single keys are tested through the server."""

from __future__ import annotations

import pytest

from quorate import PermissionDenied
from quorate.service.api import messages as m
from quorate.service.api.users import Identity
from quorate.service.store.permissions import Permissions

ALICE = Permissions(Identity("alice", read=(b"a",), write=(b"a",)))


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
    Permissions(Identity("backup", read=(m.BACKUP_PERMISSION,))).check(m.ReadSnapshot())
    with pytest.raises(PermissionDenied):
        Permissions(Identity("reader", read=(b"",))).check(m.ReadSnapshot())


def test_a_member_of_a_group_may_send_only_as_the_member_whose_lease_it_uses() -> None:
    member = Permissions(Identity("alice", lock=("chat",)))
    group, suffix = m.GROUPS_PREFIX + b"chat/", m.batch_suffix(7)
    member.check(m.Put(group + suffix, b"", lease=7))
    for key, lease in (
        (group + suffix, 8),
        (m.GROUPS_PREFIX + b"other/" + suffix, 7),
        (m.LOCKS_PREFIX + b"chat/" + suffix, 7),
    ):
        with pytest.raises(PermissionDenied):
            member.check(m.Put(key, b"", lease=lease))
