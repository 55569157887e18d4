"""A shop that uses the blocking client."""

import contextlib
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path
from typing import assert_type

import quorate
from quorate import Key, KeyRange

client = quorate.Client(Path(".quorate"), timeout=timedelta(seconds=2))


@dataclass
class Settings:
    workers: int = 1


def keys(ttl: quorate.Duration) -> None:
    revision = assert_type(client.put("colour", b"green", ttl=ttl), int)
    if item := assert_type(client.get("colour", revision=revision), quorate.Item | None):
        assert_type(item.value, bytes)
    assert_type(client.swap("colour", "red"), quorate.Item | None)
    assert_type(client.pop("colour"), quorate.Item | None)
    assert_type(client.compare_and_set("owner", None, "alice"), int)
    assert_type(client.update("visits", lambda n: n + 1, default=0, ttl=ttl), int)
    items = client.range(prefix="orders/", limit=10)
    assert_type([item.key for item in items], list[bytes])
    assert_type(client.count("a", "n", revision=items.revision), int)
    assert_type(client.delete("colour") + client.delete_range(prefix="orders/"), int)
    client.compact(client.info().revision)
    client.set_limits(quota_bytes=2**30)
    with client.lease(ttl) as lease:
        client.put("workers/1", "busy", lease=lease)
        assert_type(lease.time_to_live(), float | None)


def transaction() -> None:
    owner = Key("owner")
    conditions: list[quorate.Condition] = [owner.version == 0, owner.value != "bob"]
    steps: list[quorate.Operation] = [owner.put("alice"), KeyRange(prefix="queue/").delete()]
    steps.append(quorate.nested_txn(owner.mod_revision < 7, then=[owner.delete()]))
    try:
        result = client.txn(*conditions, then=steps, otherwise=[owner.get()])
    except quorate.OutcomeUnknown as error:
        assert_type(client.resolve(error), quorate.WriteResult | None)
    except quorate.ResultTruncated as error:
        assert_type(error.result, quorate.WriteResult)
    except quorate.OperationalError as error:
        assert_type(error.retryable, bool)
    except quorate.RequestFailed as error:
        assert_type(error.code, quorate.Code)
        assert_type(error.retryable, bool)
    else:
        if isinstance(found := result.results[0], quorate.RangeResult):
            assert_type(found.items[0], quorate.Item)


@client.atomic
def withdraw(t: quorate.Transaction, account: str, amount: int) -> int:
    balance = assert_type(t.get(account, 0), int) - amount
    t.put(account, balance)
    assert_type(t.update("withdrawals", lambda n: n + 1, default=0, ttl=60), int)
    return balance


def changes() -> None:
    assert_type(client.mirror("config/", Settings).value, Settings)
    assert_type(client.mirror("limits/", dict[str, int]).value, dict[str, int])
    assert_type(client.health(), quorate.Health)
    assert_type(client.health().problems[0], quorate.HealthProblem)
    with client.watch(start="a", end="n", previous=True) as stream:
        assert_type(stream.poll(1), quorate.Change | None)
        for change in stream:
            assert_type(change.events[0].item, quorate.Item | None)


def export(lock: quorate.Fenceable) -> None:
    with quorate.fence_file("export.csv", lock):
        assert_type(quorate.fence_headers(lock), dict[str, str])


@client.lock("migrations", wait=30)
def migrate(version: str) -> bool:
    return bool(version)


def locks() -> int:
    with client.semaphore("exports", 2), client.join_group("web", {"port": 80}):
        assert_type(client.locks()[0].holder.pid, int)
    with client.lock("catalog", shared=True) as reader, reader.fenced():
        assert_type(reader.shared and client.locks()[0].holder.shared, bool)
    with client.lock("export") as lock:
        export(assert_type(lock, quorate.Lock))
        lock.publish("http://host1")
        assert_type(lock.state(), quorate.LockState)
        assert_type(next(assert_type(lock.changes(), quorate.LockChanges)).value, bytes | None)
        return lock.token  # a type checker must see that the block swallows no error


def report(run: quorate.JobRun, error: BaseException) -> None:
    print(run.name, run.attempt, error)


@client.cron("0 3 * * *", tz="Europe/Berlin", time_limit=timedelta(hours=1), on_failure=report)
def nightly(run: quorate.JobRun) -> datetime:
    if run.attempt > 3:
        raise quorate.GiveUp("too late") from quorate.RetryAfter(timedelta(minutes=1))
    export(run)
    return run.scheduled


@client.every(60)
def rates() -> float:
    return 1.08


@client.sharded("indexer", shards=16)
def indexer(run: quorate.ShardRun) -> None:
    assert_type(run.shard % run.shards, int)
    assert_type(client.jobs.list()[0].shards[0], quorate.ShardStatus)


@client.singleton("mailer")
def mailer(run: quorate.SingletonRun) -> None:
    while run.sleep(1):
        export(run)


def administer() -> None:
    client.users.set_role("shop", read=["shop/*"], lock=["shop/*"])
    client.users.set("web", roles=["shop"])
    assert_type(client.users.list(), list[quorate.User])
    assert_type(client.users.create_token("web", ttl=timedelta(days=90)).secret, str)
    assert_type(client.users.whoami(), quorate.Identity)
    assert_type(client.jobs, quorate.Jobs)
    assert_type(client.jobs.list()[0].last_run, quorate.RunRecord | None)
    assert_type(client.jobs.runs("nightly")[0].outcome, quorate.RunOutcome)


def main() -> None:
    assert_type(withdraw("alice", amount=5), int)
    assert_type(migrate("0007"), bool)
    assert_type(rates(), float)
    client.add_hook(contextlib.nullcontext)
    with client as entered:
        assert_type(entered, quorate.Client).run(grace=30)


def mistakes() -> None:
    client.put("visits", 1)  # rejected
    client.put("colour", "green", 60)  # rejected
    client.lock("export", ttl="10s")  # rejected
    print(client.get("colour").value)  # rejected
    client.txn(Key("owner").put("alice"))  # rejected
    withdraw("alice", "5")  # rejected
    migrate()  # rejected
    client.singleton(mailer)  # rejected
    quorate.Clint()  # rejected
