"""Each lab: its skeleton fails, the catalogue's protocol passes, and its mutants fail."""

from pathlib import Path
from typing import Any

import msgspec
import pytest

from campaigns.labs.designs import CATALOGUE, SECOND_DESIGNS, Module
from campaigns.labs.grading import abridged, repeatable_stages
from quorate.errors import ProtocolBug, UsageError
from quorate.kernel import Kind
from quorate.workbench.explanation.statement import documentation_of
from quorate.workbench.labs import NAMES, Exhaustive, OnSockets, Waves, all_labs, find_lab
from quorate.workbench.labs.handout import HANDOUT, SOLUTION, starter_files
from quorate.workbench.labs.stages import Case, Grade, Mark, Stage, world_for
from quorate.workbench.modelcheck import check
from quorate.workbench.mutants import find_mutants
from quorate.workbench.sim.walk import Walk
from quorate.workbench.sim.walk_schedulers import take_walk
from quorate.workbench.studies.lecture.outline import CHAPTERS
from support.workbench.labs.catalogue import write_solution
from support.workbench.labs.known_walks import begin_with_walk
from support.workbench.labs.shortcuts import SHORTCUTS, solve_by_shortcut
from support.workbench.labs.timer_lease import solve_lease_with_timers

BREAKS_INSTEAD = {
    "reliable_link.delivers_in_any_order": "delivery",  # it may acknowledge an item that was lost
    "reliable_link.confuses_senders": "delivery",
    "failure_detector.treats_timeout_as_crash": "eventual strong accuracy",
    "failure_detector.suspects_on_stale_incarnation": "eventual strong accuracy",
    "two_phase_commit.presumes_commit": "AC1 agreement",
    "two_phase_commit.aborts_after_commit": "AC1 agreement",
    "paxos.reuses_ballot": "validity",
    "paxos.decides_before_majority_accepts": "agreement",
    "generals.does_not_relay_orders": "agreement",
    "generals.does_not_check_sender": "agreement",
}
"""The mutants that break another property of the lab before the one that they declare."""

CORRECT_IN_THE_LAB = {
    "causal_multicast.flushes_despite_lost_dependencies",  # the view never changes
    "failure_detector.forgets_incarnation",  # incarnations need not be reported
    "failure_detector.announces_restart_only_once",  # likewise
    "paxos.counts_acceptances_after_crash",  # a restarted proposer begins a new ballot at once
    "paxos.gives_up_on_duplicates",  # the retry timer starts another round
    "replicated_store.promise_omits_truncated_slots",  # the log is not truncated
}
"""The mutants whose missing check does not matter for the lab's task."""

REPLICA = "multi_paxos.replica"
MUTANTS = {
    f"{lab.name}.{mutant.name}": mutant
    for lab in all_labs()
    for mutant in find_mutants(lab.protocol)
}


def stage_of(lab: str, name: str) -> Stage:
    return next(stage for stage in find_lab(lab).stages if stage.name == name)


def shortened(stage: Stage) -> Stage:
    """A few runs of a stage, in a few of its cases."""
    return abridged(msgspec.structs.replace(stage, cases=stage.cases[:3]), share=0.0)


def without_guard(folder: Path, name: str, place: str, guard: str) -> str:
    """Write a solution that is a copy of a module of the catalogue, less one guard."""
    module = next(each for each in CATALOGUE if each.name == name)
    mutants = {(each.place, each.change): each for each in module.mutants()}
    source = mutants[place, f"unguarded: {guard}"].applied_to(module.path.read_text())
    (folder / SOLUTION).write_text(
        f"{source}\n"
        f"from {write_solution.__module__} import ROLES, find_lab\n"
        f"roles = ROLES[{module.lab!r}](lambda role: globals()[role.__name__])\n"
        f"WORLDS = find_lab({module.lab!r}).solution(**roles)\n"
    )
    return str(folder / SOLUTION)


