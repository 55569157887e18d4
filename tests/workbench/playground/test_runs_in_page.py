"""The page in Chromium keeps the player's run, and says only what is true about it."""

import re
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Route, expect

from quorate.cli import run as quorate
from quorate.workbench.playground.server import PlaygroundServer
from support.workbench.playground.player import Player, block_two_phase_commit

pytestmark = pytest.mark.external

PYTHON_ERROR = re.compile("Error|impossible")
BANK = """\
from quorate.workbench import Actor, Output, World, always
from rules import LOWEST

class Balance(Output, frozen=True):
    amount: int

class Bank(Actor):
    def on_start(self, ctx, recovered):
        ctx.output(Balance(-1))

def world():
    def covered(state):
        return all(balance.amount >= LOWEST for _, balance in state.outputs(Balance))
    return World(processes=(Bank("a"), Bank("b")), properties=(always("covered", covered),))
"""


@pytest.fixture
def play(player: Player, tmp_path: Path) -> Iterator[Callable[[str], None]]:
    """Runs `quorate play FILE` in `tmp_path`, and opens its page."""

    def start(file: str) -> None:
        command = [sys.executable, "-m", "quorate", "play", file, "--port", "0", "--no-browser"]
        process = subprocess.Popen(command, cwd=tmp_path, stdout=subprocess.PIPE, text=True)
        stack.enter_context(process)
        stack.callback(process.send_signal, signal.SIGINT)
        # The page must leave before its server ends. Chromium fetches the icon again after each
        # change of the address, and would complain of a refused connection.
        stack.callback(player.page.goto, "about:blank")
        assert process.stdout is not None
        url = process.stdout.readline().strip()
        assert url, "the command has failed"
        player.page.goto(url)
        player.wait()

    with ExitStack() as stack:
        yield start


@pytest.fixture(scope="module")
def trace(tmp_path_factory: pytest.TempPathFactory) -> bytes:
    """A run of 8 steps that violates “AC1 agreement”."""
    file = tmp_path_factory.mktemp("trace") / "run.json"
    command = ["check", "2pc", "--mutant", "aborts_while_prepared", "--trace", str(file)]
    subprocess.run([sys.executable, "-m", "quorate", *command], capture_output=True, check=False)
    return file.read_bytes()


def find_violation(player: Player) -> int:
    """Let the checker break a mutant of Paxos, and return the number of moves."""
    player.choose(mutant="ignores_votes")
    player.press("Find a violation from here")
    return player.page.locator("#run li").count()


def go_to(player: Player, move: int) -> None:
    player.page.locator("#position").fill(str(move))
    player.wait()


def lie(player: Player, message: str, number: int = 0) -> None:
    player.press("Lie…", player.page.locator("#messages li", has_text=message).first)
    player.page.locator("#menu .buttons").last.locator("button").nth(number).click()
    player.wait()


def test_replicas_that_agree_show_one_label_and_the_page_fits_a_laptop(player: Player) -> None:
    """The primary r1 lies to r2 and r3, so r2 gets slot 1's batch late, and r1 is a traitor."""
    page = player.page
    page.set_viewport_size({"width": 1280, "height": 720})
    player.choose(protocol="pbft", speed="fast")
    player.press("Step")
    player.press("Step")
    lie(player, "r1 → r2 PrePrepare")
    lie(player, "r1 → r3 PrePrepare")
    messages = page.locator("#messages").bounding_box()
    for row in page.locator("#properties li").all():
        expect(row).to_be_in_viewport(ratio=0.99)

    first_slots = page.locator("#logs td:first-of-type")
    page.click("#play")
    expect(first_slots).to_have_class([re.compile("decided|compacted")] * 4)
    page.click("#title")  # pauses
    player.wait()
    assert first_slots.all_inner_texts() == ["c1.1"] * 4
    assert messages is not None
    assert messages["height"] > 130  # two long messages with their buttons
    for part in ("#controls", "#ring", "#messages"):
        expect(page.locator(part)).to_be_in_viewport(ratio=0.99)


