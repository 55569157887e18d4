"""The lines that a replica's process writes to stderr, as text or JSON."""

import logging
from datetime import UTC, datetime

import msgspec

from quorate._util.escaping import EscapingFormatter, escaped_json
from quorate.store.config.files import Config, LogFormat
from quorate.store.replication import audit_log


def configure_logging(config: Config, log_format: LogFormat | None) -> None:
    """Send the log to stderr. Other libraries log only their warnings and errors."""
    formatter = JsonFormatter if (log_format or config.log.format) == "json" else TextFormatter
    handler = logging.StreamHandler()
    handler.setFormatter(formatter(config.node))
    logging.basicConfig(handlers=[handler])
    logging.getLogger("quorate").setLevel(config.log.level.upper())
    # Audit events are JSON already, and no log level turns them off.
    audit_log.log.handlers = [logging.StreamHandler()]
    audit_log.log.setLevel(logging.INFO)
    audit_log.log.propagate = False


class TextFormatter(EscapingFormatter):
    """Lines for people: time, level, replica and message."""

    def __init__(self, node: str) -> None:
        super().__init__()
        self._node = node

    def format(self, record: logging.LogRecord) -> str:
        return f"{_time_of(record)} {record.levelname} {self._node}: {super().format(record)}"


class JsonFormatter(logging.Formatter):
    """One JSON object in each line."""

    def __init__(self, node: str) -> None:
        super().__init__()
        self._node = node

    def format(self, record: logging.LogRecord) -> str:
        fields = {
            "time": _time_of(record),
            "level": record.levelname.lower(),
            "node": self._node,
            "logger": record.name,
            "message": record.getMessage().encode(errors="backslashreplace").decode(),
        }
        if event := getattr(record, "event", None):
            fields["event"] = event
        if record.exc_info:
            fields["exception"] = self.formatException(record.exc_info)
        return escaped_json(msgspec.json.encode(fields).decode())


def _time_of(record: logging.LogRecord) -> str:
    moment = datetime.fromtimestamp(record.created, UTC)
    return moment.isoformat(timespec="milliseconds").replace("+00:00", "Z")
