"""Checks recorded histories for linearizability and sequential consistency."""
