"""Connections between simulated hosts, and what links do to them."""

import asyncio
import errno
import itertools
import socket
from typing import Any

import pytest

from quorate.errors import UsageError
from support.host_programs import PORT, ask, echo, run
from support.simulator import World
from support.simulator.event_queue import EventQueue
from support.simulator.host_os import Machine
from support.simulator.network import Network
from support.simulator.sockets import Socket


async def connected(world: World) -> tuple[asyncio.StreamReader, asyncio.StreamWriter]:
    """Connect the scenario to an echo server on host a."""
    world.host("a").run(echo)
    await asyncio.sleep(0.1)
    return await asyncio.open_connection("a", PORT)


async def say(pair: tuple[asyncio.StreamReader, asyncio.StreamWriter], text: bytes) -> bytes:
    pair[1].write(text + b"\n")
    return await pair[0].readline()


def test_hosts_reach_each_other_by_name() -> None:
    async def scenario(world: World) -> Any:
        world.host("a").run(echo)
        await asyncio.sleep(0.1)
        answers = await asyncio.gather(*(world.host(name).run(ask, "a", 3) for name in "bcd"))
        with pytest.raises(ConnectionRefusedError):
            await asyncio.open_connection("b", PORT)
        with pytest.raises(socket.gaierror):
            await asyncio.open_connection("nobody", PORT)
        [(*_, address)] = await asyncio.to_thread(socket.getaddrinfo, "b", PORT)
        assert address == (socket.gethostbyname("b"), PORT)
        return answers

    assert run(scenario) == [[b"LINE 0\n", b"LINE 1\n", b"LINE 2\n"]] * 3


