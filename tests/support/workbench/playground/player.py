"""Plays in the page by clicks alone. The same games run on the local server and on the site."""

import re

from playwright.sync_api import Locator, Page, expect

from quorate.protocols import find, names

TIMEOUT_MS = 120_000


class Player:
    """Each method clicks, and waits until the page shows the answer."""

    def __init__(self, page: Page) -> None:
        self.page = page
        page.set_default_timeout(TIMEOUT_MS)
        self.wait()

    def wait(self) -> None:
        self.page.wait_for_selector("body[aria-busy=false]")
        assert self.page.locator("#notice.error").all_inner_texts() == []

    def choose(self, **choices: str) -> None:
        for name, value in choices.items():
            self.page.select_option(f"#{name}", value)
            self.wait()

    def press(self, label: str, within: Locator | None = None) -> None:
        (within or self.page).locator(f"button:text-is('{label}')").click()
        self.wait()

    def at_node(self, node: str, label: str) -> None:
        """Press a button on the card of a node."""
        self.press(label, self.page.locator(f"article[aria-label={node}]"))

    def in_ring(self, name: str, label: str) -> None:
        """Click a node or a message in the ring, and press a button of its menu."""
        self.page.locator(f"#ring [aria-label^='{name}']:not([inert])").click()
        self.press(label, self.page.locator("#menu"))

    def deliver(self, *messages: str) -> None:
        """Deliver the first message in the list that contains each text."""
        for message in messages:
            self.press("Deliver", self.page.locator("#messages li", has_text=message).first)

    def red(self) -> dict[str, str]:
        """The violated properties, with the reasons."""
        rows = self.page.locator("#properties .violated")
        reasons = rows.locator(".reason").all_inner_texts()
        return dict(zip(rows.locator("b").all_inner_texts(), reasons, strict=True))

    def outputs(self) -> list[str]:
        """The latest output of each node."""
        return self.page.locator("#ring .output").all_inner_texts()


def block_two_phase_commit(player: Player) -> None:
    player.choose(protocol="two_phase_commit", world="blocking")
    player.deliver("tm → rm1 Prepare", "tm → rm2 Prepare")
    assert player.red() == {}
    player.in_ring("Node tm", "Crash")
    assert player.red()["no participant is blocked"].startswith("blocked")


def make_proposers_duel(player: Player) -> None:
    def prepare(proposer: str) -> None:
        player.deliver(*[f"{proposer} → a"] * 2, *[f"→ {proposer} Promise"] * 2)

    def fail(proposer: str) -> None:
        player.deliver(*[f"{proposer} → a"] * 2, f"→ {proposer} Accepted", f"→ {proposer} Nack")
        player.at_node(proposer, "Fire retry")

    player.choose(protocol="paxos", world="duel")
    prepare("p1")
    for rival, victim in [("p2", "p1"), ("p1", "p2")] * 2 + [("p2", "p1")]:
        prepare(rival)
        fail(victim)
    assert list(player.red()) == ["termination"]
    assert player.red()["termination"].startswith("livelock")
    assert player.outputs() == ["Proposed(v1)", "Proposed(v2)"]


def defeat_three_generals(player: Player) -> None:
    player.choose(protocol="byzantine_generals", world="three")
    player.in_ring("p1 → p2", "Deliver")
    player.in_ring("p1 → p3", "Deliver")
    player.in_ring("p3 → p2", "3:1:retreat")
    player.choose(speed="fast")
    player.press("Play")
    expect(player.page.locator("#play")).to_have_text("Play", timeout=TIMEOUT_MS)
    assert list(player.red()) == ["agreement", "obedience"]
    assert player.outputs() == ["Decided(attack)", "Decided(retreat)"]


def open_every_protocol(player: Player) -> None:
    for name in names():
        player.choose(protocol=name)
        expect(player.page).to_have_title(re.compile(re.escape(find(name).title)))
        assert player.page.locator("#ring .node").count() >= 2


def find_a_violation(player: Player) -> None:
    player.choose(protocol="paxos", mutant="ignores_votes")
    player.deliver("p1 → a1")
    player.press("Find a violation from here")
    assert list(player.red()) == ["agreement"]
    player.page.locator("#explanations .departure button").click()
    player.wait()
    expect(player.page.locator("#run li.fact")).to_have_count(2)
    expect(player.page.locator("#source summary")).to_contain_text("IgnoresVotes.")


GAMES = (
    block_two_phase_commit,
    make_proposers_duel,
    defeat_three_generals,
    open_every_protocol,
    find_a_violation,
)
