"""Orders commands by Multi-Paxos: the leader proposes the writes of its clients.

Writes that arrive while earlier ones are being decided become one value of the log. So under load
there are larger values, not more of them. Each value contains the store's time, which advances by
the leader's clock and only while there is a leader. So it never jumps, even if a clock does.
"""

from __future__ import annotations

import asyncio
import secrets
import time
from collections import deque
from itertools import zip_longest
from pathlib import Path

import msgspec

from quorate.errors import DataLost, StorageError
from quorate.kernel import Actor, Flexible, Majority, Message, NodeId, Output
from quorate.properties.log import Decided
from quorate.protocols import multi_paxos
from quorate.protocols import reconfigurable_paxos as protocol
from quorate.service.api import messages
from quorate.service.api.errors import (
    Code,
    OutcomeUnknown,
    Overloaded,
    RequestFailed,
    ServiceError,
    error_for,
)
from quorate.service.api.messages import MemberRole, Role
from quorate.service.config import Config
from quorate.service.replication.backend import Ordering, Requester, Status, now_ms, refused
from quorate.service.replication.batching import Rounds
from quorate.service.replication.flow_control import Answers, Read, Reads, each
from quorate.service.replication.membership import Membership
from quorate.service.replication.snapshots import Checkpoints, lost_from
from quorate.service.replication.state_transfer import StateTransfer
from quorate.service.replication.watchers import Watchers
from quorate.service.store.log_entry import (
    ANEW,
    CLOSED,
    decode_entry,
    encode_entry,
    new_origin,
    weight_of,
)
from quorate.service.store.state_machine import StateMachine

PENDING_BYTES_MAX = 64 << 20
WATCH_S, CLEAR_S = 0.1, 1.0
UNKNOWN_S = 1e12


