"""The blocking client and its objects offer what the asyncio ones do."""

import inspect
import re
import threading
from collections.abc import AsyncIterator
from pathlib import Path
from typing import Any

import pytest
import trio

import generate_blocking
import quorate
from support.paths import TESTS
from support.waiting import HANG_S

DIFFERENCES = {
    # Only a thread can run jobs in the background.
    "Client": {"start"},
    # `asyncio.timeout` takes the place of `poll`. The rest are the methods of a generator.
    "ChangeStream": {"poll", "close", "aclose", "asend", "athrow"},
    "Group": set(),
    "Jobs": set(),
    "Lease": set(),
    "Lock": set(),
    "LockChanges": {"poll", "close", "aclose"},
    "Transaction": set(),
    "Users": set(),
}


def interface(cls: type) -> dict[str, Any]:
    """The public names of a class, with the parameters and defaults of its methods."""
    return {
        name: [
            (it.name, it.kind, it.default) for it in inspect.signature(member).parameters.values()
        ]
        if callable(member)
        else None
        for name, member in inspect.getmembers(cls)
        if not name.startswith("_")
    }


@pytest.mark.parametrize("name", DIFFERENCES)
def test_both_kinds_have_the_same_interface(name: str) -> None:
    blocking = interface(getattr(quorate, name))
    other = interface(getattr(quorate, f"Async{name}"))
    assert blocking.keys() ^ other.keys() == DIFFERENCES[name]
    is_context_manager = hasattr(getattr(quorate, name), "__enter__")
    assert hasattr(getattr(quorate, f"Async{name}"), "__aenter__") == is_context_manager
    for shared in blocking.keys() & other.keys():
        assert blocking[shared] == other[shared], shared


@pytest.mark.external
@pytest.mark.parametrize("file", generate_blocking.FILES, ids=lambda file: file.name)
def test_the_generated_methods_are_up_to_date(file: Path) -> None:
    assert file.read_text() == generate_blocking.generate(file), "run `make fmt`"


@pytest.mark.external
def test_a_new_asyncio_method_needs_no_other_change(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    blocking = generate_blocking.FOLDER / "blocking/users.py"
    twin = tmp_path / "async_users.py"
    method = '''
    async def total(self, *names: str, unit: Decimal) -> Decimal:
        """>>> (await users.total()).real"""

    async def _directory'''
    text = generate_blocking.FILES[blocking].read_text()
    twin.write_text(
        "from decimal import Decimal\n" + text.replace("\n    async def _directory", method)
    )
    monkeypatch.setitem(generate_blocking.FILES, blocking, twin)
    generated = generate_blocking.generate(blocking)
    assert "from decimal import Decimal\n" in generated
    assert generated.splitlines()[-3:] == [
        "    def total(self, *names: str, unit: Decimal) -> Decimal:",
        '        """>>> users.total().real"""',
        "        return self._loop.write(self._async.total(*names, unit=unit))",
    ]


def test_a_custom_body_must_use_a_new_parameter(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The asyncio method gets `timeout`, which the blocking one would accept and then ignore."""
    method = '''
    def total(self, unit: str) -> int:
        """Return the total."""
'''
    body = f"{generate_blocking.CUSTOM} a reason.\n        return self._async.total(unit)\n"
    blocking, twin = tmp_path / "blocking.py", tmp_path / "twin.py"
    blocking.write_text(f"class Users:\n{generate_blocking.MARKER}{method}{body}")
    twin.write_text("class AsyncUsers:" + method.replace("str", "str, *, timeout: float = 1"))
    monkeypatch.setitem(generate_blocking.FILES, blocking, twin)
    with pytest.raises(SystemExit, match=r"Users\.total .* timeout;"):
        generate_blocking.generate(blocking)


def test_both_clients_are_created_alike() -> None:
    assert inspect.signature(quorate.Client) == inspect.signature(quorate.AsyncClient)


def test_the_blocking_client_works_in_a_thread_of_trio(tmp_path: Path) -> None:
    with quorate.Client(tmp_path) as client:

        @client.lock("invoices")
        def is_locked() -> bool:
            return client.lock("invoices").locked()

        assert trio.run(trio.to_thread.run_sync, is_locked)


def test_the_asyncio_client_says_what_to_do_under_trio() -> None:
    client = quorate.AsyncClient("127.0.0.1:1")
    changes: AsyncIterator[object] = client.watch()
    for call in (
        client.__aenter__,
        client.run,
        client.jobs.list,
        client.locks,
        client.lease(10).grant,
        client.lock("invoices").acquire,
        client.join_group("web", "").__aenter__,
        client.lifespan().__aenter__,
        changes.__anext__,
        lambda: client.put("a", "1"),
        lambda: client.mirror("config/", dict[str, str]),
    ):
        with pytest.raises(quorate.UsageError, match=r"trio\.to_thread"):
            trio.run(call)


def test_the_recipe_for_trio_releases_its_lock(folder: Path) -> None:
    """The holder starts unrelated work in trio's threads, and is then cancelled."""
    guide = (TESTS.parent / "docs/reference/locks.md").read_text()
    recipe: dict[str, Any] = {"trio": trio}
    exec(re.findall(r"(?s)async def with_lock.*?\n\n\n", guide)[0], recipe)

    async def work(nursery: trio.Nursery) -> None:
        nursery.start_soon(trio.to_thread.run_sync, done.wait)
        seen.append(await trio.to_thread.run_sync(lock.locked))
        nursery.cancel_scope.cancel()
        await trio.sleep_forever()

    async def main() -> None:
        async with trio.open_nursery() as nursery:
            try:
                await recipe["with_lock"](lock, work, nursery)
            finally:
                done.set()

    done, seen = threading.Event(), list[bool]()
    with quorate.Client(folder, timeout=HANG_S) as client:
        lock = client.lock("report")
        trio.run(main)
        assert [*seen, lock.locked()] == [True, False]
