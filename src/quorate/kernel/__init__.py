"""The kernel: actors, their events and effects, and the properties that they must satisfy."""

from quorate.kernel.actor import Actor, Context, Timed, hints_of, plan_of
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
    core,
)
from quorate.kernel.formatting import brief
from quorate.kernel.handler_coverage import Noted, forget, noted
from quorate.kernel.maps import Delta, Map
from quorate.kernel.node_state import LEAVING, NodeState, by_role, forces, until_send
from quorate.kernel.process import (
    Process,
    address,
    instance,
    messages_of,
    placed,
    reads_clock,
    roles_of,
    runner_of,
    unwrapped,
)
from quorate.kernel.property import (
    Kind,
    Observer,
    Property,
    View,
    always,
    at_rest,
    eventually,
    grouped,
    sometimes,
    truth,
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
from quorate.kernel.trace import (
    Header,
    Note,
    Record,
    Trace,
    digest,
)
from quorate.kernel.values import (
    Ballot,
    Lazy,
    Message,
    NodeId,
    Output,
    Request,
    Stable,
    Timer,
    decode_hook,
    encode_hook,
)
from quorate.kernel.world import Clocks, Network, World, WorldMaker

__all__ = [
    "LEAVING", "Actor", "At", "Authenticated", "Ballot", "By", "Byzantine", "CancelTimer", "Change",
    "Choice", "Choose", "Clocks", "Context", "Crash", "Delta", "Effect", "Emit", "Event",
    "Flexible", "For", "Grid", "Header", "Ignore", "InstanceOutput", "Kind", "Lazy", "Majority",
    "Map", "Message", "Network", "NodeId", "NodeState", "Note", "Noted", "Observer", "Output",
    "Persist", "Process", "Property", "QuorumSystem", "Receive", "Record", "Request", "Send",
    "SetTimer", "Signed", "Stable", "Start", "Threshold", "Timed", "Timeout", "Timer", "Trace",
    "TraceEvent", "View", "VoteStatus", "Weighted", "World", "WorldMaker", "address", "always",
    "at_rest", "brief", "by_role", "core", "decode_hook", "digest", "encode_hook", "eventually",
    "forces", "forget", "grouped", "hints_of", "instance", "messages_of", "noted", "placed",
    "plan_of", "reads_clock", "roles_of", "runner_of", "sometimes", "truth", "until_send",
    "unwrapped",
]  # fmt: skip
