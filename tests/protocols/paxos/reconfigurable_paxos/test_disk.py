"""The stored identity of a disk, through restarts and copies."""

from quorate.kernel import Map
from quorate.protocols.paxos.reconfigurable_paxos import Begin, Greet
from quorate.protocols.paxos.reconfigurable_paxos.disk import DiskIdentity, PeerStart


def test_a_disk_keeps_its_first_name_and_counts_the_incarnations_that_it_drops() -> None:
    """After 300 restarts, the last hundred are listed. A peer numbers the present one from that."""
    names = [str(number) for number in range(301)]
    disk = DiskIdentity()
    for name in names:
        disk = disk.started(Begin(name, "here"), is_blank=False)
    assert (disk.name, disk.incarnation, disk.omitted) == ("0", "300", 200)
    assert disk.past_incarnations == tuple(names[200:300])
    greeting = Greet(disk.name, disk.past_incarnations, disk.incarnation, "", 1, "", disk.omitted)
    assert DiskIdentity().with_peer("n2", greeting).peers["n2"] == PeerStart("0", "300", 300)


def test_a_copy_stays_a_copy_until_it_is_renewed() -> None:
    """A restart changes nothing. The new disk has no past, but still remembers its peers."""
    peers = Map({"n2": PeerStart("x", "y")})
    disk = DiskIdentity("a", "a", peers=peers, storage="here", omitted=5)
    for name in ("b", "c"):
        disk = disk.started(Begin(name, "elsewhere"), is_blank=False)
        assert disk.is_copy_at("elsewhere")
    assert disk.renewed("elsewhere") == DiskIdentity("c", "c", (), peers, "elsewhere")
