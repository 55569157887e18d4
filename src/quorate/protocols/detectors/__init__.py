"""Failure detectors, which report the nodes that have probably crashed.

Read `failure_detector` first. It sends pings, and defines the outputs of all detectors. In
`heartbeat`, nodes report that they are alive without being asked. `phi_accrual` adapts the timeout
to the network, and `swim` keeps the load constant in a large group.
"""
