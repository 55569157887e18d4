"""Paxos and replicated state machines.

Read `paxos` first, which decides one value. `multi_paxos` decides a log of commands.
`reconfigurable_paxos` adds changes of members, and is the protocol that a Quorate cluster runs.
"""
