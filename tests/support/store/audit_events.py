"""Collects the audit events of the replicas that run in this process."""

import json
import logging
from typing import Any


class AuditEvents(logging.Handler):
    """The events so far. The fixture `audit_events` provides one."""

    def __init__(self) -> None:
        super().__init__()
        self._events: list[dict[str, Any]] = []

    def emit(self, record: logging.LogRecord) -> None:
        self._events.append(json.loads(record.getMessage()))

    def find(self, audit: str, **wanted: Any) -> list[dict[str, Any]]:
        """Return the events of one kind that have these fields."""
        wanted["audit"] = audit
        return [event for event in self._events if wanted.items() <= event.items()]
