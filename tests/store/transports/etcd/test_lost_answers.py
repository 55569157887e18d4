"""etcd carries out a write, and the client does not hear of it. Each recipe must stay right."""

from collections.abc import Mapping
from typing import Any
from unittest import mock

import msgspec
import pytest
from h2.events import ResponseReceived

import quorate
from quorate.client.async_client import core_of
from quorate.recipes.jobs.status import JobKind, RunOutcome
from quorate.recipes.jobs.storage.repository import JobRepository, decode_state
from quorate.recipes.jobs.storage.state import Definition, JobState
from quorate.store.api.errors import outcome_of
from quorate.store.etcd.errors import EtcdError
from quorate.store.etcd.schema import Method
from quorate.store.transports.etcd import member_connection
from support.servers.etcd import Etcd
from support.store.transports.etcd.tools import connect, losing_answers, puts, run, transport_of
from support.waiting import HANG_S, eventually

pytestmark = pytest.mark.external


@run
async def test_a_write_is_unknown_and_is_not_resent(etcd: Etcd) -> None:
    async with connect(etcd.url) as client:

        @client.atomic
        async def add(t: quorate.AsyncTransaction) -> None:
            t.put("n", await t.get("n", 0) + 1)

        calls = client.put("n", "1"), client.update("n", lambda n: n + 1, 0), add()
        for count, call in enumerate(calls, 1):
            with losing_answers(puts(b"n")), pytest.raises(quorate.OutcomeUnknown) as raised:
                await call
            item = await client.get("n")
            assert item is not None
            assert (int(item.value), item.version) == (count, count)
        with pytest.raises(quorate.OutcomeUnknown):
            await outcome_of(raised.value, 5)


@run
async def test_the_rejection_of_another_call_does_not_get_a_write_resent(etcd: Etcd) -> None:
    def on_event(event: object) -> None:
        if isinstance(event, ResponseReceived):  # the put is applied, but its response is lost
            channel.report(connection, EtcdError.NO_LEADER.error())  # as if a probe were rejected

    async with connect(etcd.url) as client:
        await client.get("connected")
        channel = transport_of(client)._keys.channel
        connection = channel.connection
        channel._monitor.cancel()  # so that the put is the only call on this connection
        with (
            mock.patch("quorate.store.transports.etcd.channel.FRESH_S", HANG_S),
            mock.patch.object(connection, "_on_event", on_event),
            mock.patch.object(member_connection, "RETIRED_MAX_S", 0),
            pytest.raises(quorate.OutcomeUnknown),
        ):
            await client.put("a", "")
        assert [item.version for item in await client.range(prefix="a")] == [1]


@run
async def test_a_transaction_that_only_reads_is_repeated_and_linearizable(etcd: Etcd) -> None:
    async with connect(etcd.url) as client:
        await client.put("a", "1")
        with losing_answers(lambda method, _: method is Method.TXN) as lost:
            assert (await client.txn(quorate.Key("a").version == 1)).succeeded
        assert lost[0].failure  # a member answers a transaction without reads on its own


@run
async def test_a_contender_joins_a_queue_once_and_keeps_its_place(etcd: Etcd) -> None:
    async with connect(etcd.url) as client:
        first, second = client.lock("a", ttl=600), client.lock("a", ttl=600)
        with (
            losing_answers(lambda method, _: method is Method.LEASE_GRANT) as grants,
            losing_answers(puts(b"locks/"), 2) as lost,
        ):
            assert await first.acquire(blocking=False)
        assert (len(grants), len(lost)) == (1, 2)
        assert [entry.token for entry in await client.locks()] == [first.token]
        with losing_answers(puts(b"locks/")):
            assert not await second.acquire(blocking=False)
        with losing_answers(lambda method, _: method is Method.LEASE_REVOKE) as lost:
            await first.release()
        assert lost
        assert await client.locks() == []


@run
async def test_a_lease_that_its_block_revokes_is_not_reported_as_expired(etcd: Etcd) -> None:
    async with connect(etcd.url) as client:
        with losing_answers(lambda method, _: method is Method.LEASE_REVOKE) as lost:
            async with client.lease(600) as lease:
                await client.put("a", "", lease=lease)
        assert lost
        assert await client.get("a") is None
        with pytest.raises(quorate.LeaseExpired, match="expired during the block"):
            async with client.lease(600) as lease:
                await core_of(client).revoke(lease.id, HANG_S)


