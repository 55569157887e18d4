"""The HTTP port of a replica: metrics, probes, and what strangers can do with it."""

import asyncio
import contextlib
import re
import socket
import subprocess
import sys
from pathlib import Path
from unittest import mock

import pytest

from quorate import AsyncClient, Unauthenticated
from quorate._util.scheduling import Meter
from quorate.server import monitoring
from quorate.server.monitoring import CONNECTIONS_MAX, serving
from quorate.store.api.status_report import EventKind
from support.prerequisites import require_linux
from support.server.monitored import monitored_replica
from support.waiting import HANG_S

WRITES = 'quorate_server_requests_total{type="write"}'
READS = 'quorate_server_requests_total{type="read"}'


def test_metrics_follow_what_clients_do_and_reveal_none_of_it(tmp_path: Path) -> None:
    async def body() -> None:
        async with (
            monitored_replica(tmp_path) as replica,
            AsyncClient(replica.connection_string, timeout=60) as client,
        ):
            await client.put("hidden/0", "classified")
            before = await replica.metrics()
            for number in range(1, 6):
                await client.put(f"hidden/{number}", "classified")
            await client.get("hidden/1")
            after = await replica.metrics()
            grown = {series: after[series] - value for series, value in before.items()}
            assert (grown[WRITES], grown[READS], grown["quorate_store_keys"]) == (5, 1, 5)
            assert grown["quorate_server_write_duration_seconds_count"] == 5
            assert grown["quorate_server_read_duration_seconds_count"] == 1
            assert grown['quorate_disk_wal_fsync_duration_seconds_bucket{le="+Inf"}'] >= 5
            assert grown["quorate_store_size_bytes"] > 0
            assert after["quorate_server_is_leader"] == 1
            assert after["quorate_server_leader_changes_seen_total"] == 1

            changes = aiter(client.watch("hidden/"))
            await anext(changes)
            assert (await replica.metrics())["quorate_store_watchers"] == 1

            stranger = re.sub(r"qrt_\w+", "qrt_guess", replica.connection_string)
            async with AsyncClient(stranger, timeout=60) as refused:
                with pytest.raises(Unauthenticated):
                    await refused.get("hidden/1")
            assert (await replica.metrics())["quorate_auth_rejected_logins_total"] >= 1
            for for_admin in (False, True):
                kinds = {event.kind for event in replica.server.report(for_admin).events}
                assert (EventKind.LOGIN in kinds) == for_admin

            pages = [await replica.get(path) for path in ("/metrics", "/livez", "/readyz")]
            assert [page.status for page in pages] == [200, 200, 200]
            for secret in ("hidden", "classified", "qrt_", "root", replica.server.config.secret):
                assert not any(secret in page.text for page in pages)

    asyncio.run(body())


def test_a_replica_without_the_others_is_alive_but_not_ready(tmp_path: Path) -> None:
    async def body() -> None:
        async with monitored_replica(tmp_path, nodes=3) as replica:
            assert await replica.get("/livez") == (200, "ok\n")
            status, text = await replica.get("/readyz")
            assert status == 503
            assert "has not joined the cluster yet" in text
            assert (await replica.metrics())["quorate_server_has_leader"] == 0

    asyncio.run(body())


def test_unauthenticated_connections_can_fill_neither_the_log_nor_the_table_of_files(
    tmp_path: Path, caplog: pytest.LogCaptureFixture, capsys: pytest.CaptureFixture[str]
) -> None:
    async def body() -> None:
        async with monitored_replica(tmp_path) as replica, asyncio.timeout(HANG_S):
            address = replica.server.config.http_listener()
            assert address is not None
            idle = [await asyncio.open_connection(*address) for _ in range(3 * CONNECTIONS_MAX)]
            assert (await replica.get("/livez")).status == 200
            for reader, _ in idle[:CONNECTIONS_MAX]:
                assert await reader.read() == b""
            reader, writer = idle[-1]
            writer.write(b"\x16\x03nonsense\r\n\r\n")
            assert b" 400 " in await reader.readline()
            for _, writer in idle:
                writer.close()

    asyncio.run(body())
    assert "Traceback" not in caplog.text + capsys.readouterr().err


def test_a_flood_of_connections_does_not_evict_the_probe_of_another_host(tmp_path: Path) -> None:
    require_linux()

    async def body() -> None:
        async with monitored_replica(tmp_path) as replica, asyncio.timeout(HANG_S):
            address = replica.server.config.http_listener()
            assert address is not None
            reader, probe = await asyncio.open_connection(*address, local_addr=("127.0.0.2", 0))
            flood = [await asyncio.open_connection(*address) for _ in range(2 * CONNECTIONS_MAX)]
            assert await flood[0][0].read() == b""
            probe.write(b"GET /livez HTTP/1.0\r\n\r\n")
            assert b" 200 " in await reader.readline()
            for writer in (probe, *(writer for _, writer in flood)):
                writer.close()

    asyncio.run(body())


def test_a_queue_of_connections_is_dropped_without_being_served(tmp_path: Path) -> None:
    async def body() -> None:
        async with monitored_replica(tmp_path) as replica:
            address = replica.server.config.http_listener()
            assert address is not None
            with contextlib.ExitStack() as stack:
                meters = stack.enter_context(mock.patch.object(monitoring, "Meter", wraps=Meter))
                for _ in range(3 * CONNECTIONS_MAX):  # while the event loop is blocked
                    stack.enter_context(socket.create_connection(address))
                assert (await replica.get("/livez")).status == 200
            assert meters.call_count <= CONNECTIONS_MAX + 1

    asyncio.run(body())


def test_a_port_that_is_taken_is_logged_and_stops_no_replica(
    tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    async def body() -> None:
        async with monitored_replica(tmp_path) as replica:
            address = replica.server.config.http_listener()
            assert address is not None
            async with serving(replica.server, address):
                assert "`http` in [listen]" in caplog.text

    asyncio.run(body())


def test_a_replica_without_the_port_and_a_folder_load_no_http_library(tmp_path: Path) -> None:
    program = """
import asyncio, pathlib, sys
from quorate.server import folder_daemon, main

async def run():
    config = folder_daemon.folder_config(pathlib.Path.cwd())
    ready = asyncio.Event()
    serving = asyncio.create_task(main.serve(config, ready=lambda _: ready.set()))
    await asyncio.wait([serving, asyncio.create_task(ready.wait())], return_when="FIRST_COMPLETED")
    print(ready.is_set(), sorted(sys.modules.keys() & set(main.HTTP_PACKAGES)))

asyncio.run(run())
"""
    output = subprocess.check_output([sys.executable, "-c", program], cwd=tmp_path, text=True)
    assert output == "True []\n"
