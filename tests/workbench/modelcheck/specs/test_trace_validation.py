"""Logs of running systems against specifications: the first line that is not allowed is named.

logs/etcd_raft.ndjson is a trace of three nodes of go.etcd.io/raft v3.7.0, printed by
`bash scripts/raft-trace -steps 160 -crashes 0.015 -seed 3`. It has failed elections, lost messages,
an overwritten log and a restart. In the second trace, `-steps 60 -crashes 0.015 -seed 26 -forgets`,
disks did not keep votes. In the third, `-steps 220 -seed 896 -changes 0.12`, one of three members
leaves, two nodes join, and the first one returns with a snapshot.
"""

import json
import os
from collections.abc import Iterable
from pathlib import Path
from typing import Any

import pytest

from quorate.cli import run
from quorate.cli.workbench.check_spec import spec_in
from quorate.errors import UsageError
from quorate.workbench.modelcheck.specs.trace_validation import Validation, mismatches, validate_log
from quorate.workbench.spec import Map, Spec, action, always
from workbench.modelcheck.specs.test_gallery import GALLERY

LOGS = Path(__file__).with_name("logs")
RAFT: Any = spec_in(f"{GALLERY / 'raft.py'}")


def lines_of(name: str) -> list[dict[str, Any]]:
    return [json.loads(line) for line in (LOGS / name).read_text().splitlines()]


def followed(lines: Iterable[dict[str, Any]], spec: Spec | None = None, **how: Any) -> Validation:
    return validate_log(RAFT() if spec is None else spec, enumerate(lines, start=1), **how)


def test_a_run_of_etcds_raft_is_allowed_by_the_specification() -> None:
    lines = lines_of("etcd_raft.ndjson")
    found = followed(lines)
    assert (found.exit_code, found.line) == (0, 0)
    kinds = {line["event"]["name"] for line in lines}
    assert len(kinds) == 16
    assert found.lines == len(lines)


def test_members_of_etcds_raft_may_change() -> None:
    lines = lines_of("etcd_raft_members.ndjson")
    assert followed(lines, RAFT(joining=2)).exit_code == 0
    assert followed(lines).line == 22  # unless nodes may join, there is no node 4


def test_a_text_in_place_of_a_number_is_shown_with_quotes() -> None:
    assert [*mismatches("x", "1", 1)] == ["x 1; the log has '1'"]


def test_every_member_of_a_set_must_be_in_the_log() -> None:
    votes = frozenset({("vote", 1), ("vote", 2)})
    assert not [*mismatches("sent", [["vote", 2], ["vote", 1]], votes)]
    assert [*mismatches("sent", [["vote", 2], ["vote", 2]], votes)]


def test_a_disk_that_forgets_a_vote_is_found_at_the_restart() -> None:
    lines = lines_of("etcd_raft_forgets_votes.ndjson")
    found = followed(lines)
    assert found.exit_code == 1
    event = lines[found.line - 1]["event"]
    assert (event["name"], event["nid"]) == ("BecomeFollower", "2")
    assert found.moves[0].name == "become_follower(2)"
    assert found.moves[0].unlike == ("vote[2] 3; the log has 0",)


class Account(Spec):
    """An account. A withdrawal may overdraw it, and only then costs a fee."""

    balance: int = 1

    @action
    def withdraw(self) -> Any:
        return [self.replace(balance=0), self.replace(balance=-1)]

    @action
    def fee(self) -> Any:
        return self.replace(balance=0) if self.balance < 0 else None

    @always
    def covered(self) -> bool:
        return self.balance >= 0


def test_a_log_that_needs_a_violated_property_is_not_allowed() -> None:
    log = [{"action": "withdraw"}, {"action": "fee"}]
    assert followed(log[:1], Account()).exit_code == 0
    assert followed(log, Account()).line == 2


CHANGES = (
    (("state", "term"), 1),
    (("state", "commit"), 1),
    (("log",), 1),
    (("msg", "term"), 1),
    (("msg", "index"), 1),
    (("msg", "entries"), 1),
)


