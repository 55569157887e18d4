"""Atomic commit: all participants commit a transaction, or all abort it.

Read `two_phase_commit` first, and then `bank`, which shows why it is needed. `gray_lamport_commit`
is the base of the refinements `cooperative_termination`, `presumed_abort` and `presumed_commit`.
All of these can block when the coordinator fails. `three_phase_commit` avoids blocking by assuming
a synchronous network. `replicated_commit`, `paxos_commit` and `dynamic_paxos_commit` avoid blocking
by using consensus.
"""
