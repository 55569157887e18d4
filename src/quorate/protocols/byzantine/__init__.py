"""Byzantine faults: agreement although some nodes lie.

Read `byzantine_generals` first, then `signed_generals` and `interactive_generals`. These three
protocols need a synchronous network, whereas `reliable_broadcast` does not. Read `pbft_normal_case`
before `pbft`, which adds view changes and checkpoints, and is the protocol that a Byzantine cluster
runs.
"""
