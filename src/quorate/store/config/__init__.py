"""Parses the configuration files, addresses and connection strings that describe a store.

Read `files` first.

`files` has the configuration of a cluster, which `environment` can override, and `trust` reads the
certificates that it names. `location`, `connection_string` and `addresses` parse how a client names
a folder or a cluster. The URLs of PostgreSQL and etcd are parsed by their transports.

`certificates` is the CA of a cluster. An embedded cluster has no files: `cluster_secret` derives
its credentials from the connection string, and `embedded` its replicas and their folders.
"""
