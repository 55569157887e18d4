"""Mutual exclusion and leases.

Read `ricart_agrawala` first: a lock that blocks when any node crashes. `lease` is a lock that
expires instead, and `master_lease` lets the leader of Multi-Paxos read without a quorum.
"""
