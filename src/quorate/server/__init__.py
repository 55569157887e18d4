"""A replica as a process: its listeners, request handler and life cycle.

Read `replica` first, and then `handler`.

- `main` runs a replica of a cluster, and `folder_daemon` runs the one that serves a folder. Both
  use `replica`, which assembles the parts. `folder_marker` keeps other kernels out of a folder,
  and `folder_health` tells whether its server hangs.
- `embedded_replica` runs a replica for its `attached_programs`, as a child of `folder_daemon`.
  `permanent_replica` runs the same replica for `quorate serve`.
- `native` and the package `etcd` are the adapters for the two wire protocols. `relay` forwards the
  connections of clients that cannot reach the leader.
- `handler` receives the requests of both adapters, and uses `auth` to identify their users.
- `connection_limits` bounds the sockets and memory that clients can use. `frame_heads` reads just
  enough of a request to reject it before the login.
- `tls` and `pbft_keys` hold the replica's own credentials, and `config_reload` applies new ones.
- `data_directory` loads a restored backup, and `generation_check` stops a replica whose cluster
  has been restored without it.
- `monitoring` serves the probes and the `metrics` over HTTP. `object_scan` finds the replicated
  objects that the metrics report. `log_format` formats the log.
- `conditions` defines the problems that need an operator. The metrics and the doctor both use it.

Invariants:

- Every request passes through `Handler.handle`, which validates and authorizes it before it can
  reach the log. (PBFT clients bypass the server: each replica checks their requests as it executes
  them.)
- An unauthenticated connection cannot displace an authenticated one.
- At most one process writes to a data directory.
- A replica uses an address other than loopback only with TLS, unless it is configured as insecure.
"""
