"""Runs the user's commands and read functions on stored data. Nothing here does I/O."""

from __future__ import annotations

import logging
from collections import Counter
from collections.abc import Callable
from typing import Any

from quorate.errors import UsageError
from quorate.service.recipes.replicated.definition import CommandDefinition, ObjectDefinition
from quorate.service.recipes.replicated.document import Document
from quorate.service.recipes.replicated.instance import TemporaryInstance, copied, name_of
from quorate.service.recipes.replicated.lazy_mapping import Source
from quorate.service.recipes.replicated.migrations import migrate
from quorate.service.recipes.replicated.schema_resolver import ResolvedSchema, SchemaResolver
from quorate.service.recipes.replicated.stored_schema import SCHEMA_FIELD
from quorate.service.recipes.replicated.workspace import Workspace

logger = logging.getLogger("quorate")

CACHED_FIELD_BYTES = 4 << 10
"""Reads share the decoded value of a larger field. A smaller one is decoded for each read."""
LARGE_FIELD_BYTES = 256 << 10
"""The size from which a field that every call decodes causes a warning."""
CHECKED_READ_INTERVAL = 64
CHECKED_BYTES_PER_READ = 128
"""The first read with each function is checked for changes, and then a sample. The interval grows
with the size of the shared values, so that the check has a constant average cost."""


class WriteNeeded(Exception):
    """A read cannot be served before a migration or a default value has been committed."""


