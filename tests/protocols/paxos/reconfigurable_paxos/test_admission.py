"""When the disk of n1 may vote, and what n1 makes of a greeting of n2. There are three voters."""

from __future__ import annotations

from typing import Any

import pytest
from msgspec.structs import replace

from quorate.kernel import Map
from quorate.protocols.paxos.reconfigurable_paxos import Greet, Welcome
from quorate.protocols.paxos.reconfigurable_paxos.admission import Admission, PeerDisk
from quorate.protocols.paxos.reconfigurable_paxos.disk import DiskIdentity
from quorate.protocols.paxos.reconfigurable_paxos.world_builder import THREE_VOTERS

DISK = DiskIdentity("disk of n1", peers=Map({"n2": ("disk of n2", "Tuesday")}), storage="here")
ORIGINAL = Admission(storage="here")
COPY = Admission(storage="elsewhere")


def is_ready(admission: Admission, decided: int = 0, disk: DiskIdentity = DISK) -> bool:
    return admission.updated("n1", disk, THREE_VOTERS, decided).ready


def test_an_original_needs_a_majority_and_its_name_among_the_voters() -> None:
    """A peer on a new disk remembers nothing, so its greeting confirms no original."""
    assert not is_ready(ORIGINAL.new_disk_seen(DISK, "n2"))
    confirmed = ORIGINAL.welcomed("n2", Welcome("", b""))
    assert is_ready(confirmed)
    assert not is_ready(confirmed, disk=replace(DISK, name="a new disk"))


def test_a_copy_needs_all_voters_and_the_longest_log() -> None:
    """The copy of n2 has decided 7 slots, and n3 has a new disk until its original returns."""
    by_majority = COPY.welcomed("n2", Welcome("", b"", 7))
    by_all = by_majority.new_disk_seen(DISK, "n3")
    assert is_ready(by_all, 7)
    assert not is_ready(by_all, 6)
    assert not is_ready(by_majority, 7)
    assert not is_ready(replace(by_all, ready=True).withdrawn("n3"), 7)


@pytest.mark.parametrize(
    ("own", "changes", "verdict"),
    [
        (ORIGINAL, {}, PeerDisk.INTACT),
        (ORIGINAL, {"past_incarnations": ("Monday",)}, PeerDisk.OUTDATED),
        (COPY, {"past_incarnations": ("Monday",)}, PeerDisk.UNKNOWN),
        (ORIGINAL, {"copied": True}, PeerDisk.COPY),
        (COPY, {"copied": True}, PeerDisk.INTACT),
        (ORIGINAL, {"disk": "today"}, PeerDisk.NEW),
        (ORIGINAL, {"disk": "a former disk"}, PeerDisk.OUTDATED),
        (ORIGINAL, {"disk": "a later disk", "version": 2}, PeerDisk.UNKNOWN),
    ],
)
def test_a_greeting_is_judged(own: Admission, changes: dict[str, Any], verdict: PeerDisk) -> None:
    """n1 last saw n2 on Tuesday. Each row changes the greeting of an ordinary restart."""
    greeting = replace(Greet("disk of n2", ("Monday", "Tuesday"), "today", "", 1, ""), **changes)
    assert own.judge(DISK, THREE_VOTERS.all[1], 1, greeting, leads=False) is verdict
