"""The protocol workbench: write a protocol as actors, then model-check and simulate it.

Names are imported on first use, so that the simulator runs without numpy.
"""

lazy from quorate.errors import ProtocolBug as ProtocolBug
lazy from quorate.kernel.actor import Actor as Actor
lazy from quorate.kernel.actor import Context as Context
lazy from quorate.kernel.actor import Timed as Timed
lazy from quorate.kernel.effects import CancelTimer as CancelTimer
lazy from quorate.kernel.effects import Choose as Choose
lazy from quorate.kernel.effects import Effect as Effect
lazy from quorate.kernel.effects import Emit as Emit
lazy from quorate.kernel.effects import Ignore as Ignore
lazy from quorate.kernel.effects import Persist as Persist
lazy from quorate.kernel.effects import Send as Send
lazy from quorate.kernel.effects import SetTimer as SetTimer
lazy from quorate.kernel.events import Choice as Choice
lazy from quorate.kernel.events import Event as Event
lazy from quorate.kernel.events import Receive as Receive
lazy from quorate.kernel.events import Start as Start
lazy from quorate.kernel.events import Timeout as Timeout
lazy from quorate.kernel.maps import Map as Map
lazy from quorate.kernel.process import Process as Process
lazy from quorate.kernel.process import instance as instance
lazy from quorate.kernel.property import GlobalState as GlobalState
lazy from quorate.kernel.property import Observer as Observer
lazy from quorate.kernel.property import Property as Property
lazy from quorate.kernel.property import always as always
lazy from quorate.kernel.property import at_rest as at_rest
lazy from quorate.kernel.property import eventually as eventually
lazy from quorate.kernel.property import sometimes as sometimes
lazy from quorate.kernel.quorum import Byzantine as Byzantine
lazy from quorate.kernel.quorum import Flexible as Flexible
lazy from quorate.kernel.quorum import Grid as Grid
lazy from quorate.kernel.quorum import Majority as Majority
lazy from quorate.kernel.quorum import QuorumSystem as QuorumSystem
lazy from quorate.kernel.quorum import Threshold as Threshold
lazy from quorate.kernel.quorum import Weighted as Weighted
lazy from quorate.kernel.signatures import Authenticated as Authenticated
lazy from quorate.kernel.signatures import Signed as Signed
lazy from quorate.kernel.trace import Trace as Trace
lazy from quorate.kernel.values import Ballot as Ballot
lazy from quorate.kernel.values import Lazy as Lazy
lazy from quorate.kernel.values import Message as Message
lazy from quorate.kernel.values import NodeId as NodeId
lazy from quorate.kernel.values import Output as Output
lazy from quorate.kernel.values import Request as Request
lazy from quorate.kernel.values import Stable as Stable
lazy from quorate.kernel.values import Timer as Timer
lazy from quorate.kernel.world import Clocks as Clocks
lazy from quorate.kernel.world import Network as Network
lazy from quorate.kernel.world import World as World
lazy from quorate.workbench.modelcheck.checker import check as check
lazy from quorate.workbench.modelcheck.specs.checker import check_spec as check_spec
lazy from quorate.workbench.modelcheck.specs.walks import simulate_spec as simulate_spec
lazy from quorate.workbench.mutants import mutant as mutant
lazy from quorate.workbench.sim.faults import Faults as Faults
lazy from quorate.workbench.sim.single_run import simulate as simulate

__all__ = [name for name in globals() if name[0].isalpha()]