class Runner:
    """Turns stored data into instances of one class, and their changes back into data.

    Attributes:
        definition: The class.
    """

    def __init__(self, name: str, definition: ObjectDefinition) -> None:
        self.definition = definition
        self._resolver = SchemaResolver(name, definition, lambda text: self.warn_once(text, text))
        self._name = name
        self._defaults: dict[str, bytes] | None = None
        self._cache: dict[str, tuple[int, Any]] = {}  # large fields, with their stamps
        self._reads = Counter[object]()
        self._warnings: set[object] = set()

    # The schema.

    def resolve(self, source: Source) -> ResolvedSchema | None:
        """Compare the class with the stored schema. Returns None if migrations are due.

        Raises IncompatibleVersion, and InvalidType if the object belongs to another class.
        """
        # Every transaction reads this field. A call that an old release has run before a migration
        # therefore cannot commit after it, which would write data in the old shape.
        return self._resolver.resolve(source.json(SCHEMA_FIELD))

    def migrate(self, workspace: Workspace) -> ResolvedSchema:
        """Add the due migrations to the workspace, and return its schema. Raises as `resolve`."""
        schema = self.resolve(workspace)
        if schema is None:
            schema = self._resolver.resolve(None)
            assert schema is not None, "a new object needs no migrations"
            migrate(self._name, self.definition, schema, workspace)
        return schema

    # Commands.

    def call(
        self,
        workspace: Workspace,
        function: Callable[..., Any],
        args: tuple[Any, ...],
        kwargs: dict[str, Any],
    ) -> Any:
        """Run a command, and add its changes to the workspace. If it raises, it changes nothing."""
        schema = self.migrate(workspace)
        instance = TemporaryInstance(self.definition, schema.resolution, workspace, self.default)
        try:
            result = instance.run(function, args, kwargs)
            instance.save(workspace)
        finally:
            instance.close()
        if workspace.json(SCHEMA_FIELD) != schema.json:
            workspace.set_field(SCHEMA_FIELD, schema.json)
        for name, json in instance.stored.items():
            if json is not None and len(json) >= LARGE_FIELD_BYTES:
                self.warn_once(
                    ("large", name),
                    f"each call decodes and encodes all {len(json):,} bytes of "
                    f"{self.definition.fields[name].label}, which makes calls slow; keep data that "
                    "grows in a field that is annotated as MutableMapping",
                )
        return result

    def call_for_json(
        self,
        workspace: Workspace,
        command: CommandDefinition,
        args: tuple[Any, ...],
        kwargs: dict[str, Any],
    ) -> bytes:
        """Run `call`, and return the JSON of the result, which must fit its annotation."""

        def run(state: Any) -> bytes:
            result = command.method(state, *args, **kwargs)
            return command.result_codec.encode(copied(result, f"the result of {command.name}"))

        json: bytes = self.call(workspace, run, (), {})
        return json

    def default(self, name: str) -> bytes:
        """Return the JSON for a field that is not stored."""
        # One evaluation serves all reads and calls of this copy, so that a field with a default
        # such as uuid4() keeps its value until a call stores it.
        if self._defaults is None:
            self._defaults = self.definition.defaults()
        return self._defaults[name]

    # Reads.

    def read(
        self,
        source: Source,
        function: Callable[..., Any],
        args: tuple[Any, ...],
        kwargs: dict[str, Any],
    ) -> Any:
        """Return the result of a read function. Any thread may call this for the document.

        Raises UsageError if the function is found to change the state, and WriteNeeded.
        """
        schema = self.resolve(source)
        if schema is None:
            raise WriteNeeded
        document = source if isinstance(source, Document) else None
        sequence = -1 if document is None else document.sequence
        shared, shared_bytes = ({}, 0) if document is None else self._shared_values(document)
        key = getattr(function, "__code__", None)
        count = self._reads[key]
        self._reads[key] = count + 1
        is_checked = not count % (CHECKED_READ_INTERVAL + shared_bytes // CHECKED_BYTES_PER_READ)
        instance = TemporaryInstance(
            self.definition, schema.resolution, source, self.default, shared, is_checked
        )
        try:
            if document is not None:
                self._share_large_values(document, sequence, instance)
            return instance.run(function, args, kwargs)
        finally:
            try:
                if is_checked:
                    self._require_unchanged(instance, function)
                if self._has_invented_values(source, instance):
                    self._cache = {}
                    raise WriteNeeded
            finally:
                instance.close()

    def write_and_read(
        self,
        workspace: Workspace,
        function: Callable[..., Any],
        args: tuple[Any, ...],
        kwargs: dict[str, Any],
    ) -> Any:
        """Add to the workspace what a read has needed, and run that read there."""
        self.call(workspace, lambda _state: None, (), {})
        return self.read(workspace, function, args, kwargs)

    def _shared_values(self, document: Document) -> tuple[dict[str, Any], int]:
        """Return the cached values of the fields that have not changed, and their stored size."""
        values, size = {}, 0
        for name, (stamp, value) in self._cache.items():
            if (field := document.fields.get(name)) is not None and field.stamp == stamp:
                values[name] = value
                size += field.size
        return values, size

    def _share_large_values(
        self, document: Document, sequence: int, instance: TemporaryInstance
    ) -> None:
        for name, json in instance.stored.items():
            if json is None or len(json) < CACHED_FIELD_BYTES:
                continue
            stamp = document.stamp_of(name)
            # Another thread may have changed the field since it was decoded. The old value must not
            # be kept under the new stamp, where it would be served until the next change.
            is_consistent = document.sequence == sequence and sequence % 2 == 0
            if is_consistent and not self.definition.fields[name].codec.has_defaultdict:
                self._cache = {**self._cache, name: (stamp, instance.values[name])}

    def _has_invented_values(self, source: Source, instance: TemporaryInstance) -> bool:
        """Check whether the instance has a default that another read would not get again."""
        if None not in instance.stored.values() or source.json(SCHEMA_FIELD) is None:
            return False
        first = self.definition.first_defaults
        return any(
            json is None and self.default(name) != first[name]
            for name, json in instance.stored.items()
        )

    def _require_unchanged(self, instance: TemporaryInstance, function: Callable[..., Any]) -> None:
        if (name := instance.changed_field()) is not None:
            self._cache = {}
            self._reads.clear()  # the next read is checked, too
            raise UsageError(
                f"a read must not change the state, but {name_of(function)} changed "
                f"{self.definition.fields[name].label}, which was undone; decorate it with "
                "@quorate.command, and pass it to call()"
            )

    # Warnings.

    def warn_once(self, topic: object, message: str) -> None:
        """Log a warning about the object, unless this copy has logged one on that topic."""
        if topic not in self._warnings:
            self._warnings.add(topic)
            logger.warning("object %r: %s", self._name, message)
