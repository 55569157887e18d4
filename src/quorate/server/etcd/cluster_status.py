"""The cluster as etcd's clients see it: members, their status, and the header of each response."""

import hashlib

from quorate.server.etcd.proxy_sessions import ProxySession
from quorate.store.api.status_report import MemberRole
from quorate.store.etcd import schema
from quorate.store.etcd.errors import EtcdError
from quorate.store.etcd.grpc import GrpcError, StatusCode
from quorate.store.replication.replicator import Replicator
from quorate.store.state.quotas import Tier

VERSION = "3.6.0"
"""The version of etcd whose API is served. Clients choose features by it."""


def number_of(name: str) -> int:
    """Return the numeric ID for the name of a cluster or member, or 0 for the empty name."""
    return int.from_bytes(hashlib.sha256(name.encode()).digest()[:8], "big") if name else 0


class ClusterService:
    """Responds from this replica's local state, so it works even while there is no leader."""

    def __init__(self, replicator: Replicator) -> None:
        self._replicator = replicator
        self._cluster_id = number_of(replicator.config.cluster)
        self._member_id = number_of(replicator.config.node)
        self._scheme = "http" if replicator.config.tls is None else "https"

    @property
    def has_leader(self) -> bool:
        """Whether this replica knows a leader."""
        return bool(self._replicator.status().leader)

    @property
    def _revision(self) -> int:
        # The leader's store has left revision 0 by now, but this one may lag.
        return max(self._replicator.machine.revision, 1)

    def fill_header(self, header: schema.ResponseHeader) -> None:
        """Fill in every field of a response header except the revision."""
        header.cluster_id = self._cluster_id
        header.member_id = self._member_id
        header.raft_term = self._replicator.term

    async def members(
        self, _: ProxySession, __: schema.MemberListRequest
    ) -> schema.MemberListResponse:
        """Handle MemberList."""
        roles = self._replicator.members()
        endpoints = self._replicator.endpoints()
        members = [
            schema.Member(
                ID=number_of(name),
                name=name,
                peerURLs=[f"{self._scheme}://{peer}"],
                clientURLs=[self._replicator.config.etcd_url(endpoints[name])],
                isLearner=roles.get(name) is not MemberRole.VOTER,
            )
            for name, peer in self._replicator.peers().items()
        ]
        return schema.MemberListResponse(members=sorted(members, key=lambda member: member.ID))

    async def status(self, _: ProxySession, __: schema.StatusRequest) -> schema.StatusResponse:
        """Handle Status."""
        machine = self._replicator.machine
        status = self._replicator.status()
        size_bytes = max(machine.used_bytes + machine.keyspace.history.size_bytes, 1)
        response = schema.StatusResponse(
            version=VERSION,
            storageVersion=VERSION,
            dbSize=size_bytes,
            dbSizeInUse=size_bytes,
            dbSizeQuota=machine.active_quota_bytes,
            leader=number_of(status.leader),
            raftIndex=status.decided,
            raftAppliedIndex=machine.slot,
            raftTerm=status.term,
            errors=[] if status.leader else [EtcdError.NO_LEADER.text],
            isLearner=self._replicator.members().get(self._replicator.config.node)
            is MemberRole.LEARNER,
            downgradeInfo=schema.DowngradeInfo(),
        )
        response.header.revision = self._revision
        return response

    async def alarms(self, _: ProxySession, request: schema.AlarmRequest) -> schema.AlarmResponse:
        """Handle Alarm. The only alarm is NOSPACE, which clears itself once space is freed."""
        if request.action != schema.AlarmAction.GET:
            raise GrpcError(StatusCode.UNIMPLEMENTED, "quorate: alarms can only be listed")
        machine = self._replicator.machine
        no_space = schema.AlarmMember(memberID=self._member_id, alarm=schema.AlarmType.NOSPACE)
        response = schema.AlarmResponse(alarms=[] if machine.has_room(Tier.DATA) else [no_space])
        response.header.revision = self._revision
        return response
