"""How long the channel waits for the response to a call, and when it keeps its member."""

import asyncio
import math
from typing import Any
from unittest import mock

import pytest

import quorate
from quorate.store.etcd.errors import EtcdError
from quorate.store.etcd.schema import Method
from quorate.store.transports.etcd import transport
from quorate.store.transports.etcd.call_attempts import ATTEMPTS_MAX
from quorate.store.transports.etcd.channel import Channel
from support.recipes.bank import Bank
from support.recipes.simulated_stores import standing_in_for_etcd
from support.simulator import World, simulate, start_service
from support.store.transports.etcd.tools import transport_of
from support.system.simulated import ETCD_PORT, NAMES, reserving_nothing

URL = "etcd://" + ",".join(f"{name}:{ETCD_PORT}" for name in NAMES)


def channel_of(client: quorate.AsyncClient) -> Channel:
    return transport_of(client)._keys.channel


def silence_connection(world: World, client: quorate.AsyncClient) -> None:
    member = channel_of(client).connection.endpoint.partition(":")[0]
    world.link("scenario", member).drop_connections()


class SlowMember:
    """Stands between a client and its member, and delays or loses the reads.

    Attributes:
        delays_s: The delays of the next reads. The last one applies to all further reads.
        sent: The number of reads so far, without the client's probes.
        most_open: The highest number of those that were open together.
    """

    def __init__(self, client: quorate.AsyncClient, *delays_s: float) -> None:
        self.delays_s = list(delays_s)
        self.sent = self.open = self.most_open = 0
        channel = channel_of(client)
        self._exchange, channel._exchange = channel._exchange, self._delay

    async def _delay(self, connection: Any, method: Method, request: Any, *options: bool) -> Any:
        if method is Method.RANGE and request.key != b"health":
            self.sent += 1
            self.open += 1
            self.most_open = max(self.most_open, self.open)
            try:
                await asyncio.sleep(self.delays_s.pop(0) if self.delays_s[1:] else self.delays_s[0])
            finally:
                self.open -= 1
        return await self._exchange(connection, method, request, *options)


LOST = math.inf
ONE_MEMBER = f"etcd://n1:{ETCD_PORT}"


@simulate(seeds=1)
async def test_a_slow_read_succeeds_within_its_timeout(world: World) -> None:
    """Each read takes 4.5 s of the timeout of 5 s. It is resent after 1 s and 3 s, and the first
    attempt responds. Once two reads have shown how slow the member is, nothing is resent."""
    start_service(world, ["n1"], etcd=True)
    async with quorate.AsyncClient(ONE_MEMBER) as client:
        await client.put("key", "value")
        member = SlowMember(client, 4.5)
        counts = []
        for _ in range(3):
            assert await client.get("key")
            counts.append(member.sent - sum(counts))
        assert counts == [3, 3, 1]
        assert member.open == 0


@pytest.mark.parametrize(
    ("delays_s", "takes_s"),
    [([40, LOST], 40), ([LOST] * 5 + [0], 31)],
    ids=["the first is slow", "all but the last are lost"],
)
@simulate(seeds=1)
async def test_a_call_keeps_its_oldest_and_newest_attempts_open(
    world: World, delays_s: list[float], takes_s: float
) -> None:
    """Attempts start after 0, 1, 3, 7, 15 and 31 s, which is two more than may be open."""
    start_service(world, ["n1"], etcd=True)
    async with quorate.AsyncClient(ONE_MEMBER) as client:
        await client.put("key", "value")
        member, began_at = SlowMember(client, *delays_s), world.now
        assert await client.get("key", timeout=60)
        assert takes_s <= world.now - began_at < takes_s + 1
        assert (member.sent, member.most_open) == (6, ATTEMPTS_MAX)


@pytest.mark.parametrize(
    "delays_s", [[6], [LOST] * 5 + [0]], ids=["slow reads", "reads are lost for 9 s"]
)
@simulate(seeds=1)
async def test_a_renewal_has_the_time_that_its_lease_has_left(
    world: World, delays_s: list[float]
) -> None:
    """With a TTL of 20 s, a renewal has 11.3 s, although the client's timeout is 5 s. If its read
    is lost, the sixth attempt starts after 9 s. If the delays kept doubling, it would be 31 s."""
    start_service(world, ["n1"], etcd=True)
    with standing_in_for_etcd():
        async with quorate.AsyncClient(ONE_MEMBER) as client, client.lock("a", ttl=20) as lock:
            await asyncio.sleep(2)
            member = SlowMember(client, *delays_s)
            await asyncio.sleep(40)
            assert lock.held
            member.delays_s = [0]


