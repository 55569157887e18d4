"""The options with which `quorate tx` finds the participants of two-phase commit."""

import os
import pkgutil
import sys
from collections.abc import Iterable
from typing import Annotated

from quorate._util.parameters import Option
from quorate.errors import InvalidValue, UsageError
from quorate.sql.two_phase.file_directory import FileDirectory
from quorate.sql.two_phase.participant import AnyParticipant

NamedDirectories = Annotated[
    list[str] | None,
    Option(
        "--directory",
        metavar="NAME=PATH",
        help="The path of a FileDirectory. Repeat the option for each directory.",
    ),
]
NamedParticipants = Annotated[
    list[str] | None,
    Option(
        "--participant",
        metavar="NAME=OBJECT",
        help="One of your own participants. For example, stock=shop:stock imports `stock` from "
        "shop.py. Repeat the option for each participant.",
    ),
]


def read_participants(
    directories: Iterable[str] | None, objects: Iterable[str] | None
) -> dict[str, AnyParticipant]:
    """Return the participants of the options --directory and --participant, by name."""
    participants: dict[str, AnyParticipant] = {}
    for arguments, load in (directories, FileDirectory), (objects, _import_participant):
        for argument in arguments or ():
            name, _, location = argument.partition("=")
            if not (name and location) or name in participants:
                raise InvalidValue(
                    "each participant must have a unique name, as in --directory uploads=PATH, "
                    f"got {argument!r}"
                )
            participants[name] = load(location)
    return participants


def _import_participant(target: str) -> AnyParticipant:
    sys.path.insert(0, os.getcwd())
    try:
        participant: AnyParticipant = pkgutil.resolve_name(target)
    except Exception as error:
        raise UsageError(f"cannot import the participant {target!r}: {error}") from None
    return participant
