"""`quorate objects` and its subcommands: inspect, repair and delete replicated objects."""

from __future__ import annotations

import reprlib
from collections.abc import Callable, Coroutine
from typing import Annotated, Any, TypeVar

from msgspec.structs import asdict

from quorate._util import terminal
from quorate._util.escaping import escaped
from quorate._util.parameters import Argument, Option
from quorate.cli.service.connection import connect
from quorate.cli.service.options import Endpoints, Namespace, Timeout
from quorate.errors import UsageError
from quorate.service.client.async_client import core_of
from quorate.service.client.blocking.client import Client, async_client_of, loop_of
from quorate.service.config.files import DEFAULT_FOLDER
from quorate.service.recipes.replicated import control
from quorate.service.recipes.replicated.log import ObjectLog

T = TypeVar("T")
Name = Annotated[str, Argument(help="The name of the object.")]


def objects_command(
    endpoints: Endpoints = DEFAULT_FOLDER,
    namespace: Namespace = None,
    timeout: Timeout = 5.0,
    json: terminal.Json = False,
) -> None:
    """List replicated objects, with the calls and the size of their latest snapshots.

    The subcommands show, skip and delete act on a single object.
    """
    with connect(endpoints, timeout, namespace) as client:
        objects = loop_of(client).call(control.list_objects(core_of(async_client_of(client))))
    if json:
        terminal.print_json([asdict(summary) for summary in objects])
    elif objects:
        rows = (
            (summary.name, summary.class_name, f"{summary.calls:,}", f"{summary.state_bytes:,}")
            for summary in objects
        )
        terminal.table(("object", "class", "calls", "bytes"), rows)
    else:
        terminal.say("No objects. A program creates one with client.replicated(NAME, CLASS).")


def show_command(
    name: Name,
    state: Annotated[bool, Option(help="Print the state of the latest snapshot as JSON.")] = False,
    limit: Annotated[int, Option(min=1, help="Calls to show.")] = 20,
    endpoints: Endpoints = DEFAULT_FOLDER,
    namespace: Namespace = None,
    timeout: Timeout = 5.0,
    json: terminal.Json = False,
) -> None:
    """Show an object: the versions of its commands, and the calls since its latest snapshot.

    A call is "applied" once a later entry proves that some process got past it, and "logged" until
    then. If a call hangs or kills all processes, it is among the first that are only logged. The
    list always includes the first of those.
    """
    with connect(endpoints, timeout, namespace) as client:
        if state:
            terminal.print_json(_run(client, name, control.snapshot_state))
            return
        summary, calls = _run(client, name, control.inspect_object)
    start = max(min(sum(call.is_confirmed for call in calls), len(calls) - limit), 0)
    shown = calls[start : start + limit]
    if json:
        log = [asdict(call) for call in shown]
        terminal.print_json({"object": asdict(summary), "log_calls": len(calls), "log": log})
        return
    facts = {
        "object": summary.name,
        "class": summary.class_name,
        "snapshot": f"{summary.state_bytes:,} bytes",
        "calls": f"{summary.calls:,} in the snapshot, {len(calls):,} in the log",
    }
    for label, fact in facts.items():
        terminal.entry(label, escaped(fact), max(map(len, facts)))
    print()
    terminal.table(("command", "version"), summary.versions.items())
    if shown:
        print()
        terminal.table(("id", "state", "version", "call"), map(_call_row, shown))


def skip_command(
    name: Name,
    call: Annotated[str, Argument(help="The id of the call, from `quorate objects show`.")],
    force: Annotated[bool, Option(help="Skip even a call that is known to be applied.")] = False,
    endpoints: Endpoints = DEFAULT_FOLDER,
    namespace: Namespace = None,
    timeout: Timeout = 5.0,
    json: terminal.Json = False,
) -> None:
    """Make all copies leave out a call that hangs or kills each process that applies it.

    Then restart the processes that hang. A process that has already applied the call loads the
    object again, and raises WritesLost once.
    """
    with connect(endpoints, timeout, namespace) as client:
        _run(client, name, lambda log: control.skip_call(log, call, force=force))
    if json:
        terminal.print_json({"object": name, "skipped": call})
    else:
        terminal.say(f"Skipped {call}. Restart the processes that hang in it.")


def delete_command(
    name: Name,
    yes: Annotated[bool, Option(help="Confirm that the state is to be lost.")] = False,
    endpoints: Endpoints = DEFAULT_FOLDER,
    namespace: Namespace = None,
    timeout: Timeout = 5.0,
    json: terminal.Json = False,
) -> None:
    """Delete an object and its state. Copies that are open stop serving."""
    if not yes:
        raise UsageError(f"deleting the object {name!r} cannot be undone; confirm with --yes")
    with connect(endpoints, timeout, namespace) as client:
        _run(client, name, control.delete_object)
    if json:
        terminal.print_json({"object": name, "deleted": True})
    else:
        terminal.say(f"Deleted {name}.")


def _run(client: Client, name: str, work: Callable[[ObjectLog], Coroutine[Any, Any, T]]) -> T:
    return loop_of(client).call(work(ObjectLog(core_of(async_client_of(client)), name, None)))


def _call_row(call: control.LoggedCall) -> tuple[str, ...]:
    state = "skipped" if call.is_skipped else "applied" if call.is_confirmed else "logged"
    arguments = ", ".join(map(reprlib.repr, call.arguments))
    return call.id, state, call.version, f"{call.command}({arguments})"
