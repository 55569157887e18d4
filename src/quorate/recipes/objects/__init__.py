"""Replicated objects: instances of a user's class, stored as plain data in a replicated log.

A command runs only in its caller's process, on a temporary instance of the class. The log records
what the command has read and changed. Every copy then commits those changes, unless another
transaction has changed the data that the command read. In that case, the caller runs the command
again. No process runs another's code, so processes can have different releases of the class.

Every replicated object is the same built-in state machine, which runs on `recipes.state_machines`.
Read `commit.document` first. docs/explanation/one-call.md follows a call through these packages,
none of which imports one that is listed above it.

| module | duty |
| --- | --- |
| `change_feed`, `object_change` | buffer committed changes for one reader, and describe them |
| `object_copy` | combines the packages below into the copy of one process |
| `creation` | creates an object with a given state |
| `single_transaction` | commits one transaction on an object that is not open |
| `offline` | calls that are made while the store is unreachable, and committed later |
| `maintenance` | inspects and deletes objects, and reclaims their space |
| `calls` | runs the user's commands, read functions and migrations |
| `fields` | loads fields as Python values, and finds what a method has changed |
| `commit` | the stored data, and the transactions that change it |
| `schema` | what a class declares, and the types that are stored with its data |

Invariants:

- A call has its whole effect once, or no effect. Calls are strictly serializable.
- A transaction commits only if everything that its calls have read is unchanged.
- A command runs again only if its previous transaction is known to have been rejected.
- A process never deletes stored data merely because its class lacks a field for that data.

Source: Pedone, Guerraoui and Schiper, "The Database State Machine Approach", 2003.

See docs/design/objects-and-jobs.md#the-log-holds-effects-and-not-calls.
"""
