"""The systems of the lecture, each with an explanation and one short run that shows it at work."""

from collections.abc import Callable, Mapping

import msgspec

from quorate import protocols
from quorate.kernel import Header, Note, Trace
from quorate.workbench.sim import Faults, simulate
from quorate.workbench.sim.failure_free import failure_free_run
from quorate.workbench.sim.fault_schedule import Act, Action
from quorate.workbench.sim.fault_script import (
    UNTIL_MS,
    Delivery,
    Fault,
    Moment,
    Partition,
    Pause,
    run_scripted,
)
from quorate.workbench.studies.flp.adversary import stall
from quorate.workbench.studies.lecture import Claim, claims, normalized
from quorate.workbench.studies.lecture.byzantine_generals import exchange_orders
from quorate.workbench.studies.lecture.evidence import crash
from quorate.workbench.studies.lecture.outline import CHAPTERS, headings_between
from quorate.workbench.trace_world import world_of


class System(msgspec.Struct, frozen=True, kw_only=True):
    """A system or a problem of the lecture, as `quorate lecture NAME` presents it.

    Attributes:
        name: The usual short name.
        title: The full name, which also selects the system.
        synonyms: Other names for the system, and topics that the slides treat together with it.
        description: What the system does, for a reader who is new to the subject.
        protocol: The protocol of the catalogue that demonstrates the system.
        run: Performs the run of that protocol. It must take only a fraction of a second.
        caption: What happens in the run.
        detailed: Whether fields that do not fit into a message's arrow get a line of their own.
        hidden: The messages, outputs and timers that would only distract from the run.
        subjects: The headings and the protocols whose claims are about the system.
        call: How a program uses the system, if it can.
        guide: The page in docs/guides that describes `call`.
    """

    name: str
    title: str
    synonyms: tuple[str, ...] = ()
    description: str
    protocol: str
    run: Callable[[str], Trace]
    caption: str
    detailed: bool = False
    hidden: tuple[str, ...] = ()
    subjects: tuple[str, ...]
    call: str = ""
    guide: str = ""

    def claims(self) -> tuple[Claim, ...]:
        """Return the claims about the system, in the order of the lecture."""
        subjects = set(self.subjects)
        return tuple(claim for claim in claims() if subjects & {claim.section, *claim.protocols})


def find_system(name: str) -> System | None:
    """Look up a system by one of its names, or else by the name of a protocol.

    Any other protocol of the catalogue is presented as a system of its own, with a failure-free
    run. Returns None for an unknown name.
    """
    wanted = normalized(name)
    if wanted in SYSTEMS_BY_NAME:
        return SYSTEMS_BY_NAME[wanted]
    if (protocol_name := wanted.replace("-", "_")) not in protocols.names():
        return None
    protocol = protocols.find(protocol_name)
    return System(
        name=protocol.name,
        title=protocol.title,
        description=f"{protocol.summary[0].upper()}{protocol.summary[1:]}. "
        + protocol.description[1],
        protocol=protocol.name,
        run=_failure_free,
        caption="This is only the simplest case: nobody fails or lies, and no message overtakes "
        "another. For harder cases, open the playground, or run any claim that is listed below.",
        subjects=(protocol.name,),
    )


def _failure_free(protocol: str) -> Trace:
    return failure_free_run(protocols.find(protocol))[1]


def _scripted(
    *faults: Fault,
    world: str = "main",
    until_ms: int = UNTIL_MS,
    notes: Mapping[int, str] = {},
    **settings: object,
) -> Callable[[str], Trace]:
    """Return a run with faults at chosen moments. `notes` maps times in ms to comments."""

    def run(protocol: str) -> Trace:
        header = Header(protocol=protocol, world=world, settings=settings, executor="sim")
        records = run_scripted(world_of(header), faults, until_ms, header).trace.records
        return Trace(header, records, tuple(Note(ms * 1_000, text) for ms, text in notes.items()))

    return run


