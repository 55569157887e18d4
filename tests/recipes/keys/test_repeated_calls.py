"""Crosses each kind of function that a client may run again with each public call, in both clients.

A function makes all calls, one after the other, and a rival forces it to run a second time. The
rival also looks at the store after each call. Scenarios are written once, as coroutines, which
never suspend if their client is the blocking one.
"""

import asyncio
import contextlib
import inspect
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from types import SimpleNamespace

import pytest

import quorate
from quorate import Key, UsageError
from quorate.sql import Aborted, Coordinator, FileDirectory
from quorate.testing import temporary_store
from support.recipes.bank import Bank, Counter
from support.waiting import HANG_S

NO_JOB = "absent"


async def done(result):
    return await result if inspect.isawaitable(result) else result


async def enter(stack, manager):
    if hasattr(manager, "__aenter__") and not hasattr(manager, "__enter__"):
        return await stack.enter_async_context(manager)
    return stack.enter_context(manager)


async def within(manager, action=lambda _: None):
    async with contextlib.AsyncExitStack() as stack:
        return await done(action(await enter(stack, manager)))


def first(stream):
    return anext(stream) if hasattr(stream, "__anext__") else next(stream)


def without_loop(coroutine):
    with pytest.raises(StopIteration) as end:
        coroutine.send(None)
    return end.value.value


async def open_mirror(s):
    (await done(s.client.mirror("k", dict[str, int]))).close()


# A name may have a note after a space. The calls get the `Stage`.
WRITES = {
    "Client.put": lambda s: s.client.put("k", "1"),
    "Client.delete": lambda s: s.client.delete("k"),
    "Client.swap": lambda s: s.client.swap("k", "1"),
    "Client.pop": lambda s: s.client.pop("k"),
    "Client.compare_and_set": lambda s: s.client.compare_and_set("k", "0", "1"),
    "Client.delete_range": lambda s: s.client.delete_range(prefix="k"),
    "Client.txn that writes": lambda s: s.client.txn(then=[Key("k").put("1")]),
    "Client.txn that may write": lambda s: s.client.txn(
        otherwise=[quorate.nested_txn(then=[Key("k").delete()])]
    ),
    "Client.update": lambda s: s.client.update("k", lambda n: n + 1, 0),
    "Client.compact": lambda s: s.client.compact(1),
    "Client.set_limits": lambda s: s.client.set_limits(history_changes=1000),
    "Client.create_object": lambda s: s.client.create_object("new", Bank()),
    "Client.delete_object": lambda s: s.client.delete_object("bank"),
    "Client.break_lock": lambda s: s.client.break_lock("held"),
    "Coordinator.transaction": lambda s: within(s.coordinator.transaction()),
    "Coordinator.retrying": lambda s: s.coordinator.retrying()(lambda _: None)(),
    "Group.send": lambda s: s.group.send("hello"),
    "Jobs.forget": lambda s: s.client.jobs.forget(NO_JOB),
    "Jobs.pause": lambda s: s.client.jobs.pause(NO_JOB),
    "Jobs.resume": lambda s: s.client.jobs.resume(NO_JOB),
    "Jobs.retry": lambda s: s.client.jobs.retry(NO_JOB),
    "Jobs.trigger": lambda s: s.client.jobs.trigger(NO_JOB),
    "Lease.grant": lambda s: s.client.lease(600).grant(),
    "Lease.revoke": lambda s: s.lease.revoke(),
    "Lock.acquire": lambda s: s.client.semaphore("permits", 9).acquire(),
    "Lock.publish": lambda s: s.lock.publish("value"),
    "Lock.release": lambda s: s.lock.release(),
    "Lock.fenced": lambda s: within(s.lock.fenced(), lambda _: s.client.put("k", "1")),
    "Replicated.call": lambda s: s.bank.call(Bank.deposit, "a", 1),
    "Replicated.call_tentative": lambda s: s.offline.call_tentative(Bank.deposit, "a", 1),
    "Replicated.delete": lambda s: s.bank.delete(when=bool),
    "Replicated.forget_calls": lambda s: s.offline.forget_calls(1),
    "ReplicatedMachine.submit": lambda s: s.machine.submit(b"1"),
    "Users.create_token": lambda s: s.client.users.create_token("ada"),
    "Users.remove": lambda s: s.client.users.remove("ada"),
    "Users.remove_role": lambda s: s.client.users.remove_role("clerk"),
    "Users.revoke_lease": lambda s: s.client.users.revoke_lease(s.lease.id),
    "Users.revoke_token": lambda s: s.client.users.revoke_token("0" * 12),
    "Users.set": lambda s: s.client.users.set("ada"),
    "Users.set_quota": lambda s: s.client.users.set_quota("clerk", 10**6),
    "Users.set_role": lambda s: s.client.users.set_role("clerk"),
}
"""The calls that every kind of function is refused."""

