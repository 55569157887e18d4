"""The members of a cluster: `quorate member list`, `add`, `remove`, `lead`, `replace`."""

from __future__ import annotations

import asyncio
import contextlib
import itertools
import os
import shlex
import shutil
import time
import tomllib
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Annotated

import msgspec
import typer

from quorate._util import terminal
from quorate.cli.service.cluster import DEFAULT, UNAVAILABLE, UNKNOWN, Endpoints, places
from quorate.errors import StorageError, UsageError
from quorate.runtime.disk import Disk, open_directory, used_mark
from quorate.service.api.errors import Code, RequestFailed
from quorate.service.api.messages import Done, MemberAction, Reconfigure, Refused, Report
from quorate.service.client.rpc.admin import Answer, ask, ask_all
from quorate.service.config import (
    CLUSTER_FILE,
    Config,
    Members,
    Replica,
    check_same_cluster,
    client_address,
    load_config,
    load_members,
    locate,
    save_config,
    split_endpoints,
)

CHANGE_S = 30.0
LEADER_S = 10.0
"""How long a change waits for a leader, for example while another replica takes over."""
LOOK_S = 1.0
"""The interval between checks for a new leader, while a change waits for the old one's answer."""
Name = Annotated[str, typer.Argument(metavar="NODE", help="The name of the member.")]


async def _reports(endpoints: list[str]) -> dict[str, Report]:
    """The replicas that answer, by name; if two have the same name, the leader."""
    reports = [answer.report for answer in await ask_all(endpoints) if answer.report]
    return {report.node: report for report in sorted(reports, key=lambda it: it.leads)}


def _leader(reports: Mapping[str, Report]) -> Report | None:
    return next((report for report in reports.values() if report.leads), None)


def _replicas(report: Report) -> dict[str, Replica]:
    """The addresses of the present members, as one of them reports."""
    return {n: Replica(peer, report.endpoints[n]) for n, peer in report.peers.items()}


def _waiting(reports: Mapping[str, Report], node: str) -> Report | None:
    """One of the members if all but `node` are running and wait for it, or else None.

    Replicas on copies of their disks wait so, because the original of one may still be in use. With
    PBFT, a primary that has ended is replaced only when there is a request.
    """
    known = {*reports, node}
    waits = (
        r.role in ("joining", "backup") and node in r.members and {*r.members} <= known
        for r in reports.values()
    )
    return next(iter(reports.values()), None) if all(waits) else None


def _change(endpoints: str, request: Reconfigure) -> int:
    """Ask for a change, and return the exit code. Raises UsageError if the leader refuses."""
    where = places(endpoints)
    if not all(port for _, port in map(client_address, where)):
        raise UsageError(
            f"{endpoints} is a folder, which has no members: `quorate grow "
            f"{shlex.quote(where[0])}` turns it into a cluster"
        )
    done = asyncio.run(_ask_leaders(endpoints, request))
    if done is None:
        return 0
    change = f"{request.action} {request.node} may yet be made" if done else "nothing was changed"
    terminal.warn(f"quorate: there is no leader at {endpoints}; {change}")
    return UNKNOWN if done else UNAVAILABLE


async def _ask_leaders(endpoints: str, request: Reconfigure) -> bool | None:
    """Ask the leader for a change, and the next leader if it steps down or dies meanwhile.

    Returns None if the change was made. If there is no leader for `LEADER_S` seconds, returns
    whether one was asked before.
    """
    begun, patience = False, time.monotonic() + LEADER_S
    while answers := [it for it in await ask_all(places(endpoints)) if it.report]:
        if there := _leading(answers):
            way, leader = there
            check_same_cluster(locate(endpoints), leader.cluster)
            if begun and _made(request, leader):
                return None
            begun = True
            with contextlib.suppress(RequestFailed):
                answer = await _answer(way, request, leader, endpoints)
                if answer is None:
                    continue
                if not isinstance(answer, Refused):
                    return None
                if answer.code is not Code.NOT_LEADER:
                    raise UsageError(f"{request.action} {request.node}: {answer.message}")
        if time.monotonic() > patience:
            break
        await asyncio.sleep(0.1)
    return begun


