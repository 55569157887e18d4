"""A cluster and its clients: `quorate up`, `serve`, `put`, `get`, `del`, `range`, `status`."""

from __future__ import annotations

import asyncio
import base64
import contextlib
import os
import shlex
import shutil
import signal
import sys
import threading
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import msgspec
import typer

from quorate._util import terminal
from quorate._util.terminal import CONSENT
from quorate.errors import UsageError
from quorate.service.api.errors import IncompatibleVersion, OutcomeUnknown, ServiceError
from quorate.service.api.items import Item
from quorate.service.client.rpc.admin import ask_all
from quorate.service.client.rpc.dispatcher import LATE
from quorate.service.client.sync_client import Client
from quorate.service.config import (
    CLUSTER_FILE,
    DEFAULT_FOLDER,
    Protocol,
    load_config,
    locate,
    resolve_endpoints,
)
from quorate.workbench import display

if TYPE_CHECKING:  # only commands that serve import these at run time: clients start faster
    from quorate.kernel import Actor, NodeId
    from quorate.service.admin.local_cluster import LocalCluster

NOT_FOUND, UNKNOWN, UNAVAILABLE = 1, 2, 3
"""Exit codes of client commands: there is no such key; the write may have happened; no answer."""

Endpoints = Annotated[
    str,
    typer.Option(
        envvar="QUORATE",
        metavar="HOST,…|FOLDER",
        help="The replicas, or a folder: one used without a server, or that of quorate up.",
    ),
]
TimeoutS = Annotated[float, typer.Option("--timeout", min=0.1, help="How many seconds to try.")]
Consent = Annotated[bool, typer.Option(CONSENT, help="Required with --adversary.")]
FirstPort = typer.Option(
    min=0, max=65_000, help="The first client port; 0: any free ports.", show_default="7001"
)
LOCAL = "127.0.0.1:7001,127.0.0.1:7002,127.0.0.1:7003"
DEFAULT = DEFAULT_FOLDER  # as for Client()
NEW = {".gitignore", "lock", "alive", "log", "socket", "lost+found"}  # as a store begins


def up_command(
    nodes: Annotated[
        int | None,
        typer.Option(
            min=1, max=10, help="How many replicas; 3, or 4 with pbft.", show_default=False
        ),
    ] = None,
    protocol: Annotated[
        Protocol | None,
        typer.Option(
            help="Which protocol to use: multi_paxos, or pbft, which tolerates traitors.",
            show_default="multi_paxos",
        ),
    ] = None,
    signed: Annotated[
        bool, typer.Option("--signed", help="With pbft: use signatures instead of MACs.")
    ] = False,
    dir: Annotated[Path, typer.Option(help="The directory that keeps their data.")] = Path(
        "quorate-data"
    ),
    port: Annotated[int | None, FirstPort] = None,
    adversary: Annotated[
        list[str] | None,
        typer.Option(metavar="NODE=NAME", help="Make a replica a traitor: n4=equivocator."),
    ] = None,
    consent: Consent = False,
) -> int:
    """Run a cluster on this machine, as real processes, until Ctrl-C. Run it again to resume."""
    from quorate.service.admin.local_cluster import LocalCluster

    asked = _asked_to_end()
    options = {
        node: ("--adversary", name, CONSENT) for node, name in _traitors(adversary or [], consent)
    }
    cluster = LocalCluster(dir, nodes or 0, port, protocol=protocol, signed=signed, options=options)
    cluster.ending = asked
    with cluster:
        if not asked.is_set():
            _announce(cluster)
        said: dict[str, str] = {}
        while not asked.wait(0.2):
            for node in cluster.ended():
                why = cluster.why_ended(node)
                if said.get(node) != why:
                    said[node] = why
                    with contextlib.suppress(OSError):  # the terminal may be gone
                        print(f"{why}; restarting it", file=sys.stderr)
            cluster.revive()
    return 0


def _asked_to_end() -> threading.Event:
    """An event that is set by signals to end. Under nohup, SIGHUP is ignored."""
    asked = threading.Event()
    for name in ("SIGTERM", "SIGINT", "SIGHUP"):
        number = getattr(signal, name, None)
        if number and (name != "SIGHUP" or signal.getsignal(number) != signal.SIG_IGN):
            signal.signal(number, lambda *_: asked.set())
    return asked