UNCHECKED_READS = {
    "Client.get of the past": lambda s: s.client.get("k", revision=s.revision),
    "Client.range of the past": lambda s: s.client.range(prefix="k", revision=s.revision),
    "Client.count of the past": lambda s: s.client.count(prefix="k", revision=s.revision),
    "Client.txn of the past": lambda s: s.client.txn(then=[Key("k").get(revision=s.revision)]),
    "Client.watch of the past": lambda s: within(s.client.watch("k", since=s.revision - 1), first),
    "Client.object_exists": lambda s: s.client.object_exists("bank"),
    "Client.list_objects": lambda s: s.client.list_objects(),
    "Replicated.read": lambda s: s.bank.read(Bank.balance, "a"),
    "Replicated.read with a directory": lambda s: s.offline.read(Bank.balance, "a"),
    "Replicated.wait_until": lambda s: s.bank.wait_until(bool),
    "Replicated.changes": lambda s: within(s.bank.changes(), first),
    "ReplicatedMachine.read": lambda s: s.machine.read(bool),
}
"""The reads that only an atomic function is refused."""

READS = {
    "Client.get": lambda s: s.client.get("k"),
    "Client.range": lambda s: s.client.range(prefix="k"),
    "Client.count": lambda s: s.client.count(prefix="k"),
    "Client.txn": lambda s: s.client.txn(Key("k").version > 0, then=[Key("k").get()]),
    "Client.atomic": lambda s: s.client.atomic(s.reader)(),
    "Client.watch": lambda s: within(s.client.watch("k"), first),
    "Client.mirror": open_mirror,
    "Client.members": lambda s: s.client.members("group"),
    "Client.locks": lambda s: s.client.locks(),
    "Client.info": lambda s: s.client.info(),
    "Client.health": lambda s: s.client.health(),
    "Client.replicated": lambda s: within(s.client.replicated("bank", Bank)),
    "Client.state_machine": lambda s: within(s.client.state_machine("machine", Counter())),
    "Coordinator.in_doubt": lambda s: s.coordinator.in_doubt(),
    "Coordinator.outcome": lambda s: s.coordinator.outcome(s.committed),
    "Jobs.list": lambda s: s.client.jobs.list(),
    "Jobs.runs": lambda s: s.client.jobs.runs(NO_JOB),
    "Lease.time_to_live": lambda s: s.lease.time_to_live(),
    "Lock.changes": lambda s: within(s.lock.changes(), first),
    "Lock.check": lambda s: s.lock.check(),
    "Lock.locked": lambda s: s.lock.locked(),
    "Lock.state": lambda s: s.lock.state(),
    "Replicated.read_local": lambda s: s.bank.read_local(Bank.balance, "a"),
    "Replicated.read_tentative": lambda s: s.offline.read_tentative(Bank.balance, "a"),
    "Replicated.tentative_calls": lambda s: s.offline.tentative_calls(),
    "Replicated.wait_committed": lambda s: s.offline.wait_committed(1),
    "ReplicatedMachine.read_local": lambda s: s.machine.read_local(bool),
    **{
        f"Users.{name}": lambda s, name=name: getattr(s.client.users, name)()
        for name in ("leases", "list", "roles", "tokens", "usage", "whoami")
    },
}

