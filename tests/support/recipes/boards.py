"""Objects with many records, of each kind of class and in each kind of field, without a store."""

import functools
from collections import OrderedDict, defaultdict
from collections.abc import Callable, MutableMapping
from dataclasses import dataclass, field, make_dataclass
from typing import Any, NamedTuple, TypedDict

import attrs
import msgspec
import pydantic

from quorate.recipes.objects.calls.runner import Runner
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.commit.transactions import ObjectTransaction, new_version
from quorate.recipes.objects.commit.workspace import Workspace
from quorate.recipes.objects.schema.definition import definition_of
from support.recipes.documents import Script, commit

COUNT = 200


@dataclass
class Task:
    points: float = 0
    notes: list[Any] = field(default_factory=list)

    @functools.cached_property
    def summary(self) -> list[float]:
        return [self.points]


@dataclass(slots=True)
class SlottedTask:
    points: float = 0
    notes: list[Any] = field(default_factory=list)


@dataclass(frozen=True)
class FrozenTask:
    points: float = 0
    notes: list[Any] = field(default_factory=list)


@attrs.define
class AttrsTask:
    points: float = 0
    notes: list[Any] = attrs.Factory(list)

    @functools.cached_property
    def summary(self) -> list[float]:
        return [self.points]


class ModelTask(pydantic.BaseModel):
    points: Any = 0
    notes: list[Any] = []

    @functools.cached_property
    def summary(self) -> list[float]:
        return [self.points]


class StructTask(msgspec.Struct, gc=False):
    points: float = 0
    notes: list[Any] = []


class TupleTask(NamedTuple):
    points: float = 0
    notes: list[Any] = []  # noqa: RUF012 (a defaultdict needs defaults, which no test uses)


class DictTask(TypedDict, total=False):
    points: float
    notes: list[Any]


RECORDS = Task, SlottedTask, FrozenTask, AttrsTask, ModelTask, StructTask, TupleTask, DictTask
CONTAINERS = list, dict, MutableMapping
ALL_CONTAINERS = *CONTAINERS, OrderedDict, defaultdict


def board_of(container: Any, record: Any = Task, count: int = COUNT) -> Any:
    """Return a class whose field `tasks` has records under the keys or indexes from 0 on."""

    def filled() -> Any:
        tasks = {number: record(points=number, notes=[1]) for number in range(count)}
        if container is defaultdict:
            return defaultdict(record, tasks)
        if container in (list, tuple):
            return container(tasks.values())
        return OrderedDict(tasks) if container is OrderedDict else tasks

    arguments = {list: record, tuple: (record, ...)}.get(container, (int, record))
    fields = [
        ("tasks", container[arguments], field(default_factory=filled)),
        ("spare", record | None, None),
        ("motto", str, ""),
    ]
    return make_dataclass("Board", fields, namespace={"run": Script.run})


def tasks_of(board: Any) -> Any:
    return board.tasks if type(board.tasks) in (list, tuple) else board.tasks.values()


def notes_of(task: Any) -> list[Any]:
    return task["notes"] if type(task) is dict else task.notes


def count_notes(board: Any) -> int:
    return sum(len(notes_of(task)) for task in tasks_of(board))


class Process:
    """One release with its caches. Its first call stores the defaults."""

    def __init__(self, cls: type, document: Document | None = None) -> None:
        self.document = document or Document()
        self.runner = Runner("test", definition_of(cls))
        self.call(id)

    def call(self, function: Callable[[Any], Any]) -> Any:
        workspace = Workspace(self.document)
        result = self.runner.call(workspace, function, (), {})
        assert self.commit(workspace)
        return result

    def transaction(self, workspace: Workspace) -> ObjectTransaction:
        return ObjectTransaction(new_version(), workspace.reads, workspace.writes()[0])

    def commit(self, workspace: Workspace) -> bool:
        return commit(self.document, self.transaction(workspace))

    def read(self, function: Callable[[Any], Any]) -> Any:
        return self.runner.read(self.document, function, (), {})


def warm(container: Any, record: Any = Task) -> Process:
    """Return a process that has cached all tasks of a new board."""
    process = Process(board_of(container, record))
    assert process.read(count_notes) == COUNT
    return process
