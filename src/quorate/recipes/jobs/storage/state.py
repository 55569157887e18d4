"""The state of a job, and its transitions. This module does no I/O. Times are Unix timestamps.

A scheduled time is in exactly one of three places: beyond the `cursor`, in the queue `runs`, or in
a record. Each move is one atomic write (`JobRepository.update`), so each scheduled time gets
exactly one outcome, however many workers compete and whenever they crash. Only an operator's
`retry` moves a time from a record back into the queue, and it then gets one more outcome.

Transitions are idempotent, so a write whose outcome is unknown can be retried.
"""

import math
import zlib
from collections.abc import Iterable
from datetime import UTC, datetime
from itertools import groupby, islice
from typing import Annotated

import msgspec

from quorate._util.backoff import Backoff
from quorate._util.escaping import shortened
from quorate.errors import InvalidValue
from quorate.recipes.jobs.status import JobKind, RunOutcome, RunRecord
from quorate.recipes.jobs.storage.schedule import (
    DAY_S,
    DelayedSchedule,
    IntervalSchedule,
    Schedule,
    latest_times,
    parse_cron,
    times_between,
)
from quorate.store.api.errors import LockLost
from quorate.store.api.values import nonnegative_seconds, qualified_name

SHARDS_MAX = 1024
CATCH_UP_MAX = 1000
COUNT_MAX = 10_000
"""The most missed times that one record counts. Counting blocks the event loop."""
BACKOFF_MAX_S = 60.0
FUTURE_MAX_S = DAY_S
"""A cursor further in the future than this is rewound: a clock was wrong, or is wrong now."""
LEAP_MAX_S = 60.0
"""Replaces FUTURE_MAX_S if the cursor jumped over missed times, which suggests a clock jump."""
JITTER_MAX_S = DAY_S
REASON_MAX = 500
ERRORS_MAX = 10
"""How many different errors a run keeps for its record. The default is eight attempts."""

NO_WORKER = "missed: no worker was available"
STILL_RUNNING = "missed: an earlier run had not finished"
PAUSED = "the job was paused"
WORKER_LOST = "the worker died or lost the lock"
EARLIER_ERROR = "an earlier attempt failed: "
POSTPONED_REMEDY = (
    "unless that is intended, give start_at a fixed time, or leave it out; "
    "for a run whenever a worker starts, pass run_at_start=True"
)


class Definition(msgspec.Struct, frozen=True, omit_defaults=True):
    """The arguments of a job's decorator that all its workers must agree on."""

    kind: JobKind
    cron: str = ""
    tz: str = "UTC"
    interval_s: float | None = None
    attempts: int = 1
    backoff_s: float = 1.0
    catch_up: int = 1
    time_limit_s: float | None = None
    max_delay_s: float | None = None
    start: float = 0.0
    jitter_s: float = 0.0
    shards: Annotated[int, msgspec.Meta(ge=0, le=SHARDS_MAX)] = 0

    @classmethod
    def sharded(cls, shards: int) -> Definition:
        """Return the definition of a sharded job. Raises InvalidValue."""
        if not 1 <= shards <= SHARDS_MAX:
            raise InvalidValue(f"shards must be in 1..{SHARDS_MAX}, got {shards}")
        # This is the stored form. With another kind or `catch_up`, the stored definition of an
        # unchanged job would differ from its worker's, as after a deployment.
        return cls(JobKind.SINGLETON, catch_up=0, shards=shards)

    @property
    def schedule(self) -> Schedule:
        """The times of a scheduled job, without its jitter."""
        if self.interval_s is not None:
            return IntervalSchedule(self.interval_s, self.start)
        return parse_cron(self.cron, self.tz)

    @property
    def schedule_text(self) -> str:
        """The schedule in human-readable form; empty for a singleton."""
        return f"every {self.interval_s:.12g} s" if self.interval_s else self.cron

    def retry_delay_s(self, failures: int) -> float:
        """The backoff in seconds after `failures` consecutive failures."""
        longest_s = max(BACKOFF_MAX_S, self.backoff_s)
        return Backoff(self.backoff_s, longest_s, jitter=None).delay_s(failures - 1)

    def validate(self) -> None:
        """Raise ValueError if the schedule or an option of a scheduled job is invalid."""
        self.schedule.times_after(0)
        if self.attempts < 1:
            raise InvalidValue(f"attempts must be at least 1, got {self.attempts}")
        if not 0 <= self.catch_up <= CATCH_UP_MAX:
            raise InvalidValue(f"catch_up must be in 0..{CATCH_UP_MAX}, got {self.catch_up}")
        nonnegative_seconds(self.backoff_s, "backoff")
        if not 0 <= self.jitter_s <= JITTER_MAX_S:
            raise InvalidValue(
                f"jitter must be from 0 to {JITTER_MAX_S} seconds, got {self.jitter_s:g}"
            )
        for option, limit_s in ("time_limit", self.time_limit_s), ("max_delay", self.max_delay_s):
            if limit_s is not None and limit_s <= 0:
                raise InvalidValue(f"{option} must be positive or None, got {limit_s}")


