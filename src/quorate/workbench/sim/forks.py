"""Cheap copies of the state of a run. Actors and messages are immutable, so copies share them."""

_CONTAINERS = frozenset({dict, list, set})


def shallow_fork[T](original: T) -> T:
    """Copy an object, and those of its attributes that are dicts, lists or sets.

    The caller must copy whatever else can change, such as a list within a dict.
    """
    fork = object.__new__(type(original))
    fork.__dict__ = {
        name: value.copy() if type(value) in _CONTAINERS else value
        for name, value in vars(original).items()
    }
    return fork