@simulate(seeds=1)
async def test_a_fast_keep_alive_does_not_hide_that_reads_are_slow(world: World) -> None:
    """A renewal is a keep-alive, which is fast, and a read of 4.5 s. The first two reads are sent
    three times each. If the keep-alives counted as round trips, so would the third be."""
    start_service(world, ["n1"], etcd=True)
    async with quorate.AsyncClient(ONE_MEMBER) as client:
        await (lease := client.lease(60)).grant()
        member = SlowMember(client, 4.5)
        for _ in range(3):
            await lease.keep_alive()
        assert member.sent == 3 + 3 + 1


@pytest.mark.parametrize(
    ("error", "is_kept"), [(EtcdError.APPLY_IS_BEHIND, True), (EtcdError.TIMED_OUT, False)]
)
@simulate(seeds=1)
async def test_a_member_that_is_behind_with_applying_is_kept(
    world: World, error: EtcdError, is_kept: bool
) -> None:
    """Both errors begin with "request timed out". Only the plain one suggests a lost leader."""
    start_service(world, ["n1"], etcd=True)
    async with quorate.AsyncClient(ONE_MEMBER) as client:
        await client.put("key", "value")
        channel = channel_of(client)
        connection, exchange, errors = channel.connection, channel._exchange, [error.error()]

        async def fail_once(*arguments: Any) -> Any:
            if errors:
                raise errors.pop()
            return await exchange(*arguments)

        with mock.patch.object(channel, "_exchange", fail_once):
            assert await client.get("key")
        assert (channel.connection is connection) == is_kept


@pytest.mark.parametrize(("timeout_s", "earliest_s", "latest_s"), [(8, 8, 8.1), (60, 15, 20)])
@simulate(seeds=1)
async def test_a_write_to_a_silent_member_waits_while_other_calls_move_on(
    world: World, timeout_s: float, earliest_s: float, latest_s: float
) -> None:
    """The write cannot be resent, and a member that is only slow would still respond. So the write
    waits for its timeout, or for 15 s after the client has found another member."""
    start_service(world, etcd=True)
    with reserving_nothing():
        async with quorate.AsyncClient(URL, timeout=timeout_s) as client:
            await client.put("key", "first")
            member = channel_of(client).connection.endpoint.partition(":")[0]
            world.host(member).pause()
            began_at = world.now
            write = asyncio.ensure_future(client.put("key", "second"))
            await client.get("key")
            assert not write.done()
            with pytest.raises(quorate.OutcomeUnknown):
                await write
            assert earliest_s - 0.01 < world.now - began_at < latest_s


@simulate(seeds=1)
async def test_a_member_that_responds_again_keeps_its_connection(world: World) -> None:
    """The member is paused for 3 s, so the client suspects it, but can reach no other. Once that
    member has responded, the search must end, and must not explain any later timeout."""
    start_service(world, etcd=True)
    with reserving_nothing():
        async with quorate.AsyncClient(URL) as client:
            await client.put("key", "first")
            channel = channel_of(client)
            connection = channel.connection
            member = connection.endpoint.partition(":")[0]
            world.partition(["scenario"], set(NAMES) - {member})
            world.host(member).pause()
            write = asyncio.ensure_future(client.put("key", "second", timeout=10))
            await asyncio.sleep(3)
            assert "etcd at" in channel.timeout_message
            assert transport_of(client).is_suspected

            world.host(member).resume()
            await write
            world.heal()
            await asyncio.sleep(10)
            assert channel.connection is connection
            assert transport_of(client).is_connected
            assert not transport_of(client).is_suspected
            assert "etcd at" not in channel.timeout_message


@pytest.mark.parametrize(
    ("has_written", "earliest_s", "latest_s"), [(True, 0.9, 1.4), (False, 1.5, 2.3)]
)
@simulate(seeds=1)
async def test_a_watch_leaves_a_silent_member_sooner_just_after_a_write(
    world: World, has_written: bool, earliest_s: float, latest_s: float
) -> None:
    """A call of an object waits for the watch to deliver its own write, so the member is probed
    after 0.25 s of silence, and otherwise after 1 s. The probe then gets 0.75 s."""
    start_service(world, etcd=True)
    with reserving_nothing():
        async with quorate.AsyncClient(URL) as client, client.watch("key") as changes:
            await anext(changes)
            await asyncio.sleep(5)
            await (client.put("key", "value") if has_written else client.get("key"))
            channel, began_at = channel_of(client), world.now
            connection = channel.connection
            silence_connection(world, client)
            while channel.connection is connection:
                await asyncio.sleep(0.01)
            assert earliest_s < world.now - began_at < latest_s
            assert channel.connection.endpoint != connection.endpoint