class Attempt(msgspec.Struct, omit_defaults=True):
    """A call of the function whose outcome has not been recorded yet.

    Attributes:
        token: The fencing token of the worker's lock, which identifies the attempt.
        worker: The worker's process, as "host:pid".
        started: When the attempt started.
        is_overdue: Whether the worker has reported that the attempt is taking too long.
    """

    token: int
    worker: str
    started: float
    is_overdue: bool = False


class DueRun(msgspec.Struct, omit_defaults=True):
    """A run that is due, and has no outcome yet.

    Attributes:
        scheduled: When the run became due.
        trigger: A unique id if an operator triggered the run; otherwise empty.
        streak_start: The job's `streak_start` when the run was queued. Runs with the same value
            are for consecutive scheduled times.
        started: When the first attempt started; until then, when `retry` has queued the run.
        attempts: The number of attempts used. An attempt is counted before it starts.
        attempt: The attempt that is running, or whose worker was lost.
        is_refunded: Whether that attempt was subtracted from `attempts` at a graceful shutdown.
        error: Why the latest attempt that has ended has failed; empty if none has.
        is_suspended: Whether the job was paused after an operator had triggered this run.
        earlier_errors: The errors before `error`, oldest first. Each text occurs only once.
    """

    scheduled: float
    trigger: str = ""
    streak_start: float = 0.0
    started: float | None = None
    attempts: int = 0
    attempt: Attempt | None = None
    is_refunded: bool = False
    error: str = ""
    is_suspended: bool = False
    earlier_errors: list[str] = []

    @property
    def may_be_skipped(self) -> bool:
        """Whether the run is for a scheduled time, and has never been started."""
        return self.started is None and not self.trigger

    @property
    def is_untried(self) -> bool:
        """Whether no attempt has begun since the run was queued."""
        return not self.attempts and self.attempt is None

    def add_error(self, reason: str) -> None:
        """Note why the latest attempt has failed."""
        former, self.error = [*self.earlier_errors, self.error], storable(reason)
        others = [error for error in former if error not in ("", self.error)]
        self.earlier_errors = others[-(ERRORS_MAX - 1) :]

    def explain(self, reason: str) -> str:
        """Return the reason for the run's outcome, and a line for each other error of the run."""
        errors = (it for it in (*self.earlier_errors, self.error) if it not in ("", reason))
        lines = [reason, *(EARLIER_ERROR + error for error in errors)]
        return "\n".join(filter(None, lines))

    def id(self, job: str) -> str:
        """The id of this run of `job`; see `JobState.id_of`."""
        time = as_datetime(self.scheduled).replace(tzinfo=None)
        precision = "milliseconds" if time.microsecond else "seconds" if time.second else "minutes"
        suffix = f"/{self.trigger}" if self.trigger else ""
        return f"{job}/{time.isoformat(timespec=precision)}Z{suffix}"


