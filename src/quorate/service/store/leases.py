"""Leases, and the keys that end with them. All times are the store's, which come from the log."""

from __future__ import annotations

from collections.abc import Iterable

import msgspec


class Lease(msgspec.Struct, array_like=True, forbid_unknown_fields=True):
    """A lease on keys, which are deleted when the store's time reaches `expires_ms`."""

    ttl_ms: int
    expires_ms: int
    keys: list[bytes] = msgspec.field(default_factory=list)


class Leases:
    """The live leases by id. The state machine deletes the keys of those that end.

    Attributes:
        last_id: The id of the latest lease. Ids count up from the store's id, so that they are
            unique among all stores.
        next_expiry_ms: No lease ends earlier. 0 if none will end.
    """

    def __init__(self, leases: Iterable[tuple[int, Lease]] = (), last_id: int = 0) -> None:
        self._leases = dict(leases)
        self._lease_of = {key: id for id, lease in self._leases.items() for key in lease.keys}
        self.last_id = last_id
        self.next_expiry_ms = self._earliest_expiry_ms()

    def __len__(self) -> int:
        return len(self._leases)

    def __contains__(self, id: int) -> bool:
        return id in self._leases

    def grant(self, ttl_ms: int, now_ms: int, store_id: int) -> int:
        """Begin a lease, and return its id."""
        self.last_id = (self.last_id or store_id) + 1
        expires_ms = now_ms + ttl_ms
        self._leases[self.last_id] = Lease(ttl_ms, expires_ms)
        self.next_expiry_ms = min(self.next_expiry_ms or expires_ms, expires_ms)
        return self.last_id

    def keep_alive(self, id: int, now_ms: int) -> None:
        """Renew a live lease for its full duration."""
        lease = self._leases[id]
        lease.expires_ms = now_ms + lease.ttl_ms

    def attach(self, key: bytes, id: int) -> None:
        """Bind a key that has no lease to a live one."""
        self._leases[id].keys.append(key)
        self._lease_of[key] = id

    def detach(self, key: bytes, *, deleted: bool) -> None:
        """Free a key from its lease, if it has one, because it was overwritten or deleted."""
        id = self._lease_of.pop(key, None)
        if id is None:
            return
        keys = self._leases[id].keys
        keys.remove(key)
        if deleted and not keys:
            del self._leases[id]  # so that its holder learns that the key is lost

    def revoke(self, id: int) -> list[bytes]:
        """End a live lease, and return its keys."""
        keys = self._leases.pop(id).keys
        for key in keys:  # `detach` would search the list for each one
            del self._lease_of[key]
        return keys

    def expire(self, now_ms: int) -> list[bytes]:
        """End the leases whose time is up, and return their keys."""
        if not 0 < self.next_expiry_ms <= now_ms:
            return []
        expired = [id for id, lease in self._leases.items() if lease.expires_ms <= now_ms]
        keys = [key for id in expired for key in self.revoke(id)]
        self.next_expiry_ms = self._earliest_expiry_ms()
        return keys

    def _earliest_expiry_ms(self) -> int:
        return min((lease.expires_ms for lease in self._leases.values()), default=0)

    def snapshot(self) -> list[tuple[int, Lease]]:
        """A copy of all leases, which later commands do not change."""
        return [
            (id, msgspec.structs.replace(lease, keys=list(lease.keys)))
            for id, lease in self._leases.items()
        ]
