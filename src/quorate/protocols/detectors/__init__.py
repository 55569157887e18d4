"""Failure detectors: which nodes have probably crashed.

Read `failure_detector` first, which sends pings and defines what the others report. `heartbeat`
reverses the direction, `phi_accrual` adapts the timeout to the network, and `swim` keeps the load
constant in a large group.
"""
