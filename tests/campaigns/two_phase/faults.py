"""The faults that strike transfers."""

import enum


class Fault(enum.StrEnum):
    """A kind of fault. A seed draws by position, so their order matters."""

    KILL = "coordinator killed"
    PAUSE = "coordinator paused"
    CUT_ALL = "all connections to a server cut"
    LOSE_REQUEST = "request lost"
    LOSE_ANSWER = "answer lost"
    DELAY_REQUEST = "request delivered after its connection ended"
    STORE_OUTAGE = "all replicas of the store killed"
    KILL_LEADER = "store's leader killed"
    KILL_POSTGRES = "PostgreSQL killed"
    KILL_XA = "MySQL or MariaDB killed"
    KILL_WITH_LEADER = "coordinator and store's leader killed"


AT_RANDOM = tuple(fault for fault in Fault if fault is not Fault.KILL_WITH_LEADER)
AT_A_STEP = (
    Fault.KILL,
    Fault.PAUSE,
    Fault.KILL_POSTGRES,
    Fault.KILL_XA,
    Fault.KILL_LEADER,
    Fault.KILL_WITH_LEADER,
)
OF_THE_STORE = (Fault.STORE_OUTAGE, Fault.KILL_LEADER, Fault.KILL_WITH_LEADER)
