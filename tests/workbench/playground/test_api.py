"""The playground's one call: moves, links, verdicts, the checker, and runs from traces."""

import json
import re
from pathlib import Path
from typing import Any

import pytest

from quorate.kernel import Header, Trace
from quorate.protocols import chapters, names, worlds_of
from quorate.workbench.modelcheck import check
from quorate.workbench.mutants import build_world, find_mutants
from quorate.workbench.playground import violation_search
from quorate.workbench.playground.api import COUNT_MAX, NODES_MAX, Action, Playground, Request
from quorate.workbench.playground.autoplay import next_move
from quorate.workbench.playground.links import Playthrough, fragment_of, run_in
from quorate.workbench.playground.session import Session
from quorate.workbench.playground.trace_import import run_of
from quorate.workbench.playground.verdicts import Status, verdicts
from quorate.workbench.sim.campaigns import Task
from quorate.workbench.studies.lecture import claims, find_claim
from quorate.workbench.studies.lecture.evidence import gives_up
from quorate.workbench.trace_world import world_of
from quorate.workbench.traces.diagram_model import Step

OWN_FILE = """
from pathlib import Path
from quorate.workbench import Actor, World, always, eventually

Path(__file__).with_name("loaded").touch()

class Light(Actor):
    on: bool = False

    def on_start(self, ctx, recovered):
        ctx.set_timer("switch", 100)
        ctx.set_timer("fuse", 200)

    def on_timer(self, ctx, timer):
        self.on = {"switch": True}[timer]

def world():
    def is_on(state):
        return state.actors["light"].on

    properties = (always("dark", lambda state: not is_on(state)), eventually("lit", is_on))
    return World(processes=(Light("light"),), properties=properties)
"""


class Game:
    """Presses the buttons that the answers describe."""

    def __init__(self, fragment: str = "", playground: Playground | None = None) -> None:
        self.playground = playground or Playground()
        self.send(fragment=fragment)

    def send(self, **request: Any) -> None:
        self.state = json.loads(self.playground.call(json.dumps(request)))

    def act(self, action: str) -> None:
        self.send(action=action, run=self.state["run"])

    def make(self, move: dict[str, Any]) -> None:
        run = self.state["run"]
        self.send(run={"header": run["header"], "moves": [*run["moves"], move]})

    def buttons(self, where: str) -> dict[str, Any]:
        """The buttons of a node, or of the first message on a link such as "p1 a1"."""
        for node in self.state["nodes"]:
            if node["name"] == where:
                return {each["label"]: each for each in (*node["events"], *node["faults"])}
        message = next(m for m in self.state["in_flight"] if f"{m['src']} {m['to']}" == where)
        return {each["label"]: each for each in (*message["buttons"], *message["lies"])}

    def press(self, where: str, *labels: str) -> None:
        for label in labels:
            self.make(self.buttons(where)[label]["move"])

    def fields(self, name: str) -> dict[str, tuple[str, str | None]]:
        node = next(node for node in self.state["nodes"] if node["name"] == name)
        return {f["name"]: (f["value"], f["durability"]) for f in node["roles"][0]["fields"]}

    def red(self) -> list[str]:
        return [each["name"] for each in self.state["properties"] if each["status"] == "violated"]


def test_a_message_arrives_once_for_each_copy() -> None:
    game = Game("protocol=paxos")
    game.press("p1 a1", "Duplicate", "Deliver", "Deliver")
    assert game.state["rows"][-1]["details"] == ["ignored: already promised"]
    delivery = game.buttons("p1 a2")["Deliver"]["move"]
    game.press("p1 a2", "Drop")
    game.make(delivery)
    assert game.state.keys() == {"error", "is_about_file"}
    assert game.state["error"].startswith("move 11 ")


def test_a_crash_keeps_only_stable_fields() -> None:
    game = Game("protocol=paxos")
    game.press("p1", "Crash")
    assert game.fields("p1")["round"] == ("1", "stable")
    assert game.fields("p1")["phase"] == ("idle", None)
    game.press("p1", "Restart")
    assert game.fields("p1")["round"] == ("2", "stable")


