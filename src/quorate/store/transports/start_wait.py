"""The reasons for which a call may outlast its timeout; see `native.server_start`."""

import enum


class StartWait(enum.Enum):
    """What a call waits for beyond its timeout."""

    NOTHING = enum.auto()
    SERVER = enum.auto()
    SERVER_AND_BOOTSTRAP = enum.auto()
