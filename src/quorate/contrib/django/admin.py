"""The pages in Django's admin on which operators see and control jobs and dead messages."""

from collections.abc import Callable
from http import HTTPStatus
from typing import Any

from django.contrib import admin, messages
from django.contrib.admin.utils import quote, unquote
from django.core.exceptions import PermissionDenied
from django.db import DEFAULT_DB_ALIAS, DatabaseError, connections, router
from django.http import HttpResponseBadRequest, HttpResponseRedirect
from django.template.response import TemplateResponse
from django.urls import path, reverse
from django.utils.encoding import escape_uri_path

from quorate.client.async_client import core_of
from quorate.client.blocking.client import async_client_of
from quorate.contrib.django import client
from quorate.contrib.django.models import DeadMessage, Job
from quorate.errors import QuorateError
from quorate.recipes.jobs.operations.summary import summarize
from quorate.recipes.jobs.status import JobStatus
from quorate.recipes.jobs.storage.history import retryable
from quorate.sql.connection import SqlConnection, adapt, run_blocking
from quorate.sql.outbox.catalog import count_dead, display_name
from quorate.sql.outbox.outbox import relayed_aliases
from quorate.sql.outbox.scheduled import ScheduledTable
from quorate.sql.outbox.table import MessageTable
from quorate.store.api.errors import OutcomeUnknown

ACTIONS = {"trigger": "Triggered", "retry": "Retried", "pause": "Paused", "resume": "Resumed"}
"""The methods of `client.jobs` that the buttons call, and their entries in the admin's log."""
DEAD_MAX = 100
"""How many dead messages of each outbox are shown."""


@admin.register(Job)
class JobAdmin(admin.ModelAdmin):
    """Shows the jobs in the store. Viewing needs `view_job`, and the buttons need `change_job`.

    For an admin site of your own, call `site.register(Job, JobAdmin)`.
    """

    def get_urls(self) -> list[Any]:
        # `admin_view` requires a staff user and checks the CSRF token. The names are those that
        # the admin's index and its list of recent actions link to.
        protect = self.admin_site.admin_view
        return [
            path("", protect(self.list_view), name="quorate_job_changelist"),
            path("<path:object_id>/change/", protect(self.job_view), name="quorate_job_change"),
        ]

    def has_add_permission(self, request: Any) -> bool:
        return False

    def has_delete_permission(self, request: Any, obj: Any = None) -> bool:
        return False

    def list_view(self, request: Any) -> Any:
        """List all jobs."""
        return self._respond(request, "job_list", "Jobs", lambda: {"jobs": client.jobs.list()})

    def job_view(self, request: Any, object_id: str) -> Any:
        """Show one job and its latest runs."""
        name = unquote(object_id)

        def read() -> dict[str, Any]:
            if not (jobs := _jobs_named(name)):
                return {"jobs": []}
            runs = client.jobs.runs(name)
            return {"jobs": jobs, "runs": runs, "retryable": retryable(jobs[0].kind, runs)}

        return self._respond(request, "job_runs", name, read)

    def _respond(
        self, request: Any, template: str, title: str, read: Callable[[], dict[str, Any]]
    ) -> Any:
        if request.method == "POST":
            return self._act(request)
        if not self.has_view_or_change_permission(request):
            raise PermissionDenied
        if "trigger" in request.GET:  # the button of either page asks first
            if not self.has_change_permission(request):
                raise PermissionDenied
            name = unquote(request.GET["trigger"])
            template, title = "job_trigger", f"Trigger “{name}”?"
            read = lambda: {"jobs": _jobs_named(name)}  # noqa: E731
        try:
            data = read()
            is_missing = template != "job_list" and not data["jobs"]
            status = HTTPStatus.NOT_FOUND if is_missing else HTTPStatus.OK
        except QuorateError as error:
            store = core_of(async_client_of(client)).describe()  # without any credential
            data = {"jobs": [], "store": store, "store_error": str(error)}
            status = HTTPStatus.SERVICE_UNAVAILABLE
        context = {
            **self.admin_site.each_context(request),
            **data,
            "rows": [(job, summarize(job), self._url_of(job.name)) for job in data["jobs"]],
            "title": title,
            "page": escape_uri_path(request.path),
            "opts": self.opts,
            "may_change": self.has_change_permission(request),
        }
        request.current_app = self.admin_site.name
        return TemplateResponse(request, f"admin/quorate/{template}.html", context, status=status)

    def _url_of(self, name: str) -> str:
        if not name:  # no URL matches an empty name
            return ""
        site = self.admin_site.name
        return str(reverse("admin:quorate_job_change", args=[quote(name)], current_app=site))

    def _act(self, request: Any) -> Any:
        """Carry out the action of a button, log it, and return to the same page."""
        # The name is quoted, because a browser would change the line breaks in it.
        action, name = request.POST.get("action"), request.POST.get("job")
        if not self.has_change_permission(request):
            raise PermissionDenied
        if action not in ACTIONS or name is None:
            return HttpResponseBadRequest(f"expected a job, and one of: {', '.join(ACTIONS)}")
        job = Job(name=unquote(name))
        run = [unquote(request.POST["run"])] if action == "retry" and "run" in request.POST else []
        try:
            run_id = getattr(client.jobs, action)(job.name, *run)
        except OutcomeUnknown as error:
            # The action may have taken effect, so the log must show who requested it.
            requested = " ".join([action, *run])
            self.log_change(request, job, f"Requested to {requested}; the outcome is unknown.")
            text = f"The request to {action} “{job}” may or may not have taken effect: {error}"
            self.message_user(request, text, messages.WARNING)
        except QuorateError as error:
            self.message_user(request, f"Could not {action} “{job}”: {error}", messages.ERROR)
        else:
            done = ACTIONS[action]
            self.log_change(request, job, f"{done} the run {run_id}." if run_id else f"{done}.")
            text = f"The run {run_id} will be repeated." if run_id else f"{done} “{job}”."
            self.message_user(request, text, messages.SUCCESS)
        return HttpResponseRedirect(request.get_full_path())


