"""The events in the stream of a process group."""

from typing import Any

import msgspec

from quorate.store.api.errors import ServiceError


class GroupMember(msgspec.Struct, frozen=True):
    """A member of a group. A process that rejoins is a new member. This API is provisional.

    Attributes:
        id: The id of the view in which the member joined.
        info: What the member has passed to `join_group`.
    """

    id: int
    info: Any

    def __hash__(self) -> int:
        return hash(self.id)  # `info` may be a dict


class GroupView(msgspec.Struct, frozen=True):
    """An event that lists a group's members until the next view. This API is provisional.

    Attributes:
        members: All members, oldest first.
        joined: The members that the previous view lacked.
        left: The members that have left, failed or been excluded. No message from these members is
            delivered after this view.
        id: The id of the view, which is a revision of the store. It is the same at all members, and
            grows from view to view.
    """

    members: tuple[GroupMember, ...]
    joined: tuple[GroupMember, ...]
    left: tuple[GroupMember, ...]
    id: int


class GroupMessage[M = Any](msgspec.Struct, frozen=True):
    """A message to a group. This API is provisional.

    Attributes:
        sender: The member that sent the message. It belongs to the current view, and may be the
            receiving process itself.
        body: A copy of what the sender has passed to `send`.
    """

    sender: GroupMember
    body: M


class Excluded(msgspec.Struct, frozen=True):
    """This process has lost its membership of a group, and misses events. This API is provisional.

    The process rejoins once it has read this event. The next event is its first view as a new
    member.

    Attributes:
        cause: The error that ended the membership. For example, this is `LeaseExpired` after a
            pause or a partition, `Overloaded` if the program read too slowly, or `Compacted` or
            `WrongStore` if the store no longer has the events.
    """

    cause: ServiceError
