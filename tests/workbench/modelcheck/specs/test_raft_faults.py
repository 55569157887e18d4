"""Violations of Raft's rules, inserted into a trace of etcd's raft: each is noticed at once."""

from typing import Any

import pytest

from workbench.modelcheck.specs.test_trace_validation import RAFT, followed, lines_of

Line = dict[str, Any]
TRACE = lines_of("etcd_raft.ndjson")
MEMBERS = lines_of("etcd_raft_members.ndjson")


def line(number: int, trace: list[Line] = TRACE, **changes: Any) -> Line:
    """A line of a trace with some entries of its event changed."""
    event = dict(trace[number - 1]["event"])
    for name, value in changes.items():
        event[name] = {**event[name], **value} if isinstance(value, dict) else value
    return {"event": event}


FAULTS: dict[str, tuple[list[Line], Line, Line]] = {
    "a node hears of a newer term and stays in its own": (
        TRACE[:19],
        line(20),
        line(20, state={"term": 0}),
    ),
    "a node votes for two candidates in a term": (
        [
            *TRACE[:18],
            line(13, nid="2", state={"vote": "2"}),
            line(16, nid="2", state={"vote": "2"}, msg={"from": "2"}),
            line(17, nid="2", state={"vote": "2"}),
            *TRACE[22:26],
            line(23, state={"term": 1, "vote": "1"}, msg={"from": "2"}),
        ],
        line(25, state={"vote": "1"}, msg={"to": "2", "reject": True}),
        line(25, state={"vote": "1"}, msg={"to": "2"}),
    ),
    "a node votes for a candidate whose log is behind": (
        TRACE[:132],
        line(133),
        line(133, msg={"reject": False}),
    ),
    "a vote leaves before it is on disk": (TRACE[:21], line(22), line(27)),
    "a candidate counts a vote twice": ([*TRACE[:18], line(18)], line(17), line(28)),
    "a leader commits what no majority has": (
        TRACE[:142],
        line(143),
        line(143, state={"commit": 3}),
    ),
    "a leader commits an entry of an older term by counting": (
        [
            *TRACE[:165],
            line(166, msg={"entries": 0}),
            *TRACE[167:170],
            line(178, msg={"entries": 0}),
            line(179, log=3, msg={"index": 3}),
            line(180, log=3),
            line(186, log=4, msg={"index": 3}),
        ],
        line(170),
        line(170, state={"commit": 3}),
    ),
    "a late request cuts off what is committed": (
        [*TRACE[:208], line(178, state={"commit": 5}, log=5)],
        line(207),
        line(207, log=4, msg={"index": 4}),
    ),
    "a follower commits an entry that it lacks": (
        TRACE[:203],
        line(204),
        line(204, state={"commit": 5}, msg={"reject": False}),
    ),
    "a disk loses an entry": (TRACE[:177], line(7, log=4), line(7, log=3)),
    "a node starts as a leader": (TRACE[:9], line(10), line(10, role="StateLeader")),
    "a node stands for election before it has read its disk": (TRACE[:11], line(12), line(13)),
}
"""The preceding lines, a correct line, and the line with the fault."""


def of_members(number: int, **changes: Any) -> Line:
    return line(number, MEMBERS, **changes)


FAULTS_OF_MEMBERS: dict[str, tuple[list[Line], Line]] = {
    "a leader commits what only a majority of the old members has": (
        MEMBERS[:231],
        of_members(232, state={"commit": 10}),
    ),
    "a leader counts what somebody has who was removed": (
        [
            *MEMBERS[:127],
            of_members(128, msg={"from": "1", "reject": False, "rejectHint": 0, "logTerm": 0}),
            of_members(121),
        ],
        of_members(121, state={"commit": 6}),
    ),
    "a candidate wins with half of the votes": (MEMBERS[:355], of_members(384)),
    "a candidate asks somebody who was removed": (
        MEMBERS[:331],
        of_members(332, msg={"to": "1"}),
    ),
    "somebody who was removed stands for election": (
        MEMBERS[:184],
        of_members(330, nid="1", state={"vote": "1", "commit": 5}, log=6, conf=[["2", "3"], []]),
    ),
    "a leader changes members before it knows of the last change": (
        MEMBERS[:98],
        of_members(89, log=5),
    ),
    "a node applies a change that is not committed": (
        MEMBERS[:98],
        of_members(184, state={"commit": 4}, log=5),
    ),
    "a node that joins lacks an entry that it was sent": (
        MEMBERS[:222],
        of_members(223, log=10, msg={"index": 10}),
    ),
    "a node acknowledges a snapshot that it did not read": (MEMBERS[:477], of_members(479)),
}
"""The preceding lines, which are allowed, and the line with the fault."""


@pytest.mark.nightly(
    except_for=[
        "a node applies a change that is not committed",
        "somebody who was removed stands for election",
    ]
)
@pytest.mark.parametrize("fault", FAULTS_OF_MEMBERS)
def test_a_fault_in_changing_members_is_noticed_in_its_line(fault: str) -> None:
    before, wrong = FAULTS_OF_MEMBERS[fault]
    assert followed([*before, wrong], RAFT(joining=2)).line == len(before) + 1


@pytest.mark.parametrize("fault", FAULTS)
def test_a_fault_is_noticed_in_its_line(fault: str) -> None:
    before, right, wrong = FAULTS[fault]
    assert followed([*before, right]).exit_code == 0
    assert followed([*before, wrong]).line == len(before) + 1


@pytest.mark.parametrize(
    ("number", "instead"),
    [
        (42, []),  # nothing was new on the disk
        (35, []),  # nothing was committed
        (155, []),  # a request that nobody got
        (217, []),  # an answer that nobody got
        (216, [line(216, msg={"commit": 5})]),  # another request that was sent, too
    ],
)
def test_a_line_that_is_not_needed_may_be_missing(number: int, instead: list[Line]) -> None:
    assert followed([*TRACE[: number - 1], *instead, *TRACE[number:]]).exit_code == 0
