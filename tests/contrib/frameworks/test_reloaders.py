"""Under a development server's reloader, jobs run in the server, with the latest code."""

import os
from pathlib import Path

import pytest

from support.frameworks.processes import Project
from support.servers.ports import free_port
from support.waiting import wait_until

JOB = """
import os, sys, threading, quorate
client = quorate.Client(timeout=60)

@client.singleton("mailer", ttl=3600)
def mailer(run):
    client.put("mailer", f"first {os.getpid()}")
    run.sleep(3600)

client.start()
"""
FLASK = f"import flask\napp = flask.Flask(__name__)\n{JOB}"
DJANGO = f"""
from django.conf import settings
from django.core.management import execute_from_command_line
settings.configure(DEBUG=True, ROOT_URLCONF=__name__, SECRET_KEY="test")
urlpatterns = []
{JOB}
execute_from_command_line()
"""
APP_RUN = FLASK + "app.run(debug=True, port=int(sys.argv[1]), reloader_type='stat')"
IN_THREAD = "threading.Thread(target=client.run, daemon=True).start()"
SERVERS = {
    "app.run": (APP_RUN.replace("client.start()", IN_THREAD), "app.py {}"),
    "flask run": (FLASK, "-m flask run --debug --port {}"),
    "runserver": (DJANGO, "app.py runserver {}"),
}


@pytest.mark.external("app.run")
@pytest.mark.nightly("flask run")
@pytest.mark.parametrize("server", SERVERS)
def test_an_edited_job_takes_effect(server: str, tmp_path: Path) -> None:
    source, command = SERVERS[server]
    file = tmp_path / "app.py"
    file.write_text(source)
    # Flask uses watchdog if it is installed, as it is for the site, but sees no edit with 7.1.
    (tmp_path / "watchdog.py").write_text("raise ImportError")

    def written() -> list[bytes]:
        item = project.client.get("mailer")
        return item.value.split() if item else []

    def runs_second_version() -> bool:
        if project.holder("mailer") == int(written()[1]) == first_server:
            os.utime(file)  # the reloader may have begun to watch only after the edit
        return written()[:1] == [b"second"]

    with Project(tmp_path) as project:
        watcher = project.start("-B " + command.format(free_port()))
        wait_until(lambda: written() and int(written()[1]) != watcher.pid)
        first_server = int(written()[1])
        file.write_text(source.replace("first", "second"))
        wait_until(runs_second_version)
        assert project.holder("mailer") not in (watcher.pid, first_server)
