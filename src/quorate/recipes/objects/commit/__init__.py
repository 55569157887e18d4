"""The stored data of an object, and the transactions that change it.

This package handles only plain data, and knows nothing about the user's class.
Read `document` first, and then `committer`.

| module | duty |
| --- | --- |
| `transactions`, `deltas` | the records in the log |
| `document` | the state machine: plain data, the check for conflicts, and the queue of writers |
| `workspace` | the reads and uncommitted changes of a batch of calls |
| `committer`, `turns` | batches calls into transactions, and retries them after a conflict |
| `quota` | rejects a change that is larger than the whole quota |
"""
