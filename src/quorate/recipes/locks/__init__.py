"""Locks and semaphores. Read `lock_queue` first.

| module | duty |
| --- | --- |
| `lock_queue` | joins, holds and leaves the FIFO queue of leased keys behind every lock |
| `lock_spec` | the validated arguments of a lock |
| `queue_entries` | what a key in a queue says, and which keys hold the lock |
| `queue_waiter` | follows the keys ahead of a contender |
| `queue_inspection` | reads queues without joining them, and evicts holders |
| `self_deadlock` | rejects a wait for the caller's own acquisitions |
| `queue_limits` | what the readers of one client know about the limits in a queue |
| `ancestors` | lets a process find the key of a reader that has started it |
| `shared_keys` | lets a nested reader use the key of the holder around it |
| `lock_ownership` | which thread or task owns which acquisition |
| `lock_state` | reads and follows the holder and its published value |
| `lock_base`, `async_lock` | the lock objects that programs use |
| `fencing` | lets a resource reject a former holder of a lock |

Invariants:

- **A lock has at most `permits` holders in the store:** those with the oldest keys in its queue.
- **Fencing tokens increase from holder to holder,** because a token is derived from the revision
  that created the holder's key. A paused process can still act after its lease has expired, so
  only a resource that checks the token (`recipes/locks/fencing`) is fully protected.
"""