def failures(stages: tuple[Stage, ...], file: str) -> dict[str, Grade]:
    grades = {stage.name: stage.grade(file) for stage in stages}
    return {name: grade for name, grade in grades.items() if not grade.mark.passes}


def skeleton(folder: Path, lab: str, *edits: tuple[str, str]) -> str:
    text = starter_files(find_lab(lab))[SOLUTION]
    for old, new in edits:
        assert old in text
        text = text.replace(old, new, 1)
    (folder / SOLUTION).write_text(text)
    return str(folder / SOLUTION)


def test_the_labs_are_in_the_order_of_the_lecture() -> None:
    places = [list(CHAPTERS).index(lab.chapter) for lab in all_labs()]
    assert places == sorted(places)


@pytest.mark.parametrize("name", NAMES)
def test_a_handout_names_every_stage_and_every_property(name: str, tmp_path: Path) -> None:
    lab = find_lab(name)
    file = skeleton(tmp_path, name)
    worlds = [world_for(file, case) for stage in lab.stages for case in stage.cases[:4]]
    judged = [prop for world in worlds for prop in world.properties if prop.kind != Kind.SOMETIMES]
    terms = {each.name for each in (*lab.stages, *judged)}
    handout = starter_files(lab)[HANDOUT]
    assert [term for term in terms if f"**{term}**" not in handout] == []
    distinct = {(prop.name, prop.holds): prop for prop in judged}  # most worlds share them
    assert [prop.name for prop in distinct.values() if not documentation_of(prop)] == []


@pytest.mark.parametrize("name", NAMES)
def test_every_property_is_explained_in_words(name: str, tmp_path: Path) -> None:
    """Without documentation, a failure would show the source of the lab's predicate."""
    file = skeleton(tmp_path, name)
    cases = {case.world: case for stage in find_lab(name).stages for case in stage.cases}
    props = [prop for case in cases.values() for prop in world_for(file, case).properties]
    judged = [prop for prop in props if prop.kind is not Kind.SOMETIMES]
    assert [prop.name for prop in judged if not documentation_of(prop)] == []


@pytest.mark.parametrize("name", NAMES)
def test_the_skeleton_fails_the_first_stage(name: str, tmp_path: Path) -> None:
    grade = shortened(find_lab(name).stages[0]).grade(skeleton(tmp_path, name))
    assert grade.mark is Mark.FAILED
    assert grade.trace is not None
    assert f"**{grade.violated}**" in find_lab(name).handout


@pytest.mark.parametrize("stage", ["model-check", "cost"])
def test_doing_nothing_earns_no_stage(stage: str, tmp_path: Path) -> None:
    assert stage_of("paxos", stage).grade(skeleton(tmp_path, "paxos")).violated == "termination"


@pytest.mark.nightly("failure_detector", "replicated_store")
@pytest.mark.parametrize("name", NAMES)
def test_the_catalogue_passes_a_short_form(name: str, tmp_path: Path) -> None:
    stages = tuple(map(shortened, find_lab(name).stages))
    assert failures(stages, write_solution(tmp_path, name)) == {}


@pytest.mark.parametrize("design", SECOND_DESIGNS, ids=lambda design: design.name)
def test_a_second_design_passes_without_faults(design: Module) -> None:
    """`make nightly PART=labs` grades these designs in full, and all their mutants."""
    assert failures((shortened(repeatable_stages(design.lab)[0]),), str(design.path)) == {}


def test_each_lab_has_walks_two_designs_and_a_shortcut() -> None:
    assert {lab.name for lab in all_labs() if stage_of(lab.name, "walks")} == set(NAMES)
    for solutions in (SECOND_DESIGNS, CATALOGUE, SHORTCUTS.values()):
        assert {each.lab for each in solutions} == set(NAMES)


