"""The client of a PBFT cluster, in which up to f of 3f + 1 replicas may behave arbitrarily.

Read `quorum_connection` first.

`quorum_connection` presents all replicas as a single link, so sessions and retries work as they
do with a Paxos leader. `watches` and `watch_quorum` compare the replicas' watch events.
`config_fetch` obtains the configuration that the operator has signed, and `client_auth` keeps it
with the client's credentials. For operators, `inspector` shows each replica's own result.

Invariants:

- No result or event reaches the application unless at least f + 1 replicas sent it, so that at
  least one of them is correct.
- No single replica can end a watch, or make the client use unbounded memory.
- The user's token is never sent to a replica.
"""