@pytest.mark.parametrize(("path", "more"), CHANGES, ids=lambda each: str(each))
def test_a_changed_line_of_the_trace_is_the_one_that_is_not_allowed(
    path: tuple[str, ...], more: int
) -> None:
    lines = lines_of("etcd_raft.ndjson")
    places = [
        place
        for place, line in enumerate(lines)
        if line["event"]["name"] not in ("InitState", "ApplyConfChange")
        and path[0] in line["event"]
    ]
    for place in places[5 :: len(places) // 3]:
        changed = json.loads(json.dumps(lines[place]))
        inner = changed["event"]
        for key in path[:-1]:
            inner = inner[key]
        inner[path[-1]] += more
        assert followed([*lines[:place], changed, *lines[place + 1 :]]).line == place + 1


@pytest.mark.parametrize(
    ("missing", "first"),
    [
        ("BecomeCandidate", "SendRequestVoteResponse"),
        ("ReceiveRequestVoteRequest", "BecomeFollower"),
        ("BecomeLeader", "Replicate"),
        ("Replicate", "SendAppendEntriesResponse"),
        ("SendAppendEntriesRequest", "ReceiveAppendEntriesRequest"),
    ],
)
def test_a_missing_line_is_noticed_if_a_later_one_needs_it(missing: str, first: str) -> None:
    lines = lines_of("etcd_raft.ndjson")
    place = next(i for i, line in enumerate(lines) if line["event"]["name"] == missing)
    gone = lines.pop(place)["event"]
    found = followed(lines)
    assert found.line > place
    event = lines[found.line - 1]["event"]
    assert event["name"] == first
    assert event["nid"] == gone["nid"] or event["msg"] == gone["msg"]


class Till(Spec):
    """A till for coins, which is emptied now and then."""

    coins: tuple[int, ...] = ()
    seen: frozenset[int] = frozenset()
    by: Map[int, str] = Map()

    @action(coin=(1, 2, 5), who=("ann", "bob"))
    def pay(self, coin: int, who: str) -> Any:
        by = self.by.put(coin, who)
        return self.replace(coins=(*self.coins, coin), seen=self.seen | {coin}, by=by)

    @action
    def empty(self) -> Any:
        return self.replace(coins=()) if self.coins else None

    def next(self) -> Any:
        if self.coins:
            yield "it is stolen", self.replace(coins=(), seen=frozenset())

    @property
    def total(self) -> int:
        """The sum in the till."""
        return sum(self.coins)

    @always
    def it_is_not_full(self) -> bool:
        return len(self.coins) < 4


def test_a_line_may_contain_an_action_a_state_or_both() -> None:
    told = [
        {"total": 0},
        {"action": "pay", "coin": 2, "by": {"2": "bob"}, "before": {"total": 0}},
        {"seen": [5, 2], "total": 7},
        {"coins": [2, 5], "at": "noon"},
        {"action": "pay(1, ann)", "by": {"1": "ann", "5": None}},
    ]
    found = followed(told, Till())
    assert found.line == 5  # the 5 had been paid
    assert found.unread == ("at",)
    assert [move.name for move in found.moves] == ["pay(1, ann)"]
    told[-1] = {"action": "it is stolen", "seen": []}
    assert followed(told, Till()) == Validation(5, unread=("at",))


def test_only_unlogged_actions_happen_between_lines() -> None:
    told = [{"total": 5}, {"total": 0}, {"total": 2}, {"total": 1}]
    assert followed(told, Till()).line == 4
    assert followed(told, Till(), unlogged=["empty"]).line == 0
    with pytest.raises(UsageError, match="'emty'"):
        followed(told, Till(), unlogged=["emty"])
    without_next = type("Plain", (Till,), {"next": Spec.next})()
    with pytest.raises(UsageError, match="'pya'"):
        followed([{"action": "pya(2, bob)"}], without_next)


def test_a_property_violated_by_the_log_is_named() -> None:
    found = followed([{"action": "pay"}] * 5, Till())
    assert (found.line, found.broken, found.exit_code) == (4, "it is not full", 1)


def test_the_verdict_is_unknown_after_an_incomplete_search() -> None:
    found = followed([{"total": 1}, {"total": 1}], Till(), unlogged=["pay"], states_max=50)
    assert (found.exit_code, found.line) == (2, 0)


def test_an_irrelevant_log_is_no_success(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    log = tmp_path / "log"
    model = f"{GALLERY / 'hour_clock.py'}"
    for text, why in (
        ("", "Spec.from_log"),
        ('{"level": "info"}\n', "Spec.from_log"),
        ('{"hour": 3}\nnot JSON\n', "line 2:"),
        ('{"user": "Ren\udce9"}\n', "line 1:"),  # in Latin-1
    ):
        log.write_text(text, "utf-8", "surrogateescape")
        assert run(["replay", str(log), "--model", model]) == 254
        assert why in " ".join(capsys.readouterr().err.split())


def test_the_reported_line_has_the_right_number(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    """Some characters within a value are line ends in other formats."""
    log = tmp_path / "log"
    log.write_text('{"hour": 3, "by": "a\u2028b\x85"}\n{"hour": 7}\n', "utf-8")
    assert run(["replay", str(log), "--model", f"{GALLERY / 'hour_clock.py'}"]) == 1
    assert capsys.readouterr().out.startswith('   2  {"hour": 7}\n')


def test_a_log_may_come_from_a_pipe(capfd: pytest.CaptureFixture[str]) -> None:
    """It can be read only once."""
    end, begin = os.pipe()
    os.write(begin, b'{"hour": 3}\n{"hour": 7}\n')
    os.close(begin)
    assert run(["replay", f"/dev/fd/{end}", "--model", f"{GALLERY / 'hour_clock.py'}"]) == 1
    os.close(end)
    assert capfd.readouterr().out.startswith('   2  {"hour": 7}\n')


def test_a_log_may_have_a_byte_order_mark_and_nan(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    """PowerShell writes a byte order mark."""
    log = tmp_path / "log"
    log.write_text('{"hour": 3, "took_s": NaN}\r\n{"hour": 4, "left_s": Infinity}\r\n', "utf-8-sig")
    assert run(["replay", str(log), "--model", f"{GALLERY / 'hour_clock.py'}"]) == 0
    assert "allows all of" in " ".join(capsys.readouterr().out.split())
