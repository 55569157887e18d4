"""PBFT with the service of a host instead of the built-in one: all execute the same, once."""

import hashlib
import random
from typing import Any
from unittest import mock

import msgspec
import pytest

from quorate.kernel import (
    Authenticated,
    Effect,
    Emit,
    Ignore,
    Message,
    NodeId,
    Receive,
    Send,
    Timeout,
    World,
)
from quorate.properties.replication import Accepted, Committed
from quorate.protocols import build_world
from quorate.protocols.byzantine.pbft.host import LAG_PERIODS
from quorate.protocols.byzantine.pbft.messages import (
    Checkpoint,
    Executed,
    Fetch,
    Invoke,
    Ordered,
    PrePrepare,
    Rekeyed,
    Reply,
    Request,
    Restored,
    State,
    StateNeeded,
    Status,
    ViewStart,
    ViewStarted,
)
from quorate.protocols.byzantine.pbft.replica import Replica
from quorate.protocols.byzantine.pbft.resend_limit import PERIOD_BYTES
from quorate.protocols.byzantine.pbft.state import (
    BATCH_BYTES_SOFT,
    EACH_BYTES_MIN,
    LATEST_BYTES_MAX,
    Operation,
    Snapshot,
    digest,
)
from quorate.workbench.modelcheck import check
from quorate.workbench.mutants.byzantine.pbft_state_worlds import (
    false_checkpoint,
    status_flood,
    superseded_checkpoint,
)
from support.protocols.manual_network import Cast

NODES = ("r1", "r2", "r3", "r4")
NO = (Ignore("not the response to the pending host request"),)


def served(clients: int = 0, **settings: Any) -> Any:
    world = build_world("pbft", settings={"clients": clients, "operations": 0, **settings})
    group = msgspec.structs.replace(world.processes[0].group, served=True)  # type: ignore[attr-defined]
    processes = tuple(msgspec.structs.replace(a, group=group) for a in world.processes)
    return msgspec.structs.replace(world, processes=processes)


class Hosts(Cast):
    """A host for each replica, which lists the operations that it was told to execute."""

    def __init__(self, clients: int = 0, **settings: Any) -> None:
        self.logs: dict[NodeId, list[str]] = {}
        self.saved: dict[bytes, list[str]] = {}  # the checkpoints of all hosts, by digest
        self.asleep: set[NodeId] = set()
        self.asked: list[tuple[NodeId, Ordered]] = []
        super().__init__(served(clients, **settings))

    def take(self, name: NodeId, event: Any) -> tuple[Effect, ...]:
        effects = super().take(name, event)
        for effect in effects:
            output = effect.output if type(effect) is Emit else None
            if type(output) is StateNeeded and name not in self.asleep:
                self.logs[name] = list(self.saved[output.digest])
                self.say(name, name, Restored(output.request_id))
            elif type(output) is Ordered:
                self.asked.append((name, output))
                if name not in self.asleep:
                    self.say(name, name, self.execute(name, output))
        return effects

    def execute(self, name: NodeId, output: Ordered) -> Executed:
        log = self.logs.setdefault(name, [])
        results = []
        for it in output.operations:
            log.append(it.op.decode())
            results.append(f"{len(log)} {it.op.decode()}".encode())
        self.saved[digest(log)] = list(log)
        return Executed(output.request_id, tuple(results), digest(log) if output.due else b"")

    def restart(self, name: NodeId) -> None:
        self.logs[name] = []
        super().restart(name)


def request(text: str, timestamp: int, client: NodeId = "c9") -> Request:
    return Request(Authenticated(client, Operation(client, timestamp, text.encode()), NODES))


def replies(effects: tuple[Effect, ...]) -> list[Reply]:
    found = [effect.msg for effect in effects if type(effect) is Send]
    return [msg for msg in found if type(msg) is Reply]


def after(*texts: str, lost: Any = lambda *_: False, **settings: Any) -> Hosts:
    """All four hosts after they have executed these operations in turn."""
    table = Hosts(**settings)
    for number, text in enumerate(texts, 1):
        table.say("c9", "r1", request(text, number))
        table.run(lost)
    return table


def lag(table: Hosts, name: NodeId, periods: int = LAG_PERIODS + 1) -> None:
    """Let a replica send its status several times."""
    for _ in range(periods):
        table.ring(name, "status")
        table.run()


