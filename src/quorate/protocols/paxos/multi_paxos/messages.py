"""The messages, stored values and outputs of Multi-Paxos."""

import msgspec

from quorate.kernel import Ballot, Message, NodeId, Output


class Vote(msgspec.Struct, frozen=True, order=True, cache_hash=True, gc=False):
    """A value accepted at a ballot."""

    ballot: Ballot
    value: bytes


class Snapshot(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """The `state` after applying slots 1 to `slot`."""

    slot: int = 0
    state: bytes = b""


class Propose(Message, frozen=True):
    """Client → replica: a value for the log."""

    value: bytes


class Chosen(Message, frozen=True):
    """Leader → client: the slot in which its value was chosen."""

    slot: int
    value: bytes


class Prepare(Message, frozen=True):
    """Candidate → replicas: asks for a promise not to accept lower ballots, in any slot after
    `after` (phase 1a)."""

    ballot: Ballot
    after: int


class Promise(Message, frozen=True):
    """Replica → candidate: promises, and reports its votes in those slots (phase 1b)."""

    ballot: Ballot
    votes: tuple[tuple[int, Vote], ...]
    acceptor: NodeId


class Accept(Message, frozen=True):
    """Leader → replicas: asks them to accept a value for a slot (phase 2a); slots up to `decided`
    are decided."""

    ballot: Ballot
    slot: int
    value: bytes
    decided: int


class Accepted(Message, frozen=True):
    """Replica → leader: has accepted the value (phase 2b)."""

    ballot: Ballot
    slot: int
    acceptor: NodeId


class Nack(Message, frozen=True):
    """Replica → candidate, leader: rejects a ballot, because it has promised a higher one."""

    ballot: Ballot
    promised: Ballot


class Heartbeat(Message, frozen=True):
    """Leader → replicas: the leader is alive; slots up to `decided` are decided."""

    ballot: Ballot
    decided: int
    probe: int


class HeartbeatAck(Message, frozen=True):
    """Replica → leader: acknowledges a heartbeat, and so confirms the leader for reads."""

    ballot: Ballot
    probe: int
    acceptor: NodeId


class CatchUp(Message, frozen=True):
    """Replica → leader: asks for the decided slots after `after`."""

    after: int


class Learn(Message, frozen=True):
    """Leader → replica: values of decided slots."""

    ballot: Ballot
    values: tuple[tuple[int, bytes], ...]
    decided: int


class InstallSnapshot(Message, frozen=True):
    """Replica → replica: a snapshot in place of slots that were truncated."""

    slot: int
    state: bytes


class ReadIndex(Message, frozen=True):
    """Host → leader: asks for the slot after which a linearizable read may be served."""

    tag: int


class Truncate(Message, frozen=True):
    """Host → replica: a snapshot of the state after `slot`; the log up to there is dropped."""

    slot: int
    state: bytes


class Leading(Output, frozen=True):
    """This replica leads at `ballot`."""

    ballot: Ballot


class SteppedDown(Output, frozen=True):
    """This replica is no longer the leader; `leader` is the new one, if known."""

    leader: NodeId


class ReadIndexReady(Output, frozen=True):
    """The reads under `tag` are linearizable at a replica that has applied `slot`."""

    tag: int
    slot: int
