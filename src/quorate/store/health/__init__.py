"""Reports background work that is not happening, with the cause and the remedy.

Read `registry` first.

A call that fails raises an exception to its caller. Background work has no caller: workers,
mirrors, lease renewal, group membership, the outbox relay and the coordinator's recovery retry
until they succeed. They report into the client's `HealthRegistry` instead, which has three readers:
the log, `client.health()`, and the heartbeat file that `quorate health` reads.

| module | duty |
| --- | --- |
| `problems` | the public types, and the reason and remedy for each kind of exception |
| `registry` | the current problems of one client, and their rate-limited log messages |
| `heartbeat` | the files through which a probe sees the worker processes of its container |

Invariants:

- **A problem has one owner,** a `HealthIndicator`. Only the owner ends the problem, so one
  component's success cannot hide the failure of another.
- **Reporting never raises and never waits,** and works in any thread.
"""
