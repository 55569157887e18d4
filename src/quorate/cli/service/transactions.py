"""`quorate tx`: inspect and resolve two-phase transactions that are in doubt."""

import contextlib
import dataclasses
import time
from collections.abc import Iterator, Sequence
from typing import Annotated, Any, NamedTuple

from click.exceptions import Exit

from quorate._util import terminal
from quorate._util.escaping import escaped
from quorate._util.parameters import Argument, Json, Option
from quorate.cli.conflicts import reject_together
from quorate.cli.service.connection import connect
from quorate.cli.service.databases import NamedUrls, exit_on_database_error, read_named_urls
from quorate.cli.service.failures import UNAVAILABLE, fail
from quorate.cli.service.options import Store
from quorate.cli.service.participants import NamedDirectories, NamedParticipants, read_participants
from quorate.client.blocking.client import loop_of
from quorate.errors import UsageError
from quorate.sql.status import InDoubtStatus, decode_statuses
from quorate.sql.two_phase.coordinator import Coordinator
from quorate.sql.two_phase.errors import DatabaseUnsuitable, ParticipantError
from quorate.sql.two_phase.ids import DEFAULT_LOG, TransactionId
from quorate.sql.two_phase.recovery import Outcome, PreparedBranch
from quorate.store.api.key_layout import STATUS_PREFIX

CANNOT_RESOLVE = 1

Id = Annotated[str, Argument(help="The id of the transaction, or the name of a branch.")]
LogName = Annotated[str, Option(metavar="NAME", help="The decision log of the coordinators.")]


class Resources(NamedTuple):
    """The options that name databases and participants, and the log of their decisions."""

    databases: NamedUrls = None
    directories: NamedDirectories = None
    participants: NamedParticipants = None
    decision_log: LogName = DEFAULT_LOG

    @property
    def is_empty(self) -> bool:
        """Whether there is nothing to query."""
        return not (self.databases or self.directories or self.participants)


def list_command(
    resources: Resources = Resources(), store: Store = Store(), json: Json = False
) -> None:
    """List the prepared transactions in databases and participants. This changes nothing.

    With --database, --directory or --participant, the command queries those databases and
    participants. It shows the outcome of each branch, which is the part of a transaction in one
    database or participant. The outcome is unknown until the transaction is decided. The list
    includes commits that are in progress. Only PostgreSQL reports a branch's age.

    Without these options, the command shows the latest reports that running programs have written
    to the store during their recovery.
    """
    if resources.is_empty:
        _list_reports(store, json)
        return

    with _coordinator(resources, store, writes=False) as coordinator:
        branches = coordinator.in_doubt()
    if json:
        terminal.print_json([_data(branch) for branch in branches])
    elif branches:
        _print_branches(branches)
    else:
        terminal.say("No transaction is in doubt.")


def show_command(
    id: Id, resources: Resources = Resources(), store: Store = Store(), json: Json = False
) -> None:
    """Show the outcome of a transaction, and where it is still prepared.

    If the transaction is prepared but not yet decided, this command does not decide it. For any
    other transaction, the outcome is final: committed, aborted, or unknown if the decision has been
    deleted.
    """
    transaction = TransactionId.parse(id)
    id = str(transaction or id)
    with _coordinator(resources, store) as coordinator:
        branches = [branch for branch in coordinator.in_doubt() if branch.id == id]
        outcome = branches[0].outcome if branches else coordinator.outcome(id)
    if json:
        data = [_data(branch) for branch in branches]
        terminal.print_json({"id": id, "outcome": outcome.value, "branches": data})
    elif branches:
        _print_branches(branches)
    else:
        terminal.say(f"The outcome is: {outcome.value}. No branch is prepared in these resources.")