def test_the_menus_say_why_a_mutant_and_a_world_exclude_each_other(player: Player) -> None:
    notice = player.page.locator("#notice")
    player.choose(mutant="ignores_votes", world="duel")
    assert re.search("ignores_votes.*duel", notice.inner_text())
    player.choose(mutant="ignores_votes")
    assert re.search("ignores_votes.*duel", notice.inner_text())
    player.choose(mutant="")
    expect(notice).to_be_hidden()


def test_the_browsers_back_restores_a_run_that_was_replaced(player: Player) -> None:
    """A move in the past, Reset and a menu each replace the run. Moving within it adds no entry."""
    page = player.page
    moves = find_violation(player)
    entries = page.evaluate("history.length")
    go_to(player, 10)
    assert page.evaluate("history.length") == entries
    for replace in (
        page.locator("#messages button:text-is('Drop')").first.click,
        page.locator("#reset").click,
        lambda: page.locator("#protocol").press("ArrowDown"),
    ):
        replace()
        expect(page.locator("#run li")).not_to_have_count(moves)
        page.go_back()
        expect(page.locator("#clock")).to_contain_text(f"move 10 of {moves}")
        expect(page.locator("#mutant")).to_have_value("ignores_votes")


def test_a_link_into_the_past_keeps_the_future_and_names_the_violating_move(player: Player) -> None:
    page = player.page
    page.set_viewport_size({"width": 1280, "height": 720})
    moves = find_violation(player)
    go_to(player, 10)
    before = page.locator("#explanations, #run").all_inner_texts()
    page.reload()
    player.wait()
    assert page.locator("#explanations, #run").all_inner_texts() == before
    assert player.red() == {}
    expect(page.locator("#explanations h3").first).to_contain_text(f"later, at move {moves}")
    for part in ("#controls", "#ring", "#messages"):
        expect(page.locator(part)).to_be_in_viewport(ratio=0.99)


def test_a_changed_file_is_loaded_again(
    player: Player, play: Callable[[str], None], tmp_path: Path
) -> None:
    """The file is corrected, then a module that it imports changes, and then a node is renamed."""
    page = player.page
    (tmp_path / "bank.py").write_text(BANK)
    (tmp_path / "rules.py").write_text("LOWEST = 0")
    play("bank.py")
    assert list(player.red()) == ["covered"]

    def save(name: str, text: str) -> None:
        (tmp_path / name).write_text(text)
        page.reload()
        page.wait_for_selector("body[aria-busy=false]")

    save("bank.py", BANK.replace("-1", "+1"))
    assert player.red() == {}
    expect(page.locator("#source")).to_contain_text("Balance(+1)")
    save("rules.py", "LOWEST = 2")
    assert list(player.red()) == ["covered"]
    save("bank.py", "def world(:")
    expect(page.locator("#notice.error")).to_contain_text("bank.py")
    save("bank.py", BANK.replace('"b"', '"c"'))
    expect(page.locator("#notice")).to_contain_text("move 2")
    expect(page.locator("#ring .node b")).to_have_text(["a", "c"])


def test_a_mistake_in_the_file_does_not_cost_the_run(
    player: Player, play: Callable[[str], None], tmp_path: Path
) -> None:
    """The run has two starts and three more moves. Each mistake is loaded, and then corrected.

    The property raises only once a node is down, so a new run would open without an error. With the
    node renamed, only the first move can be made.
    """
    page = player.page
    correct = BANK.replace("-1", "+1").replace("always", "at_rest")
    (tmp_path / "bank.py").write_text(correct)
    (tmp_path / "rules.py").write_text("LOWEST = 0")
    play("bank.py")
    for label in ("Crash", "Restart", "Crash"):
        player.at_node("a", label)

    def save(text: str) -> None:
        (tmp_path / "bank.py").write_text(text)
        page.reload()
        page.wait_for_selector("body[aria-busy=false]")

    raises = correct.replace("return all(", "return 1 / (len(state.actors) - 1) and all(")
    for mistake, notice in ((raises, "ZeroDivision"), (correct.replace('"b"', '"c"'), "move 2")):
        save(mistake)
        expect(page.locator("#notice")).to_contain_text(notice)
        save(correct)
        assert "move 5 of 5" in page.inner_text("#clock")

    save(raises)
    assert not page.locator("main").is_visible()
    page.click("#notice a")
    expect(page.locator("#clock")).to_contain_text("move 2 of 2")


