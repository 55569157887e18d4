"""The last stage of a lab: the student's actors run in real time, on TCP sockets and real files."""

import asyncio
import secrets
import tempfile
import time
from pathlib import Path

from quorate._util.sizes import format_count
from quorate.kernel import Actor, NodeId, Output, World
from quorate.kernel.formatting import brief
from quorate.kernel.process import roles_of
from quorate.runtime import Address, Cluster, Node, run
from quorate.runtime.fault_proxy import HOST, FaultProxy
from quorate.workbench.labs.harness import Stopped
from quorate.workbench.labs.stages import Grade, Mark, Stage, without_faults, world_for
from quorate.workbench.sim.editable_trace import is_timed
from quorate.workbench.sim.monitor import Monitor

POLL_S = 0.02
OUTPUTS_SHOWN = 8


class OnSockets(Stage, frozen=True, kw_only=True):
    """A stage that runs each node on `quorate.runtime`, with loopback sockets and a log on disk.

    The nodes share one process. The stage passes once all `eventually` properties have held for
    `steady_s` without a violation. A real run cannot be repeated, so a failure has no trace.

    A busy machine can keep a correct solution from making progress, and can break the assumptions
    of a world that is synchronous or has clocks. Such a run is therefore repeated in the simulator,
    without faults. If the solution passes there, the stage is marked "cut short".

    Attributes:
        name: The name of the stage in reports, and for `--stage`.
        summary: What happens in the stage, for the handout.
        cases: The configurations, each of which is run once.
        restarts: The nodes that are stopped and restarted from their logs after the first output.
        steady_s: How long the `eventually` properties must hold, in seconds. It must be longer than
            any pause between two requests of the lab's clients.
        timeout_s: How long to wait for the `eventually` properties to hold, in seconds.
    """

    restarts: tuple[NodeId, ...] = ()
    steady_s: float = 0.5
    timeout_s: float = 30.0

    def grade(self, file: str) -> Grade:
        for case in self.cases:
            with tempfile.TemporaryDirectory(prefix="quorate-lab-") as directory:
                cluster = _LiveRun(world_for(file, case), Path(directory))
                failure = run(cluster.judge(self))
            if failure is None:
                continue

            if not cluster.may_be_too_slow:
                return failure
            simulated = without_faults(file, (case,))
            if not simulated.mark.passes:
                return simulated
            return Grade(
                Mark.CUT_SHORT,
                "no verdict, because the machine may be too busy: a simulated run passes, but the "
                f"run over TCP {failure.detail}",
            )
        return Grade(Mark.PASSED, f"no violation in {self.extent()}")

    def extent(self) -> str:
        runs = format_count(len(self.cases), "run")
        restarts = f", with a restart of {', '.join(self.restarts)}" if self.restarts else ""
        return f"{runs} over TCP{restarts}"


class _LiveRun:
    """One run of a world on real sockets. The simulator's monitor checks the nodes' outputs."""

    def __init__(self, world: World, directory: Path) -> None:
        self._initial = {
            process.me: process for process in world.processes if type(process) is not Stopped
        }
        self._hosts = {role: world.processes[index].me for role, index in world.hosts().items()}
        self._directory = directory
        self._cluster = Cluster("lab", secret=secrets.token_bytes(16))
        # The proxy gives every node its peers' addresses before those have chosen their ports.
        self._proxy = FaultProxy(self._initial)
        self._nodes: dict[NodeId, Node] = {}
        self._monitor = Monitor(world, self._roles)
        self._monitor.unsettled.clear()  # nodes are only stopped between steps
        self._outputs: list[str] = []
        self._errors: list[BaseException] = []
        self._relies_on_time = world.synchronous or is_timed(world)

    @property
    def may_be_too_slow(self) -> bool:
        """Whether delays alone could explain a failure of this run."""
        return self._relies_on_time or self._monitor.violated is None

    async def judge(self, stage: OnSockets) -> Grade | None:
        """Run the nodes until the stage is decided. Returns the failure, if there is one."""
        await self._proxy.start()
        try:
            for name in self._initial:
                self._proxy.register(name, await self._start(name, (HOST, 0)))
            violated = await self._watch(stage)
        finally:
            for node in self._nodes.values():
                await node.stop()
            await self._proxy.stop()

        if self._errors:
            raise self._errors[0]
        if violated is None:
            return None

        within = "" if self._monitor.violated else f" for {stage.timeout_s:g} s"
        outputs = "; ".join(self._outputs[-OUTPUTS_SHOWN:]) or "none"
        return Grade(Mark.FAILED, f"violates {violated}{within}; last outputs: {outputs}", violated)

    async def _watch(self, stage: OnSockets) -> str | None:
        """Monitor the running nodes, and restart those in `stage.restarts`, until the stage ends.

        Returns the name of the violated property, or None if the stage passed or a node raised an
        error.
        """
        restarts = list(stage.restarts)
        began = unmet_at = time.monotonic()
        while not self._errors and self._monitor.violated is None:
            await asyncio.sleep(POLL_S)
            now = time.monotonic()
            unmet = self._monitor.unmet_eventually()

            if restarts and (self._outputs or unmet is None):
                name = restarts.pop()
                address = self._nodes[name].transport.address
                await self._nodes[name].stop()
                await self._start(name, address)
                unmet_at = time.monotonic()
            elif unmet is not None:
                unmet_at = now
                if now - began > stage.timeout_s:
                    return unmet
            elif now - unmet_at > stage.steady_s:
                break
        return self._monitor.violated

    async def _start(self, name: NodeId, address: Address) -> Address:
        self._nodes[name] = node = Node(
            self._initial[name],
            directory=self._directory / name,
            cluster=self._cluster,
            peers=self._proxy.peers(name),
            listen=address,
            hosts=self._hosts,
            on_output=self._on_output,
            on_stop=self._on_stop,
        )
        await node.start()
        return node.transport.address

    def _roles(self) -> dict[NodeId, Actor]:
        actors = self._initial | {name: node.actor for name, node in self._nodes.items()}
        return {role.me: role for actor in actors.values() for role in roles_of(actor)}

    def _on_output(self, role: NodeId, output: Output) -> None:
        self._outputs.append(f"{role} {brief(output)}")
        self._monitor.output(role, output)
        self._monitor.check_state()

    def _on_stop(self, error: BaseException | None) -> None:
        if error is not None:
            self._errors.append(error)
