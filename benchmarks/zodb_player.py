"""The record of the scoreboard in ZODB, which must be able to import the class by its name."""

from persistent import Persistent


class PersistentPlayer(Persistent):
    """A record that ZODB loads and stores on its own."""

    def __init__(self, name: str, points: int) -> None:
        self.name = name
        self.points = points