@pytest.mark.parametrize("name", SHORTCUTS)
def test_a_solution_that_avoids_the_task_fails(name: str, tmp_path: Path) -> None:
    file = tmp_path / SOLUTION
    module = solve_by_shortcut.__module__
    file.write_text(f"from {module} import solve_by_shortcut\nWORLDS = solve_by_shortcut({name!r})")
    grade = stage_of(SHORTCUTS[name].lab, SHORTCUTS[name].stage).grade(str(file))
    assert grade.mark is Mark.FAILED
    assert f"**{grade.violated}**" in find_lab(SHORTCUTS[name].lab).handout


def test_walks_fail_a_paxos_whose_acceptors_forget_their_promises(tmp_path: Path) -> None:
    grade = stage_of("paxos", "walks").grade(write_solution(tmp_path, "paxos", "forgets_promise"))
    assert grade.violated == "agreement"
    assert grade.trace is not None
    assert grade.trace.header.executor == "walk"


@pytest.mark.parametrize(
    ("mutant", "stage"),
    [
        ("reliable_link.delivers_duplicates", "loss"),
        ("reliable_link.delivers_in_any_order", "model-check"),
        ("causal_multicast.ignores_dependencies", "model-check"),
        ("failure_detector.stops_sending_heartbeats", "no-faults"),
        ("two_phase_commit.always_aborts", "no-faults"),
        ("two_phase_commit.prepares_after_abort", "model-check"),
        ("paxos.forgets_vote", "crashes"),
        ("replicated_store.forgets_votes", "crashes"),
        ("replicated_store.accepts_below_promise", "waves"),
        ("lease.without_fencing", "loss"),
        ("generals.accepts_late_orders", "model-check"),
    ],
)
def test_a_stage_catches_a_mutant(mutant: str, stage: str, tmp_path: Path) -> None:
    lab, _, name = mutant.partition(".")
    grade = stage_of(lab, stage).grade(write_solution(tmp_path, lab, name))
    assert (grade.mark, grade.violated) == (Mark.FAILED, MUTANTS[mutant].breaks)


