"""The results of tentative calls, in a form that outlives the process that has made them."""

import contextlib
import sys
from collections.abc import Callable
from typing import Any

import msgspec

from quorate._util.escaping import escaped
from quorate.errors import BadMessage, InvalidType, UsageError
from quorate.recipes.codec import Codec
from quorate.recipes.objects.schema.type_checksums import (
    TypeChecksums,
    checksums_of,
    has_same_types,
)

_DETAILS = Codec(tuple[tuple[Any, ...], dict[str, Any]], "an exception")


class StoredOutcome(msgspec.Struct, array_like=True, gc=False):
    """The result or the exception of a call, in the form in which it is stored.

    If the call returned, `encoded` holds the result. If it raised an exception, `encoded` holds the
    exception's arguments and attributes, and `error_class` names its module and class.
    """

    encoded: bytes
    error_class: tuple[str, str] | None = None
    types: TypeChecksums = {}


def outcome_of_result(codec: Codec, encoded: bytes) -> StoredOutcome:
    """Return the outcome for a newly encoded result, with checksums of the result's types."""
    return StoredOutcome(encoded, types=checksums_of(codec.decode(encoded)))


def outcome_of_error(error: BaseException) -> StoredOutcome:
    """Encode an exception, with its arguments and attributes if they are built-in data."""
    try:
        details = _DETAILS.encode((error.args, vars(error)))
    except UsageError:
        details = _DETAILS.encode(((escaped(str(error)),), {}))
    return StoredOutcome(details, (type(error).__module__, type(error).__qualname__))


def decode_result(codec: Codec, outcome: StoredOutcome) -> Any:
    """Decode a stored result, which another release of the program may have encoded.

    Raises InvalidType if the result no longer fits the command's annotation.
    """
    try:
        result = codec.decode(outcome.encoded)
        if not has_same_types(result, outcome.types):
            raise BadMessage(f"it was stored with other types than those of {result!r:.80}")
    except BadMessage as error:
        json = outcome.encoded.decode(errors="replace")
        raise InvalidType(
            f"the call has taken effect, but its result {json:.200} no longer fits the command's "
            f"annotation: {error}"
        ) from None
    return result


def unwrap(codec: Callable[[], Codec], outcome: StoredOutcome) -> Any:
    """Return a stored value, or raise a stored exception."""
    if outcome.error_class is None:
        return decode_result(codec(), outcome)
    args, attributes = _DETAILS.decode(outcome.encoded)
    # The name comes from a file. Importing its module, or calling whatever has that name, would let
    # anybody who can write to the directory run code here.
    module, name = outcome.error_class
    cls: Any = sys.modules.get(module)
    for part in name.split("."):
        cls = getattr(cls, "__dict__", {}).get(part)
    error = None
    if isinstance(cls, type) and issubclass(cls, Exception):
        with contextlib.suppress(Exception):  # for example, a group needs exceptions as arguments
            error = cls.__new__(cls, *args)
    if error is None:
        raise RuntimeError(f"{module}.{name}: {', '.join(map(str, args))}")
    vars(error).update(attributes)
    raise error
