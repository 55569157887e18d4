"""The definition of a lab, and the solutions that students write for it."""

import functools
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

import msgspec

from quorate._util.introspection import signature_of
from quorate.errors import UsageError
from quorate.kernel import Actor, NodeId, World, WorldMaker
from quorate.protocols import load_module, unknown
from quorate.workbench.labs.stages import Stage


class Roles:
    """The roles of a solution, from which a lab builds its worlds.

    Created by `Lab.solution`.
    """

    def __init__(self, factories: Mapping[str, Callable[..., Actor]]) -> None:
        self._factories = factories

    def create(self, role: str, me: NodeId, **configuration: Any) -> Actor:
        """Create one of the student's actors.

        Args:
            role: One of `Lab.roles`.
            me: The name of the actor.
            **configuration: The other fields that the handout promises to set.

        Returns:
            The actor in its initial state.

        Raises:
            UsageError: If the student's class does not take exactly these fields, or is not an
                actor.
        """
        try:
            actor = self._factories[role](me=me, **configuration)
        except TypeError as error:
            fields = ", ".join(("me", *configuration))
            raise UsageError(
                f"the {role} must take the fields {fields}, and its other fields need defaults: "
                f"{error}"
            ) from error
        if not isinstance(actor, Actor):
            raise UsageError(f"the {role} must be an Actor, got {type(actor).__name__}")
        return actor


class Lab(msgspec.Struct, frozen=True, kw_only=True):
    """An assignment: what students are told, what they start from, and how it is graded.

    Attributes:
        name: The name of the folder that `quorate lab start` creates.
        title: The heading of the handout.
        handout: The task, the interface, the fault model and the properties, in Markdown. The
            stages, the commands and the actor API are appended to it.
        skeleton: The Python source that students start from. It ends with
            `WORLDS = LAB.solution(…)`.
        roles: The names of the roles that students implement.
        worlds: Functions that build a `World`, by name. Each takes `Roles`, and then settings with
            defaults. One must be called "main". To simplify a failing run, the shrinker lowers
            settings of type `int`, so the task must stay solvable with any lower positive value.
        stages: The stages, in the order in which they are graded.
        chapter: The chapter of the lecture that the lab belongs to.
        protocol: The protocol of the catalogue that solves the task.

    Raises:
        UsageError: If there is no world "main" or no stage, if two stages share a name, or if a
            stage names an unknown world.
    """

    name: str
    title: str
    handout: str
    skeleton: str
    roles: tuple[str, ...]
    worlds: Mapping[str, Callable[..., World]]
    stages: tuple[Stage, ...]
    chapter: str = ""
    protocol: str = ""

    def __post_init__(self) -> None:
        names = [stage.name for stage in self.stages]
        if not names or len(set(names)) < len(names):
            raise UsageError(f"lab {self.name} must have stages with distinct names, got {names}")
        for world in ("main", *(case.world for stage in self.stages for case in stage.cases)):
            if world not in self.worlds:
                raise unknown("world", world, self.worlds)

    def solution(self, **roles: Callable[..., Actor]) -> Mapping[str, WorldMaker]:
        """Put a student's actors into the worlds of this lab.

        A file that assigns the result to `WORLDS` can be graded, and also works with
        `quorate check`, `simulate`, `play` and `replay`.

        Args:
            **roles: For each name in `Lab.roles`, a subclass of `Actor`, or a function that returns
                an actor.

        Returns:
            The functions that build the worlds, by name.

        Raises:
            UsageError: If a role is missing or unknown.
        """
        if set(roles) != set(self.roles):
            raise UsageError(
                f"LAB.solution() requires the roles {', '.join(self.roles)}, got "
                f"{', '.join(roles) or 'none'}"
            )
        return _Solution(self, Roles(roles))


class _Solution(dict[str, WorldMaker]):
    """The worlds of a lab with a student's actors in them, and the lab itself."""

    def __init__(self, lab: Lab, roles: Roles) -> None:
        super().__init__({name: _bound(build, roles) for name, build in lab.worlds.items()})
        self.lab = lab


def _bound(build: Callable[..., World], roles: Roles) -> WorldMaker:
    """Return a function that calls `build` with `roles`, and takes only the world's settings."""

    @functools.wraps(build)
    def world(**settings: Any) -> World:
        return build(roles, **settings)

    signature = signature_of(functools.partial(build, roles))
    world.__signature__ = signature  # type: ignore[attr-defined]
    return world


def lab_of(file: str) -> Lab:
    """Import a solution, and return the lab that it solves. Raises UsageError if it cannot."""
    worlds = getattr(load_module(Path(file).resolve()), "WORLDS", None)
    if not isinstance(worlds, _Solution):
        raise UsageError(f"{file} must end with WORLDS = LAB.solution(…), as the skeleton does")
    return worlds.lab