def resolve_command(
    id: Id,
    adopt: Annotated[
        bool,
        Option(
            "--adopt",
            help="Finish a transaction whose decision may have been lost with its store, or in a "
            "crash, failover or restore: commit it if some database has committed it, and "
            "otherwise roll it back. First stop the program that began it, and pass all of its "
            "databases and participants.",
        ),
    ] = False,
    commit: Annotated[
        bool,
        Option(
            "--commit",
            help="Like --adopt, but commit. Use this only if a participant has committed, or the "
            "program was told that the transaction is committed.",
        ),
    ] = False,
    rollback: Annotated[
        bool,
        Option(
            "--rollback",
            help="Like --adopt, but roll back. Use this only if you have checked that no "
            "participant has committed.",
        ),
    ] = False,
    resources: Resources = Resources(),
    store: Store = Store(),
    json: Json = False,
) -> int:
    """Finish a transaction as the store has decided, or abort it if it is undecided.

    Any running program with a coordinator does this automatically. Use this command if no such
    program is running, and pass the namespace and the decision log that the program uses. The exit
    code is 1 if the transaction cannot be resolved.

    After a promotion of PostgreSQL or a restore, the decision may be lost. Try --adopt first. If a
    participant may have committed, inspect it, and decide with --commit or --rollback. Your
    decision is recorded, and is rejected if it contradicts the store or a database.
    """
    reject_together("--commit", "--rollback")
    wanted = Outcome.COMMITTED if commit else Outcome.ABORTED if rollback else None
    with _coordinator(resources, store) as coordinator:
        try:
            outcome = coordinator.resolve(id, adopt=adopt, outcome=wanted)
        except DatabaseUnsuitable as error:
            return fail(str(error), CANNOT_RESOLVE)
    if json:
        terminal.print_json({"id": id, "outcome": outcome.value})
    else:
        terminal.say(f"The outcome is: {outcome.value}. No branch is prepared in these resources.")
    return 0


@contextlib.contextmanager
def _coordinator(
    resources: Resources, store: Store, *, writes: bool = True
) -> Iterator[Coordinator]:
    if resources.is_empty:
        raise UsageError(
            "nothing to query; pass --database NAME=URL, --directory or --participant, "
            "or set QUORATE_DATABASES"
        )
    urls = read_named_urls(resources.databases)
    participants = read_participants(resources.directories, resources.participants)
    with exit_on_database_error(urls.values()), connect(store, writes=writes) as client:

        async def create() -> Coordinator:  # an AsyncParticipant needs an event loop
            return Coordinator(
                client,
                urls,
                participants=participants,
                decision_log=resources.decision_log,
                recover=False,
            )

        try:
            with loop_of(client).call(create()) as coordinator:
                yield coordinator
        except DatabaseUnsuitable as error:
            raise UsageError(str(error)) from None
        except ParticipantError as error:
            raise Exit(fail(str(error), UNAVAILABLE)) from None


def _list_reports(store: Store, json: bool) -> None:
    with connect(store, writes=False) as client:
        items = client.range(prefix=STATUS_PREFIX)
    statuses = decode_statuses((item.key, item.value) for item in items)
    reports = [status for status in statuses if isinstance(status, InDoubtStatus)]
    if json:
        terminal.print_json(reports)
        return
    if reports:
        terminal.table(("resource", "in doubt", "oldest", "ids"), map(_report_row, reports))
        print()
    subject = "This is what recovery last reported" if reports else "Recovery has reported nothing"
    terminal.say(f"{subject}. To query a resource, use --database, --directory or --participant.")


def _report_row(report: InDoubtStatus) -> tuple[str, ...]:
    oldest = "" if report.oldest is None else _age(time.time() - report.oldest)
    return escaped(report.name), str(report.count), oldest, "\n".join(report.ids)


def _print_branches(branches: Sequence[PreparedBranch]) -> None:
    rows = [(branch.id, branch.database, _age(branch.age), _outcome(branch)) for branch in branches]
    terminal.table(("transaction", "resource", "age", "outcome"), rows)
    if any(branch.foreign for branch in branches):
        print()
        terminal.say(
            "A foreign transaction began before a crash, failover or restore of this store; see "
            "`quorate tx resolve --help`. If its program uses different endpoints, or a different "
            "namespace or decision log, use those instead."
        )


def _outcome(branch: PreparedBranch) -> str:
    return "foreign" if branch.foreign else branch.outcome.value


def _age(seconds: float) -> str:
    """Format the age of a branch. Only PostgreSQL knows the age, so an age of 0 is left blank."""
    return f"{seconds:,.1f}s" if seconds > 0 else ""


def _data(branch: PreparedBranch) -> dict[str, Any]:
    return dataclasses.asdict(branch) | {"outcome": branch.outcome.value}
