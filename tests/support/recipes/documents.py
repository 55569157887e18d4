"""Runs commands on a `Document`, without a store."""

from collections.abc import Callable, MutableMapping
from dataclasses import dataclass, field
from typing import Any

from msgspec import msgpack

import quorate
from quorate.recipes.objects.calls.runner import Runner
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.commit.transactions import ObjectTransaction, Request, new_version
from quorate.recipes.objects.commit.workspace import Workspace
from quorate.recipes.objects.schema.definition import definition_of


@dataclass
class Script:
    """A class with one field of each kind, whose command runs any function."""

    count: int = 0
    notes: list[Any] = field(default_factory=list)
    plain: dict[str, int] = field(default_factory=dict)
    items: MutableMapping[str, Any] = field(default_factory=dict)

    @quorate.command
    def run(self, function: Callable[..., Any], *args: Any) -> Any:
        return function(self, *args)


def prepare(
    document: Document, *functions: Callable[[Any], Any], kind: type = Script
) -> ObjectTransaction:
    """Run functions as the commands of one batch, and return its transaction."""
    workspace, runner = Workspace(document), Runner("test", definition_of(kind))
    for function in functions:
        runner.call(workspace, function, (), {})
    return ObjectTransaction(new_version(), workspace.reads, workspace.writes()[0])


def commit(document: Document, transaction: Any, writer: int = 0, **options: Any) -> bool:
    """Apply a request. The place of the writer 0 is given up at once."""
    is_accepted = document.apply(msgpack.encode(Request(writer, transaction, **options)))
    document.queue.pop(0, None)
    return is_accepted


def run_on(document: Document, function: Callable[[Any], Any], kind: type = Script) -> int:
    """Commit a function as a command, and return the size of its transaction."""
    transaction = prepare(document, function, kind=kind)
    assert commit(document, transaction)
    return len(msgpack.encode(transaction))
