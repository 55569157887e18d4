"""The kinds of store that a client can use: a folder, PostgreSQL, etcd, or a cluster.

`kinds.find_target` turns what the user wrote into a `base.StoreTarget`. Clients, commands and the
dashboard call its methods, and never test which kind it is. `native` has what Quorate's own
replicas share, and `folder`, `paxos`, `pbft`, `postgres` and `etcd` have one kind each.

Every client imports this package. A target therefore imports protocols and optional libraries only
inside the methods that need them. It never imports `admin`, whose procedures use clients.

To add a kind, subclass `StoreTarget` and enter its URL scheme in `kinds.URL_SCHEMES`. To give it a
status, a diagnosis or backups, also enter it in `admin.store_admin.ADMINS`.
"""