class PaxosOrdering(Ordering):
    """Accepts writes and reads while this replica leads; otherwise refers clients to the leader."""

    host_messages = StateTransfer.messages

    def __init__(self, config: Config) -> None:
        super().__init__(config)
        self._checkpoints = Checkpoints(Path(config.directory))
        self._transfer = StateTransfer(config.node, self._checkpoints)
        self._membership = Membership(config)
        self._origin = new_origin()
        self._copied = False  # whether the disk is a copy, whose original may be in use
        self._cleared_s = -CLEAR_S  # when it last proposed to drop closed sessions
        self._number = self._pending_bytes = self._tag = 0  # the tag of the latest round of reads
        self._began_s = UNKNOWN_S  # when the store's time was 0, on this leader's clock
        self._writes: deque[tuple[Requester, messages.Write, bytes]] = deque()
        self._in_flight: dict[int | str, list[tuple[Requester, messages.Write]]] = {}
        self._flushing = False
        self._held: asyncio.TimerHandle | None = None
        self._watching: asyncio.TimerHandle | None = None
        self._writing, self._reading = Rounds(), Rounds()
        self._reads: Reads = {}
        self._asked: Reads = {}
        self._readable: int | None = None  # the slot at which `_asked` may be answered
        self._ticking: tuple[float, asyncio.Handle] | None = None  # uvloop's may lack when()
        self._watchers, self._answers = Watchers(), Answers(lambda: self.machine)

    @staticmethod
    def initial_state(config: Config) -> Actor:
        quorum = Majority(tuple(sorted(config.replicas)))
        me = config.replicas[config.node]
        return protocol.Replica(
            config.node,
            Flexible(quorum, quorum),
            address=f"{me.peer} {me.client}",
            configured=frozenset(config.replicas),
            may_bootstrap=config.bootstrap,
            served=True,
        )

    def begin(self) -> None:
        """Join the cluster, now that the node runs. Raises StorageError if data is lost."""
        if self.replica.snapshot.slot > self.machine.slot:
            raise lost_from(self.machine.slot, self.replica.snapshot.slot + 1, self.config.node)
        self._copied = self.replica.storage not in ("", self.node.storage)
        self.submit(protocol.Begin(secrets.token_hex(8), self.node.storage))
        self._transfer.begun(self.node)

    def load(self) -> None:
        """Read the latest snapshot. Raises StorageError."""
        try:
            self.machine = self._checkpoints.load()
        except StorageError as error:
            raise DataLost(str(error), self.config.node) from error
        except OSError as error:
            raise StorageError(f"cannot read {error.filename}: {error.strerror}") from error

    @property
    def replica(self) -> protocol.Replica:
        """The current state of the protocol."""
        return self.node.actor  # type: ignore[return-value]

    @property
    def leads(self) -> bool:
        """Whether this replica may propose values."""
        return self.replica.state is multi_paxos.ReplicaState.LEADER

    @property
    def serves(self) -> bool:
        """Whether this replica serves clients: it leads, and does not hang."""
        return self.leads and not (self._writing.hangs or self._reading.hangs)

    def status(self) -> Status:
        replica = self.replica
        role = Role(replica.state.value) if replica.ready else Role.JOINING
        leader = "" if self.leads and not self.serves else replica.leader
        return Status(role, leader, repr(replica.promised), replica.decided, replica.snapshot.slot)

    # Requests.

    def take(
        self, requester: Requester, message: messages.Write | messages.Query, body: bytes
    ) -> None:
        if isinstance(message, messages.Write):
            self._take_write(requester, message, body)
        else:
            self._take_read(requester, message)

    def _take_read(self, requester: Requester, read: Read) -> None:
        if self.serves:
            self._reads.setdefault(requester, {})[type(read), read.id] = read
            self._flush_soon()
        else:
            self._refuse(requester, read, error_for(Code.NOT_LEADER, "not leader"))

    def _take_write(self, requester: Requester, write: messages.Write, body: bytes) -> None:
        try:
            if not self.serves:
                raise error_for(Code.NOT_LEADER, "not leader")
            if self._is_late(write):
                raise error_for(Code.DEADLINE_EXCEEDED, "late")
            if self._pending_bytes > PENDING_BYTES_MAX:
                raise Overloaded("too many writes are waiting")
            write.validate()
            if not self._transfer.has_room(self.machine, self.node, write, len(body)):
                raise self._transfer.pass_on(self.node)
        except RequestFailed as error:
            return self._refuse(requester, write, error)
        self._writes.append((requester, write, body))
        self._pending_bytes += weight_of(write, body)
        self._flush_soon()

    def _is_late(self, write: messages.Write) -> bool:
        return 0 < write.expires_ms < now_ms()

    def _refuse(
        self, requester: Requester, request: messages.Write | Read, error: ServiceError
    ) -> None:
        requester.send(refused(request, error, self.leader()))

    def leader(self) -> str:
        if self.leads:
            return ""
        # Other replicas may still be in contact with a leader that this one has lost.
        leader = self.replica.leader or self.replica.promised.proposer
        return "" if leader == self.config.node else self.endpoints().get(leader, "")

    def _flush_soon(self) -> None:
        if not self._flushing:
            self._flushing = True
            asyncio.get_running_loop().call_soon(self._flush)

    def _flush(self) -> None:
        """Start a round of writes and a round of reads with what has arrived, now or a little
        later. There is at most one round of each kind at a time."""
        self._flushing = False
        if not self.leads:
            return
        now, hold_s = time.monotonic(), [0.0]
        if self._reads and not self._asked:
            hold_s.append(self._reading.wait_s(now, len(self._reads)))
            if not hold_s[-1]:
                self._reading.begin(now)
                self._tag += 1
                self._asked, self._reads, self._readable = self._reads, {}, None
                self.submit(multi_paxos.ReadIndex(self._tag))
        if self._writes and not self._in_flight:
            hold_s.append(self._writing.wait_s(now, len(self._writes)))
            if not hold_s[-1]:
                self._propose()
        if self._watching is None:
            self._watch()
        if any(hold_s) and self._held is None:
            wait_s = min(filter(None, hold_s))
            self._held = asyncio.get_running_loop().call_later(wait_s, self._flush_held)

    def _flush_held(self) -> None:
        self._held = None
        self._flush()

    def _propose(self) -> None:
        batches, asked, size = [], [], 0
        most = self._transfer.batch_bytes_max(self.node)
        while self._writes and (not size or size < most):
            requester, write, body = self._writes.popleft()
            size += weight_of(write, body)
            if self._is_late(write):
                self._refuse(requester, write, error_for(Code.DEADLINE_EXCEEDED, "late"))
                continue
            batches.append(msgspec.Raw(body))
            asked.append((requester, write))
        self._pending_bytes -= size
        if batches:
            self._writing.begin(time.monotonic())
            self._number += 1
            self._in_flight[self._number] = asked
            self._begin_anew()  # the output Leading may not have come yet
            self._submit_entry(self._number, batches)
        elif self._writes:
            self._flush_soon()

    def _submit_entry(self, number: int | str, batches: list[msgspec.Raw]) -> None:
        value = encode_entry(self._origin, number, self._now_ms(), batches)
        self.submit(multi_paxos.Propose(value))

    def _begin_anew(self) -> None:
        """Give a store that was restored from a copy a new identity before anything is written."""
        if self._copied and self.replica.disk != self.replica.incarnation:  # it keeps its old seat
            self._submit_entry(ANEW, [])

    def _watch(self) -> None:
        """Check a running round regularly. If it hangs, refer clients to another replica."""
        self._watching = None
        for rounds in (self._writing, self._reading):
            rounds.watch(time.monotonic())
        if not self.serves:  # perhaps another replica leads, and a slow disk delays the news
            self._give_up()
        stuck = [r for r in (self._writing, self._reading) if r.is_stuck(time.monotonic())]
        if stuck and self.replica.others:  # their disks are full
            self.submit(protocol.TransferLeadership(secrets.choice(self.replica.others)))
        if self.leads and (self._in_flight or self._asked or not self.serves):
            self._watching = asyncio.get_running_loop().call_later(WATCH_S, self._watch)

    # What the protocol has decided.

    def on_output(self, role: NodeId, output: Output) -> None:
        if isinstance(output, Decided):
            self._apply(output)
        elif isinstance(output, multi_paxos.ReadIndexReady):
            if output.tag == self._tag:
                self._readable = output.slot
                self._answer_ready()
        elif isinstance(output, multi_paxos.Leading):
            self._began_s = time.monotonic() - self.machine.now_ms / 1000
            self._tick_when_due()
            self._begin_anew()
        elif isinstance(output, multi_paxos.SteppedDown):
            self._began_s = UNKNOWN_S
            self._give_up()
            self._writing, self._reading = Rounds(), Rounds()
        elif isinstance(output, protocol.MembersChanged):
            if output.slot > self.machine.slot or not self.machine.members:
                self.machine.members = output.members
            self._membership.adopt(output.members, self.node)
        elif isinstance(output, protocol.SnapshotNeeded):
            self._transfer.fetch(self.node, output.source, output.slot, self._use)

    def _apply(self, decided: Decided) -> None:
        machine = self.machine
        if decided.slot <= machine.slot:
            return  # a snapshot included it
        if decided.slot != machine.slot + 1:
            raise lost_from(machine.slot, decided.slot, self.config.node)
        machine.slot = decided.slot
        if decided.value:
            entry = decode_entry(decided.value)
            machine.advance(entry.now_ms, entry.origin, entry.number)
            ours = entry.origin == self._origin
            if ours and entry.number == ANEW:  # those of others may be older than the copy
                self._copied = False
            if self.leads:  # the time may be later than it knew
                self._began_s = min(self._began_s, time.monotonic() - machine.now_ms / 1000)
            asked = self._in_flight.pop(entry.number, []) if ours else []
            for batch, waits in zip_longest(entry.batches, asked):
                result: list[messages.Result] | RequestFailed
                try:
                    result = machine.write(batch)
                except RequestFailed as error:
                    result = error
                if waits is not None:
                    self._reply(waits[0], waits[1], result)
            if ours:
                if entry.number == self._number:
                    self._writing.end(time.monotonic(), len(asked), len(self._writes))
                if self._writes:
                    self._flush_soon()
        self._watchers.tell(machine)
        self._tick_when_due()
        self._transfer.applied(machine, self.node, len(decided.value))
        self._answer_ready()

    # The store's time, leases and watches.

    def _now_ms(self) -> int:
        """The store's time by the clock of this leader."""
        return max(self.machine.now_ms, int((time.monotonic() - self._began_s) * 1000))

    def _tick_when_due(self) -> None:
        """As the leader, plan to write the time into the log when the next lease is due to end."""
        due_ms = self.machine.next_expiry_ms
        if due_ms and self.leads:
            loop = asyncio.get_running_loop()
            at = loop.time() + max(due_ms - self._now_ms(), 0) / 1000 + 0.001
            if self._ticking is not None:
                if self._ticking[0] <= at:
                    return
                self._ticking[1].cancel()  # a shorter lease was granted since
            self._ticking = at, loop.call_at(at, self._tick)

    def _tick(self) -> None:
        self._ticking = None
        if self.leads and 0 < self.machine.next_expiry_ms <= self._now_ms():
            self._submit_entry(0, [])
        else:
            self._tick_when_due()

    def watch(self, requester: Requester, watch: messages.Watch) -> None:
        self._take_read(requester, watch)  # otherwise a new leader might report an older state

    def unwatch(self, requester: Requester, id: int | None = None) -> None:
        self._watchers.remove(requester, id)
        if id is None:
            self._answers.forget(requester)
        for asked in (self._reads, self._asked):
            if id is None:
                asked.pop(requester, None)
            else:
                asked.get(requester, {}).pop((messages.Watch, id), None)

    def _reply(
        self,
        requester: Requester,
        write: messages.Write,
        result: list[messages.Result] | RequestFailed,
    ) -> None:
        if isinstance(result, RequestFailed):
            if result.code is Code.OVERLOADED and time.monotonic() > self._cleared_s + CLEAR_S:
                self._cleared_s = time.monotonic()
                self._submit_entry(CLOSED, [])
            self._refuse(requester, write, result)
        else:
            requester.send(messages.Written(write.session, write.first, result))

    def _answer_ready(self) -> None:
        if self._readable is None or self._readable > self.machine.slot:
            return
        asked, self._asked, self._readable = self._asked, {}, None
        for requester, query in each(asked):
            if isinstance(query, messages.Watch):
                self._watchers.add(requester, query, self.machine)
            else:
                self._answers.give(requester, query)
        self._reading.end(time.monotonic(), len(asked), len(self._reads))
        if self._reads:
            self._flush_soon()

    def _give_up(self) -> None:
        """Refuse all requests. Another leader may still decide what this one proposed."""
        in_flight, self._in_flight = self._in_flight, {}
        for asked in in_flight.values():
            for requester, write in asked:
                self._refuse(requester, write, OutcomeUnknown("the leader stepped down"))
        for requester, write, _ in self._writes:
            self._refuse(requester, write, error_for(Code.NOT_LEADER, "not leader"))
        for requester, query in [*each(self._reads), *each(self._asked)]:
            self._refuse(requester, query, error_for(Code.NOT_LEADER, "not leader"))
        self._watchers.end(self.leader())
        self._writes.clear()
        self._pending_bytes = 0
        self._reads, self._asked = {}, {}  # their round continues to its end

    # Members, and transfer of the state.

    def _use(self, found: StateMachine | None) -> StateMachine:
        """Use a state that was fetched, if it is newer. Returns the state in use."""
        if found is not None and found.slot > self.machine.slot:
            self.machine = found
            self._membership.adopt(found.members, self.node)
            self._watchers.end("")
        return self.machine

    @property
    def warning(self) -> str:
        return self._transfer.warning

    def on_message(self, peer: NodeId, message: Message) -> None:
        self._transfer.on_message(self.node, peer, message)

    async def stop(self) -> None:
        await self._transfer.stop()

    def endpoints(self) -> dict[NodeId, str]:
        return self._membership.endpoints()

    def peers(self) -> dict[NodeId, str]:
        return self._membership.peers()

    def members(self) -> dict[NodeId, MemberRole]:
        return self._membership.roles()

    async def reconfigure(self, request: messages.Reconfigure) -> None:
        if not self.leads:
            raise error_for(Code.NOT_LEADER, "not leader")
        await self._membership.change(request, lambda: self.replica.leader, self.submit)