def test_looking_at_an_earlier_move_keeps_those_that_a_mistake_prevents(
    player: Player, play: Callable[[str], None], tmp_path: Path
) -> None:
    """With the node b renamed, only the first of five moves can be made. The player goes back."""
    page = player.page
    (tmp_path / "bank.py").write_text(BANK)
    (tmp_path / "rules.py").write_text("LOWEST = -1")
    play("bank.py")
    for label in ("Crash", "Restart", "Crash"):
        player.at_node("a", label)

    (tmp_path / "bank.py").write_text(BANK.replace('"b"', '"c"'))
    page.reload()
    player.wait()
    player.press("Back")
    (tmp_path / "bank.py").write_text(BANK)
    page.reload()
    player.wait()
    assert "move 0 of 5" in page.inner_text("#clock")
    player.press("Step")
    player.at_node("a", "Crash")
    assert "move 2 of 2" in page.inner_text("#clock")


def test_an_endless_loop_is_named_and_does_not_cost_the_run(
    player: Player, play: Callable[[str], None], tmp_path: Path
) -> None:
    page = player.page
    (tmp_path / "bank.py").write_text(BANK)
    (tmp_path / "rules.py").write_text("LOWEST = -1")
    play("bank.py")
    player.at_node("a", "Crash")

    (tmp_path / "bank.py").write_text(BANK.replace("ctx.output(Balance(-1))", "while True: pass"))
    page.reload()
    page.wait_for_selector("body[aria-busy=false]")
    expect(page.locator("#notice.error")).to_contain_text(re.compile(r"bank\.py.* 9.*on_start"))
    (tmp_path / "bank.py").write_text(BANK)
    page.reload()
    player.wait()
    assert "move 3 of 3" in page.inner_text("#clock")


def test_a_link_that_is_cut_off_opens_the_first_run_with_a_message(player: Player) -> None:
    page = player.page
    link = page.url[:-20]
    page.goto("about:blank")
    page.goto(link)
    expect(page.locator("#protocol")).to_have_value("paxos")
    expect(page.locator("#notice.error")).to_contain_text("link")


@pytest.mark.nightly(except_for=["ben_or", "lease"])
@pytest.mark.parametrize(
    "protocol", ["ben_or", "lease", "failure_detector", "heartbeat", "phi_accrual", "swim"]
)
def test_a_run_that_a_bound_has_stopped_violates_nothing(player: Player, protocol: str) -> None:
    """These worlds stop before their liveness properties hold: `lease` because its time ends."""
    player.choose(protocol=protocol, world="small", speed="fast")
    player.page.click("#play")
    # Ben-Or resends its messages forever, so only this verdict shows that the run is stuck.
    expect(player.page.locator("#properties")).to_contain_text("unknown: ")
    assert player.red() == {}
    expect(player.page.locator("#explanations")).to_be_hidden()


def test_a_mutants_trace_opens_without_a_warning_and_fits_a_laptop(
    player: Player, play: Callable[[str], None], tmp_path: Path
) -> None:
    """A timer of 0 to 2,000 ms fires while a message is in flight, which synchrony allows."""
    page = player.page
    page.set_viewport_size({"width": 1280, "height": 720})
    mutant = ["causal_multicast", "--mutant", "timestamp_omits_dependencies"]
    assert quorate(["check", *mutant, "--trace", str(tmp_path / "t.json")]) == 1
    play("t.json")
    assert list(player.red()) == ["causal order"]
    assert page.inner_text("#assumptions") == ""
    parts = page.locator(".mutation .added, .mutation .removed, #properties li").all()
    assert len(parts) > 5  # there are five properties
    for part in parts:
        expect(part).to_be_in_viewport(ratio=0.99)


