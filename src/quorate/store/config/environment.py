"""Settings from environment variables.

Each field of a configuration has one: `directory` is QUORATE_DIRECTORY, and `cert` in the table
[tls] is QUORATE_TLS_CERT. A field needs no code of its own for that.
"""

import os
import typing
from collections.abc import Iterator, Mapping
from typing import Any

import msgspec

from quorate._util.decoding import DECODE_ERRORS
from quorate._util.type_preparation import prepared
from quorate._util.variables import check_variable
from quorate.errors import UsageError

PREFIX = "QUORATE"
TUNING_PREFIXES = "QUORATE_TIMING_", "QUORATE_CLOCKS_", "QUORATE_LIMITS_", "QUORATE_LOG_"
"""The variables that may have the same value for any replicas on a machine."""
DIRECTORY_VARIABLE = "QUORATE_DIRECTORY"
LOCATION_PREFIXES = DIRECTORY_VARIABLE, "QUORATE_TLS_", "QUORATE_LISTEN_"
"""The variables whose text is one path or address."""


def variables(cls: type[msgspec.Struct]) -> dict[str, tuple[tuple[str, ...], Any]]:
    """Return the variable of each setting, with the setting's path of names and its type."""
    return {"_".join((PREFIX, *path)).upper(): (path, hint) for path, hint in _settings(cls, ())}


def override(
    fields: dict[str, Any], cls: type[msgspec.Struct], environ: Mapping[str, str], base: str = ""
) -> None:
    """Replace the fields from a file by those in the environment. An empty variable is ignored.

    Relative paths start at the directory `base`, if that is given.

    Raises:
        UsageError: If a value has the wrong type, or a path or an address has stray text.
    """
    for variable, ((*tables, name), hint) in variables(cls).items():
        if text := environ.get(variable):
            if hint is str and variable.startswith(LOCATION_PREFIXES):
                _check_location(variable, text, base)
            table = fields
            for section in tables:
                table = table.setdefault(section, {})
            try:
                table[name] = msgspec.to_builtins(_parse(text, hint))
            except DECODE_ERRORS as error:
                raise UsageError(f"${variable}: {error}") from error


def _check_location(variable: str, text: str, base: str) -> None:
    try:
        check_variable(variable, text, base)
    except UsageError as error:
        # A replica that has run with this value would find the corrected directory empty.
        used = os.path.abspath(os.path.join(base, os.path.expanduser(text)))
        if variable != DIRECTORY_VARIABLE or not os.path.isdir(used):
            raise
        raise UsageError(
            f"{error}. The replica's data is in {used!r}: while the replica is stopped, first move "
            "the contents of that directory into the one that you meant, which must be empty"
        ) from None


def only_tuning(cls: type[msgspec.Struct], environ: Mapping[str, str]) -> dict[str, str]:
    """Return an environment for the replicas of a local cluster, which its own files describe."""
    # QUORATE_NODE or QUORATE_DIRECTORY may have been exported for another cluster. All replicas
    # would inherit the same name, or would write into that cluster's directory.
    ignored = {name for name in variables(cls) if not name.startswith(TUNING_PREFIXES)}
    return {name: text for name, text in environ.items() if name not in ignored}


def _settings(
    cls: type[msgspec.Struct], path: tuple[str, ...]
) -> Iterator[tuple[tuple[str, ...], Any]]:
    for field in msgspec.structs.fields(cls):
        is_union = type(None) in typing.get_args(field.type)
        hint = typing.get_args(field.type)[0] if is_union else field.type
        if isinstance(hint, type) and issubclass(hint, msgspec.Struct):
            yield from _settings(hint, (*path, field.encode_name))
        else:
            yield (*path, field.encode_name), hint


def _parse(text: str, hint: Any) -> Any:
    if typing.get_origin(hint) in (dict, list, tuple):
        return msgspec.json.decode(text, type=prepared(hint))
    return msgspec.convert(text, prepared(hint), strict=False)