def _leading(answers: Sequence[Answer]) -> tuple[Answer, Report] | None:
    """The answer of the leader, and its status."""
    return next(((it, it.report) for it in answers if it.report and it.report.leads), None)


async def _answer(
    way: Answer, request: Reconfigure, leader: Report, endpoints: str
) -> Report | Done | Refused | None:
    """The answer of a leader, or None if it hangs and another one has taken over. Raises
    Unavailable."""
    asked = ask(way.via or way.endpoint, request, CHANGE_S, onward=bool(way.via))
    asking = asyncio.ensure_future(asked)
    while not (await asyncio.wait((asking,), timeout=LOOK_S))[0]:
        there = _leading(await ask_all(places(endpoints)))
        if there is not None and there[1].node != leader.node:
            asking.cancel()
            return None
    return asking.result()


def _made(request: Reconfigure, leader: Report) -> bool:
    """Whether a change that a former leader began was made."""
    if request.action == "lead":
        return leader.node == request.node
    return (request.node in leader.members) is (request.action == "add")


def list_command(endpoints: Endpoints = DEFAULT, json: terminal.Json = False) -> int:
    """List the members, and whether each one votes and answers."""
    reports = asyncio.run(_reports(places(endpoints)))
    leader = _leader(reports)
    if leader is None:
        terminal.warn(f"quorate: there is no leader at {endpoints}")
        return UNAVAILABLE
    check_same_cluster(locate(endpoints), leader.cluster)
    rows = [
        {
            "node": node,
            "member": kind,
            "role": reports[node].role if node in reports else "no answer",
            "client": leader.endpoints.get(node, ""),
        }
        for node, kind in leader.members.items()
    ]
    if json:
        terminal.print_json(rows)
    else:
        terminal.table(tuple(rows[0]), [tuple(row.values()) for row in rows])
    return 0


def add_command(
    node: Name,
    peer: Annotated[str, typer.Option(metavar="HOST:PORT", help="Its address for the others.")],
    client: Annotated[str, typer.Option(metavar="HOST:PORT", help="Its address for clients.")],
    like: Annotated[
        Path | None,
        typer.Option(
            metavar="FILE",
            help="The TOML file of another member. The file of the new one is written next to it, "
            "and the other files there are updated.",
        ),
    ] = None,
    endpoints: Endpoints = DEFAULT,
) -> int:
    """Add a node. It can be started before or after this, and votes once it has caught up."""
    other = None if like is None else load_config(like)
    code = _change(endpoints, Reconfigure(MemberAction.ADD, node, peer, client))
    if not code and like is not None and other is not None:
        reports = asyncio.run(_reports(places(endpoints))).values()  # `other` may be out of date
        present = {name: each for report in reports for name, each in _replicas(report).items()}
        replicas = {**present, **other.replicas, node: Replica(peer, client)}
        # With an outdated file, a member that loses its data would begin a new cluster.
        for file in {like, *like.parent.glob("*.toml")}:
            _tell_members(other.cluster, replicas, file)
        config = msgspec.structs.replace(other, node=node, directory=node, replicas=replicas)
        _write(config, like.with_name(f"{node}.toml"))
    return code


def remove_command(node: Name, endpoints: Endpoints = DEFAULT) -> int:
    """Remove a member, even the leader. Stop its process afterwards."""
    return _change(endpoints, Reconfigure(MemberAction.REMOVE, node))


def lead_command(node: Name, endpoints: Endpoints = DEFAULT) -> int:
    """Let a member take over as leader, for example before maintenance of the present one."""
    return _change(endpoints, Reconfigure(MemberAction.LEAD, node))


