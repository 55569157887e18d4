"""Tools for tests of the client on a real etcd."""

import asyncio
import contextlib
import functools
from collections.abc import Callable, Coroutine, Iterator
from typing import Any
from unittest import mock

from quorate import AsyncClient
from quorate.client.async_client import core_of
from quorate.store.etcd.grpc import GrpcError, StatusCode
from quorate.store.etcd.schema import Method
from quorate.store.transports.etcd.member_connection import GrpcConnection, ResponseStream
from support.waiting import HANG_S


def run[**P](test: Callable[P, Coroutine[Any, Any, None]]) -> Callable[P, None]:
    """Run an asynchronous test, which fails if it hangs."""

    @functools.wraps(test)
    def wrapper(*args: P.args, **kwargs: P.kwargs) -> None:
        asyncio.run(asyncio.wait_for(test(*args, **kwargs), 3 * HANG_S))

    return wrapper


def connect(url: str) -> AsyncClient:
    return AsyncClient(url, timeout=HANG_S)


def puts(part: bytes) -> Callable[[Method, Any], bool]:
    """Selects the transactions that put a key which contains `part`."""
    return lambda method, request: (
        method is Method.TXN and any(part in step.request_put.key for step in request.success)
    )


@contextlib.contextmanager
def losing_answers(is_chosen: Callable[[Method, Any], bool], count: int = 1) -> Iterator[list[Any]]:
    """Let etcd carry out the next `count` chosen calls, and break the connection in place of each
    answer. Yields the list of their requests."""
    lost: list[Any] = []
    begin = GrpcConnection.begin

    def faulty_begin(
        self: GrpcConnection, method: Method, request: Any, *args: Any, **kw: Any
    ) -> Any:
        stream = begin(self, method, request, *args, **kw)
        if len(lost) < count and is_chosen(method, request):
            lost.append(request)

            async def receive() -> None:
                with contextlib.suppress(GrpcError):
                    await ResponseStream.receive(stream)
                self.abort("the test has cut the connection")
                raise GrpcError(StatusCode.UNAVAILABLE, "the test has cut the connection")

            stream.receive = receive  # type: ignore[method-assign]
        return stream

    with mock.patch.object(GrpcConnection, "begin", faulty_begin):
        yield lost


@contextlib.contextmanager
def editing_responses(method: Method, edit: Callable[[Any], None]) -> Iterator[None]:
    """Pass each response to calls of `method` to `edit`, before the client sees it."""
    receive = ResponseStream.receive

    async def edited(stream: ResponseStream) -> Any:
        response = await receive(stream)
        if stream.method is method:
            edit(response)
        return response

    with mock.patch.object(ResponseStream, "receive", edited):
        yield


def transport_of(client: AsyncClient) -> Any:
    """The `EtcdTransport` of a client that has made a call."""
    return core_of(client)._transport
