"""An immutable Merkle tree of records, placed by the hashes of their keys.

An inner node is also called a *branch*. A branch with up to BUCKET_RECORDS records below it is a
*bucket*, whose children are these records. A branch with more records is a *fork*, which divides
the records among 16 branches by the next four bits of each key's hash. So the shape depends on the
keys alone: replicas with the same records have the same digest, whatever the order of their
updates. An update copies the paths to the changed records and shares the rest, so keeping an old
tree costs only what has changed since.

The *piece* of a node is its encoding, which is sent in a state transfer. The node's digest is the
SHA-256 of its piece, and the piece of a branch contains the digests of its children.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from hashlib import sha256
from operator import attrgetter
from typing import Any, ClassVar

import msgspec

BUCKET_RECORDS = 32
FORK_BITS = 4
DIGEST_BYTES = 32
DEPTH_MAX = 8 * DIGEST_BYTES // FORK_BITS + 2
"""The length of the longest path: to a table, through its forks, and to a record."""
BRANCH_TAG = 0xFF
"""The first byte of a branch's piece. A record's piece starts with the number of its table, so a
faulty source cannot pass one kind of node off as the other."""
_SIZE_BYTES = 8

_encode = msgspec.msgpack.Encoder().encode
_digest_of = attrgetter("digest")
_count_of = attrgetter("count")
_size_of = attrgetter("size_bytes")


def digest_of(piece: bytes) -> bytes:
    """Return the digest of the node that has this piece."""
    return sha256(piece).digest()


class Leaf(msgspec.Struct, frozen=True, eq=False, gc=False):
    """A record: a key and its value. The value is shared with the store, and must not change."""

    table: int
    key: bytes
    value: Any
    digest: bytes
    size_bytes: int
    count: ClassVar[int] = 1
    children: ClassVar[tuple[()]] = ()

    @staticmethod
    def of(table: int, key: bytes, value: Any) -> Leaf:
        """Create a record, and compute its digest."""
        piece = b"%c%b" % (table, _encode((key, value)))
        return Leaf(table, key, value, digest_of(piece), len(piece))

    def piece(self) -> bytes:
        """Return the bytes that the digest covers."""
        return b"%c%b" % (self.table, _encode((self.key, self.value)))


class InnerNode(msgspec.Struct, frozen=True, eq=False, gc=False):
    """An inner node of the tree.

    `count` is the number of records below the node. `size_bytes` is the total encoded size of the
    node and all its descendants.
    """

    children: tuple[Any, ...]
    digest: bytes
    count: int
    size_bytes: int

    @staticmethod
    def of(children: Sequence[Node]) -> InnerNode:
        """Return the branch with these children."""
        size = sum(map(_size_of, children)) + 1 + _SIZE_BYTES + DIGEST_BYTES * len(children)
        digest = digest_of(_branch_piece(children, size))
        return InnerNode(tuple(children), digest, sum(map(_count_of, children)), size)

    def piece(self) -> bytes:
        """Return the bytes that the digest covers."""
        return _branch_piece(self.children, self.size_bytes)


Node = Leaf | InnerNode
Edits = Mapping[bytes, Leaf | None]
"""Maps each changed key to its new record, or to None if the key is to be removed."""
_Edit = tuple[int, bytes, Leaf | None]


def _branch_piece(children: Sequence[Node], size_bytes: int) -> bytes:
    digests = b"".join(map(_digest_of, children))
    return b"%c%b%b" % (BRANCH_TAG, size_bytes.to_bytes(_SIZE_BYTES), digests)


def read_branch(piece: bytes) -> tuple[int, list[bytes]]:
    """Return the size of the branch that has this piece, and the digests of its children."""
    starts = range(1 + _SIZE_BYTES, len(piece), DIGEST_BYTES)
    size = int.from_bytes(piece[1 : 1 + _SIZE_BYTES])
    return size, [piece[start : start + DIGEST_BYTES] for start in starts]


EMPTY = InnerNode.of(())
_NO_CHILDREN = (EMPTY,) * (1 << FORK_BITS)


def updated(tree: InnerNode, edits: Edits) -> InnerNode:
    """Return the tree with the edits applied. The time taken hardly depends on the tree's size."""
    return _updated(tree, _placed(edits), 0) if edits else tree


def _placed(edits: Edits) -> list[_Edit]:
    return [(int.from_bytes(sha256(key).digest()), key, new) for key, new in edits.items()]


def _updated(branch: InnerNode, edits: list[_Edit], shift: int) -> InnerNode:
    if branch.count > BUCKET_RECORDS:
        fork = _fork(branch.children, edits, shift)
        return fork if fork.count > BUCKET_RECORDS else _bucket(_by_key(*fork.children))
    held = {record.key: record for record in branch.children}
    for _, key, new in edits:
        if new is None:
            held.pop(key, None)
        else:
            held[key] = new
    if len(held) <= BUCKET_RECORDS:
        return _bucket(held)
    if branch.count:  # otherwise the edits contain all records already
        edits = _placed(held)
    return _fork(_NO_CHILDREN, edits, shift)


def _fork(children: Sequence[InnerNode], edits: list[_Edit], shift: int) -> InnerNode:
    shares = defaultdict(list)
    mask = (1 << FORK_BITS) - 1
    for edit in edits:
        shares[edit[0] >> shift & mask].append(edit)
    new = list(children)
    for index, share in shares.items():
        new[index] = _updated(new[index], share, shift + FORK_BITS)
    return InnerNode.of(new)


def _bucket(held: dict[bytes, Leaf]) -> InnerNode:
    return InnerNode.of([held[key] for key in sorted(held)]) if held else EMPTY


def _by_key(*branches: InnerNode) -> dict[bytes, Leaf]:
    return {record.key: record for branch in branches for record in records(branch)}


def records(tree: InnerNode) -> Iterator[Leaf]:
    """Yield all records of a tree."""
    branches = [tree]
    while branches:
        branch = branches.pop()
        if branch.count > BUCKET_RECORDS:
            branches += branch.children
        else:
            yield from branch.children


def difference(old: InnerNode, new: InnerNode) -> Iterator[tuple[bytes, Leaf | None]]:
    """Yield the edits that turn one tree into another, without visiting what they share."""
    if old.digest == new.digest:
        return
    if min(old.count, new.count) > BUCKET_RECORDS:
        for pair in zip(old.children, new.children, strict=True):
            yield from difference(*pair)
        return
    former = _by_key(old)
    for record in records(new):
        replaced = former.pop(record.key, None)
        if replaced is None or replaced.digest != record.digest:
            yield record.key, record
    yield from dict.fromkeys(former).items()


def node_at(tree: InnerNode, path: bytes) -> Node | None:
    """Return the node at `path`, or None if there is no such node.

    Starting at the root, each byte of `path` is the index of the child to descend into.
    """
    node: Node = tree
    try:
        for index in path:
            node = node.children[index]
    except IndexError:
        return None
    return node
