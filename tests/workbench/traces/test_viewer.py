"""The page of a run in a browser: what it draws, and how it reacts to mouse and keyboard."""

import re
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Browser, Page

from quorate.kernel import Crash, Header
from quorate.workbench.explanation import explained_diagram
from quorate.workbench.modelcheck import check
from quorate.workbench.mutants import find_mutants
from quorate.workbench.sim import Faults, simulate
from quorate.workbench.traces.diagram_model import SpaceTime, build_diagram
from quorate.workbench.traces.html import html
from quorate.workbench.traces.logical_clocks import lamport_clocks, precedes, vector_clocks
from support.workbench.sim.toys import HEADER, Clumsy, Counter, Sender, run, toy_world
from support.workbench.traces.conditions import stormy
from workbench.explanation.test_explanation import counterexample as paxos_counterexample

pytestmark = pytest.mark.external
Opened = Callable[[SpaceTime], Page]


@pytest.fixture
def opened(browser: Browser, tmp_path: Path) -> Iterator[Opened]:
    """Opens the page of a diagram. Any error in the browser fails the test."""
    complaints: list[str] = []
    context = browser.new_context(viewport={"width": 1280, "height": 800}, offline=True)

    def show(diagram: SpaceTime) -> Page:
        path = tmp_path / "run.html"
        path.write_text(html(diagram))
        page = context.new_page()
        page.on("console", lambda message: complaints.append(message.text))
        page.on("pageerror", lambda error: complaints.append(str(error)))
        page.on("requestfailed", lambda request: complaints.append(request.url))
        page.goto(path.as_uri())
        page.wait_for_selector("html[data-ready]")
        return page

    yield show
    context.close()
    assert complaints == []


def test_a_violation_is_explained_and_its_steps_show_their_code(opened: Opened) -> None:
    page = opened(explained_diagram(paxos_counterexample("forgets_vote")))
    assert shown(page)["drawn"]["marks"] == 3
    page.locator("#why .fact a").first.click()
    assert shown(page)["step"] == 13
    assert "ctx.output(Decided(" in " ".join(page.locator("#detail .ran").all_inner_texts())


def shown(page: Page) -> dict[str, Any]:
    """What the page reports as drawn, after it has drawn it."""
    page.evaluate("new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))")
    state: dict[str, Any] = page.evaluate("window.quorate")
    return state


def long_run() -> SpaceTime:
    world, trace = stormy("multi_paxos", "main", {"nodes": 5, "values": 3}, 2)
    return build_diagram(trace, world.processes)


def counterexample() -> SpaceTime:
    mutant = next(m for m in find_mutants("paxos") if m.name == "quorum_too_small")
    violation = check(mutant.world(), header=Header(protocol="paxos", executor="check")).violation
    assert violation is not None
    assert violation.trace is not None
    return build_diagram(violation.trace, mutant.world().processes)


def test_a_counterexample_is_drawn_whole(opened: Opened) -> None:
    diagram = counterexample()
    page = opened(diagram)
    drawn = shown(page)
    apart = sum(not message.local for message in diagram.messages)
    assert drawn["drawn"] == {
        "steps": len(diagram.steps),
        "messages": apart,
        "stamps": 0,
        "marks": 0,
    }
    assert page.text_content("#violated") == "violates agreement"
    assert not page.is_visible("#axis"), "a checker's steps have no time"
    page.click("#violated")
    assert shown(page)["step"] == len(diagram.steps) - 1


def test_the_page_works_if_the_browser_rejects_to_change_the_address(opened: Opened) -> None:
    world = toy_world(Sender("s", ("c",)), Counter("c"))
    trace = run(world).trace
    assert trace is not None
    page = opened(build_diagram(trace, world.processes))
    # Safari and Firefox do this while a key is held down.
    refuse = "() => { throw new DOMException('', 'SecurityError') }"
    page.evaluate(f"() => {{ history.replaceState = {refuse} }}")
    page.keyboard.press("j")
    page.keyboard.press("j")
    assert shown(page)["step"] == 1
    assert "Step 2 on" in (page.text_content("#detail") or "")


