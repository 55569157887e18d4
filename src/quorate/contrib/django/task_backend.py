"""A backend for `django.tasks`, which Django has since version 6.0. Each queue is an outbox.

The module is not named `tasks`, because Celery imports that module of every installed app.
"""

from __future__ import annotations

import dataclasses
import inspect
import traceback
from datetime import datetime
from typing import Any

from django.conf import settings
from django.core.exceptions import ImproperlyConfigured
from django.db import DEFAULT_DB_ALIAS, connections, transaction
from django.tasks import DEFAULT_TASK_BACKEND_ALIAS, signals
from django.tasks.backends.base import BaseTaskBackend
from django.tasks.base import Task, TaskContext, TaskError, TaskResult, TaskResultStatus
from django.utils import timezone
from django.utils.module_loading import import_string

from quorate._util.net import process_name
from quorate.errors import InvalidType
from quorate.service.client.blocking.client import Client
from quorate.service.sql.outbox.message import OutboxMessage
from quorate.service.sql.outbox.outbox import Outbox
from quorate.service.sql.outbox.tasks import UnknownTask

OPTIONS = ("DATABASE", "CONCURRENCY", "ATTEMPTS", "BACKOFF", "POLL", "TTL")


class TaskBackend(BaseTaskBackend):
    """Stores a task in the caller's transaction. The project's workers then call it at least once.

    `OPTIONS` may have `DATABASE`, an alias, and the options of `Outbox.relay` in upper case.

    Attributes:
        outboxes: The outbox of each queue, to list, retry and discard its dead tasks.

    Raises:
        ImproperlyConfigured: If an option is unknown, or `QUEUES` is empty.
    """

    supports_defer = True
    supports_async_task = True

    def __init__(self, alias: str, params: dict[str, Any]) -> None:
        super().__init__(alias, params)
        setting = f"settings.TASKS[{alias!r}]"
        if unknown := set(self.options) - set(OPTIONS):
            raise ImproperlyConfigured(
                f"{setting} has an unknown option {min(unknown)!r}; valid options are "
                f"{', '.join(OPTIONS)}"
            )
        if not self.queues:
            raise ImproperlyConfigured(f"{setting} must list its QUEUES, so workers can serve them")
        self._database = self.options.get("DATABASE", DEFAULT_DB_ALIAS)
        prefix = "tasks" if alias == DEFAULT_TASK_BACKEND_ALIAS else f"tasks-{alias}"
        self.outboxes = {queue: Outbox(f"{prefix}.{queue}") for queue in sorted(self.queues)}

    def enqueue(self, task: Task, args: Any, kwargs: Any) -> TaskResult:
        """Add a task to the current transaction, or commit it if there is none."""
        self.validate_task(task)
        result = self._result(task, "", args, kwargs, timezone.now())  # rejects what is not JSON
        payload = {"task": task.module_path, "args": result.args, "kwargs": result.kwargs}
        at = task.run_after
        if at is not None and timezone.is_naive(at):
            at = timezone.make_aware(at)
        with transaction.atomic(self._database, savepoint=False):
            id = self.outboxes[task.queue_name].send(connections[self._database], payload, at=at)
        result = dataclasses.replace(result, id=id)
        signals.task_enqueued.send(type(self), task_result=result)
        return result

    def serve(self, client: Client) -> None:
        """Let the workers of a client call the tasks of all queues."""
        options = {key.lower(): value for key, value in self.options.items() if key != "DATABASE"}
        for outbox in self.outboxes.values():
            outbox.relay(client, self._database, **options)(self._call)

    def _call(self, message: OutboxMessage) -> None:
        payload = message.payload
        queue = next(
            name for name, effect in self.outboxes.items() if effect.name == message.outbox
        )
        task = _find(payload["task"]).using(backend=self.alias, queue_name=queue)
        enqueued_at = message.created if settings.USE_TZ else timezone.make_naive(message.created)
        result = dataclasses.replace(
            self._result(task, message.id, payload["args"], payload["kwargs"], enqueued_at),
            status=TaskResultStatus.RUNNING,
            started_at=timezone.now(),
            last_attempted_at=timezone.now(),
            # Django counts the attempts by this list. The workers of earlier ones are not known.
            worker_ids=[*[""] * message.failures, process_name()],
        )
        signals.task_started.send(type(self), task_result=result)
        context = [TaskContext(task_result=result)] if task.takes_context else []
        try:
            value = task.call(*context, *result.args, **result.kwargs)
            if inspect.isawaitable(value):  # otherwise it would count as done without having run
                raise InvalidType("task returned an awaitable; define it with `async def`")
        except Exception as error:
            path = f"{type(error).__module__}.{type(error).__qualname__}"
            failure = TaskError(exception_class_path=path, traceback=traceback.format_exc())
            result.errors.append(failure)
            self._finish(result, TaskResultStatus.FAILED, None)
            raise
        self._finish(result, TaskResultStatus.SUCCESSFUL, value)

    def _finish(self, result: TaskResult, status: TaskResultStatus, value: object) -> None:
        result = dataclasses.replace(result, status=status, finished_at=timezone.now())
        object.__setattr__(result, "_return_value", value)  # as Django's own backends do
        # If an error of a receiver counted as one of the task, the task would be called again.
        signals.task_finished.send_robust(type(self), task_result=result)

    def _result(
        self, task: Task, id: str, args: Any, kwargs: Any, enqueued_at: datetime
    ) -> TaskResult:
        return TaskResult(
            task=task,
            id=id,
            status=TaskResultStatus.READY,
            enqueued_at=enqueued_at,
            started_at=None,
            last_attempted_at=None,
            finished_at=None,
            args=args,
            kwargs=kwargs,
            backend=self.alias,
            errors=[],
            worker_ids=[],
        )


def _find(path: str) -> Task:
    """The task with this dotted path. Raises UnknownTask."""
    try:
        task = import_string(path)
    except ImportError as error:
        raise UnknownTask(f"this worker has no task {path!r}: {error}") from None
    # Whoever can write to the table must not thereby be able to call `os.system`.
    if not isinstance(task, Task):
        raise UnknownTask(f"this worker has no task {path!r}: it is not decorated with @task")
    return task
