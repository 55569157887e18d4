"""The results of tentative calls, in a form that outlives the process that has made them."""

from __future__ import annotations

import sys
from collections.abc import Callable
from typing import Any

from quorate._util.escaping import escaped
from quorate.errors import InvalidType, UsageError
from quorate.service.recipes.codec import Codec
from quorate.service.recipes.replicated.log import StoredOutcome

_DETAILS = Codec(tuple[tuple[Any, ...], dict[str, Any]], "an exception")


def outcome_of_value(codec: Callable[[], Codec], value: object) -> StoredOutcome:
    """Encode what a command has returned."""
    try:
        return StoredOutcome(codec().encode(value))
    except UsageError as error:
        return outcome_of_error(InvalidType(f"the command has run, but {error}"))


def outcome_of_error(error: BaseException) -> StoredOutcome:
    """Encode an exception, with its arguments and attributes if they are built-in data."""
    try:
        details = _DETAILS.encode((error.args, vars(error)))
    except UsageError:
        details = _DETAILS.encode(((escaped(str(error)),), {}))
    return StoredOutcome(details, (type(error).__module__, type(error).__qualname__))


def unwrap(codec: Callable[[], Codec], outcome: StoredOutcome) -> Any:
    """Return a stored value, or raise a stored exception."""
    if outcome.error_class is None:
        return codec().decode(outcome.encoded)
    args, attributes = _DETAILS.decode(outcome.encoded)
    # The name comes from the store. Importing its module, or calling whatever has that name, would
    # let anybody who can write to the store run code here.
    module, name = outcome.error_class
    kind: Any = sys.modules.get(module)
    for part in name.split("."):
        kind = getattr(kind, "__dict__", {}).get(part)
    if not (isinstance(kind, type) and issubclass(kind, Exception)):
        raise RuntimeError(f"{module}.{name}: {', '.join(map(str, args))}")
    error = kind.__new__(kind, *args)
    vars(error).update(attributes)
    raise error
