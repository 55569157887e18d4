"""The trace format that the simulator, the checker and the runtime share; any run can be replayed.

A file consists of lines of JSON: a header, then one record per step. Events are stored in full, so
that `step` can repeat the run. Effects are kept as a digest and as a readable line.
"""

import hashlib
from pathlib import Path
from typing import Any

import msgspec

from quorate._platform.files import write_output
from quorate.kernel.effects import Effect, Send
from quorate.kernel.events import TraceEvent
from quorate.kernel.jsonl import lines
from quorate.kernel.values import Message, NodeId, encode_hook
from quorate.kernel.world import Network

FORMAT = 1
_BINARY = msgspec.msgpack.Encoder(enc_hook=encode_hook, order="deterministic")
_TEXT = msgspec.json.Encoder(enc_hook=encode_hook, order="deterministic")


class Header(msgspec.Struct, frozen=True, kw_only=True):
    """The origin of a trace, from which its world can be built again.

    If the run can repeat forever, `loop` is the index of the record at which the repetition starts.
    `lies` lists the (receiver, message) pairs that each Byzantine node may send, and replaces the
    world's own list of such pairs. These messages are stored as plain data. `network`, `crashes`
    and `synchronous` replace the world's fields of these names, unless they are None.
    """

    format: int = FORMAT
    protocol: str
    world: str = "main"
    mutant: str | None = None
    settings: dict[str, Any] = {}
    adversaries: tuple[tuple[NodeId, str], ...] = ()
    lies: dict[NodeId, tuple[tuple[NodeId, Any], ...]] = {}
    network: Network | None = None
    crashes: int | None = None
    synchronous: bool | None = None
    executor: str
    seed: int | None = None
    violated: str | None = None
    loop: int | None = None


class Record(msgspec.Struct, frozen=True, gc=False):
    """One step: its time, its node, what happened, and a digest of its effects.

    Attributes:
        at_us: The microseconds since the start, or the step's index in a trace without times.
        node: The node that took the step.
        event: The event that the node handled, or its crash.
        digest: The hash of the step's effects.
        line: The effects in readable form.
        cause: The index of the step that sent the received message, if that is known.
        lost: The `message_digest` of each message of this step that is known to have been lost.
    """

    at_us: int
    node: NodeId
    event: TraceEvent
    digest: str
    line: str = ""
    cause: int | None = None
    lost: tuple[str, ...] = ()

    def losing(self, to: NodeId, msg: Message) -> Record:
        """Return this record with the information that one of the step's messages was lost."""
        return msgspec.structs.replace(self, lost=(*self.lost, message_digest(to, msg)))


class Note(msgspec.Struct, frozen=True, gc=False):
    """A description of something that happened to the network or to nodes between two steps.

    In a trace without times, `at_us` is the number of steps that come before the note.
    """

    at_us: int
    note: str


class Trace(msgspec.Struct, frozen=True):
    """The record of a run, from the checker, the simulator or a live node. It can be replayed.

    Attributes:
        header: The protocol, world and settings, from which the world can be built again.
        records: The steps, in order.
        notes: What happened to the network or to nodes between steps, in words.
    """

    header: Header
    records: tuple[Record, ...]
    notes: tuple[Note, ...] = ()

    def hash(self) -> str:
        """Compute a hash of all steps of the run.

        Returns:
            32 hex digits, which are the same for equal runs, in any process.
        """
        total = hashlib.blake2b(digest_size=16)
        for record in self.records:
            total.update(_encoded((record.at_us, record.node, record.event, record.digest)))
        return total.hexdigest()

    def write(self, path: Path) -> None:
        """Save the trace as lines of JSON, which `quorate replay` reads.

        Args:
            path: The file. An existing one is replaced.
        """
        write_output(path, lines(_TEXT, self.header, *self.records, *self.notes))


def digest(effects: tuple[Effect, ...]) -> str:
    """Return a hash of a step's effects."""
    return hashlib.blake2b(_encoded(effects), digest_size=8).hexdigest()


def message_digest(to: NodeId, msg: Message) -> str:
    """Return a hash that identifies a message among those of one step."""
    return digest((Send(to, msg),))


def _encoded(value: object) -> bytes:
    try:
        return _BINARY.encode(value)
    except OverflowError:  # an integer of more than 64 bits, such as the name of a Chord node
        return _TEXT.encode(value)
