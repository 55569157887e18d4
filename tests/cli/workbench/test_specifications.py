"""Specifications on the command line: random walks, mutants and traces."""

import json
from pathlib import Path

import pytest

from support.cli.runner import Quorate, offered_command
from support.prerequisites import program

JUG = '''
from quorate.workbench.spec import Spec, action, always, eventually, mutant

class Jug(Spec):
    size: int = 3
    litres: int = 0
    notes: frozenset = frozenset()

    @action(fair=True)
    def pour(self):
        return self.replace(litres=min(self.litres + 1, self.size), notes=frozenset({"</script>"}))

    @always
    def never_four(self):
        return self.litres != 4

    @eventually
    def is_wet(self):
        return self.litres > 0

@mutant(breaks="never four")
class NoBrim(Jug):
    """Pours on when the jug is full."""

    @action(fair=True)
    def pour(self):
        return self.replace(litres=min(self.litres + 1, 9))

@mutant(breaks="is_wet")
class Lazy(Jug):
    """Need not pour."""

    pour = action(Jug.pour.function)
'''


@pytest.fixture
def jug(tmp_path: Path) -> str:
    (tmp_path / "jug.py").write_text(JUG)
    return str(tmp_path / "jug.py")


def test_walks_find_a_violation_and_say_how_to_repeat_it(quorate: Quorate, jug: str) -> None:
    code, out, _ = quorate("simulate", jug, "--set", "size=5", "--seeds", "20")
    assert code == 1
    assert "never four is violated after 4 steps" in out
    again = offered_command(out, "Run it again")
    assert quorate(*again)[:2] == (1, out)


def test_walks_without_a_violation_say_what_they_cover(quorate: Quorate, jug: str) -> None:
    code, out, _ = quorate("simulate", jug, "--steps-max", "2", "--json")
    found = json.loads(out)
    assert (code, found["walks"], found["steps"], found["seed"]) == (0, 100, 200, None)
    assert "does not prove" in " ".join(quorate("simulate", jug)[1].split())


@pytest.mark.parametrize("command", ["check", "simulate"])
def test_each_mutant_must_break_its_own_property(quorate: Quorate, jug: str, command: str) -> None:
    code, out, _ = quorate(command, jug, "--mutants", "--json")
    caught = {each["mutant"]: each["violated"] for each in json.loads(out)}
    assert (code, caught) == (0, {"no_brim": "never four", "lazy": "is wet"})
    other = Path(jug).with_name("other.py")
    other.write_text(JUG.replace('breaks="never four"', 'breaks="is wet"'))
    code, out, _ = quorate(command, str(other), "--mutants", "--set", "size=2")
    assert code == 1
    assert "1 of 2 caught" in out


@pytest.mark.parametrize("command", ["check", "simulate"])
@pytest.mark.parametrize("how", ["--set=size=5", "--mutant=no_brim", "--mutant=lazy"])
def test_a_trace_replays(quorate: Quorate, jug: str, command: str, how: str) -> None:
    trace = str(Path(jug).with_name("run.json"))
    assert quorate(command, jug, how, "--trace", trace)[0] == 1
    code, out, _ = quorate("replay", trace, "--import", jug, "--json")
    assert (code, json.loads(out)["violated"]) == (1, "is wet" if "lazy" in how else "never four")


@pytest.mark.parametrize(
    ("old", "new", "code", "said"),
    [
        ("!= 4", "!= 4 ", 1, "never four is violated"),
        ("!= 4", "!= 7", 0, "nothing is violated"),
        ("+ 1, self", "+ 2, self", 2, "step 1: after pour, litres is 2, not 1"),
        ("1, self.size)", "1, 3)", 2, "step 4: pour is not possible"),
    ],
)
def test_a_replay_judges_by_the_file_as_it_is_now(
    quorate: Quorate, jug: str, old: str, new: str, code: int, said: str
) -> None:
    moved = Path(jug).with_name("moved")
    moved.mkdir()
    quorate("check", jug, "--set", "size=5", "--trace", str(moved / "run.json"))
    Path(jug).unlink()
    (moved / "jug.py").write_text(JUG.replace(old, new))
    found, out, _ = quorate("replay", moved / "run.json", "--import", moved / "jug.py")
    assert found == code
    assert said in " ".join(out.split())


@pytest.mark.parametrize(
    ("words", "said"),
    [
        ("simulate JUG --calm", "--calm"),
        ("check JUG --crashes 0", "--crashes"),
        ("simulate paxos --steps-max 3", "--steps-max"),
        ("check JUG --trace JUG.shiviz", ".html, .txt"),
        ("check JUG --mutant brim", "no_brim"),
        ("check JUG:Lazy --mutants --trace JUG.json", "--trace"),
    ],
)
def test_options_that_do_not_apply_are_rejected(
    quorate: Quorate, jug: str, words: str, said: str
) -> None:
    code, _, err = quorate(*(word.replace("JUG", jug) for word in words.split()))
    assert code == 254
    assert said in " ".join(err.split())


def test_a_mutant_must_name_a_property(quorate: Quorate, jug: str) -> None:
    Path(jug).write_text(JUG.replace('"is_wet"', '"is dry"'))
    assert "'is dry'" in " ".join(quorate("check", jug)[2].split())


@pytest.mark.external
def test_the_page_steps_through_a_counterexample(quorate: Quorate, jug: str) -> None:
    from playwright.sync_api import sync_playwright  # the other tests must run without it

    path = Path(jug).with_name("run.html")
    quorate("check", jug, "--set", "size=5", "--trace", str(path))
    with sync_playwright() as playwright:
        chromium = program("chromium")
        page = playwright.chromium.launch(
            executable_path=chromium, args=["--no-sandbox"]
        ).new_page()
        page.goto(path.as_uri())
        assert page.inner_text("#ending") == "never four is violated at step 4."
        page.click("#next")
        assert page.locator("ins").all_inner_texts() == ["1", "</script>"]
        page.keyboard.press("End")
        assert page.inner_text("#heading") == "After step 4 of 4"
        assert page.locator("del").all_inner_texts() == ["3"]


WORLD = """
from quorate import workbench

DARK = workbench.always("dark", lambda state: False)

def world():
    return workbench.World(processes=(workbench.Actor("a"),), properties=())
"""


@pytest.mark.parametrize("command", ["check", "simulate"])
def test_a_world_names_what_else_its_file_declares(
    quorate: Quorate, jug: str, command: str
) -> None:
    Path(jug).write_text(JUG + WORLD)
    warnings = json.loads(quorate(command, jug, "--json")[1])["warnings"]
    unchecked = [each.partition(" is not checked")[0] for each in warnings if "not checked" in each]
    assert unchecked == ["the specification Jug", "'dark'"]


def test_a_log_that_is_allowed_names_the_properties_that_were_not_judged(
    quorate: Quorate, jug: str
) -> None:
    log = Path(jug).with_name("log.ndjson")
    log.write_text('{"action": "pour"}\n')
    code, out, _ = quorate("replay", log, "--model", jug)
    assert code == 0
    assert "Not checked, because only invariants are: is wet." in out
