"""What the checker tells a user of Python, and one who interrupts it."""

import pytest

from quorate.cli import run
from quorate.errors import UsageError
from quorate.protocols import build_world
from quorate.workbench import check, check_spec
from quorate.workbench.modelcheck.search import Limits
from quorate.workbench.spec import Spec, action, always


class Purse(Spec):
    cents: int = 0

    @action
    def add_five(self) -> Spec:
        return self.replace(cents=self.cents + 5)

    @always
    def not_ten(self) -> bool:
        return self.cents != 10


def test_a_printed_result_has_the_verdicts_and_the_counterexample() -> None:
    result = check(build_world("bank", "naive", {"tries": 2}), crashes=0)
    lines = [line.split() for line in str(result).splitlines()]
    assert lines[0][0] == str(result.distinct)
    assert ["charged", "once", "always", "violated"] in lines
    assert "Deducted(600)" in str(result)


def test_a_printed_result_of_a_specification_has_its_steps() -> None:
    assert str(check_spec(Purse())).splitlines()[-1].split()[:2] == ["2", "add_five"]


@pytest.mark.parametrize("spec", [Purse, Purse()])
def test_check_of_a_specification_points_to_check_spec(spec: object) -> None:
    with pytest.raises(UsageError, match=r"check_spec\(Purse\(\)\)"):
        check(spec)


def test_an_interrupted_search_says_how_far_it_came(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    def interrupt(limits: Limits) -> bool:
        raise KeyboardInterrupt

    distinct = check(build_world("bank", "small"), depth_max=2).distinct
    monkeypatch.setattr(Limits, "memory_is_full", interrupt)
    assert run(["check", "bank"]) == 130
    assert f" {distinct} distinct" in capsys.readouterr().err
