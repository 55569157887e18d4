"""Replicated objects: state-machine replication of a class that the user has written.

The store puts calls into one order, and a watch delivers that order to every process. Each process
applies the calls to its own copy. No code of the user runs in a replica. Read `log` first.

| module | duty |
| --- | --- |
| `log` | the keys and records of an object, and the transactions that change them |
| `commands` | the decorator, and the time and random numbers of a command |
| `definition`, `fingerprint` | the fields and commands of a class, and their versions |
| `machine` | one instance of the class, to which entries are applied; it does no I/O |
| `follower` | applies the log to the machine, and compares digests |
| `appender` | batches calls into entries, and retries them |
| `snapshotter` | writes snapshots, and deletes the entries that they cover |
| `tentative`, `journal`, `outcomes` | Bayou: calls that are made offline, and committed later |
| `local_copy` | all of the above, for one process |
| `control` | what operators do, without the class |

Invariants:

- A call returns only after its own process has applied it from the log, so it is durable.
- A call is in the log at most once, however often it is retried.
- The latest snapshot and the entries after it are always complete in the store.
- A call is applied only by the code for which it was made, or by code that says it `replaces` that.
- A copy that cannot apply an entry, or whose digest differs from a snapshot's, serves nothing.

Source: Schneider, "Implementing Fault-Tolerant Services Using the State Machine Approach", 1990;
Balakrishnan et al., "Tango: Distributed Data Structures over a Shared Log", 2013.
"""
