"""Consensus and its variants, among nodes that may crash.

Read `flooding_consensus` first, which needs a synchronous network. `command_consensus` and
`interactive_consistency` are built from it. In an asynchronous network, `chandra_toueg` uses a
failure detector to terminate, and `ben_or` uses random choices.
"""
