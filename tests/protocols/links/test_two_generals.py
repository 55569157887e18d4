"""Two generals: the rules of each, and the runs in which one of them attacks alone."""

import pytest

from quorate.kernel import Emit, Ignore, Receive, Send, SetTimer, Start, Timeout
from quorate.properties.generals import Attacks, Ordered, Waits
from quorate.protocols import build_world
from quorate.protocols.links.two_generals import DAWN_MS, General, Letter
from quorate.workbench.modelcheck import check
from support.pins import pin


def general(needs: int = 2, ordered: bool = False, had: int = 0) -> General:
    return General("b", "a", 4, needs, ordered, had)


def test_the_general_with_the_order_writes_the_first_letter() -> None:
    after, effects = general(ordered=True).step(Start())
    assert effects == (SetTimer("dawn", DAWN_MS), Emit(Ordered()), Send("a", Letter(1)))
    assert general().step(Start())[1] == (SetTimer("dawn", DAWN_MS),)
    assert after.had == 0


def test_every_letter_but_the_last_gets_a_response() -> None:
    assert general().step(Receive("a", Letter(3))) == (general(had=3), (Send("a", Letter(4)),))
    assert general().step(Receive("a", Letter(4))) == (general(had=4), ())


def test_a_repeated_letter_gets_a_response_once() -> None:
    before = general(had=3)
    assert before.step(Receive("a", Letter(3))) == (before, (Ignore("a duplicate letter"),))


@pytest.mark.parametrize(
    ("who", "attacks"),
    [
        (general(needs=2, had=3), True),
        (general(needs=4, had=3), False),
        (general(needs=0, had=0), False),
        (general(needs=0, ordered=True), True),
    ],
)
def test_at_dawn_a_general_attacks_if_it_has_enough_letters(who: General, attacks: bool) -> None:
    said = Attacks() if attacks else Waits()
    assert who.step(Timeout("dawn")) == (who, (Emit(said),))


@pytest.mark.parametrize("letters", range(1, 7))
def test_with_any_number_of_letters_one_general_may_attack_alone(letters: int) -> None:
    result = check(build_world("two_generals", "small", {"letters": letters}))
    assert (result.exit_code, result.stop_reason) == (0, None)
    assert {v.name: v.verdict for v in result.verdicts} == {
        "nobody attacks unless ordered": "holds",
        "both attack": "holds",
        "one attacks alone": "holds",
        "both decide": "holds",
    }


def test_every_schedule_of_the_small_world() -> None:
    result = check(build_world("two_generals", "small"))
    pin("two generals", result, distinct=27, transitions=42, depth=7)