def replace_command(
    node: Name,
    dir: Annotated[Path, typer.Option(help="The directory with its TOML file.")] = Path(
        "quorate-data"
    ),
    endpoints: Annotated[
        str,
        typer.Option(metavar="HOST,…", help="Other members, if those in its file no longer exist."),
    ] = "",
) -> int:
    """Prepare a member whose data is damaged or lost to start again. Run this on its host.

    The old data is moved aside. When the node starts again, it copies the state of the others, and
    votes once they have let it in.
    """
    file = _file_of(node, dir)
    config = load_config(file)
    others = [place for name, place in config.clients().items() if name != node]
    others += split_endpoints(endpoints) if endpoints else []
    found = asyncio.run(_reports(others)).items()  # another cluster may use their addresses now
    reports = {n: each for n, each in found if each.cluster == config.cluster}
    own = reports.pop(node, None)
    if own is not None and own.leads:
        raise UsageError(f"{node} is running, and leads: stop it first. Nothing was changed")
    other = _leader(reports) or _waiting(reports, node)
    if other is None:
        raise UsageError(
            f"the members other than {node} have no leader, so they may lack data that {node} has: "
            "start them first, or name new ones with --endpoints. If most disks are lost for good, "
            "see --survivor in `quorate backup --help`. Nothing was changed"
        )
    if node not in other.members:
        raise UsageError(f"{node} is no longer a member: add it again with `quorate member add`")
    place = Path(config.directory)
    try:
        if place.exists():
            _set_aside(node, place)
        _tell_members(config.cluster, _replicas(other), file)
        used_mark(place).unlink(missing_ok=True)
    except OSError as error:
        raise UsageError(
            f"cannot change {place}: {error.strerror}; fix this, and run the command again"
        ) from error
    print(f"start {node} again: it will vote when it has caught up")
    return 0


def _tell_members(cluster: str, replicas: dict[str, Replica], file: Path) -> None:
    """Add missing members to a file of this cluster. A node without data knows only the members in
    its file, and must find those who can let it in."""
    try:
        known = load_members(file) if file.name == CLUSTER_FILE else load_config(file)
    except UsageError:  # the file is something else
        return
    if known.cluster == cluster and replicas.keys() - known.replicas.keys():
        changed = msgspec.structs.replace(known, replicas=replicas | known.replicas)
        if isinstance(changed, Config):
            written = tomllib.loads(file.read_text(encoding="utf-8-sig"))
            changed = msgspec.structs.replace(changed, directory=written["directory"])
        _write(changed, file)


def _write(config: Members, file: Path) -> None:
    """Write the configuration of a replica, or of clients. Raises UsageError."""
    try:
        save_config(config, file)
    except OSError as error:
        raise UsageError(
            f"cannot write {file}: {error.strerror}; fix this, and run the command again"
        ) from error


def _file_of(node: str, directory: Path) -> Path:
    """The TOML file of a replica, even if the file has another name."""
    named = directory / f"{node}.toml"
    for file in () if named.exists() else sorted(directory.glob("*.toml")):
        with contextlib.suppress(UsageError):
            if load_config(file).node == node:
                return file
    return named


def _set_aside(node: str, place: Path) -> None:
    """Move a node's data into a new subdirectory. The directory itself stays: it may be a volume,
    and contain other files. Raises UsageError if the node is running."""
    try:
        lock = open_directory(place, Disk())
    except StorageError as error:
        raise UsageError(f"{node} is running, or its disk is missing: {error}") from error
    try:
        aside = next(path for i in itertools.count(1) if not (path := place / f"old-{i}").exists())
        aside.mkdir(mode=0o700)
        files = [file for file in place.iterdir() if file.suffix in ("", ".wal", ".state")]
        for file in sorted(files, key=lambda file: file.name == "lock"):  # the lock file last
            if file.is_file():
                file.rename(aside / file.name)
    finally:
        os.close(lock)
    size = sum(file.stat().st_size for file in aside.iterdir())
    crowded = shutil.disk_usage(place).free < size
    rest = ". The disk has no room for as much again: delete this first" if crowded else ""
    print(f"its old data is in {aside}{rest}")
