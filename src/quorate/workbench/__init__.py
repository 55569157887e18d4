"""The protocol workbench: write a protocol as actors, then model-check and simulate it.

Names are imported on first use, so that the simulator runs without numpy.
"""

from quorate._util.exports import lazy

TYPE_CHECKING = False
if TYPE_CHECKING:
    from quorate.errors import ProtocolBug as ProtocolBug
    from quorate.kernel.actor import Actor as Actor
    from quorate.kernel.actor import Context as Context
    from quorate.kernel.actor import Timed as Timed
    from quorate.kernel.effects import CancelTimer as CancelTimer
    from quorate.kernel.effects import Choose as Choose
    from quorate.kernel.effects import Effect as Effect
    from quorate.kernel.effects import Emit as Emit
    from quorate.kernel.effects import Ignore as Ignore
    from quorate.kernel.effects import Persist as Persist
    from quorate.kernel.effects import Send as Send
    from quorate.kernel.effects import SetTimer as SetTimer
    from quorate.kernel.events import Choice as Choice
    from quorate.kernel.events import Event as Event
    from quorate.kernel.events import Receive as Receive
    from quorate.kernel.events import Start as Start
    from quorate.kernel.events import Timeout as Timeout
    from quorate.kernel.maps import Map as Map
    from quorate.kernel.process import Process as Process
    from quorate.kernel.process import instance as instance
    from quorate.kernel.property import GlobalState as GlobalState
    from quorate.kernel.property import Observer as Observer
    from quorate.kernel.property import Property as Property
    from quorate.kernel.property import always as always
    from quorate.kernel.property import at_rest as at_rest
    from quorate.kernel.property import eventually as eventually
    from quorate.kernel.property import sometimes as sometimes
    from quorate.kernel.quorum import Byzantine as Byzantine
    from quorate.kernel.quorum import Flexible as Flexible
    from quorate.kernel.quorum import Grid as Grid
    from quorate.kernel.quorum import Majority as Majority
    from quorate.kernel.quorum import QuorumSystem as QuorumSystem
    from quorate.kernel.quorum import Threshold as Threshold
    from quorate.kernel.quorum import Weighted as Weighted
    from quorate.kernel.signatures import Authenticated as Authenticated
    from quorate.kernel.signatures import Signed as Signed
    from quorate.kernel.trace import Trace as Trace
    from quorate.kernel.values import Ballot as Ballot
    from quorate.kernel.values import Lazy as Lazy
    from quorate.kernel.values import Message as Message
    from quorate.kernel.values import NodeId as NodeId
    from quorate.kernel.values import Output as Output
    from quorate.kernel.values import Request as Request
    from quorate.kernel.values import Stable as Stable
    from quorate.kernel.values import Timer as Timer
    from quorate.kernel.world import Clocks as Clocks
    from quorate.kernel.world import Network as Network
    from quorate.kernel.world import World as World
    from quorate.workbench.modelcheck.checker import check as check
    from quorate.workbench.modelcheck.specs.checker import check_spec as check_spec
    from quorate.workbench.modelcheck.specs.walks import simulate_spec as simulate_spec
    from quorate.workbench.mutants import mutant as mutant
    from quorate.workbench.sim.faults import Faults as Faults
    from quorate.workbench.sim.single_run import simulate as simulate

_EXPORTS = {
    "quorate.errors": ("ProtocolBug",),
    "quorate.kernel.actor": ("Actor", "Context", "Timed"),
    "quorate.kernel.effects": (
        "CancelTimer",
        "Choose",
        "Effect",
        "Emit",
        "Ignore",
        "Persist",
        "Send",
        "SetTimer",
    ),
    "quorate.kernel.events": ("Choice", "Event", "Receive", "Start", "Timeout"),
    "quorate.kernel.maps": ("Map",),
    "quorate.kernel.process": ("Process", "instance"),
    "quorate.kernel.property": (
        "Observer",
        "Property",
        "GlobalState",
        "always",
        "at_rest",
        "eventually",
        "sometimes",
    ),
    "quorate.kernel.quorum": (
        "Byzantine",
        "Flexible",
        "Grid",
        "Majority",
        "QuorumSystem",
        "Threshold",
        "Weighted",
    ),
    "quorate.kernel.signatures": ("Authenticated", "Signed"),
    "quorate.kernel.trace": ("Trace",),
    "quorate.kernel.values": (
        "Ballot",
        "Lazy",
        "Message",
        "NodeId",
        "Output",
        "Request",
        "Stable",
        "Timer",
    ),
    "quorate.kernel.world": ("Clocks", "Network", "World"),
    "quorate.workbench.modelcheck.checker": ("check",),
    "quorate.workbench.modelcheck.specs.checker": ("check_spec",),
    "quorate.workbench.modelcheck.specs.walks": ("simulate_spec",),
    "quorate.workbench.mutants": ("mutant",),
    "quorate.workbench.sim.faults": ("Faults",),
    "quorate.workbench.sim.single_run": ("simulate",),
}

__all__ = [name for names in _EXPORTS.values() for name in names]

if not TYPE_CHECKING:  # otherwise type checkers would accept any name
    __getattr__, __dir__ = lazy(__name__, _EXPORTS)
