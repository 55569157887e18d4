"""When the disk of n1 may vote, and what n1 makes of a greeting of n2. There are three voters."""

from typing import Any

import pytest
from msgspec.structs import replace

from quorate.kernel import Map
from quorate.protocols.paxos.reconfigurable_paxos import Greet
from quorate.protocols.paxos.reconfigurable_paxos.admission import Admission, PeerDisk
from quorate.protocols.paxos.reconfigurable_paxos.disk import DiskIdentity, PeerStart
from quorate.protocols.paxos.reconfigurable_paxos.world_builder import THREE_VOTERS

TUESDAY = PeerStart("disk of n2", "Tuesday", number=1)
DISK = DiskIdentity("disk of n1", peers=Map({"n2": TUESDAY}), storage="here")
CONFIRMED = Admission(storage="here").confirmed_by("n2")


@pytest.mark.parametrize(
    ("admission", "disk", "is_ready"),
    [
        (CONFIRMED, DISK, True),
        (Admission(storage="here"), DISK, False),
        (CONFIRMED, replace(DISK, name="a new disk"), False),
        (replace(CONFIRMED, storage="elsewhere"), DISK, False),
    ],
    ids=["confirmed", "unconfirmed", "another disk", "a copy"],
)
def test_only_the_confirmed_original_of_a_voter_is_ready(
    admission: Admission, disk: DiskIdentity, is_ready: bool
) -> None:
    """n1 and n2 are a majority, so the confirmation of n2 is enough for the right disk."""
    assert admission.updated("n1", disk, THREE_VOTERS).ready == is_ready


@pytest.mark.parametrize(
    ("changes", "verdict"),
    [
        ({}, PeerDisk.INTACT),
        ({"past_incarnations": ("Monday",)}, PeerDisk.OUTDATED),
        ({"past_incarnations": ("Wednesday",), "omitted": 1}, PeerDisk.OUTDATED),
        ({"past_incarnations": ("Wednesday",), "omitted": 2}, PeerDisk.INTACT),
        ({"disk": "today"}, PeerDisk.NEW),
        ({"disk": "a former disk"}, PeerDisk.OUTDATED),
        ({"disk": "a later disk", "version": 2}, PeerDisk.UNKNOWN),
    ],
)
def test_a_greeting_is_judged(changes: dict[str, Any], verdict: PeerDisk) -> None:
    """n1 last saw n2 on Tuesday, at its second start. Each row changes the greeting of an ordinary
    restart. A greeting that omits the first two starts says nothing about Tuesday."""
    greeting = replace(Greet("disk of n2", ("Monday", "Tuesday"), "today", "", 1, ""), **changes)
    assert CONFIRMED.judge(DISK, THREE_VOTERS.all[1], 1, greeting) is verdict


def test_what_is_known_of_a_former_disk_says_nothing_about_its_successor() -> None:
    """n2 has got a new disk since Tuesday, which of course does not list that start."""
    successor = replace(THREE_VOTERS.all[1], disk="its successor")
    greeting = Greet("its successor", ("its successor",), "today", "", 1, "")
    assert CONFIRMED.judge(DISK, successor, 1, greeting) is PeerDisk.INTACT
