"""Copies of system functions are found without searching every library for each seed."""

from __future__ import annotations

import asyncio
import sys
import time
from types import ModuleType
from unittest import mock

import pytest

from quorate.testing import World, run_seed
from support.system.profiling import CallCounter

LAZY_COPIES = {
    "new variable": "def bind(): globals().setdefault('clock', time.monotonic)",
    "placeholder": "clock = None\ndef bind(): globals().update(clock=clock or time.monotonic)",
    "global": "clock = 0\ndef bind(): global clock; clock = clock or time.monotonic",
}


def import_library(monkeypatch: pytest.MonkeyPatch, name: str, source: str) -> ModuleType:
    library = ModuleType(name)
    library.__file__ = f"/site-packages/{name}.py"
    exec(f"import time\n{source}", vars(library))
    monkeypatch.setitem(sys.modules, name, library)
    return library


async def idle(world: World) -> None:
    await asyncio.sleep(1)


def has_virtual_clock(library: ModuleType) -> bool | None:
    async def scenario(world: World) -> bool:
        library.bind()
        start = library.clock()
        await asyncio.sleep(1000)
        return library.clock() - start > 900

    return run_seed(scenario, 0).result


def test_a_seed_makes_no_calls_for_unrelated_libraries(monkeypatch: pytest.MonkeyPatch) -> None:
    def calls_of_a_seed() -> int:
        for _ in range(2):  # the first run indexes the new modules
            with CallCounter() as calls:
                run_seed(idle, 0)
        return calls.count

    before, libraries = calls_of_a_seed(), 300
    for number in range(libraries):
        import_library(monkeypatch, f"unrelated_{number}", "def ordered(key=len): ...")
    assert calls_of_a_seed() < before + libraries


@pytest.mark.parametrize("when", ["during a run", "between runs"])
@pytest.mark.parametrize("kind", LAZY_COPIES)
def test_a_late_copy_in_a_library_is_simulated_and_restored(
    monkeypatch: pytest.MonkeyPatch, kind: str, when: str
) -> None:
    library = import_library(monkeypatch, "lazy_library", LAZY_COPIES[kind])
    run_seed(idle, 0)
    if when == "between runs":
        library.bind()
    for _ in range(2):
        assert has_virtual_clock(library)
        assert library.clock is time.monotonic


def test_a_copy_is_found_although_the_original_was_mocked_in_the_first_run(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    library = import_library(monkeypatch, "early_library", "clock = time.time\ndef bind(): ...")
    with mock.patch("time.time", return_value=0.0):
        run_seed(idle, 0)
    assert has_virtual_clock(library)
