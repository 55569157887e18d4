"""The stored identity of a disk, through restarts, copies and votes."""

from __future__ import annotations

from quorate.kernel import Map
from quorate.protocols.paxos.reconfigurable_paxos import Begin, Provenance
from quorate.protocols.paxos.reconfigurable_paxos.disk import INCARNATIONS_MAX, DiskIdentity

ORIGINAL = DiskIdentity("a", "a", peers=Map({"n2": ("x", "y")}), storage="here")
COPY = ORIGINAL.started(Begin("b", "elsewhere"), is_blank=False)


def test_a_disk_keeps_its_first_name_and_its_oldest_and_newest_incarnations() -> None:
    """After 300 restarts, the middle hundred are gone. Once all peers know the disk, 50 remain."""
    names = [str(number) for number in range(3 * INCARNATIONS_MAX + 1)]
    disk = DiskIdentity()
    for name in names:
        disk = disk.started(Begin(name, "here"), is_blank=False)
    assert (disk.name, disk.incarnation) == ("0", "300")
    assert disk.past_incarnations == (*names[:100], *names[200:300])
    assert disk.known_to_all().past_incarnations == tuple(names[250:300])


def test_a_copy_that_votes_under_its_old_name_is_a_fork_permanently() -> None:
    """Not even a further copy may then rejoin the original's store."""
    assert (COPY.provenance, COPY.is_copy_at("elsewhere")) == (Provenance.COPY, True)
    fork = COPY.after_vote("elsewhere")
    assert (fork.provenance, fork.is_copy_at("elsewhere")) == (Provenance.FORK, False)
    further = fork.started(Begin("c", "a third place"), is_blank=False)
    assert further.provenance is Provenance.FORK
    assert not further.after_vote("a third place").is_copy_at("a third place")


def test_a_copy_that_is_admitted_as_a_new_disk_is_an_original() -> None:
    """It forgets its peers, which may have been copies too. A renewed original keeps its peers."""
    admitted = COPY.renewed("elsewhere").after_vote("elsewhere")
    assert admitted == DiskIdentity("b", "b", storage="elsewhere")
    assert ORIGINAL.renewed("here").peers == ORIGINAL.peers
