"""The catalogue of protocols. Each protocol is a module or a package, and is found by its name.

Each folder has a family of protocols, and `FAMILY_TITLES` lists the folders in the order of the
lecture. The docstring of each folder says what to read first.

A protocol declares its entry, a `Protocol`, at the end of its module.
"""

import difflib
import enum
import functools
import importlib
import importlib.util
import inspect
import pkgutil
import re
import sys
import traceback
from collections.abc import Iterable, Mapping, Sequence
from operator import attrgetter
from pathlib import Path
from types import ModuleType
from typing import Any

import msgspec

from quorate._platform import shell
from quorate._util.introspection import annotations_of, signature_of
from quorate.errors import UsageError
from quorate.kernel import Actor, Message, Property, World, WorldMaker
from quorate.kernel.actor import plan_of
from quorate.kernel.cost import Pricing
from quorate.kernel.parameters import typed
from quorate.kernel.records import is_frozen_record

__all__ = [
    "Protocol", "all_protocols", "allowed_file", "build_world", "chapters", "class_at",
    "configured", "families", "find", "full_name", "load_module", "names", "paragraphs",
    "settings_of", "sources", "unknown", "world_maker", "worlds_of",
]  # fmt: skip

FAMILY_TITLES = {
    "links": "Nodes, messages and networks",
    "consensus": "Consensus",
    "detectors": "Failure detectors",
    "leases": "Mutual exclusion and leases",
    "commit": "Atomic commit",
    "paxos": "Paxos",
    "groups": "Group communication",
    "byzantine": "Byzantine faults",
    "replication": "Replicated data",
}
"""The title of each folder, in the order in which the lecture first treats its subject."""

WITHIN_MAX = 6
_ABBREVIATIONS = {"2pc": "two_phase_commit", "3pc": "three_phase_commit"}

_RECORDED_PACKAGES = (
    "quorate.kernel.",
    "quorate.properties.",
    "quorate.protocols.",
    "quorate.workbench.adversary.",
    "quorate.workbench.mutants.",
)
"""The packages of ours in which a recording may name classes."""


class Protocol(msgspec.Struct, frozen=True):
    """The catalogue entry of a protocol, which its module declares as PROTOCOL.

    The module's docstring describes the protocol and names its source; those of roles and messages
    describe these. `model` says which failures and timing are tolerated, and `quorum` how many
    nodes must answer. `failure_free` are settings of the main world for a run without failures or
    competing nodes, and `cost` is the cost of such a run. `simulated` names the worlds that are
    made for the simulator, and therefore have `World.unlimited_faults`.
    """

    module: str
    model: str
    quorum: str
    roles: tuple[type[Actor], ...]
    properties: tuple[Property, ...]
    worlds: Mapping[str, WorldMaker]
    cost: Pricing
    failure_free: Mapping[str, object] = {}
    simulated: tuple[str, ...] = ("main",)

    @property
    def name(self) -> str:
        """The name of its module, by which commands find it."""
        return self.module.rpartition(".")[2]

    @property
    def description(self) -> tuple[str, ...]:
        """The paragraphs of its docstring: a title with a summary, then the details."""
        return paragraphs(sys.modules[self.module])

    @property
    def title(self) -> str:
        """Its name in the literature."""
        return self.description[0].partition(": ")[0]

    @property
    def summary(self) -> str:
        """One line that says what it does, without a full stop."""
        return self.description[0].partition(": ")[2].rstrip(".")

    @property
    def messages(self) -> tuple[type[Message], ...]:
        """All messages that its roles handle, as defined; those of other protocols come last."""
        handled = {kind for role in self.roles for kind in plan_of(role).handlers}
        order = {kind: number for number, kind in enumerate(Message.__subclasses__())}

        def place(kind: type[Message]) -> tuple[bool, str, int]:
            return not kind.__module__.startswith(self.module), kind.__module__, order[kind]

        return tuple(sorted(handled, key=place))

    @property
    def stable(self) -> tuple[str, ...]:
        """The fields on stable storage, such as "Acceptor.vote". A role that extends another does
        not repeat its fields."""
        return tuple(
            f"{role.__name__}.{field}"
            for role in self.roles
            for field in (*plan_of(role).stable, *plan_of(role).lazy)
            if not any(hasattr(base, field) for base in role.__bases__ if base in self.roles)
        )


def paragraphs(thing: object) -> tuple[str, ...]:
    """Return the paragraphs of the docstring of a module or class, each on one line."""
    return tuple(
        " ".join(paragraph.split()) for paragraph in (inspect.getdoc(thing) or "").split("\n\n")
    )


def names() -> tuple[str, ...]:
    """Return the names of all protocols, sorted."""
    return tuple(sorted(chapters()))


def chapters() -> dict[str, str]:
    """Return the folder of each protocol, such as `{"swim": "detectors"}`.

    This imports no protocol.
    """
    return {
        protocol.name: chapter.name
        for chapter in pkgutil.iter_modules(__path__)
        for protocol in pkgutil.iter_modules(
            importlib.import_module(f"{__name__}.{chapter.name}").__path__
        )
        if not protocol.name.startswith("_")  # shared by the protocols of a family
    }


