"""Short scenarios, each of which needs one remedy. They run on simulated hosts and live.

Each waits for its work to settle between its steps, so none depends on the speed of the machine.
"""

from support.system.promises.scenario import Action, Scenario, Step, Worker

SINGLETON = Worker()
ONE_SHARD = Worker(shards=1)
SHARDS = Worker(shards=4)
READER = Worker(mode="shared")


def _steps(*steps: Action | Worker) -> tuple[Step, ...]:
    """Return steps that begin once the work runs. A worker stands for its deployment."""
    return tuple(
        Step("deploy", after_s=0, worker=step)
        if isinstance(step, Worker)
        else Step(step, after_s=0)
        for step in ("settle", *steps)
    )


TABLE = {
    "a broken worker": Scenario(
        "continuous", (Worker(shards=4, is_broken=True),), steps=_steps(SHARDS)
    ),
    "a broken release": Scenario(
        "continuous", (SHARDS,), steps=_steps(Worker(shards=3, is_broken=True), "await an error")
    ),
    "a broken release with another schedule": Scenario(
        "scheduled",
        (Worker(),),
        steps=_steps(Worker(is_broken=True, period_s=4.0), "await an error"),
    ),
    "a shard that fails everywhere": Scenario("continuous", (SHARDS, SHARDS), "raises in shard 0"),
    "a thread is paused": Scenario(
        "continuous", (SINGLETON,), "leaves a task", steps=_steps("pause")
    ),
    "a thread is frozen": Scenario(
        "continuous", (SINGLETON,), "leaves a task", steps=_steps("freeze")
    ),
    "a shard leaves a thread": Scenario("continuous", (SHARDS,), "leaves a task"),
    "a shard hangs": Scenario("continuous", (ONE_SHARD,), "hangs once"),
    "a scheduled run hangs": Scenario("scheduled", (Worker(),), "hangs once"),
    "a script beside a hanging shard": Scenario(
        "continuous",
        (ONE_SHARD,),
        "hangs once",
        steps=_steps("pause", "stall", "break", "take the lock"),
    ),
    "shards fail while they move": Scenario(
        "continuous", (SHARDS,), "raises while it stops", steps=_steps(SHARDS, "await an error")
    ),
    "a singleton fails while it is paused": Scenario(
        "continuous", (SINGLETON,), "raises while it stops", steps=_steps("pause")
    ),
    "an error has no text": Scenario(
        "continuous", (SHARDS,), "raises in shard 0", oddity="no text"
    ),
    "a job takes its own lock": Scenario("scheduled", (Worker(),), nesting="exclusive"),
    "a shard takes the shared lock": Scenario("continuous", (SHARDS,), nesting="shared"),
    "on_failure takes the lock": Scenario(
        "continuous", (Worker(is_broken=True),), nesting="in on_failure", steps=_steps(SINGLETON)
    ),
    "a function moves to another module": Scenario(
        "scheduled", (Worker(),), steps=_steps(Worker(module="search"), "settle", "stop")
    ),
    "a shard freezes in its transaction": Scenario(
        "continuous", (ONE_SHARD,), steps=_steps(ONE_SHARD, "freeze forever")
    ),
    "readers nest beside a writer": Scenario(
        "lock", (READER, READER, Worker()), nesting="shared", steps=_steps("freeze")
    ),
}