def test_hosts_execute_in_order_and_clients_get_their_results() -> None:
    table = after("a", "b", "c")
    assert table.logs == {node: ["a", "b", "c"] for node in NODES}
    told = [m for _, to, m in table.sent if to == "c9"]
    assert sorted((m.timestamp, m.result) for m in told if type(m) is Reply) == sorted(
        [(1, b"1 a"), (2, b"2 b"), (3, b"3 c")] * 4
    )
    again = table.say("c9", "r2", request("c", 3))
    assert replies(again) == [Reply(0, 3, b"3 c")]
    assert table.logs["r2"] == ["a", "b", "c"]


def test_a_replica_cannot_have_a_result_sent_to_a_client_again() -> None:
    effects = after("a").say("r4", "r2", request("a", 1))
    assert effects == (Ignore("a result is resent only at its client's request"),)


def test_claims_do_not_make_a_replica_hash_its_checkpoints_again() -> None:
    table = after("a", "b", "c")
    table.say("r4", "r2", Checkpoint(100, b"false"))
    with mock.patch.object(hashlib, "blake2b", wraps=hashlib.blake2b) as hashed:
        table.say("r4", "r2", Checkpoint(200, b"false"))
    assert hashed.call_count == 0


def test_a_request_waits_until_the_host_has_executed_the_previous_one() -> None:
    table = Hosts()
    table.asleep.add("r2")
    for number, client in enumerate(("c8", "c9"), 1):
        table.say(client, "r1", request(str(number), 1, client))
        table.run()
    [(_, output)] = [each for each in table.asked if each[0] == "r2"]
    assert table.actors["r2"].state.seq == 0
    table.asleep.clear()
    effects = table.say("r2", "r2", table.execute("r2", output))
    assert replies(effects) == [Reply(0, 1, b"1 1")]
    assert table.logs["r2"] == ["1", "2"]


def test_only_the_host_reports_an_execution_and_only_once() -> None:
    table = Hosts()
    table.asleep.add("r2")
    table.say("c9", "r1", request("a", 1))
    table.run()
    [(_, output)] = [each for each in table.asked if each[0] == "r2"]
    done = table.execute("r2", output)
    assert table.say("r3", "r2", done) == NO
    assert table.say("r2", "r2", Executed(output.request_id + 1, done.results, b"")) == NO
    assert replies(table.say("r2", "r2", done))
    assert table.say("r2", "r2", done) == NO


def test_a_checkpoint_has_the_digest_of_the_host() -> None:
    table = after("a", "b")
    for replica in table.actors.values():
        assert replica.stable_seq == 2
        assert replica.state.service == digest(["a", "b"])
    table.asleep.update(NODES)
    for number, text in enumerate(("c", "d"), 3):
        table.say("c9", "r1", request(text, number))
        table.run()
        for name, output in [each for each in table.asked if each[1].seq == number]:
            table.execute(name, output)
            service = (b"one" if name == "r3" else b"other") if output.due else b""
            table.say(name, name, Executed(output.request_id, (b"",), service))
    table.run()
    assert table.actors["r1"].stable_seq == 4
    assert table.actors["r3"].stable_seq == 2  # its own state is wrong
    lag(table, "r3")
    [(name, needed)] = table.outputs(StateNeeded)
    assert (name, needed.seq, needed.digest) == ("r3", 4, b"other")


def test_a_state_is_accepted_only_with_the_digest_that_the_others_have() -> None:
    table = after(*"abcdef", lost=lambda src, to, m: "r4" in (src, to))
    state = State(table.actors["r1"].state)
    for node in ("r1", "r2"):
        table.say(node, "r4", Checkpoint(6, digest(state.snapshot)))
    other = msgspec.structs.replace(state.snapshot, service=digest(["a"]))
    assert table.say("r3", "r4", State(other)) == (
        Ignore("not a confirmed state, or not a new one"),
    )
    assert "r4" not in table.logs
    table.say("r3", "r4", state)
    assert table.logs["r4"] == [*"abcdef"]


def test_a_replica_that_is_just_behind_waits_for_the_log() -> None:
    table = after("a", "b", lost=lambda _, to, m: to == "r4" and type(m) is not Checkpoint)
    lag(table, "r4", LAG_PERIODS - 1)
    assert not table.outputs(StateNeeded)
    lag(table, "r4", 1)
    assert table.logs["r4"] == ["a", "b"]


