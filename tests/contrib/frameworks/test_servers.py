"""Jobs within real gunicorn, uvicorn and Celery."""

import pytest

from quorate import RunOutcome
from support.frameworks import probe
from support.frameworks.processes import Project
from support.frameworks.servers import SERVERS, Deployment, Server
from support.waiting import wait_until


def servers(*gating: str) -> list[object]:
    """All servers; those that are not named run only at night."""
    return [
        pytest.param(server, id=name, marks=() if name in gating else pytest.mark.nightly)
        for name, server in SERVERS.items()
    ]


@pytest.mark.external
@pytest.mark.parametrize("server", servers("gunicorn gevent"))
def test_a_job_that_blocks_for_three_times_its_ttl_runs_once(
    project: Project, server: Server
) -> None:
    Deployment(project, server).add_server()
    project.client.jobs.trigger("blocker")
    (run,) = wait_until(lambda: project.client.jobs.runs("blocker"))
    assert (run.outcome, run.attempts) == (RunOutcome.DONE, 1)
    start, end = probe.events(project.folder, "blocker")
    assert end.at - start.at >= 3 * probe.SHORT_TTL_S


@pytest.mark.external("gunicorn sync --preload")
@pytest.mark.parametrize("server", servers("gunicorn sync --preload", "uvicorn"))
def test_after_sigterm_another_server_takes_over_long_before_the_ttl_ends(
    project: Project, server: Server
) -> None:
    deployment = Deployment(project, server)
    hand_over = deployment.hand_over(deployment.add_server())
    assert 0 < hand_over.after_signal_s < probe.LONG_TTL_S / 10