def _announce(cluster: LocalCluster) -> None:
    """Print the addresses of the replicas, and commands to try."""
    dir, keyed = cluster.directory, cluster.configs[0].protocol == "pbft"
    endpoints = str(cluster.members.resolve()) if keyed else ",".join(cluster.endpoints)
    here = (sys.executable, "-m", "quorate") if sys.argv[0].endswith(".py") else sys.argv[:1]
    command = "quorate" if shutil.which("quorate") else shlex.join(here)
    count = len(cluster.processes) - len(cluster.ended())
    print(f"{count} replicas are up; their data and logs are in {dir}/")
    for node, process in cluster.processes.items():
        traitor = "  a traitor" if node in cluster.options else ""
        print(f"  {node}  {cluster.addresses[node]}  pid {process.pid}{traitor}")
    print("Try, in another terminal:")
    print(f"  export QUORATE={shlex.quote(endpoints)}")
    for words in ("put colour green", "get colour", "status"):
        print(f"  {command} {words}")
    print("Ctrl-C stops it; the same command resumes it.", flush=True)


def serve_command(
    config: Annotated[Path, typer.Option(metavar="FILE", help="The replica's TOML file.")],
    record: Annotated[
        Path | None, typer.Option(metavar="FILE", help="Record every step in this new file.")
    ] = None,
    adversary: Annotated[
        str | None,
        typer.Option(metavar="NAME", help="Act as a traitor for exercises: silent, equivocator, …"),
    ] = None,
    consent: Consent = False,
    with_parent: Annotated[
        bool, typer.Option("--with-parent", help="End when stdin ends, too.", hidden=True)
    ] = False,
) -> int:
    """Run one replica until SIGTERM or Ctrl-C."""
    from quorate.service.server.main import run_replica
    from quorate.service.server.replica import as_it_is

    arm = as_it_is
    loaded = load_config(config)
    for node, name in _traitors([f"{loaded.node}={adversary}"] if adversary else [], consent):
        print(f"{node} is a traitor: {name}", file=sys.stderr)
        arm = partial(as_traitor, name=name, replicas=tuple(sorted(loaded.replicas)))
    run_replica(config, record, arm, with_parent)
    return 0


def as_traitor(replica: Actor, name: str, replicas: tuple[NodeId, ...]) -> Actor:
    """A replica that follows an attack strategy. If it has a twin, that one has no host, and counts
    operations instead of executing them."""
    from quorate.protocols import pbft
    from quorate.workbench.adversary import strategy_of, with_strategy

    traitor: Any = with_strategy(replica, strategy_of(name), replicas, hosted=True)
    if isinstance(traitor.twin, pbft.Replica):
        group = msgspec.structs.replace(traitor.twin.group, served=False)
        traitor.twin = msgspec.structs.replace(traitor.twin, group=group)
    return traitor  # type: ignore[no-any-return]


def _traitors(pairs: list[str], consent: bool) -> list[tuple[str, str]]:
    """Nodes and their strategies. Raises UsageError without consent."""
    if not pairs:
        return []
    from quorate.workbench.adversary import strategy_of

    found = list(display.parse_settings(pairs).items())
    for _, name in found:
        strategy_of(name)
    if found and not consent:
        raise UsageError(f"a traitor is only good for exercises; if you mean it, add {CONSENT}")
    return found


def put_command(
    key: str,
    value: Annotated[str, typer.Argument(help="The value as text; - reads it from stdin.")],
    endpoints: Endpoints = DEFAULT,
    timeout: TimeoutS = 5.0,
) -> int:
    """Set a key to a value, and print the new revision.

    Exit code 2: the write may have happened, or not; 3: it did not happen.
    """
    given = sys.stdin.buffer.read() if value == "-" else typed(value)
    where = there(endpoints, new=True)
    return use_client(where, timeout, lambda client: print(client.put(typed(key), given)))


def get_command(
    key: str,
    endpoints: Endpoints = DEFAULT,
    timeout: TimeoutS = 5.0,
    json: terminal.Json = False,
    bare: Annotated[
        bool, typer.Option("--raw", help="Print the value without a line end after it.")
    ] = False,
) -> int:
    """Print the value of a key; exit code 1 if there is no such key."""

    def get(client: Client) -> int:
        item = client.get(typed(key))
        if item is None:
            print(f"quorate: there is no key {key!r}", file=sys.stderr)
            return NOT_FOUND
        if json:
            terminal.print_json(plain(item))
        else:
            raw(item.value, b"" if bare else b"\n")
        return 0

    return use_client(there(endpoints), timeout, get)


def del_command(key: str, endpoints: Endpoints = DEFAULT, timeout: TimeoutS = 5.0) -> int:
    """Remove a key, and print the new revision; exit code 1 if there was no such key."""

    def delete(client: Client) -> int:
        revision = client.delete(typed(key))
        if not revision:
            print(f"quorate: there is no key {key!r}", file=sys.stderr)
            return NOT_FOUND
        print(revision)
        return 0

    return use_client(there(endpoints), timeout, delete)


