"""Checks liveness: searches the state graph for infinite runs that violate `Eventually`.

Read `state_graph` first.
"""
