"""The main program of a replica process."""

import asyncio
import contextlib
import gc
import logging
from collections.abc import Callable
from importlib.util import find_spec
from pathlib import Path

from quorate._platform import shell, signals
from quorate._platform.servers import call_at_end_of_stdin
from quorate.errors import DataLost
from quorate.kernel import Actor
from quorate.runtime.event_loop import run
from quorate.server.data_directory import record_superseded, superseded_error
from quorate.server.generation_check import wait_for_later_generation
from quorate.server.log_format import configure_logging
from quorate.server.replica import Server
from quorate.store.config.addresses import Address
from quorate.store.config.files import Config, LogFormat, load_config
lazy from quorate.server.monitoring import serving

log = logging.getLogger(__name__)

HTTP_PACKAGES = "aiohttp", "prometheus_client"
MISSING_HTTP_PACKAGES = "metrics and probes require an extra: pip install 'quorate[server]'"


def run_replica(
    file: Path | None,
    record: Path | None = None,
    wrap_actor: Callable[[Actor], Actor] | None = None,
    with_parent: bool = False,
    log_format: LogFormat | None = None,
) -> None:
    """Run the replica that a TOML file describes until it is signalled to stop; see `serve`."""
    config = load_config(file)
    configure_logging(config, log_format)
    endpoint = config.replicas[config.node].client

    def ready(_server: Server) -> None:
        # Any client can trigger a full garbage collection, by sending a request with many lists.
        # Visiting the objects of all imported modules would pause the event loop for 50 ms.
        gc.freeze()
        with contextlib.suppress(OSError):  # the disk may be full, or the terminal gone
            print(f"{config.node} serves {endpoint}", flush=True)

    try:
        run(serve(config, record, ready, wrap_actor, with_parent, file=file, check_generation=True))
    except DataLost as error:
        arguments = shell.join((config.node, "--dir", str(file.parent) if file else "."))
        raise DataLost(error.problem, arguments) from error


async def serve(
    config: Config,
    record: Path | None = None,
    ready: Callable[[Server], None] | None = None,
    wrap_actor: Callable[[Actor], Actor] | None = None,
    with_parent: bool = False,
    *,
    check_invariants: bool = False,
    file: Path | None = None,
    check_generation: bool = False,
) -> None:
    """Run one replica until SIGTERM or SIGINT, and raise its error if it fails.

    A leader hands over to another replica before it stops, also if this coroutine is cancelled.

    Args:
        config: The replica and its cluster.
        record: A new file in which to record every step, for `quorate replay`.
        ready: Called with the server once the replica accepts clients.
        wrap_actor: Replaces the replica's actor, for example by a Byzantine one.
        with_parent: Whether to also stop when stdin is closed, as happens when the parent exits.
        check_invariants: Whether to check the whole store as entries are applied; see `Server`.
        file: The file that `config` came from. Changes to the credentials in it are applied.
        check_generation: Whether to stop if the cluster is restored without this replica.
    """
    loop = asyncio.get_running_loop()
    ended: asyncio.Future[None] = loop.create_future()
    # If `start` fails, nothing awaits the future, and asyncio would log its error a second time.
    ended.add_done_callback(lambda _: ended.cancelled() or ended.exception())

    def on_stop(error: BaseException | None) -> None:
        if not ended.done():
            if error is None:
                ended.set_result(None)
            else:
                ended.set_exception(error)

    server = Server(
        config, on_stop, record, wrap_actor, check_invariants=check_invariants, file=file
    )
    server.replicator.memory_limit.tune_allocator()
    http = _http_port(server, config.http_listener())  # its imports would stall a running replica
    await server.start()
    for number in signals.STOP_SIGNALS:
        signals.add_handler(number, lambda: on_stop(None))
    if with_parent:
        call_at_end_of_stdin(lambda: on_stop(None))
    if check_generation:
        checking = loop.create_task(_stop_if_superseded(server, on_stop))
        ended.add_done_callback(lambda _: checking.cancel())
    try:
        async with http:
            if ready is not None:
                ready(server)
            await ended
    finally:
        ended.cancel()
        try:
            await server.replicator.hand_over()  # the listeners stay open, to redirect the clients
        finally:
            await server.stop()


async def _stop_if_superseded(server: Server, on_stop: Callable[[BaseException], None]) -> None:
    generation = await wait_for_later_generation(server)
    # A service manager restarts the replica, which must not serve until its next check.
    with contextlib.suppress(OSError):
        record_superseded(server.config, generation)
    on_stop(superseded_error(server.config, generation))


def can_serve_http() -> bool:
    """Whether the packages for /metrics and the probes are installed."""
    return all(map(find_spec, HTTP_PACKAGES))


def _http_port(
    server: Server, address: Address | None
) -> contextlib.AbstractAsyncContextManager[None]:
    if address is None:
        return contextlib.nullcontext()
    if not can_serve_http():
        log.warning(MISSING_HTTP_PACKAGES)
        return contextlib.nullcontext()
    return serving(server, address)
