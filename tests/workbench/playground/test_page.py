"""The page in Chromium, on the local server. tests/meta/test_site.py plays on the built site."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import expect

from quorate.kernel import Header
from quorate.protocols import names
from quorate.workbench.playground.links import Playthrough, fragment_of
from quorate.workbench.playground.server import PlaygroundServer
from support.workbench.playground.player import GAMES, TIMEOUT_MS, Player, block_two_phase_commit

pytestmark = pytest.mark.external


@pytest.mark.nightly(except_for=["block_two_phase_commit"])
@pytest.mark.parametrize("game", GAMES)
def test_by_clicks_alone(game: Callable[[Player], None], player: Player) -> None:
    game(player)


def test_the_menu_groups_the_protocols_by_family(player: Player) -> None:
    """The page opens on Paxos, which must be selected although it is inside a group."""
    menu = player.page.locator("#protocol")
    expect(menu).to_have_value("paxos")
    expect(menu.locator("option")).to_have_count(len(names()))
    commit = menu.locator("optgroup[label='Atomic commit'] option")
    expect(commit.first).to_have_text("two_phase_commit")


def test_a_link_reproduces_a_run_and_one_can_try_another_future(player: Player) -> None:
    player.page.emulate_media(reduced_motion="no-preference")
    block_two_phase_commit(player)
    player.page.reload()
    player.wait()
    assert "no participant is blocked" in player.red()
    player.press("Back")
    assert player.red() == {}
    expect(player.page.locator("#run li.future")).to_contain_text("tm crash")
    player.deliver("rm1 → tm Vote", "rm2 → tm Vote")
    player.press("Step")
    player.press("Step")
    assert player.outputs() == ["Decided(committed)"] * 3
    assert "tm crash" not in player.page.inner_text("#run")


def test_texts_from_a_link_are_not_markup(player: Player, server: PlaygroundServer) -> None:
    markup = "<img src=x id=injected>"
    header = Header(protocol="byzantine_generals", settings={"order": markup}, executor="play")
    player.page.goto(f"{server.url}#{fragment_of(Playthrough(header, title=markup))}")
    for part in ("#notice", "#ring", "#messages", "#run"):
        expect(player.page.locator(part)).to_contain_text(markup, timeout=TIMEOUT_MS)
    assert player.page.locator("#injected").count() == 0


@pytest.mark.nightly("1440")
@pytest.mark.parametrize("width", [360, 1440])
def test_no_label_of_the_diagram_is_cut_off(player: Player, width: int) -> None:
    player.page.set_viewport_size({"width": width, "height": 900})
    player.choose(protocol="pbft")
    for _ in range(6):
        player.press("Step")
    too_wide = "all => all.filter(each => each.scrollWidth > each.clientWidth).length"
    assert player.page.locator("html, #diagram, #run li, #lanes b").evaluate_all(too_wide) == 0


def test_the_nodes_stay_within_their_card_when_the_diagram_widens(player: Player) -> None:
    player.page.set_viewport_size({"width": 1280, "height": 800})
    outside = """all => all.filter(node => node.getBoundingClientRect().right
        > node.parentNode.getBoundingClientRect().right).length"""
    player.choose(protocol="two_generals")
    player.choose(protocol="lease")
    assert player.page.locator("#ring .node").evaluate_all(outside) == 0


def test_the_diagram_has_room_for_a_request_of_pbft(player: Player) -> None:
    player.choose(protocol="pbft")
    player.press("Step")
    diagram = player.page.locator("#diagram").bounding_box()
    move = player.page.locator("#run li:not(.current)").last.bounding_box()
    assert diagram is not None
    assert move is not None
    messages = 1 + 3 + 9 + 12 + 4  # request, pre-prepare, prepare, commit, reply
    assert diagram["height"] > messages * move["height"]


@pytest.mark.parametrize(("protocol", "replicas"), [("multi_paxos", 3), ("pbft", 4)])
def test_each_replica_has_a_row_of_slots(player: Player, protocol: str, replicas: int) -> None:
    page = player.page
    page.set_viewport_size({"width": 1366, "height": 800})
    expect(page.locator("#logs")).to_be_hidden()
    player.choose(protocol=protocol, speed="fast")
    first_slots = page.locator("#logs td:first-of-type")
    expect(first_slots).to_have_class(["empty"] * replicas)

    for _ in range(25):
        if not page.locator("#logs td.accepted").count():
            player.press("Step")
    expect(page.locator("#logs .leads td.accepted")).to_have_text(re.compile(r"c\d\.1"))
    expect(page.locator("#logs td.decided")).to_have_count(0)
    leader = page.locator("#logs .leads").get_attribute("data-replica")
    expect(page.locator("#ring .leads b")).to_have_text(leader)

    page.click("#play")
    expect(first_slots).to_have_class([re.compile("decided|compacted")] * replicas)
    page.click("#title")  # pauses
    player.wait()
    assert len(set(first_slots.all_inner_texts())) == 1
    for part in ("#controls", "#logs table", "#ring", "#properties", "#messages", "#diagram"):
        expect(page.locator(part)).to_be_in_viewport(ratio=0.99)