def test_only_the_visible_part_of_a_long_run_is_drawn(
    opened: Opened,
) -> None:
    diagram = long_run()
    page = opened(diagram)
    first = shown(page)
    assert (first["steps"], first["messages"]) == (len(diagram.steps), len(diagram.messages))
    assert 10 < first["drawn"]["steps"] < 100
    before = page.screenshot()
    page.fill("#scrub", str(len(diagram.steps) // 2))
    second = shown(page)
    assert second["top"] == len(diagram.steps) // 2
    assert page.screenshot() != before
    assert re.match(rf"steps {len(diagram.steps) // 2 + 1:,}–", page.text_content("#where") or "")
    page.keyboard.press("End")
    assert shown(page)["top"] > second["top"]
    page.keyboard.press("0")
    assert shown(page)["drawn"]["steps"] == len(diagram.steps)
    box = page.locator("#strip").bounding_box()
    assert box is not None
    page.keyboard.press("+")
    page.mouse.click(box["x"] + 20, box["y"] + box["height"] - 5)
    assert shown(page)["top"] > 0


def test_the_overview_and_the_wheel_scroll(opened: Opened) -> None:
    page = opened(long_run())
    page.mouse.move(400, 400)
    page.mouse.wheel(0, 2_200)
    assert shown(page)["top"] == pytest.approx(100)
    page.mouse.wheel(0, -9_999_999)
    assert shown(page)["top"] == 0


def test_the_details_of_a_step_show_its_messages_changes_and_causes(opened: Opened) -> None:
    diagram = long_run()
    clocks = vector_clocks(diagram)
    index = next(
        index
        for index, step in enumerate(diagram.steps)
        if step.received is not None and step.changes and step.sent and index > 100
    )
    step = diagram.steps[index]
    assert step.received is not None
    received = diagram.messages[step.received]
    page = opened(diagram)
    page.evaluate(f"location.hash = 'step={index + 1}'")
    assert shown(page)["step"] == index
    text = page.inner_text("#detail")
    assert step.title in text
    assert f"{received.name} sent in step {(received.sent or 0) + 1}" in text
    for change in step.changes:
        assert change in text
    for number in step.sent:
        message = diagram.messages[number]
        assert f"→ {diagram.nodes[message.target]}" in text
        if message.local:
            assert "(within the node)" in text
        elif message.received is not None:
            assert f"received in step {message.received + 1}" in text
    everything = range(len(diagram.steps))
    past = sum(precedes(diagram, clocks, other, index) for other in everything)
    future = sum(precedes(diagram, clocks, index, other) for other in everything)
    assert f"{past:,} earlier steps may have influenced it" in text
    assert f"{future:,} later steps may depend on it" in text
    assert f"Lamport's clock: {lamport_clocks(diagram)[index]}\n" in text
    entries = zip(diagram.nodes, clocks[index], strict=False)
    assert "vector clock: " + ", ".join(f"{n} {count}" for n, count in entries if count) in text
    page.click(f"#detail a:has-text('step {(received.sent or 0) + 1}')")
    assert shown(page)["step"] == received.sent


def test_steps_and_messages_can_be_selected_by_mouse_and_keyboard(opened: Opened) -> None:
    diagram = counterexample()
    page = opened(diagram)
    page.keyboard.press("j")
    page.keyboard.press("j")
    assert shown(page)["step"] == 1
    page.keyboard.press("k")
    assert shown(page)["step"] == 0
    page.keyboard.press("l")
    following = next(
        i for i, s in enumerate(diagram.steps) if i and s.node == diagram.steps[0].node
    )
    assert shown(page)["step"] == following
    page.keyboard.press("m")
    received = diagram.messages[diagram.steps[following].received or 0]
    assert shown(page)["step"] == received.sent
    page.keyboard.press("Escape")
    assert shown(page)["step"] == -1
    zoom = shown(page)["zoom"]
    box = page.locator("#view").bounding_box()
    assert box is not None
    lane = (box["width"] - 104 - 18) / len(diagram.nodes)

    def point(step: int) -> tuple[float, float]:
        node = diagram.steps[step].node
        return box["x"] + 104 + 18 + node * lane, box["y"] + 30 + 16 + step * zoom

    page.mouse.click(*point(following))
    assert shown(page)["step"] == following
    page.keyboard.press("Escape")
    arrow = next(m for m in diagram.messages if m.received is not None and not m.local)
    (x1, y1), (x2, y2) = point(arrow.sent or 0), point(arrow.received or 0)
    page.mouse.click((x1 + x2) / 2, (y1 + y2) / 2)
    assert shown(page)["message"] == diagram.messages.index(arrow)
    assert f"in step {(arrow.received or 0) + 1}" in page.inner_text("#detail")


def test_steps_can_be_found_and_filtered(opened: Opened) -> None:
    diagram = long_run()
    page = opened(diagram)
    crashes = [i for i, step in enumerate(diagram.steps) if isinstance(step.event, Crash)]
    page.keyboard.press("/")
    page.keyboard.type("crash")
    assert shown(page)["hits"] == len(crashes)
    page.keyboard.press("Enter")
    assert shown(page)["step"] == crashes[0]
    page.keyboard.press("Escape")
    page.uncheck("#types label:has-text('Heartbeat') input")
    heartbeats = sum(
        step.received is not None and diagram.messages[step.received].name == "Heartbeat"
        for step in diagram.steps
    )
    assert shown(page)["rows"] == len(diagram.steps) - heartbeats
    page.check("#types label:has-text('Heartbeat') input")
    page.uncheck("#lanes label:has-text('n1') input")
    assert shown(page)["rows"] == sum(diagram.nodes[step.node] != "n1" for step in diagram.steps)


def test_light_and_dark_time_and_help_are_a_key_away(opened: Opened) -> None:
    page = opened(long_run())
    looks = {page.screenshot()}
    for key in ("d", "t", "?"):
        page.keyboard.press(key)
        shown(page)
        looks.add(page.screenshot())
    assert len(looks) == 4
    assert page.is_visible("dialog >> text=space steps evenly, or by time")


def test_the_logical_clocks_of_all_steps_are_a_key_away(opened: Opened) -> None:
    page = opened(counterexample())
    without = page.screenshot()
    page.keyboard.press("c")
    assert shown(page)["drawn"]["stamps"] > 10
    assert page.screenshot() != without
    page.click("#stamps")
    assert shown(page)["drawn"]["stamps"] == 0


def test_text_of_a_trace_is_never_treated_as_markup(opened: Opened) -> None:
    evil = "</script><script>document.title='gone'</script><b>"
    world = toy_world(Sender(evil, ("c",)), Clumsy("c"))
    trace = run(world).trace
    assert trace is not None
    page = opened(build_diagram(trace, world.processes))
    page.keyboard.press("j")
    shown(page)
    assert page.title() != "gone"
    assert page.locator("b").count() == 0
    assert evil in page.inner_text("#lanes")


def test_an_empty_run_has_a_page_too(opened: Opened) -> None:
    diagram = build_diagram(simulated_nothing(), ())
    assert shown(opened(diagram))["drawn"] == {"steps": 0, "messages": 0, "stamps": 0, "marks": 0}


def simulated_nothing() -> Any:
    trace = simulate(toy_world(), seed=0, faults=Faults(heal_ms=0), header=HEADER).trace
    assert trace is not None
    return trace
