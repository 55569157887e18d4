"""The report in which a replica describes itself, in response to `messages.Status`."""

import enum

import msgspec

from quorate.store.api import users


class ReplicaRole(enum.StrEnum):
    """The role of a replica in its protocol. The last three are those of PBFT."""

    JOINING = "joining"
    FOLLOWER = "follower"
    CANDIDATE = "candidate"
    LEADER = "leader"
    PRIMARY = "primary"
    BACKUP = "backup"
    CHANGING_VIEW = "changes view"


class MemberRole(enum.StrEnum):
    """Whether a member takes part in decisions."""

    VOTER = "voter"
    LEARNER = "learner"
    """The member is catching up, and does not vote yet."""
    EXPECTED = "expected"
    """The member was added, but has not connected yet."""


class ScrubStatus(msgspec.Struct, frozen=True, gc=False):
    """The results of a replica's checks of its files for corruption.

    Attributes:
        running: Whether a check is in progress.
        damaged: The files that are damaged, and have not been rewritten yet.
        repaired: The files that were found damaged in the last hour, and have been replaced.
    """

    running: bool = False
    damaged: list[str] = []
    repaired: list[str] = []


class EventKind(enum.StrEnum):
    """The category of an OperatorEvent."""

    ELECTION = "election"
    QUORUM = "quorum"
    """The reason why a replica has had no leader for some time."""
    MEMBERS = "members"
    SNAPSHOT = "snapshot"
    DISK = "disk"
    """A slow disk, or a snapshot that could not be written."""
    LOGIN = "login"
    """A failed login."""
    CLIENT = "client"
    """A client that was disconnected: it broke the protocol, or a limit was reached."""


class OperatorEvent(msgspec.Struct, frozen=True, gc=False):
    """A line of a replica's log.

    Attributes:
        time: When the event happened, as a Unix timestamp on the replica's clock.
        kind: The category of the event.
        text: A human-readable description.
    """

    time: float
    kind: EventKind
    text: str


class Latency(msgspec.Struct, frozen=True, gc=False):
    """Durations since a replica started. The differences between two reports give a recent mean.

    Attributes:
        count: How many were measured.
        sum_s: Their sum, in seconds.
    """

    count: int = 0
    sum_s: float = 0.0


class SnapshotTransfer(msgspec.Struct, frozen=True, gc=False):
    """How much of a snapshot a replica has copied from the replica `source`, to catch up."""

    source: str
    copied_bytes: int
    total_bytes: int


class CredentialStatus(msgspec.Struct, frozen=True, array_like=True, gc=False):
    """The credentials that a replica has loaded. Certificates are named by their key IDs.

    Attributes:
        secrets: A hash of the secret that it uses, and of each other one that it accepts.
        revoked: The certificates that it rejects, sorted.
        certificate: Its own certificate; "" without TLS.
        issuer: The CA that has signed that; "" if it is an intermediate one that is not listed.
        authorities: The CAs that it trusts, sorted.
        generation: The generation of the cluster in its settings; 0 until the first restore.
    """

    secrets: list[str] = []
    revoked: list[str] = []
    certificate: str = ""
    issuer: str = ""
    authorities: list[str] = []
    generation: int = 0


