"""Liveness: infinite runs in the graph of all states, and the verdicts on `Eventually`."""
