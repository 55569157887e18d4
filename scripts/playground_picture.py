"""Takes the picture of the playground, docs/assets/playground.png, from a run of Multi-Paxos.

Usage: python scripts/playground_picture.py
"""

import shutil
import threading
from pathlib import Path

from playwright.sync_api import sync_playwright

from quorate.kernel import Header
from quorate.workbench.playground.api import Playground
from quorate.workbench.playground.autoplay import play_frame
from quorate.workbench.playground.links import EXECUTOR, Playthrough
from quorate.workbench.playground.moves import CrashNode
from quorate.workbench.playground.server import PlaygroundServer
from quorate.workbench.playground.session import Session
from quorate.workbench.trace_world import world_of

PICTURE = Path(__file__).parents[1] / "docs" / "assets" / "playground.png"
VIEWPORT = {"width": 1366, "height": 800}


def pictured_run() -> Playthrough:
    """Play a run in which a follower crashes, and the other replicas continue without it."""
    header = Header(protocol="multi_paxos", executor=EXECUTOR)
    session = Session(world_of(header))

    def play_until(votes: int) -> None:
        while max(len(node.actor.votes) for node in session.nodes[:3]) < votes:
            play_frame(session)

    play_until(votes=6)
    follower = next(node.actor for node in session.nodes if node.actor.leader != node.actor.me)
    session.make(CrashNode(follower.me))
    play_until(votes=8)
    return Playthrough(header, tuple(session.moves))


def main() -> None:
    """Take the picture."""
    with (
        PlaygroundServer(Playground(pictured_run()).call) as server,
        sync_playwright() as playwright,
    ):
        threading.Thread(target=server.serve_forever, daemon=True).start()
        program = shutil.which("chromium")
        browser = playwright.chromium.launch(executable_path=program, args=["--no-sandbox"])
        page = browser.new_page(viewport=VIEWPORT, device_scale_factor=1.5)
        page.goto(server.url)
        page.wait_for_selector("body[aria-busy=false]")
        page.dispatch_event("#source summary", "click")  # leaves more room for the diagram
        page.screenshot(path=PICTURE)
        server.shutdown()


if __name__ == "__main__":
    main()
