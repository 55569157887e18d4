"""Consensus for Python programs: replicated objects, groups, locks and jobs.

Start with `Client` or `AsyncClient`. A client keeps its data in a store, which can be a folder, a
PostgreSQL database or a cluster. The environment variable `QUORATE` selects the store.

Names are imported on first use, so that a program loads only what it needs. The protocol workbench
is in `quorate.workbench`.
"""

from __future__ import annotations

from quorate._util.exports import lazy
from quorate._version import __version__ as __version__

TYPE_CHECKING = False
if TYPE_CHECKING:
    from quorate.errors import InvalidType as InvalidType
    from quorate.errors import InvalidValue as InvalidValue
    from quorate.errors import QuorateError as QuorateError
    from quorate.errors import StorageError as StorageError
    from quorate.errors import UsageError as UsageError
    from quorate.service.admin.local_cluster import LocalCluster as LocalCluster
    from quorate.service.api.errors import Code as Code
    from quorate.service.api.errors import Compacted as Compacted
    from quorate.service.api.errors import Diverged as Diverged
    from quorate.service.api.errors import Fenced as Fenced
    from quorate.service.api.errors import ForeignToken as ForeignToken
    from quorate.service.api.errors import IncompatibleVersion as IncompatibleVersion
    from quorate.service.api.errors import InvalidArgument as InvalidArgument
    from quorate.service.api.errors import LeaseExpired as LeaseExpired
    from quorate.service.api.errors import LockLost as LockLost
    from quorate.service.api.errors import ObjectDeleted as ObjectDeleted
    from quorate.service.api.errors import OutcomeUnknown as OutcomeUnknown
    from quorate.service.api.errors import Overloaded as Overloaded
    from quorate.service.api.errors import PermissionDenied as PermissionDenied
    from quorate.service.api.errors import QuotaExceeded as QuotaExceeded
    from quorate.service.api.errors import RequestFailed as RequestFailed
    from quorate.service.api.errors import ResultTruncated as ResultTruncated
    from quorate.service.api.errors import ServiceError as ServiceError
    from quorate.service.api.errors import StoreFull as StoreFull
    from quorate.service.api.errors import StoreRetired as StoreRetired
    from quorate.service.api.errors import TlsError as TlsError
    from quorate.service.api.errors import Unauthenticated as Unauthenticated
    from quorate.service.api.errors import Unavailable as Unavailable
    from quorate.service.api.errors import Unsupported as Unsupported
    from quorate.service.api.errors import WritesLost as WritesLost
    from quorate.service.api.errors import WrongStore as WrongStore
    from quorate.service.api.items import Change as Change
    from quorate.service.api.items import Item as Item
    from quorate.service.api.items import Items as Items
    from quorate.service.api.items import KeyEvent as KeyEvent
    from quorate.service.api.messages import Operation as Operation
    from quorate.service.api.results import RangeResult as RangeResult
    from quorate.service.api.results import StoreInfo as StoreInfo
    from quorate.service.api.results import WriteResult as WriteResult
    from quorate.service.api.schema_changes import schema_changes as schema_changes
    from quorate.service.api.users import Identity as Identity
    from quorate.service.api.users import LeaseInfo as LeaseInfo
    from quorate.service.api.users import Role as Role
    from quorate.service.api.users import Token as Token
    from quorate.service.api.users import Usage as Usage
    from quorate.service.api.users import User as User
    from quorate.service.api.values import Duration as Duration
    from quorate.service.client.async_client import AsyncClient as AsyncClient
    from quorate.service.client.async_group import AsyncGroup as AsyncGroup
    from quorate.service.client.async_jobs import AsyncJobs as AsyncJobs
    from quorate.service.client.async_lease import AsyncLease as AsyncLease
    from quorate.service.client.async_object_changes import AsyncObjectChanges as AsyncObjectChanges
    from quorate.service.client.async_replicated import AsyncReplicated as AsyncReplicated
    from quorate.service.client.async_state_machine import (
        AsyncReplicatedMachine as AsyncReplicatedMachine,
    )
    from quorate.service.client.async_users import AsyncUsers as AsyncUsers
    from quorate.service.client.async_users import NewToken as NewToken
    from quorate.service.client.blocking.client import Client as Client
    from quorate.service.client.blocking.group import Group as Group
    from quorate.service.client.blocking.jobs import Jobs as Jobs
    from quorate.service.client.blocking.lease import Lease as Lease
    from quorate.service.client.blocking.lock import Lock as Lock
    from quorate.service.client.blocking.lock_changes import LockChanges as LockChanges
    from quorate.service.client.blocking.object_changes import ObjectChanges as ObjectChanges
    from quorate.service.client.blocking.replicated import Replicated as Replicated
    from quorate.service.client.blocking.state_machine import ReplicatedMachine as ReplicatedMachine
    from quorate.service.client.blocking.transaction import Transaction as Transaction
    from quorate.service.client.blocking.users import Users as Users
    from quorate.service.client.blocking.watch import ChangeStream as ChangeStream
    from quorate.service.client.operations import Condition as Condition
    from quorate.service.client.operations import Key as Key
    from quorate.service.client.operations import KeyRange as KeyRange
    from quorate.service.client.operations import nested_txn as nested_txn
    from quorate.service.health.problems import Health as Health
    from quorate.service.health.problems import HealthProblem as HealthProblem
    from quorate.service.health.problems import HealthReason as HealthReason
    from quorate.service.recipes.fencing.files import fence_file as fence_file
    from quorate.service.recipes.fencing.middleware import FenceMiddleware as FenceMiddleware
    from quorate.service.recipes.fencing.tokens import Fenceable as Fenceable
    from quorate.service.recipes.fencing.tokens import fence_headers as fence_headers
    from quorate.service.recipes.jobs.context import JobRun as JobRun
    from quorate.service.recipes.jobs.context import SingletonRun as SingletonRun
    from quorate.service.recipes.jobs.status import JobKind as JobKind
    from quorate.service.recipes.jobs.status import JobStatus as JobStatus
    from quorate.service.recipes.jobs.status import RunOutcome as RunOutcome
    from quorate.service.recipes.jobs.status import RunRecord as RunRecord
    from quorate.service.recipes.locks.async_lock import AsyncLock as AsyncLock
    from quorate.service.recipes.locks.lock_queue import Holder as Holder
    from quorate.service.recipes.locks.lock_queue import QueueEntry as QueueEntry
    from quorate.service.recipes.locks.lock_state import AsyncLockChanges as AsyncLockChanges
    from quorate.service.recipes.locks.lock_state import LockState as LockState
    from quorate.service.recipes.mirror import Mirror as Mirror
    from quorate.service.recipes.multicast.events import Excluded as Excluded
    from quorate.service.recipes.multicast.events import GroupMember as GroupMember
    from quorate.service.recipes.multicast.events import GroupMessage as GroupMessage
    from quorate.service.recipes.multicast.events import GroupView as GroupView
    from quorate.service.recipes.replicated.commands import command as command
    from quorate.service.recipes.replicated.object_change import ObjectChange as ObjectChange
    from quorate.service.recipes.replicated.tentative_call import TentativeCall as TentativeCall
    from quorate.service.recipes.state_machine.interface import StateMachine as StateMachine
    from quorate.service.recipes.transaction import AsyncTransaction as AsyncTransaction
    from quorate.service.sql.fence import create_fence as create_fence
    from quorate.service.sql.fence import fence as fence
    from quorate.service.transports.watch import AsyncChangeStream as AsyncChangeStream

