"""Connects a client to each kind of store: a folder, a cluster, PostgreSQL or etcd.

Read `target` first, and then `transport`.

`kinds.find_target` turns what the user wrote into a `target.StoreTarget`. Clients, commands and the
dashboard call its methods, and never test which kind it is. A target creates the
`transport.ClientTransport` that carries requests. `watch` buffers the changes of each watch, and
`namespaces` adds a client's namespace to the keys.

`native` (a folder or a Paxos cluster), `pbft`, `postgres` and `etcd` each have a target and a
transport. Every client imports all targets. A target therefore imports protocols and optional
libraries only inside the methods that need them.

To add a kind, subclass `StoreTarget` and enter its URL scheme in `kinds.URL_SCHEMES`. To give it a
status, a diagnosis or backups, also enter it in `admin.store_admin.ADMINS`.
"""
