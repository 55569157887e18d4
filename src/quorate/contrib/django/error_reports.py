"""Keeps the store's credentials out of Django's error pages and error mails."""

import functools
import re
from collections.abc import Callable
from typing import Any

from django.views.debug import ExceptionReporter

from quorate.store.config.addresses import redact
from quorate.store.config.token_format import TOKEN_PREFIX

_CREDENTIAL = re.compile(rf"(?:quorate|postgres|etcd)[\w+]*://[^\s<]+|{TOKEN_PREFIX}\w+")


@functools.cache
def redact_error_reports() -> None:
    """Make each report show *** in place of a token, a secret or the password in a store's URL."""
    # Django hides values by their names, and neither QUORATE nor ENDPOINTS looks secret. A filter
    # for those names would not be enough: `runserver` copies the environment into each request, so
    # the string also appears among the local variables of the traceback.
    for name in ("get_traceback_html", "get_traceback_text"):
        setattr(ExceptionReporter, name, _redacting(getattr(ExceptionReporter, name)))


def _redacting(render: Callable[[Any], str]) -> Callable[[Any], str]:
    @functools.wraps(render)
    def render_redacted(reporter: Any) -> str:
        return _CREDENTIAL.sub(lambda found: redact(found[0]), render(reporter))

    return render_redacted
