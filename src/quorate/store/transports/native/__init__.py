"""The client side of Quorate's native protocol.

Read `dispatcher` first, and then `session`.

A request passes through these modules:

- `dispatcher` implements `ClientTransport`: it batches requests, retries them and times them out.
- `session` numbers the writes.
- `reads` holds the reads until they are confirmed, for which a busy client asks the `followers`.
- `connection_manager` keeps the link to the leader, and replaces it if `failure_detector` suspects
  the leader and another one responds. It gets its links from a `connector`.
- `leader_search` is the connector for a Paxos cluster, and `folder_search` for a folder. PBFT and
  PostgreSQL have their own.
- `connection_pool` keeps a connection to each other replica, in the `replica_records`.
- `connection` is one socket to one replica, which `tls_verification` and `cluster_pin` verify.
  For a folder, `folder_launcher` first starts the process that serves it.

`admin` sends the requests that need no session, such as status queries, whose answers
`replica_names` checks. `folder`, `paxos` and `embedded` are the targets, and `target` has what they
share. For an embedded cluster, `local_replicas` keeps this machine's replica running.

Invariants:

- A write takes effect at most once, however often it is resent.
- A write raises RequestFailed only if it has had no effect and never will. If the client cannot
  prove that, the write raises OutcomeUnknown.
- A watch delivers whole revisions in order. After a reconnect it resumes without a gap, or else
  starts again from a snapshot or raises an error.
- A client switches to another cluster only if the file or folder that it was given is replaced.
"""