def test_no_message_crosses_a_cut_link() -> None:
    game = Game("protocol=paxos")
    game.press("a1", "Cut off")
    cut = game.state
    game.press("p1 a1", "Deliver")
    assert "the link is cut" in game.state["error"]
    game.state = cut
    game.make(cut["heal"]["move"])
    game.press("p1 a1", "Deliver")
    assert game.fields("a1")["promised"] == ("1p1", "stable")


def test_a_faulty_replica_cannot_change_what_another_node_has_signed() -> None:
    game = Game("protocol=signed_generals&world=three")
    game.press("p1 p3", "Deliver")
    for link in ("p3 p2", "p1 p2"):
        lie = next(label for label in game.buttons(link) if "retreat" in label)
        game.press(link, lie, "Deliver")
        assert game.fields("p2")["orders"][0] == ("{}" if link == "p3 p2" else "{retreat}")
    relayed = game.state["rows"][-3]["title"]
    assert "Endorsement(battle=1, order=attack, after=()) signed by p1" in relayed
    assert "Endorsement(battle=1, order=retreat, after=(p1)) signed by p3" in relayed


def test_a_lying_commander_is_no_loyal_one_and_going_back_restores_him() -> None:
    game = Game("protocol=byzantine_generals&world=three")
    game.press("p1 p2", "1:retreat")
    while not game.state["notice"]:
        game.act("advance")
    assert game.red() == []
    assert [node["output"] for node in game.state["nodes"]] == [None, *["Decided(retreat)"] * 2]
    game.send(run={**game.state["run"], "at": 3})
    assert not any(node["traitor"] for node in game.state["nodes"])


def test_a_lie_has_the_text_that_its_button_had() -> None:
    """The primary's PrePrepare has a digest, for which the menus list several forgeries."""
    game = Game("protocol=pbft")
    while not any(message["name"] == "Prepare" for message in game.state["in_flight"]):
        game.act("advance")
    before = game.state
    for lie in before["in_flight"][-1]["lies"]:
        game.state = before
        game.make(lie["move"])
        assert game.state["in_flight"][-1]["text"] == lie["label"]


@pytest.mark.parametrize(
    ("protocol", "setting"),
    [("paxos", "proposers"), ("two_phase_commit", "participants"), ("paxos_commit", "leaders")],
)
def test_a_world_without_an_essential_role_is_rejected(protocol: str, setting: str) -> None:
    header = Header(protocol=protocol, settings={setting: "0"}, executor="play")
    assert setting in Game(fragment_of(Playthrough(header))).state["error"]


def test_moves_outside_the_model_are_named() -> None:
    game = Game("protocol=byzantine_generals&world=three")
    game.press("p1 p2", "Duplicate", "Drop")
    game.press("p2", "Fire round", "Crash")
    assert game.state["broken_assumptions"] == [
        "no message is duplicated",
        "no message is lost",
        "messages arrive before a timeout",
        "p2 does not crash",
    ]


def test_a_cycle_that_starves_a_message_or_a_timer_is_no_livelock() -> None:
    game = Game("protocol=gray_lamport_commit")
    game.press("rm1", "Fire prepare")
    game.press("rm1 tm", "Drop")
    for _ in range(3):
        game.press("rm1", "Fire inquire")
        game.press("rm1 tm", "Deliver")
        game.press("tm rm2", "Drop")
        game.press("tm rm3", "Drop")
    assert game.red() == []
    game = Game("protocol=heartbeat")
    for _ in range(40):
        game.act("advance")
        assert game.red() == []


def test_without_faults_every_protocol_keeps_its_properties_and_assumptions() -> None:
    offenders = []
    for name in names():
        session = Session(build_world(name))
        while len(session.moves) < 100 and (move := next_move(session)):
            session.make(move)
        red = [each.name for each in verdicts(session) if each.status is Status.VIOLATED]
        offenders += [f"{name}: {what}" for what in (*red, *session.broken_assumptions)]
    assert offenders == []


