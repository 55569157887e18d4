"""Linearizability, sequential consistency and isolation of recorded histories."""
