"""Replicated objects: instances of a user's class, stored as plain data in a replicated log.

A command runs only in its caller's process, on a temporary instance of the class. The log records
what the command has read and changed. Every copy then commits those changes, unless another
transaction has changed the data that the command read. In that case, the caller runs the command
again. No process runs another process's code, so processes can have different releases of the class
(ADR 91).

Every replicated object is the same built-in state machine, which runs on `recipes.state_machines`.
Read `document` first.

| module | duty |
| --- | --- |
| `transactions`, `deltas` | the records in the log |
| `document` | the state machine: plain data, the check for conflicts, and the queue of writers |
| `workspace` | the reads and uncommitted changes of a batch of calls |
| `commands`, `definition` | the decorator, and the fields and commands of a class |
| `instance` | a temporary instance of the class, and the changes made to it |
| `loaded_fields`, `mapping_field` | how each kind of field is loaded and saved |
| `lazy_mapping`, `read_view` | the values of a `MutableMapping`, and of a large `dict` in a read |
| `decoded_items`, `item_cache`, `alignment` | the items that are kept between uses (ADR 96) |
| `field_usage` | finds the fields that a read does not need |
| `thread_reads` | local reads in the program's own threads |
| `runner` | runs the user's commands and read functions |
| `tracebacks` | shortens the tracebacks of the user's exceptions |
| `stored_schema`, `schema_resolver` | the stored schema, and its comparison with the class |
| `migrations` | runs the user's migrations |
| `committer`, `turns` | batches calls into transactions, and retries them after a conflict |
| `idempotency` | remembers results by their idempotency keys |
| `reclamation` | removes expired keys and dead writers, and compacts objects when space is low |
| `sweep_lease` | lets one process at a time reclaim space in the background |
| `change_feed` | buffers committed changes for one reader |
| `tentative`, `journal`, `outcomes` | Bayou: calls that are made offline, and committed later |
| `saved_arguments`, `type_checksums` | keep the meaning of stored arguments and results |
| `object_copy` | combines the modules above into the copy of one process |
| `examination` | limits what one object can cost the tools of an operator |
| `control` | inspects and deletes objects for operators, without the user's class |

Invariants:

- A call has its whole effect once, or no effect. Calls are strictly serializable.
- A transaction commits only if everything that its calls have read is unchanged.
- A command runs again only if its previous transaction is known to have been rejected.
- A process never deletes stored data merely because its class lacks a field for that data.

Source: Pedone, Guerraoui and Schiper, "The Database State Machine Approach", 2003.
"""
