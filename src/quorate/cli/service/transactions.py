"""`quorate tx`: inspect and resolve two-phase transactions that are in doubt."""

from __future__ import annotations

import contextlib
import dataclasses
import time
from collections.abc import Iterator, Mapping, Sequence
from typing import Annotated, Any

from quorate._util import terminal
from quorate._util.escaping import escaped
from quorate._util.parameters import Argument, Option
from quorate.cli.service.connection import connect
from quorate.cli.service.databases import NamedUrls, exit_on_database_error, read_named_urls
from quorate.cli.service.failures import fail
from quorate.cli.service.options import Endpoints, Namespace, Timeout
from quorate.errors import UsageError
from quorate.service.api.messages import STATUS_PREFIX
from quorate.service.config.files import DEFAULT_FOLDER
from quorate.service.sql.status import InDoubtStatus, decode_statuses
from quorate.service.sql.two_phase.coordinator import Coordinator
from quorate.service.sql.two_phase.errors import DatabaseUnsuitable
from quorate.service.sql.two_phase.ids import TransactionId
from quorate.service.sql.two_phase.recovery import PreparedBranch

CANNOT_RESOLVE = 1

Id = Annotated[str, Argument(help="The id of the transaction, or the name of a branch.")]


def list_command(
    databases: NamedUrls = None,
    endpoints: Endpoints = DEFAULT_FOLDER,
    namespace: Namespace = None,
    timeout: Timeout = 5.0,
    json: terminal.Json = False,
) -> None:
    """List the prepared transactions that hold locks in databases. This changes nothing.

    With --database, the command queries the databases, and shows the outcome of each branch, which
    is unknown until it is decided. The list includes commits that are in progress. MySQL and
    MariaDB do not report a branch's age.

    Without --database, it shows what recovery in running programs last reported to the store.
    """
    urls = read_named_urls(databases)
    if not urls:
        _list_reports(endpoints, namespace, timeout, json)
        return
    with _coordinator(urls, endpoints, timeout, writes=False) as coordinator:
        branches = coordinator.in_doubt()
    if json:
        terminal.print_json([_data(branch) for branch in branches])
    elif branches:
        _print_branches(branches)
    else:
        terminal.say("No transaction is in doubt.")


def show_command(
    id: Id,
    databases: NamedUrls = None,
    endpoints: Endpoints = DEFAULT_FOLDER,
    timeout: Timeout = 5.0,
    json: terminal.Json = False,
) -> None:
    """Show the outcome of a transaction, and where it is still prepared.

    A transaction that is prepared and undecided is left undecided. For any other, the outcome is
    final: committed, aborted, or unknown if the decision has been deleted.
    """
    transaction = TransactionId.parse(id)
    id = str(transaction or id)
    with _coordinator(_required(databases), endpoints, timeout) as coordinator:
        branches = [branch for branch in coordinator.in_doubt() if branch.id == id]
        outcome = branches[0].outcome if branches else coordinator.outcome(id)
    if json:
        data = [_data(branch) for branch in branches]
        terminal.print_json({"id": id, "outcome": outcome.value, "branches": data})
    elif branches:
        _print_branches(branches)
    else:
        terminal.say(f"The outcome is: {outcome.value}. No branch is prepared in these databases.")


def resolve_command(
    id: Id,
    adopt: Annotated[
        bool,
        Option(
            "--adopt",
            help="Finish a transaction whose store is permanently lost: commit it if some database "
            "has committed it, and otherwise roll it back. First stop all programs that used that "
            "store, and pass all of their databases.",
        ),
    ] = False,
    databases: NamedUrls = None,
    endpoints: Endpoints = DEFAULT_FOLDER,
    timeout: Timeout = 5.0,
    json: terminal.Json = False,
) -> int:
    """Finish a transaction as the store has decided, or abort it if it is undecided.

    Any running program with a coordinator does this automatically. Use this command if none is
    running. The exit code is 1 if the transaction cannot be resolved.
    """
    with _coordinator(_required(databases), endpoints, timeout) as coordinator:
        try:
            outcome = coordinator.resolve(id, adopt=adopt)
        except DatabaseUnsuitable as error:
            return fail(str(error), CANNOT_RESOLVE)
    if json:
        terminal.print_json({"id": id, "outcome": outcome.value})
    else:
        terminal.say(f"The outcome is: {outcome.value}. No branch is prepared in these databases.")
    return 0


def _required(databases: Sequence[str] | None) -> dict[str, str]:
    if not databases:
        raise UsageError("no databases given; pass --database NAME=URL, or set QUORATE_DATABASES")
    return read_named_urls(databases)


@contextlib.contextmanager
def _coordinator(
    urls: Mapping[str, str], endpoints: str, timeout: float, *, writes: bool = True
) -> Iterator[Coordinator]:
    with (
        exit_on_database_error(urls.values()),
        connect(endpoints, timeout, writes=writes) as client,
    ):
        try:
            coordinator = Coordinator(client, urls, recover=False)
        except DatabaseUnsuitable as error:
            raise UsageError(str(error)) from None
        with coordinator:
            yield coordinator


def _list_reports(endpoints: str, namespace: str | None, timeout: float, json: bool) -> None:
    with connect(endpoints, timeout, namespace, writes=False) as client:
        items = client.range(prefix=STATUS_PREFIX)
    statuses = decode_statuses((item.key, item.value) for item in items)
    reports = [status for status in statuses if isinstance(status, InDoubtStatus)]
    if json:
        terminal.print_json(reports)
        return
    if reports:
        terminal.table(("database", "in doubt", "oldest", "ids"), map(_report_row, reports))
        print()
    subject = "This is what recovery last reported" if reports else "Recovery has reported nothing"
    terminal.say(f"{subject}. To query the databases, use --database NAME=URL.")


def _report_row(report: InDoubtStatus) -> tuple[str, ...]:
    oldest = "" if report.oldest is None else _age(time.time() - report.oldest)
    return escaped(report.name), str(report.count), oldest, "\n".join(report.ids)


def _print_branches(branches: Sequence[PreparedBranch]) -> None:
    rows = [(branch.id, branch.database, _age(branch.age), _outcome(branch)) for branch in branches]
    terminal.table(("transaction", "database", "age", "outcome"), rows)
    if any(branch.foreign for branch in branches):
        print()
        terminal.say(
            "A foreign transaction began with another store. Use that store or, if it is "
            "permanently lost, see `quorate tx resolve --help`."
        )


def _outcome(branch: PreparedBranch) -> str:
    return "foreign" if branch.foreign else branch.outcome.value


def _age(seconds: float) -> str:
    """A branch in MySQL or MariaDB has the age 0 when a process first sees it."""
    return f"{seconds:,.1f}s" if seconds > 0 else ""


def _data(branch: PreparedBranch) -> dict[str, Any]:
    return dataclasses.asdict(branch) | {"outcome": branch.outcome.value}
