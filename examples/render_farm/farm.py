"""The shared state of a render farm. These are ordinary classes, which need no store."""

import zlib
from collections.abc import MutableMapping
from dataclasses import dataclass, field

import quorate

LANES = 16
QUOTA = 20  # unfinished tasks for each user


class QuotaUsedUp(Exception):
    """A user has too many unfinished tasks."""


@dataclass
class Task:
    """A scene to render."""

    id: str
    user: str
    scene: str
    agent: str = ""
    image: str = ""


@dataclass
class Board:
    """The tasks, in lanes. The tasks of one lane are rendered in order."""

    tasks: MutableMapping[str, Task] = field(default_factory=dict)
    submitted: MutableMapping[int, int] = field(default_factory=dict)  # by lane
    finished: MutableMapping[int, int] = field(default_factory=dict)  # by lane
    unfinished: MutableMapping[str, int] = field(default_factory=dict)  # by user

    @quorate.command
    def submit(self, user: str, scene: str) -> str:
        """Add a task to the end of its user's lane, and return its id."""
        if self.unfinished.get(user, 0) >= QUOTA:
            raise QuotaUsedUp(f"{user} already has {QUOTA} unfinished tasks")
        lane = zlib.crc32(user.encode()) % LANES
        task = Task(f"{lane}-{self.submitted.get(lane, 0)}", user, scene)
        self.tasks[task.id] = task
        self.submitted[lane] = self.submitted.get(lane, 0) + 1
        self.unfinished[user] = self.unfinished.get(user, 0) + 1
        return task.id

    @quorate.command
    def claim(self, lane: int, agent: str) -> Task:
        """Give the first unfinished task of a lane to an agent, even if another has had it."""
        task = self._first(lane)
        task.agent = agent
        return task

    @quorate.command
    def finish(self, lane: int, image: str) -> None:
        """Store the result of the first unfinished task of a lane."""
        task = self._first(lane)
        task.image = image
        self.finished[lane] = self.finished.get(lane, 0) + 1
        self.unfinished[task.user] -= 1

    def busy_lanes(self, shard: int, shards: int) -> list[int]:
        """List the lanes of a shard that have an unfinished task."""
        lanes = range(shard, LANES, shards)
        return [lane for lane in lanes if self.finished.get(lane, 0) < self.submitted.get(lane, 0)]

    def _first(self, lane: int) -> Task:
        return self.tasks[f"{lane}-{self.finished.get(lane, 0)}"]


@dataclass
class Flags:
    """The feature flags of all agents."""

    denoise: bool = False

    @quorate.command
    def set_denoise(self, is_on: bool) -> None:
        """Turn denoising on or off."""
        self.denoise = is_on