def _stalled(protocol: str) -> Trace:
    """Let the adversary of the FLP proof schedule two competing leaders for 30 stages."""
    header = Header(protocol=protocol, world="duel", executor="check")
    return stall(world_of(header), 30, header=header).trace


def _paused_lease_holder(protocol: str) -> Trace:
    """Pause c1 after it has checked its lease and before it writes, until c2 has the lease.

    Leases need clocks, which scripted runs lack. With seed 2, c1 checks its lease before the pause
    at 128 ms, and would write at 131 ms. The properties are removed because the simulator would
    stop as soon as two clients act as the holder, before the resource has rejected the write.
    """
    clients = {"clients": 2, "renewals": 0, "tries": 1, "looks": False}
    settings: dict[str, object] = {"acceptors": 1, "term_ms": 60, **clients}
    header = Header(protocol=protocol, settings=settings, executor="sim")
    world = msgspec.structs.replace(world_of(header), properties=())
    acts = (
        Act(do=Action.PAUSE, at_ms=128, nodes=("c1",), says="c1 is paused, and its lease expires"),
        Act(do=Action.RESUME, at_ms=240, nodes=("c1",), says="c1 resumes"),
    )
    faults = Faults(unsafe_ms=300, delay_us=(1_000, 1_000))
    trace = simulate(world, seed=2, faults=faults, header=header, acts=acts).trace
    assert trace is not None  # a run with a header is traced
    return trace


HEARTBEATS = ("Heartbeat", "HeartbeatAck", "heartbeat")
SECOND_SITE = frozenset({"c2", "s2"})

