"""`python -m benchmarks.speed NAME`, in the root of the repository, runs one benchmark."""

import sys

import typer

from benchmarks.speed import (
    byzantine_replicas,
    catch_up,
    checker,
    etcd_api,
    failover,
    security,
    service,
    simulator,
    sizing,
    store,
)
from quorate.errors import QuorateError

# Each command returns its exit code.
app = typer.Typer(
    result_callback=sys.exit,
    add_completion=False,
    pretty_exceptions_enable=False,
    rich_markup_mode=None,
)
app.command("byzantine")(byzantine_replicas.byzantine_command)
app.command("catch-up")(catch_up.catch_up_command)
app.command("check")(checker.check_command)
app.command("etcd-api")(etcd_api.etcd_api_command)
app.command("etcd-watch")(etcd_api.etcd_watch_command)
app.command("failover")(failover.failover_command)
app.command("security")(security.security_command)
app.command("service")(service.service_command)
app.command("simulate")(simulator.simulate_command)
app.command("sizing")(sizing.sizing_command)
app.command("store")(store.store_command)

if __name__ == "__main__":
    try:
        app()
    except QuorateError as error:
        sys.exit(str(error))
