"""The public clients, `AsyncClient` and `Client`.

Read `async_client` first.

- `async_*` is the asyncio API. It checks arguments, builds commands with `operations`, and leaves
  everything else to `recipes`.
- `deletions` keeps Quorate's own keys out of the ranges that a program deletes.
- `housekeeping` schedules the reclamation of space, and finishes open copies when a client closes.
- `blocking` wraps that API for programs without an event loop.

Invariants:

- A call has one of three outcomes: it took effect; it did not and never will (`RequestFailed`); or
  it may have (`OutcomeUnknown`). No layer may turn the third into the second, because the caller
  would retry, and the write would be applied twice.
- Each feature is implemented once, in asyncio. The blocking API adds only waiting.
- A forked child never uses or releases its parent's connections, locks or leases; see `_util.fork`.
- Only `store.transports` depends on the kind of store.
"""
