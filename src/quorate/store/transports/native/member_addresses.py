"""The addresses at which a client looks for its cluster, as the members change."""

import contextlib
from collections.abc import Sequence

from quorate.errors import UsageError
from quorate.store.api.messages import Hello
from quorate.store.config.addresses import Address, address


class MemberAddresses:
    """The members that replicas have reported to a client."""

    def __init__(self) -> None:
        self._members: dict[str, Address] = {}
        self._store_id = 0  # of the replica that has reported them
        self._version = 0
        self._node_at: dict[Address, str] = {}

    def learn(self, hello: Hello, store_id: int | None = None) -> None:
        """Record the members in a Hello from a verified replica of the client's cluster.

        `store_id` names the store that the client uses. Its members outrank those of other stores.
        """
        version = hello.store_id == store_id, hello.members_version
        known = self._store_id == store_id, self._version
        # Suppose that n3 was down while n4 and n5 replaced n1 and n2. If the client believed n3
        # when it came back, it would forget the only members that can serve it.
        if hello.members and (hello.leads or version > known):
            self._members = {}
            for node, endpoint in hello.members.items():
                with contextlib.suppress(UsageError):  # only host:port is of use to other machines
                    self._members[node] = address(endpoint)
            self._store_id = hello.store_id
            self._version = hello.members_version

    def note_node(self, address: Address, node: str) -> None:
        """Record which member of the client's cluster responds at an address."""
        self._node_at[address] = node

    def added_to(self, configured: Sequence[Address]) -> list[Address]:
        """Return the configured addresses, followed by those of all other members."""
        # A member that responds at a configured address is not tried at a second one. Behind NAT
        # or a tunnel, the address that the member advertises may be unreachable from here.
        reached = {self._node_at.get(at) for at in configured}
        others = [at for node, at in self._members.items() if node not in reached]
        return list(dict.fromkeys((*configured, *others)))

    def except_for(self, node: str, configured: Sequence[Address]) -> list[Address]:
        """Return the addresses of `added_to`, without those that are known to lead to `node`."""
        advertised = self._members.get(node)
        addresses = self.added_to(configured)
        return [at for at in addresses if at != advertised and self._node_at.get(at) != node]
