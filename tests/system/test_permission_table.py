"""Each permission against each kind of resource, with real clients under Paxos and PBFT."""

import asyncio
import contextlib
from collections.abc import Awaitable, Callable
from pathlib import Path
from typing import Any, NamedTuple

import pytest

from quorate import AsyncClient, Key, PermissionDenied, UsageError
from quorate.recipes.keys.names import key_prefix
from quorate.recipes.state_machines.log import MachineLog
from quorate.recipes.state_machines.snapshotter import BUSY_LOG_BYTES_MIN
from quorate.sql.two_phase.decision_log import log_prefix
from quorate.store.api.auth_tokens import new_token
from quorate.store.api.key_layout import PROPOSALS_PREFIX
from support.recipes.bank import Bank
from support.simulator import World, run_seed
from support.system.simulated_pbft import SimulatedCluster
from system.test_users import connect, start_secured

REFERENCE = Path(__file__).parents[2] / "docs/reference/permissions.md"
Step = Callable[[AsyncClient, str], Awaitable[object]]

READ, WRITE, BOTH, LOCK = COLUMNS = ("read",), ("write",), ("read", "write"), ("lock",)


class Tape:
    """A state machine that keeps its last command."""

    def __init__(self) -> None:
        self.last = b""

    def apply(self, command: bytes) -> bytes:
        self.last = command
        return b""

    def snapshot(self) -> bytes:
        return self.last

    def restore(self, snapshot: bytes) -> None:
        self.last = snapshot


async def call_object(client: AsyncClient, name: str) -> None:
    async with client.replicated(name, Bank) as bank:
        await bank.call(Bank.deposit, "ada", 1)


async def follow_object(client: AsyncClient, name: str) -> None:
    async with client.replicated(name, Bank) as bank:
        assert await bank.read(Bank.balance, "ada")


async def list_object(client: AsyncClient, name: str) -> None:
    if name not in await client.list_objects():
        raise PermissionDenied("the list omits the object")


async def submit(client: AsyncClient, name: str) -> None:
    async with client.state_machine(name, Tape()) as machine:
        await machine.submit(b"command")


async def follow_machine(client: AsyncClient, name: str) -> None:
    async with client.state_machine(name, Tape()) as machine:
        assert await machine.read(lambda tape: tape.last) == b"command"


