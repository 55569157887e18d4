"""Linearizability and sequential consistency of recorded histories."""
