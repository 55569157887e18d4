"""Shows that three generals cannot agree if one of them may be a traitor.

This holds for every deterministic protocol, and two experiments demonstrate it. `census` enumerates
all two-round protocols for a commander and two lieutenants with one-bit orders, and finds that none
tolerates every traitor. `hexagon` takes a protocol of any length, and finds the lies with which one
traitor breaks it.

To find the lies, two copies of each general run in a ring, A0 B0 C0 A1 B1 C1: the first three with
one input, the others with the other. Each has neighbours of the right names, so it cannot tell the
ring from a group of three. Any two neighbours see what they could see in a group whose third
general is a traitor, so they must satisfy the protocol's properties. This is impossible for all six
pairs at once: the first copies must obey one input, the second copies the other, and neighbours
must agree.

Sources: Lamport, Shostak and Pease, The Byzantine Generals Problem, TOPLAS 4(3) 1982, section 2;
Fischer, Lynch and Merritt, Easy Impossibility Proofs for Distributed Consensus Problems,
Distributed Computing 1(1) 1986, section 3. Command: `quorate impossible`.
"""
