"""What a user of macOS does first. test_macos.py runs this with the imitation beside it."""

import asyncio
import os
import socket
import threading
from pathlib import Path

import quorate
from quorate import cli
from quorate._util.net import KEEPALIVE_IDLE_S, set_keepalive
from support.simulator import World, simulate, start_service

TIMEOUT_S = 120


def use_a_folder() -> None:
    has_run = threading.Event()
    with quorate.Client(Path("long-name" * 12), timeout=TIMEOUT_S) as client:
        with client.lock("import") as lock:
            assert lock.token > 0
        client.every(3600, name="report", run_at_start=True)(lambda: has_run.set())
        client.start()
        assert has_run.wait(TIMEOUT_S)


@simulate(seeds=1)
async def keep_a_write_through_a_power_loss(world: World) -> None:
    async with quorate.AsyncClient(start_service(world, ["n1"]), timeout=TIMEOUT_S) as client:
        for count in range(4):
            await client.put("count", str(count))
            world.host("n1").lose_power()
            world.host("n1").restart()
            assert (await client.get("count")).value == b"%d" % count
        _, writer = await asyncio.open_connection("n1", 7001)
        set_keepalive(writer.transport)
        option = writer.get_extra_info("socket").getsockopt
        assert option(socket.IPPROTO_TCP, socket.TCP_KEEPALIVE) == KEEPALIVE_IDLE_S
        writer.close()
    directory = world.host("n1").directory
    assert directory == directory.resolve()  # or a program that resolves paths misses the disk


if __name__ == "__main__":
    assert not hasattr(os, "fdatasync")
    assert not Path("/proc/self").exists()
    use_a_folder()
    keep_a_write_through_a_power_loss()
    assert cli.run(["simulate", "paxos", "--seeds", "2", "--jobs", "2"]) == 0
