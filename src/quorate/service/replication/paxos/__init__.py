"""Replication by Multi-Paxos."""
