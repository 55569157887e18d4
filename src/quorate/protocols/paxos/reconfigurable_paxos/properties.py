"""The properties of reads and of membership changes, beyond those of any replicated log."""

import itertools
from collections.abc import Hashable

from quorate.kernel import GlobalState, Output, always, sometimes
from quorate.properties.log import log_agreement
from quorate.protocols.paxos.multi_paxos import ReadIndexReady
from quorate.protocols.paxos.reconfigurable_paxos.messages import (
    Members,
    MembersChanged,
    members_in,
)


def _tag(output: Output) -> Hashable:
    return output.tag if type(output) is ReadIndexReady else None


def _members(output: Output) -> Hashable:
    return "members" if type(output) is MembersChanged else None


def _adopted(state: GlobalState) -> set[Members]:
    """Return every list of members that some replica has used."""
    found = (members_in(changed.members) for _, changed in state.outputs(MembersChanged))
    return {members for members in found if members is not None}


def _voting_disks(members: Members) -> set[str]:
    return {member.disk for member in members.all if member.votes}


def _reads_are_fresh(state: GlobalState) -> bool:
    return all(read.slot >= read.tag for _, read in state.outputs(ReadIndexReady))


def _one_list_for_each_version(state: GlobalState) -> bool:
    adopted = _adopted(state)
    return len({members.version for members in adopted}) == len(adopted)


def _one_voter_at_a_time(state: GlobalState) -> bool:
    adopted = sorted(_adopted(state), key=lambda members: members.version)
    return all(
        len(_voting_disks(earlier) ^ _voting_disks(later)) <= 1
        for earlier, later in itertools.pairwise(adopted)
        if earlier.version < later.version
    )


fresh_reads = always("no stale read", _reads_are_fresh, per=_tag, nodes=False)
"""A read sees every write that was acknowledged to its client before the read began.

The client tags each read with the slot of the last such write. A host serves the read once it has
applied the slot of `ReadIndexReady`, so the read misses the write if that slot is below the tag.
"""

read_served = sometimes("a read is served", lambda state: bool(state.outputs(ReadIndexReady)))
"""A read is served in some run, so that "no stale read" is not vacuous."""

members_agreement = always(
    "agreement on members", _one_list_for_each_version, per=_members, nodes=False
)
"""No two replicas use different members of the same version.

"log agreement" does not imply this, because every change of members is decided as a no-op.
"""

gradual_changes = always("one voter at a time", _one_voter_at_a_time, per=_members, nodes=False)
"""Successive lists of members differ by at most one voting disk, so their majorities intersect."""

members_change = sometimes("the members change", lambda state: len(_adopted(state)) > 1)
"""A change of members is decided in some run."""

SAFETY = (log_agreement, fresh_reads, members_agreement, gradual_changes)
"""The invariants of every world of the protocol."""
