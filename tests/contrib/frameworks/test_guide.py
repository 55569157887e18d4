"""The jobs and views of the guide to frameworks. test_servers.py tests how they start and stop."""

from zoneinfo import ZoneInfo

import pytest

from support.frameworks.processes import Project, request
from support.frameworks.servers import SERVERS, write_programs
from support.servers.ports import free_port
from support.waiting import wait_until


@pytest.fixture(autouse=True)
def programs(project: Project) -> None:
    write_programs(project.folder)


@pytest.mark.external
def test_flask_takes_a_lock_and_runs_its_job(project: Project) -> None:
    port = free_port(1)
    server = project.start(f"-m gunicorn web:app -b 127.0.0.1:{port} -k gthread")
    project.wait_for_workers("nightly", 1)
    assert request(port, "POST", "/export") == "one export at a time"
    project.client.jobs.trigger("nightly")
    wait_until(lambda: "the report" in server.output)


@pytest.mark.external
def test_one_of_the_celery_workers_sends_the_task(project: Project) -> None:
    workers = [project.start(SERVERS["celery"].command) for _ in range(2)]
    project.wait_for_workers("nightly", len(workers))
    project.client.jobs.trigger("nightly")
    (run,) = wait_until(lambda: project.client.jobs.runs("nightly"))

    def logged(text: str) -> int:
        return sum(worker.output.count(text) for worker in workers)

    day = run.scheduled.astimezone(ZoneInfo("Europe/Berlin")).date()
    wait_until(lambda: logged(f"Task tasks.report[report/{day}] succeeded"))
    assert logged("] received") == 1


def test_one_process_runs_apscheduler_and_another_takes_over(project: Project) -> None:
    program = project.folder / "scheduler.py"
    program.write_text(program.read_text().replace('"cron", hour=3', '"interval", seconds=0.05'))
    processes = [project.start("scheduler.py") for _ in range(2)]
    project.wait_for_workers("scheduler", len(processes))
    wait_until(lambda: any("the report" in process.output for process in processes))
    (active,) = [process for process in processes if "the report" in process.output]
    (standby,) = set(processes) - {active}
    assert project.holder("scheduler") == active.pid
    active.stop()
    wait_until(lambda: "the report" in standby.output)
