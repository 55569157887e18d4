"""Hooks, and the integrations with OpenTelemetry and Sentry that are built on them."""

import asyncio
import contextlib
import runpy
import sqlite3
import sys
import threading
from collections.abc import AsyncIterator, Iterator
from pathlib import Path
from typing import Any

import pytest
from opentelemetry.sdk.metrics import MeterProvider
from opentelemetry.sdk.metrics.export import InMemoryMetricReader
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import SimpleSpanProcessor
from opentelemetry.sdk.trace.export.in_memory_span_exporter import InMemorySpanExporter
from opentelemetry.trace import StatusCode

from quorate import AsyncClient, Client, InvalidType, JobRun, SingletonRun
from quorate.client.async_client import scheduler_of
from quorate.contrib.opentelemetry import instrument, trace_headers
from quorate.sql import Outbox, create_outbox
from quorate.testing import job_run
from support.client.programs import Program
from support.meta.source import BLOCK, ROOT
from support.waiting import HANG_S, wait_until

NEVER = 10**9


def test_without_opentelemetry_the_import_names_the_extra(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(sys.modules, "opentelemetry", None)
    with pytest.raises(ImportError, match=r"quorate\[opentelemetry\]"):
        runpy.run_path(instrument.__code__.co_filename)


def test_runs_and_messages_arrive_as_spans_and_metrics(tmp_path: Path) -> None:
    exporter, reader = InMemorySpanExporter(), InMemoryMetricReader()
    provider = TracerProvider()
    provider.add_span_processor(SimpleSpanProcessor(exporter))
    tracer = provider.get_tracer("application")
    client = Client(tmp_path / "store", timeout=HANG_S)
    instrument(client, tracer_provider=provider, meter_provider=MeterProvider([reader]))
    database = f"sqlite:///{tmp_path}/shop.db"
    outbox = Outbox("mail")
    with contextlib.closing(sqlite3.connect(tmp_path / "shop.db")) as connection:
        create_outbox(connection)
        message_id = outbox.send(connection, "hello")
        connection.commit()

    def child(name: str) -> None:
        tracer.start_span(f"in {name}").end()

    async def late_child() -> None:
        await asyncio.sleep(0)
        child("decorated")

    @client.every(NEVER, run_at_start=True, backoff=0)
    def blocking(run: JobRun) -> None:
        if run.attempt == 1:
            raise OSError("no disk")
        child("blocking")

    @client.every(NEVER, run_at_start=True)
    async def coroutine() -> None:
        child("coroutine")

    @client.singleton("mailer")
    def mailer(run: SingletonRun) -> None:
        child("mailer")
        run.sleep(HANG_S)

    client.every(NEVER, name="decorated", run_at_start=True)(lambda: late_child())
    outbox.relay(client, database)(lambda message: child("handler"))
    with client:
        client.start()
        wait_until(lambda: sum(s.name[:3] == "in " for s in exporter.get_finished_spans()) == 5)

    finished = exporter.get_finished_spans()
    spans: dict[str, Any] = {span.name: span for span in finished}
    for name in "blocking", "coroutine", "decorated":
        assert spans[f"in {name}"].parent == spans[f"run {name}"].context
        assert spans[f"in {name}"].end_time <= spans[f"run {name}"].end_time
        assert spans[f"run {name}"].attributes["quorate.outcome"] == "done"
    assert spans["in handler"].parent == spans["process mail"].context
    assert spans["process mail"].attributes["messaging.message.id"] == message_id
    assert spans["in mailer"].parent is None
    assert spans["run mailer"].attributes["quorate.outcome"] == "interrupted"
    failed: Any = next(span for span in finished if span.name == "run blocking")
    assert failed.status.status_code is StatusCode.ERROR
    assert failed.events[0].attributes["exception.type"] == "OSError"
    assert failed.attributes["quorate.run.id"] == spans[failed.name].attributes["quorate.run.id"]

    data: Any = reader.get_metrics_data()
    points = {m.name: m.data.data_points for m in data.resource_metrics[0].scope_metrics[0].metrics}
    assert {point.value for point in points.pop("quorate.job.active")} == {0}
    assert {name: sum(point.count for point in each) for name, each in points.items()} == {
        "quorate.job.duration": 6,  # with the failed attempt and the two singletons
        "quorate.job.delay": 3,
        "quorate.outbox.duration": 1,
        "quorate.outbox.delay": 1,
    }


def test_an_exception_without_a_text_passes_through_the_span_unchanged() -> None:
    exporter, provider, client = InMemorySpanExporter(), TracerProvider(), AsyncClient()
    provider.add_span_processor(SimpleSpanProcessor(exporter))
    instrument(client, tracer_provider=provider)
    odd = type("Odd", (Exception,), {"__str__": lambda _: {}["message"]})
    (hook,) = scheduler_of(client).hooks.wrappers_for(job_run())
    with pytest.raises(odd), hook():
        raise odd
    assert "Odd" in exporter.get_finished_spans()[0].status.description


def test_a_delivery_continues_the_trace_and_a_repeated_one_links_to_it(tmp_path: Path) -> None:
    exporter, provider = InMemorySpanExporter(), TracerProvider()
    provider.add_span_processor(SimpleSpanProcessor(exporter))
    outbox = Outbox("mail")
    with contextlib.closing(sqlite3.connect(tmp_path / "shop.db")) as connection:
        create_outbox(connection)
        with provider.get_tracer("shop").start_as_current_span("request") as request, connection:
            once = outbox.send(connection, {}, headers=trace_headers(), delay=0)
            outbox.send(connection, {}, headers=trace_headers(), repeat=0.1, name="tick")

    def deliveries() -> dict[bool, Any]:
        spans: Any = [span for span in exporter.get_finished_spans() if span.name == "process mail"]
        return {span.attributes["messaging.message.id"] == once: span for span in spans}

    with Client(tmp_path / "store", timeout=HANG_S) as client:
        instrument(client, tracer_provider=provider)
        outbox.relay(client, f"sqlite:///{tmp_path}/shop.db", poll=0.02)(lambda message: None)
        client.start()
        wait_until(lambda: len(deliveries()) == 2)
    single, repeated = deliveries()[True], deliveries()[False]
    sender = request.get_span_context()
    assert (single.context.trace_id, single.parent.span_id) == (sender.trace_id, sender.span_id)
    assert repeated.parent is None
    assert [link.context.span_id for link in repeated.links] == [sender.span_id]


def test_a_hook_that_raises_fails_the_attempt_and_skips_the_function(tmp_path: Path) -> None:
    called = threading.Event()
    with Client(tmp_path, timeout=HANG_S) as client:
        client.add_hook(lambda run: 1 / 0)
        client.every(NEVER, name="report", attempts=1, run_at_start=True)(lambda: called.set())
        client.start()
        wait_until(lambda: any(job.failures for job in client.jobs.list()))
        assert client.jobs.runs("report")[0].reason.startswith("ZeroDivisionError")
    assert not called.is_set()


@contextlib.asynccontextmanager
async def asynchronous(run: object) -> AsyncIterator[None]:
    yield


def undecorated(run: object) -> Iterator[None]:
    yield


@pytest.mark.parametrize("hook", [asynchronous, undecorated, lambda: None])
def test_a_hook_that_could_not_work_is_rejected(hook: Any, tmp_path: Path) -> None:
    with Client(tmp_path) as client, pytest.raises(InvalidType, match="hook"):
        client.add_hook(hook)


def test_the_recipe_for_sentry_checks_in_for_each_attempt(tmp_path: Path) -> None:
    guide = (ROOT / "docs/guides/worker-health.md").read_text()
    recipe = next(text for _, name, text in BLOCK.findall(guide) if "monitored.py" in name)
    sentry = """
        import logging, queue, sentry_sdk
        logging.disable()
        check_ins = queue.SimpleQueue()

        class Recorder(sentry_sdk.Transport):
            def capture_envelope(self, envelope):
                for item in envelope.items:
                    if item.type == "check_in":
                        check_ins.put(item.payload.json)

        sentry_sdk.init("http://key@localhost/1", transport=Recorder, default_integrations=False)
    """
    rehearsal = """
        @contextlib.contextmanager
        def fail_once(run):
            assert run.attempt > 1
            yield

        client.add_hook(fail_once)
        client.start()
        while not client.jobs.list():
            pass
        client.jobs.trigger("invoices")
        seen = [check_ins.get() for _ in range(4)]
        print(*(each["status"] for each in seen))
        print(len({each["check_in_id"] for each in seen}), seen[0]["monitor_slug"])
    """
    recipe = recipe.replace("Client()", f"Client(timeout={HANG_S})")
    with Program(tmp_path, sentry, recipe, rehearsal) as program:
        assert program.finish()[-2:] == ["in_progress error in_progress ok", "2 invoices"]
