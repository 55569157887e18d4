"""Replicated state machines: every process applies the same commands in the same order.

The store orders the commands, and a watch delivers that order to every process. Each process
applies the commands to its own copy of the machine. The user's code never runs in a replica.
Replicated objects (`recipes.objects`) are one particular machine on this layer.
Read `log` first.

Objects and the machines of users share one set of names, the prefix `quorate/objects/`, and the
commands of `quorate objects`. So messages, and the modules that serve operators, call every stored
machine an *object*.

| module | duty |
| --- | --- |
| `log` | the keys and records of a machine, and the transactions that change them |
| `interface`, `machine` | what a user implements, and what the follower needs |
| `follower` | applies the log to the machine, and compares digests |
| `waiters` | the tasks that wait for the follower, and the clock of their deadlines |
| `head_reader` | lets concurrent reads share their request for the head of the log |
| `submissions` | what the log has shown about the entries that this process is appending |
| `pacer` | decides whether the entries of other processes arrive at once, or in batches |
| `lag` | notices a copy that cannot keep up with the log |
| `appender` | appends a batch of commands as one entry, and retries it |
| `snapshotter` | stores snapshots, and deletes the entries that they cover |
| `local_copy` | combines the modules above into the copy of one process |
| `machine_copy` | the copy of a user's machine, which batches concurrent commands |
| `deletion` | deletes a machine if a condition on its latest state holds |
| `listing`, `inspection` | finds the names of objects; measures and verifies their stored keys |
| `handle` | opens a copy on first use, and again after a fork or a deletion |

Invariants:

- A command returns only after its own process has applied it from the log, so it is durable.
- A command is in the log at most once, however often it is retried.
- The latest snapshot and the entries after it are always complete in the store.
- A copy that cannot apply a command, or whose digest differs from a snapshot's, stops. It then
  serves nothing, and never stores a snapshot.

Source: Schneider, "Implementing Fault-Tolerant Services Using the State Machine Approach", 1990;
Balakrishnan et al., "Tango: Distributed Data Structures over a Shared Log", 2013.
"""