def range_command(
    start: Annotated[str, typer.Argument(help="The first key.")] = "",
    end: Annotated[str, typer.Argument(help="The key before which to stop; none: no end.")] = "",
    limit: Annotated[int, typer.Option(min=0, help="The most keys to print; 0: all.")] = 0,
    endpoints: Endpoints = DEFAULT,
    timeout: TimeoutS = 5.0,
    json: terminal.Json = False,
) -> int:
    """Print keys and values in key order, one line each. If values contain line breaks, use
    --json."""

    def show(client: Client) -> None:
        items = client.range(typed(start), typed(end), limit)
        if json:
            terminal.print_json([plain(item) for item in items])
        else:
            for item in items:
                raw(item.key + b"\t" + item.value)

    return use_client(there(endpoints), timeout, show)


def status_command(endpoints: Endpoints = DEFAULT, json: terminal.Json = False) -> int:
    """Show the status of each replica; exit code 3 unless one of them leads."""
    answers = asyncio.run(ask_all(places(endpoints), locate(endpoints)))
    wrong = {str(it.why) for it in answers if isinstance(it.why, UsageError | IncompatibleVersion)}
    for why in sorted(wrong):
        terminal.warn(f"quorate: {why}")
    reports = {answer.endpoint: answer.report for answer in answers}
    if json:
        terminal.print_json({at: it and msgspec.structs.asdict(it) for at, it in reports.items()})
    else:
        headings = ("endpoint", "node", "role", "leader", "ballot", "applied", "revision", "keys")
        rows = [
            (e, r.node, r.role, r.leader, r.ballot, *map(str, (r.applied, r.revision, r.keys)))
            if r is not None
            else (e, "–", "no answer", *[""] * 5)
            for e, r in reports.items()
        ]
        terminal.table(headings, rows)
    for warning in sorted({r.warning for r in reports.values() if r and r.warning}):
        terminal.warn(f"quorate: {warning}")
    return 0 if any(r and r.leads for r in reports.values()) else UNAVAILABLE


def places(endpoints: str) -> list[str]:
    """The addresses in the value of --endpoints."""
    return resolve_endpoints(there(endpoints))


def there(endpoints: str, new: bool = False) -> str:
    """The same endpoints, if they may have a store. Raises UsageError for a folder without one,
    instead of creating a store there; an empty or missing folder is accepted if it may be `new`."""
    where = locate(endpoints)
    if not any(where):  # such as from a variable that is not set
        raise UsageError("--endpoints is empty: name a folder, or a replica such as host1:7001")
    if isinstance(where, str) and not _has_store(where, new):
        missing = f"store in {endpoints}" if os.path.exists(where) else endpoints
        raise UsageError(
            f"there is no {missing}: go to the directory in which your programs run, or say "
            "where the store is, with --endpoints or the environment variable QUORATE"
        )
    return endpoints


def _has_store(path: str, new: bool) -> bool:
    try:
        names = os.listdir(path)
    except FileNotFoundError:
        return new
    except OSError:  # a file, or a folder that may be used but not listed
        return True
    if new and NEW.issuperset(names):
        return True
    return any(name == CLUSTER_FILE or name.startswith("folder-") for name in names)


def use_client(endpoints: str, timeout_s: float, use: Callable[[Client], int | None]) -> int:
    """Use a client, and explain its failures."""

    def work() -> int | None:
        with Client(endpoints, timeout_s) as client:
            return use(client)

    return explained(endpoints, work)


def explained(endpoints: str, work: Callable[[], int | None]) -> int:
    """Do some work. If it fails, say whether it is certain that nothing happened."""
    try:
        return work() or 0
    except UsageError:
        raise
    except OutcomeUnknown as error:
        print(f"quorate: {error}; it may have happened", file=sys.stderr)
        return UNKNOWN
    except ServiceError as error:
        where = f"; is a cluster up at {endpoints}?" if str(error).endswith(LATE) else ""
        print(f"quorate: {error}; nothing was done{where}", file=sys.stderr)
        return UNAVAILABLE


def plain(item: Item) -> dict[str, object]:
    """An item for JSON. `key_encoding` and `encoding` say whether the key and the value are UTF-8
    text or base64."""
    key, key_encoding = _plain(item.key)
    value, encoding = _plain(item.value)
    told = {"key": key, "value": value, "encoding": encoding, "key_encoding": key_encoding}
    return item._asdict() | told


def _plain(data: bytes) -> tuple[str, str]:
    try:
        return data.decode(), "utf-8"
    except UnicodeDecodeError:
        return base64.b64encode(data).decode(), "base64"


def typed(text: str) -> bytes:
    """The bytes of a key or value that was given as an argument."""
    return text.encode(errors="surrogateescape")


def raw(data: bytes, end: bytes = b"\n") -> None:
    """Write bytes to stdout, unchanged."""
    with terminal.to_stdout():
        sys.stdout.buffer.write(data + end)
        sys.stdout.flush()