@run
async def test_a_contender_that_times_out_leaves_no_key_behind(etcd: Etcd) -> None:
    async with quorate.AsyncClient(etcd.url, timeout=60) as client:
        await client.get("connected")
        core_of(client).timeout = 1
        with losing_answers(puts(b"locks/"), 10**6) as lost:
            while not lost:
                with pytest.raises(quorate.Unavailable):
                    await client.lock("a", ttl=3600).acquire()
        core_of(client).timeout = 60

        async def is_free() -> bool:
            return not await client.locks()

        await eventually(is_free)


@run
async def test_a_member_is_in_its_group_once(etcd: Etcd) -> None:
    async with connect(etcd.url) as client:
        with losing_answers(puts(b"groups/")) as lost:
            async with client.join_group("g", "me", ttl=600):
                assert await client.members("g") == ["me"]
        assert lost


@run
async def test_jobs_run_once_although_no_write_of_their_state_gets_a_response(etcd: Etcd) -> None:
    client = connect(etcd.url)
    calls = []
    client.cron("0 0 29 2 *", name="report", ttl=600, attempts=1)(lambda: calls.append("report"))
    client.singleton("mailer", ttl=600)(lambda: calls.append("mailer"))

    async def exist() -> bool:
        return len(await client.jobs.list()) == 2

    async def have_ended() -> bool:
        return all(job.last_run for job in await client.jobs.list())

    with losing_answers(puts(b"/state"), 10**6) as lost:
        async with client.lifespan():
            await eventually(exist)
            await client.jobs.trigger("report")
            await eventually(have_ended)
            for name in ("mailer", "report"):
                records = await client.jobs.runs(name)
                assert [(it.outcome, it.attempts) for it in records] == [(RunOutcome.DONE, 1)]
    assert sorted(calls) == ["mailer", "report"]
    assert len(lost) >= 6


async def new_job(client: quorate.AsyncClient) -> JobRepository:
    keys = JobRepository(core_of(client), "job")
    state = keys.new_state(Definition(JobKind.SINGLETON), 1, 0.0)
    await client.put(keys.state, msgspec.json.encode(state))
    return keys


def count_failure(state: JobState) -> int:
    state.failures += 1
    return state.failures


@run
async def test_a_change_to_a_job_is_recognized_after_its_response_was_lost(etcd: Etcd) -> None:
    async with connect(etcd.url) as client:
        keys = await new_job(client)
        with losing_answers(puts(b"/state")) as lost:
            assert await keys.update(count_failure) == 1
        assert lost


@run
async def test_a_change_to_a_job_cannot_arrive_after_it_was_abandoned(etcd: Etcd) -> None:
    async with connect(etcd.url) as client:
        keys = await new_job(client)
        store = core_of(client)
        commit = store.commit
        delayed: list[Any] = []

        async def delay_first(reads: Mapping[bytes, int], *rest: Any, **_: bool) -> bool:
            if not delayed:
                delayed.extend((reads, *rest))
                raise quorate.OutcomeUnknown("it is on its way")
            return await commit(reads, *rest)

        with mock.patch.object(store, "commit", delay_first):
            await keys.update(lambda state: delayed or count_failure(state))
        assert not await commit(*delayed)
        item = await client.get(keys.state)
        assert item is not None
        assert decode_state(item.value).failures == 0


@run
async def test_a_change_that_is_no_longer_needed_ends_without_any_response(etcd: Etcd) -> None:
    async with connect(etcd.url) as client:
        keys = await new_job(client)
        store = core_of(client)
        commit = store.commit
        commits: list[Any] = []

        async def delay_first_and_answer_none(*arguments: Any, **_: bool) -> bool:
            commits.append(arguments)
            assert len(commits) <= 2
            if len(commits) > 1:
                await commit(*arguments)
            raise quorate.OutcomeUnknown("no response")

        with mock.patch.object(store, "commit", delay_first_and_answer_none):
            await keys.update(lambda state: commits or count_failure(state))
        assert not await commit(*commits[0])