class Report(msgspec.Struct, frozen=True, array_like=True, tag="S", gc=False):
    """The status of one replica, in response to Status.

    Attributes:
        node: The name of the replica.
        cluster: The name of the cluster.
        role: The replica's role in the protocol.
        leader: The name of the leader, or "" if no leader is known.
        ballot: The ballot (Paxos) or view (PBFT), formatted for display.
        decided: The last log slot that the replica knows to be decided.
        applied: The last slot that the store has applied.
        revision: The revision of the store.
        keys: The number of keys in the store.
        snapshot: The slot of the latest snapshot.
        endpoints: The client address of each member.
        sent: The number of protocol messages sent since startup, by type.
        members: The role of each member.
        warning: An urgent warning for operators, if any.
        peers: The peer address of each member.
        version: The replica's version of Quorate.
        clock: The replica's time of day, as a Unix timestamp.
        max_skew: The seconds by which the clocks of replicas may differ; 0 unless leases need that.
        disk_free: Free bytes in the data directory, or 0 if large writes are being rejected for
            lack of space.
        clients: The number of connections to the client port.
        clients_max: The maximum number of those connections.
        linked: The members to which the replica is connected.
        digest: A checksum of the keys, values and users at the slot `applied`.
        scrub: The results of the checks for corrupted files.
        certificate_expires: When the certificate or one of its CAs expires, as a Unix timestamp;
            0 without TLS.
        writes: The number of commands accepted from clients since startup.
        reads: The number of reads accepted since startup, except for those of dashboards.
        write_latency: The times from proposing writes until they were applied.
        read_latency: The times to confirm leadership for reads.
        events: Recent events, oldest first. Only administrators see failed logins.
        catching_up: The progress of the snapshot that the replica is downloading, if any.
        checkpoints: With PBFT, the digests of the replica's own checkpoints and of those that other
            replicas have announced, by replica and sequence number.
        epoch: With PBFT, the epoch of the replica's signed config.
        credentials: The secrets and certificates that it has loaded. Only administrators see them.
        used_bytes: The memory that counts towards the store's quota.
        quota_bytes: That quota, as it is enforced.
        configured_quota_bytes: The quota as it was set. It is larger if it does not fit.
        memory_bytes: The memory that the replica may use.
        capacity_bytes: The largest quota that fits into that memory.
        users_at_quota: The users whose puts are rejected. Only administrators see their names,
            and others see "" for each.
        format: The format of the store.
        newest_format: The newest format that the replica can apply.
        users_near_quota: The users whose quotas are nearly full, named as in `users_at_quota`.
        store_id: The id with which the replica's store was created or last restored; 0 if the
            replica has no store.
        foreign: The replicas whose connections it rejects, because they have another store.
        problem: What the replica is waiting for, if it has no leader.
        sync_s: The usual duration of recent fsyncs of the log, or that of an fsync that hangs.
        round_trips_s: With Paxos, the usual round trip to each voter that responds.
        baselines_s: The round trip that each of those links had at its best.
        expiring_tokens: The valid tokens that expire next, earliest first. Only administrators see
            their ids and users, and others see "".
        pbft_clients: With PBFT, the number of clients on the peer port, to which programs connect.
            None under Paxos, and if the replica runs Quorate 0.4.0.
        started: When the replica started, as a Unix timestamp. It tells two of one name apart.
        connections_setting: The setting `limits.connections`; 0 if the replica does not report it.
    """

    node: str
    cluster: str
    role: ReplicaRole
    leader: str
    ballot: str
    decided: int
    applied: int
    revision: int
    keys: int
    snapshot: int
    endpoints: dict[str, str]
    sent: dict[str, int] = {}
    members: dict[str, MemberRole] = {}
    warning: str = ""
    peers: dict[str, str] = {}
    version: str = ""
    clock: float = 0.0
    max_skew: float = 0.0
    disk_free: int = 0
    clients: int = 0
    clients_max: int = 0
    linked: list[str] = []
    digest: int = 0
    scrub: ScrubStatus = ScrubStatus()
    certificate_expires: float = 0.0
    writes: int = 0
    reads: int = 0
    write_latency: Latency = Latency()
    read_latency: Latency = Latency()
    events: list[OperatorEvent] = []
    catching_up: SnapshotTransfer | None = None
    checkpoints: dict[str, dict[int, str]] = {}
    epoch: int = 0
    credentials: CredentialStatus | None = None
    used_bytes: int = 0
    quota_bytes: int = 0
    configured_quota_bytes: int = 0
    memory_bytes: int = 0
    capacity_bytes: int = 0
    users_at_quota: list[str] = []
    format: int = 0
    newest_format: int = 0
    users_near_quota: list[str] = []
    store_id: int = 0
    foreign: list[str] = []
    problem: str = ""
    sync_s: float = 0.0
    round_trips_s: dict[str, float] = {}
    baselines_s: dict[str, float] = {}
    expiring_tokens: list[users.Token] = []
    pbft_clients: int | None = None
    started: float = 0.0
    connections_setting: int = 0

    @property
    def leads(self) -> bool:
        """Whether this replica leads, under any protocol's name for it."""
        return self.role in (ReplicaRole.LEADER, ReplicaRole.PRIMARY)