@pytest.mark.parametrize(
    ("module", "place", "guard", "walk", "violated"),
    [
        ("paxos", "Proposer.on_accepted", "m.ballot != self.ballot", 8, "agreement"),
        (REPLICA, "Replica.on_promise", "known is None or known < vote", 3, "log agreement"),
        (REPLICA, "Replica.on_accepted", "m.ballot != self.promised", 63, "log agreement"),
        ("lease", "Client.on_nack", "m.token < self.token", 1, "no two holders"),
    ],
    ids=["old acceptance", "older vote", "acceptance from before a restart", "old nack"],
)
def test_waves_fail_a_solution_that_lacks_a_guard(
    module: str,
    place: str,
    guard: str,
    walk: int,
    violated: str,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    begin_with_walk(walk, monkeypatch)
    lab = next(each.lab for each in CATALOGUE if each.name == module)
    grade = stage_of(lab, "waves").grade(without_guard(tmp_path, module, place, guard))
    assert grade.violated == violated


@pytest.mark.parametrize("stage", ["crashes", "walks", "waves"])
def test_crashes_meet_long_leases(stage: str) -> None:
    cases = [dict(case.settings) for case in stage_of("lease", stage).cases]
    assert all({**settings, "long_terms": True} in cases for settings in cases)


def test_the_cases_of_a_stage_take_different_walks(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    walks = []

    def record(*arguments: Any) -> Walk:
        walks.append(take_walk(*arguments))
        return walks[-1]

    monkeypatch.setattr("quorate.workbench.labs.stages.take_walk", record)
    stage = Waves(name="waves", summary="", cases=(Case(), Case()), walks=1)
    stage.grade(write_solution(tmp_path, "paxos"))
    assert walks[0].steps != walks[1].steps


def test_a_search_that_reaches_its_limit_is_not_reported_as_passed(tmp_path: Path) -> None:
    file = write_solution(tmp_path, "two_phase_commit")
    stage = stage_of("two_phase_commit", "model-check")
    assert stage.grade(file).mark is Mark.PASSED
    assert msgspec.structs.replace(stage, states_max=10).grade(file).mark is Mark.CUT_SHORT


def test_a_search_of_infinitely_many_states_is_cut_short(tmp_path: Path) -> None:
    endless = Exhaustive(name="all", summary="", states_max=1_234)  # ballots keep growing
    grade = endless.grade(write_solution(tmp_path, "paxos"))
    assert grade.mark is Mark.CUT_SHORT
    assert "1234" in grade.detail


@pytest.mark.parametrize(
    ("fields", "mark", "named"),
    [
        ("network=Network.MULTISET", Mark.CUT_SHORT, "copies"),
        ("within=lambda state: not state.actors['n1'].ticks", Mark.PASSED, "within"),
    ],
)
def test_a_grade_names_what_limited_its_search(
    fields: str, mark: Mark, named: str, tmp_path: Path
) -> None:
    file = tmp_path / SOLUTION
    file.write_text(
        "from quorate.workbench import Actor, Message, Network, World\n"
        "class Ping(Message, frozen=True): pass\n"
        "class Pinger(Actor):\n"
        "    ticks: int = 0\n"
        "    def on_start(self, ctx, recovered): ctx.set_timer('ping', 1000)\n"
        "    def on_timer(self, ctx, timer):\n"
        "        self.ticks = 1\n"
        "        ctx.send('n2', Ping())\n"
        "        ctx.set_timer('ping', 1000)\n"
        "def world():\n"
        f"    return World(processes=(Pinger('n1'), Actor('n2')), properties=(), {fields})\n"
    )
    grade = Exhaustive(name="all", summary="").grade(str(file))
    assert grade.mark is mark
    assert named in grade.detail


def test_a_search_in_which_nothing_happens_is_cut_short(tmp_path: Path) -> None:
    """The proposer decides after its third timeout, but the checker allows only one."""
    timers = (PROPOSES, "ctx.set_timer('.', 1)")
    waits = "ctx.output(Decided('red')) if timer == '...' else ctx.set_timer(timer + '.', 1)"
    file = skeleton(tmp_path, "paxos", timers, ("pass\n", f"{waits}\n"))
    grade = stage_of("paxos", "model-check").grade(file)
    assert grade.mark is Mark.CUT_SHORT
    assert "decision is reachable" in grade.detail


@pytest.mark.parametrize(("share", "violated"), [(1.0, None), (0.0, "no two holders")])
def test_an_acceptor_may_end_a_lease_with_a_timer(
    share: float, violated: str | None, tmp_path: Path
) -> None:
    file = tmp_path / SOLUTION
    file.write_text(
        f"from {solve_lease_with_timers.__module__} import solve_lease_with_timers\n"
        f"WORLDS = solve_lease_with_timers({share})\n"
    )
    world = world_for(str(file), Case("small"))
    invariants = tuple(prop for prop in world.properties if prop.kind is Kind.ALWAYS)
    result = check(msgspec.structs.replace(world, properties=invariants), crashes=0)
    assert (result.violation and result.violation.name) == violated
    assert violated or not result.stop_reason


def test_the_limit_on_messages_is_exact(tmp_path: Path) -> None:
    file = write_solution(tmp_path, "paxos")
    stages = [msgspec.structs.replace(stage_of("paxos", "cost"), messages_max=n) for n in (12, 11)]
    assert [stage.grade(file).mark for stage in stages] == [Mark.PASSED, Mark.FAILED]


def test_a_solution_that_makes_no_progress_on_sockets_fails(tmp_path: Path) -> None:
    stage = msgspec.structs.replace(stage_of("paxos", "sockets"), timeout_s=0.1)
    assert stage.grade(skeleton(tmp_path, "paxos")).violated == "termination"


@pytest.mark.parametrize(("lab", "timeout_s"), [("paxos", 0.1), ("generals", 30.0)])
def test_a_correct_solution_does_not_fail_on_sockets_that_are_too_slow(
    lab: str, timeout_s: float, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """No message arrives in time, so Paxos makes no progress, and the generals do not obey."""
    monkeypatch.setattr("quorate.runtime.fault_proxy.FaultProxy.register", lambda *_: None)
    stage = msgspec.structs.replace(stage_of(lab, "sockets"), timeout_s=timeout_s)
    assert stage.grade(write_solution(tmp_path, lab)).mark is Mark.CUT_SHORT


PROPOSES = "pass  # Get a value chosen, and emit it with ctx.output(Decided(value))."


def test_invariants_are_checked_on_sockets(tmp_path: Path) -> None:
    """Each proposer decides its own value, so the violation does not depend on any timing."""
    file = skeleton(tmp_path, "paxos", (PROPOSES, "ctx.output(Decided(self.value))"))
    assert stage_of("paxos", "sockets").grade(file).violated == "agreement"


def test_a_solution_cannot_propose_its_own_constant(tmp_path: Path) -> None:
    imports = ("import Decided", "import Decided, Proposed")
    constant = (PROPOSES, "ctx.output(Proposed('x')); ctx.output(Decided('x'))")
    file = skeleton(tmp_path, "paxos", imports, constant)
    assert stage_of("paxos", "no-faults").grade(file).violated == "validity"


def test_nodes_cannot_agree_through_a_global_variable(tmp_path: Path) -> None:
    variable = ("class Prepare", "VALUES = []\n\n\nclass Prepare")
    shares = (PROPOSES, "VALUES.append(self.value); ctx.output(Decided(VALUES[0]))")
    with pytest.raises(ProtocolBug, match="VALUES"):
        stage_of("paxos", "no-faults").grade(skeleton(tmp_path, "paxos", variable, shares))


def test_a_run_that_never_ends_fails_without_naming_a_property(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("quorate.workbench.labs.stages.STEPS_MAX", 5)
    grade = stage_of("paxos", "no-faults").grade(write_solution(tmp_path, "paxos"))
    assert (grade.mark, grade.violated) == (Mark.FAILED, None)


def test_a_role_with_a_renamed_field_is_told_the_right_one(tmp_path: Path) -> None:
    file = skeleton(tmp_path, "paxos", ("value: str", "wish: str"))
    with pytest.raises(UsageError, match="me, acceptors, value"):
        stage_of("paxos", "no-faults").grade(file)


@pytest.mark.nightly
@pytest.mark.parametrize("name", NAMES)
def test_the_catalogue_passes(name: str, tmp_path: Path) -> None:
    assert failures(find_lab(name).stages, write_solution(tmp_path, name)) == {}


@pytest.mark.nightly
@pytest.mark.parametrize("design", SECOND_DESIGNS, ids=lambda design: design.name)
def test_a_second_design_passes(design: Module) -> None:
    assert failures(find_lab(design.lab).stages, str(design.path)) == {}


@pytest.mark.nightly
@pytest.mark.parametrize("mutant", MUTANTS)
def test_each_mutant_fails_with_the_property_that_it_breaks(mutant: str, tmp_path: Path) -> None:
    lab, _, name = mutant.partition(".")
    file = write_solution(tmp_path, lab, name)
    stages = [stage for stage in find_lab(lab).stages if not isinstance(stage, OnSockets)]
    grades = ((stage.name, stage.grade(file)) for stage in stages)
    stage, grade = next((each for each in grades if not each[1].mark.passes), (None, None))
    print(f"{mutant} fails at {stage}")
    if mutant in CORRECT_IN_THE_LAB:
        assert grade is None
    else:
        assert grade is not None
        assert grade.violated == BREAKS_INSTEAD.get(mutant, MUTANTS[mutant].breaks)