@simulate(seeds=1)
async def test_a_long_download_is_neither_repeated_nor_taken_for_silence(world: World) -> None:
    """100 kB take 12.5 s, and an attempt without any response would get about 1 s."""
    start_service(world, etcd=True)
    with reserving_nothing():
        async with quorate.AsyncClient(URL) as client:
            await client.put("key", bytes(100_000))
            connection = channel_of(client).connection
            for name in NAMES:
                world.link("scenario", name).delay(0.005, 0.005, bytes_per_s=8_000)
            assert await client.get("key", timeout=14)
            assert channel_of(client).connection is connection


@simulate(seeds=1)
async def test_a_client_that_closes_during_a_search_leaves_no_task(world: World) -> None:
    """No member is reachable, so all attempts to connect are still waiting after 1 s."""
    start_service(world, etcd=True)
    world.partition(["scenario"], NAMES)
    tasks_before = asyncio.all_tasks()
    async with quorate.AsyncClient(URL) as client:
        with pytest.raises(quorate.Unavailable, match="etcd at"):
            await client.get("key", timeout=1)
    assert asyncio.all_tasks() == tasks_before


@simulate(seeds=1)
async def test_only_renewals_and_revocations_pass_the_limit_on_calls(world: World) -> None:
    """The limit is 2, and two writes wait for a silent member for 15 s. A third write is never
    sent, and its timeout frees no place for a retry. The lease must outlive its 5 s on the next
    member, and then be revoked. Once the two writes have failed, their places are free, and a read
    that has waited gets one."""
    start_service(world, etcd=True)
    with reserving_nothing(), mock.patch.object(transport, "CALLS_MAX", 2):
        async with quorate.AsyncClient(URL, timeout=30) as client:
            await (lease := client.lease(5)).grant()
            silence_connection(world, client)
            writes = [asyncio.ensure_future(client.put("key", "value")) for _ in range(2)]
            await asyncio.sleep(0.1)
            for timeout_s in 0.1, 2:
                with pytest.raises(quorate.Unavailable):
                    await client.put("third", "value", timeout=timeout_s)
            for _ in range(6):
                await lease.keep_alive()
                await asyncio.sleep(1)
            assert await lease.revoke()
            assert not any(write.done() for write in writes)
            assert await client.get("third") is None
            errors = await asyncio.gather(*writes, return_exceptions=True)
            assert set(map(type, errors)) == {quorate.OutcomeUnknown}


@simulate(seeds=1)
async def test_writes_to_a_silent_member_block_no_other_call(world: World) -> None:
    """Ten writes wait for 5 s. Three reads need only the 1 s in which the client moves on."""
    start_service(world, etcd=True)
    async with quorate.AsyncClient(URL) as client:
        await client.put("key", "value")
        silence_connection(world, client)
        writes = [asyncio.ensure_future(client.put("key", "value")) for _ in range(10)]
        began_at = world.now
        for _ in range(3):
            await client.get("key")
        assert world.now - began_at < 2
        await asyncio.gather(*writes, return_exceptions=True)


@simulate(seeds=1)
async def test_a_distant_idle_etcd_is_not_throttled(world: World) -> None:
    """A round trip takes 0.1 s. A write with a TTL takes four, which is no sign of load. With 15
    such writes per second, each read still takes one round trip."""
    start_service(world, ["n1"], etcd=True)
    world.link("scenario", "n1").delay(0.049, 0.05)
    async with quorate.AsyncClient(f"etcd://n1:{ETCD_PORT}") as client:
        await client.put("key", "value")
        async with asyncio.TaskGroup() as calls:
            for number in range(75):
                calls.create_task(client.put(f"session{number % 10}", "value", ttl=60))
                read = calls.create_task(client.get("key", timeout=0.15))
                await asyncio.sleep(1 / 15)
        assert read.result()


@simulate(seeds=1)
async def test_a_suspected_member_gets_no_new_write(world: World) -> None:
    """The network has been silent for 3 s, which the object's watch has revealed. Each kind of
    write then has a certain outcome, and has had no effect when the network is back."""
    start_service(world, ["n1"], etcd=True)
    with standing_in_for_etcd():
        async with (
            quorate.AsyncClient(f"etcd://n1:{ETCD_PORT}", timeout=2) as client,
            client.replicated("bank", Bank) as bank,
        ):
            await bank.call(Bank.deposit, "ada", 1)
            await (lease := client.lease(60)).grant()
            world.host("scenario").isolate()
            await asyncio.sleep(3)
            for call in bank.call(Bank.deposit, "ada", 1), client.put("key", ""), lease.revoke():
                with pytest.raises(quorate.Unavailable):
                    await call
            world.heal()
            await asyncio.sleep(5)
            assert await bank.read(Bank.balance, "ada") == 1
            assert await lease.revoke()
