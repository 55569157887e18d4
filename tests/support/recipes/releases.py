"""Builds the classes of several releases, and lets them share one object without a store."""

import functools
from collections.abc import Callable
from copy import deepcopy
from dataclasses import field, make_dataclass
from typing import Any

import quorate
from quorate.admin.objects.field_removal import delete_fields
from quorate.recipes.codec.schema_changes import Migration
from quorate.recipes.codec.schema_check import check_fields
from quorate.recipes.objects.calls.runner import Runner
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.commit.transactions import ObjectTransaction, new_version
from quorate.recipes.objects.commit.workspace import Workspace
from quorate.recipes.objects.schema.definition import definition_of
from quorate.recipes.objects.schema.stored_schema import SCHEMA_FIELD, decode_schema
from support.recipes.documents import commit


def record(class_name: str, /, *, frozen: bool = False, **fields: Any) -> Any:
    """Return a dataclass. A field is an annotation, or that and a default or a default factory."""
    specs: list[Any] = []
    for name, spec in fields.items():
        if not isinstance(spec, tuple):
            specs.append((name, spec))
        elif callable(spec[1]):
            specs.append((name, spec[0], field(default_factory=spec[1])))
        else:
            specs.append((name, *spec))
    return make_dataclass(class_name, specs, frozen=frozen)


def shop(annotation: Any, default: Any) -> Any:
    """Return the class of an object whose only field is called `value`."""
    return record("Shop", value=(annotation, lambda: deepcopy(default)))


def recursive(define: Callable[[Any], Any]) -> Any:
    """Return an alias whose definition refers to the alias itself."""
    type Alias = define(Alias)
    return Alias


def migrated(kind: type, *migrations: Migration, **declarations: Any) -> Any:
    """Return a later release of a class, which has further migrations or declarations."""
    return quorate.schema_changes(migrations=migrations, **declarations)(
        type(kind.__name__, (kind,), {})
    )


def change_nothing(data: dict[str, Any]) -> None:
    """Serve as a migration that only replaces the schema."""


class SharedObject:
    """An object that has one process for each class. Each class in `kinds` makes a first call."""

    def __init__(self, *kinds: type) -> None:
        self.document = Document()
        self._runner = functools.cache(lambda kind: Runner("shop", definition_of(kind)))
        for kind in kinds:
            self.call(kind)

    def call(self, kind: type, command: Callable[[Any], Any] = lambda _: None) -> Any:
        """Commit a command. Like a real batch, this also commits what a failed call has left."""
        workspace = Workspace(self.document)
        try:
            return self._runner(kind).call(workspace, command, (), {})
        finally:
            if writes := workspace.writes()[0]:
                transaction = ObjectTransaction(new_version(), workspace.reads, writes)
                assert commit(self.document, transaction)
                self._check_import()

    def _check_import(self) -> None:
        """Assert that an import accepts whatever any sequence of releases has stored."""
        if (schema := self.document.json(SCHEMA_FIELD)) is not None:
            names = Workspace(self.document).names()
            fields = {name: self.document.json(name) or b"" for name in names}
            check_fields(decode_schema(schema).types, fields)

    def update(self, kind: type, function: Callable[[Any], Any]) -> None:
        """Replace the field `value` by a function's result for it."""
        self.call(kind, lambda state: setattr(state, "value", function(state.value)))

    def read(self, kind: type, function: Callable[[Any], Any] = lambda state: state.value) -> Any:
        runner = self._runner(kind)
        return runner.read(runner.migrated(self.document), function, (), {})

    def remove_fields(self, kind: type) -> None:
        """Delete the fields that a class lacks, as `quorate objects remove-fields` does."""
        workspace = Workspace(self.document)
        delete_fields(workspace, self._runner(kind).migrate(workspace).unknown_fields)
        transaction = ObjectTransaction(new_version(), workspace.reads, workspace.writes()[0])
        assert commit(self.document, transaction)

    def contents(self) -> dict[str, bytes | None]:
        """Return the JSON of all fields, including the schema."""
        return {name: self.document.json(name) for name in self.document.fields}
