"""A `with` block that stands for an `async with` block ends exactly once, in its own process."""

import asyncio
import contextlib
import gc
import weakref
from collections.abc import Iterator
from unittest import mock

import pytest

from quorate import AsyncClient, LockLost
from quorate._util.fork import ProcessToken
from quorate._util.with_statement import calling_statement, guarded_exit
from quorate.client.blocking.loop_block import LoopBlock
from quorate.client.blocking.loop_thread import LoopThread
from support.interrupts import TimeLimit, interrupt_everywhere

pytestmark = pytest.mark.filterwarnings("ignore:coroutine .* was never awaited")


class Resource:
    """Counts its open blocks, and raises `error` at the end of each."""

    def __init__(self, error: Exception | None = None) -> None:
        self.open_blocks = 0
        self._error = error

    async def __aenter__(self) -> None:
        self.open_blocks += 1

    async def __aexit__(self, *_: object) -> None:
        self.open_blocks -= 1
        if self._error is not None:
            raise self._error


class Block(LoopBlock[None]):
    def __enter__(self) -> None:
        self.enter(calling_statement())

    @guarded_exit
    def __exit__(self, error_class: type[BaseException] | None, *_: object) -> None:
        self.exit(error_class)


@pytest.fixture
def loop() -> Iterator[LoopThread]:
    with contextlib.closing(LoopThread(AsyncClient("127.0.0.1:1"))) as loop:
        loop.start()
        yield loop
    gc.collect()  # or else a later test would get the warnings about interrupted coroutines


def open_blocks(loop: LoopThread, resource: Resource) -> int:
    """Count the open blocks, once the event loop has run what was scheduled."""
    loop.call(asyncio.sleep(0))
    return resource.open_blocks


def test_a_block_ends_once_wherever_it_is_interrupted(loop: LoopThread) -> None:
    def use() -> None:
        with Block(loop, resource):
            pass

    resource = Resource()
    for _ in interrupt_everywhere(use):
        assert open_blocks(loop, resource) == 0


def test_a_block_without_a_statement_ends_although_its_exit_is_interrupted(
    loop: LoopThread, monkeypatch: pytest.MonkeyPatch
) -> None:
    def interrupt(_cleanup: object) -> None:
        raise TimeLimit

    resource = Resource()
    monkeypatch.setattr(loop, "finish", interrupt)
    with pytest.raises(TimeLimit), contextlib.ExitStack() as stack:
        stack.enter_context(Block(loop, resource))
    assert open_blocks(loop, resource) == 0


def test_the_error_of_a_block_takes_precedence_over_that_of_its_exit(loop: LoopThread) -> None:
    resource = Resource(LockLost("it is gone"))
    with pytest.raises(LockLost), Block(loop, resource):
        pass
    with pytest.raises(ZeroDivisionError), Block(loop, resource):
        raise ZeroDivisionError
    assert open_blocks(loop, resource) == 0


def test_a_block_that_has_ended_leaves_no_finalizer_to_its_thread(loop: LoopThread) -> None:
    resource = Resource()
    block, reference = Block(loop, resource), weakref.ref(resource)
    with block:
        del resource
    assert reference() is None


def test_a_forked_child_leaves_a_block_to_its_parent(loop: LoopThread) -> None:
    resource = Resource()
    with (block := Block(loop, resource)):
        with mock.patch.object(ProcessToken, "is_current", property(lambda _: False)):
            list(interrupt_everywhere(lambda: block.exit(None)))
        assert open_blocks(loop, resource) == 1
    assert resource.open_blocks == 0
