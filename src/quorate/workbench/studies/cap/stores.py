"""The three kinds of store that the CAP experiment compares.

The CP store is consistent, and the AP store is available. The CA store is both, but only while
there is no partition.

Each site is a node with a replica and a client. The clients read and write keys at a steady pace,
whether or not the last call was served, and output `Called` and `Returned`.
"""

from collections.abc import Callable

import msgspec

from quorate._util.type_preparation import prepared
from quorate.kernel import (
    Actor,
    Context,
    Flexible,
    Majority,
    Map,
    Message,
    NodeId,
    Output,
    Threshold,
    instance,
    placed,
)
from quorate.properties.linearizable import Called, Returned
from quorate.properties.log import Decided
from quorate.protocols.paxos import multi_paxos
from quorate.protocols.replication import bayou, read_one_write_all

WARM_MS = 1_500
"""The time of the first call, by which a leader is elected."""

Task = tuple[str, str | None]
"""A key and the value to write to it. If the value is None, the key is read instead."""


def keep_pace(ctx: Context, timer: str, calls_left: int, pace_ms: int) -> None:
    """Schedule a client's next call in `pace_ms`, if its call timer fired and more calls remain."""
    if timer == "call" and calls_left > 1:
        ctx.set_timer("call", (pace_ms, pace_ms))


# Consistent, and not always available: a state machine on a replicated log.


class Ask(Message, frozen=True):
    """Client → state machine: write `value` to `key`, or read `key` if `value` is None."""

    number: int
    key: str
    value: str | None


class Response(Message, frozen=True):
    """Machine → client: the call is done; `value` is what was read."""

    number: int
    value: str | None


class Command(msgspec.Struct, frozen=True):
    """A client's request as an entry of the replicated log. Both reads and writes are logged."""

    client: NodeId
    ask: Ask


class Caller(Actor):
    """A client that sends reads and writes at a steady pace to the state machine on its node."""

    machine: NodeId
    tasks: tuple[Task, ...]
    pace_ms: int
    number: int = 0
    open: bool = False

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("call", (WARM_MS, WARM_MS))

    def on_timer(self, ctx: Context, timer: str) -> None:
        keep_pace(ctx, timer, len(self.tasks) - self.number, self.pace_ms)
        key, value = self.tasks[self.number]
        self.number = self.number + 1
        self.open = True
        ctx.output(Called("read" if value is None else "write", value, key))
        ctx.send(self.machine, Ask(self.number, key, value))

    def on_response(self, ctx: Context, src: NodeId, m: Response) -> None:
        """Complete the open call with its first response. Every state machine sends one."""
        if not self.open or m.number != self.number:
            return ctx.ignore("not the current call")
        self.open = False
        ctx.output(Returned(m.value))


class Machine(Actor):
    """A key-value state machine that applies a Paxos log, and responds to clients."""

    replicas: tuple[NodeId, ...]
    items: Map[str, str] = Map()

    def on_ask(self, ctx: Context, src: NodeId, m: Ask) -> None:
        """Propose a client's request to all replicas, so that it reaches the current leader."""
        command = msgspec.msgpack.encode(Command(src, m))
        ctx.broadcast(self.replicas, multi_paxos.Propose(command))

    def on_chosen(self, ctx: Context, src: NodeId, m: multi_paxos.Chosen) -> None:
        """Ignore the notification, because the log reports the same decisions in order."""
        ctx.ignore("applied from the log")

    def on_instance_output(self, ctx: Context, role: NodeId, output: Output) -> None:
        if not isinstance(output, Decided) or not output.value:
            return
        command = msgspec.msgpack.decode(output.value, type=prepared(Command))
        key = command.ask.key
        value = command.ask.value
        if value is not None:
            self.items = self.items.put(key, value)
        found = self.items.get(key) if value is None else None
        ctx.send(command.client, Response(command.ask.number, found))