class Layout(msgspec.Struct, frozen=True):
    """A period in which a sharded job runs with one number of shards.

    Attributes:
        store_id: The store that issued the token.
        token: The fencing token of the first shard that started. It is higher than that of each
            earlier layout, so a fence can reject the shards of those, whose locks have other names.
    """

    store_id: int
    token: int


class JobState(msgspec.Struct, omit_defaults=True):
    """All that the store knows about a job, except for its workers and its older records.

    Attributes:
        name: The name of the job.
        definition: The active version of the job.
        generation: The generation of that version; see `JobVersions`.
        cursor: All scheduled times up to this one are in `runs`, or have an outcome.
        streak_start: No scheduled time was missed between this time and the cursor.
        covered: The first and last time of a period that was processed while a clock was ahead.
        runs: The runs that are due, in the order in which they are executed.
        retry_at: The end of the backoff after a failure.
        is_paused: Whether an operator has paused the job.
        last_trigger: The latest trigger that was accepted.
        is_restart_due: Whether a singleton was triggered, and has not started since.
        failures: How many runs in a row have failed. An earlier run's success does not count.
        recorded: How many records have been written.
        new_records: The records that are to be written with this state. Never stored in it.
        start_requested: When a starting worker last requested a run; see `request_at_start`.
        namespace: The namespace of the worker that created the job; "" if it had none.
        last_success: The latest scheduled time of a run that was done.
        owner: The id of the worker that goes first; see `placement`.
        is_held: Whether that worker has said that it holds the job's lock.
        postponements: How often a new `start_at` has postponed the next run since the last
            scheduled time.
        last_ended: When the last run that was started got its outcome.
        last_error: Why that run has failed; empty if it has not. Its record may have left the ring.
        layout: The current layout of a sharded job; None until a shard has started in it.
        admitted: The highest token with which a worker of a sharded job has shared the job's lock.
        avoided: The id of a worker in which the job has failed; see `Placement.share`.
        failed_attempts: How many attempts in a row have failed under the active definition.
        probation_s: How long a singleton must run to recover; see `probation_after`.
        latest_failure: The scheduled time and the error of the latest run whose failure lasts.
    """

    name: str
    definition: Definition
    generation: int
    cursor: float
    streak_start: float
    covered: tuple[float, float] | None = None
    runs: list[DueRun] = []
    retry_at: float = 0.0
    is_paused: bool = False
    last_trigger: str = ""
    is_restart_due: bool = False
    failures: int = 0
    recorded: int = 0
    new_records: list[RunRecord] = []
    start_requested: float = 0.0
    namespace: str = ""
    last_success: float | None = None
    owner: str = ""
    is_held: bool = False
    postponements: int = 0
    last_ended: float = 0.0
    last_error: str = ""
    layout: Layout | None = None
    admitted: int = 0
    avoided: str = ""
    failed_attempts: int = 0
    probation_s: float = 0.0
    latest_failure: tuple[float, str] | None = None

    @property
    def schedule(self) -> Schedule:
        """The times of a scheduled job. The jitter follows from the name, so all workers agree."""
        schedule = self.definition.schedule
        if not (jitter_ms := round(self.definition.jitter_s * 1000)):
            return schedule
        name = qualified_name(self.namespace, self.name).encode(errors="replace")
        return DelayedSchedule(schedule, zlib.crc32(name) % jitter_ms)

    def id_of(self, run: DueRun) -> str:
        """The id of a run: the same for every attempt, and unique to the run in this store."""
        # Staging and production both run "invoices" at 03:00, and may share an inbox table or a
        # payment account. With equal ids, the later run would be dropped as a duplicate.
        return run.id(qualified_name(self.namespace, self.name))

    def has_queued(self, run_id: str) -> bool:
        """Whether the run with this id is waiting or running."""
        return any(self.id_of(run) == run_id for run in self.runs)

    # Changes by operators and deployments.

    def redefine(self, definition: Definition, generation: int, now: float) -> None:
        """Activate another version. The old schedule applies until `now`, the new one after."""
        self.collect(now)
        if definition.kind is not self.definition.kind:
            for run in [run for run in self.runs if run.error]:  # which must reach the history
                self.finish(run, RunOutcome.FAILED, run.error, now)
            self.runs.clear()
            self.latest_failure = None
            if definition.kind is JobKind.SCHEDULE:  # a singleton's failure is no run to retry
                self.failures, self.last_error = 0, ""
            self.is_held = False
        has_new_start = definition.start not in (0, self.definition.start)
        had_schedule = self.definition.kind is JobKind.SCHEDULE
        was_due_at = self.next_scheduled() if has_new_start and had_schedule else math.inf
        self.layout = None
        self.failed_attempts = 0
        self.definition = definition
        self.generation = generation
        self._start_from(now)
        # With `start_at=datetime.now(UTC)`, each restart is a new schedule. A weekly job that is
        # deployed daily never becomes due, and so does not even leave the record of a skipped run.
        # Keeping the old time instead would start a run that a user has postponed on purpose.
        if not definition.start:
            self.postponements = 0
        elif self.next_scheduled() > was_due_at:
            self.postponements += 1

    def describe_postponement(self) -> str:
        """Say what the latest changes of `start_at` have done to the next run."""
        time = as_datetime(self.next_scheduled()).isoformat(timespec="seconds")
        times = f" {self.postponements} times in a row, now" if self.postponements > 1 else ""
        return f"a new start_at has postponed the next run{times} to {time}"

    def _start_from(self, now: float) -> None:
        """Advance the cursor, so that past times of a new schedule do not count as missed."""
        self.cursor = max(self.cursor, now)

    def set_paused(self, is_paused: bool, now: float) -> None:
        """Pause or resume the job. Scheduled times up to `now` are not skipped because of that."""
        self.collect(now)
        self.is_paused = is_paused
        # A trigger overrides a pause, but only one that came before it. Otherwise nothing could
        # stop a run that was triggered by mistake: after a broken lock, it would start again.
        for run in self.runs:
            run.is_suspended = is_paused and bool(run.trigger)

    def trigger(self, trigger: str, now: float) -> None:
        """Request a run now, unless a triggered run is already waiting."""
        # If the response to this write is lost, a worker may finish the triggered run before the
        # operator's client retries. The trigger's id keeps that retry from causing a second run.
        if trigger == self.last_trigger:
            return
        self.last_trigger = trigger
        self.retry_at = 0.0
        if self.definition.kind is JobKind.SINGLETON:
            self.is_restart_due = True
        elif waiting := [run for run in self.runs if run.trigger and run.started is None]:
            waiting[0].is_suspended = False
        else:
            self.runs.append(DueRun(float(math.floor(now)), trigger))

    def retry(self, run: DueRun, now: float) -> None:
        """Queue a run that has an outcome again, before the later runs that have not begun."""
        # With `started`, neither `catch_up` nor `max_delay` skips the run, however old it is.
        is_suspended = self.is_paused and bool(run.trigger)
        again = DueRun(run.scheduled, run.trigger, started=now, is_suspended=is_suspended)
        later = (
            n for n, it in enumerate(self.runs) if it.is_untried and it.scheduled > run.scheduled
        )
        self.runs.insert(next(later, len(self.runs)), again)

    def request_at_start(self, worker_started: float, now: float) -> None:
        """Request a run for a starting worker, unless one was requested since its start."""
        # Four workers that start together must cause one run, and not four. Each of them has
        # started before the first request is written, so that request serves all of them. A
        # request far in the future was made by a wrong clock, and must not suppress later ones.
        is_served = worker_started <= self.start_requested <= now + LEAP_MAX_S
        if not is_served and not self.is_paused:
            self.start_requested = now
            retry_at = self.retry_at  # only an operator may cut the wait of `RetryAfter` short
            self.trigger(f"start-{round(now * 1000) % 2**32:08x}", now)
            self.retry_at = retry_at

    def admit(self, token: int, oldest: int) -> None:
        """Record a shared hold of the job's lock, whose oldest holder has the token `oldest`."""
        # Unless an admitted worker has held the lock all along, a script may have held it alone,
        # and passed a fence. That fence would reject the stored layout forever. But the script's
        # token is below `oldest`, so a layout with a higher token is safe, and its shards run on.
        if self.layout and oldest > max(self.admitted, self.layout.token):
            self.layout = None
        self.admitted = max(self.admitted, token)

    def begin_layout(self, store_id: int, token: int) -> Layout:
        """Return the layout of a shard that starts with this token, and begin one if needed."""
        # After a restore or `raise-tokens`, fences may have seen a layout after the stored one.
        if self.layout is None or self.layout.store_id != store_id:
            self.layout = Layout(store_id, token)
        return self.layout

    # From the schedule to the queue.

    def next_scheduled(self) -> float:
        """The first time beyond the cursor."""
        return next(self.schedule.times_after(self.cursor))

    def is_on_schedule(self) -> bool:
        """Whether the owner has been free to start the next run from its scheduled time on."""
        return self.next_run() is None and self.last_ended < self.next_scheduled()

    def collect(self, now: float) -> None:
        """Advance the cursor to `now`. Each time passed is queued or recorded as skipped."""
        if self.definition.kind is JobKind.SINGLETON:
            return
        if self.is_in_the_future(now):
            self._rewind(now)
        self._pass_over_covered(now)
        self._collect_until(now, now)
        # The times that were waiting in the queue are skipped last, but they are the oldest.
        self.new_records.sort(key=lambda record: record.scheduled)

    def _collect_until(self, until: float, now: float) -> None:
        schedule = self.schedule
        keep = 0 if self.is_paused else max(self.definition.catch_up, 1)
        latest = latest_times(schedule, keep + 1, self.cursor, until)
        if not latest:
            return
        self.postponements = 0
        if len(latest) > keep:
            last_skipped = latest.pop(0)
            skipped = times_between(schedule, self.cursor, last_skipped)
            reason = PAUSED if self.is_paused else self._why_missed(last_skipped)
            self._skip(skipped, last_skipped, reason, now)
            self.cursor = last_skipped
            self.streak_start = latest[0] if latest else last_skipped
        if latest:
            self.runs += [DueRun(time, streak_start=self.streak_start) for time in latest]
            self.cursor = latest[-1]
            self._limit_backlog(keep, now)

    def _limit_backlog(self, keep: int, now: float) -> None:
        """Skip all but the latest `keep` of the times that are waiting."""
        if surplus := [run for run in self.runs if run.may_be_skipped][:-keep]:
            self._skip_runs(surplus, self._why_missed(surplus[-1].scheduled), now)

    def _why_missed(self, scheduled: float) -> str:
        started = (run.started for run in self.runs if run.started and not run.is_untried)
        was_busy = self.last_ended > scheduled or min(started, default=math.inf) <= scheduled
        return STILL_RUNNING if was_busy else NO_WORKER

    def skip_late_runs(self, now: float) -> None:
        """Skip the times whose first attempt would start later than `max_delay` allows."""
        limit_s = self.definition.max_delay_s
        if limit_s is None:
            return
        late = [run for run in self.runs if run.may_be_skipped and now - run.scheduled > limit_s]
        self._skip_runs(late, f"missed: it could not start within {limit_s:g} s", now)

    def _skip_runs(self, runs: list[DueRun], reason: str, now: float) -> None:
        self.runs = [run for run in self.runs if run not in runs]
        # A record stands for consecutive times, so it must not span those that a pause has skipped.
        for _, streak in groupby(runs, lambda run: run.streak_start):
            times = [run.scheduled for run in streak]
            self._skip(times, times[-1], reason, now)

    def _skip(self, times: Iterable[float], last: float, reason: str, now: float) -> None:
        counted = list(islice(times, COUNT_MAX))
        record = RunRecord(
            id=self.id_of(DueRun(counted[0])),
            scheduled=as_datetime(counted[0]),
            ended=as_datetime(now),
            outcome=RunOutcome.SKIPPED,
            reason=reason,
            count=len(counted),
            last_scheduled=as_datetime(last) if len(counted) > 1 else None,
        )
        self.new_records.append(record)

    # Clocks that were wrong.

    def is_in_the_future(self, now: float) -> bool:
        """Whether the cursor is so far in the future that waiting for it would stall the job."""
        return self.cursor > now + FUTURE_MAX_S or self.streak_start > now + LEAP_MAX_S

    def _rewind(self, now: float) -> None:
        """Move the cursor back to `now`, and remember which future times have already run."""
        # A host whose clock is a year ahead moves the cursor a year ahead, and the job would not
        # run again until then. Rewinding alone is not safe either: the times that this host has
        # processed would run a second time under the same id when they really arrive.
        self.covered = self.streak_start if self.streak_start > now else self.cursor, self.cursor
        self.cursor = now
        self.streak_start = now
        self.retry_at = 0.0

    def _pass_over_covered(self, now: float) -> None:
        """Skip the cursor over the `covered` period once that period really begins."""
        if self.covered is not None and self.covered[0] <= now:
            first, last = self.covered
            self._collect_until(math.nextafter(first, 0), now)
            self.cursor = max(self.cursor, last)
            self.covered = None

    # From the queue to a record.

    def is_routine_after(self, former: JobState) -> bool:
        """Whether workers that still have the `former` state will look at the job in time.

        That is so if the owner of a scheduled job has only started an attempt, or has ended one and
        now waits for the next scheduled time.
        """
        # Any other change must reach the workers at once. A new owner would not know of its job.
        # And if the owner died with a retry or a backlog due, the others would not step in before
        # the next scheduled time.
        return (
            self.definition.kind is JobKind.SCHEDULE
            and (self.definition, self.owner) == (former.definition, former.owner)
            and self.is_held != former.is_held
            and (self.is_held or self.is_on_schedule())
        )

    def next_run(self) -> DueRun | None:
        """The run to execute next. A paused job executes only the runs triggered since then."""
        exempt = (run for run in self.runs if run.trigger and not run.is_suspended)
        return next(exempt if self.is_paused else iter(self.runs), None)

    def run_of(self, token: int) -> DueRun | None:
        """The run whose attempt has this token; None if it has ended or was taken over."""
        return next((run for run in self.runs if run.attempt and run.attempt.token == token), None)

    def reject_former_holder(self, token: int) -> None:
        """Raise LockLost if a later holder of the lock has started an attempt."""
        if any(run.attempt and run.attempt.token > token for run in self.runs):
            raise LockLost(f"another worker has taken over job {self.name!r}")

    def has_attempts_left(self, run: DueRun) -> bool:
        """Whether `run` may start once more."""
        # After `fail` has planned a retry, `on_failure` is told so. A definition with fewer
        # attempts may become active in the meantime, and must still make that retry.
        return run.attempt is None or run.attempts < self.definition.attempts

    def begin(self, run: DueRun, attempt: Attempt) -> None:
        """Record an attempt that is about to start."""
        # Count the attempt before the call, not after it fails. A function that kills its process,
        # for example by exhausting memory, never reports a failure. Every worker in turn would
        # take the run over and die.
        if run.is_untried:
            run.started = attempt.started
        if run.attempt is not None and not run.is_refunded:
            run.add_error(WORKER_LOST)
        run.attempts += 1
        run.attempt = attempt
        run.is_refunded = False
        self.retry_at = 0.0

    def refund(self, run: DueRun) -> None:
        """Stop counting the current attempt, because its worker is shutting down gracefully."""
        if not run.is_refunded:
            run.is_refunded = True
            run.attempts -= 1

    def mark_overdue(self, run: DueRun) -> None:
        """Record, for operators, that the current attempt is taking too long."""
        assert run.attempt is not None
        run.attempt.is_overdue = True

    def fail(
        self, run: DueRun, reason: str, now: float, *, is_final: bool = False, wait_s: float = 0.0
    ) -> None:
        """Record a failed attempt.

        If attempts remain and this one is not final, the run is retried after the backoff or after
        `wait_s`, whichever is longer.
        """
        self._cancel_refund(run)
        self.failed_attempts += 1
        if self.has_attempts_left(run) and not is_final:
            run.attempt = None
            run.add_error(reason)
            self.retry_at = now + max(self.definition.retry_delay_s(run.attempts), wait_s)
        else:
            self.finish(run, RunOutcome.FAILED, reason, now)

    def finish(self, run: DueRun, outcome: RunOutcome, reason: str, now: float) -> None:
        """Remove a started run from the queue, and record its outcome."""
        assert run.started is not None
        self._cancel_refund(run)
        self.runs.remove(run)
        self.last_ended = now
        self.last_error = storable(reason) if outcome is RunOutcome.FAILED else ""
        self.is_held = False
        self.probation_s = 0.0
        self.failures = self.failures + 1 if outcome is RunOutcome.FAILED else 0
        if outcome is RunOutcome.DONE:
            self._advance_last_success(run.scheduled, now)
            self.failed_attempts = 0
        if self.definition.kind is JobKind.SCHEDULE:
            self._track_latest_failure(run.scheduled, outcome, now)
        record = RunRecord(
            id=self.id_of(run),
            scheduled=as_datetime(run.scheduled),
            started=as_datetime(run.started),
            ended=as_datetime(now),
            attempts=run.attempts,
            worker=run.attempt.worker if run.attempt else "",
            outcome=outcome,
            reason=run.explain(storable(reason)),
            triggered=bool(run.trigger),
        )
        self.new_records.append(record)

    def _track_latest_failure(self, scheduled: float, outcome: RunOutcome, now: float) -> None:
        # Today's run has failed, and an operator retries the skipped runs of last month. Their
        # records push the failure out of the history, and the next success would then hide it.
        latest = self.latest_failure
        if latest is None or not scheduled < latest[0] <= now + LEAP_MAX_S:
            has_failed = outcome is RunOutcome.FAILED
            self.latest_failure = (scheduled, self.last_error) if has_failed else None
        elif outcome is RunOutcome.DONE:
            self.failures, self.last_error = 1, latest[1]

    def _advance_last_success(self, scheduled: float, now: float) -> None:
        # January is retried after February has succeeded. If `last_success` went back, the run in
        # March would process February again. Only a time from a clock that was ahead must go, as
        # soon as the schedule has reached a time of the corrected clock.
        last = self.last_success
        if (
            last is None
            or last < scheduled
            or (last > now + LEAP_MAX_S and scheduled >= self.cursor)
        ):
            self.last_success = scheduled

    def _cancel_refund(self, run: DueRun) -> None:
        """Count a refunded attempt again, because it finished within the grace period."""
        if run.is_refunded:
            run.is_refunded = False
            run.attempts += 1


def storable(reason: str) -> str:
    """Shorten the text of an error, and replace what UTF-8 cannot encode."""
    return shortened(reason, REASON_MAX).encode(errors="replace").decode()


def as_datetime(time: float) -> datetime:
    """Convert a Unix timestamp to a datetime in UTC."""
    return datetime.fromtimestamp(time, UTC)