@pytest.mark.external  # needs /etc/services, which a minimal Debian lacks
def test_a_port_may_be_given_as_text() -> None:
    async def scenario(world: World) -> bytes:
        async def greet(_: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
            writer.write(b"hello")
            writer.close()

        async def serve() -> None:
            await (await asyncio.start_server(greet, None, "80")).serve_forever()

        world.host("server").run(serve)
        await asyncio.sleep(1)
        with pytest.raises(socket.gaierror, match="'eighty'"):
            await asyncio.open_connection("server", "eighty")
        reader, writer = await asyncio.open_connection("server", "http")
        answer = await reader.read()
        writer.close()
        return answer

    assert run(scenario) == b"hello"


def test_an_end_of_stream_that_arrives_with_data_is_noticed() -> None:
    async def scenario(world: World) -> bytes:
        async def answer(_: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
            writer.write(b"all")
            writer.close()

        async def serve() -> None:
            await (await asyncio.start_server(answer, port=PORT)).serve_forever()

        world.host("a").run(serve)
        await asyncio.sleep(0.1)
        reader, _ = await asyncio.open_connection("a", PORT)
        return await asyncio.wait_for(reader.read(), 10)

    assert [run(scenario, seed) for seed in range(10)] == [b"all"] * 10


def test_a_socket_can_be_read_into_part_of_a_buffer() -> None:
    async def scenario(world: World) -> bytearray:
        _, writer = await connected(world)
        writer.transport.pause_reading()  # type: ignore[attr-defined]
        writer.write(b"line\n")
        await asyncio.sleep(1)
        buffer = bytearray(4)
        assert writer.get_extra_info("socket")._sock.recv_into(buffer, 2) == 2
        return buffer

    assert run(scenario) == b"LI\0\0"


def test_a_cut_link_is_silent_and_continues_later() -> None:
    async def scenario(world: World) -> float:
        pair = await connected(world)
        world.link("a", "scenario").partition()
        answer = asyncio.create_task(say(pair, b"late"))
        await asyncio.sleep(60)
        assert not answer.done()
        world.link("a", "scenario").heal()
        assert await answer == b"LATE\n"
        return world.now

    assert 60 < run(scenario) < 125  # when TCP retries


def test_a_link_cut_one_way_still_carries_the_other() -> None:
    async def scenario(world: World) -> None:
        heard = asyncio.Event()

        async def listen() -> None:
            async def handle(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
                assert await reader.readline() == b"there\n"
                heard.set()
                writer.write(b"back\n")
                await asyncio.sleep(100)

            await (await asyncio.start_server(handle, port=PORT)).serve_forever()

        world.host("a").run(listen)
        await asyncio.sleep(0.1)
        reader, writer = await asyncio.open_connection("a", PORT)
        world.link("a", "scenario").partition(one_way=True)
        writer.write(b"there\n")
        with pytest.raises(TimeoutError):
            await asyncio.wait_for(reader.readline(), 30)
        assert heard.is_set()

    run(scenario)


@pytest.mark.parametrize("fault", ["forget", "lose_power"])
def test_a_connection_may_be_lost_silently(fault: str) -> None:
    async def scenario(world: World) -> float:
        pair = await connected(world)
        option = pair[1].get_extra_info("socket").setsockopt
        option(socket.IPPROTO_TCP, socket.TCP_USER_TIMEOUT, 10_000)
        if fault == "forget":
            world.link("a", "scenario").drop_connections()
        else:
            world.host("a").lose_power()
        await asyncio.sleep(100)
        assert not pair[0].at_eof()
        began = world.now
        with pytest.raises(TimeoutError) as error:
            await say(pair, b"anybody?")
        assert error.value.errno == errno.ETIMEDOUT
        return world.now - began

    assert run(scenario) == pytest.approx(10, abs=0.1)


def test_a_host_that_lost_power_with_unsent_data_resets_old_connections() -> None:
    async def scenario(world: World) -> float:
        pair = await connected(world)
        world.link("a", "scenario").partition(one_way=True)
        pair[1].write(b"its answer waits\n")
        await asyncio.sleep(1)
        world.host("a").lose_power()
        world.heal()
        world.host("a").restart()
        began = world.now
        with pytest.raises(ConnectionResetError):
            await say(pair, b"anybody?")
        return world.now - began

    assert run(scenario) < 5


def test_keepalive_finds_a_dead_connection() -> None:
    async def scenario(world: World) -> float:
        pair = await connected(world)
        option = pair[1].get_extra_info("socket").setsockopt
        option(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
        for name, value in ((socket.TCP_KEEPIDLE, 5), (socket.TCP_KEEPINTVL, 1)):
            option(socket.IPPROTO_TCP, name, value)
        option(socket.IPPROTO_TCP, socket.TCP_KEEPCNT, 3)
        began = world.now
        world.link("a", "scenario").drop_connections()
        with pytest.raises(TimeoutError):
            await pair[0].readline()
        return world.now - began

    assert run(scenario) == pytest.approx(8, abs=0.1)


def test_the_kernel_closes_the_connections_of_a_killed_process() -> None:
    async def scenario(world: World) -> None:
        pair = await connected(world)
        world.host("a").crash()
        assert await pair[0].readline() == b""
        with pytest.raises(ConnectionRefusedError):
            await asyncio.open_connection("a", PORT)
        world.host("a").restart()
        await asyncio.sleep(0.1)
        assert await say(await asyncio.open_connection("a", PORT), b"again") == b"AGAIN\n"

    run(scenario)


def test_a_host_that_lost_power_rejects_old_connections_when_it_returns() -> None:
    async def scenario(world: World) -> None:
        pair = await connected(world)
        world.host("a").lose_power()
        pair[1].write(b"hello?\n")
        await asyncio.sleep(3)
        world.host("a").restart()
        with pytest.raises(ConnectionResetError):
            await pair[0].readline()

    run(scenario)


def test_both_ends_notice_a_reset() -> None:
    async def scenario(world: World) -> None:
        pair = await connected(world)
        world.link("a", "scenario").reset_connections()
        with pytest.raises(ConnectionResetError):
            await pair[0].readline()

    run(scenario)


def test_a_paused_host_accepts_and_buffers_until_its_buffers_are_full() -> None:
    async def scenario(world: World) -> int:
        await connected(world)
        world.host("a").pause()
        reader, writer = await asyncio.open_connection("a", PORT)
        sent = 0

        async def fill() -> None:
            nonlocal sent
            while True:
                writer.write(b"x" * 1023 + b"\n")
                sent += 1
                await writer.drain()

        with pytest.raises(TimeoutError):
            await asyncio.wait_for(fill(), 30)
        world.host("a").resume()
        for _ in range(sent):
            assert len(await reader.readline()) == 1024
        return sent

    assert 100 < run(scenario) < 1000


def test_a_process_cannot_open_more_files_than_its_limit() -> None:
    async def scenario(world: World) -> None:
        host = world.host("b")
        host.files_max = 3
        world.host("a").run(echo)
        await asyncio.sleep(0.1)

        async def dial() -> int:
            writers = [(await asyncio.open_connection("a", PORT))[1] for _ in range(3)]
            with pytest.raises(OSError, match="Too many open files"):
                await asyncio.open_connection("a", PORT)
            return len(writers)

        assert await host.run(dial) == 3

    run(scenario)


def test_a_server_can_be_closed_while_it_waits_for_a_free_descriptor() -> None:
    async def scenario(world: World) -> bool:
        host = world.host("a")

        async def serve() -> bool:
            server = await asyncio.start_server(print, port=PORT)
            host.files_max = host.files_open
            await asyncio.sleep(0.5)
            server.close()
            await asyncio.sleep(2)  # asyncio tries to accept again after one second
            return server.is_serving()

        serving = host.run(serve)
        await asyncio.sleep(0.1)
        _, writer = await asyncio.open_connection("a", PORT)
        writer.close()
        return await serving

    assert run(scenario) is False


def test_a_process_without_memory_loses_its_connections() -> None:
    async def scenario(world: World) -> list[bytes]:
        world.host("server").run(echo)
        await asyncio.sleep(1)
        client = world.host("client")
        client.out_of_memory = True
        with pytest.raises(MemoryError):
            await client.run(ask, "server", 1)
        client.out_of_memory = False
        return await client.run(ask, "server", 1)

    assert run(scenario) == [b"LINE 0\n"]


def test_an_idle_connection_does_not_notice_a_cut_that_is_over() -> None:
    async def scenario(world: World) -> float:
        pair = await connected(world)
        assert await say(pair, b"before") == b"BEFORE\n"
        world.link("a", "scenario").partition()
        await asyncio.sleep(60)
        world.link("a", "scenario").heal()
        began = world.now
        assert await say(pair, b"after") == b"AFTER\n"
        return world.now - began

    assert run(scenario) < 0.1


def test_a_reset_is_noticed_after_everything_was_sent() -> None:
    async def scenario(world: World) -> None:
        reader, writer = await connected(world)
        world.host("a").pause()
        writer.write_eof()
        await asyncio.sleep(1)
        world.link("a", "scenario").reset_connections()
        with pytest.raises(ConnectionResetError):
            await asyncio.wait_for(reader.read(), 10)

    run(scenario)


def test_a_server_on_localhost_cannot_be_reached_from_other_hosts() -> None:
    async def scenario(world: World) -> bytes:
        async def answer(_: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
            writer.write(b"here")
            writer.close()

        async def program() -> bytes:
            await asyncio.start_server(answer, "localhost", PORT)
            await asyncio.sleep(1)
            reader, _ = await asyncio.open_connection("localhost", PORT)
            return await reader.read()

        ended = world.host("a").run(program)
        await asyncio.sleep(0.5)
        with pytest.raises(ConnectionRefusedError):
            await asyncio.open_connection("a", PORT)
        return await ended

    assert run(scenario) == b"here"


def test_an_isolated_host_cannot_be_reached_from_new_hosts() -> None:
    async def scenario(world: World) -> list[bytes]:
        world.host("a").run(echo)
        await asyncio.sleep(0.1)
        world.host("a").isolate()
        with pytest.raises(TimeoutError):
            await asyncio.wait_for(world.host("new").run(ask, "a", 1), 10)
        world.host("a").heal()
        return await world.host("new").run(ask, "a", 1)

    assert run(scenario) == [b"LINE 0\n"]


def test_random_faults_do_not_affect_links_of_a_host_to_itself() -> None:
    async def scenario(world: World) -> set[str]:
        world.random_faults(["a"], 1000)
        return {fault.kind for fault in world.faults}

    kinds = run(scenario)
    assert "pause" in kinds
    assert not [kind for kind in kinds if "link" in kind]


def test_the_end_of_a_connection_takes_as_long_as_the_link() -> None:
    async def scenario(world: World) -> float:
        reader, _ = await connected(world)
        world.link("a", "scenario").delay(5, 5)
        await asyncio.sleep(60)
        began = world.now
        world.host("a").crash()
        assert await reader.read() == b""
        return world.now - began

    assert run(scenario) == pytest.approx(5, abs=0.01)


def test_a_narrow_link_delivers_a_long_send_in_segments() -> None:
    """80 kB take 10 s at 64 kbit/s, and a segment of 1,460 bytes arrives every 0.18 s."""

    async def scenario(world: World) -> list[float]:
        reader, writer = await connected(world)
        world.link("a", "scenario").delay(0, 0, bytes_per_s=8000)
        times, size = [world.now], 0
        writer.write((bytes(999) + b"\n") * 80)
        while size < 80_000:
            size += len(await reader.read(80_000))
            times.append(world.now)
        return [after - before for before, after in itertools.pairwise(times)]

    gaps = run(scenario)
    assert sum(gaps) == pytest.approx(10, abs=0.5)
    assert max(gaps) < 0.4


def test_ports_are_reused_but_not_while_a_socket_listens() -> None:
    queue = EventQueue(0)
    machine = Machine(queue, "a", 1)
    network = Network(queue)
    network.add(machine)
    with Socket(machine, network) as server:
        server.bind(("", 0))
        server.listen()
        ports = {machine.next_port() for _ in range(40_000)}
        assert server.getsockname()[1] not in ports
    assert max(ports) < 65_536


def test_starting_another_event_loop_says_what_to_use_instead() -> None:
    async def scenario(world: World) -> None:
        async def program() -> None:
            socket.socket(fileno=0)  # as a new event loop does, and therefore a blocking client

        await world.host("a").run(program)

    with pytest.raises(UsageError, match=r"quorate\.AsyncClient"):
        run(scenario)


def test_a_server_cannot_have_the_address_of_another_host() -> None:
    async def scenario(world: World) -> None:
        world.partition(["a"], ["b"])  # this creates both hosts
        await world.host("a").run(asyncio.start_server, print, "b", 80)

    with pytest.raises(OSError, match=r"assign requested address|could not bind"):
        run(scenario)


def test_names_are_unknown_while_the_name_servers_are_down() -> None:
    """A lookup fails after 10 s, as with glibc's defaults. An IP address needs no lookup."""

    async def scenario(world: World) -> None:
        await connected(world)
        world.set_name_servers(are_up=False)
        began = world.now
        with pytest.raises(socket.gaierror):
            await asyncio.open_connection("a", PORT)
        assert world.now - began == pytest.approx(10, abs=0.01)
        pair = await asyncio.open_connection(socket.gethostbyname("a"), PORT)
        assert await say(pair, b"hello") == b"HELLO\n"

    run(scenario)
