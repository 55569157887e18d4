"""Random sequences of calls of etcd's API, on so few keys, leases and watches that they collide.

They avoid only the differences that docs/reference/etcd-api.md lists.
"""

import random
from dataclasses import dataclass
from typing import Any

from quorate.store.etcd.schema import (
    CompareResult,
    CompareTarget,
    FilterType,
    Method,
    SortOrder,
    SortTarget,
)

STEPS = 24
NO_END = b"\0"
KEYS = b"\0", b"a", b"a\0", b"a/1", b"a/2", b"b", b"z", b"\xff"
"""The last two come after the keys of our locks, which a delete has to spare."""
ENDS = b"a", b"a0", b"b", b"c", b"z", b"\xff\xff"
VALUES = b"", b"1", b"2", b"10", b"\xff"
CHOSEN_LEASES = 1, 2, -3
UNKNOWN_LEASE = 99
WATCH_IDS = 0, 1, 2, 7
LONG_TTLS_S = 3_600, 86_400, 10**8
INT64_MAX = 2**63 - 1

Fields = dict[str, Any]


@dataclass(frozen=True)
class Now:
    """The revision of the store when the call is made, plus an offset."""

    offset: int

    def __repr__(self) -> str:
        return f"now{self.offset:+}"


@dataclass(frozen=True)
class Granted:
    """The first, second, ... lease of the sequence whose id the server has chosen."""

    index: int

    def __repr__(self) -> str:
        return f"granted[{self.index}]"


@dataclass(frozen=True)
class Step:
    """A call, or a request on the stream of watches."""

    method: Method
    fields: Fields

    def __str__(self) -> str:
        fields = ", ".join(f"{name}={value!r}" for name, value in self.fields.items())
        return f"{self.method.name.lower()}({fields})"


def sequence(seed: int, *, is_old: bool) -> list[Step]:
    """The steps of a seed. With `is_old`, they avoid what has changed since etcd 3.4."""
    return _Generator(seed, is_old).steps()