def families() -> dict[str, list[str]]:
    """Return the names of the protocols by the title of their family, in the order of the lecture.

    Within a family, the order is that in which the folder's docstring recommends reading them.
    Protocols that it does not mention come last.
    """
    folders = chapters()
    found = {}
    for folder, title in FAMILY_TITLES.items():
        advice = importlib.import_module(f"{__name__}.{folder}").__doc__ or ""
        ordered = dict.fromkeys([*re.findall(r"`(\w+)`", advice), *folders])
        found[title] = [name for name in ordered if folders.get(name) == folder]
    return found


def sources(protocol: Protocol) -> tuple[Path, ...]:
    """Return the source files of a protocol: the one with its entry, then the others, sorted."""
    file = inspect.getsourcefile(importlib.import_module(protocol.module))
    assert file is not None  # it was imported from there
    path = Path(file)
    if path.name != "__init__.py":
        return (path,)
    return (path, *sorted(other for other in path.parent.glob("*.py") if other != path))


def all_protocols() -> tuple[Protocol, ...]:
    """Return every protocol, sorted by name."""
    return tuple(find(name) for name in names())


def full_name(name: str) -> str:
    """Expand the abbreviation `2pc` or `3pc`. Any other name is returned unchanged."""
    return _ABBREVIATIONS.get(name.lower(), name)


def find(name: str) -> Protocol:
    """Return the protocol of this name.

    Raises UsageError, with the known names, if there is none.
    """
    name = full_name(name)
    chapter = chapters().get(name)
    if chapter is None:
        if name and Path(name).is_dir():
            raise UsageError(f"expected a protocol or a Python file, got the directory {name}")
        if Path(name).suffix == ".py":
            raise UsageError(f"expected a built-in protocol, got {name}")
        if Path(f"{name}.py").is_file():
            raise UsageError(f"unknown protocol {name!r}. Did you mean {name}.py?")
        if name.lower() == "raft":
            raise UsageError(
                "Raft is not a built-in protocol; the closest one is multi_paxos. Quorate's "
                "repository has a specification of Raft, which is too large to check completely. "
                "To check a part of it, run this command in a clone:\n"
                "  quorate check examples/gallery/raft.py --states-max 10000"
            )
        raise unknown("protocol", name, names())
    found: Protocol = importlib.import_module(f"{__name__}.{chapter}.{name}").PROTOCOL
    return found


def build_world(protocol: str, world: str = "main", settings: Mapping[str, object] = {}) -> World:
    """Build a world of a protocol, as `configured` does. Raises UsageError for an unknown one."""
    return configured(world_maker(protocol, world), settings)


def configured(maker: WorldMaker, settings: Mapping[str, object]) -> World:
    """Build a world with settings, converting text to the types of the parameters.

    Raises UsageError for an unknown setting, or for a value of another type.
    """
    hints = annotations_of(maker, only=settings)
    defaults = settings_of(maker)
    values: dict[str, Any] = {}
    for name, value in settings.items():
        if name not in defaults:
            raise unknown(
                "setting", name, [f"{key}={default}" for key, default in defaults.items()]
            )
        values[name] = typed(name, value, hints.get(name, type(defaults[name])))
    for name, default in defaults.items():
        if default is inspect.Parameter.empty and name not in values:
            raise UsageError(
                f"{maker.__name__}() is missing the required setting {name!r}; "
                f"pass --set {name}=VALUE"
            )
    made = maker(**values)
    if made is None:
        raise UsageError(f"{maker.__name__}() must return a World, got None")
    if isinstance(made, World) and not made.processes:
        raise UsageError(f"{maker.__name__}() must return a World with processes, got an empty one")
    return made


def world_maker(protocol: str, world: str = "main") -> WorldMaker:
    """Return the function that builds a world of a protocol.

    Raises UsageError for an unknown one.
    """
    worlds = worlds_of(protocol)
    if world not in worlds:
        raise unknown("world", world, worlds)
    if protocol.endswith(".py"):
        return worlds[world]
    return catalogued(worlds[world], unlimited_faults=world in find(protocol).simulated)


def catalogued(maker: WorldMaker, *, unlimited_faults: bool) -> WorldMaker:
    """Return the same worlds, with the assumptions of the catalogue.

    The catalogue's finite worlds omit retransmission to stay small, so the checker may assume that
    every message arrives in the end. `unlimited_faults` is true for a world of the simulator.
    """

    @functools.wraps(maker)
    def make(**settings: Any) -> World:
        world = maker(**settings)
        return msgspec.structs.replace(world, delivers=True, unlimited_faults=unlimited_faults)

    return make


def worlds_of(protocol: str) -> Mapping[str, WorldMaker]:
    """Return the worlds of a protocol of the catalogue, or of a file such as `lock.py`.

    A file defines a function `world`, or several in a mapping WORLDS. Raises UsageError if it has
    neither.
    """
    if not protocol.endswith(".py"):
        return find(protocol).worlds
    module = load_module(Path(protocol).resolve())
    worlds = getattr(module, "WORLDS", None) or {"main": getattr(module, "world", None)}
    if not all(map(callable, worlds.values())):
        raise UsageError(
            f"{protocol} must define a function `world` that returns a World, or a mapping WORLDS; "
            "a Spec works only with quorate check and quorate simulate"
        )
    found: Mapping[str, WorldMaker] = worlds
    return found