# Links.


def test_a_link_gives_the_same_page_in_another_playground() -> None:
    game = Game("protocol=ben_or")
    for _ in range(30):
        game.act("advance")
    assert Game(game.state["fragment"]).state == game.state


@pytest.mark.parametrize(
    ("fragment", "error"),
    [
        ("run=eJwr", "link"),
        ("nonsense=1", "link"),
        ("protocol=paxoss", "'paxoss'"),
        ("protocol=paxos&world=nowhere", "'nowhere'"),
    ],
)
def test_a_bad_link_is_explained(fragment: str, error: str) -> None:
    assert error in Game(fragment).state["error"]


def test_a_link_gets_the_same_message_wherever_it_is_cut_off() -> None:
    """Four lengths in a row meet the errors of both base64 and JSON, which no player should see."""
    fragment = Game().state["fragment"]
    assert len({Game(fragment[:length]).state["error"] for length in range(40, 44)}) == 1


@pytest.mark.parametrize("acceptors", ["50", "1000000000"])
def test_a_link_cannot_ask_for_a_huge_world(acceptors: str) -> None:
    header = Header(protocol="paxos", settings={"acceptors": acceptors}, executor="play")
    assert re.search(
        rf"\b({NODES_MAX}|{COUNT_MAX})\b", Game(fragment_of(Playthrough(header))).state["error"]
    )


@pytest.fixture
def own_file(tmp_path: Path) -> Path:
    (tmp_path / "light.py").write_text(OWN_FILE)
    return tmp_path / "light.py"


def test_a_link_cannot_load_a_file(own_file: Path) -> None:
    assert f"quorate play {own_file}" in Game(f"protocol={own_file}").state["error"]
    assert not own_file.with_name("loaded").exists()


def test_a_file_of_ones_own_is_played_with_its_failures(own_file: Path) -> None:
    game = Game(playground=Playground(run_in(f"protocol={own_file}")))
    game.press("light", "Crash", "Restart", "Fire switch", "Fire fuse")
    assert game.red() == ["no step fails (light: KeyError: 'fuse')", "dark"]
    assert "raised KeyError" in game.state["rows"][-1]["title"]


# The checker.


def test_the_checker_starts_from_the_present_state() -> None:
    game = Game("protocol=paxos&mutant=ignores_votes")
    start = game.state
    game.press("p1 a1", "Deliver")
    game.press("a2", "Cut off", "Crash")
    played = game.state["run"]["moves"]
    game.act("search")
    assert game.red() == ["agreement"]
    assert game.state["run"]["moves"][: len(played)] == played

    game.state = start
    while any(message["src"] == "p2" for message in game.state["in_flight"]):
        game.make(game.state["in_flight"][-1]["buttons"][1]["move"])
    game.press("a1", "Cut off")
    run = game.state["run"]
    game.act("search")
    assert game.state["notice"].startswith("No violation in any of the")
    assert game.state["run"] == run
    assert game.state["cuts"]


@pytest.mark.parametrize("protocol", ["gray_lamport_commit", "byzantine_generals", "two_generals"])
def test_from_the_start_the_search_sees_as_many_states_as_the_checker(protocol: str) -> None:
    world = "tla" if protocol == "gray_lamport_commit" else "small"
    game = Game(f"protocol={protocol}&world={world}")
    game.act("search")
    assert f" {check(build_world(protocol, world)).distinct:,} states" in game.state["notice"]