def hold_next_request(player: Player, button: str) -> Callable[[], None]:
    """Click a button, and return a function that lets the response to its request arrive."""
    page = player.page
    held: list[Route] = []
    page.route("**/call", lambda route: held.append(route), times=1)
    page.click(button)
    while not held:
        page.wait_for_timeout(10)

    def release() -> None:
        held[0].continue_()
        player.wait()

    return release


@pytest.mark.parametrize("button", ["#play", "#step"])
def test_a_late_response_does_not_swallow_a_click_on_a_node(player: Player, button: str) -> None:
    """The response arrives between pressing and releasing the mouse button."""
    page = player.page
    release = hold_next_request(player, button)
    page.locator("#ring .node b").first.hover(force=True)
    page.mouse.down()
    release()
    page.mouse.up()
    assert page.locator("#menu").is_visible()
    assert page.inner_text("#play") == "Play"
    assert ("move 6 of 6" in page.inner_text("#clock")) == (button == "#play")  # the six starts


@pytest.mark.parametrize("button", ["#play", "#step"])
def test_a_late_response_does_not_move_a_slider_that_is_held(player: Player, button: str) -> None:
    """The slider is dragged to its left end, and the response arrives before it is released."""
    page = player.page
    release = hold_next_request(player, button)
    slider = page.locator("#position").bounding_box()
    assert slider is not None
    page.locator("#position").hover()
    page.mouse.down()
    page.mouse.move(slider["x"], slider["y"] + slider["height"] / 2)
    release()
    assert page.inner_text("#play") == "Play"
    page.mouse.up()
    player.wait()
    assert page.inner_text("#clock").startswith("move 0 of")


def test_a_reload_keeps_the_speed(player: Player) -> None:
    player.choose(speed="fast")
    player.press("Step")
    player.page.reload()
    player.wait()
    assert player.page.inner_text("#speed option:checked") == "fast"


def test_the_names_of_many_nodes_fit_their_discs(player: Player) -> None:
    page = player.page
    page.set_viewport_size({"width": 1280, "height": 720})
    player.press("Settings")
    page.fill("input[name=proposers]", "11")
    player.press("Apply")
    too_wide = "all => all.filter(name => name.scrollWidth > name.parentNode.clientWidth).length"
    assert page.locator("#ring .node b").evaluate_all(too_wide) == 0


def test_a_trace_opens_under_each_of_its_suffixes(
    player: Player, play: Callable[[str], None], tmp_path: Path, trace: bytes
) -> None:
    (tmp_path / "run.jsonl").write_bytes(trace)
    play("run.jsonl")
    assert "AC1 agreement" in player.red()


@pytest.mark.parametrize("within_line", [True, False])
def test_a_trace_that_is_cut_off_is_rejected(
    tmp_path: Path,
    trace: bytes,
    within_line: bool,
    server: PlaygroundServer,
    capsys: pytest.CaptureFixture[str],
) -> None:
    """The port is taken, so that the command ends even if it accepts the trace."""
    file = tmp_path / "run.json"
    file.write_bytes(trace[:-9] if within_line else b"".join(trace.splitlines(True)[:-1]))
    assert quorate(["play", str(file), "--port", str(server.server_port)]) != 0
    assert "cut off" in " ".join(capsys.readouterr().err.split())


def test_a_search_is_offered_only_if_it_can_run(player: Player) -> None:
    """The checker needs a model of the clocks, which only the small world of `lease` has."""
    search = player.page.locator("#search")
    for protocol in ("master_lease", "phi_accrual", "lease"):
        player.choose(protocol=protocol)
        assert not search.is_visible()
    player.choose(world="small")
    assert search.is_visible()