@admin.register(DeadMessage)
class DeadMessageAdmin(admin.ModelAdmin):
    """Shows the dead messages in the default database, and in each alias that has a relay.

    Viewing needs `view_deadmessage`, retrying `change_deadmessage`, and discarding
    `delete_deadmessage`. The page does not use the store.
    """

    def get_urls(self) -> list[Any]:
        view = self.admin_site.admin_view(self.list_view)
        return [path("", view, name="quorate_deadmessage_changelist")]

    def has_add_permission(self, request: Any) -> bool:
        return False

    def list_view(self, request: Any) -> Any:
        """List the oldest dead messages of each outbox."""
        if request.method == "POST":
            return self._act(request)
        if not self.has_view_or_change_permission(request):
            raise PermissionDenied
        context = {
            **self.admin_site.each_context(request),
            "databases": [run_blocking(_read_dead(alias)) for alias in _outbox_aliases()],
            "title": "Dead messages",
            "opts": self.opts,
            "may_retry": self.has_change_permission(request),
            "may_discard": self.has_delete_permission(request),
        }
        request.current_app = self.admin_site.name
        return TemplateResponse(request, "admin/quorate/dead_messages.html", context)

    def _act(self, request: Any) -> Any:
        """Retry or discard one message, log that, and return to the list."""
        fields = ("action", "database", "outbox", "id")
        action, alias, stored, id = (request.POST.get(field, "") for field in fields)
        is_retry = action == "retry"
        if not (self.has_change_permission if is_retry else self.has_delete_permission)(request):
            raise PermissionDenied
        if action not in ("retry", "discard") or alias not in _outbox_aliases():
            return HttpResponseBadRequest("expected a database, and one of: retry, discard")
        sql = adapt(connections[alias])
        if obstacle := run_blocking(_change_dead(sql, stored, id, is_retry=is_retry)):
            self.message_user(request, f"Message {id} {obstacle}.", messages.ERROR)
        else:
            text = f"Message {id} {'will be retried' if is_retry else 'was discarded'}."
            self.log_change(request, DeadMessage(id=id), text)
            self.message_user(request, text, messages.SUCCESS)
        return HttpResponseRedirect(request.get_full_path())


def _jobs_named(name: str) -> list[JobStatus]:
    return [job for job in client.jobs.list() if job.name == name]


def _outbox_aliases() -> list[str]:
    return [
        alias
        for alias in connections
        if alias in relayed_aliases.values()
        or (alias == DEFAULT_DB_ALIAS and router.allow_migrate(alias, "quorate"))
    ]


async def _read_dead(alias: str) -> dict[str, Any]:
    """Return what the page shows of one database."""
    outboxes = []
    try:
        sql = adapt(connections[alias])
        for stored, count in (await count_dead(sql)).items():
            name = display_name(stored, relayed_aliases)
            dead = await MessageTable(sql, name, stored_as=stored).dead(DEAD_MAX)
            outboxes.append({"name": name, "stored": stored, "count": count, "dead": dead})
    except (DatabaseError, QuorateError) as error:
        return {"alias": alias, "error": str(error)}
    return {"alias": alias, "outboxes": outboxes}


async def _change_dead(sql: SqlConnection, stored: str, id: str, *, is_retry: bool) -> str | None:
    """Retry or discard a dead message. Return None, or else why nothing was changed."""
    name = display_name(stored)
    table = MessageTable(sql, name, stored_as=stored)
    row = await table.find(id) if is_retry else None
    if row and await ScheduledTable(sql, name, stored_as=stored).is_cancelled(row.message):
        return "is a time of a cancelled message, and can only be discarded"
    is_done = await (table.requeue(id) if is_retry else table.discard(id))
    return None if is_done else "is no longer among the dead messages"