ONCE = {
    "Client.propose": lambda s: s.client.propose("winner", "ada"),
    "Replicated.call_idempotent": lambda s: s.bank.call_idempotent("key", Bank.deposit, "a", 1),
}
"""The calls that change the store in the first run, and not in the second."""

NO_LASTING_CHANGE = {
    "Client.lock": lambda s: within(s.client.lock("inner")),
    "Client.semaphore": lambda s: within(s.client.semaphore("permits", 9)),
    "Client.lease": lambda s: within(s.client.lease(600)),
    "Client.join_group": lambda s: within(s.client.join_group("other", "me")),
    "Lease.keep_alive": lambda s: s.lease.keep_alive(),
    "Coordinator.install": lambda s: s.coordinator.install(),
    "Coordinator.resolve": lambda s: s.coordinator.resolve(s.committed),
}
"""The calls that release what they take, or only bring about a state that already holds."""

NOT_CALLED = {
    # They register or start jobs, which are tasks or threads of their own.
    *("Client.add_hook", "Client.cron", "Client.every", "Client.sharded", "Client.singleton"),
    *("Client.lifespan", "Client.run", "Client.start", "Coordinator.start"),
    # They end the use of something in this process.
    *("Client.close", "Coordinator.close", "Replicated.close", "ReplicatedMachine.close"),
    # They wait for something that has happened elsewhere.
    *("Client.resolve", "Group.receive"),
}
OTHER_CLASSES = {
    *("Key", "KeyRange", "LocalCluster", "StateMachine", "TentativeCall"),  # they have no client
    *("ChangeStream", "LockChanges", "Mirror", "ObjectChanges"),  # a call above opens and reads it
    *("JobRun", "ShardRun", "SingletonRun", "Transaction"),  # see `test_repetition.py`
}
CALLS = WRITES | UNCHECKED_READS | READS | ONCE | NO_LASTING_CHANGE


def test_each_public_method_is_classified():
    """A new method must be added above, so that somebody decides whether a retry may repeat it."""
    classes = [getattr(quorate, name) for name in quorate.__all__] + [Coordinator]
    public = {
        f"{owner}.{method}"
        for cls in classes
        if isinstance(cls, type) and not issubclass(cls, BaseException)
        if (owner := cls.__name__.removeprefix("Async")) not in OTHER_CLASSES
        for method, _ in inspect.getmembers(cls, inspect.isfunction)
        if not method.startswith("_")
    }
    assert public == {name.split()[0] for name in CALLS} | NOT_CALLED


@dataclass
class Trigger:
    """The object whose commands and reads are the functions under test."""

    calls: int = 0

    @quorate.command
    def run(self, function=None) -> None:
        self.calls += 1
        if function:
            function()


