"""Which of many similar cases every change must pass. `make nightly` runs all of them."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Any

import pytest

from quorate.kernel import Kind
from quorate.workbench.mutants import Mutant


def one_of_each(mutants: Iterable[Mutant]) -> list[Any]:
    """Mutants as parameters. One of each protocol runs for every change, the others in
    `make nightly`. The one is the first that breaks safety, if any does: it is found soonest."""
    mutants = list(mutants)
    first: dict[str, Mutant] = {}
    for mutant in sorted(mutants, key=lambda each: kind_broken(each) is not Kind.ALWAYS):
        first.setdefault(mutant.protocol, mutant)
    return gated(mutants, lambda mutant: mutant is first[mutant.protocol])


def gated(mutants: Iterable[Mutant], gates: Callable[[Mutant], bool]) -> list[Any]:
    """Mutants as parameters. Those that do not gate a change run only in `make nightly`."""
    return [
        pytest.param(
            mutant,
            id=f"{mutant.protocol}-{mutant.name}",
            marks=[] if gates(mutant) else [pytest.mark.nightly],
        )
        for mutant in mutants
    ]


def kind_broken(mutant: Mutant) -> Kind | None:
    """The kind of the property that a mutant breaks, or None if its world has no such property."""
    kinds = {prop.name: prop.kind for prop in mutant.world().properties}
    return kinds.get(mutant.breaks)
