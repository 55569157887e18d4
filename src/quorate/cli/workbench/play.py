"""The command `quorate play`."""

import contextlib
import threading
from collections.abc import Callable
from concurrent.futures import Future
from pathlib import Path
from queue import Empty, SimpleQueue
from typing import Annotated

from msgspec.structs import replace

from quorate import protocols
from quorate._util import local_page
from quorate._util.parameters import Argument, Json, Option
from quorate.cli.browser import NoBrowser, announce
from quorate.cli.hang_detector import detect_hangs
from quorate.errors import UsageError
from quorate.kernel import Header, Kind
from quorate.workbench import display
from quorate.workbench.playground.api import Playground, Request, error_response
from quorate.workbench.playground.links import EXECUTOR, Playthrough
from quorate.workbench.playground.server import PlaygroundServer
from quorate.workbench.playground.session import TooLarge
from quorate.workbench.playground.trace_import import run_of
from quorate.workbench.trace_world import open_trace
from quorate.workbench.traces.reader import read_header
lazy from quorate.workbench.studies.lecture import find_claim

PORT = 7300
"""The default port. It is fixed, so that links to runs stay valid after a restart."""
POLL_S = 0.5
HANG_INTERVAL_S = 1.0
"""How often the user's code is sampled. A player waits for the page, so this is short."""


def play_command(
    protocol: Annotated[
        str | None,
        Argument(
            metavar="PROTOCOL",
            help="A name from `quorate protocols`, your own FILE.py, or a TRACE.json. "
            "Default: paxos.",
        ),
    ] = None,
    world: Annotated[
        str | None, Option(metavar="NAME", help="The world to open. Default: main.")
    ] = None,
    settings: display.Settings = [],  # noqa: B006 - the parser copies it
    mutant: display.MutantName = None,
    imports: display.Imports = [],  # noqa: B006
    claim: Annotated[
        str | None,
        Option(
            metavar="NAME[:N]",
            help="Open the first (or Nth) run of a claim from `quorate lecture`.",
        ),
    ] = None,
    port: Annotated[
        int | None,
        Option(
            min=0,
            max=65535,
            metavar="N",
            help=f"The port to listen on. Default: {PORT}, or a free one if that is in use.",
        ),
    ] = None,
    no_browser: NoBrowser = False,
    json: Json = False,
) -> int:
    """Control a run in the browser: deliver, drop or forge messages, fire timers, crash nodes.

    The page is served on the loopback interface until you press Ctrl-C.
    """
    is_trace = protocol is not None and _names_trace(protocol)
    if claim and protocol:
        raise UsageError("--claim cannot be combined with PROTOCOL")
    if (claim or is_trace) and (world or settings or mutant):
        raise UsageError(
            "--world, --set and --mutant cannot be combined with a trace or --claim, which "
            "determine the world"
        )

    if claim:
        run = _run_of_claim(claim)
    elif is_trace:
        try:
            run = _run_of_trace(Path(str(protocol)), imports)
        except TooLarge as error:
            raise UsageError(f"{error}; read this trace with `quorate replay`") from error
    else:
        header = Header(
            protocol=protocol or "paxos",
            world=world or "main",
            mutant=mutant,
            settings=display.parse_settings(settings),
            executor=EXECUTOR,
        )
        run = Playthrough(header)

    playground = Playground(run)
    with detect_hangs(HANG_INTERVAL_S, loading=True):
        playground.respond(Request())  # report a mistake here, not in the browser
    requests = SimpleQueue[tuple[bytes, Future[str]]]()

    def call(request: bytes) -> str:
        response = Future[str]()
        requests.put((request, response))
        return response.result()

    with _listen(call, port) as server, contextlib.suppress(KeyboardInterrupt):
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            announce("playground", server.url, json=json)
            if not no_browser:
                local_page.open_in_browser(server.url)
            # The user's code runs in the main thread, because only there can a signal interrupt it.
            while True:
                # An endless wait would miss a Ctrl-C that the system delivers to another thread.
                with contextlib.suppress(Empty):
                    request, response = requests.get(timeout=POLL_S)
                    response.set_result(_respond(playground, request))
        finally:
            server.shutdown()
    return 0


def _respond(playground: Playground, request: bytes) -> str:
    """Respond to a request of the page, or name the place where the user's code hangs."""
    try:
        with detect_hangs(HANG_INTERVAL_S, loading=True):
            return playground.call(request)
    except UsageError as hang:
        text = f"{hang}. Look there for an endless loop."
    except SystemExit:
        text = "The file's code must not call `exit`."
    return error_response(text, is_about_file=True)


def _names_trace(argument: str) -> bool:
    path = Path(argument)
    if path.suffix:
        return path.suffix != ".py"
    return path.is_file() and protocols.full_name(argument) not in protocols.names()


def _run_of_trace(path: Path, imports: list[str]) -> Playthrough:
    if read_header(path).executor == "runtime":
        raise UsageError(f"{path} is the recording of a single node; open it with `quorate replay`")
    world, trace = open_trace(path, imports)
    run = run_of(trace)
    shown = Playground(run).respond(Request())["explanations"]
    # A file that ends after a complete line is valid, but then lacks the violation that it names.
    name = trace.header.violated
    is_invariant = any(prop.name == name and prop.kind is Kind.ALWAYS for prop in world.properties)
    if is_invariant and name not in (explanation["name"] for explanation in shown):
        problem = f"the run in {path} does not violate “{name}”, as its header says"
        if not trace.header.protocol.endswith(".py"):
            raise UsageError(f"{problem}; the file is cut off, or is from another version")
        return replace(
            run, title=f"Either the code has changed, or the file is cut off: {problem}."
        )
    return run


def _run_of_claim(claim: str) -> Playthrough:
    name, _, number = claim.partition(":")
    traced = [
        (finding.trace, finding.title) for finding in find_claim(name).findings() if finding.trace
    ]
    runs = {str(index): run for index, run in enumerate(traced, start=1)}
    if not runs:
        raise UsageError(f"claim {name} has no run to play; see `quorate lecture {name}`")
    if (number or "1") not in runs:
        raise UsageError(f"unknown run {number} of claim {name}. Choose from: {', '.join(runs)}")
    return run_of(*runs[number or "1"])


def _listen(call: Callable[[bytes], str], port: int | None) -> PlaygroundServer:
    try:
        return PlaygroundServer(call, PORT if port is None else port)
    except OSError as error:
        if port is None:
            return PlaygroundServer(call)
        raise UsageError(f"cannot listen on port {port}: {error.strerror}; try --port 0") from error