class _Generator:
    def __init__(self, seed: int, is_old: bool) -> None:
        self._random = random.Random(seed)
        self._is_old = is_old
        self._keys = self._random.sample(KEYS, self._random.randint(2, len(KEYS)))
        self._leases: list[int | Granted] = []
        # A transaction uses only one of these: etcd 3.7.5 does not answer some that use both.
        self._may_ignore = True
        self._may_delete_all = True

    def steps(self) -> list[Step]:
        kinds = [
            (20, Method.PUT, self._put),
            (16, Method.RANGE, self._range),
            (6, Method.DELETE_RANGE, self._delete),
            (24, Method.TXN, self._outer_txn),
            (3, Method.COMPACT, self._compact),
            (4, Method.LEASE_GRANT, self._grant),
            (3, Method.LEASE_REVOKE, lambda: {"ID": self._lease()}),
            (2, Method.LEASE_KEEP_ALIVE, lambda: {"ID": self._lease()}),
            (3, Method.LEASE_TIME_TO_LIVE, lambda: {"ID": self._lease(), "keys": self._flag(0.8)}),
            (1, Method.LEASE_LEASES, dict),
            (12, Method.WATCH, self._watch),
        ]
        # Each sequence has a mix of its own, so that some are mostly about leases or watches.
        weights = [weight * self._pick(0.3, 1, 1, 3) for weight, _, _ in kinds]
        steps = [Step(Method.LEASE_GRANT, self._grant()) for _ in range(self._pick(0, 1, 2))]
        steps += [Step(Method.WATCH, self._create(0.1)) for _ in range(self._pick(0, 1, 2))]
        for _, method, fields in self._random.choices(kinds, weights, k=STEPS - len(steps)):
            self._may_ignore = True
            self._may_delete_all = True
            steps.append(Step(method, fields()))
        return steps

    def _pick(self, *options: Any) -> Any:
        return self._random.choice(options)

    def _flag(self, probability: float) -> bool:
        return self._random.random() < probability

    def _some(self, probability: float, **fields: Any) -> Fields:
        return {name: value for name, value in fields.items() if self._flag(probability)}

    def _key(self) -> bytes:
        return b"" if self._flag(0.01) else self._pick(*self._keys)

    def _span(self, ranges: float) -> Fields:
        if not self._flag(ranges):
            return {"key": self._key()}
        if self._flag(0.3):
            return {"key": b"\0", "range_end": NO_END}
        return {"key": self._key(), "range_end": self._pick(NO_END, NO_END, *ENDS)}

    def _revision(self) -> int | Now:
        if self._flag(0.08):
            return self._pick(0, 1, INT64_MAX)
        return Now(self._pick(-6, -4, -3, -2, -2, -1, -1, 0, 0, 1, 2))

    def _lease(self) -> int | Granted:
        if self._leases and self._flag(0.85):
            return self._pick(*self._leases)
        return self._pick(0, UNKNOWN_LEASE, *CHOSEN_LEASES)

    def _grant(self) -> Fields:
        if self._flag(0.1):
            return {"TTL": self._pick(-1, 0, 1, 9 * 10**9 + 1, INT64_MAX)}
        ttl_s = self._pick(*LONG_TTLS_S)
        if self._flag(0.5):
            self._leases.append(Granted(sum(isinstance(it, Granted) for it in self._leases)))
            return {"TTL": ttl_s}
        self._leases.append(self._pick(*CHOSEN_LEASES))
        return {"TTL": ttl_s, "ID": self._leases[-1]}

    def _put(self) -> Fields:
        put = {"key": self._key(), **self._some(0.5, prev_kv=True)}
        if self._may_ignore:
            put |= self._some(0.1, ignore_value=True, ignore_lease=True)
        if "ignore_value" not in put or self._flag(0.1):
            put["value"] = self._pick(*VALUES)
        if self._flag(0.4 if self._leases and "ignore_lease" not in put else 0.05):
            put["lease"] = self._lease()
        return put

    def _range(self, *, is_nested: bool = False) -> Fields:
        read = self._span(0.8)
        read |= self._some(0.3, revision=self._revision(), limit=self._pick(1, 1, 2, 3))
        read |= self._some(
            0.4, sort_order=self._enum(SortOrder), sort_target=self._enum(SortTarget)
        )
        read |= self._some(0.12, serializable=True, keys_only=True, count_only=True)
        for name in ("min_mod", "max_mod", "min_create", "max_create"):
            if self._flag(0.08):
                read[f"{name}_revision"] = -1 if self._flag(0.05) else self._revision()
        read |= self._some(0.02, limit=self._pick(-1, INT64_MAX - 1))
        if not is_nested:
            read |= self._some(0.02, revision=-1)
        if not self._is_old:
            read |= self._some(0.005, sort_order=3, sort_target=-1, limit=INT64_MAX)
        elif "keys_only" in read:  # otherwise newer versions leave out the leases, too
            read["sort_target"] = int(SortTarget.VALUE)
        return read

    def _enum(self, kind: Any) -> int:
        return int(self._pick(*kind))

    def _delete(self) -> Fields:
        delete = self._span(0.4) | self._some(0.5, prev_kv=True)
        if delete.get("range_end") == NO_END and not self._may_delete_all:
            delete["range_end"] = ENDS[-1]
        return delete

    def _outer_txn(self) -> Fields:
        if self._flag(0.01):  # around the limit, towards which nested transactions count
            reads = [{"request_range": {"key": b"a"}}] * self._pick(126, 127, 128)
            return {"failure": [*reads, {"request_txn": {"success": reads[:1]}}]}
        self._may_ignore = self._flag(0.5)
        self._may_delete_all = not self._may_ignore
        return self._txn(depth=1)

    def _txn(self, depth: int) -> Fields:
        txn = {
            "compare": [self._compare() for _ in range(self._pick(0, 1, 1, 1, 2))],
            "success": [self._operation(depth) for _ in range(self._pick(0, 1, 2, 2, 3))],
            "failure": [self._operation(depth) for _ in range(self._pick(0, 1, 1, 2))],
        }
        return {name: part for name, part in txn.items() if part}

    def _compare(self) -> Fields:
        operands = {
            CompareTarget.VERSION: {"version": self._pick(-1, 0, 1, 1, 2, 3)},
            CompareTarget.CREATE: {"create_revision": self._pick(0, self._revision())},
            CompareTarget.MOD: {"mod_revision": self._revision()},
            CompareTarget.VALUE: {"value": self._pick(*VALUES)},
            CompareTarget.LEASE: {"lease": self._pick(0, self._lease())},
        }
        target = self._enum(CompareTarget)
        operand = operands[self._pick(*CompareTarget) if self._flag(0.05) else target]
        result = self._enum(CompareResult)
        if isinstance(operand.get("lease"), Granted):  # such ids have no agreed order
            result = int(self._pick(CompareResult.EQUAL, CompareResult.NOT_EQUAL))
        return {**self._span(0.25), "target": target, "result": result, **operand}

    def _operation(self, depth: int) -> Fields:
        if self._flag(0.005):
            return {}
        if depth < 3 and self._flag(0.15):
            return {"request_txn": self._txn(depth + 1)}
        if self._flag(0.4):
            return {"request_put": self._put()}
        if self._flag(0.35):
            return {"request_delete_range": self._delete()}
        return {"request_range": self._range(is_nested=True)}

    def _compact(self) -> Fields:
        revision = -1 if self._flag(0.05) else self._revision()
        return {"revision": revision, **self._some(0.2, physical=True)}

    def _watch(self) -> Fields:
        if self._flag(0.15):
            return {"cancel_request": {"watch_id": self._pick(*WATCH_IDS)}}
        if self._flag(0.2) and not self._is_old:
            return {"progress_request": {}}
        if self._flag(0.02):
            return {}
        return self._create(0.6)

    def _create(self, with_start: float) -> Fields:
        create = self._span(0.8) | self._some(0.6, prev_kv=True)
        create |= self._some(with_start, start_revision=self._revision())
        create |= self._some(0.2, fragment=True, progress_notify=True)
        filters = [self._enum(FilterType) for _ in range(self._pick(1, 1, 1, 2))]
        create |= self._some(0.3, filters=filters, watch_id=self._pick(*WATCH_IDS))
        if not self._is_old:
            create |= self._some(0.02, start_revision=-1)
        return {"create_request": create}
