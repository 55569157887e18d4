"""Fencing: how a database, file or HTTP server rejects a former holder of a lock.

Read `tokens` first.

Process A holds a lock, and is paused for 30 s just before a write. Its lease expires, and B
acquires the lock and writes. A then resumes, and overwrites B's data. No lock service can prevent
this, because A was paused after its last check of the lock. Only the resource can.

Each acquisition of a lock has a *fencing token*, which is greater than all earlier ones. Every
fence maintains the same invariant: it stores the newest token that it has seen for a lock, rejects
any access with an older one, and keeps other holders out from that check until the access ends.

The holders of a shared lock must not reject each other, so a fence stores the newest token of a
reader separately. A reader is checked only against the writers' token, and a writer against both.

Tokens of different stores cannot be compared. Suppose that somebody starts a worker without
$QUORATE, so that it creates a folder but uses the production database. A newer store has higher
tokens. If the fence recorded one, it would reject every production holder from then on. So a fence
also stores the *lineage* of the first store that uses it (see `store.api.store_ids`), and rejects
any other lineage before it looks at the token.

- `tokens` has the code that all fences share, and the HTTP header that carries a token.
- `waits` reports a holder that cannot pass a fence.
- `files` is the fence for files, and `middleware` the one for HTTP servers.
- The fence for SQL databases is `sql.fence`.

Source: Burrows, The Chubby Lock Service, OSDI 2006, section 2.4 (sequencers).
"""
