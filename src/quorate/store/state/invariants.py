"""How the store's invariants are checked.

A replica whose store is inconsistent must stop. If it went on, it would serve wrong results, and
pass them on to other replicas in its snapshots. There are two kinds of checks:

- Checks that take constant time are always made, at the place where the invariant could break. They
  are written as `if ...: raise violation(...)`, so that they add no function call to a write.
- `StateMachine.check_invariants` recomputes every counter and index, which takes time in proportion
  to the size of the store. Simulations run it through `replication/invariant_checker.py`.
"""

from quorate.errors import ProtocolBug


def violation(invariant: str) -> ProtocolBug:
    """Return the error that stops a replica. `invariant` says what should have been true."""
    return ProtocolBug(f"invariant violated: {invariant}")


def require(condition: bool, invariant: str) -> None:
    """Raise ProtocolBug unless the condition holds. Unlike `assert`, this runs under `-O`, too."""
    if not condition:
        raise violation(invariant)