SYSTEMS = (
    System(
        name="consensus",
        title="Consensus",
        description="Each node proposes a value, and all correct nodes must decide the same one of "
        "these values. If message delays are bounded, flooding is enough: to tolerate f crashes, "
        "the nodes exchange all values that they know for f + 1 rounds, and decide the least.",
        protocol="flooding_consensus",
        run=_scripted(crash("n1", "start", sent=1), nodes=3, faults=1),
        caption="n1 crashes when it has sent its value v1 only to n2. In round 2, n2 passes v1 on, "
        "so both n2 and n3 decide v1.",
        detailed=True,
        subjects=(
            *headings_between("Consensus", "Variant I: Consensus (C)"),
            "Equivalence of Consensus Variants",
            "Consensus in Practice II",
        ),
        call="client.propose(name, value)",
        guide="keys-and-transactions.md",
    ),
    System(
        name="command-consensus",
        title="Command consensus",
        description="One node, the commander, proposes a value. If the commander is correct, all "
        "correct nodes must decide that value. If it fails, they must still agree. Here nodes fail "
        "only by crashing, and the lieutenants run consensus on the order that each has received.",
        protocol="command_consensus",
        run=_scripted(crash("p1", "start", sent=1), generals=3, faults=1),
        caption="The commander p1 crashes when only p2 has its order. p3 has none, so the two "
        "exchange what they know, and both decide to attack.",
        detailed=True,
        subjects=("command_consensus",),
    ),
    System(
        name="interactive-consistency",
        title="Interactive consistency",
        description="Each node proposes a value, and all correct nodes must decide the same "
        "vector, which contains the value of every correct node. The nodes run one instance of "
        "command consensus for each node, with that node as the commander.",
        protocol="interactive_consistency",
        run=_scripted(crash("n1", "start", sent=0), nodes=3, faults=1),
        caption="n1 crashes before it has sent its value. n2 and n3 time out, and collect the "
        "same vector, which has their two values and no entry for n1. The Values that they "
        "exchange belong to the instance of n1, from which both have received nothing (none).",
        detailed=True,
        subjects=("interactive_consistency",),
    ),
    System(
        name="flp",
        title="Fischer-Lynch-Patterson",
        description="In an asynchronous system in which even one process may crash, no "
        "deterministic consensus protocol always terminates. Nobody can tell a crashed process "
        "from a slow one, so a protocol must proceed without it, and its late messages can then "
        "postpone the decision forever. Practical protocols are always safe, and terminate once "
        "messages are timely for long enough.",
        protocol="paxos",
        run=_stalled,
        caption="The adversary from the proof schedules Paxos, with the leaders p1 and p2 and the "
        "acceptors a1 to a3. No node crashes and no message is lost, but after every step, both "
        "values can still be decided. This is the beginning of a run that need never end.",
        subjects=("Fischer-Lynch-Patterson (1985)", "Consensus in Practice I"),
    ),
    System(
        name="failure-detectors",
        title="Failure detectors",
        synonyms=("failure detector",),
        description="A failure detector tells a node which other nodes have probably crashed. This "
        "one suspects a node whose heartbeats stop. It detects every crash, but unless delays are "
        "bounded, it may also suspect a node that is only slow. The protocol failure_detector does "
        "the same with pings.",
        protocol="heartbeat",
        run=_scripted(
            Pause(at=Moment(node="n2", event="beat"), pause_ms=300),
            crash("n2", "beat", 3, before=True),
            until_ms=910,
            notes={108: "n2 is paused", 406: "n2 resumes"},
            nodes=2,
        ),
        caption="n1 first suspects n2 wrongly, during a pause. When the heartbeats resume, n1 "
        "trusts n2 again and lengthens its timeout. Then n2 crashes, and the suspicion is right.",
        hidden=("Began", "beat"),
        subjects=("failure_detector", "heartbeat"),
        call="client.members(group)",
        guide="process-groups.md",
    ),
    System(
        name="leases",
        title="Leases",
        description="A lease is a lock that expires, so a holder that crashes cannot block the "
        "others forever. However, a holder that was only paused may act after its lease has "
        "expired. Each lease therefore has a fencing token, and the resource rejects a write whose "
        "token is lower than one that it has seen.",
        protocol="lease",
        run=_paused_lease_holder,
        caption="a1 grants the lease to c1, which is paused just before it writes. Then c2 gets "
        "the lease, with the higher token 1c2, and writes to the resource r. The late write of c1 "
        "has the token 1c1, so r does not perform it.",
        hidden=("Wanted", "Used", "seek", "work", "write"),
        subjects=("lease", "master_lease"),
        call="client.lock(name), or @client.singleton(name) for a job",
        guide="locks.md",
    ),
    System(
        name="two-generals",
        title="Two generals",
        description="Two generals must attack together or not at all, and any letter between them "
        "may be lost. No number of letters makes them certain, because the sender of the last "
        "letter cannot know whether it has arrived. Retries only make a disagreement less likely.",
        protocol="two_generals",
        run=_scripted(Delivery(arrives_ms=(), to="a", nth=2)),
        caption="Each letter confirms the previous one, and the last of four is lost. b cannot "
        "tell this run from the one in which that letter arrives, so b attacks alone.",
        subjects=("Two Generals in practice",),
        call="quorate.sql.Outbox(name), which retries a message until it is delivered",
        guide="outbox.md",
    ),
    System(
        name="2pc",
        title="Two-phase commit",
        description="All participants must commit a transaction, or all must abort it. In phase 1, "
        "the coordinator asks each participant to prepare and vote. In phase 2, it commits if all "
        "have voted yes, and aborts otherwise. A participant that has voted yes must wait for the "
        "outcome, so it blocks while the coordinator is down.",
        protocol="two_phase_commit",
        run=_scripted(participants=2),
        caption="The participants rm1 and rm2 vote yes, so the coordinator tm commits, and tells "
        "them.",
        subjects=("Commit is a Consensus Problem", *headings_between("2PC", "Notes on 2PC")),
        call="quorate.sql.Coordinator(client, databases)",
        guide="atomic-commit.md",
    ),
    System(
        name="3pc",
        title="Three-phase commit",
        description="Between the votes and the commit, the coordinator announces with PreCommit "
        "that all have voted yes. No participant is then uncertain while another has committed, so "
        "the participants can finish without a coordinator that has crashed. This requires bounded "
        "delays: in a partition, one participant may commit while another aborts.",
        protocol="three_phase_commit",
        run=_scripted(
            Delivery(arrives_ms=(), message="PreCommit", src="tm", to="rm2"),
            crash("tm", "commit"),
            participants=2,
        ),
        caption="The participant rm1 begins the commit by preparing, and the coordinator tm asks "
        "rm2 to prepare too. Then tm crashes, and its PreCommit reaches only rm1. rm1 takes over, "
        "asks rm2 for its state, and commits.",
        hidden=("commit",),
        subjects=("three_phase_commit",),
    ),
    System(
        name="paxos",
        title="Paxos",
        synonyms=("leader election", "election"),
        description="Paxos decides one value, although nodes crash and messages are lost. In phase "
        "1, a leader gets a majority of the acceptors to promise that they will reject lower "
        "ballots, and learns what they have accepted. In phase 2, it asks them to accept the most "
        "recent of these values, or its own if there is none. A value is chosen once a majority "
        "has accepted it in one ballot. Leader election is built in: anyone may take over, and "
        "Paxos stays safe, but competing leaders can keep it from terminating.",
        protocol="paxos",
        run=_scripted(
            Partition(side=frozenset({"p2"}), until_ms=10),
            crash("p1", "Promise", 3),
            until_ms=300,
        ),
        caption="The leader p2 is cut off at first. The leader p1 sends Accept and crashes, so it "
        "never learns that the acceptors a1 to a3 accept v1. p2 wants v2, but their promises "
        "report v1. So p2 proposes v1, and tells the learner l1. The ballot 2p2 is round 2 of p2.",
        detailed=True,
        subjects=(
            *headings_between("Paxos: Properties", "Dynamic Uniformity in Paxos"),
            "Is Paxos “Unacceptably Sluggish”?",
            "Paxos: Summary",
        ),
        call="quorate.Client() on a cluster, which runs Multi-Paxos",
        guide="run-a-cluster.md",
    ),
    System(
        name="master-lease",
        title="Master lease",
        synonyms=("Chubby", "Frangipani"),
        description="Paxos elects a primary, and the other replicas promise to help no other "
        "leader for a while. As long as this master lease lasts, the primary can serve reads from "
        "its own copy, without a round of consensus. This requires clocks whose drift is bounded. "
        "The lecture's examples of a primary that Paxos selects are Chubby and Frangipani.",
        protocol="master_lease",
        run=_failure_free,
        caption="The client c1 retries its first read until it finds the leader n3. n3 sends "
        "Accept with an empty command (''), and each replica grants the lease by accepting it. n3 "
        "then serves the next two reads without asking anybody. They return no value (–), because "
        "nothing has been written.",
        hidden=(*HEARTBEATS, "Called", "Decided", "Used", "again", "call", "election"),
        subjects=("master_lease",),
    ),
    System(
        name="paxos-commit",
        title="Paxos Commit",
        description="Paxos Commit is atomic commit that does not block when a coordinator fails. "
        "Each participant's vote is decided by its own instance of Paxos, so any leader can learn "
        "the votes from a majority of the acceptors. With only one acceptor, this is two-phase "
        "commit.",
        protocol="paxos_commit",
        run=_scripted(crash("l1", "Inquire"), until_ms=3_000, participants=2, apart=True),
        caption="The participant rm1 begins the commit. The leader l1 asks rm2 to prepare too, and "
        "crashes. Both participants send their votes to the acceptors a1 and a2. l2 takes over, "
        "learns the votes from the acceptors, and commits.",
        detailed=True,
        hidden=("Began", "Inquire", "inquire"),
        subjects=("Paxos vs. 2PC", "From 2PC to Paxos Commit"),
    ),
    System(
        name="abcast",
        title="Atomic broadcast",
        description="With ABCAST, all members of a group deliver the same messages in the same "
        "order, whoever sends them. In this implementation, one member is the sequencer, and tells "
        "the others which message is next. ABCAST is dynamically uniform if even a member that "
        "then crashes delivers only what all others will. That costs more, and is equivalent to "
        "consensus.",
        protocol="abcast_by_sequencer",
        run=_scripted(
            Delivery(arrives_ms=(1_000,), src="n2", to="n1"),
            messages=1,
            speakers=-2,
            crashing=0,
            beats=False,
            views=1,
        ),
        caption="n2 sends the message n2.1 before n3 sends n3.1, but n3.1 reaches the sequencer n1 "
        "first. All three deliver n3.1 and then n2.1, although n3 has had n2.1 for longer.",
        detailed=True,
        hidden=("Installed", "Entered", "say"),
        subjects=("abcast_by_sequencer", "Paxos vs. ABCAST", "consensus_by_abcast"),
        call="client.join_group(name), and then group.send(message)",
        guide="process-groups.md",
    ),
    System(
        name="state-machine-replication",
        title="Replicated state machines",
        description="Replicas that apply the same deterministic commands in the same order have "
        "the same state. They agree on that order as a log, with one instance of consensus for "
        "each slot. In Multi-Paxos, a leader runs phase 1 only once, and then needs one round trip "
        "for each command.",
        protocol="multi_paxos",
        run=_scripted(
            Delivery(arrives_ms=(360,), message="Propose"),  # after the election
            until_ms=500,
            clients=2,
            values=1,
            truncate=0,
        ),
        caption="While the client c1 retries, n1 becomes the leader, and then receives one command "
        "from each client. All three replicas decide c1.1 for slot 1 and c2.1 for slot 2. n2 and "
        "n3 learn of the decisions from the leader's next heartbeat.",
        hidden=(*HEARTBEATS, "Offered", "Appended", "offer"),
        subjects=("Keith Marzullo on Paxos", "Paxos: Summary"),
        call="client.state_machine(name, machine), or client.replicated(name, cls)",
        guide="state-machines.md",
    ),
    System(
        name="byzantine-generals",
        title="Byzantine generals",
        synonyms=("Byzantine consensus", "signed messages"),
        description="A commander sends an order to the lieutenants, and some of these generals may "
        "be traitors, who can say anything. The loyal lieutenants must agree, and must obey a "
        "loyal commander. They relay what they have heard, and follow the majority. With unsigned "
        "messages, f traitors require at least 3f + 1 generals, and f + 1 synchronous rounds. With "
        "signed messages and such rounds, even three generals tolerate a traitor: see the claim "
        "signatures-tolerate-more-traitors.",
        protocol="byzantine_generals",
        run=lambda _: exchange_orders(4, "p3", "v", {("p3", "p2"): "u", ("p3", "p4"): "w"}).trace,
        caption="The commander p1 orders v. The traitor p3 tells p2 that the order was u, and p4 "
        "that it was w. Each of them hears v twice, and decides v. The message 3:1:u means "
        '"p3 says that p1 says u".',
        subjects=("byzantine_generals", "Summary: Byzantine Consensus"),
    ),
    System(
        name="pbft",
        title="Practical BFT",
        synonyms=("BFT", "Viewstamped Replication", "VR"),
        description="Practical Byzantine Fault Tolerance replicates a state machine on 3f + 1 "
        "replicas, of which f may lie. A primary gives each request a sequence number. The "
        "replicas confirm it in two rounds, Prepare and Commit. A quorum is 2f + 1 replicas, and "
        "the client accepts a result once f + 1 of them report it. A view change replaces a faulty "
        "primary, as in Viewstamped Replication (VR), which tolerates only crashes.",
        protocol="pbft",
        run=_scripted(crash("r4", "start"), until_ms=10, clients=1, operations=1),
        caption="The client c1 sends a request, whose digest is d1, to the primary r1. r4 is "
        "faulty and says nothing, but the other three are a quorum, and perform the request. "
        "Reply(0, 1, 1, False) means view 0, request 1, result 1, and not tentative.",
        hidden=("Requested", "Prepared", "Committed"),
        subjects=(
            "Byzantine Fault Tolerance",
            *headings_between("Practical BFT", "Weak Synchrony"),
        ),
        call="quorate.Client() on a Byzantine cluster, which runs this PBFT",
        guide="byzantine-cluster.md",
    ),
    System(
        name="group-communication",
        title="Group communication",
        synonyms=("group membership", "view changes", "virtual synchrony"),
        description="A view lists the members of a process group. When a member fails or joins, "
        "the members agree on the next view. Those that move to it have delivered the same "
        "messages in the previous view, which is called virtual synchrony.",
        protocol="views",
        run=_scripted(
            Delivery(arrives_ms=(), message="Data", to="n2"),
            crash("n3", "say"),
            until_ms=2_000,
            messages=1,
            speakers=-1,
        ),
        caption="In view 1, n3 crashes when its message n3.1 has reached only n1. n1 stops the "
        "view (Wedge), collects what n2 has received, and proposes the next view. Both deliver "
        "n3.1, and then install view 2, without n3. A View lists its number, its members, and "
        "their incarnation numbers and votes.",
        hidden=("Alive", "Entered", "beat"),
        subjects=("Aside: View Changes",),
        call="client.join_group(name)",
        guide="process-groups.md",
    ),
    System(
        name="cap",
        title="CAP theorem",
        synonyms=("Coda", "CATOCS", "split brain"),
        description="During a network partition, a replicated store cannot be both consistent, "
        "like a single copy, and available at every replica. Paxos stays consistent, and denies "
        "service without a majority (CP). Bayou stays available, and may return stale data (AP). "
        "Coda's read-one-write-all-available is both, but only until a partition splits it (CA). "
        "So is a state machine on causally and totally ordered multicast (CATOCS) that serves "
        "from any replica.",
        protocol="read_one_write_all",
        run=_scripted(
            Partition(side=SECOND_SITE),
            until_ms=1_000,
            notes={0: "a partition separates c1 and s1 from c2 and s2"},
            tasks="wr wr",
            replicas=2,
        ),
        caption="In a CA store, the clients c1 and c2 each reach only one replica, and continue "
        "with it after a timeout (patience). Both write x, which returns no value (–). Then both "
        "read x, but c1 finds c1.1 and c2 finds c2.1: a split brain.",
        hidden=("Settle", "call"),
        subjects=CHAPTERS["The CAP theorem"],
        call="call(command) of a replicated object for CP, or call_tentative(command) for AP",
        guide="offline-calls.md",
    ),
    System(
        name="bayou",
        title="Bayou",
        description="Any reachable replica accepts a write, even in a partition. The write is "
        "tentative until the primary has given it a place in the final order, and a merge "
        "procedure resolves conflicts. Replicas exchange writes when they can, and converge.",
        protocol="bayou",
        run=_scripted(
            Partition(side=SECOND_SITE, until_ms=300),
            world="rooms",
            until_ms=500,
            notes={1: "c2 and s2 are cut off", 300: "the partition ends"},
            replicas=2,
            near=1,
        ),
        caption="The clients c1 and c2 both book a room at 9:00, on different sides of a "
        "partition. Afterwards, the primary s1 moves the booking of c2 to 10:00, and s2 follows. "
        "Held shows a replica's log, where (1 s2) is the first write that s2 accepted. Its last "
        "two fields are the number of writes that are final, and the resulting bookings.",
        hidden=("Wrote", "call", "gossip"),
        subjects=("bayou",),
        call="call_tentative(command) of a replicated object",
        guide="offline-calls.md",
    ),
)
"""The systems, in the order of the lecture."""

SYSTEMS_BY_NAME = {normalized(system.protocol): system for system in SYSTEMS} | {
    normalized(name): system
    for system in SYSTEMS
    for name in (system.name, system.title, *system.synonyms)
}
