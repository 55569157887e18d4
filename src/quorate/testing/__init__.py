"""Run unchanged asyncio programs on simulated hosts, with virtual time and seeded random faults.

    import asyncio
    from quorate.testing import World, simulate

    @simulate(seeds=200)
    async def test_every_line_gets_a_response(world: World) -> None:
        world.host("server").run(serve)                   # your coroutine function, unchanged
        world.random_faults(["server", "client"], for_s=30)
        responses = await world.host("client").run(ask, "server", 8080)
        assert responses == [b"HELLO"] * 10

A host has an event loop, a disk, clocks and a name by which other hosts connect to it. Programs use
`asyncio`, `time`, `random`, `secrets`, `uuid`, `socket` addresses, `open()`, `pathlib`
and the file functions of `os` as usual. All hosts share one virtual time, so a minute of waiting
takes no real time. One seed determines every random choice, so a seed that fails will fail again.

Give programs paths under `host.directory`, which is empty at the start of each run. All other files
are real, including those in `tmp_path`, and persist from one run to the next.

Random faults are of all the kinds in `DEFAULT_FAULTS`, unless you choose some, for example
`kinds=["crash", "pause", "partition"]`. `FaultKind` has every kind. To cause faults yourself, use
the methods of `World`, `Host`, `Link`, `HostDisk` and `HostClocks`:

    world.host("n1").crash()
    world.host("n2").disk.fill()
    world.link("n1", "n2").delay(0.05, 0.2)
    world.partition(["n1"], ["n2", "n3"])

`world.events` holds what happened and what programs logged; `caplog` does not. A failure report
shows the last events, or all of them when you repeat its seed. `pytest --log-level=INFO` adds log
messages below the level of a warning.

For blocking programs, and for everyday tests, `temporary_store` and the pytest fixture
`quorate_store` provide a real, empty store, and `job_run` builds the argument of a job.

Limits of the simulator:

- Programs can use only TCP over IPv4, and only between simulated hosts: no real database.
- Only the threads of `asyncio.to_thread` and `ThreadPoolExecutor` work, not those of aiosqlite. A
  thread cannot wait for another thread or for the event loop.
- Programs cannot start other processes, nor use libraries whose sockets are in C, such as psycopg.
- `datetime.now` reads the real clock. So does a reference that was taken before the run, as by
  `from time import monotonic`: functions are replaced only in the modules that define them.
- A program may block only in `time.sleep` and on its disk.
- The timestamps of files come from the real clock.
- A module's top-level code runs outside the simulation, even if a program imports it during a run.

A run that passes issues a `BypassWarning` if a program bypassed the simulation:

- The host's disk had a fault, but the program wrote files outside `host.directory`, or through
  SQLite, `mmap` or a C library. Faults are not injected into those writes.
- The program asked SQLite for the time or for random numbers.
- The program tried to start a process, and caught the resulting error.

All processes, including restarted ones, share module variables, which also persist from one run to
the next. Keep a program's state in objects that the program creates.

Python changes the order of a set of strings each time it starts. If your program iterates over such
a set, run the tests with PYTHONHASHSEED=0; otherwise a seed that failed may pass the next time. The
order of a set of your own objects differs in every run: use a dict, which keeps its order.

To study the source, read `single_run` first.
"""

from quorate._util.exports import lazy

# pytest imports this package for our plugin, in each run of any project that has Quorate installed.
# So the names are imported on first use: the simulator loads the whole server, and needs modules
# that Windows lacks.
TYPE_CHECKING = False
if TYPE_CHECKING:
    from quorate.testing.campaigns import Failed as Failed
    from quorate.testing.campaigns import simulate as simulate
    from quorate.testing.clocks import HostClocks as HostClocks
    from quorate.testing.cluster import FaultyCluster as FaultyCluster
    from quorate.testing.disk import HostDisk as HostDisk
    from quorate.testing.event_queue import BypassWarning as BypassWarning
    from quorate.testing.event_queue import SimulationError as SimulationError
    from quorate.testing.event_queue import WorldEvent as WorldEvent
    from quorate.testing.faults import DATA_LOSS_FAULTS as DATA_LOSS_FAULTS
    from quorate.testing.faults import DEFAULT_FAULTS as DEFAULT_FAULTS
    from quorate.testing.faults import Fault as Fault
    from quorate.testing.faults import FaultKind as FaultKind
    from quorate.testing.host import Host as Host
    from quorate.testing.isolation import isolate_unittests as isolate_unittests
    from quorate.testing.isolation import temporary_store as temporary_store
    from quorate.testing.job_runs import job_run as job_run
    from quorate.testing.job_runs import singleton_run as singleton_run
    from quorate.testing.job_runs import stop_run as stop_run
    from quorate.testing.network import Link as Link
    from quorate.testing.service import start_service as start_service
    from quorate.testing.single_run import SeedRun as SeedRun
    from quorate.testing.single_run import run_seed as run_seed
    from quorate.testing.world import World as World

_EXPORTS = {
    "quorate.testing.campaigns": ("Failed", "simulate"),
    "quorate.testing.clocks": ("HostClocks",),
    "quorate.testing.cluster": ("FaultyCluster",),
    "quorate.testing.disk": ("HostDisk",),
    "quorate.testing.event_queue": ("BypassWarning", "WorldEvent", "SimulationError"),
    "quorate.testing.faults": ("DATA_LOSS_FAULTS", "DEFAULT_FAULTS", "Fault", "FaultKind"),
    "quorate.testing.host": ("Host",),
    "quorate.testing.isolation": ("isolate_unittests", "temporary_store"),
    "quorate.testing.job_runs": ("job_run", "singleton_run", "stop_run"),
    "quorate.testing.network": ("Link",),
    "quorate.testing.service": ("start_service",),
    "quorate.testing.single_run": ("SeedRun", "run_seed"),
    "quorate.testing.world": ("World",),
}

__all__ = [name for names in _EXPORTS.values() for name in names]

if not TYPE_CHECKING:  # otherwise type checkers would accept any name
    __getattr__, __dir__ = lazy(__name__, _EXPORTS)
