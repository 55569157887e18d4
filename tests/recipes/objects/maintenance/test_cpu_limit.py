"""A computation is interrupted by its CPU time. The tests set both clocks themselves."""

import sys
from collections.abc import Iterator

import pytest

from quorate.recipes.objects.maintenance import cpu_limit
from quorate.recipes.objects.maintenance.cpu_limit import CpuLimitExceeded, call_with_cpu_limit


class Clocks:
    """Replaces the module `time`."""

    elapsed_s = 0.0
    cpu_s = 0.0
    cpu_readings = 0

    def monotonic(self) -> float:
        return self.elapsed_s

    def thread_time(self) -> float:
        self.cpu_readings += 1
        return self.cpu_s


@pytest.fixture
def clocks(monkeypatch: pytest.MonkeyPatch) -> Clocks:
    clocks = Clocks()
    monkeypatch.setattr(cpu_limit, "time", clocks)
    return clocks


def step() -> int:
    return 1


def test_waiting_does_not_count_and_the_cpu_time_is_rarely_read(clocks: Clocks) -> None:
    def work() -> int:
        clocks.elapsed_s = 60
        return step() + step() + step()

    profiler = sys.getprofile()
    assert call_with_cpu_limit(work, 1) == 3
    assert clocks.cpu_readings == 2
    assert sys.getprofile() is profiler


def test_work_is_interrupted_at_the_next_call_of_an_ordinary_function(clocks: Clocks) -> None:
    reached: list[str] = []

    def generate() -> Iterator[str]:
        yield "generator"

    def work() -> None:
        clocks.elapsed_s = clocks.cpu_s = 2
        reached.extend(generate())
        step()
        reached.append("end")

    with pytest.raises(CpuLimitExceeded):
        call_with_cpu_limit(work, 1)
    assert reached == ["generator"]
