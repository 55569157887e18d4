"""The client's transport for an etcd cluster. These modules require the extra ``quorate[etcd]``.

Read `transport` first.

`transport` receives Quorate's commands, and `translation` turns them into etcd's requests. `kv`,
`leases`, `ttl_keys`, `queues` and `watches` make the calls; all watches share a `watch_stream`.
`channel` chooses a member and retries, over the HTTP/2 `member_connection`; `errors` classifies
etcd's errors. `store_id` keeps the id on which fencing tokens are based, `space` measures the room
that is left, and `member_status` serves `quorate status`. A "member" may also be a proxy, such as
nginx or `etcd grpc-proxy`.

etcd has no client sessions, so it cannot recognize a duplicate request. The invariants are:

- A request is resent only if it is idempotent, or if the server reported that it did not process
  the request.
  Otherwise a write without a response raises OutcomeUnknown, which cannot be resolved.
- Joining a queue is idempotent, and can always be undone by revoking the lease.
- A lock's lease counts as renewed only if the renewal came from the current leader, and took place
  after it was requested.
- A request that yields a fencing token checks the store id in the same transaction.
"""
