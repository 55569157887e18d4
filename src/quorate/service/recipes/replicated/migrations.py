"""Runs the functions that convert an object's stored data for a new release."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

import msgspec

from quorate._util.comparison import first_difference
from quorate._util.decoding import DECODE_ERRORS
from quorate._util.sizes import format_count
from quorate.errors import BadMessage, InvalidType, InvalidValue
from quorate.service.api.errors import IncompatibleVersion
from quorate.service.recipes.replicated.commands import Migration
from quorate.service.recipes.replicated.definition import ObjectDefinition
from quorate.service.recipes.replicated.instance import name_of
from quorate.service.recipes.replicated.lazy_mapping import Source
from quorate.service.recipes.replicated.transactions import INTERNAL_PREFIX
from quorate.service.recipes.replicated.workspace import Workspace

COUNT_FIELD = "$migrations"
"""The number of migrations that the data has been through. Only a new object lacks this field."""


class Migrations:
    """The migrations of one release of a class, oldest first."""

    def __init__(self, name: str, definition: ObjectDefinition, steps: Sequence[Migration]) -> None:
        self._name = name
        self._definition = definition
        self._steps = steps
        self._count = b"%d" % len(steps)

    def are_due(self, source: Source) -> bool:
        """Check whether the data needs a migration. Raises IncompatibleVersion if it is newer."""
        # Every transaction reads this field. A call that an old release has run before a migration
        # therefore cannot commit after it, which would write data in the old shape.
        count = source.json(COUNT_FIELD)
        if count is None or count == self._count:
            return False
        if not count.isdigit() or len(count) > len(self._count) or int(count) > len(self._steps):
            raise IncompatibleVersion(
                f"object {self._name!r} has been through migration "
                f"{count.decode(errors='replace'):.20}, and this process knows only "
                f"{format_count(len(self._steps), 'migration')}",
                "upgrade this process, or pass all migrations to replicated()",
            )
        return True

    def has_data(self, source: Source) -> bool:
        """Check whether any call has been committed, or has changed the workspace."""
        return source.json(COUNT_FIELD) is not None

    def mark_done(self, workspace: Workspace) -> None:
        """Record that the data needs none of the migrations, as is also true of a new object."""
        workspace.set_field(COUNT_FIELD, self._count)

    def run(self, workspace: Workspace) -> None:
        """Run the migrations that are due. If one raises, the workspace stays as it was."""
        names = workspace.names()
        try:
            data = {name: msgspec.json.decode(workspace.json(name) or b"") for name in names}
        except DECODE_ERRORS as error:
            raise BadMessage(
                f"object {self._name!r} has a field that is not JSON: {error}"
            ) from None
        for step in self._steps[int(workspace.json(COUNT_FIELD) or 0) :]:
            result = step(data)
            if not isinstance(result, dict | None):
                raise InvalidType(
                    f"the migration {name_of(step)} must change its argument or return a dict, "
                    f"got {type(result).__name__}"
                )
            data = data if result is None else result
        fields = {name: self._encode(name, value) for name, value in data.items()}
        for name in names:
            workspace.set_field(name, None)
        for name, json in fields.items():
            workspace.set_field(name, json)
        self.mark_done(workspace)

    def _encode(self, name: str, value: Any) -> bytes:
        # A migration locks the old release out. If it could commit data that the new release cannot
        # load, a mistake in it would leave the object unusable for both.
        if not (isinstance(name, str) and name) or name.startswith(INTERNAL_PREFIX):
            raise InvalidValue(f"a migration must use names of fields as keys, got {name!r:.60}")
        json = _plain_json(name, value)
        if name in self._definition.fields:
            try:
                self._definition.fields[name].codec.decode(json)
            except BadMessage as error:
                raise InvalidValue(
                    f"the migrations of object {self._name!r} were not committed, because after "
                    f"them {error}; correct the migration"
                ) from None
        return json


def _plain_json(name: str, value: Any) -> bytes:
    advice = "a migration must leave only dicts with str keys, lists, str, numbers, bool and None"
    try:
        json = msgspec.json.encode(value)
        difference = first_difference(value, msgspec.json.decode(json))
    except (TypeError, ValueError, RecursionError) as error:
        raise InvalidType(f"{advice}, but {name} cannot be encoded: {error}") from None
    if difference is not None:
        raise InvalidType(f"{advice}, but {name}{difference.path} is {difference.one!r:.60}")
    return json
