"""OpenTelemetry spans and metrics for jobs and outbox messages. Needs the extra `opentelemetry`."""

import asyncio
import contextlib
import time
from collections.abc import Iterator, Mapping
from enum import StrEnum
from typing import Any

from quorate._version import __version__
from quorate.client.async_client import AsyncClient
from quorate.client.blocking.client import Client
from quorate.recipes.jobs.context import JobRun, SingletonRun
from quorate.recipes.jobs.running.failure import describe
from quorate.sql.outbox.message import OutboxMessage

try:
    from opentelemetry import metrics, propagate, trace
    from opentelemetry.context import Context
except ImportError as error:
    raise ImportError(
        "tracing requires opentelemetry-api: pip install 'quorate[opentelemetry]'", name=error.name
    ) from error

__all__ = ["instrument", "trace_headers"]

BUCKETS_S = (0.005, 0.025, 0.1, 0.25, 1, 2.5, 10, 30, 60, 300, 900, 3600, 14_400)
"""The bounds of the histograms. OpenTelemetry's defaults are meant for milliseconds."""


class _Outcome(StrEnum):
    DONE = "done"
    FAILED = "failed"
    INTERRUPTED = "interrupted"


def instrument(
    client: Client | AsyncClient,
    *,
    tracer_provider: trace.TracerProvider | None = None,
    meter_provider: metrics.MeterProvider | None = None,
) -> None:
    """Record a span and metrics for each attempt at a job, and for each delivery of a message.

    Args:
        client: The client whose jobs and outbox relays are instrumented. Call this once for it.
        tracer_provider: Where spans go. The default is OpenTelemetry's global provider.
        meter_provider: Where metrics go. The default is OpenTelemetry's global provider.

    Example:
        >>> from quorate.contrib.opentelemetry import instrument
        >>> instrument(client)
    """
    tracer = trace.get_tracer("quorate", __version__, tracer_provider)
    meter = metrics.get_meter("quorate", __version__, meter_provider)
    client.add_hook(_Telemetry(tracer, meter).observe)


def trace_headers() -> dict[str, str]:
    """Return the context of the current trace, for the `headers` of `Outbox.send`.

    If the relay's client is instrumented, the delivery then continues this trace. Each time of a
    repeating message starts a trace of its own instead, with a link to this one.

    Returns:
        The headers that OpenTelemetry's global propagator writes, such as `traceparent`.

    Example:
        >>> from quorate.contrib.opentelemetry import trace_headers
        >>> trace_headers()  # outside any span
        {}
    """
    headers: dict[str, str] = {}
    propagate.inject(headers)
    return headers


class _Telemetry:
    def __init__(self, tracer: trace.Tracer, meter: metrics.Meter) -> None:
        def histogram(name: str, description: str) -> metrics.Histogram:
            return meter.create_histogram(
                name, "s", description, explicit_bucket_boundaries_advisory=BUCKETS_S
            )

        self._tracer = tracer
        self._active = meter.create_up_down_counter(
            "quorate.job.active", "{run}", "Runs in progress in this process."
        )
        self._job_duration = histogram("quorate.job.duration", "Duration of an attempt.")
        self._job_delay = histogram("quorate.job.delay", "From a scheduled time to its start.")
        self._delivery = histogram("quorate.outbox.duration", "Duration of a delivery.")
        self._message_delay = histogram("quorate.outbox.delay", "From being due to a delivery.")

    @contextlib.contextmanager
    def observe(self, subject: JobRun | SingletonRun | OutboxMessage) -> Iterator[None]:
        if isinstance(subject, OutboxMessage):
            with self._delivering(subject):
                yield
            return
        labels = {"quorate.job.name": subject.name}
        self._active.add(1, labels)
        try:
            with self._running(subject, labels):
                yield
        finally:
            self._active.add(-1, labels)

    def _running(
        self, run: JobRun | SingletonRun, labels: Mapping[str, Any]
    ) -> contextlib.AbstractContextManager[None]:
        attributes = {**labels, "quorate.fencing_token": run.token}
        if isinstance(run, JobRun):
            attributes |= {"quorate.run.id": run.id, "quorate.run.attempt": run.attempt}
            if run.attempt == 1:
                self._job_delay.record(max(time.time() - run.scheduled.timestamp(), 0), labels)
        span = self._tracer.start_span(f"run {run.name}", Context(), attributes=attributes)
        return _measured(span, self._job_duration, labels, run)

    def _delivering(self, message: OutboxMessage) -> contextlib.AbstractContextManager[None]:
        labels = {"messaging.system": "quorate", "messaging.destination.name": message.outbox}
        attributes = {**labels, "messaging.message.id": message.id}
        due = max(message.created, message.scheduled or message.created)
        self._message_delay.record(max(time.time() - due.timestamp(), 0), labels)
        parent, links = propagate.extract(message.headers, Context()), []
        if message.name is not None:  # it repeats, and the sender's trace would never end
            sender = trace.get_current_span(parent).get_span_context()
            parent, links = Context(), [trace.Link(sender)] if sender.is_valid else []
        span = self._tracer.start_span(
            f"process {message.outbox}", parent, trace.SpanKind.CONSUMER, attributes, links
        )
        return _measured(span, self._delivery, labels, None)


@contextlib.contextmanager
def _measured(
    span: trace.Span,
    duration: metrics.Histogram,
    labels: Mapping[str, Any],
    run: JobRun | SingletonRun | None,
) -> Iterator[None]:
    """End `span` with the block, and record the block's duration and outcome."""
    # A singleton may run for weeks. As the current span, it would put everything that the function
    # does into one trace, whose root is exported only when the worker stops.
    current = trace.INVALID_SPAN if isinstance(run, SingletonRun) else span
    outcome = _Outcome.DONE
    started = time.monotonic()
    try:
        with trace.use_span(current, record_exception=False, set_status_on_exception=False):
            yield
    except asyncio.CancelledError:
        outcome = _Outcome.INTERRUPTED
        raise
    except BaseException as error:
        outcome = _Outcome.FAILED
        with contextlib.suppress(Exception):  # a broken `__str__` must not replace the exception
            span.record_exception(error)
        span.set_status(trace.StatusCode.ERROR, describe(error))
        raise
    finally:
        if outcome is _Outcome.DONE and run is not None and run.interrupted:
            outcome = _Outcome.INTERRUPTED
        span.set_attribute("quorate.outcome", outcome.value)
        span.end()
        duration.record(time.monotonic() - started, {**labels, "quorate.outcome": outcome.value})
