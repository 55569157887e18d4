"""The kernel: actors, their events and effects, and the properties that they must satisfy.

The helpers with which the runtime and the workbench execute actors are not exported here.

Read `actor` first.
"""

from quorate.kernel.actor import Actor, Context, Timed
from quorate.kernel.effects import (
    By,
    CancelTimer,
    Change,
    Choose,
    Effect,
    Emit,
    Ignore,
    Persist,
    Send,
    SetTimer,
)
from quorate.kernel.events import (
    At,
    Choice,
    Crash,
    Event,
    For,
    InstanceOutput,
    Receive,
    Start,
    Timeout,
    TraceEvent,
)
from quorate.kernel.maps import Delta, Map
from quorate.kernel.process import Process, instance, placed
from quorate.kernel.property import (
    GlobalState,
    Kind,
    Observer,
    Property,
    always,
    at_rest,
    eventually,
    sometimes,
)
from quorate.kernel.quorum import (
    Byzantine,
    Flexible,
    Grid,
    Majority,
    QuorumSystem,
    Threshold,
    VoteStatus,
    Weighted,
)
from quorate.kernel.signatures import Authenticated, Signed
from quorate.kernel.trace import Header, Note, Record, Trace
from quorate.kernel.values import Ballot, Lazy, Message, NodeId, Output, Request, Stable, Timer
from quorate.kernel.world import Clocks, Network, World, WorldMaker

__all__ = [
    "Actor",
    "At",
    "Authenticated",
    "Ballot",
    "By",
    "Byzantine",
    "CancelTimer",
    "Change",
    "Choice",
    "Choose",
    "Clocks",
    "Context",
    "Crash",
    "Delta",
    "Effect",
    "Emit",
    "Event",
    "Flexible",
    "For",
    "GlobalState",
    "Grid",
    "Header",
    "Ignore",
    "InstanceOutput",
    "Kind",
    "Lazy",
    "Majority",
    "Map",
    "Message",
    "Network",
    "NodeId",
    "Note",
    "Observer",
    "Output",
    "Persist",
    "Process",
    "Property",
    "QuorumSystem",
    "Receive",
    "Record",
    "Request",
    "Send",
    "SetTimer",
    "Signed",
    "Stable",
    "Start",
    "Threshold",
    "Timed",
    "Timeout",
    "Timer",
    "Trace",
    "TraceEvent",
    "VoteStatus",
    "Weighted",
    "World",
    "WorldMaker",
    "always",
    "at_rest",
    "eventually",
    "instance",
    "placed",
    "sometimes",
]  # fmt: skip