def load_module(path: Path) -> ModuleType:
    """Import a module from a file, once. It may import modules from its own folder, and packages
    from the current one."""
    name = f"{__name__}:{path}"
    if name in sys.modules:
        return sys.modules[name]
    spec = importlib.util.spec_from_file_location(name, path)
    if spec is None or spec.loader is None or not path.is_file():
        raise UsageError(f"no such file: {path}")
    _import_from(path.parent, Path.cwd())
    module = importlib.util.module_from_spec(spec)
    sys.modules[name] = module
    try:
        spec.loader.exec_module(module)
    except (Exception, SystemExit) as error:
        del sys.modules[name]
        frames = traceback.extract_tb(error.__traceback__)
        lines = [frame.lineno for frame in frames if frame.filename == str(path)] or [1]
        where = "" if isinstance(error, SyntaxError) else f" in line {lines[-1]}"
        hint = ""
        if frames[-1].filename.endswith("dataclasses.py") and "readonly" in str(error):
            hint = "; remove @dataclass, which actors and messages do not need"
        raise UsageError(f"{path}{where}: {type(error).__name__}: {error}{hint}") from error
    return module


def _import_from(*folders: Path) -> None:
    """Make the modules in these folders importable, as `python -m` does, without hiding others."""
    sys.path += [folder for folder in dict.fromkeys(map(str, folders)) if folder not in sys.path]


def allowed_file(recorded: str, imports: Sequence[str]) -> str:
    """Return the file among `imports` that stands for the Python file that a trace names.

    Importing a file runs it. A trace is data that anybody may have sent, together with a file or
    naming one that is already on this machine, so only the user decides what is imported.

    Raises UsageError if the user has not named a file of that name.
    """
    for file in imports:
        if Path(file).name == Path(recorded).name:
            return file
    raise _not_allowed(recorded)


def _not_allowed(source: str) -> UsageError:
    return UsageError(
        f"the trace needs the code in {source!r}, and importing that would run it; if you trust "
        f"that code, add --import {shell.quote(source)}"
    )


def class_at(place: str, imports: Sequence[str] = ()) -> type:
    """Return the record or enum that a recording names as `package.module:Name` or `FILE.py:Name`.

    Only the catalogue is imported, and the files and modules in `imports`. Raises UsageError if
    the class is neither there nor in a module that has been imported already.
    """
    source, _, name = place.rpartition(":")
    try:
        found: Any = _module_at(source, imports)
        for part in name.split("."):
            found = vars(found)[part]  # unlike getattr, this runs no code
    except (ImportError, KeyError, TypeError) as error:
        raise UsageError(f"cannot import {place}: {error}") from error
    if isinstance(found, type) and (
        issubclass(found, msgspec.Struct | enum.Enum) or is_frozen_record(found)
    ):
        # Our other structs, such as the tasks of the simulator, have methods that import files.
        is_ours = found.__module__.partition(".")[0] == "quorate" and ":" not in found.__module__
        if not is_ours or found.__module__.startswith(_RECORDED_PACKAGES):
            return found
    raise UsageError(f"a recording must name only actors and their values, got {place}")


def _module_at(source: str, imports: Sequence[str]) -> ModuleType:
    if source.startswith(_RECORDED_PACKAGES) and not source.endswith(".py"):
        return importlib.import_module(source)
    for imported in imports:
        if imported.endswith(".py"):
            module = load_module(Path(imported).resolve())
            if Path(imported).name == Path(source).name:
                return module
        else:
            _import_from(Path.cwd())
            importlib.import_module(imported)
    file = str(Path(source).absolute())
    for name, module in list(sys.modules.items()):
        if source == name or file == getattr(module, "__dict__", {}).get("__file__"):
            return module
    raise _not_allowed(source)


def settings_of(maker: WorldMaker) -> dict[str, Any]:
    """Return the settings of a world, with their defaults."""
    return {name: parameter.default for name, parameter in signature_of(maker).parameters.items()}


def unknown(what: str, name: str, known: Iterable[str], listed_by: str = "") -> UsageError:
    """Return the error for an unknown name.

    The message suggests similar names. It also lists all known names, unless `listed_by` is a
    command that lists them.
    """
    options = list(known)
    names = [option.partition("=")[0] for option in options]
    within = [candidate for candidate in names if len(name) > 2 and name in candidate]
    as_typed = {candidate.lower(): candidate for candidate in names}
    near = [as_typed[match] for match in difflib.get_close_matches(name.lower(), as_typed, 3, 0.5)]
    near = near or within[:WITHIN_MAX]
    hint = f" Did you mean {' or '.join(near)}?" if near else ""
    if listed_by:
        return UsageError(f"unknown {what} {name!r}.{hint} For a list, run: {listed_by}")
    choices = f"Choose from: {', '.join(options)}" if options else "None are defined."
    return UsageError(f"unknown {what} {name!r}.{hint} {choices}")
