"""The members of the cluster according to the log, with their addresses."""

from __future__ import annotations

import asyncio
import logging
import re
import time
from collections.abc import Callable

from quorate.kernel import Message, NodeId
from quorate.protocols import reconfigurable_paxos as protocol
from quorate.runtime.node import Node
from quorate.service.api import messages
from quorate.service.api.errors import Code, InvalidArgument, OutcomeUnknown, error_for
from quorate.service.api.messages import MemberRole
from quorate.service.config import Config, Replica, address

log = logging.getLogger(__name__)
CHANGE_S = 20.0
NAME = re.compile(r"\w([\w.-]*\w)?")
ADDED = " added"
"""Marks the addresses of a member that an operator has added. Configuration files may still have
those of a former member with the same name."""


class Membership:
    """The latest members that this replica knows.

    For the original members, the addresses in the configuration take precedence, because a node may
    need its own way to reach the others.
    """

    def __init__(self, config: Config) -> None:
        self._config = config
        self._members = protocol.Members()
        self._changed = asyncio.Event()

    def adopt(self, value: bytes, node: Node) -> None:
        """Use the members in a value of the log, if they are newer, and connect to them."""
        members = protocol.members_in(value)
        if members is None or members.version <= self._members.version:
            return
        was, self._members = self._members.get(self._config.node), members
        node.transport.set_peers({name: address(peer) for name, peer in self.peers().items()})
        self._changed.set()
        if was is not None and members.get(self._config.node) is None:
            log.warning("%s has been removed from the cluster", self._config.node)

    def _place(self, seat: protocol.Member) -> Replica:
        known = self._config.replicas.get(seat.name)
        if known is not None and not seat.address.endswith(ADDED):
            return known
        return Replica(*seat.address.removesuffix(ADDED).split())

    def peers(self) -> dict[NodeId, str]:
        """The address of each member for other members."""
        return {seat.name: self._place(seat).peer for seat in self._members.all}

    def endpoints(self) -> dict[NodeId, str]:
        """The address of each member for clients."""
        seats = self._members.all
        return {seat.name: self._place(seat).client for seat in seats} or self._config.clients()

    def roles(self) -> dict[NodeId, MemberRole]:
        """The role of each member: voter, learner or expected."""
        return {
            seat.name: MemberRole.VOTER
            if seat.votes
            else MemberRole.LEARNER
            if seat.disk
            else MemberRole.EXPECTED
            for seat in self._members.all
        }

    async def change(
        self,
        request: messages.Reconfigure,
        leader: Callable[[], NodeId],
        submit: Callable[[Message], None],
    ) -> None:
        """Make a change, as the leader. Raises ServiceError."""
        name, me, seat = request.node, self._config.node, self._members.get(request.node)
        if request.action == "add":
            place = f"{request.peer} {request.client}"
            if seat is not None:  # the caller may be repeating a request that succeeded
                there = seat.address.removesuffix(ADDED)
                if there == place:
                    return
                raise InvalidArgument(f"{name} is a member already, at {there}")
            if not NAME.fullmatch(name):
                raise InvalidArgument(
                    "a name has letters and digits, and between them also . and -"
                )
            address(request.peer), address(request.client)  # raises an error if invalid
            if other := [n for n, at in self.endpoints().items() if at == request.client]:
                raise InvalidArgument(f"{request.client} is the address of {other[0]}")
            change: Message = protocol.AddLearner(name, place + ADDED)
        elif seat is None:
            raise InvalidArgument(
                f"there is no member {name!r}; there is: {', '.join(self._members.names)}"
            )
        elif request.action == "lead":
            change = protocol.TransferLeadership(name)
        elif self._members.voters == (name,):
            raise InvalidArgument(f"{name} is the only member that votes")
        else:
            change = protocol.RemoveMember(name)

        def made() -> bool:
            if request.action == "lead":
                return leader() == name
            return (self._members.get(name) is not None) is (request.action == "add")

        end = time.monotonic() + CHANGE_S
        while not made():
            if leader() != me and (leader() or request.action != "lead"):
                raise error_for(Code.NOT_LEADER, "not leader")
            if time.monotonic() > end and request.action == "lead":
                raise error_for(
                    Code.DEADLINE_EXCEEDED,
                    f"{name} did not take over in time: check that it is running, and votes",
                )
            if time.monotonic() > end:
                raise OutcomeUnknown(
                    "most members did not answer in time: the change may still be made"
                )
            submit(change)
            self._changed.clear()
            await asyncio.gather(
                asyncio.wait_for(self._changed.wait(), 0.2), return_exceptions=True
            )