def test_a_search_that_was_cut_short_says_so(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(violation_search, "HANDLER_CALLS_MAX", 100)
    game = Game("protocol=paxos")
    game.act("search")
    assert game.state["notice"].startswith("Unknown")
    assert "100 calls of handlers" in game.state["notice"]


# Traces.


def assert_reproduced(trace: Trace) -> None:
    """The link to a trace makes the same steps, and shows its violation."""
    run = run_in(fragment_of(run_of(trace)))
    session = Session(world_of(run.header))
    for move in run.moves:
        session.make(move)
    steps = [(session.nodes[s.node].initial.me, s.event) for s in session.log if type(s) is Step]
    assert steps == [(record.node, record.event) for record in trace.records]
    red = [each.name for each in verdicts(session) if each.status is Status.VIOLATED]
    assert trace.header.violated in (None, *red)


@pytest.mark.parametrize("protocol", ["gray_lamport_commit", "byzantine_generals"])
def test_counterexamples_of_the_checker_open(protocol: str) -> None:
    for mutant in find_mutants(protocol):
        if mutant.found_by == "check":
            header = Header(protocol=protocol, mutant=mutant.name, executor="check")
            violation = check(mutant.trial(), header=header).violation
            if violation.kind != "sometimes":  # no single run shows that
                assert_reproduced(violation.trace)


@pytest.mark.parametrize("protocol", ["paxos", "three_phase_commit", "ben_or"])
def test_runs_of_the_simulator_open_with_their_faults(protocol: str) -> None:
    for seed in range(4):
        _, trace = Task(protocol=protocol).traced(seed=seed)
        assert_reproduced(Trace(trace.header, trace.records[:300]))


def test_a_node_that_crashes_within_its_start_blocks_those_who_wait_for_it() -> None:
    assert_reproduced(gives_up("", "flooding_consensus", "patient", "", waits=3).trace)


@pytest.mark.nightly
def test_every_run_of_the_lecture_opens() -> None:
    for claim in claims():
        for finding in claim.findings():
            if finding.trace is not None:
                assert_reproduced(finding.trace)


def test_a_message_that_a_recorded_run_has_lost_is_not_in_flight() -> None:
    trace = find_claim("two-generals-cannot-be-certain").show()[0].trace
    assert trace is not None
    page = Playground().respond(Request(run=run_of(trace)))
    assert page["in_flight"] == []
    assert [arrow["received"] is None for arrow in page["arrows"]] == [False, False, False, True]


def test_a_link_may_abbreviate_the_protocol() -> None:
    assert Game("protocol=2pc").state == Game("protocol=two_phase_commit").state


def test_a_python_error_is_explained_by_a_count_that_is_too_low(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """The duel divides by the number of acceptors. Here it does not check that number first."""
    monkeypatch.setattr("quorate.protocols.paxos.paxos.require_at_least", lambda *_, **__: None)
    game = Game("protocol=paxos&world=duel")
    game.send(run={"header": game.state["run"]["header"] | {"settings": {"acceptors": "0"}}})
    assert "acceptors=0" in game.state["error"]


def test_only_traitors_beyond_the_limit_are_too_many() -> None:
    """Each world is within its limit, even with faulty clients. Three generals need signatures."""
    for name, chapter in chapters().items():
        for world in worlds_of(name) if chapter == "byzantine" else ():
            assert Game(f"protocol={name}&world={world}").state["too_many_traitors"] == "", world
    for name, is_too_many in (("byzantine_generals", True), ("signed_generals", False)):
        game = Game(f"protocol={name}&world=three")
        game.make(game.state["in_flight"][0]["lies"][0]["move"])
        assert bool(game.state["too_many_traitors"]) == is_too_many


def test_edited_settings_carry_over_to_a_mutant_as_far_as_its_world_has_them() -> None:
    run = Playthrough(Header(protocol="paxos", mutant="forgets_vote", executor="play"))
    page = Playground().respond(Request(run=run, carried={"acceptors": "5", "learners": "2"}))
    assert page["run"].header.settings == {"acceptors": "5"}


def test_play_stops_once_paxos_only_repeats_its_decision() -> None:
    """The proposers send the decision again and again. All have decided after a dozen frames."""
    playground = Playground()
    page = playground.respond(Request())
    for _ in range(30):
        page = playground.respond(Request(Action.PLAY, page["run"]))
        if page["notice"]:
            break
    assert page["notice"]
    assert sum("Decided" in text for row in page["rows"] for text in row["outputs"]) == 3
