"""Records which user last wrote each key, so that the key counts towards that user's quota."""

from collections import Counter
from collections.abc import Callable


class KeyOwners:
    """The owners of keys. Ownership grants no permission.

    A key has no owner if it was written without authentication.

    Args:
        by_key: The owner of each key that has one.
        memory_of: Returns the memory that a key uses.

    Attributes:
        by_key: The owner of each key that has one.
        memory_bytes: The memory that the keys of each owner use.
    """

    def __init__(self, by_key: dict[bytes, str], memory_of: Callable[[bytes], int]) -> None:
        self.by_key = by_key
        self.memory_bytes = Counter[str]()
        self._changed: set[bytes] | None = None
        for key, owner in by_key.items():
            self.memory_bytes[owner] += memory_of(key)

    def transfer(self, key: bytes, old_bytes: int, owner: str, new_bytes: int) -> None:
        """Make `owner` the owner of a key, and update the memory that each user is charged for.

        The previous owner is refunded `old_bytes`, and `owner` is charged `new_bytes`. If `owner`
        is "", the key is left without an owner.
        """
        former = self.by_key.get(key, "")
        if owner:
            self.memory_bytes[owner] += new_bytes
        if former:
            self.memory_bytes[former] -= old_bytes
            if not self.memory_bytes[former]:
                del self.memory_bytes[former]
        if owner == former:
            return
        if owner:
            self.by_key[key] = owner
        else:
            del self.by_key[key]
        if self._changed is not None:
            self._changed.add(key)

    def track_changes(self) -> set[bytes]:
        """Return a set that collects the keys whose owner changes. The caller clears the set."""
        self._changed = set()
        return self._changed