_EXPORTS = {
    "quorate.service.client.async_client": ("AsyncClient",),
    "quorate.service.client.async_replicated": ("AsyncReplicated",),
    "quorate.service.client.blocking.replicated": ("Replicated",),
    "quorate.service.recipes.replicated.commands": ("command",),
    "quorate.service.api.schema_changes": ("schema_changes",),
    "quorate.service.client.async_object_changes": ("AsyncObjectChanges",),
    "quorate.service.client.blocking.object_changes": ("ObjectChanges",),
    "quorate.service.recipes.replicated.object_change": ("ObjectChange",),
    "quorate.service.client.async_state_machine": ("AsyncReplicatedMachine",),
    "quorate.service.client.blocking.state_machine": ("ReplicatedMachine",),
    "quorate.service.recipes.state_machine.interface": ("StateMachine",),
    "quorate.service.recipes.replicated.tentative_call": ("TentativeCall",),
    "quorate.service.client.async_group": ("AsyncGroup",),
    "quorate.service.client.blocking.group": ("Group",),
    "quorate.service.recipes.multicast.events": (
        "Excluded",
        "GroupMember",
        "GroupMessage",
        "GroupView",
    ),
    "quorate.service.sql.fence": ("create_fence", "fence"),
    "quorate.service.recipes.fencing.files": ("fence_file",),
    "quorate.service.recipes.fencing.middleware": ("FenceMiddleware",),
    "quorate.service.recipes.fencing.tokens": ("Fenceable", "fence_headers"),
    "quorate.service.recipes.transaction": ("AsyncTransaction",),
    "quorate.service.health.problems": ("Health", "HealthProblem", "HealthReason"),
    "quorate.service.recipes.jobs.context": ("JobRun", "SingletonRun"),
    "quorate.service.recipes.jobs.status": (
        "JobKind",
        "JobStatus",
        "RunOutcome",
        "RunRecord",
    ),
    "quorate.service.recipes.locks.async_lock": ("AsyncLock",),
    "quorate.service.recipes.locks.lock_queue": ("Holder", "QueueEntry"),
    "quorate.service.recipes.locks.lock_state": ("AsyncLockChanges", "LockState"),
    "quorate.service.client.blocking.lock_changes": ("LockChanges",),
    "quorate.service.recipes.mirror": ("Mirror",),
    "quorate.service.transports.watch": ("AsyncChangeStream",),
    "quorate.service.client.blocking.client": ("Client",),
    "quorate.service.client.blocking.lock": ("Lock",),
    "quorate.service.client.async_jobs": ("AsyncJobs",),
    "quorate.service.client.blocking.jobs": ("Jobs",),
    "quorate.service.client.async_lease": ("AsyncLease",),
    "quorate.service.client.blocking.lease": ("Lease",),
    "quorate.service.client.blocking.transaction": ("Transaction",),
    "quorate.service.client.blocking.watch": ("ChangeStream",),
    "quorate.service.client.operations": ("Condition", "Key", "KeyRange", "nested_txn"),
    "quorate.service.api.messages": ("Operation",),
    "quorate.service.api.values": ("Duration",),
    "quorate.service.api.errors": (
        "Code",
        "Compacted",
        "Diverged",
        "Fenced",
        "ForeignToken",
        "IncompatibleVersion",
        "InvalidArgument",
        "LeaseExpired",
        "LockLost",
        "ObjectDeleted",
        "OutcomeUnknown",
        "Overloaded",
        "PermissionDenied",
        "QuotaExceeded",
        "RequestFailed",
        "ResultTruncated",
        "ServiceError",
        "StoreFull",
        "StoreRetired",
        "TlsError",
        "Unauthenticated",
        "Unavailable",
        "Unsupported",
        "WritesLost",
        "WrongStore",
    ),
    "quorate.service.api.results": ("RangeResult", "StoreInfo", "WriteResult"),
    "quorate.service.api.items": ("Change", "Item", "Items", "KeyEvent"),
    "quorate.service.api.users": ("Identity", "LeaseInfo", "Role", "Token", "Usage", "User"),
    "quorate.service.client.async_users": ("AsyncUsers", "NewToken"),
    "quorate.service.client.blocking.users": ("Users",),
    "quorate.errors": ("InvalidType", "InvalidValue", "QuorateError", "StorageError", "UsageError"),
    "quorate.service.admin.local_cluster": ("LocalCluster",),
}

__all__ = [name for names in _EXPORTS.values() for name in names]

if not TYPE_CHECKING:  # otherwise type checkers would accept any name
    __getattr__, __dir__ = lazy(__name__, _EXPORTS)
