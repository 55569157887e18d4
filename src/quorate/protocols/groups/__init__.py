"""Group communication: views of the members, and ordered multicast.

Read `views` first, which provides virtual synchrony and FIFO order. `causal_multicast` adds causal
order. `abcast_by_sequencer`, `abcast_by_token` and `abcast_by_timestamps` add a total order.
`abcast_by_consensus` and `consensus_by_abcast` show that total order and consensus are equivalent.
"""
