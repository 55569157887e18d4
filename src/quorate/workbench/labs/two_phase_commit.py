"""The lab on atomic commit."""

import msgspec

from quorate.kernel import GlobalState, Kind, NodeId, World
from quorate.properties import commit
from quorate.workbench.labs.fault_models import crashing, lossy, no_faults
from quorate.workbench.labs.harness import limited, with_inputs
from quorate.workbench.labs.lab import Lab, Roles
from quorate.workbench.labs.outages import Outages
from quorate.workbench.labs.sockets import OnSockets
from quorate.workbench.labs.stages import Case, Exhaustive, MessageCost, Simulated, Walks

HANDOUT = """
    A transaction has changed data on several nodes. Either all of them commit it,
    or all of them abort it, although messages are lost and nodes crash.

    ## Interface

    The node tm runs your `Coordinator`, and the nodes rm1, rm2 and rm3 each run
    your `Participant`. There is one transaction, which is ready for the commit
    protocol when the nodes start.

    - `Coordinator.participants` has the names of all participants.
    - `Participant.coordinator` is the name of the coordinator.
    - `Participant.can_commit` is the participant's vote. If it is False, the
      transaction must abort.
    - A participant that can commit emits `ctx.output(Prepared())` no later than in
      the step in which it votes yes. Emit it before you send the vote.
    - A participant emits `Decided(Outcome.COMMITTED)` or `Decided(Outcome.ABORTED)`
      when it knows the outcome. The coordinator may do so too. Repeating an output
      is harmless.

    ## Fault model

    Messages may be lost, duplicated, reordered and delayed for any time. Every node
    may crash at any moment, and then restarts with only its `Stable` fields. In the
    end, all nodes are up and messages get through. Without faults, a message takes
    at most 2 ms.

    ## Properties

    - **AC1 agreement** (invariant): no two nodes decide differently.
    - **AC2 stability** (invariant): no node changes its decision, even after a crash.
    - **AC3 unanimity** (invariant): a node commits only if all participants can
      commit and have emitted `Prepared`.
    - **AC4 commit is reachable** (liveness, only without faults): if all
      participants can commit, the transaction commits.
    - **AC5 termination** (liveness): every participant decides.

    ## Hints

    Collect the votes, then announce the outcome. For each message, ask what its
    sender must remember if it crashes right after sending it, and who retries if it
    is lost. A crash can also swallow an output, so repeat outputs after a restart.
    After a failure it is acceptable to abort, as long as nobody can have committed.
"""

SKELETON = """
    from quorate.properties.commit import Decided, Outcome, Prepared
    from quorate.workbench import Actor, Context, Message, NodeId, Stable
    from quorate.workbench.labs.two_phase_commit import LAB


    class VoteRequest(Message, frozen=True):
        pass


    class Coordinator(Actor):
        participants: tuple[NodeId, ...]

        def on_start(self, ctx: Context, recovered: bool) -> None:
            pass  # Ask self.participants for their votes.

        def on_timer(self, ctx: Context, timer: str) -> None:
            pass


    class Participant(Actor):
        coordinator: NodeId
        can_commit: bool

        def on_start(self, ctx: Context, recovered: bool) -> None:
            pass

        def on_vote_request(self, ctx: Context, src: NodeId, m: VoteRequest) -> None:
            pass  # Emit Prepared() before a yes vote, and Decided(outcome) in the end.


    WORLDS = LAB.solution(coordinator=Coordinator, participant=Participant)
"""

PARTICIPANTS = ("rm1", "rm2", "rm3")


def _world(roles: Roles, names: tuple[NodeId, ...], votes_no: str) -> World:
    def is_unanimous(state: GlobalState) -> bool:
        """A transaction commits only if every participant could commit and was prepared."""
        # A participant that cannot commit is not prepared, whatever it emits.
        emitted = tuple(
            emission for emission in state.emitted if emission != (votes_no, commit.Prepared())
        )
        return commit.unanimity.holds(GlobalState(state.actors, emitted))

    unanimity = msgspec.structs.replace(commit.unanimity, holds=is_unanimous)
    began = [("tm", commit.Began(frozenset(names)))]
    participants = (
        roles.create("participant", name, coordinator="tm", can_commit=name != votes_no)
        for name in names
    )
    return World(
        processes=(roles.create("coordinator", "tm", participants=names), *participants),
        properties=(
            commit.agreement,
            commit.stability,
            with_inputs(unanimity, began),
            with_inputs(commit.termination, began),
        ),
        crashes=1,
    )


def world(roles: Roles, votes_no: str = "") -> World:
    """The coordinator tm has three participants. The participant `votes_no` cannot commit."""
    return _world(roles, PARTICIPANTS, votes_no)


def calm(roles: Roles) -> World:
    """All participants vote yes, and the transaction must commit. No faults may be injected."""
    base = world(roles)
    commits = msgspec.structs.replace(commit.nontriviality, kind=Kind.EVENTUALLY)
    return msgspec.structs.replace(
        base, properties=(*base.properties, commits), crashes=0, synchronous=True
    )


def small(roles: Roles, votes_no: str = "") -> World:
    """Two participants and one crash, for the checker."""
    base = _world(roles, PARTICIPANTS[:2], votes_no)
    return msgspec.structs.replace(
        base,
        processes=tuple(limited(actor, timeouts=2) for actor in base.processes),
        properties=(*base.properties[:-1], *(() if votes_no else (commit.nontriviality,))),
        bounds=("two timeouts for each start of a node", "one crash"),
    )


_VOTES = (Case(), Case(settings={"votes_no": "rm1"}), Case(), Case(settings={"votes_no": "rm3"}))

LAB = Lab(
    name="two_phase_commit",
    title="Two-phase commit",
    chapter="Atomic commit",
    protocol="two_phase_commit",
    handout=HANDOUT,
    skeleton=SKELETON,
    roles=("coordinator", "participant"),
    worlds={"main": world, "calm": calm, "small": small},
    stages=(
        Simulated(
            name="no-faults",
            summary="Every message arrives once. In some runs, a participant cannot commit.",
            cases=(Case("calm"), *_VOTES[1::2]),
            faults=no_faults,
            runs=12,
        ),
        Simulated(
            name="loss",
            summary="Messages are lost, duplicated, delayed and reordered, and nodes pause.",
            cases=_VOTES,
            faults=lossy,
            runs=300,
        ),
        Outages(isolated=("rm1",)),
        Simulated(
            name="crashes",
            summary="Nodes also crash and restart.",
            cases=_VOTES,
            faults=crashing,
            runs=600,
        ),
        Walks(
            name="walks",
            summary="Messages and timers come in any order, with up to three crashes.",
            cases=(Case(), Case(settings={"votes_no": "rm2"})),
            walks=400,
            crashes=3,
        ),
        Exhaustive(
            name="model-check",
            summary="Two participants, and one crash at any point.",
            cases=(Case("small"), Case("small", {"votes_no": "rm2"})),
        ),
        MessageCost(
            name="cost",
            summary="Three participants commit, without faults.",
            cases=(Case("calm"),),
            messages_max=15,
        ),
        OnSockets(name="sockets", summary="The same actors run in real time.", restarts=("tm",)),
    ),
)