class Stage(SimpleNamespace):
    """The client, what it has opened before the function, and the outcomes of each run."""

    async def open(self, stack, folder):
        client = await enter(stack, self.client)
        self.lock = await enter(stack, client.lock("held", ttl=600))
        self.lease = await enter(stack, client.lease(600))
        self.group = await enter(stack, client.join_group("group", "me", messages=str, ttl=600))
        self.trigger = await enter(stack, client.replicated("trigger", Trigger))
        self.bank = await enter(stack, client.replicated("bank", Bank))
        self.machine = await enter(stack, client.state_machine("machine", Counter()))
        offline = client.replicated("offline", Bank, offline_directory=folder / "offline")
        self.offline = await enter(stack, offline)
        await done(self.trigger.call(Trigger.run))
        await done(self.bank.call(Bank.deposit, "a", 1))
        await done(self.machine.submit(b"1"))
        await done(self.offline.call_tentative(Bank.deposit, "a", 1))
        await done(self.offline.wait_committed(1))

        files = {name: FileDirectory(folder / name) for name in "ab"}
        self.coordinator = Coordinator(client, participants=files, recover=False)
        stack.enter_context(self.coordinator).install()
        with self.coordinator.transaction() as transaction:
            for directory in files.values():
                transaction.enlist(directory).write("file", b"")
        self.committed = transaction.id
        self.revision = await done(client.put("k", "0"))

    def contents(self):
        keys = {item.key: item.mod_revision for item in self.rival.range()}
        return keys, {lease.id for lease in self.rival.users.leases()}

    async def make(self, calls, interfere):
        """Make the calls, and record what became of each. Only the first run interferes."""
        self.runs.append(outcomes := {})
        before = self.contents()
        for name, call in calls.items():
            try:
                await done(call(self))
                outcome = "works"
            except UsageError as error:
                # An error that names the missing job shows that the call has reached the store.
                outcome = "works" if NO_JOB in str(error) else "refused"
            after = self.contents()
            outcomes[name], before = outcome + " and changes" * (after != before), after
        if len(self.runs) == 1:
            interfere()

    def function(self, interfere):
        """Return a regular function that makes the calls."""
        # In asyncio, such a function cannot await. It can begin a call, which a write must not.
        calls = CALLS if self.is_blocking else WRITES
        return lambda *_: without_loop(self.make(calls, interfere)) or 1

    def function_or_coroutine(self, interfere):
        async def coroutine(*_):
            await self.make(CALLS, interfere)

        return self.function(interfere) if self.is_blocking else coroutine

    def change_key(self):
        self.rival.update("trigger", lambda n: n + 1, 0)

    def change_object(self):
        with self.rival.replicated("trigger", Trigger) as trigger:
            trigger.call(Trigger.run)


def atomic(s):
    body = s.function_or_coroutine(s.change_key)

    def blocking(t):
        t.update("trigger", abs, 0)
        body()

    async def asynchronous(t):
        await t.update("trigger", abs, 0)
        await body()

    return s.client.atomic(blocking if s.is_blocking else asynchronous)()


def update(s):
    return s.client.update("trigger", s.function(lambda: s.rival.put("trigger", "7")), 0)


def retrying(s):
    def abort():
        raise Aborted("a deadlock")

    return s.coordinator.retrying(backoff=0.001)(s.function_or_coroutine(abort))()


def command(s):
    return s.trigger.call(Trigger.run, s.function(s.change_object))


async def read(s):
    def overlap():
        with ThreadPoolExecutor(1) as pool:
            pool.submit(s.trigger.call, Trigger.run).result()

    if s.is_blocking:
        s.trigger.read(s.function(overlap))
    else:  # no commit overlaps with a read on the loop, but a condition is tested after each one
        function = s.function(s.change_object)
        await s.trigger.wait_until(lambda state: function() and state.calls > 1)


@pytest.mark.parametrize("kind", [atomic, update, retrying, command, read])
@pytest.mark.parametrize("client_class", [quorate.Client, quorate.AsyncClient])
def test_no_call_takes_effect_twice(client_class, kind, tmp_path):
    async def read_key(t):
        await t.get("k", 0)

    async def scenario():
        async with contextlib.AsyncExitStack() as stack:
            await stage.open(stack, tmp_path)
            await done(kind(stage))

    with temporary_store(), quorate.Client(timeout=HANG_S) as rival:
        stage = Stage(client=client_class(timeout=HANG_S), rival=rival, runs=[])
        stage.is_blocking = client_class is quorate.Client
        stage.reader = (lambda t: t.get("k", 0)) if stage.is_blocking else read_key
        (without_loop if stage.is_blocking else asyncio.run)(scenario())

    assert len(stage.runs) == 2
    for number, outcomes in enumerate(stage.runs):
        expected = {}
        for name, outcome in outcomes.items():
            if name in WRITES or (kind is atomic and name in UNCHECKED_READS):
                expected[name] = "refused"
            elif kind is command and outcome == "refused":
                expected[name] = outcome  # on the client's loop, no call may block
            else:
                expected[name] = "works and changes" if name in ONCE and not number else "works"
        assert outcomes == expected
