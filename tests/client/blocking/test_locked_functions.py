"""A lock decorates any function, unless that function's own body would run after the release."""

import asyncio
import contextlib
import functools

import pytest

from quorate import AsyncClient, Client, UsageError, fence_file
from quorate.client.blocking.client import loop_of
from support.client.helpers import Held


@pytest.fixture(scope="module")
def client(tmp_path_factory):
    with Client(tmp_path_factory.mktemp("locked") / "store", timeout=30) as client:
        yield client


def lines():
    yield "line"


async def chunks():
    yield "chunk"


async def fetch():
    return "page"


def logged(function):
    @functools.wraps(function)
    def wrapper():
        return function()

    return wrapper


def anonymous(function):
    return lambda *arguments: function(*arguments)


class Report:
    def __call__(self):
        yield


def test_a_locked_function_may_return_what_runs_later(client, tmp_path):
    def local():
        yield "line"

    @contextlib.contextmanager
    def opened():
        yield "file"

    for decorator in client.lock("invoices"), fence_file(tmp_path / "report", Held(1)):
        assert list(decorator(logged(lambda: lines()))()) == ["line"]
        assert list(decorator(lambda: local())()) == ["line"]
        assert asyncio.run(decorator(lambda: fetch())()) == "page"
        with decorator(lambda: opened())() as file:
            assert file == "file"


def test_a_locked_coroutine_may_return_a_stream(client):
    async def main():
        async with AsyncClient(loop_of(client)._client._core.location(), timeout=30) as other:

            @other.lock("invoices")
            async def view():
                return chunks()

            return [chunk async for chunk in await view()]

    assert asyncio.run(main()) == ["chunk"]


def test_a_fenced_file_rejects_a_body_that_would_run_later(tmp_path):
    with pytest.raises(UsageError, match="inside `fence_file`"):
        fence_file(tmp_path / "report", Held(1))(lines)()


def plain(function):
    return lambda: function()


@pytest.mark.parametrize(
    "function",
    [
        logged(lines),
        logged(logged(chunks)),
        anonymous(lines),
        anonymous(functools.partial(anonymous(fetch))),
        plain(fetch),
        contextlib.contextmanager(lines),
        contextlib.asynccontextmanager(chunks),
        Report(),
        anonymous(Report().__call__),
    ],
)
def test_a_decorator_does_not_hide_that_the_body_would_run_later(client, function):
    with pytest.raises(UsageError, match="lock"):
        client.lock("invoices")(function)()