async def compact(client: AsyncClient, name: str) -> None:
    log = MachineLog(client._core, name, None)
    before, _ = await log.read_snapshot()
    async with client.state_machine(name, Tape()) as machine:
        for command in *[bytes(BUSY_LOG_BYTES_MIN // 3)] * 4, b"command":
            await machine.submit(command)
        await asyncio.sleep(5)
    after, _ = await log.read_snapshot()
    assert after.position.entries > before.position.entries


async def decide(client: AsyncClient, name: str) -> None:
    counter = Key(log_prefix(name) + "1.a")
    await client.txn(counter.version == 0, then=[counter.put("{}")])


async def hold_lock(client: AsyncClient, name: str) -> None:
    async with client.lock(name):
        pass


async def hold_semaphore(client: AsyncClient, name: str) -> None:
    async with client.semaphore(name, 2):
        pass


async def use_group(client: AsyncClient, name: str) -> None:
    async with client.join_group(name, "me", messages=str) as group:
        await group.send("hello")


async def run_job(client: AsyncClient, name: str) -> None:
    worker = AsyncClient(client._core.location())
    has_run = asyncio.Event()

    @worker.every(0.1, name=name)
    async def job() -> None:
        has_run.set()

    async with worker:
        running = asyncio.create_task(worker.run())
        waiting = asyncio.create_task(has_run.wait())
        await asyncio.wait((running, waiting), return_when=asyncio.FIRST_COMPLETED)
        waiting.cancel()
        running.cancel()
        with contextlib.suppress(asyncio.CancelledError):
            await running
    await client.jobs.trigger(name)
    with pytest.raises(UsageError):  # no run has failed, and a denial would come before that
        await client.jobs.retry(name)
    await client.jobs.pause(name)
    await client.jobs.resume(name)


async def nothing(client: AsyncClient, name: str) -> None:
    pass


class Row(NamedTuple):
    """What a user attempts, which permissions allow it, and what root has done before."""

    action: str
    allowed: tuple[tuple[str, ...], ...]
    attempt: Step
    prepare: Step = nothing


KEY_ROWS = [
    Row("Get or compare a key", (READ, BOTH), lambda client, name: client.get(name)),
    Row("Put a key", (WRITE, BOTH), lambda client, name: client.put(name, "")),
    Row("Delete a key", (WRITE, BOTH), lambda client, name: client.delete(name)),
    Row("Swap or update a key", (BOTH,), lambda client, name: client.swap(name, "")),
]
OBJECT_ROWS = [
    Row("List an object or a state machine", (READ, BOTH), list_object, call_object),
    Row("Read or follow an object", (READ, BOTH), follow_object),
    Row("Call a command of an object", (BOTH,), call_object),
    Row("Delete an object or a state machine", (BOTH,), AsyncClient.delete_object),
]
MACHINE_ROWS = [
    Row("Read or follow a state machine", (READ, BOTH), follow_machine, submit),
    Row("Submit a command to a state machine", (BOTH,), submit),
    Row("Compact an object or a state machine", (BOTH,), compact),
]
DECISION_ROWS = [
    Row("Propose a value", (BOTH,), lambda client, name: client.propose(name, 1)),
    Row(
        "Delete the key of a decided proposal",
        (WRITE, BOTH),
        lambda client, name: client.delete(key_prefix(PROPOSALS_PREFIX, name)),
    ),
    Row(
        "Read a decision log",
        (READ, BOTH),
        lambda client, name: client.range(prefix=log_prefix(name)),
    ),
    Row("Decide a transaction in a decision log", (BOTH,), decide),
    Row(
        "Delete the keys of a decision log",
        (WRITE, BOTH),
        lambda client, name: client.delete_range(prefix=log_prefix(name)),
    ),
]
LOCK_ROWS = [
    Row("Hold a lock", (LOCK,), hold_lock),
    Row("Hold a semaphore", (LOCK,), hold_semaphore),
    Row("List the members of a group", (LOCK,), AsyncClient.members),
    Row("Join a group, and send to it", (LOCK,), use_group),
    Row("Run, trigger, retry, pause or resume a job", (LOCK,), run_job),
]
SECTIONS = {
    "keys": KEY_ROWS,
    "objects": OBJECT_ROWS,
    "machines": MACHINE_ROWS,
    "decisions": DECISION_ROWS,
    "locks": LOCK_ROWS,
}

NAME = "shop/50%"
LONGER = NAME + "/bank"
PATTERNS = {NAME: NAME, NAME + "/*": LONGER}
"""An exact name and a prefix, each with the only one of the two names that it matches."""
USERS = [(column, pattern) for column in COLUMNS for pattern in PATTERNS]


async def is_allowed(row: Row, client: AsyncClient, name: str) -> bool:
    try:
        await row.attempt(client, name)
    except PermissionDenied:
        return False
    return True


@pytest.mark.parametrize("section", SECTIONS)
@pytest.mark.parametrize("protocol", ["paxos", "pbft"])
def test_each_permission_against_each_kind_of_resource(protocol: str, section: str) -> None:
    allowed: list[Any] = []

    async def scenario(world: World) -> None:
        if protocol == "pbft":
            cluster = SimulatedCluster(world, {}, root_token=new_token())
            root = AsyncClient(cluster.connection(), timeout=30)
        else:
            root = start_secured(world)
        async with root, contextlib.AsyncExitStack() as stack:
            clients = []
            for number, (column, pattern) in enumerate(USERS):
                user = f"user{number}"
                permissions: dict[str, Any] = {option: [pattern] for option in column}
                await root.users.set_role(user, **permissions)
                await root.users.set(user, roles=[user])
                token = (await root.users.create_token(user)).secret
                is_pbft = protocol == "pbft"
                client = AsyncClient(cluster.connection(token)) if is_pbft else connect(token)
                clients.append(await stack.enter_async_context(client))
            for row in SECTIONS[section]:
                for name in NAME, LONGER:
                    await row.prepare(root, name)
                for user_of, client in zip(USERS, clients, strict=True):
                    allowed.extend(
                        [
                            (row.action, *user_of, name)
                            for name in (NAME, LONGER)
                            if await is_allowed(row, client, name)
                        ]
                    )

    run = run_seed(scenario, 0)
    if run.error is not None:
        raise run.error
    assert allowed == [
        (row.action, column, pattern, PATTERNS[pattern])
        for row in SECTIONS[section]
        for column, pattern in USERS
        if column in row.allowed
    ]


def test_the_reference_has_the_same_table() -> None:
    headings = [" ".join(f"`--{option}`" for option in column) for column in COLUMNS]
    rows = [
        [row.action, *("yes" if column in row.allowed else "no" for column in COLUMNS)]
        for section in SECTIONS.values()
        for row in section
    ]
    table = [["Action", *headings], ["---"] * (1 + len(COLUMNS)), *rows]
    text = "".join(f"| {' | '.join(cells)} |\n" for cells in table)
    assert f"\n\n{text}\n" in REFERENCE.read_text(encoding="utf-8"), text
