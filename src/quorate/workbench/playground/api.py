"""The API of the playground's page: a single call with a JSON request and a JSON response."""

import enum
import re
from collections.abc import Sequence
from typing import Any

import msgspec
from msgspec.structs import replace

from quorate import protocols
from quorate._util.type_preparation import prepared
from quorate.errors import ProtocolBug, QuorateError, UsageError
from quorate.kernel import Header
from quorate.kernel.parameters import typed
from quorate.kernel.values import encode_hook
from quorate.workbench.lint.introspection import error_location
from quorate.workbench.mutants import find_mutants, world_maker
from quorate.workbench.playground.autoplay import is_repetition, next_move, play_frame
from quorate.workbench.playground.causes import silent_traitors, too_many_traitors
from quorate.workbench.playground.links import EXECUTOR, Playthrough, fragment_of, run_in
from quorate.workbench.playground.moves import Lie, Move, StartNode
from quorate.workbench.playground.page_state import Data, page_state
from quorate.workbench.playground.protocol_file import ProtocolFile
from quorate.workbench.playground.session import ImpossibleMove, Session, TooLarge
from quorate.workbench.playground.violation_search import find_violation, search_obstacle
from quorate.workbench.trace_world import as_checked, world_of

FIRST_RUN = Playthrough(Header(protocol="paxos", executor=EXECUTOR))
NODES_MAX = 24
COUNT_MAX = 100
"""The largest count, such as of nodes or requests, that a built-in protocol's setting may have."""
UNITS = ("_ms", "_ppm")
BEYOND_THE_MODEL = (
    "This protocol has no rule for what would happen next, because its model excludes a lie or "
    "another fault of this run. Drop the message in question, or go back to before the fault."
)


class Action(enum.Enum):
    """The action that the page asks the playground to perform after replaying a run's moves."""

    SHOW = "show"
    ADVANCE = "advance"
    PLAY = "play"
    SEARCH = "search"


