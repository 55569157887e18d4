"""The log of a replica's process."""

import json
import logging
import sys
from pathlib import Path

from quorate import LocalCluster
from quorate.server.log_format import JsonFormatter, TextFormatter
from support.waiting import wait_until


def test_a_line_has_the_time_in_utc_and_json_keeps_a_traceback_in_one_line() -> None:
    record = logging.makeLogRecord({"msg": "a %s", "args": ("b",), "levelname": "ERROR"})
    record.created = 86_400.25
    assert TextFormatter("n1").format(record) == "1970-01-02T00:00:00.250Z ERROR n1: a b"
    try:
        raise ValueError("broken")
    except ValueError:
        record.exc_info = sys.exc_info()
    [line] = JsonFormatter("n1").format(record).splitlines()
    assert json.loads(line)["exception"].endswith("ValueError: broken")


def test_a_replica_logs_its_election_as_json(tmp_path: Path) -> None:
    with LocalCluster(tmp_path, 1, 0, options={"n1": ["--log-format", "json"]}):
        wait_until(lambda: "election" in (tmp_path / "n1.log").read_text())
    lines = (tmp_path / "n1.log").read_text().splitlines()
    entries = [json.loads(line) for line in lines if not line.startswith("n1 serves")]  # stdout
    [election] = [entry for entry in entries if entry.get("event") == "election"]
    assert election.pop("time").endswith("Z")
    assert (election["level"], election["node"]) == ("info", "n1")
    assert election["message"] == "n1 is the leader now"
