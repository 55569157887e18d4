"""The headings of the lecture's slides, in its order, grouped into chapters."""

CHAPTERS: dict[str, tuple[str, ...]] = {
    "Nodes, messages and networks": (
        "The Players",
        "Properties of nodes/actors",
        "Node faults and failures",
        "Node recovery",
        "Messages",
        "Distributed System Models",
        "Messaging properties",
        "The network",
        "Standard assumptions",
    ),
    "Coordination and consensus": (
        "Coordination",
        "Consensus",
        "Properties for Correct Consensus",
        "Properties of Distributed Algorithms",
        "Variant I: Consensus (C)",
        "Variant II: Command Consensus (BG)",
        "Variant III: Interactive Consistency (IC)",
        "Equivalence of Consensus Variants",
        "Fischer-Lynch-Patterson (1985)",
        "Consensus in Practice I",
        "Consensus in Practice II",
        "Failure Detectors",
        "Failure Detectors in Real Systems",
        "A network partition",
    ),
    "Atomic commit": (
        "Two Generals in practice",
        "Committing Distributed Transactions",
        "Commit is a Consensus Problem",
        "Commit Protocols",
        "2PC",
        "2PC: Phase 1",
        "2PC: Phase 2",
        "Handling Failures in 2PC",
        "Handling Failures in 2PC, continued",
        "Notes on 2PC",
        "3PC",
    ),
    "Paxos": (
        "General Asynchronous Consensus: Paxos",
        "Paxos? Simple? Really?",
        "Paxos Really Made Simple",
        "Paxos: Properties",
        "Paxos: the Players",
        "Paxos: Leader Election",
        "Leaders and Liveness",
        "Paxos in Practice",
        "Rounds and Ballots",
        "Phase 1: Proposing a Round",
        "Phase 2-3: Leading a Round",
        "The Agents",
        "Leader: Choosing a Suitable Value",
        "A Paxos Round",
        "Success and Failure",
        "What Happens After Success?",
        "Safety: Outline",
        "More on Safety",
        "Some Failure Cases",
        "Dynamic Uniformity in Paxos",
        "Paxos vs. 2PC",
        "From 2PC to Paxos Commit",
        "Ken Birman on Paxos",
        "Paxos vs. ABCAST",
        "Keith Marzullo on Paxos",
        "Is Paxos “Unacceptably Sluggish”?",
        "Paxos: Summary",
    ),
    "Byzantine fault tolerance": (
        "Byzantine Consensus",
        "Byzantine Fault Tolerance",
        "Lamport’s 1982 Result, Generalized by Pease",
        "Impossibility with three byzantine generals",
        "Solution with four byzantine generals",
        "Summary: Byzantine Consensus",
        "Practical BFT",
        "Practical BFT: Overview",
        "BFT Protocol Summary",
        "Weak Synchrony",
        "Aside: View Changes",
    ),
    "The CAP theorem": (
        "Final Thoughts: CAP",
        "CAP Examples",
        "CAP: CA",
    ),
}

HEADINGS = tuple(heading for headings in CHAPTERS.values() for heading in headings)


def headings_between(first: str, last: str) -> tuple[str, ...]:
    """Return the headings from `first` to `last`, including both."""
    return HEADINGS[HEADINGS.index(first) : HEADINGS.index(last) + 1]


def chapter_of(heading: str) -> str:
    """Return the chapter that contains a heading."""
    return next(chapter for chapter, headings in CHAPTERS.items() if heading in headings)