def consistent(tasks: tuple[tuple[Task, ...], ...], pace_ms: int) -> list[Actor]:
    """Return the roles of the CP store, which is a state machine on Multi-Paxos."""
    sites = range(1, len(tasks) + 1)
    logs = Majority(tuple(instance(f"s{site}", "log") for site in sites))
    roles: list[Actor] = []
    for site, mine in enumerate(tasks, start=1):
        roles.append(Caller(f"c{site}", f"s{site}", mine, pace_ms))
        roles.append(Machine(f"s{site}", logs.nodes))
        roles.append(multi_paxos.Replica(instance(f"s{site}", "log"), Flexible(logs, logs)))
    return roles


# Available, and not always consistent.


class Session(bayou.Session):
    """A Bayou session that makes calls at a steady pace, without waiting for responses."""

    pace_ms: int = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("call", (WARM_MS, WARM_MS))

    def on_timer(self, ctx: Context, timer: str) -> None:
        keep_pace(ctx, timer, len(self.tasks) - self.number, self.pace_ms)
        bayou.Session.on_timer(self, ctx, timer)

    def pause(self, ctx: Context) -> None:
        """Do nothing, because `keep_pace` has already scheduled the next call."""


def available(tasks: tuple[tuple[Task, ...], ...], pace_ms: int) -> list[Actor]:
    """Return the roles of the AP store, which is Bayou with its primary on the first site."""
    written = [
        tuple(
            bayou.Task(key, () if new is None else (bayou.Change(key, new),)) for key, new in mine
        )
        for mine in tasks
    ]
    base = bayou.store(written, replicas=len(tasks), near=1, keep=1_000)
    return [
        Session(**msgspec.structs.asdict(role), pace_ms=pace_ms)
        if isinstance(role, bayou.Session)
        else role
        for role in base.processes
    ]


# Consistent and available, but only if every silent replica has really stopped.


class Client(read_one_write_all.Client):
    """A client that makes calls at a steady pace, without waiting for responses."""

    pace_ms: int = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("call", (WARM_MS, WARM_MS))

    def on_timer(self, ctx: Context, timer: str) -> None:
        keep_pace(ctx, timer, len(self.tasks) - self.number, self.pace_ms)
        read_one_write_all.Client.on_timer(self, ctx, timer)

    def pause(self, ctx: Context) -> None:
        """Do nothing, because `keep_pace` has already scheduled the next call."""


def both(tasks: tuple[tuple[Task, ...], ...], pace_ms: int, votes: int = 1) -> list[Actor]:
    """Return the roles of the CA store, which reads one replica and writes all available ones."""
    sites = range(1, len(tasks) + 1)
    quorum = Threshold(tuple(f"s{site}" for site in sites), votes)
    timeout_ms = (pace_ms * 4 // 10, pace_ms * 4 // 10)
    clients = [
        Client(f"c{site}", quorum, mine, timeout_ms, pace_ms=pace_ms)
        for site, mine in enumerate(tasks, start=1)
    ]
    return [*clients, *(read_one_write_all.Replica(name) for name in quorum.nodes)]


def voting(tasks: tuple[tuple[Task, ...], ...], pace_ms: int) -> list[Actor]:
    """Return the roles of the CA store with quorum voting, which needs a majority of replicas."""
    return both(tasks, pace_ms, votes=len(tasks) // 2 + 1)


class Store(msgspec.Struct, frozen=True):
    """A store of the experiment. `kind` names the two CAP properties that it chooses."""

    kind: str
    protocol: str
    roles: Callable[[tuple[tuple[Task, ...], ...], int], list[Actor]]

    def sites(self, tasks: tuple[tuple[Task, ...], ...], pace_ms: int) -> tuple[Actor, ...]:
        """Return the nodes n1, n2, …, each of which runs the roles of one site."""
        roles = self.roles(tasks, pace_ms)
        return placed(roles, lambda role: f"n{role.partition('.')[0][1:]}")


STORES = (
    Store("CP", "multi_paxos", consistent),
    Store("AP", "bayou", available),
    Store("CA", "read_one_write_all", both),
    Store("CA, voting", "read_one_write_all", voting),
)