class Request(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A request to perform an action on a run.

    The run is `run` if that is given, or else the one in a link's `fragment`. Without either, it is
    the run with which the playground was started. `carried` has the settings that the player edited
    in the previous world. They apply as far as the run's world has settings of these names.
    """

    action: Action = Action.SHOW
    run: Playthrough | None = None
    fragment: str = ""
    carried: dict[str, Any] = {}


class Playground:
    """Handles the requests of the page. Each response depends on its request alone.

    Args:
        first: The run to show if a request names none. If its protocol is a file, that is the only
            file that requests may name: they come from links, which anybody can write.
    """

    def __init__(self, first: Playthrough = FIRST_RUN) -> None:
        self._first = first
        own = protocols.full_name(first.header.protocol)
        self._menu = protocols.families() | ({"Your file": [own]} if own.endswith(".py") else {})
        self._protocols = [name for family in self._menu.values() for name in family]
        self._file = ProtocolFile(own) if own.endswith(".py") else None
        self._latest: tuple[object, Session] | None = None

    def call(self, request: str | bytes) -> str:
        """Respond to a `Request` with what the page shows, or with {"error": text}.

        An error also has "is_about_file", which is true if the run is one of the user's file. An
        edit can then correct the error, so the page must keep the run.
        """
        is_about_file = False
        try:
            decoded = msgspec.json.decode(request, type=prepared(Request))
            run = self._run_of(decoded)
            is_about_file = self._is_own(run.header)
            response = self.respond(replace(decoded, run=run))
        except (QuorateError, msgspec.DecodeError) as error:
            return error_response(str(error), is_about_file=is_about_file)
        except Exception as error:  # the user's property or world has raised an exception
            return error_response(f"{error!r}{error_location(error)}", is_about_file=is_about_file)
        return msgspec.json.encode(response, enc_hook=encode_hook).decode()

    def respond(self, request: Request) -> Data:
        """Perform the action of a request, and return the data for the page.

        Raises UsageError for an unknown world or an impossible move.
        """
        run = self._run_of(request)
        self._admit(run.header)
        if self._file is not None and self._is_own(run.header):
            self._file.refresh()
        if request.carried:
            run = replace(run, header=_with_settings(run.header, request.carried))
            self._admit(run.header)

        header = run.header
        if self._is_own(header):
            return self._respond_for_file(request.action, run)
        try:
            return self._perform(request.action, run)
        except UsageError:
            raise
        except Exception as error:
            has_lied = any(isinstance(move, Lie) for move in run.moves or ())
            if excuse := _excuse(header, has_lied):
                raise UsageError(excuse) from error
            raise

    def _run_of(self, request: Request) -> Playthrough:
        run = request.run or (run_in(request.fragment) if request.fragment else self._first)
        protocol = protocols.full_name(run.header.protocol)
        return replace(run, header=replace(run.header, protocol=protocol))

    def _is_own(self, header: Header) -> bool:
        return header.protocol.endswith(".py") and header.protocol in self._protocols

    def _respond_for_file(self, action: Action, run: Playthrough) -> Data:
        """Perform an action on as much of a run as the file's present code can reproduce."""
        try:
            return self._perform(action, run)
        except ImpossibleMove as error:
            if run.moves is None or error.index >= len(run.moves):
                raise
            notice = (
                f"With the file's present code, {error}. The run stops before that move, and "
                "keeps the later ones until you make a new move."
            )
            # The next edit may make the later moves possible again, so the address keeps its place.
            kept = {"notice": notice, "fragment": fragment_of(run)}
            return self._perform(Action.SHOW, replace(run, at=error.index)) | kept

    def _perform(self, action: Action, run: Playthrough) -> Data:
        moves = run.moves
        if moves is None:
            moves = tuple(StartNode(process.me) for process in world_of(run.header).processes)
        at = len(moves) if run.at is None else max(0, min(run.at, len(moves)))
        session = self._session(run.header, moves[:at])
        latest = self._latest
        self._latest = None  # an action that fails leaves the session unusable

        notice = None
        if action in (Action.ADVANCE, Action.PLAY):
            if action is Action.PLAY:
                play_frame(session)
            elif move := next_move(session):
                session.make(move)
            if len(session.moves) == at:
                notice = "Nothing more happens by itself."
            elif (
                action is Action.PLAY and is_repetition(session, at) and session.execution.at_rest()
            ):
                notice = "From here on, the nodes only repeat themselves."
        elif action is Action.SEARCH:
            broken = len(session.broken_assumptions)
            result = find_violation(session)
            notice = result.text
            if not result.found:  # take back the repairs that the search began with
                session = self._session(run.header, moves[:at])
                latest = self._latest
            elif len(session.broken_assumptions) > broken:
                run = replace(run, header=as_checked(run.header, session.world))
                session = self._session(run.header, session.moves)
                latest = self._latest
        # A failed `ctx.require` names an invariant, so it is shown as a violation.
        if any(not isinstance(error, ProtocolBug) for error in session.errors):
            faults = session.forged if run.header.mutant else session.broken_assumptions
            if excuse := _excuse(run.header, bool(faults)):
                raise UsageError(excuse)
        self._latest = latest

        if len(session.moves) > at:
            run = Playthrough(run.header, tuple(session.moves), len(session.moves))
        else:
            run = Playthrough(run.header, moves, at, run.title)
        setup = self._setup(run.header)
        return {
            "run": run,
            "fragment": fragment_of(run),
            "notice": notice,
            "is_repetition": action is Action.PLAY and is_repetition(session, at),
            "setup": setup,
            "search_obstacle": search_obstacle(session),
            "silent_traitors": silent_traitors(session),
            "too_many_traitors": too_many_traitors(session, run.header, setup["settings"]),
            **page_state(session, run.header),
        }

    def _admit(self, header: Header) -> None:
        """Raise UsageError if the playground must not open the world that `header` describes.

        This rejects unknown protocols, files that the user did not pass to `quorate play`, and
        settings that are large enough to exhaust the memory.
        """
        if header.protocol.endswith(".py"):
            if header.protocol not in self._protocols:
                raise UsageError(
                    f"a link is not allowed to open a file; run: quorate play {header.protocol}"
                )
            return

        if header.protocol not in self._protocols:
            raise protocols.unknown("protocol", header.protocol, self._protocols)
        defaults = protocols.settings_of(world_maker(header.protocol, header.world, header.mutant))
        for name, value in header.settings.items():
            if type(defaults.get(name)) is int and not name.endswith(UNITS) and value is not None:
                most = max(COUNT_MAX, defaults[name])
                if typed(name, value, int) > most:
                    raise TooLarge(f"{name} must be at most {most} in the playground, got {value}")

    def _session(self, header: Header, moves: Sequence[Move]) -> Session:
        """Return a session in which `moves` have been made.

        Most requests add one move to the previous request, so its session is reused if possible.
        """
        # A node that lies is a traitor from the start, so that its earlier outputs do not count.
        liars = {move.node for move in moves if isinstance(move, Lie)}
        key = (header, liars, self._file and self._file.version)
        latest = self._latest
        self._latest = None
        if latest and latest[0] == key and latest[1].moves == list(moves[: len(latest[1].moves)]):
            session = latest[1]
        else:
            world = world_of(header)
            if len(world.processes) > NODES_MAX:
                raise TooLarge(
                    f"the world must have at most {NODES_MAX} nodes in the playground, got "
                    f"{len(world.processes)}"
                )
            session = Session(world, liars)

        for move in moves[len(session.moves) :]:
            session.make(move)
        self._latest = (key, session)
        return session

    def _setup(self, header: Header) -> Data:
        """Return the options for choosing a world, and the description of the chosen world."""
        name = header.protocol
        maker = world_maker(name, header.world, header.mutant)
        mutants = {mutant.name: mutant.summary for mutant in find_mutants(name)}
        settings = protocols.settings_of(maker) | header.settings
        setup: Data = {
            "families": self._menu,
            "worlds": list(protocols.worlds_of(name)),
            "mutants": list(mutants),
            "settings": {key: _as_typed(value) for key, value in settings.items()},
            "title": name,
            "summary": protocols.paragraphs(maker)[0],
            "model": None,
            "version": self._file.version if self._file else 0,
            "overrides": _overrides(header),
            "mistake": mutants.get(header.mutant or ""),
        }
        if not name.endswith(".py"):
            protocol = protocols.find(name)
            setup["title"] = protocol.title
            # Another world may leave the protocol's model on purpose, and says so itself.
            if header.world == "main":
                setup |= {"summary": protocol.summary, "model": protocol.model}
        return setup


def error_response(text: str, *, is_about_file: bool) -> str:
    """Return the response to a request that has failed; see `Playground.call`."""
    return msgspec.json.encode({"error": text, "is_about_file": is_about_file}).decode()


def _with_settings(header: Header, settings: dict[str, Any]) -> Header:
    """Return a header with those of `settings` that its world has."""
    known = protocols.settings_of(world_maker(header.protocol, header.world, header.mutant))
    return replace(header, settings={name: settings[name] for name in settings if name in known})


def _overrides(header: Header) -> str:
    """Name the settings with which the checker or the simulator has found a run, if any."""
    settings = (
        header.network and f"network {header.network.value}",
        header.crashes is not None and f"crashes {header.crashes}",
        header.synchronous is False and "no synchrony, so that messages may be late or lost",
    )
    text = ", ".join(setting for setting in settings if setting)
    return text and f"This run was found with {text}."


def _excuse(header: Header, is_beyond_model: bool) -> str:
    """Return a plain message for a Python error that is no bug of the protocol, or else "".

    The catalogue's code may fail on faults that its model rules out, and on a count of zero. The
    author of a file needs to see the error itself.
    """
    if header.protocol.endswith(".py"):
        return ""
    if is_beyond_model:
        return BEYOND_THE_MODEL
    low = [f"{key}={it}" for key, it in header.settings.items() if re.fullmatch(r"0|-\d+", str(it))]
    return f"This world cannot run with {' and '.join(low)}; choose a larger value." if low else ""


def _as_typed(value: object) -> str:
    """Format a setting as a user would type it after --set."""
    return str(value.value if isinstance(value, enum.Enum) else value)
