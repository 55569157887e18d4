"""The transactional outbox, and the inbox on the receiving side.

Read `outbox` first, and then `relay`.

A program cannot atomically commit a transaction and also send a message: it may crash between the
two. So it inserts the message into a table as part of the transaction, and a relay delivers it.

- `outbox` is the public API for senders and operators, and `inbox` the one for receivers.
- `relay` is the singleton job that reserves messages and records the results, on its own
  `relay_connection`. Its `worker_pool` calls the handler, and `isolation` decides which messages
  must be delivered alone after a crash. `backlog` counts the messages for its status.
- `table` has the statements on the messages that are due, and `scheduled` those on the messages
  that wait for their `timing`. `message` has their types, and `schema` creates the tables.
  `batches` changes many rows at once, and `catalog` finds the outboxes of a database.

Invariants:

1. A message exists if and only if its transaction committed, because that transaction inserts its
   row.
2. The relay deletes a row only after the handler has returned. A crash in between therefore
   delivers the message again, and never loses it. `record_once` lets receivers skip duplicates.
3. The messages of a key are numbered in commit order, because senders lock the key. A message is
   delivered only after all earlier ones of its key have been delivered or discarded.
4. All writes of the relay are fenced, so a former relay cannot change its successor's rows.
5. A scheduled message enters the message table only when it is due by the database's clock, in the
   transaction that deletes its schedule or advances it to the next time.
6. A message is marked as reserved before it is delivered, so a relay's successor knows which
   messages may have crashed the previous relay.
"""
