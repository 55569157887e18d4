"""The examples in the docstrings of the public API run as written.

As in `python -m asyncio`, they may use `await`, `async with` and `async for` at the top level. An
example of the service that mentions `client` finds one ready, on an empty store: an AsyncClient if
the example has `await` or `async`, and a Client otherwise. $QUORATE names the same store. An
example of atomic commit finds a `coordinator` of the engines `orders` and `ledger`, each with a
table `entries`; $ORDERS_URL and $LEDGER_URL name the same databases.
"""

import ast
import asyncio
import doctest
import inspect
import re
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from types import CodeType
from typing import Any

import pytest

import quorate
import quorate.sql
from lint_docstrings import public_objects
from support.recipes.bank import Bank, Counter
from support.servers.server import Server

OBJECTS = {
    name: thing for name, thing in public_objects().items() if ">>>" in (thing.__doc__ or "")
}
TIMEOUT_S = 60.0


@pytest.fixture(scope="module")
def endpoints(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """One replica for all examples, because starting a process takes longer than they do."""
    with quorate.LocalCluster(tmp_path_factory.mktemp("examples"), nodes=1, port=0) as cluster:
        yield ",".join(cluster.endpoints)


@pytest.fixture(scope="module")
def databases(postgres_server: Server) -> dict[str, str]:
    """The URLs of two databases, by name."""
    created = {name: postgres_server.create_database() for name in ("orders", "ledger")}
    for database in created.values():
        database.sql("CREATE TABLE entries (amount INT)")
    return {name: database.url("psycopg") for name, database in created.items()}


def uses_databases(name: str) -> bool:
    examples = doctest.DocTestParser().get_examples(OBJECTS[name].__doc__)
    return any("coordinator" in example.source for example in examples)


def ready_coordinator(client: Any, urls: dict[str, str], stack: ExitStack) -> dict[str, object]:
    """A coordinator and its engines, by name. It has no recovery to abort a slow example."""
    from sqlalchemy import NullPool, create_engine

    engines = {name: create_engine(url, poolclass=NullPool) for name, url in urls.items()}
    coordinator = stack.enter_context(quorate.sql.Coordinator(client, engines, recover=False))
    coordinator.install()
    return {"coordinator": coordinator, **engines}


def ready_client(source: str, endpoints: str, runner: asyncio.Runner, stack: ExitStack) -> object:
    """A client of the kind that an example needs, on an empty store."""
    client = stack.enter_context(quorate.Client(endpoints, timeout=TIMEOUT_S))
    for item in client.range():
        client.delete(item.key)
    if not re.search(r"\b(await|async)\b", source):
        return client
    async_client = quorate.AsyncClient(endpoints, timeout=TIMEOUT_S)
    stack.callback(lambda: runner.run(async_client.close()))
    return async_client


@pytest.mark.external(*filter(uses_databases, OBJECTS))
@pytest.mark.parametrize("name", OBJECTS)
def test_an_example_prints_what_it_shows(
    name: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, request: pytest.FixtureRequest
) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.delenv("QUORATE", raising=False)
    classes = {"Bank": Bank, "Counter": Counter}
    test = doctest.DocTestParser().get_doctest(OBJECTS[name].__doc__, classes, name, None, 0)
    source = "".join(example.source for example in test.examples)
    is_of_a_client = getattr(OBJECTS[name], "__module__", "").startswith(
        tuple(
            f"quorate.{part}"
            for part in ("client", "recipes", "store.health", "store.transports", "sql.fence")
        )
    )
    runner = asyncio.Runner()

    def execute(code: CodeType, namespace: dict[str, Any]) -> None:
        result = eval(code, namespace)
        if code.co_flags & inspect.CO_COROUTINE:
            runner.run(result)

    monkeypatch.setattr(doctest, "exec", execute, raising=False)  # doctest cannot await
    report: list[str] = []
    with ExitStack() as stack:
        stack.callback(runner.close)
        if uses_databases(name) or (is_of_a_client and re.search(r"\bclient\b", source)):
            endpoints = request.getfixturevalue("endpoints")
            monkeypatch.setenv("QUORATE", endpoints)
            test.globs["client"] = ready_client(source, endpoints, runner, stack)
        if uses_databases(name):
            urls = request.getfixturevalue("databases")
            for database, url in urls.items():
                monkeypatch.setenv(f"{database.upper()}_URL", url)
            test.globs.update(ready_coordinator(test.globs["client"], urls, stack))
        doctest.DocTestRunner(verbose=False, optionflags=doctest.ELLIPSIS).run(
            test, compileflags=ast.PyCF_ALLOW_TOP_LEVEL_AWAIT, out=report.append
        )
    assert not report, "".join(report)
