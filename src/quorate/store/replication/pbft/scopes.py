"""Decides under which scope a PBFT replica signs, and verifies the signatures of others.

Copies of a cluster's directories have the original's keys, so every signature and MAC also covers
a *scope*. Otherwise a faulty replica could show production a rehearsal's requests and view changes.

    a store that was never copied              no scope
    a copy, until its store has a new id       a random name of the signer's process
    a store that was formed from copies        the id of that store
"""

from collections.abc import Mapping

from quorate.kernel import NodeId
from quorate.store.api.pbft.labels import NO_STORE_SCOPE, Stage, StoreLabel


def own_scope(own: StoreLabel, process: str) -> str:
    """Return the scope under which a replica signs, given the random name of its process."""
    has_store = own.stage in (Stage.MEMBER, Stage.LEARNER)
    return own.history.scope if has_store else f"process {process}"


def store_scope(own: StoreLabel) -> str:
    """Return the scope under which a replica verifies clients and, as a rule, its peers."""
    # A fork still has its original's id. It must not take the original's messages for its own.
    return own.history.scope if own.store_id and own.stage is not Stage.FORK else NO_STORE_SCOPE


def scopes_in_move(
    own: StoreLabel, linked: Mapping[NodeId, StoreLabel], *, has_member_quorum: bool
) -> dict[NodeId, str]:
    """Return the peers that are verified under the scope in their own label, with those scopes.

    Args:
        own: This replica's label.
        linked: The labels of the connected peers.
        has_member_quorum: Whether this replica and the connected members of its store are a quorum.
    """
    if own.stage is Stage.FORK:
        stages = [Stage.FORK, Stage.MEMBER]
    # The primary may fail when only n2 has executed the change of the id. n2 then needs the view
    # changes of the forks. But it must not accept forks forever: the faulty n4 could pose as a fork
    # to each new primary alone, whose new view the backups would then be unable to verify.
    elif own.stage is Stage.MEMBER and not has_member_quorum:
        stages = [Stage.FORK]
    else:
        stages = []
    return {
        peer: label.scope
        for peer, label in linked.items()
        if label.stage in stages and label.shares_log_with(own)
    }