def test_a_replica_votes_but_keeps_its_view_while_its_host_restores() -> None:
    table = after("a", "b", lost=lambda src, to, m: "r4" in (src, to))
    table.asleep.add("r4")
    lag(table, "r4")
    [(_, needed)] = table.outputs(StateNeeded)
    table.say("c9", "r1", request("c", 3))
    table.run(lambda src, to, m: "r3" in (src, to))
    assert table.logs["r1"] == ["a", "b", "c"]
    table.ring("r4", "view")
    assert (table.actors["r4"].view, table.actors["r4"].reached()) == (0, 3)
    assert "r4" not in table.logs
    table.asleep.clear()
    table.logs["r4"] = ["a", "b"]
    assert table.say("r1", "r4", Restored(needed.request_id)) == NO
    table.say("r4", "r4", Restored(needed.request_id))
    assert table.logs["r4"] == ["a", "b", "c"]


@pytest.mark.parametrize("greed", [Status(0, False, 2, 0, ()), Fetch(2)])
def test_a_replica_that_asks_again_and_again_gets_only_its_allowance(greed: Message) -> None:
    table = after("a", "b", "c" * 500_000)

    def completed_bytes() -> int:
        effects = [effect for _ in range(100) for effect in table.say("r4", "r1", greed)]
        assert effects[-1] == Ignore("resend limit exceeded")
        return sum(len(msgspec.msgpack.encode(it.msg)) for it in effects if type(it) is Send)

    assert 0 < completed_bytes() < PERIOD_BYTES + 500_000
    assert completed_bytes() == 0
    assert type(table.say("r3", "r1", greed)[0]) is Send
    table.ring("r1", "status")
    assert completed_bytes() > 0


def test_a_client_cannot_fetch_the_state() -> None:
    table = after("a", "b")
    assert table.say("c9", "r1", Fetch(2)) == (Ignore("not a replica"),)


def test_a_restarted_host_continues_from_the_last_checkpoint() -> None:
    table = after("a", "b", "c")
    for node in NODES:
        table.restart(node)
    assert table.logs == {node: ["a", "b"] for node in NODES}
    for node in NODES:
        table.ring(node, "status")
    table.run()
    assert table.logs == {node: ["a", "b", "c"] for node in NODES}


def test_a_replica_that_lost_its_disk_catches_up_without_requests() -> None:
    texts = tuple("abcdefg")
    table = after(*texts)  # with a checkpoint after f, and a window that begins there
    table.actors["r4"] = table.initials["r4"]
    table.restart("r4")
    for _ in range(3):
        table.run()
        table.ring("r4", "status")
    table.run()
    assert table.logs["r4"] == [*texts]


def test_results_from_before_an_installed_state_are_ignored() -> None:
    table = Hosts()
    table.asleep.add("r4")
    for number, text in enumerate(("a", "b", "c"), 1):
        table.say("c9", "r1", request(text, number))
        table.run()
    [(_, output)] = [each for each in table.asked if each[0] == "r4"]
    for number, text in enumerate("def", 4):
        table.say("c9", "r1", request(text, number))
        table.run()
    assert table.actors["r4"].state.seq == 6
    assert table.say("r4", "r4", Executed(output.request_id, (b"1 a",), b"")) == NO


def test_a_client_sends_the_requests_of_its_host() -> None:
    table = Hosts(clients=1)
    table.say("c1", "c1", Invoke(70, b"x"))
    no = (Ignore("not the next request of its host"),)
    assert table.say("c1", "c1", Invoke(80, b"y")) == no
    table.run()
    assert table.say("c1", "c1", Invoke(70, b"y")) == no
    assert table.say("r1", "c1", Invoke(80, b"y")) == no
    table.say("c1", "c1", Invoke(80, b"y"))
    table.run()
    found = [(name, output.timestamp, output.result) for name, output in table.outputs(Accepted)]
    assert found == [("c1", 70, b"1 x"), ("c1", 80, b"2 y")]