def test_a_lie_that_a_protocol_cannot_handle_gets_a_plain_message(player: Player) -> None:
    """Chandy and Lamport assume that nobody lies, so their code fails on a forged marker."""
    page = player.page
    player.choose(protocol="chandy_lamport", speed="fast")
    player.at_node("n1", "Fire record")
    while not page.locator("#messages li", has_text="Data").count():
        player.press("Step")
    lie(player, "Data")
    page.click("#play")
    expect(page.locator("#play")).to_have_text("Play")
    expect(page.locator("#notice")).to_be_visible()
    assert not PYTHON_ERROR.search(page.inner_text("body"))


def test_a_setting_of_zero_nodes_gets_a_plain_message(player: Player) -> None:
    page = player.page
    player.choose(protocol="multi_paxos")
    player.press("Settings")
    page.fill("input[name=nodes]", "0")
    page.click("#settings button")
    page.wait_for_selector("body[aria-busy=false]")
    assert not PYTHON_ERROR.search(page.inner_text("body"))
    expect(page.locator("#notice")).to_contain_text("nodes")


def test_a_double_click_delivers_one_message_and_the_keyboard_keeps_its_place(
    player: Player,
) -> None:
    page = player.page
    rows = page.locator("#run li")
    before = rows.count()
    deliver = page.locator("#messages button:text-is('Deliver')").first
    deliver.evaluate("button => { button.click(); button.click(); }")  # both before any response
    player.wait()
    page.mouse.move(0, 0)
    deliver.dblclick(delay=100)
    player.wait()
    assert rows.count() == before + 2

    deliver.press("Tab")
    page.keyboard.press("Shift+Tab")
    page.keyboard.press("Enter")
    player.wait()
    expect(deliver).to_be_focused()
    page.locator("#ring .node").first.press("Enter")
    expect(page.locator("#menu button").first).to_be_focused()


def test_a_blocked_commit_is_explained_by_the_crashed_coordinator(player: Player) -> None:
    block_two_phase_commit(player)
    first = player.page.locator("#explanations .violation").first
    expect(first.locator("h3")).to_contain_text("no participant is blocked")
    for name in ("rm1", "rm2"):
        expect(first).to_contain_text(f"participant {name} waits for the crashed coordinator tm")


def test_a_lie_beyond_the_limit_says_that_there_are_too_many_traitors(player: Player) -> None:
    """Of four generals, p3 is a traitor from the start. That is tolerated, but p4's lie is not."""
    player.choose(protocol="byzantine_generals")
    expect(player.page.locator("#summary")).to_contain_text("p3")
    expect(player.page.locator("#assumptions")).to_be_hidden()
    while not player.page.locator("#messages li", has_text="p4 → p2").count():
        player.press("Step")
    lie(player, "p4 → p2")
    expect(player.page.locator("#assumptions")).to_contain_text(
        "p3, p4. Two traitors are more than four generals tolerate"
    )


def test_on_a_phone_a_swipe_does_not_stop_play_but_a_tap_does(
    browser: Browser, server: PlaygroundServer
) -> None:
    with browser.new_page(viewport={"width": 390, "height": 720}, has_touch=True) as page:
        page.goto(f"{server.url}#protocol=multi_paxos")
        Player(page).choose(speed="fast")
        page.tap("#play")
        screen = page.context.new_cdp_session(page)
        for kind, y in (("touchStart", 600), ("touchMove", 500), ("touchMove", 400)):
            screen.send(
                "Input.dispatchTouchEvent", {"type": kind, "touchPoints": [{"x": 30, "y": y}]}
            )
        screen.send("Input.dispatchTouchEvent", {"type": "touchEnd", "touchPoints": []})
        # Slot 8 is beyond the right edge, unless the table follows the log.
        expect(page.locator("#logs .leads td:nth-of-type(8)")).not_to_have_class("empty")
        assert page.locator("#logs > div").evaluate("view => view.scrollLeft") > 0
        page.tap("#title")
        expect(page.locator("#play")).to_have_text("Play")
        page.locator("#diagram").scroll_into_view_if_needed()
        expect(page.locator("#play")).to_be_in_viewport(ratio=0.99)
