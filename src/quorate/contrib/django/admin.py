"""The pages in Django's admin that list jobs and their runs, and trigger, pause and resume them."""

from __future__ import annotations

from collections.abc import Callable
from http import HTTPStatus
from typing import Any

from django.contrib import admin, messages
from django.contrib.admin.utils import quote, unquote
from django.core.exceptions import PermissionDenied
from django.http import HttpResponseBadRequest, HttpResponseRedirect
from django.template.response import TemplateResponse
from django.urls import path, reverse

from quorate.contrib.django import client
from quorate.contrib.django.models import Job
from quorate.errors import QuorateError
from quorate.service.api.errors import OutcomeUnknown
from quorate.service.client.async_client import core_of
from quorate.service.client.blocking.client import async_client_of

ACTIONS = {"trigger": "Triggered", "pause": "Paused", "resume": "Resumed"}
"""The methods of `client.jobs` that the buttons call, and their entries in the admin's log."""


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
            jobs = [job for job in client.jobs.list() if job.name == name]
            return {"jobs": jobs, "runs": client.jobs.runs(name) if jobs else []}

        response = self._respond(request, "job_runs", name, read)
        if response.status_code == HTTPStatus.OK and not response.context_data["rows"]:
            response.status_code = HTTPStatus.NOT_FOUND
        return response

    def _respond(
        self, request: Any, template: str, title: str, read: Callable[[], dict[str, Any]]
    ) -> Any:
        if request.method == "POST":
            return self._act(request)
        if not self.has_view_or_change_permission(request):
            raise PermissionDenied
        status = HTTPStatus.OK
        try:
            data = read()
        except QuorateError as error:
            store = core_of(async_client_of(client)).describe()  # without any credential
            data = {"jobs": [], "store": store, "store_error": str(error)}
            status = HTTPStatus.SERVICE_UNAVAILABLE
        context = {
            **self.admin_site.each_context(request),
            **data,
            "rows": [(job, self._url_of(job.name)) for job in data["jobs"]],
            "title": title,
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
        try:
            getattr(client.jobs, action)(job.name)
        except OutcomeUnknown as error:
            # The action may have taken effect, so the log must show who requested it.
            self.log_change(request, job, f"Requested to {action}; the outcome is unknown.")
            text = f"The request to {action} “{job}” may or may not have taken effect: {error}"
            self.message_user(request, text, messages.WARNING)
        except QuorateError as error:
            self.message_user(request, f"Could not {action} “{job}”: {error}", messages.ERROR)
        else:
            self.log_change(request, job, f"{ACTIONS[action]}.")
            self.message_user(request, f"{ACTIONS[action]} “{job}”.", messages.SUCCESS)
        return HttpResponseRedirect(request.get_full_path())
