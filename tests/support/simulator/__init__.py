"""Run unchanged asyncio programs on simulated hosts, with virtual time and seeded random faults.

    import asyncio
    from support.simulator import World, simulate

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

from support.simulator.campaigns import Failed, simulate
from support.simulator.clocks import HostClocks
from support.simulator.disk import HostDisk
from support.simulator.event_queue import BypassWarning, SimulationError, WorldEvent
from support.simulator.faults import DATA_LOSS_FAULTS, DEFAULT_FAULTS, Fault, FaultKind
from support.simulator.host import Host
from support.simulator.network import Link
from support.simulator.service import start_service
from support.simulator.single_run import SeedRun, run_seed
from support.simulator.world import World
