"""The audit log in the directory of `quorate init`, for changes that no replica can attribute.

A certificate is issued without any replica, and a revocation or rotation reaches the replicas as a
changed file. Only the command itself knows who has run it, and where.
"""

import os
import socket
from pathlib import Path

from quorate._platform.processes import user_id
from quorate._util.files import explain_os_errors, open_file
from quorate.store.replication.audit_log import AuditEvent, audit_line

AUDIT_FILE = "audit.jsonl"
LOGIN_VARIABLES = "SUDO_USER", "LOGNAME", "USER", "USERNAME"


def record(directory: Path, event: AuditEvent, **details: object) -> None:
    """Append an event. Call this before the change, which must not happen unrecorded.

    Raises:
        UsageError: If the file cannot be written.
    """
    login = next(filter(None, map(os.environ.get, LOGIN_VARIABLES)), None)
    line = audit_line(event, login=login, uid=user_id(), host=socket.gethostname(), **details)
    file = directory / AUDIT_FILE
    with (
        explain_os_errors(f"cannot write {file}"),
        open(file, "a", encoding="ascii", opener=open_file) as stream,
    ):
        print(line, file=stream)