@pytest.mark.nightly(*map(str, range(10, 40)))
@pytest.mark.parametrize("seed", range(40))
def test_hosts_agree_despite_losses_delays_and_restarts(seed: int) -> None:
    """With messages in any order, some lost, replicas that restart, and slow hosts."""
    draw = random.Random(seed)
    table = Hosts(clients=2)
    wished = {"c1": 0, "c2": 0}
    for turn in range(1_500):
        for client, number in wished.items():
            if table.actors[client].operation is None and number < 6 and turn < 900:
                wished[client] = number + 1
                table.say(client, client, Invoke(number + 1, f"{client}.{number + 1}".encode()))
        lossy = turn < 600
        if lossy and draw.random() < 0.01:
            table.restart(draw.choice(NODES))
        if table.post and draw.random() < 0.95:
            src, to, msg = table.post.pop(draw.randrange(min(len(table.post), 8)))
            if not (lossy and draw.random() < 0.1):
                table.say(src, to, msg)
        elif table.timers:
            name, timer = draw.choice(sorted(table.timers))
            if timer != "view" or draw.random() < 0.2:
                table.ring(name, timer)
    logs = sorted(table.logs.values(), key=len)
    assert all(log == logs[-1][: len(log)] for log in logs)
    assert len(set(logs[-1])) == len(logs[-1])
    assert {f"{c}.{n}" for c, number in wished.items() for n in range(1, number)} <= {*logs[-1]}
    at: dict[int, bytes] = {}
    for _, output in table.outputs(Committed):
        assert at.setdefault(output.seq, output.digest) == output.digest


def test_a_replica_is_one_actor_with_or_without_a_host() -> None:
    assert {type(actor) for actor in served().processes} == {Replica}
    step = served().processes[0].step(Timeout("status"))
    assert step == served().processes[0].step(Timeout("status"))
    executed: Message = Executed(1, (), b"")
    assert served().processes[0].step(Receive("r1", executed))[1] == NO


def test_a_batch_fits_into_a_message() -> None:
    table = Hosts()
    table.run()
    long = "x" * (BATCH_BYTES_SOFT // 2)
    for number in range(9):
        table.say(f"c{number}", "r1", request(long, 1, f"c{number}"))
    table.run()
    batches = [m.batch for _, to, m in table.sent if to == "r2" and type(m) is PrePrepare]
    assert [len(batch) for batch in batches] == [1, 1, 1, 1, 3, 2]  # the first did not wait


def test_the_least_recent_clients_are_forgotten() -> None:
    most = LATEST_BYTES_MAX // EACH_BYTES_MIN
    clients = [f"c{number:04}" for number in range(most + 2)]
    state = Snapshot()
    for client in ("c0000", *clients, "c0002"):
        state, _ = state.after((Operation(client, 1, b""),), (b"",), b"")
    assert {done.client for done in state.latest} == {*clients} - {"c0000", "c0001"}
    assert state.latest[-1].client == "c0002"
    state, _ = state.after((Operation("long", 1, b""),), (bytes(LATEST_BYTES_MAX // 2),), b"")
    assert len(state.latest) == 1 + most // 2


def test_a_request_with_a_long_result_is_executed_once_too() -> None:
    table = Hosts()
    table.asleep.update(NODES)
    table.say("c9", "r1", request("a", 1))
    table.run()
    for node, output in list(table.asked):
        table.say(node, node, Executed(output.request_id, (bytes(LATEST_BYTES_MAX + 1),), b""))
    table.run()
    assert [output.seq for _, output in table.asked] == [1] * 4
    assert not any(replica.pending for replica in table.actors.values())


@pytest.mark.parametrize(
    "world",
    [false_checkpoint(), superseded_checkpoint(), status_flood()],
    ids=["false_checkpoint", "superseded_checkpoint", "status_flood"],
)
def test_the_rules_for_the_state_of_a_host_hold_in_all_states(world: World) -> None:
    result = check(world)
    assert (result.exit_code, result.stop_reason) == (0, None)


def test_a_replica_enters_a_view_on_the_word_of_f_plus_one_others() -> None:
    table = Hosts()
    started = ViewStarted(1, ViewStart())
    assert table.say("c1", "r3", started) == (Ignore("not a replica"),)
    table.say("r4", "r3", ViewStarted(1, ViewStart(digests=(b"false",))))
    table.say("r1", "r3", started)
    assert table.actors["r3"].view == 0
    table.say("r2", "r3", started)
    assert (table.actors["r3"].view, table.actors["r3"].view_start) == (1, ViewStart())
    for backup_or_primary in ("r3", "r2"):
        assert table.say("r1", backup_or_primary, started) == (
            Ignore("not a later view, or one in which it has forgotten its proposals"),
        )


def test_only_its_host_makes_a_replica_forget_what_another_has_said() -> None:
    table = Hosts()
    table.say("r4", "r1", Checkpoint(1 << 40, b"false"))
    assert table.say("r2", "r1", Rekeyed("r4")) == (Ignore("not from its host"),)
    assert "r4" in table.actors["r1"].checkpoint_votes.latest
    table.say("r1", "r1", Rekeyed("r4"))
    assert "r4" not in table.actors["r1"].checkpoint_votes.latest
