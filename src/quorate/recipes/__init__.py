"""Replicated objects, state machines, groups, locks and jobs: the features that a client offers.

A recipe runs entirely in the client. Recipes use only the keys, transactions, leases and watches of
`ClientCore`, so the same code works on every kind of store. Read `keys.core` first, and then
`locks` for a small recipe, or `objects` for the main one.

No package imports one that is listed above it.

| package | duty |
| --- | --- |
| `objects` | replicated objects: a user's class as plain data, on `state_machines` |
| `jobs` | singletons and scheduled jobs |
| `state_machines` | state-machine replication: a log of commands, and snapshots |
| `groups` | the members, views and ordered messages of a process group |
| `locks` | locks, semaphores and fencing |
| `keys` | the interface to the store, leases, mirrors and optimistic transactions |
| `codec` | encodes a program's values as JSON, and compares the schemas of two releases |
"""
