"""The form of answers to reads that a PBFT cluster has not ordered.

Under load, replicas are at different revisions, and still agree on most of what a read returns. So
each takes its revision out of its answer, and the client puts in one that it can believe.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import msgspec
from msgspec.structs import replace

from quorate.service.api.messages import NO_REVISION, Query, Range, ReadResponse
from quorate.service.api.results import RangeResult


def shows_revision(query: Query) -> bool:
    """Whether the result of one of these reads names the revision at which it was read."""
    return Range in map(type, query.reads)


def without_revision(query: Query, answer: ReadResponse) -> ReadResponse:
    """An answer that is the same at all revisions at which the query finds the same."""
    return _at_revision(query, answer, NO_REVISION, lambda result: result)


def with_revision(query: Query, answer: ReadResponse, revision: int) -> ReadResponse:
    """The inverse of `without_revision`, for an answer that has been decoded."""
    return _at_revision(query, answer, revision, lambda it: msgspec.convert(it, RangeResult))


def _at_revision(
    query: Query, answer: ReadResponse, revision: int, typed: Callable[[Any], RangeResult]
) -> ReadResponse:
    results = answer.results
    if shows_revision(query):
        results = [
            replace(typed(result), revision=revision)
            if type(read) is Range and read.revision is None
            else result
            for read, result in zip(query.reads, results, strict=False)
        ]
    return replace(answer, revision=revision, results=results)
