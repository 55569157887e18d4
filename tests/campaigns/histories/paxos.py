"""Long histories of the Paxos replica that clusters run, from the first start on.

An operator adds and removes members, hands the leadership to any node, replaces machines that keep
running, and moves the whole cluster. Volumes are emptied, copied, rolled back and mounted again,
also those of other stores. Clients write and read, and hosts truncate their logs and fetch
snapshots. Each seed leaves out some of these actions, so that the others go further (Groce et al.,
Swarm Testing, ISSTA 2012). In the end, a store must work again on its own volumes.
"""

import itertools
import random
from collections import Counter, defaultdict
from collections.abc import Callable, Sequence

from msgspec.structs import replace

from campaigns.histories.history import Ended, Outcome, require
from campaigns.histories.paxos_host import Environment, Host, Volume
from campaigns.histories.paxos_invariants import voting_disks
from campaigns.histories.paxos_scenes import Scene, Stage, miss_leader, receive
from campaigns.histories.paxos_stores import Stores
from quorate.kernel import Flexible, Majority, Message, NodeId
from quorate.properties.log import Decided
from quorate.protocols.paxos.multi_paxos import (
    Accept,
    Accepted,
    Leading,
    Learn,
    Prepare,
    Promise,
    Propose,
    ReadIndex,
)
from quorate.protocols.paxos.reconfigurable_paxos import (
    AddLearner,
    Bootstrap,
    CopiesAgree,
    Greet,
    MembersChanged,
    PreVote,
    ProgressAck,
    RemoveMember,
    Replica,
    SnapshotNeeded,
    TimelineChanged,
    TransferLeadership,
    Welcome,
)
from quorate.protocols.paxos.reconfigurable_paxos.admission import Admission
from quorate.protocols.paxos.reconfigurable_paxos.disk import INCARNATIONS_MAX
from quorate.workbench.garbage_collection import gc_disabled

ACTIONS = 40
SIZES = ((1, 3), (2, 4), (3, 3), (3, 3), (3, 4), (3, 5), (4, 4), (5, 5), (5, 5))
"""How many nodes create the cluster, and how many there are in all."""
ELECTION_STEPS = (PreVote, Prepare, Prepare, Promise, Promise, Leading)
WRITE_STEPS = (Accept, Accepted, Decided, MembersChanged, ProgressAck, Learn, SnapshotNeeded)
START_STEPS = (Greet, Welcome, Learn, CopiesAgree, TimelineChanged, TimelineChanged, Leading)
"""The messages and outputs after which a scene may end."""

Action = Callable[[Host], None]


def run(seed: int) -> Outcome:
    """Run the history of one seed."""
    return Cluster(random.Random(seed)).run()


