"""A replica never acts on permissions that the store no longer grants."""

from __future__ import annotations

import asyncio
from pathlib import Path

from quorate import Code, Role
from quorate.service.api import messages as m
from service.secured import ROOT, SecuredReplica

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
        lagging.backend._install(current.machine)
        assert (await lagging.ask(alice, READ)).code is Code.PERMISSION_DENIED

    asyncio.run(main())