class Cluster:
    """The hosts of one history, with their operator and their clients."""

    def __init__(self, draw: random.Random) -> None:
        founders, size = draw.choice(SIZES)
        names = tuple(f"n{number}" for number in range(1, size + 1))
        self._draw = draw
        self._numbers = itertools.count(1)
        self._reached = Counter[str]()
        self._is_served = draw.random() < 0.85
        self._lost_share = draw.choice((0, 0, 0.05, 0.2))
        self._stores = Stores(names[:founders], self._reached)
        self._stage = Stage(draw)
        self._environment = Environment(
            draw, self._numbers, [self._stores.on_step, self._stage.on_step]
        )
        self._hosts: list[Host] = []
        for name in names:
            quorum = Majority(tuple(sorted({*names[:founders], name})))
            admission = Admission(frozenset(names))
            blank = Replica(name, Flexible(quorum, quorum), admission=admission)
            blank.served = self._is_served
            self._hosts.append(Host(blank, self._environment))
        self._replaced: list[Host] = []  # machines that keep running after their replacement
        self._paused: list[Host] = []
        self._volumes: dict[NodeId, list[Volume]] = defaultdict(list)  # all that have been mounted
        self._backups: dict[NodeId, list[Volume]] = defaultdict(list)

    def run(self) -> Outcome:
        """Run the history."""
        draw = self._draw
        weights: dict[Action, float] = {
            self._crash: 2,
            self._reconnect: 1,
            self._duplicate: 3,
            self._miss_leader: 2,
            self._fail_over: 2,
            self._hand_over: 2,
            self._take_snapshots: 3,
            self._change_members: 3,
            self._pause: 1.5,
            self._empty_disk: 1,
            self._restore_disk: 1,
            self._remount: 1,
            self._roll_back_disk: 0.7,
            self._replace_machine: 1,
            self._restart_often: 0.015,
            self._move: 0.5,
            self._restore_cluster: 0.5,
            self._start_anew: 0.1,
        }
        self._weights = {each: weights[each] * draw.choice((0.01, 1, 1, 3)) for each in weights}
        try:
            with gc_disabled():
                self._create_store()
                for _ in range(ACTIONS):
                    self._act()
                    self._run_faulty_scene()
                self._check_progress()
        except Ended as ended:
            return Outcome(ended.violated, self._reached)
        return Outcome(None, self._reached)

    def _chance(self, probability: float) -> bool:
        return self._draw.random() < probability

    def _act(self) -> None:
        """Perform a random action, often at the host whose step has ended the last scene."""
        (action,) = self._draw.choices(list(self._weights), list(self._weights.values()))
        host = self._stage.interrupted
        if host not in self._awake() or host in self._replaced or self._chance(0.5):
            host = self._draw.choice([each for each in self._hosts if each not in self._paused])
        action(host)
        if self._chance(0.5):
            for each in self._hosts:
                self._backups[each.name].append(self._files_of(each))

    # Scenes.

    def _awake(self) -> list[Host]:
        hosts = (*self._hosts, *self._replaced)
        return [host for host in hosts if host.is_up and host not in self._paused]

    def _run_faulty_scene(self, steps: Sequence[type] = ()) -> None:
        """Run a scene with some of the hosts, which may end after one of the given `steps`."""
        draw = self._draw
        hosts = self._awake()
        count = draw.choice((len(hosts), len(hosts), len(hosts) - 1, len(self._hosts) // 2 + 1, 2))
        self._serve_clients(hosts)
        scene = Scene(
            draw.sample(hosts, min(max(count, 1), len(hosts))),
            rounds=draw.choice((1, 2, 4, 6)),
            held_share=draw.choice((0, 0, 0.15, 0.4)),
            lost_share=self._lost_share,
            lost_types=[kind for kind in self._stage.sent if self._chance(0.04)],
        )
        if steps or self._chance(0.6):
            ends_at = draw.choice(steps or (*ELECTION_STEPS, *WRITE_STEPS, *START_STEPS))
            scene = scene._replace(ends_at=ends_at)
        self._stage.run(scene)

    def _run_calm_scene(self, rounds: int) -> None:
        """Run a scene without faults. The replaced machines stay paused."""
        self._stage.run(Scene([host for host in self._awake() if host in self._hosts], rounds))

    def _works(self) -> bool:
        """Let the faults end, and return whether a write is decided in time."""
        self._paused.clear()
        for host in self._replaced:
            host.stop()
        self._replaced.clear()
        for _ in range(40):
            self._run_calm_scene(rounds=3)
            value = b"%d" % next(self._numbers)
            self._request(Propose(value))
            self._run_calm_scene(rounds=1)
            if any(value in host.applied.log for host in self._hosts):
                return True
        return False

    # Clients.

    def _request(self, message: Message, also_at: Host | None = None) -> None:
        """Send a request to all replicas that believe that they lead."""
        for host in self._awake():
            if host.leads or host is also_at:
                receive(host, "client", message)

    def _serve_clients(self, hosts: Sequence[Host]) -> None:
        for store_id, ledger in list(self._stores.ledgers.items()):
            of_store = [host for host in hosts if host.store_id == store_id]
            ledger.check_direct_reads(of_store)
            for host in of_store:
                if (host.leads and self._chance(0.5)) or self._chance(0.05):
                    receive(host, "client", ReadIndex(len(ledger.acknowledged)))
        for _ in range(self._draw.choice((0, 0, 1, 1, 3))):
            also_at = self._draw.choice(self._hosts)
            self._request(Propose(b"%d" % next(self._numbers)), also_at)

    # Faults of processes and of the network.

    def _crash(self, host: Host) -> None:
        host.start()

    def _reconnect(self, host: Host) -> None:
        host.disconnect_all()

    def _duplicate(self, host: Host) -> None:
        """Deliver old messages of its store to a replica again, rare types as often as any."""
        for sent in [sent for sent in self._stage.sent.values() if self._chance(0.3)]:
            own = [each for each in sent if (each.to, each.store_id) == (host.name, host.store_id)]
            first = self._draw.randrange(len(own) or 1)
            for each in own[first : first + 2]:
                if each.store_id == host.store_id:  # the first may have changed that
                    receive(host, each.src, each.message)

    def _miss_leader(self, host: Host) -> None:
        for each in self._awake():
            if each is host or self._chance(0.5):
                miss_leader(each)

    def _fail_over(self, _: Host) -> None:
        """Cut off only the leader, and let the voter with the shortest log run for election."""
        voters = [host for host in self._awake() if host.actor.ready and not host.leads]
        if not voters:
            return
        for host in voters:
            miss_leader(host)
        for host in voters:
            for inbox in host.inboxes.values():
                inbox.clear()
        miss_leader(min(voters, key=lambda host: host.actor.decided))
        ends_at = self._draw.choice((None, Leading, Accepted))
        self._stage.run(Scene(voters, rounds=3, ends_at=ends_at))

    def _pause(self, host: Host) -> None:
        """Pause a host in the middle of something, and let the others go on for a long time."""
        draw = self._draw
        if self._paused or len(self._hosts) < 3:
            return
        self._run_calm_scene(rounds=draw.choice((0, 3)))
        draw.choice((self._hand_over, self._miss_leader, self._change_members))(host)
        ends_at = draw.choice((PreVote, Prepare, Prepare, Promise, Accept))
        self._stage.run(Scene(self._awake(), rounds=1, ends_at=ends_at))
        sleeper = self._stage.interrupted or host
        others = [each for each in self._hosts if each is not sleeper]
        draw.shuffle(others)
        self._stage.run(Scene([sleeper, others[0]], rounds=1, has_timers=False))
        self._paused.append(sleeper)
        self._reached["pauses"] += 1
        for other in others[: draw.choice((1, 1, 2, 3))]:
            draw.choice((self._empty_disk, self._change_members, self._replace_machine))(other)
            self._run_calm_scene(rounds=draw.choice((6, 10)))
        self._take_snapshots(host)
        self._run_faulty_scene()
        self._paused.clear()
        for other in draw.sample(self._hosts, len(self._hosts)):
            if other is not sleeper:
                self._serve_clients([sleeper])
                self._stage.run(Scene([sleeper, other], rounds=2, has_timers=self._chance(0.3)))

    # The operator.

    def _create_store(self) -> None:
        """Start all hosts on blank volumes, create a store, and add the other nodes to it."""
        for host in self._hosts:
            self._mount(host, host.blank_volume())
        for _ in range(self._draw.choice((0, 0, 3))):
            self._run_faulty_scene(START_STEPS)
            host = self._draw.choice(self._hosts)
            self._bootstrap(host)
            self._draw.choice((self._crash, self._duplicate, self._empty_disk))(host)
        self._run_calm_scene(rounds=3)
        self._bootstrap(self._hosts[0])
        self._run_calm_scene(rounds=3)
        for host in self._hosts:
            if host.actor.is_blank and self._chance(0.8):
                self._backups[self._hosts[0].name].append(self._files_of(self._hosts[0]))
                self._request(AddLearner(host.name, ""))
                self._run_calm_scene(rounds=self._draw.choice((2, 8)))

    def _bootstrap(self, host: Host) -> None:
        if self._is_served:
            receive(host, host.name, Bootstrap(next(self._numbers)))

    def _start_anew(self, _: Host) -> None:
        """Create a second store, because all volumes are missing."""
        if self._is_served:
            self._reached["second stores"] += 1
            self._create_store()

    def _hand_over(self, host: Host) -> None:
        self._request(TransferLeadership(host.name), also_at=host)

    def _change_members(self, host: Host) -> None:
        leaders = [each.actor for each in self._awake() if each.leads]
        voters = min((len(each.members.voters) for each in leaders), default=0)
        if voters > 1 and self._chance(0.5 if voters > 3 else 0.15):
            self._request(RemoveMember(host.name))
        else:
            self._request(AddLearner(host.name, ""), also_at=host)
        if self._chance(0.4):  # changes often come in a row
            self._run_faulty_scene(WRITE_STEPS)
            self._change_members(self._draw.choice(self._hosts))

    def _take_snapshots(self, host: Host) -> None:
        for each in self._awake():
            if each is host or self._chance(0.5):
                each.take_snapshot()

    def _replace_machine(self, host: Host) -> None:
        """Give the name of a replica to a new machine, but leave the old one running."""
        if len(self._replaced) < 2 and self._may_lose_disk(host):
            self._reached["replaced machines that keep running"] += 1
            successor = Host(host.initial, self._environment)
            self._hosts[self._hosts.index(host)] = successor
            self._replaced.append(host)
            self._mount(successor, successor.blank_volume())
            self._run_calm_scene(rounds=self._draw.choice((0, 4, 10)))

    # Volumes.

    def _mount(self, host: Host, volume: Volume) -> None:
        for other in self._replaced:
            if other.volume is volume:
                other.stop()
        if volume not in self._volumes[host.name]:
            self._volumes[host.name].append(volume)
        host.start(volume)

    def _files_of(self, host: Host) -> Volume:
        """Return the present files of a host, with what a copy of them must not lose."""
        files = host.files()
        ledger = self._stores.ledgers.get(host.store_id)
        if host.actor.disk.name in self._stores.lost_starts:
            files.acknowledged = ()
        elif ledger is not None and not ledger.is_copy(host):
            files.acknowledged = ledger.acknowledged
        return files

    def _copy(self, files: Volume) -> Volume:
        return replace(files, storage=f"copy {next(self._numbers)}")

    def _intact_disks(self, store_id: int) -> set[str]:
        """Return the voting disks of a store that are mounted, and have forgotten nothing."""
        ledger = self._stores.ledgers[store_id]
        hosts = [host for host in self._hosts if host.store_id == store_id]
        mounted = {host.actor.disk.name for host in hosts if not ledger.is_copy(host)}
        return mounted & voting_disks(ledger.members[-1]) - self._stores.lost_starts.keys()

    def _may_lose_disk(self, host: Host) -> bool:
        """Decide whether a disk is lost. Few losses leave no majority, which stops the cluster."""
        if (ledger := self._stores.ledgers.get(host.store_id)) is None:
            return True
        remaining = self._intact_disks(host.store_id) - {host.actor.disk.name}
        return 2 * len(remaining) > len(ledger.members[-1].voters) or self._chance(0.03)

    def _empty_disk(self, host: Host) -> None:
        if self._may_lose_disk(host):
            self._reached["emptied disks"] += 1
            self._mount(host, host.blank_volume())

    def _restore_disk(self, host: Host) -> None:
        if self._may_lose_disk(host):
            self._reached["restored disks"] += 1
            files = self._draw.choice([*self._backups[host.name], self._files_of(host)])
            self._mount(host, self._copy(files))

    def _remount(self, host: Host) -> None:
        """Mount volumes that some hosts have had before, of whichever store."""
        for each in self._hosts:
            is_stopped = not any(other.leads for other in self._hosts)
            if (each is host and self._may_lose_disk(host)) or (is_stopped and self._chance(0.5)):
                self._reached["volumes that return"] += 1
                self._mount(each, self._draw.choice(self._volumes[each.name][-4:]))

    def _restart_often(self, host: Host) -> None:
        """Restart the others until they no longer list the starts that one volume remembers."""
        for each in self._hosts:
            each.start()
            self._run_calm_scene(rounds=2)
        if self._chance(0.5):
            self._replace_machine(host)
        others = [each for each in self._hosts if each is not host]
        for _ in range(INCARNATIONS_MAX * 3 // 2):  # some starts end before they have a name
            for each in others:
                each.start()
            self._stage.run(Scene(others, rounds=1))
        self._reached["volumes that return after many restarts"] += 1
        for each in self._hosts:
            if each.name == host.name and self._chance(0.5):
                self._mount(each, host.volume)
            else:
                each.start()
            self._run_faulty_scene()

    def _roll_back_disk(self, host: Host) -> None:
        """Roll a disk back, unnoticed by its host, to before a start that the others confirmed."""
        if not (host.actor.ready and self._may_lose_disk(host)):
            return
        volume, files = host.volume, self._files_of(host)
        host.start()
        self._run_calm_scene(rounds=3)
        self._run_faulty_scene()
        disk = files.replica.disk.name
        lost_starts = {*volume.starts} - {*files.starts}
        known = {each.volume.welcomed.get(host.name) for each in self._hosts if each is not host}
        is_same = (disk, files.replica.last_change) == (
            host.actor.disk.name,
            host.actor.last_change,
        )
        if is_same and known - {None} <= lost_starts and len(host.actor.members.voters) > 2:
            self._reached["disks that were rolled back"] += 1
            self._stores.lost_starts[disk] = lost_starts
            host.stop()
            volume.replica, volume.snapshot = files.replica, files.snapshot
            volume.welcomed = files.welcomed
            host.start()

    # Copies of all volumes.

    def _start_copies(self, copies: dict[Host, Volume], late_share: float) -> None:
        """Start the hosts one by one on copies, some of them at first without a volume."""
        late = [host for host in self._hosts if self._chance(late_share)]
        for host in self._draw.sample(self._hosts, len(self._hosts)):
            self._mount(host, host.blank_volume() if host in late else copies[host])
            if self._chance(0.3):
                self._run_faulty_scene(START_STEPS)
        for host in late:
            self._run_calm_scene(rounds=self._draw.choice((1, 4, 8)))
            self._mount(host, copies[host])
        for _ in range(self._draw.randrange(4)):
            self._run_faulty_scene(START_STEPS)
            if self._chance(0.3):
                self._crash(self._draw.choice(self._hosts))

    def _move(self, host: Host) -> None:
        """Move the whole cluster as the guide says, or again before that move has finished."""
        if not self._is_served or (ledger := self._stores.ledgers.get(host.store_id)) is None:
            return
        has_all_disks = self._intact_disks(host.store_id) == voting_disks(ledger.members[-1])
        is_one_store = {each.store_id for each in self._hosts} <= {0, host.store_id}
        for each in (*self._hosts, *self._replaced):
            each.stop()
        for remaining in reversed(range(self._draw.choice((1, 1, 2, 3)))):
            copies = {each: self._copy(self._files_of(each)) for each in self._hosts}
            for each in self._hosts:
                each.stop()
            # A learner without its volume may be left out, and would then block the next move.
            self._start_copies(copies, late_share=0 if remaining else 0.15)
        if has_all_disks and is_one_store and self._chance(0.7):
            self._reached["moves"] += 1
            require(self._works(), "a moved cluster resumes by itself")

    def _restore_cluster(self, _: Host) -> None:
        """Start all hosts on copies of different ages, which may know different members."""
        if not self._is_served:
            return
        depth = self._draw.choice((2, 4, 12))
        copies = {}
        for host in self._hosts:
            backups = [*self._backups[host.name], self._files_of(host)]
            copies[host] = self._copy(self._draw.choice(backups[-depth:]))
            host.stop()
        self._start_copies(copies, late_share=0.2)

    def _check_progress(self) -> None:
        """Mount the volumes of some store that still has all its voters, and write to it."""
        for host in (*self._hosts, *self._replaced):
            host.stop()
        ledgers = list(self._stores.ledgers.items())
        for store_id, ledger in self._draw.sample(ledgers, len(ledgers)):
            volumes = {}
            for member in ledger.members[-1].all:
                volume = ledger.volumes.get(member.disk)
                if volume is not None and member.disk not in self._stores.lost_starts:
                    files = volume.replica
                    if (files.timeline.store_id, files.disk.name) == (store_id, member.disk):
                        volumes[member.name] = volume
            if volumes.keys() >= {*ledger.members[-1].voters}:
                for host in self._hosts:
                    self._mount(host, volumes.get(host.name) or host.blank_volume())
                self._reached["stores that work in the end"] += 1
                return require(self._works(), "a store works again on its own volumes")
